//! Tests of RPCs whose names do not show their kind.

use super::builder::{TraceBuilder, assert_correct, judged, renamed};
use raftglass_trace::{Trace, Unread};

/// Removes every keyword from the names of the RPCs and their fields.
fn abbreviated(text: &str) -> String {
    let text =
        text.replace("RequestVote", "RV").replace("AppendEntries", "AE").replace("InstallSnapshot", "IS");
    renamed(&renamed(&text, "Entries", "Logs"), "VoteGranted", "Granted")
}

fn read(text: &str) -> Trace {
    Trace::read(text.as_bytes()).expect("a trace")
}

/// Returns a correct trace that ends with two granted pre-votes, in whose lines `from` is replaced with `to`.
fn with_pre_votes(from: &str, to: &str) -> String {
    let mut lines = TraceBuilder::replicated("pre-votes", 1);
    for candidate in [0, 2] {
        lines.vote(candidate, 1, 2, (1, 1), (2, true));
        lines.change_last(from, to);
    }
    lines.text
}

#[test]
fn rpcs_are_recognized_by_their_fields() {
    let mut lines = TraceBuilder::replicated("names", 1);
    lines.vote(2, 1, 2, (1, 1), (2, true));
    lines.change_last(r#""reply":{"Term":2,"VoteGranted":true}"#, r#""lost":"request""#);
    lines.append((0, 1, 1), (1, 1), &[], 1, (1, true));
    lines.change_last("AppendEntries", "InstallSnapshot");
    lines.change_last("PrevLog", "LastIncluded");
    lines.change_last(r#""Entries":null,"LeaderCommit":1"#, r#""Data":"""#);
    let one_name = lines.text.replace("RequestVote", "Call").replace("AppendEntries", "Call");
    for text in [abbreviated(&lines.text), one_name] {
        assert_eq!(read(&text).tests[0].events, read(&lines.text).tests[0].events);
    }
}

#[test]
fn a_second_vote_is_found_under_any_name() {
    let text = with_pre_votes("", "");
    assert!(judged(&text).0.is_some());
    assert_eq!(judged(&abbreviated(&text)), judged(&text));
}

#[test]
fn pre_vote_names_and_flags_keep_their_meaning() {
    assert_correct(&abbreviated(&with_pre_votes("RequestVote", "PreVote")));
    assert_correct(&abbreviated(&with_pre_votes("\"Cand", "\"PreVote\":true,\"Cand")));
}

#[test]
fn a_possible_pre_vote_is_not_judged() {
    for (text, ambiguous) in [
        (with_pre_votes("RequestVote", "Poll"), &["Poll"][..]),
        (with_pre_votes("RequestVote", "StrawVote"), &["StrawVote"]),
        (abbreviated(&with_pre_votes("RequestVote", "PV")), &["PV", "RV"]),
        (abbreviated(&with_pre_votes("\"Cand", "\"Trial\":true,\"Cand")), &["RV"]),
        (abbreviated(&TraceBuilder::elected("no leader").text), &["RV"]),
    ] {
        let trace = read(&text);
        assert_eq!(trace.ambiguous, ambiguous);
        assert!(matches!(&trace.tests[0].unread, Some(Unread::Rpc { name, .. }) if name == ambiguous[0]));
        assert_eq!(judged(&text).0, None);
    }
}
