//! What looks wrong in a trace and is not.

use super::lines::{Lines, assert_right, judged, without_numbers};
use raftglass_trace::{Fault, Trace};

#[test]
fn handlers_that_overlap_may_have_come_in_either_order() {
    let mut lines = Lines::elected("overlapping");
    // The vote for 2 is written first, the one that came before it last.
    lines.runs = 5_000;
    lines.vote(2, 1, 2, (0, 0), (2, false));
    lines.vote(0, 1, 2, (0, 0), (2, true));
    assert_right(&lines.text);
    let apart = lines.text.replace("\"us\":5000", "\"us\":50");
    assert!(matches!(judged(&apart).0, Some((_, Fault::Answer { .. }))));
}

#[test]
fn an_election_may_begin_while_a_handler_that_has_answered_still_runs() {
    let mut lines = Lines::elected("its own election");
    lines.runs = 5_000;
    lines.vote(2, 1, 2, (0, 0), (2, true));
    lines.runs = 50;
    lines.vote(1, 0, 3, (0, 0), (3, true));
    assert_right(&lines.text);
}

#[test]
fn a_server_has_voted_for_itself_before_its_request_is_seen() {
    let mut lines = Lines::elected("its own vote");
    lines.vote(2, 1, 2, (0, 0), (2, false));
    lines.vote(1, 0, 2, (0, 0), (2, true));
    assert_right(&lines.text);
}

#[test]
fn a_former_leader_may_hold_what_it_never_sent() {
    let mut lines = Lines::elected("unseen entries");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    lines.vote(2, 0, 2, (0, 0), (2, false));
    assert_eq!(judged(&lines.text), (None, 1));
}

#[test]
fn a_stopped_server_answers_nobody() {
    let mut lines = Lines::elected("stopped");
    lines.event("crash", 1);
    lines.vote(0, 1, 3, (0, 0), (0, false));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn commands_may_be_counted_apart_from_entries() {
    let mut lines = Lines::replicated("a no-op", 2);
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    lines.apply(1, 1, "2");
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    assert_right(&lines.text);
}

#[test]
fn a_missing_line_excuses_what_it_may_have_brought() {
    let mut lines = Lines::replicated("missing", 2);
    lines.append((0, 1, 1), (2, 1), &[1], 0, (1, true));
    let missing = lines.text.lines().last().unwrap().to_owned();
    lines.append((0, 1, 1), (3, 1), &[], 0, (1, true));
    assert_right(&lines.text);
    assert_eq!(judged(&lines.text.replace(&missing, "")), (None, 1));
    assert_eq!(judged(&lines.text.replace(&missing, &missing[..80])), (None, 1));
}

#[test]
fn without_numbers_a_line_may_always_be_missing() {
    let mut lines = Lines::replicated("missing unseen", 2);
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
fn a_server_that_was_cut_off_may_apply_what_it_has_heard() {
    let mut lines = Lines::replicated("cut off", 2);
    lines.append((0, 1, 1), (2, 1), &[], 1, (1, true));
    lines.apply(1, 1, "1");
    lines.runs = 3_000;
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    lines.event("crash", 1);
    lines.apply(1, 2, "2");
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    assert_eq!(judged(&lines.text).0, None);
}

#[test]
fn entries_may_be_refused_that_a_snapshot_covers() {
    let mut lines = Lines::replicated("snapshot", 1);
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
fn a_test_begins_with_new_servers() {
    let mut lines = Lines::replicated("first", 2);
    lines.text.push_str("{\"t\":1500000,\"event\":\"end\",\"failed\":false}\n");
    lines.text += &Lines::replicated("second", 1).text.replace("\"t\":10", "\"t\":20");
    assert_right(&lines.text);
}

#[test]
fn a_leader_may_lose_in_a_restart_what_it_had_only_sent() {
    let mut lines = Lines::replicated("sent before it was saved", 2);
    lines.append((0, 1, 1), (2, 1), &[1], 2, (1, true));
    lines.event("crash", 0);
    lines.event("start", 0);
    lines.vote(1, 2, 2, (3, 1), (2, true));
    lines.append((1, 0, 2), (3, 1), &[], 2, (2, false));
    assert_eq!(judged(&lines.text), (None, 1));
}

#[test]
fn a_process_that_is_killed_may_have_done_what_it_did_not_answer() {
    let mut lines = Lines::replicated("killed while it writes", 2);
    for server in [2, 1] {
        lines.append((0, server, 1), (2, 1), &[1], 2, (1, true));
    }
    // The entry is on the disk of S1, and nobody has heard of it.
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
fn a_process_that_was_killed_may_hold_what_it_never_answered() {
    let mut lines = Lines::replicated("killed", 2);
    lines.append((0, 2, 1), (2, 1), &[1], 2, (1, true));
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(2, 0, 2, (3, 1), (2, true));
    lines.append((2, 1, 2), (3, 1), &[], 2, (2, true));
    assert!(judged(&lines.text).0.is_some(), "calls with numbers have lines");
    assert_eq!(judged(&without_numbers(&lines.text)).0, None);
}

#[test]
fn who_follows_a_leader_need_not_vote_in_its_term() {
    let mut lines = Lines::new("the election is over");
    lines.vote(0, 1, 1, (0, 0), (1, true));
    let elected = lines.text.clone();
    lines.append((0, 2, 1), (0, 0), &[], 0, (1, true));
    lines.vote(0, 2, 1, (0, 0), (1, false));
    assert_right(&lines.text);
    lines.text = elected;
    lines.vote(0, 2, 1, (0, 0), (1, false));
    assert_ne!(judged(&lines.text), (None, 0), "it has no leader, and has not voted");
}

/// Its log may go on after what a request brings, and some replies say so.
#[test]
fn a_leader_may_know_more_than_what_was_sent_last() {
    let mut lines = Lines::elected("an acknowledgement that is lost");
    lines.append((0, 1, 1), (0, 0), &[1, 1], 0, (1, true));
    let (before, call) = lines.text.trim_end().rsplit_once('\n').unwrap();
    let (asked, _) = call.split_once(",\"reply\":").unwrap();
    let lost = asked.replace("\"us\":50,\"at\":1", "\"from\":0,\"to\":\"server-0-1\",\"lost\":\"reply\"");
    lines.text = format!("{before}\n{call}\n{lost}}}\n");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    lines.append((0, 2, 1), (0, 0), &[1, 1], 2, (1, true));
    assert_right(&lines.text);
}

/// As `tail` leaves it, or a service whose servers keep their disks.
#[test]
fn a_trace_may_begin_when_all_servers_start_again() {
    let mut lines = Lines::replicated("before", 2);
    lines.text.clear();
    (0..3).for_each(|server| lines.event("start", server));
    lines.vote(1, 2, 2, (2, 1), (2, true));
    lines.append((1, 2, 2), (2, 1), &[], 2, (2, true));
    lines.vote(0, 2, 2, (2, 1), (2, false));
    assert_eq!(judged(&lines.text).0, None, "{}", lines.text);
    assert_eq!(judged(&without_numbers(&lines.text)).0, None);
}

/// It is cut off, but may still handle something, which is perhaps never saved.
#[test]
fn what_a_server_does_while_it_is_stopped_may_be_lost() {
    let mut lines = Lines::replicated("stopped", 1);
    lines.event("crash", 1);
    lines.append((0, 1, 1), (1, 1), &[1], 0, (1, true));
    lines.event("start", 1);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    assert_eq!(judged(&lines.text).0, None, "{}", lines.text);
}

/// A new leader may append an entry and be stopped before it has sent anything.
#[test]
fn who_was_elected_may_hold_what_it_never_sent() {
    let mut lines = Lines::replicated("elected", 1);
    lines.vote(1, 2, 2, (1, 1), (2, true));
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(2, 1, 3, (1, 1), (3, false));
    assert_eq!(judged(&lines.text), (None, 1), "{}", lines.text);
}

/// The labs about services do not say when a test begins, and the first requests of its servers can be lost.
#[test]
fn a_test_that_nobody_tells_of_may_begin_with_a_lost_request() {
    let lines = Lines::replicated("Test: ops complete fast enough", 2);
    let calls: Vec<&str> = lines.text.lines().filter(|line| !line.contains("\"event\"")).collect();
    let sent = lines.time + 300_000;
    let lost = format!(
        r#"{{"t":{sent},"n":5,"sent":{sent},"from":null,"to":"2","lost":"cut","rpc":"RequestVote","args":{{"Term":1,"CandidateId":1,"LastLogIndex":0,"LastLogTerm":0}}}}"#
    );
    let trace = Trace::read(format!("{}\n{lost}\n", calls.join("\n")).as_bytes()).expect("a trace");
    assert_eq!(trace.tests.iter().map(|test| test.judge().first).collect::<Vec<_>>(), [None, None]);
}

/// The leader has another entry at prevLogIndex, so that the follower's own is not committed.
#[test]
fn who_refuses_entries_may_delete_the_one_that_conflicts() {
    for conflicts in [true, false] {
        let mut lines = Lines::elected("deleted at once");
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
fn servers_that_hear_from_a_leader_may_disregard_candidates() {
    let mut lines = Lines::replicated("a server that was cut off", 1);
    lines.vote(2, 1, 2, (1, 1), (1, false));
    lines.vote(2, 0, 2, (1, 1), (1, false));
    lines.append((0, 1, 1), (1, 1), &[1], 1, (1, true));
    assert_right(&lines.text);
    // Who votes as soon as that after a message of the leader has another reason.
    lines.vote(2, 1, 3, (2, 1), (3, true));
    assert!(matches!(judged(&lines.text).0, Some((_, Fault::Answer { .. }))));
}

#[test]
fn null_may_stand_before_an_entry_at_index_0() {
    let mut lines = Lines::replicated("counted from 0", 2);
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
    assert_right(&text);
}

#[test]
fn a_log_with_a_placeholder_at_index_1_may_have_a_commit_index_from_0() {
    let mut lines = Lines::new("as in the tutorial of Maelstrom");
    lines.vote(0, 1, 1, (1, 0), (1, true));
    lines.append((0, 1, 1), (1, 0), &[1], 0, (1, true));
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    assert_right(&lines.text);
    lines.append((0, 1, 1), (2, 1), &[1], 3, (1, true));
    assert!(judged(&lines.text).0.is_some(), "entry 3 is committed before it is sent");
}

#[test]
fn a_request_that_is_written_after_the_end_shows_a_vote_for_itself() {
    let mut lines = Lines::new("under way at the end");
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
fn a_candidate_may_hear_of_a_later_term_before_it_has_asked_for_votes() {
    let refused = |pause: u64| {
        let mut lines = Lines::elected("an election without requests");
        lines.vote(2, 1, 2, (0, 0), (2, false));
        lines.time += pause;
        lines.vote(2, 1, 3, (0, 0), (3, true));
        judged(&lines.text).0
    };
    assert_eq!(refused(0), None);
    assert!(matches!(refused(200_000), Some((_, Fault::Answer { vote: true, .. }))));
}

#[test]
fn a_request_without_a_number_may_be_of_a_server_that_has_crashed() {
    let mut lines = Lines::elected("the old process goes on");
    lines.event("crash", 2);
    lines.event("start", 2);
    lines.append((0, 2, 1), (0, 0), &[1], 0, (1, true));
    lines.vote(2, 1, 2, (0, 0), (2, true));
    assert!(judged(&lines.text).0.is_some(), "the new process has lost its entry");
    lines.change_last("\"n\":4,\"way\":100,", "");
    assert_right(&lines.text);
}

#[test]
fn the_reply_alone_may_say_what_an_rpc_is_for() {
    let mut lines = Lines::elected("a name that says nothing");
    lines.text += r#"{"t":1003500,"n":3,"sent":1003400,"from":0,"to":"2","lost":"cut","rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0}}"#;
    let trace = Trace::read(lines.text.replace("RequestVote", "RRPC").as_bytes()).expect("a trace");
    let test = &trace.tests[0];
    assert_eq!((test.unread.is_some(), test.judge().judged, test.judge().unsure), (false, 2, 0));
}
