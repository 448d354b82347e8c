//! Tests of facts that a trace may or may not record: snapshots, runs and groups.

use super::builder::{TraceBuilder, judged, without_numbers};
use raftglass_trace::{Fault, Trace, Unread};

/// Returns a trace in which server 1 knows that entry 1 is committed, and rejects a request from before it.
fn refusal_of_a_committed_entry(name: &str) -> TraceBuilder {
    let mut lines = TraceBuilder::replicated(name, 1);
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, false));
    lines
}

#[test]
fn a_deposed_leader_may_have_a_snapshot_of_a_commit_index_that_it_never_sent() {
    let mut lines = TraceBuilder::replicated("deposed", 2);
    lines.vote(1, 2, 2, (2, 1), (2, true));
    lines.append((1, 0, 2), (1, 1), &[1], 0, (2, false));
    assert_eq!(judged(&lines.text), (None, 1));
}

#[test]
fn a_missing_line_may_have_committed_the_entries_of_a_snapshot() {
    let text = without_numbers(&refusal_of_a_committed_entry("missing").text);
    let commit = text.lines().find(|line| line.contains("\"LeaderCommit\":1")).unwrap();
    assert_eq!(judged(&text.replace(commit, "")), (None, 1));
}

#[test]
fn a_save_that_belongs_to_no_message_does_not_prove_persistence() {
    let mut lines = TraceBuilder::new("no persistence yet");
    lines.event("save", 1);
    lines.time += 300_000;
    lines.vote(0, 1, 1, (0, 0), (1, true));
    assert_eq!(judged(&lines.text).0, None);
    lines.event("save", 2);
    lines.vote(2, 1, 2, (0, 0), (2, true));
    assert!(matches!(judged(&lines.text).0, Some((_, Fault::NotSaved { .. }))));
}

/// Adds `field` to every line that contains `word`.
fn with_field(text: &str, word: &str, field: &str) -> String {
    let line = |line: &str| match line.strip_suffix('}').filter(|_| line.contains(word)) {
        Some(open) => format!("{open},{field}}}\n"),
        None => format!("{line}\n"),
    };
    text.lines().map(line).collect()
}

#[test]
fn a_trace_that_records_snapshots_rules_them_out() {
    let recorded = |lines: &TraceBuilder| with_field(&lines.text, "start", r#""records":["snapshots"]"#);
    let mut lines = refusal_of_a_committed_entry("snapshots basic");
    assert!(matches!(judged(&recorded(&lines)).0, Some((_, Fault::Answer { vote: false, .. }))));
    lines.event("save", 1);
    assert_eq!(judged(&with_field(&recorded(&lines), "save", "\"snapshot\":40")), (None, 1));
}

#[test]
fn lines_of_another_run_are_skipped() {
    let text = with_field(&TraceBuilder::elected("this run").text, "", "\"run\":\"b\"");
    let mut other = TraceBuilder::elected("an earlier run");
    other.vote(2, 1, 1, (0, 0), (1, true));
    let vote = with_field(other.text.lines().last().unwrap(), "", "\"run\":\"a\"");
    for text in [format!("{text}{vote}"), format!("{vote}{text}")] {
        assert_eq!(judged(&text), (None, 0), "{text}");
        assert_eq!(Trace::read(text.as_bytes()).unwrap().tests.len(), 1, "{text}");
    }
    assert!(judged(&format!("{text}{}", vote.replace("\"a\"", "\"b\""))).0.is_some());
}

#[test]
fn each_group_is_a_cluster_of_its_own() {
    let mut lines = TraceBuilder::replicated("a group joins", 1);
    lines.apply(0, 1, "1");
    let first = std::mem::take(&mut lines.text);
    (0..3).for_each(|server| lines.event("start", server));
    lines.vote(2, 1, 1, (0, 0), (1, true));
    lines.apply(0, 1, "2");
    let faults = |second: &str| -> Vec<_> {
        let trace =
            Trace::read(format!("{first}{}", with_field(second, "", "\"group\":7")).as_bytes()).unwrap();
        trace.tests.iter().map(|test| (test.name.clone(), test.missing, test.judge().first)).collect()
    };
    let group = |group, fault| (format!("a group joins [group {group}]"), 0, fault);
    assert_eq!(faults(&lines.text), [group(0, None), group(7, None)]);
    let lost =
        r#"{"t":2000000,"n":6,"from":0,"to":"server-7-1","lost":"cut","rpc":"RequestVote","args":null}"#;
    let unnamed = Trace::read(format!("{first}{}{lost}", lines.text).as_bytes()).unwrap();
    let test = &unnamed.tests[0];
    assert_eq!((&test.unread, test.judge().first), (&Some(Unread::SeveralGroups), None));
    lines.vote(0, 1, 1, (0, 0), (1, true));
    assert_eq!(faults(&lines.text), [group(0, None), group(7, Some(5))]);
}

/// Returns why the trace cannot be judged without its `start` lines, and whether it has a fault then.
fn without_starts(lines: &TraceBuilder) -> (Option<Unread>, bool) {
    let text: String = lines.text.split_inclusive('\n').filter(|line| !line.contains("\"start\"")).collect();
    let test = &Trace::read(text.as_bytes()).unwrap().tests[0];
    (test.unread.clone(), test.judge().first.is_some())
}

#[test]
fn a_server_that_begins_twice_shows_unnamed_groups() {
    // The second group has another candidate, the same candidate, or lost the calls of its first election.
    for (candidate, term) in [(2, 1), (0, 1), (2, 2)] {
        let mut lines = TraceBuilder::replicated("agreement", 1);
        lines.time += 50_000;
        lines.vote(candidate, 1, term, (0, 0), (term, true));
        assert_eq!(without_starts(&lines), (Some(Unread::SeveralGroups), false), "{}", lines.text);
        assert!(judged(&lines.text).0.is_some(), "{}", lines.text);
    }
}

#[test]
fn a_follower_that_stands_in_its_leaders_term_shows_unnamed_groups() {
    let mut lines = TraceBuilder::new("no server votes twice");
    lines.vote(0, 3, 1, (0, 0), (1, true));
    lines.vote(0, 4, 1, (0, 0), (1, true));
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    lines.time += 50_000;
    lines.vote(1, 2, 1, (0, 0), (1, true));
    assert_eq!(without_starts(&lines), (Some(Unread::SeveralGroups), false));
}

#[test]
fn groups_may_first_differ_in_a_later_election_among_empty_logs() {
    let mut lines = TraceBuilder::elected("a second election");
    for candidate in [0, 2] {
        lines.vote(candidate, 1, 2, (0, 0), (2, true));
    }
    assert_eq!(without_starts(&lines), (Some(Unread::SeveralGroups), false));
}

#[test]
fn one_cluster_without_start_lines_is_judged() {
    let mut lines = TraceBuilder::replicated("a group joins", 1);
    assert_eq!(without_starts(&lines), (None, false));
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.vote(0, 2, 2, (1, 1), (2, true));
    assert_eq!(without_starts(&lines), (None, true));
}

#[test]
fn a_leader_that_asks_for_votes_again_shows_unnamed_groups() {
    let mut lines = TraceBuilder::new("the same candidate");
    lines.vote(0, 1, 1, (0, 0), (1, true));
    lines.vote(0, 2, 1, (0, 0), (1, true));
    lines.change_last("\"at\":2", "\"sent\":1005000,\"from\":0,\"to\":2,\"lost\":\"request\"");
    lines.change_last(",\"reply\":{\"Term\":1,\"VoteGranted\":true}", "");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    lines.time += 50_000;
    lines.vote(0, 2, 1, (0, 0), (1, true));
    assert_eq!(without_starts(&lines), (Some(Unread::SeveralGroups), false));
}

/// Removes the number from the last call, as in a call that a crashed server still sends.
fn from_crashed_server(lines: &mut TraceBuilder, number: u64) {
    lines.change_last(&format!("\"n\":{number},\"way\":100,"), "");
}

#[test]
fn a_crashed_servers_call_may_follow_the_missing_calls() {
    let mut lines = TraceBuilder::replicated("a gap", 1);
    let text = lines.text.clone();
    lines.append((0, 1, 1), (1, 1), &[1], 0, (1, true));
    lines.text = text;
    lines.append((0, 1, 1), (2, 1), &[], 0, (1, true));
    from_crashed_server(&mut lines, 6);
    // Another unnumbered call comes before the number that shows the gap.
    lines.append((0, 2, 1), (1, 1), &[], 0, (1, true));
    from_crashed_server(&mut lines, 7);
    lines.append((0, 2, 1), (1, 1), &[], 0, (1, true));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn a_crashed_servers_first_election_begins_no_new_test() {
    let mut lines = TraceBuilder::replicated("unnamed", 1);
    lines.time += 500_000;
    lines.vote(2, 0, 1, (0, 0), (1, false));
    from_crashed_server(&mut lines, 5);
    let text: String = lines.text.split_inclusive('\n').filter(|line| !line.contains("\"test\"")).collect();
    assert_eq!(judged(&text), (None, 0));
}
