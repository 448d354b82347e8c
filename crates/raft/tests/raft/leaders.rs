//! Rules for Servers, Leaders (Figure 2): replication and commitment.

use super::harness::*;
use raftglass_raft::*;

/// §5.3: "The leader appends the command to its log as a new entry, then issues AppendEntries RPCs in
/// parallel". Once it has found the matching entry, it sends each entry once, without waiting for replies.
#[test]
fn entries_are_pipelined_and_a_heartbeat_resends_nothing() {
    let mut leader = Server::with_log(1, 3, 0, &[]);
    leader.elect(&[2]);
    leader.matched(2, 0);
    leader.matched(3, 0);
    for index in 1..=3 {
        leader.propose("x");
        let prev = id(index - 1, u64::from(index > 1));
        assert_eq!(appends(&leader.sent()), [(2, prev, 1, 0), (3, prev, 1, 0)]);
    }
    leader.timeout(Timer::Heartbeat);
    assert_eq!(appends(&leader.sent()), [(2, id(3, 1), 0, 0), (3, id(3, 1), 0, 0)]);
}

/// A batch of commands needs one write, and one message per follower.
#[test]
fn a_batch_of_commands_is_written_and_sent_together() {
    let mut leader = Server::with_log(1, 3, 0, &[]);
    leader.elect(&[2]);
    leader.matched(2, 0);
    leader.matched(3, 0);
    leader.sent();
    let commands = [&b"x"[..], b"y", b"z"];
    let last = leader.raft.propose_all(commands.into_iter(), &mut leader.output);
    assert_eq!(last, Ok(id(3, 1)));
    assert_eq!(leader.output.writes.len(), 1);
    assert_eq!(leader.output.writes[0].changed_from, Index(1));
    let messages = leader.sent();
    assert_eq!(appends(&messages), [(2, id(0, 0), 3, 0), (3, id(0, 0), 3, 0)]);
    let Body::AppendEntries { entries, .. } = &messages[0].body else { panic!("no entries") };
    let sent: Vec<Entry> = commands.map(|command| Entry::command(Term(1), command)).into();
    assert_eq!(entries.to_vec(), sent, "in their order");
}

/// The N of Figure 2's last rule is the highest index on a majority, if it is above the given commit index.
#[test]
fn the_majority_index_is_the_third_highest_of_five() {
    let mut leader = Server::with_log(1, 5, 0, &[]);
    leader.elect(&[2, 3]);
    for _ in 0..5 {
        leader.propose("x");
    }
    leader.sent();
    for (follower, matched, third) in [(2, 4, 0), (3, 2, 2), (4, 3, 3), (5, 5, 4)] {
        leader.matched(follower, matched);
        let Role::Leader(role) = leader.raft.role() else { panic!("it leads") };
        for index in 0..=5 {
            assert_eq!(
                role.majority_index(Index(index)),
                (third > index).then_some(Index(third)),
                "beyond {index}"
            );
        }
    }
}

#[test]
fn the_window_limits_the_entries_in_flight() {
    let options = Options { max_entries_in_flight: 4, max_entries_per_message: 3, ..Options::default() };
    let mut leader = Server::new(1, 2, Durable::default(), options, Rules::default());
    leader.elect(&[2]);
    for _ in 0..10 {
        leader.propose("x");
    }
    leader.matched(2, 0);
    assert_eq!(appends(&leader.sent()), [(2, id(0, 0), 3, 0), (2, id(3, 1), 1, 0)]);
    leader.matched(2, 3);
    assert_eq!(appends(&leader.sent()), [(2, id(4, 1), 3, 3)]);
}

/// With a window of four entries, at most 4 × 64 KiB of commands are in flight.
#[test]
fn the_window_bounds_the_bytes_of_large_commands() {
    let options = Options { max_entries_in_flight: 4, ..Options::default() };
    let mut leader = Server::new(1, 2, Durable::default(), options, Rules::default());
    leader.elect(&[2]);
    leader.matched(2, 0);
    leader.sent();
    for kib in [300, 100, 100, 100, 1] {
        leader.propose(&"x".repeat(kib * 1024));
    }
    assert_eq!(appends(&leader.sent()), [(2, id(0, 0), 1, 0)], "one always fits");
    leader.matched(2, 1);
    assert_eq!(appends(&leader.sent()), [(2, id(1, 1), 1, 1), (2, id(2, 1), 1, 1)]);
    leader.matched(2, 2);
    assert_eq!(appends(&leader.sent()), [(2, id(3, 1), 1, 2), (2, id(4, 1), 1, 2)]);
}

/// Commands that only exceed a small message limit do not count as large.
#[test]
fn the_window_counts_usual_commands_and_not_their_bytes() {
    let options = Options { max_entries_in_flight: 4, max_bytes_per_message: 1, ..Options::default() };
    let mut leader = Server::new(1, 2, Durable::default(), options, Rules::default());
    leader.elect(&[2]);
    leader.matched(2, 0);
    leader.sent();
    for _ in 0..5 {
        leader.propose(&"x".repeat(60 * 1024));
    }
    assert_eq!(appends(&leader.sent()).len(), 4);
}

/// A probe is the only message in flight, so the window's byte limit does not delay it.
#[test]
fn a_probe_with_a_large_command_is_not_delayed() {
    let options = Options { max_entries_in_flight: 1, ..Options::default() };
    let log = (0..3).map(|_| Entry::command(Term(1), vec![0; 100 * 1024])).collect();
    let mut leader = Server::new(1, 2, Durable::recovered(Term(1), None, log), options, Rules::default());
    leader.elect(&[2]);
    leader.sent();
    let reply =
        AppendReply::Mismatch { prev_log_index: Index(3), conflict_term: None, first_index: Index(2) };
    leader.receive(2, 2, Body::AppendEntriesReply(reply));
    assert_eq!(appends(&leader.sent()), [(2, id(1, 1), 1, 0)]);
}

/// The follower refuses the entry after a lost one, and the leader resends both.
#[test]
fn lost_entries_are_resent() {
    let mut cluster = Cluster::new(vec![Server::with_log(1, 2, 0, &[]), Server::with_log(2, 2, 0, &[])]);
    cluster.at(1).timeout(Timer::Election);
    cluster.settle();
    cluster.at(1).propose("lost");
    cluster.at(1).sent();
    cluster.at(1).propose("kept");
    cluster.settle();
    assert_eq!(cluster.at(2).terms(), [1, 1]);
    assert_eq!(cluster.at(1).commit(), 2);
}

/// §5.3: "the leader can decrement nextIndex to bypass all of the conflicting entries in that term", except
/// for those that it has itself.
#[test]
fn a_refusal_is_answered_a_term_further_back() {
    let table: &[(&[u64], Option<u64>, u64, EntryId)] = &[
        (&[1, 1, 1, 4, 4, 5, 5], Some(4), 4, id(5, 4)),
        (&[1, 1, 1, 4, 4, 5, 5], Some(3), 4, id(3, 1)),
        (&[1, 1, 1, 4, 4, 5, 5], None, 2, id(1, 1)),
        (&[2, 2, 2], Some(1), 1, id(0, 0)),
    ];
    for (terms, conflict, first, expected) in table {
        let mut leader = Server::with_log(1, 3, 7, terms);
        leader.elect(&[2]);
        let reply = AppendReply::Mismatch {
            prev_log_index: Index(terms.len() as u64),
            conflict_term: conflict.map(Term),
            first_index: Index(*first),
        };
        leader.receive(3, 8, Body::AppendEntriesReply(reply));
        let sent = appends(&leader.sent());
        assert_eq!(sent[0].1, *expected, "{terms:?} {conflict:?} {first}");
    }
}

/// matchIndex comes from acknowledged requests, so late, duplicate and stale replies change nothing.
#[test]
fn old_replies_change_nothing() {
    let mut leader = Server::with_log(1, 3, 0, &[]);
    leader.elect(&[2]);
    leader.matched(2, 0);
    for _ in 0..5 {
        leader.propose("x");
    }
    leader.matched(2, 5);
    leader.sync();
    let before = leader.raft.clone();
    leader.matched(2, 3);
    let late = AppendReply::Mismatch { prev_log_index: Index(2), conflict_term: None, first_index: Index(1) };
    leader.receive(2, 1, Body::AppendEntriesReply(late));
    leader.receive(2, 0, Body::AppendEntriesReply(AppendReply::Matched { match_index: Index(5) }));
    leader.receive(3, 1, Body::AppendEntriesReply(AppendReply::Matched { match_index: Index(99) }));
    assert_eq!(leader.raft, before);
}

/// A follower whose disk was wiped gets everything again under the same leader: "decrement nextIndex and retry".
#[test]
fn a_follower_that_has_lost_its_disk_is_brought_up_to_date() {
    let options = Options { max_entries_per_message: 4, ..Options::default() };
    let new = |number| Server::new(number, 3, Durable::default(), options, Rules::default());
    let mut cluster = Cluster::new((1..=3).map(new).collect());
    cluster.at(1).timeout(Timer::Election);
    cluster.settle();
    for _ in 0..30 {
        cluster.at(1).propose("x");
    }
    cluster.settle();
    assert_eq!(cluster.at(2).terms().len(), 30);
    cluster.servers.insert(2, new(2));
    cluster.at(1).timeout(Timer::Heartbeat);
    cluster.settle();
    assert_eq!(cluster.at(2).terms().len(), 30);
    assert!(matches!(cluster.at(1).raft.role(), Role::Leader(_)));
    cluster.at(1).propose("y");
    cluster.settle();
    assert_eq!(cluster.at(2).terms().len(), 31);
}

/// A refusal for a stale term carries no information about the log, so nextIndex stays.
#[test]
fn a_refusal_for_its_term_is_no_log_mismatch() {
    let mut leader = Server::with_log(1, 3, 2, &[1, 2]);
    leader.elect(&[2]);
    let before = leader.raft.clone();
    leader.receive(3, 3, Body::AppendEntriesReply(AppendReply::StaleTerm));
    assert_eq!(leader.raft, before);
}

/// 1 ≤ nextIndex ≤ last + 1, and matchIndex never goes back, whatever replies come in whatever order.
#[test]
fn next_index_stays_within_the_log_and_match_index_never_goes_back() {
    let mut seed = 7_u64;
    let mut draw = |bound: u64| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (seed >> 33) % bound
    };
    let mut leader = Server::with_log(1, 3, 3, &[1, 1, 2, 3]);
    leader.elect(&[2]);
    let mut matched = Index::ZERO;
    for _ in 0..10_000 {
        match draw(4) {
            0 if leader.raft.log().last_index().0 < 40 => drop(leader.propose("x")),
            1 => leader.matched(2, draw(45)),
            2 => leader.timeout(Timer::Heartbeat),
            _ => {
                let reply = AppendReply::Mismatch {
                    prev_log_index: Index(draw(50)),
                    conflict_term: (draw(2) == 0).then(|| Term(draw(6))),
                    first_index: Index(draw(50)),
                };
                leader.receive(2, 4, Body::AppendEntriesReply(reply));
            }
        }
        leader.output.messages.clear();
        let Role::Leader(role) = leader.raft.role() else { panic!("still leader") };
        let progress = role.progress(s(2)).expect("a member");
        assert!(progress.match_index() >= matched, "matchIndex never goes back");
        matched = progress.match_index();
        assert!(progress.next_index() >= Index(1));
        assert!(progress.next_index() <= leader.raft.log().last_index().next());
    }
}

/// The leader and the follower each record one decision when commitIndex advances.
#[test]
fn a_commit_is_explained() {
    let mut cluster = Cluster::new(vec![Server::with_log(1, 2, 0, &[]), Server::with_log(2, 2, 0, &[])]);
    cluster.at(1).timeout(Timer::Election);
    cluster.settle();
    cluster.at(1).propose("x");
    cluster.settle();
    for _ in 0..3 {
        cluster.at(1).timeout(Timer::Heartbeat);
        cluster.settle();
    }
    let mut commit_decisions = |number| {
        let decisions = cluster.at(number).output.decisions.take().unwrap_or_default();
        let commits = decisions
            .into_iter()
            .filter(|decision| matches!(decision, Decision::Commit { .. } | Decision::FollowCommit { .. }));
        Vec::from_iter(commits)
    };
    let from = Index(0);
    let to = Index(1);
    let stored_on = ServerSet::up_to(2);
    let term = Term(1);
    let current = Term(1);
    let matched = Matched::new(stored_on, |_| to);
    assert_eq!(commit_decisions(1), [Decision::Commit { from, to, stored_on, term, current, matched }]);
    assert_eq!(commit_decisions(2), [Decision::FollowCommit { from, to, leader_commit: to, matched: to }]);
}

/// An acknowledgement up to commitIndex causes no further commit decision.
#[test]
fn a_committed_entry_is_not_committed_again() {
    let mut leader = Server::with_log(1, 3, 0, &[]);
    leader.elect(&[2]);
    leader.matched(2, 0);
    leader.propose("x");
    leader.sent();
    leader.matched(2, 1);
    assert_eq!(leader.commit(), 1);
    leader.output = Output::explained();
    leader.matched(3, 1);
    assert_eq!(take_decisions(&mut leader), []);
}

fn take_decisions(server: &mut Server) -> Vec<Decision> {
    server.output.decisions.replace(Vec::new()).unwrap_or_default()
}

/// A reply without new information is recorded as ignored, and does not recompute commitIndex.
#[test]
fn a_redundant_acknowledgement_is_ignored() {
    let mut leader = Server::with_log(1, 3, 2, &[1, 2]);
    leader.timeout(Timer::Election);
    for voter in [2, 3] {
        leader.receive(voter, 3, Body::RequestVoteReply { vote_granted: true });
    }
    take_decisions(&mut leader);
    leader.matched(2, 2);
    let index = Index(2);
    let stored_on = ServerSet::up_to(2);
    let waits = Decision::WaitForOwnTerm { index, term: Term(2), current: Term(3), stored_on };
    assert_eq!(take_decisions(&mut leader), [waits]);
    let nothing_new = Decision::Ignore { from: s(2), because: Ignored::NothingNew };
    for index in [2, 1, 2] {
        leader.matched(2, index);
        assert_eq!(take_decisions(&mut leader), [nothing_new]);
    }
    // The leader's own vote becomes durable, which does not affect its log.
    leader.sync();
    assert_eq!(take_decisions(&mut leader), []);
}

/// A refusal that matches no pending request is ignored.
#[test]
fn a_refusal_of_no_pending_request_changes_nothing() {
    let mut leader = Server::with_log(1, 3, 1, &[1, 1, 1]);
    leader.elect(&[3]);
    let refusal = |leader: &mut Server, prev| {
        let first_index = Index(1);
        let reply = AppendReply::Mismatch { prev_log_index: Index(prev), conflict_term: None, first_index };
        leader.receive(2, 2, Body::AppendEntriesReply(reply));
    };
    let before = leader.raft.clone();
    for prev in [0, 1, 2, 4, 5] {
        refusal(&mut leader, prev);
        assert_eq!(leader.raft, before, "the pending request has prevLogIndex 3, not {prev}");
    }
    leader.matched(2, 3);
    let before = leader.raft.clone();
    for prev in [0, 1, 2, 4, 5] {
        refusal(&mut leader, prev);
        assert_eq!(leader.raft, before, "only prevLogIndex 3 can be pending, not {prev}");
    }
    refusal(&mut leader, 3);
    assert_ne!(leader.raft, before);
}

/// If a follower refuses entries that it had acknowledged, the leader probes below matchIndex, one request at
/// a time, until nextIndex is above matchIndex again.
#[test]
fn a_follower_that_has_lost_entries_is_probed_until_it_has_them_again() {
    let options = Options { max_entries_per_message: 2, ..Options::default() };
    let disk = Durable::recovered(Term(1), None, log(&[1; 6]));
    let mut leader = Server::new(1, 3, disk, options, Rules::default());
    leader.elect(&[3]);
    leader.matched(2, 6);
    let reply =
        AppendReply::Mismatch { prev_log_index: Index(6), conflict_term: None, first_index: Index(1) };
    leader.receive(2, 2, Body::AppendEntriesReply(reply));
    let mut acknowledge = |index: u64| {
        leader.sent();
        leader.matched(2, index);
        let Role::Leader(role) = leader.raft.role() else { panic!("still leader") };
        let progress = *role.progress(s(2)).expect("a member");
        assert_eq!(progress.match_index(), Index(6), "matchIndex never decreases");
        (progress.next_index().0, progress.replication() == Replication::Pipeline)
    };
    assert_eq!(acknowledge(2), (3, false));
    assert_eq!(acknowledge(4), (5, false));
    assert_eq!(acknowledge(5), (6, false), "the sixth is still to be sent");
    assert_eq!(acknowledge(6), (7, true));
}

/// nextIndex stays above matchIndex, even if an acknowledgement is ahead of the entries sent.
#[test]
fn next_index_stays_beyond_match_index() {
    let options = Options { max_entries_in_flight: 2, ..Options::default() };
    let mut leader = Server::new(1, 3, Durable::default(), options, Rules::default());
    leader.elect(&[3]);
    leader.matched(2, 0);
    for _ in 0..5 {
        leader.propose("x");
    }
    leader.sent();
    leader.matched(2, 5);
    let Role::Leader(role) = leader.raft.role() else { panic!("still leader") };
    let progress = role.progress(s(2)).expect("a member");
    assert_eq!((progress.match_index(), progress.next_index()), (Index(5), Index(6)));
    assert_eq!(appends(&leader.sent()), [], "nothing is sent again");
}
