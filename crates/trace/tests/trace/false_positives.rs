//! Tests of correct behavior that looks faulty in a trace.

use super::builder::{TraceBuilder, assert_correct, judged, without_numbers};
use raftglass_trace::{Fault, Trace};

#[test]
fn handlers_that_overlap_may_have_come_in_either_order() {
    let mut lines = TraceBuilder::elected("overlapping");
    // The refusal of server 2 is recorded before the vote that caused it.
    lines.handler_micros = 5_000;
    lines.vote(2, 1, 2, (0, 0), (2, false));
    lines.vote(0, 1, 2, (0, 0), (2, true));
    lines.settle();
    assert_correct(&lines.text);
    let apart = lines.text.replace("\"us\":5000", "\"us\":50");
    assert!(matches!(judged(&apart).0, Some((_, Fault::Answer { .. }))));
}

#[test]
fn an_election_may_begin_while_a_handler_that_has_answered_still_runs() {
    let mut lines = TraceBuilder::elected("its own election");
    lines.handler_micros = 5_000;
    lines.vote(2, 1, 2, (0, 0), (2, true));
    lines.handler_micros = 50;
    lines.vote(1, 0, 3, (0, 0), (3, true));
    assert_correct(&lines.text);
}

#[test]
fn a_server_has_voted_for_itself_before_its_request_is_seen() {
    let mut lines = TraceBuilder::elected("its own vote");
    lines.vote(2, 1, 2, (0, 0), (2, false));
    lines.vote(1, 0, 2, (0, 0), (2, true));
    assert_correct(&lines.text);
}

#[test]
fn former_leader_may_hold_unsent_entries() {
    let mut lines = TraceBuilder::elected("unseen entries");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    lines.vote(2, 0, 2, (0, 0), (2, false));
    assert_eq!(judged(&lines.text), (None, 1));
}

#[test]
fn reply_of_stopped_server_is_not_a_fault() {
    let mut lines = TraceBuilder::elected("stopped");
    lines.event("crash", 1);
    lines.vote(0, 1, 3, (0, 0), (0, false));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn commands_may_be_counted_apart_from_entries() {
    let mut lines = TraceBuilder::replicated("a no-op", 2);
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    lines.apply(1, 1, "2");
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    assert_correct(&lines.text);
}

#[test]
fn missing_line_may_have_added_entries() {
    let mut lines = TraceBuilder::replicated("missing", 2);
    lines.append((0, 1, 1), (2, 1), &[1], 0, (1, true));
    let missing = lines.text.lines().last().unwrap().to_owned();
    lines.append((0, 1, 1), (3, 1), &[], 0, (1, true));
    assert_correct(&lines.text);
    assert_eq!(judged(&lines.text.replace(&missing, "")), (None, 1));
    assert_eq!(judged(&lines.text.replace(&missing, &missing[..80])), (None, 1));
}

#[test]
fn without_numbers_a_line_may_always_be_missing() {
    let mut lines = TraceBuilder::replicated("missing unseen", 2);
    for server in [1, 2] {
        lines.append((0, server, 1), (2, 1), &[], 2, (1, true));
    }
    let text = without_numbers(&lines.text);
    assert_eq!(judged(&text).0, None);
    let calls = text.lines().filter(|line| line.contains("\"rpc\"")).take(4);
    for missing in calls {
        assert_eq!(judged(&text.replace(missing, "")).0, None, "without {missing}");
    }
    let votes = text.lines().filter(|line| line.contains("RequestVote"));
    let unelected = votes.fold(text.clone(), |text, vote| text.replace(vote, ""));
    assert_eq!(judged(&unelected).0, None);
}

#[test]
fn crashed_server_may_apply_entries_it_learned_were_committed() {
    let mut lines = TraceBuilder::replicated("cut off", 2);
    lines.append((0, 1, 1), (2, 1), &[], 1, (1, true));
    lines.apply(1, 1, "1");
    lines.handler_micros = 3_000;
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    lines.event("crash", 1);
    lines.apply(1, 2, "2");
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn entries_may_be_refused_that_a_snapshot_covers() {
    let mut lines = TraceBuilder::replicated("snapshot", 1);
    lines.time += 1_000;
    let time = lines.time;
    lines.text += &format!(
        r#"{{"t":{time},"n":5,"way":100,"us":50,"at":2,"rpc":"InstallSnapshot","args":{{"Term":1,"LeaderId":0,"LastIncludedIndex":3,"LastIncludedTerm":1}},"reply":{{"Term":1}}}}"#
    );
    lines.text.push('\n');
    lines.append((0, 2, 1), (1, 1), &[1, 1], 0, (1, false));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn a_snapshot_of_an_older_term_may_have_been_installed_or_not() {
    for is_installed in [false, true] {
        let mut lines = TraceBuilder::elected("a late snapshot");
        lines.append((0, 1, 1), (0, 0), &[1, 1, 1], 0, (1, true));
        lines.vote(1, 2, 2, (3, 1), (2, true));
        lines.append((0, 2, 1), (0, 0), &[], 3, (2, false));
        lines.change_last("AppendEntries", "InstallSnapshot");
        let fields = r#""PrevLogIndex":0,"PrevLogTerm":0,"Entries":null,"LeaderCommit":3"#;
        lines.change_last(fields, r#""LastIncludedIndex":3,"LastIncludedTerm":1"#);
        lines.append((1, 2, 2), (3, 1), &[], 0, (2, is_installed));
        assert_correct(&lines.text);
    }
}

#[test]
fn a_test_begins_with_new_servers() {
    let mut lines = TraceBuilder::replicated("first", 2);
    lines.text.push_str("{\"t\":1500000,\"event\":\"end\",\"failed\":false}\n");
    lines.text += &TraceBuilder::replicated("second", 1).text.replace("\"t\":10", "\"t\":20");
    assert_correct(&lines.text);
}

#[test]
fn leader_may_lose_sent_but_unsaved_entries() {
    let mut lines = TraceBuilder::replicated("sent before it was saved", 2);
    lines.append((0, 1, 1), (2, 1), &[1], 2, (1, true));
    lines.event("crash", 0);
    lines.event("start", 0);
    lines.vote(1, 2, 2, (3, 1), (2, true));
    lines.append((1, 0, 2), (3, 1), &[], 2, (2, false));
    assert_eq!(judged(&lines.text), (None, 1));
}

#[test]
fn request_with_lost_reply_may_take_effect_before_crash() {
    let mut lines = TraceBuilder::replicated("killed while it writes", 2);
    for server in [2, 1] {
        lines.append((0, server, 1), (2, 1), &[1], 2, (1, true));
    }
    // The entry is on the disk of S1, but was never acknowledged.
    let (before, last) = lines.text.trim_end().rsplit_once('\n').unwrap();
    let (call, _) = last.split_once(",\"reply\":").unwrap();
    let lost = "\"from\":0,\"to\":\"server-0-1\",\"lost\":\"reply\"";
    lines.text = format!("{before}\n{}}}\n", call.replace("\"us\":50,\"at\":1", lost));
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(2, 0, 2, (3, 1), (2, true));
    lines.append((2, 1, 2), (3, 1), &[], 2, (2, true));
    assert_eq!(judged(&lines.text).0, None, "{}", lines.text);
}

#[test]
fn killed_process_may_hold_unrecorded_entries() {
    let mut lines = TraceBuilder::replicated("killed", 2);
    lines.append((0, 2, 1), (2, 1), &[1], 2, (1, true));
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(2, 0, 2, (3, 1), (2, true));
    lines.append((2, 1, 2), (3, 1), &[], 2, (2, true));
    assert!(judged(&lines.text).0.is_some(), "call numbers rule out an unrecorded request");
    assert_eq!(judged(&without_numbers(&lines.text)).0, None);
}

#[test]
fn follower_may_refuse_vote_in_its_leaders_term() {
    let mut lines = TraceBuilder::new("the election is over");
    lines.vote(0, 1, 1, (0, 0), (1, true));
    let elected = lines.text.clone();
    lines.append((0, 2, 1), (0, 0), &[], 0, (1, true));
    lines.vote(0, 2, 1, (0, 0), (1, false));
    assert_correct(&lines.text);
    lines.text = elected;
    lines.vote(0, 2, 1, (0, 0), (1, false));
    assert_ne!(judged(&lines.text), (None, 0), "a server with no leader and no vote must not refuse");
}

/// The follower's log may match beyond the entries of a request, and some implementations report that in the
/// reply.
#[test]
fn match_index_may_exceed_entries_sent() {
    let mut lines = TraceBuilder::elected("an acknowledgement that is lost");
    lines.append((0, 1, 1), (0, 0), &[1, 1], 0, (1, true));
    let (before, call) = lines.text.trim_end().rsplit_once('\n').unwrap();
    let (asked, _) = call.split_once(",\"reply\":").unwrap();
    let lost = asked.replace("\"us\":50,\"at\":1", "\"from\":0,\"to\":\"server-0-1\",\"lost\":\"reply\"");
    lines.text = format!("{before}\n{call}\n{lost}}}\n");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    lines.append((0, 2, 1), (0, 0), &[1, 1], 2, (1, true));
    assert_correct(&lines.text);
}

/// This occurs in the output of `tail`, or with a service whose servers keep their disks.
#[test]
fn a_trace_may_begin_when_all_servers_start_again() {
    let mut lines = TraceBuilder::replicated("before", 2);
    lines.text.clear();
    (0..3).for_each(|server| lines.event("start", server));
    lines.vote(1, 2, 2, (2, 1), (2, true));
    lines.append((1, 2, 2), (2, 1), &[], 2, (2, true));
    lines.vote(0, 2, 2, (2, 1), (2, false));
    assert_eq!(judged(&lines.text).0, None, "{}", lines.text);
    assert_eq!(judged(&without_numbers(&lines.text)).0, None);
}

/// A stopped server is disconnected but may still handle a request, possibly without saving the result.
#[test]
fn changes_after_crash_may_be_lost() {
    let mut lines = TraceBuilder::replicated("stopped", 1);
    lines.event("crash", 1);
    lines.append((0, 1, 1), (1, 1), &[1], 0, (1, true));
    lines.event("start", 1);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    assert_eq!(judged(&lines.text).0, None, "{}", lines.text);
}

/// Several delayed requests may reach a stopped server. Its successor is judged again.
#[test]
fn all_changes_between_crash_and_start_may_be_lost() {
    let restarted = |requests_after_crash, requests_after_start| {
        let mut lines = TraceBuilder::replicated("stopped", 1);
        for (event, requests) in [("crash", requests_after_crash), ("start", requests_after_start)] {
            lines.event(event, 1);
            for _ in 0..requests {
                lines.append((0, 1, 1), (1, 1), &[1], 0, (1, true));
            }
        }
        lines.event("crash", 1);
        lines.event("start", 1);
        lines.vote(1, 2, 2, (1, 1), (2, true));
        judged(&lines.text).0
    };
    for requests in 1..=3 {
        assert_eq!(restarted(requests, 0), None, "{requests} requests");
        assert!(restarted(requests, 1).is_some(), "{requests} requests");
    }
}

/// A new leader may append an entry and be stopped before it has sent anything.
#[test]
fn election_winner_may_hold_unsent_entries() {
    let mut lines = TraceBuilder::replicated("elected", 1);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(2, 1, 3, (1, 1), (3, false));
    assert_eq!(judged(&lines.text), (None, 1), "{}", lines.text);
}

/// The service labs do not mark the start of a test, and the first requests can be lost.
#[test]
fn unmarked_test_may_begin_with_lost_request() {
    let lines = TraceBuilder::replicated("Test: ops complete fast enough", 2);
    let calls: Vec<&str> = lines.text.lines().filter(|line| !line.contains("\"event\"")).collect();
    let sent = lines.time + 300_000;
    let lost = format!(
        r#"{{"t":{sent},"n":5,"sent":{sent},"from":null,"to":"2","lost":"cut","rpc":"RequestVote","args":{{"Term":1,"CandidateId":1,"LastLogIndex":0,"LastLogTerm":0}}}}"#
    );
    let trace = Trace::read(format!("{}\n{lost}\n", calls.join("\n")).as_bytes()).expect("a trace");
    assert_eq!(trace.tests.iter().map(|test| test.judge().first).collect::<Vec<_>>(), [None, None]);
}

/// The leader has a different entry at `prevLogIndex`, so the follower's entry is not committed.
#[test]
fn rejecting_follower_may_delete_conflicting_entry() {
    for conflicts in [true, false] {
        let mut lines = TraceBuilder::elected("deleted at once");
        lines.append((0, 1, 1), (1, 1), &[1, 1], 0, (1, false));
        lines.vote(2, 1, 2, (0, 0), (2, true));
        lines.append((2, 1, 2), (0, 0), &[2, 2], 0, (2, true));
        if conflicts {
            lines.append((2, 0, 2), (2, 2), &[], 0, (2, false));
        }
        lines.vote(0, 1, 3, (1, 1), (3, false));
        let fault = judged(&lines.text).0;
        assert_eq!(matches!(fault, Some((_, Fault::LostLog { .. }))), !conflicts, "{fault:?}");
    }
}

/// §6: "if a server receives a RequestVote RPC within the minimum election timeout of hearing from a current leader, it does not update
/// its term or grant its vote."
#[test]
fn servers_with_a_leader_may_ignore_candidates() {
    let mut lines = TraceBuilder::replicated("a server that was cut off", 1);
    lines.vote(2, 1, 2, (1, 1), (1, false));
    lines.vote(2, 0, 2, (1, 1), (1, false));
    lines.append((0, 1, 1), (1, 1), &[1], 1, (1, true));
    assert_correct(&lines.text);
    // A vote granted equally soon after the leader's message shows that §6 was not the reason for the
    // refusals.
    lines.vote(2, 1, 3, (2, 1), (3, true));
    assert!(matches!(judged(&lines.text).0, Some((_, Fault::Answer { .. }))));
}

#[test]
fn the_timeout_for_ignoring_candidates_may_be_random() {
    let fault = |ignored_after: u64| {
        let mut lines = TraceBuilder::replicated("a random timeout", 1);
        lines.time += ignored_after;
        lines.vote(2, 1, 2, (1, 1), (1, false));
        lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
        lines.time += 300_000;
        lines.vote(2, 1, 3, (1, 1), (3, true));
        judged(&lines.text).0
    };
    assert_eq!(fault(550_000), None);
    assert!(matches!(fault(1_000_000), Some((_, Fault::Answer { .. }))));
}

#[test]
fn a_stale_term_in_a_rejection_is_harmless_unless_the_server_keeps_it() {
    let fault = |next_reply: (u64, bool)| {
        let mut lines = TraceBuilder::replicated("a stale term in a rejection", 1);
        lines.append((0, 2, 1), (1, 1), &[1], 0, (1, true));
        lines.vote(2, 0, 2, (2, 1), (2, true));
        lines.append((2, 1, 2), (2, 1), &[], 0, (1, false));
        lines.append((2, 1, 2), (if next_reply.1 { 1 } else { 2 }, 1), &[], 0, next_reply);
        judged(&lines.text).0.map(|(_, fault)| fault)
    };
    assert!(matches!(fault((2, true)), Some(Fault::OldTerm { .. })), "{:?}", fault((2, true)));
    assert!(matches!(fault((1, false)), Some(Fault::Answer { .. })));
}

#[test]
fn null_may_denote_empty_zero_based_log() {
    let mut lines = TraceBuilder::replicated("counted from 0", 2);
    lines.append((0, 1, 1), (2, 1), &[1], 1, (1, true));
    lines.append((0, 1, 1), (1, 1), &[1, 1], 2, (1, true));
    lines.apply(1, 1, "1");
    lines.vote(1, 2, 2, (3, 1), (2, true));
    let mut text = lines.text;
    for name in ["PrevLogIndex", "LastLogIndex", "LeaderCommit"] {
        text = text.replace(&format!("\"{name}\":0"), &format!("\"{name}\":null"));
        for index in 1..4 {
            text = text.replace(&format!("\"{name}\":{index}"), &format!("\"{name}\":{}", index - 1));
        }
    }
    assert_correct(&text);
}

#[test]
fn a_log_with_a_placeholder_at_index_1_may_have_a_commit_index_from_0() {
    let mut lines = TraceBuilder::new("as in the tutorial of Maelstrom");
    lines.vote(0, 1, 1, (1, 0), (1, true));
    lines.append((0, 1, 1), (1, 0), &[1], 0, (1, true));
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    assert_correct(&lines.text);
    lines.append((0, 1, 1), (2, 1), &[1], 3, (1, true));
    assert!(judged(&lines.text).0.is_some(), "entry 3 is committed before it is sent");
}

#[test]
fn a_request_that_is_written_after_the_end_shows_a_vote_for_itself() {
    let mut lines = TraceBuilder::new("under way at the end");
    lines.vote(1, 2, 1, (0, 0), (1, false));
    lines.end(true);
    lines.time -= 1_500;
    lines.vote(2, 1, 1, (0, 0), (1, false));
    lines.time += 5_000;
    lines.event("start", 0);
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    assert_eq!(trace.tests[0].judge().fault(), None);
}

#[test]
fn election_may_end_before_any_request_is_sent() {
    let refused = |pause: u64| {
        let mut lines = TraceBuilder::elected("an election without requests");
        lines.vote(2, 1, 2, (0, 0), (2, false));
        lines.time += pause;
        lines.vote(2, 1, 3, (0, 0), (3, true));
        lines.settle();
        judged(&lines.text).0
    };
    assert_eq!(refused(0), None);
    assert!(matches!(refused(200_000), Some((_, Fault::Answer { vote: true, .. }))));
}

#[test]
fn unnumbered_request_may_come_from_crashed_instance() {
    let mut lines = TraceBuilder::elected("the old process goes on");
    lines.event("crash", 2);
    lines.event("start", 2);
    lines.append((0, 2, 1), (0, 0), &[1], 0, (1, true));
    lines.vote(2, 1, 2, (0, 0), (2, true));
    assert!(judged(&lines.text).0.is_some(), "the new process has lost its entry");
    lines.change_last("\"n\":4,\"way\":100,", "");
    assert_correct(&lines.text);
}

#[test]
fn reply_fields_may_identify_rpc_kind() {
    let mut lines = TraceBuilder::elected("a name that says nothing");
    lines.text += r#"{"t":1003500,"n":3,"sent":1003400,"from":0,"to":"2","lost":"cut","rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0}}"#;
    let trace = Trace::read(lines.text.replace("RequestVote", "RRPC").as_bytes()).expect("a trace");
    let test = &trace.tests[0];
    assert_eq!((test.unread.is_some(), test.judge().judged, test.judge().unsure), (false, 2, 0));
}
