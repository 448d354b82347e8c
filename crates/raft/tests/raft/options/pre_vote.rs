//! Tests of pre-vote (Ongaro's thesis, §9.6).

use super::*;

fn pre_vote() -> Options {
    Options { pre_vote: true, ..Options::default() }
}

/// A follower asks in its own term, and starts an election with a majority, itself included.
#[test]
fn an_election_takes_a_majority_of_pre_votes() {
    let mut run = run(pre_vote(), &[&[1], &[1], &[1]]);
    run.timeout(1);
    assert_eq!((run.at(1).raft.term(), run.at(1).raft.voted_for()), (Term(1), None));
    assert!(run.rearmed(1));
    assert_eq!(kinds(&run, 1, 2), [Kind::PreVote]);
    run.deliver(1, 2);
    run.deliver(2, 1);
    assert_eq!(run.at(1).raft.term(), Term(2));
    assert_eq!(kinds(&run, 1, 3), [Kind::PreVote, Kind::RequestVote]);
    run.deliver(1, 3);
    run.deliver(3, 1);
    assert!(run.leads(1));
}

/// Granting a pre-vote writes nothing and does not reset the election timer, and other servers can get one
/// too.
#[test]
fn a_pre_vote_promises_nothing() {
    let mut run = run(pre_vote(), &[&[1], &[1], &[1]]);
    run.rearmed(3);
    let before = run.at(3).raft.clone();
    for candidate in [1, 2] {
        run.timeout(candidate);
        run.deliver(candidate, 3);
        assert_eq!(kinds(&run, 3, candidate), [Kind::PreVoteReply]);
    }
    assert_eq!(run.at(3).raft, before);
    assert!(!run.rearmed(3));
}

/// The election restriction (§5.4.1) also applies to pre-votes.
#[test]
fn an_old_log_gets_no_pre_vote() {
    let mut run = run(pre_vote(), &[&[], &[1], &[1]]);
    run.timeout(1);
    run.exchange(1, 2);
    run.exchange(1, 3);
    assert_eq!(run.at(1).raft.term(), Term(1), "no election");
    run.timeout(2);
    run.exchange(2, 1);
    assert!(run.leads(2));
}

/// A server with a current leader ignores pre-vote requests of any term. After its own timeout it answers
/// them.
#[test]
fn a_server_with_a_leader_ignores_pre_vote_requests() {
    let mut run = run(pre_vote(), &[&[1], &[1], &[1]]);
    lead(&mut run, 1);
    let term = run.at(2).raft.term();
    assert_eq!(run.at(2).raft.leader(), Some(s(1)));
    run.at(2).receive(3, 9, Body::PreVote { last_log: id(9, 9) });
    assert_eq!(run.at(2).raft.term(), term);
    assert!(run.at(2).sent().is_empty());
    run.timeout(2);
    let reply = run.at(2).answer(3, term.0, Body::PreVote { last_log: id(1, 1) });
    assert_eq!(reply, Body::PreVoteReply { vote_granted: true });
}

/// A server in an old term learns the newer one, and retries in it.
#[test]
fn a_pre_vote_of_an_older_term_shows_the_newer_one() {
    let mut run = Run::with(pre_vote(), Rules::default(), 1, &[&[1], &[1], &[1]]);
    run.at(2).receive(3, 5, request_vote(id(1, 1)));
    run.at(2).sent();
    let reply = run.at(2).answer(1, 1, Body::PreVote { last_log: id(1, 1) });
    assert_eq!(reply, Body::PreVoteReply { vote_granted: false });
    run.timeout(1);
    run.exchange(1, 2);
    assert_eq!(run.at(1).raft.term(), Term(5));
    run.timeout(1);
    run.exchange(1, 2);
    assert_eq!(run.at(1).raft.term(), Term(6));
}

/// Granting a vote ends the server's own pre-vote round.
#[test]
fn granting_a_vote_ends_the_pre_vote_round() {
    let mut run = run(pre_vote(), &[&[1], &[1], &[1]]);
    run.timeout(1);
    let reply = run.at(1).answer(3, 1, request_vote(id(1, 1)));
    assert!(granted(&reply));
    run.at(1).receive(2, 1, Body::PreVoteReply { vote_granted: true });
    assert_eq!(run.at(1).raft.term(), Term(1));
    assert_eq!(*run.at(1).raft.role(), Role::Follower(Follower::default()));
}

/// A candidate that times out runs another pre-vote round before it increases its term. A single server needs
/// only its own pre-vote.
#[test]
fn a_candidate_asks_again() {
    let mut run = run(pre_vote(), &[&[1], &[1], &[1]]);
    run.timeout(1);
    run.deliver(1, 2);
    run.deliver(2, 1);
    run.in_flight.clear();
    for _ in 0..10 {
        run.timeout(1);
    }
    assert_eq!(run.at(1).raft.term(), Term(2));
    let mut one = Server::new(1, 1, Durable::default(), pre_vote(), Rules::default());
    one.timeout(Timer::Election);
    one.sync();
    assert!(matches!(one.raft.role(), Role::Leader(_)));
}
