//! Tests of requests without a reply, and of replies that name the index that they acknowledge.

use super::builder::{TraceBuilder, fault_in_last_line, judged};
use raftglass_trace::{Fault, Trace};

fn assert_no_suspicion(lines: &TraceBuilder) {
    let trace = Trace::read(lines.text.as_bytes()).expect("a trace");
    let judgement = trace.tests[0].judge();
    assert_eq!((judgement.fault(), &judgement.doubt), (None, &None), "{}", lines.text);
    assert_eq!(trace.tests[0].unread, None);
}

/// Turns the last call into one that was delivered, but got no reply.
fn drop_reply(lines: &mut TraceBuilder) {
    lines.change_last("\"reply\":", "\"lost\":\"reply\",\"delivered\":10,\"unused\":");
    lines.change_last("\"at\":", "\"to\":");
}

fn add_to_reply(lines: &mut TraceBuilder, field: &str) {
    lines.change_last("\"reply\":{", &format!("\"reply\":{{{field},"));
}

fn save_in_last_handler(lines: &mut TraceBuilder, server: u64) {
    lines.text += &format!("{{\"t\":{},\"event\":\"save\",\"at\":{server}}}\n", lines.time + 20);
}

/// Returns a trace in which server 0 has won term 1 with the saved vote of server 1.
fn elected_with_save() -> TraceBuilder {
    let mut lines = TraceBuilder::new("saves");
    lines.vote(0, 1, 1, (0, 0), (1, true));
    save_in_last_handler(&mut lines, 1);
    lines
}

#[test]
fn a_vote_may_be_saved_at_an_earlier_request_of_the_candidate() {
    for saves in [false, true] {
        let mut lines = elected_with_save();
        lines.append((0, 2, 1), (0, 0), &[], 0, (1, true));
        if saves {
            save_in_last_handler(&mut lines, 2);
        }
        lines.vote(0, 2, 1, (0, 0), (1, true));
        assert_eq!(judged(&lines.text).0.is_none(), saves);
    }
}

#[test]
fn entries_may_be_saved_after_an_earlier_request() {
    for replies in [false, true] {
        let mut lines = elected_with_save();
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        if replies {
            add_to_reply(&mut lines, "\"matchIndex\":0")
        } else {
            drop_reply(&mut lines)
        }
        lines.event("save", 1);
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        assert_no_suspicion(&lines);
        lines.append((0, 1, 1), (1, 1), &[1], 0, (1, true));
        assert!(matches!(fault_in_last_line(&lines), Fault::NotSaved { .. }));
    }
}

#[test]
fn a_request_without_a_reply_may_take_effect_at_any_time() {
    for rejections in 0..3 {
        let mut lines = TraceBuilder::elected("no reply");
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        drop_reply(&mut lines);
        (0..rejections).for_each(|_| lines.append((0, 1, 1), (1, 1), &[], 0, (1, false)));
        lines.append((0, 1, 1), (1, 1), &[], 0, (1, true));
        assert_no_suspicion(&lines);
        lines.append((0, 1, 1), (1, 1), &[], 0, (1, false));
        assert!(matches!(fault_in_last_line(&lines), Fault::Answer { .. }));
    }
}

#[test]
fn a_request_without_a_reply_hides_no_second_vote() {
    let mut lines = TraceBuilder::elected("no reply");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    drop_reply(&mut lines);
    lines.vote(2, 1, 1, (0, 0), (1, true));
    assert!(matches!(fault_in_last_line(&lines), Fault::Answer { vote: true, .. }));
}

#[test]
fn an_acknowledgement_may_be_a_request() {
    for acknowledges in [false, true] {
        let mut lines = TraceBuilder::elected("a separate reply");
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        drop_reply(&mut lines);
        if acknowledges {
            lines.vote(1, 0, 1, (0, 0), (1, true));
            let reply =
                r#""AppendEntriesReply","from":1,"args":{"term":1,"success":true,"matchIndex":1},"other""#;
            lines.change_last(r#""RequestVote","args""#, reply);
            drop_reply(&mut lines);
        }
        lines.append((0, 2, 1), (0, 0), &[1], 1, (1, true));
        match acknowledges {
            true => assert_no_suspicion(&lines),
            false => assert!(matches!(fault_in_last_line(&lines), Fault::NotCommitted { .. })),
        }
    }
}

#[test]
fn success_covers_only_the_index_in_the_reply() {
    for (field, is_index) in [
        (r#""matchIndex":1"#, true),
        (r#""current_idx":1"#, true),
        (r#""nextIndex":2"#, true),
        (r#""last_log":{"term":1,"index":1}"#, true),
        (r#""q":1"#, true),
        (r#""ConflictIndex":1"#, false),
        (r#""nextIndex":1"#, false),
        (r#""LastIndex":0"#, false),
    ] {
        let mut lines = TraceBuilder::elected("a part of a batch");
        lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
        add_to_reply(&mut lines, field);
        lines.append((0, 1, 1), (0, 0), &[1, 1, 1], 1, (1, true));
        add_to_reply(&mut lines, field);
        lines.append((0, 1, 1), (3, 1), &[], 1, (1, false));
        assert_eq!(judged(&lines.text).0.is_none(), is_index, "{field}");
    }
}

#[test]
fn a_rejection_may_acknowledge_the_last_index() {
    let mut lines = TraceBuilder::elected("the last position");
    lines.append((0, 1, 1), (0, 0), &[1], 0, (1, true));
    add_to_reply(&mut lines, "\"lastIndex\":1");
    lines.text += &format!("{{\"t\":{},\"n\":3,\"late\":900000}}\n", lines.time);
    lines.append((0, 1, 1), (2, 1), &[1], 0, (1, false));
    add_to_reply(&mut lines, "\"lastIndex\":1");
    lines.append((0, 2, 1), (0, 0), &[], 1, (1, true));
    assert_no_suspicion(&lines);
    lines.append((0, 2, 1), (0, 0), &[], 2, (1, true));
    assert!(matches!(fault_in_last_line(&lines), Fault::NotCommitted { .. }));
}

#[test]
fn a_candidate_may_learn_the_commit_index_from_a_reply() {
    let mut lines = TraceBuilder::replicated("a commit index in a vote", 1);
    lines.vote(1, 0, 2, (1, 1), (2, true));
    add_to_reply(&mut lines, "\"commit\":1");
    lines.append((1, 2, 2), (1, 1), &[], 1, (2, true));
    assert_no_suspicion(&lines);
}
