//! Tests of splitting a trace into tests, each with fresh servers.

use super::builder::{TraceBuilder, without_numbers};
use raftglass_trace::{Fault, Judgement, SkipReason, TestOutcome, Trace};

const END: &str = "{\"t\":1500000,\"event\":\"end\",\"failed\":false}\n";

/// Shifts the timestamps one second later.
fn later(text: &str) -> String {
    text.replace("\"t\":10", "\"t\":20")
}

fn without_lines_containing(text: &str, word: &str) -> String {
    text.lines().filter(|line| !line.contains(word)).map(|line| format!("{line}\n")).collect()
}

fn judge(text: &str) -> Vec<(String, Judgement)> {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    trace.tests.iter().map(|test| (test.name.clone(), test.judge())).collect()
}

fn assert_correct_tests(text: &str, names: &[&str]) {
    let judged = judge(text);
    assert_eq!(judged.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>(), names, "{text}");
    assert!(judged.iter().all(|(_, judgement)| judgement.first.is_none() && judgement.judged > 0), "{text}");
}

#[test]
fn testers_need_not_name_their_tests() {
    let first = without_lines_containing(&TraceBuilder::replicated("", 2).text, "\"test\"");
    let text = format!("{first}{END}{}", later(&first));
    assert_correct_tests(&text, &["", ""]);
    let printed = format!("Test: election ...\n{first}{END}  ... Passed\n{}", later(&first));
    assert_correct_tests(&printed, &["Test: election", ""]);
}

#[test]
fn late_line_of_previous_test_is_ignored() {
    let mut first = TraceBuilder::replicated("first", 2);
    first.append((0, 1, 1), (2, 1), &[], 0, (1, true));
    let (before, late) = first.text.trim_end().rsplit_once('\n').unwrap();
    let second = later(&TraceBuilder::replicated("second", 1).text);
    for line in 2..6 {
        let mut lines: Vec<&str> = second.lines().collect();
        lines.insert(line, late);
        let text = format!("{before}\n{END}{}\n", lines.join("\n"));
        assert_correct_tests(&text, &["first", "second"]);
    }
}

/// The labs used this order until 2017.
#[test]
fn a_test_may_have_its_name_before_its_servers_start() {
    let mut first = TraceBuilder::replicated("first", 2);
    first.append((0, 1, 1), (2, 1), &[], 0, (1, true));
    let (before, late) = first.text.trim_end().rsplit_once('\n').unwrap();
    let second = later(&TraceBuilder::replicated("second", 1).text);
    let mut lines: Vec<&str> = second.lines().collect();
    lines[..4].rotate_right(1);
    for line in 1..6 {
        let mut lines = lines.clone();
        lines.insert(line, late);
        assert_correct_tests(&format!("{before}\n{END}{}\n", lines.join("\n")), &["first", "second"]);
    }
}

#[test]
fn calls_may_precede_test_name() {
    // This occurs if the servers are separate processes that start one after another.
    let mut lines = TraceBuilder::new("votes");
    lines.vote(0, 1, 1, (0, 0), (1, true));
    lines.vote(2, 1, 1, (0, 0), (1, true));
    let all: Vec<&str> = lines.text.lines().collect();
    let text = [all[0], all[1], all[4], all[2], all[3], all[5]].join("\n");
    let judged = judge(&text);
    let [(name, judgement)] = judged.as_slice() else { panic!("{} tests", judged.len()) };
    assert_eq!(name, "votes");
    assert!(matches!(judgement.fault(), Some((_, Fault::Answer { vote: true, .. }))));
}

/// Returns a run with starts, but without a tester's lines.
fn unnamed_run() -> String {
    without_lines_containing(&TraceBuilder::replicated("", 2).text, "\"test\"")
}

#[test]
fn runs_are_split_where_every_server_starts_again() {
    let run = unnamed_run();
    let mut staggered: Vec<&str> = run.lines().collect();
    staggered.swap(2, 3);
    // The second run's clock may also begin anew.
    for second in [later(&run), run.clone(), later(&staggered.join("\n"))] {
        let text = format!("{run}{second}");
        assert_correct_tests(&text, &["", ""]);
        let (_, judgement) = &judge(&text)[1];
        let split =
            judgement.coverage.unchecked().iter().find(|item| item.reason == SkipReason::InferredStart);
        assert_eq!(split.and_then(|item| item.line), Some(run.lines().count() + 1));
    }
}

#[test]
fn a_test_with_an_inferred_start_is_not_judged() {
    let outcomes = |text: &str| {
        let tests = Trace::read(text.as_bytes()).expect("a trace").tests;
        Vec::from_iter(tests.iter().map(|test| test.outcome(&test.judge())))
    };
    let run = without_numbers(&unnamed_run());
    let text = format!("{run}{}", later(&run));
    for text in [without_lines_containing(&text, "\"start\""), text] {
        assert_eq!(outcomes(&text), [TestOutcome::Ok, TestOutcome::NotJudged]);
    }
    assert_eq!(outcomes(&format!("Test: a\n{run}Test: b\n{}", later(&run))), [TestOutcome::Ok; 2]);
    let changed = later(&run).replacen(r#""Command":2"#, r#""Command":3"#, 1);
    assert_eq!(outcomes(&format!("{run}{changed}")), [TestOutcome::Ok, TestOutcome::Wrong]);
}

#[test]
fn a_second_run_with_fewer_servers_is_not_accused() {
    let run = unnamed_run();
    let text = format!("{{\"t\":1000000,\"event\":\"start\",\"at\":3}}\n{run}{}", later(&run));
    let [(_, judgement)] = &judge(&text)[..] else { panic!("the trace was split") };
    assert_eq!((judgement.first, judgement.doubt_reason), (None, Some(SkipReason::PossibleStart)));
}

/// Returns a run without a tester, in which `leader` sends these `entries` in its terms 1 and 2.
fn run_with_entries(leader: u64, entries: [String; 2]) -> String {
    let mut lines = TraceBuilder::new("");
    let followers = [(leader + 1) % 3, (leader + 2) % 3];
    for (term, entry) in (1..).zip(entries) {
        for follower in followers {
            lines.vote(leader, follower, term, (term - 1, term - 1), (term, true));
        }
        for follower in followers {
            lines.append((leader, follower, term), (term - 1, term - 1), &[], 0, (term, true));
            lines.change_last("null", &format!("[{entry}]"));
        }
    }
    without_numbers(&without_lines_containing(&lines.text, "\"test\""))
}

#[test]
fn two_correct_runs_pass_however_their_entries_are_written() {
    let forms: [fn(u64, &str) -> String; 4] = [
        |term, value| format!(r#"[{term},"{value}"]"#),
        |term, value| format!(r#"["{value}",{term}]"#),
        |term, value| format!(r#"[{term},"set","{value}"]"#),
        |term, value| format!(r#"{{"term":{term},"key":"x","to":"{value}"}}"#),
    ];
    for form in forms {
        let first = run_with_entries(0, [form(1, "a"), form(2, "b")]);
        // In this run, the second entry of the leader of term 2 is of term 1.
        let mut second = run_with_entries(1, [form(1, "c") + "," + &form(1, "d"), form(2, "e")]);
        for (old, new) in [(r#"Index":1,"#, r#"Index":2,"#), (r#""t":10"#, r#""t":20"#)] {
            second = second.replace(old, new);
        }
        assert_correct_tests(&format!("Test: a\n{first}Test: b\n{second}"), &["Test: a", "Test: b"]);
        let text = first + &second;
        assert_correct_tests(&text, &["", ""]);
        assert_correct_tests(&without_lines_containing(&text, "\"start\""), &["", ""]);
    }
}

#[test]
fn a_changed_entry_is_found_in_the_second_run() {
    let run = run_with_entries(0, [r#"[1,"a"]"#, r#"[2,"b"]"#].map(str::to_owned));
    let text = format!("{run}{}", later(&run).replacen(r#"[2,"b"]"#, r#"[2,"c"]"#, 1));
    let faults = Vec::from_iter(judge(&text).iter().map(|(_, judgement)| judgement.first.is_some()));
    assert_eq!(faults, [false, true]);
}
