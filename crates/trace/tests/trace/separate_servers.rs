//! Tests of servers that fall into groups without any call between them.

use super::builder::TraceBuilder;
use raftglass_trace::{TestOutcome, Trace};

/// Returns a trace in which S0 leads S1 and S2, and S3 leads S4 and S5, both in term 1.
fn two_leaders() -> TraceBuilder {
    let mut lines = TraceBuilder::replicated("two leaders", 1);
    (3..6).for_each(|server| lines.event("start", server));
    for server in [4, 5] {
        lines.vote(3, server, 1, (0, 0), (1, true));
        lines.append((3, server, 1), (0, 0), &[], 0, (1, true));
    }
    lines.end(false);
    lines
}

fn outcomes(text: &str) -> Vec<TestOutcome> {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    trace.tests.iter().map(|test| test.outcome(&test.judge())).collect()
}

#[test]
fn they_may_be_two_correct_clusters() {
    let text = two_leaders().text;
    let only_calls = String::from_iter(text.split_inclusive('\n').filter(|line| line.contains("rpc")));
    for text in [text, only_calls] {
        assert_eq!(outcomes(&text), [TestOutcome::NotJudged], "{text}");
    }
}

#[test]
fn a_declaration_or_a_lost_call_makes_them_one_cluster() {
    let mut lines = two_leaders();
    let declared = [
        lines.text.replace(r#""start""#, r#""start","records":["groups"]"#),
        lines.text.replace(r#"{"t""#, r#"{"group":0,"t""#),
        lines.text.replace(r#"{"t""#, r#"{"group":"main","t""#),
    ];
    lines.line(r#""n":9,"from":0,"to":"3","lost":"cut","rpc":"RequestVote","args":null"#);
    for text in declared.into_iter().chain([lines.text]) {
        assert_eq!(outcomes(&text), [TestOutcome::Wrong], "{text}");
    }
}

#[test]
fn a_server_without_any_call_is_no_group() {
    let mut lines = TraceBuilder::replicated("one is cut off", 1);
    lines.event("start", 3);
    lines.end(false);
    assert_eq!(outcomes(&lines.text), [TestOutcome::Ok]);
}
