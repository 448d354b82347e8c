//! Tests of check quorum (Ongaro's thesis, §6.2): a leader steps down if no majority replies within an
//! election timeout.

use super::*;

fn leader_of_five() -> Server {
    let options = Options { check_quorum: true, ..Options::default() };
    let mut leader = Server::new(1, 5, Durable::default(), options, Rules::default());
    leader.elect(&[2, 3]);
    assert_eq!(leader.election_timer_armed(), Some(TimerReason::BecameLeader));
    leader
}

#[test]
fn a_leader_with_replies_from_a_majority_remains_leader() {
    let mut leader = leader_of_five();
    for _ in 0..3 {
        leader.matched(2, 0);
        leader.matched(3, 0);
        leader.output.timers.clear();
        leader.timeout(Timer::Election);
        assert!(matches!(leader.raft.role(), Role::Leader(_)));
        assert_eq!(leader.election_timer_armed(), Some(TimerReason::HeardFromMajority));
    }
}

#[test]
fn a_leader_with_too_few_replies_steps_down_in_its_term() {
    let mut leader = leader_of_five();
    leader.matched(2, 0);
    leader.matched(2, 0);
    leader.timeout(Timer::Election);
    assert_eq!(*leader.raft.role(), Role::Follower(Follower::default()));
    assert_eq!((leader.raft.term(), leader.raft.voted_for()), (Term(1), Some(s(1))));
    assert_eq!(leader.election_timer_armed(), Some(TimerReason::SteppedDown));
    let stopped = TimerChange::Stopped { timer: Timer::Heartbeat };
    assert!(leader.output.timers.contains(&stopped));
}

/// Each election timeout needs new replies.
#[test]
fn replies_count_for_one_check_only() {
    let mut leader = leader_of_five();
    leader.matched(2, 0);
    leader.matched(3, 0);
    leader.timeout(Timer::Election);
    leader.timeout(Timer::Election);
    assert!(matches!(leader.raft.role(), Role::Follower(_)));
}

/// A refusal counts as a reply.
#[test]
fn any_answer_of_the_term_counts() {
    let mut leader = leader_of_five();
    leader.matched(2, 0);
    let refusal =
        AppendReply::Mismatch { prev_log_index: Index(9), conflict_term: None, first_index: Index(1) };
    leader.receive(3, 1, Body::AppendEntriesReply(refusal));
    leader.timeout(Timer::Election);
    assert!(matches!(leader.raft.role(), Role::Leader(_)));
    for follower in [2, 3] {
        leader.receive(follower, 1, Body::ConfirmTermReply { read: ReadId(1) });
    }
    leader.timeout(Timer::Election);
    assert!(matches!(leader.raft.role(), Role::Leader(_)));
}

/// A follower with a slow disk immediately acknowledges its durable prefix, and the rest later.
#[test]
fn slow_disks_do_not_depose_a_connected_leader() {
    let mut run = run(Options { check_quorum: true, ..Options::default() }, &[&[1], &[1], &[1]]);
    lead(&mut run, 1);
    run.propose(1, "x");
    for follower in [2, 3] {
        run.exchange(1, follower);
        run.block_disk(follower);
    }
    run.propose(1, "y");
    for _ in 0..3 {
        run.at(1).timeout(Timer::Election);
        assert!(run.leads(1), "all followers have replied");
        for _ in 0..2 {
            run.timeout(1);
            for follower in [2, 3] {
                run.deliver(1, follower);
                run.deliver(follower, 1);
            }
        }
    }
    assert_eq!(run.at(1).commit(), 2, "only one disk has the third entry");
    run.unblock_disk(2);
    run.exchange(1, 2);
    assert_eq!(run.at(1).commit(), 3);
}

/// Durable entries of an earlier leader that have been truncated must not be acknowledged.
#[test]
fn a_tail_that_was_cut_is_not_acknowledged() {
    let options = Options { check_quorum: true, ..Options::default() };
    let disk = Durable::recovered(Term(2), None, log(&[1, 1, 1]));
    let mut follower = Server::new(2, 3, disk, options, Rules::default());
    follower.receive(1, 2, append(id(1, 1), &[2], 0));
    follower.receive(1, 2, append(id(2, 2), &[], 0));
    assert!(follower.sendable().is_empty(), "no early acknowledgement before the second heartbeat");
    follower.receive(1, 2, append(id(2, 2), &[], 0));
    let answers: Vec<_> = follower.sendable().iter().map(|message| match_of(&message.body)).collect();
    assert_eq!(answers, [Some(0)], "only the empty prefix is known to be durable");
    let answers: Vec<_> = follower.sent().iter().map(|message| match_of(&message.body)).collect();
    assert_eq!(answers, [Some(2); 3]);
}

/// Without the option a leader has no election timer, and one that fires changes nothing.
#[test]
fn without_the_option_a_leader_leads_until_it_sees_a_newer_term() {
    let mut leader = Server::with_log(1, 5, 0, &[]);
    leader.elect(&[2, 3]);
    leader.output.timers.clear();
    let before = leader.raft.clone();
    leader.timeout(Timer::Election);
    assert_eq!(leader.raft, before);
    assert!(leader.output.timers.is_empty());
}

/// The followers that replied since the last check can be inspected.
#[test]
fn heard_lists_the_followers_that_replied() {
    let mut leader = leader_of_five();
    let heard = |leader: &Server| {
        let Role::Leader(role) = leader.raft.role() else { panic!("a leader") };
        Vec::from_iter(role.heard().iter())
    };
    leader.matched(2, 0);
    leader.matched(4, 0);
    assert_eq!(heard(&leader), [s(2), s(4)]);
    leader.timeout(Timer::Election);
    assert_eq!(heard(&leader), [], "the set is cleared");
}

/// Without this option, a leader's election timer only aborts a transfer. Any other timeout is ignored.
#[test]
fn a_leaders_election_timer_is_explained() {
    let mut leader = Server::with_log(1, 3, 0, &[]);
    leader.elect(&[2]);
    leader.raft.transfer_leadership(s(2), &mut leader.output).expect("a leader");
    let explained = |leader: &mut Server| {
        leader.output.decisions = Some(Vec::new());
        leader.timeout(Timer::Election);
        leader.output.decisions.take().unwrap_or_default()
    };
    assert_eq!(explained(&mut leader), [Decision::KeepLeadership { to: s(2) }]);
    let not_running = Decision::Ignore { from: s(1), because: Ignored::TimerNotRunning };
    assert_eq!(explained(&mut leader), [not_running]);
}
