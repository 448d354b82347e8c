//! Tests of traces that are reported as neither faulty nor correct, because lines may be missing or are not
//! understood.

use super::builder::{TraceBuilder, judged, renamed, without_numbers};
use raftglass_raft::ServerId;
use raftglass_trace::{Fault, Trace, Unread};

/// Asserts that there is no definite fault and that the last line has a suspected one, which is returned.
fn suspected_fault(text: &str) -> Fault {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    let test = trace.tests.last().expect("a test");
    let judgement = test.judge();
    assert_eq!((judgement.first, &test.unread), (None, &None), "{text}");
    let (event, fault) = judgement.doubt.unwrap_or_else(|| panic!("no suspected fault\n{text}"));
    assert_eq!(test.events[event].line, text.lines().count(), "{fault:?}");
    *fault
}

#[test]
fn accepted_gap_is_only_suspected_without_call_numbers() {
    let mut lines = TraceBuilder::replicated("after a gap", 2);
    assert_eq!(judged(&without_numbers(&lines.text)), (None, 0));
    lines.append((0, 1, 1), (7, 1), &[1], 0, (1, true));
    assert!(judged(&lines.text).0.is_some());
    assert!(matches!(suspected_fault(&without_numbers(&lines.text)), Fault::Answer { vote: false, .. }));
}

#[test]
fn unelected_leader_is_only_suspected_without_call_numbers() {
    let mut lines = TraceBuilder::new("no votes");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    assert!(matches!(judged(&lines.text).0, Some((_, Fault::NotElected { .. }))));
    assert!(matches!(suspected_fault(&without_numbers(&lines.text)), Fault::NotElected { .. }));
}

/// If a line is written after its reply was sent, the apply may be recorded first.
#[test]
fn early_apply_is_not_checked_without_call_numbers() {
    let mut lines = TraceBuilder::replicated("a late line", 2);
    lines.apply(1, 1, "1");
    lines.append((0, 1, 1), (2, 1), &[], 1, (1, true));
    lines.append((0, 1, 1), (2, 1), &[], 1, (1, true));
    let trace = Trace::read(without_numbers(&lines.text).as_bytes()).unwrap();
    let judgement = trace.tests[0].judge();
    assert_eq!((judgement.first, judgement.doubt), (None, None));
}

/// The service may install the snapshot later, so the server may still have its old log.
#[test]
fn a_vote_after_a_snapshot_cannot_be_judged_by_the_log_before() {
    let mut lines = TraceBuilder::elected("a snapshot");
    lines.append((0, 2, 1), (0, 0), &[1, 1, 1], 0, (1, true));
    lines.append((0, 1, 1), (5, 1), &[], 0, (1, true));
    lines.change_last("AppendEntries", "InstallSnapshot");
    lines.change_last("PrevLog", "LastIncluded");
    lines.event("crash", 0);
    let (fault, unsure) = judged(&lines.text);
    assert_eq!((fault, unsure), (None, 0));
    let before = lines.text.clone();
    lines.vote(2, 1, 2, (3, 1), (2, true));
    assert_eq!(judged(&lines.text), (None, 1));
    // The log remains uncertain afterwards.
    lines.append((2, 1, 2), (3, 1), &[], 0, (2, false));
    assert_eq!(judged(&lines.text).0, None);
    lines.text = before;
    lines.vote(2, 1, 2, (3, 1), (2, false));
    assert_eq!(judged(&lines.text), (None, 0));
}

#[test]
fn fault_after_unparsed_call_is_suspected() {
    let mut lines = TraceBuilder::replicated("seven is no answer", 2);
    lines.append((0, 1, 1), (2, 1), &[], 0, (1, true));
    let unclear = lines.text.lines().last().unwrap().to_owned();
    lines.append((0, 1, 1), (7, 1), &[], 0, (1, true));
    let text = lines.text.replace(&unclear, &unclear.replace("\"Success\":true", "\"Success\":7"));
    assert!(matches!(suspected_fault(&text), Fault::Answer { vote: false, .. }));
}

#[test]
fn entries_that_are_not_understood_leave_the_test_unjudged() {
    let mut lines = TraceBuilder::elected("entries as text");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    let text = lines.text.replace("[{\"Term\":1,\"Command\":1}]", "[\"{1 x}\"]");
    let trace = Trace::read(text.as_bytes()).unwrap();
    assert!(matches!(&trace.tests[0].unread, Some(Unread::Rpc { name, .. }) if name == "AppendEntries"));
}

/// The entries may also be in a field with another name.
#[test]
fn entries_in_another_form_than_a_list_leave_the_test_unjudged() {
    let text = TraceBuilder::replicated("bytes", 2).text;
    let (begin, end) = (text.find("[{").unwrap(), text.find("}],").unwrap() + 2);
    let list = text[begin..end].to_owned();
    for (name, entries) in
        [("Entries", "\"Df+JAgEC\""), ("Entries", "{\"1\":{\"Term\":1}}"), ("Batch", "\"Df+JAgEC\"")]
    {
        let mut text = renamed(&text.replace(&list, entries), "Entries", name);
        // Add a heartbeat that shows that the entries were appended.
        text += &text
            .lines()
            .last()
            .unwrap()
            .replace(entries, "null")
            .replace("\"n\":4", "\"n\":5")
            .replace("\"PrevLogIndex\":0,\"PrevLogTerm\":0", "\"PrevLogIndex\":2,\"PrevLogTerm\":1");
        let trace = Trace::read(text.as_bytes()).unwrap();
        let test = &trace.tests[0];
        match &test.unread {
            Some(Unread::Rpc { name, .. }) => assert_eq!(name, "AppendEntries"),
            unread => assert_eq!((name, unread), ("Batch", &Some(Unread::NoEntries)), "{text}"),
        }
        assert_eq!(test.judge().first, None);
    }
}

/// Some implementations omit fields.
#[test]
fn a_trace_without_terms_or_entries_is_not_judged() {
    let mut lines = TraceBuilder::replicated("left out", 2);
    lines.append((0, 1, 1), (2, 1), &[], 0, (1, true));
    let entries = "\"Entries\":[{\"Term\":1,\"Command\":1},{\"Term\":1,\"Command\":2}],";
    let without_entries = lines.text.replace(entries, "").replace("\"Entries\":null,", "");
    let without_terms = lines.text.replace("\"args\":{\"Term\":1,", "\"args\":{");
    let without_indexes = lines.text.replace("\"PrevLogIndex\":0,", "").replace("\"PrevLogIndex\":2,", "");
    for text in [without_entries, without_terms, without_indexes] {
        let trace = Trace::read(text.as_bytes()).unwrap();
        assert!(trace.tests[0].unread.is_some() && trace.tests[0].judge().first.is_none(), "{text}");
    }
}

#[test]
fn terms_that_begin_with_0_leave_the_test_unjudged() {
    let text = TraceBuilder::replicated("from 0", 2).text.replace("\"Term\":1", "\"Term\":0");
    let trace = Trace::read(text.as_bytes()).unwrap();
    assert_eq!(trace.tests[0].unread, Some(Unread::TermZero));
    assert_eq!(trace.tests[0].judge().first, None);
}

/// Senders cannot be matched with receivers.
#[test]
fn servers_that_answer_by_other_names_leave_the_test_unjudged() {
    let mut lines = TraceBuilder::replicated("addresses", 2);
    lines.vote(1, 0, 2, (2, 1), (2, true));
    lines.append((1, 0, 2), (2, 1), &[], 0, (2, true));
    assert_eq!(judged(&lines.text), (None, 0));
    for name in ["\"at\":\"localhost:500", "\"at\":\"server", "\"at\":\"800"] {
        let named = |line: &str| match line.contains("\"rpc\"") {
            true => line.replace("\"at\":", name).replace(",\"rpc\"", "\",\"rpc\"") + "\n",
            false => String::new(),
        };
        let text: String = lines.text.lines().map(named).collect();
        let trace = Trace::read(text.as_bytes()).unwrap();
        assert_eq!(trace.tests[0].unread, Some(Unread::MixedNames), "{text}");
        assert_eq!(trace.tests[0].judge().first, None);
    }
}

/// Asserts that `lines` has a fault, and that its reformatted text `form` gets the same result.
fn assert_same_result(lines: &TraceBuilder, form: &str) {
    let (expected, unsure) = judged(&lines.text);
    assert!(expected.is_some());
    assert_eq!(judged(form), (expected, unsure), "{form}");
}

#[test]
fn entries_may_be_tuples() {
    let mut lines = TraceBuilder::replicated("tuples", 2);
    lines.append((0, 1, 1), (5, 1), &[1], 0, (1, true));
    let mut text = lines.text.clone();
    for command in 1..7 {
        text =
            text.replace(&format!("{{\"Term\":1,\"Command\":{command}}}"), &format!("[1,\"set {command}\"]"));
    }
    assert!(text.contains("[[1,\"set 1\"],[1,\"set 2\"]]"));
    assert_same_result(&lines, &text);
}

/// Protobuf's JSON encoding omits zeros.
#[test]
fn server_0_may_be_left_out() {
    let mut lines = TraceBuilder::replicated("no zeros", 2);
    lines.vote(2, 1, 2, (2, 1), (2, true));
    lines.append((2, 1, 2), (2, 1), &[], 0, (2, true));
    lines.vote(0, 1, 2, (2, 1), (2, true));
    let text = lines.text.replace("\"CandidateId\":0,", "").replace("\"LeaderId\":0,", "");
    assert_same_result(
        &lines,
        &text.replace("\"PrevLogIndex\":0,\"PrevLogTerm\":0,", "").replace(",\"LeaderCommit\":0", ""),
    );
}

#[test]
fn times_may_be_dates() {
    let mut lines = TraceBuilder::replicated("dates", 2);
    lines.vote(2, 1, 1, (0, 0), (1, true));
    let date = |line: &str| {
        let (time, rest) = line["{\"t\":".len()..].split_once(',').unwrap();
        let micros = time.parse::<u64>().unwrap() % 1_000_000;
        format!("{{\"t\":\"2026-12-18T10:17:4{}.{micros:06}+01:00\",{rest}\n", time.len() - 6)
    };
    assert_same_result(&lines, &lines.text.lines().map(date).collect::<String>());
}

/// Some implementations reply with the server that they voted for, or −1.
#[test]
fn server_id_in_reply_is_not_a_boolean() {
    let mut lines = TraceBuilder::elected("voted for");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    let text = renamed(&lines.text, "VoteGranted", "VoteFor").replace("\"VoteFor\":true", "\"VoteFor\":0");
    let trace = Trace::read(text.as_bytes()).unwrap();
    assert!(
        matches!(&trace.tests[0].unread, Some(Unread::Rpc { name, .. }) if name == "RequestVote"),
        "{text}"
    );
}

/// A separate heartbeat RPC has nothing to reject but its term, and its success field may be left unset.
#[test]
fn a_heartbeat_without_a_log_is_judged_by_its_term() {
    let mut lines = TraceBuilder::replicated("heartbeats", 2);
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, false));
    lines.append((0, 2, 1), (0, 0), &[], 0, (1, false));
    let (fields, log) = (
        "\"LeaderId\":0}",
        "\"LeaderId\":0,\"PrevLogIndex\":0,\"PrevLogTerm\":0,\"Entries\":null,\"LeaderCommit\":0}",
    );
    let beats = |line: &str| match line.contains("null") {
        true => line.replace(log, fields).replace("AppendEntries", "Heartbeat") + "\n",
        false => format!("{line}\n"),
    };
    let text: String = lines.text.lines().map(beats).collect();
    assert_eq!(judged(&text), (None, 0), "{text}");
    assert_eq!(judged(&text.replace("\"Term\":1,\"Success\":false", "\"Term\":1")), (None, 0));
    let fault = judged(&text.replace("\"Term\":1,\"Success\":false", "\"Term\":0,\"Success\":false")).0;
    assert!(matches!(fault, Some((_, Fault::OldTerm { server, .. })) if Some(server) == ServerId::new(2)));
}
