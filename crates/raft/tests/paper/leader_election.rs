//! §5.2: leader election.

use super::harness::*;
use raftglass_raft::*;
use raftglass_sim::{Action, Micros, Setup, World};
use std::collections::BTreeSet;

/// §5.2: "When servers start up, they begin as followers", whatever they have been before.
#[test]
fn when_servers_start_up_they_begin_as_followers() {
    for server in [Server::with_log(1, 3, 0, &[]), Server::with_log(1, 3, 7, &[1, 7])] {
        assert!(matches!(server.raft.role(), Role::Follower(_)) && server.raft.leader().is_none());
        assert_eq!(server.election_timer_armed(), Some(TimerReason::Started));
    }
}

/// §5.2: "Leaders send periodic heartbeats (AppendEntries RPCs that carry no log entries) to all followers in
/// order to maintain their authority": on election, and whenever the timer fires. The ten new entries are not
/// included, because the first request is still unanswered. (In the libraries a heartbeat is a separate
/// message without an index; in the paper it is an AppendEntries with prevLogIndex. The host's timer replaces
/// their ticks.)
#[test]
fn leaders_send_periodic_heartbeats_to_all_followers_in_order_to_maintain_their_authority() {
    let mut leader = Server::with_log(1, 3, 0, &[]);
    leader.timeout(Timer::Election);
    leader.sent();
    leader.receive(2, 1, Body::RequestVoteReply { vote_granted: true });
    let heartbeats = [(2, id(0, 0), 0, 0), (3, id(0, 0), 0, 0)];
    assert_eq!(appends(&leader.sent()), heartbeats);
    for _ in 0..10 {
        leader.propose("x");
    }
    leader.timeout(Timer::Heartbeat);
    let sent = leader.sent();
    assert_eq!(appends(&sent), heartbeats);
    assert!(sent.iter().all(|message| message.term == Term(1) && message.is_heartbeat()));
    let armed = TimerChange::Armed { timer: Timer::Heartbeat, why: TimerReason::SentHeartbeat };
    assert_eq!(leader.output.timers.last(), Some(&armed));
}

/// §5.2: "To begin an election, a follower increments its current term and transitions to candidate state. It then
/// votes for itself and issues RequestVote RPCs in parallel to each of the other servers in the cluster"; a candidate
/// that times out does the same, "incrementing its term and initiating another round of RequestVote RPCs".
#[test]
fn to_begin_an_election_a_follower_increments_its_current_term_and_transitions_to_candidate_state() {
    let mut server = Server::with_log(1, 3, 1, &[]);
    for term in [2, 3] {
        server.timeout(Timer::Election);
        assert_eq!(server.raft.term(), Term(term));
        assert_eq!(server.raft.voted_for(), Some(s(1)));
        assert!(matches!(server.raft.role(), Role::Candidate(_)));
        let sent = server.sent();
        let asked: Vec<_> = sent.iter().map(|message| (message.to, message.term, &message.body)).collect();
        let body = request_vote(id(0, 0));
        assert_eq!(asked, [(s(2), Term(term), &body), (s(3), Term(term), &body)]);
        server.output.messages.clear();
    }
}

/// §5.2: "Each candidate restarts its randomized election timeout at the start of an election, and it waits for that
/// timeout to elapse before starting the next election."
#[test]
fn each_candidate_restarts_its_randomized_election_timeout_at_the_start_of_an_election() {
    let mut server = Server::with_log(1, 3, 1, &[]);
    for _ in 0..2 {
        server.output.timers.clear();
        server.timeout(Timer::Election);
        assert_eq!(server.election_timer_armed(), Some(TimerReason::StartedElection));
        server.output.timers.clear();
        server.sync();
        server.receive(2, server.raft.term().0, Body::RequestVoteReply { vote_granted: false });
        assert!(server.output.timers.is_empty(), "a refusal does not reset the timer");
    }
}

/// §5.2: "A candidate wins an election if it receives votes from a majority of the servers in the full
/// cluster for the same term." (In one library, a majority of refusals makes the candidate a follower. In the
/// paper it remains a candidate "until one of three things happens", and that is not among them.)
#[test]
fn a_candidate_wins_an_election_if_it_receives_votes_from_a_majority_of_the_servers_in_the_full_cluster() {
    let table: &[(u8, &[u8], &[u8], bool)] = &[
        (1, &[], &[], true),
        (3, &[2, 3], &[], true),
        (3, &[2], &[], true),
        (5, &[2, 3, 4, 5], &[], true),
        (5, &[2, 3, 4], &[], true),
        (5, &[2, 3], &[], true),
        (3, &[], &[2, 3], false),
        (5, &[], &[2, 3, 4, 5], false),
        (5, &[2], &[3, 4], false),
        (3, &[], &[], false),
        (5, &[2], &[], false),
        (5, &[], &[2, 3], false),
        (5, &[], &[], false),
        (5, &[2, 2, 2, 2], &[], false),
        (4, &[2], &[], false),
        (4, &[2, 3], &[], true),
        (9, &[2, 3, 4], &[], false),
        (9, &[2, 3, 4, 5], &[], true),
    ];
    for (size, voters, refusers, wins) in table {
        let mut server = Server::with_log(1, *size, 0, &[]);
        server.timeout(Timer::Election);
        server.sync();
        let votes = voters.iter().map(|voter| (voter, true));
        for (from, vote_granted) in votes.chain(refusers.iter().map(|refuser| (refuser, false))) {
            server.receive(*from, 1, Body::RequestVoteReply { vote_granted });
        }
        let expected = if *wins { "Leader" } else { "Candidate" };
        let role = format!("{:?}", server.raft.role());
        assert!(role.starts_with(expected), "{role} with {voters:?} of {size}, refused by {refusers:?}");
        assert_eq!(server.raft.term(), Term(1));
    }
}

/// §5.2: "… for the same term": a vote of an earlier election does not count.
#[test]
fn votes_count_for_the_same_term_only() {
    let mut server = Server::with_log(1, 3, 0, &[]);
    server.timeout(Timer::Election);
    server.timeout(Timer::Election);
    server.sync();
    server.receive(3, 1, Body::RequestVoteReply { vote_granted: true });
    assert!(matches!(server.raft.role(), Role::Candidate(_)));
    server.receive(3, 2, Body::RequestVoteReply { vote_granted: true });
    assert!(matches!(server.raft.role(), Role::Leader(_)));
}

/// §5.2: "Each server will vote for at most one candidate in a given term, on a first-come-first-served
/// basis." A reply can be lost, so a repeated request from the same candidate is granted again.
#[test]
fn each_server_will_vote_for_at_most_one_candidate_in_a_given_term_on_a_first_come_first_served_basis() {
    let table = [
        (None, 2, true),
        (None, 3, true),
        (Some(2), 2, true),
        (Some(3), 3, true),
        (Some(2), 3, false),
        (Some(3), 2, false),
    ];
    for (voted, candidate, grants) in table {
        let durable = Durable::recovered(Term(1), voted.map(s), Log::default());
        let mut voter = Server::new(1, 3, durable, Options::default(), Rules::default());
        voter.output.timers.clear();
        let answer = voter.answer(candidate, 1, request_vote(id(0, 0)));
        assert_eq!(granted(&answer), grants, "{voted:?} {candidate}");
        let armed = grants.then_some(TimerReason::GrantedVote);
        assert_eq!(voter.election_timer_armed(), armed, "only a granted vote resets the timer");
        let next = voter.answer(5 - candidate, 2, request_vote(id(0, 0)));
        assert!(granted(&next), "a new term, a new vote");
    }
}

/// §5.2: "If the leader's term (included in its RPC) is at least as large as the candidate's current term, then the
/// candidate recognizes the leader as legitimate and returns to follower state."
#[test]
fn the_candidate_recognizes_the_leader_as_legitimate_and_returns_to_follower_state() {
    for term in [1, 2] {
        let mut server = Server::with_log(1, 3, 0, &[]);
        server.timeout(Timer::Election);
        server.receive(2, term, append(id(0, 0), &[], 0));
        assert!(matches!(server.raft.role(), Role::Follower(_)));
        assert_eq!(server.raft.leader(), Some(s(2)));
        assert_eq!(server.raft.term(), Term(term));
        assert_eq!(server.raft.voted_for(), (term == 1).then_some(s(1)), "the vote of a term is kept");
        assert_eq!(server.election_timer_armed(), Some(TimerReason::HeardFromLeader));
    }
}

/// §5.2: "If the term in the RPC is smaller than the candidate's current term, then the candidate rejects the RPC and
/// continues in candidate state."
#[test]
fn the_candidate_rejects_the_rpc_of_a_smaller_term_and_continues_in_candidate_state() {
    let mut server = Server::with_log(1, 3, 1, &[]);
    server.timeout(Timer::Election);
    server.sent();
    server.output.messages.clear();
    let answer = server.answer(2, 1, append(id(0, 0), &[], 0));
    assert_eq!(answer, Body::AppendEntriesReply(AppendReply::StaleTerm));
    assert!(matches!(server.raft.role(), Role::Candidate(_)));
}

/// Returns the election timeouts of five servers: followers that have just started, or candidates whose first
/// timer fired while they were disconnected.
fn timeouts(seed: u64, candidates: bool) -> Vec<Micros> {
    let mut world = World::new(Setup::new(seed, 5)).expect("a valid setup");
    if candidates {
        for server in world.members().iter() {
            world.act(Action::Disconnect { server }).expect("connected until now");
        }
        world.advance_to(world.setup().dials.election_timeout.max);
    }
    world
        .servers()
        .map(|server| {
            assert_eq!(matches!(server.raft().map(Raft::role), Some(Role::Candidate(_))), candidates);
            let armed = server.election_timer().expect("a non-leader has an election timer");
            armed.fires.since(armed.since)
        })
        .collect()
}

/// Converts a timeout of 150 to 300 ms to one of ten ticks, because etcd's cases use timeouts of 10 to 20
/// ticks.
fn tick(timeout: Micros) -> u64 {
    assert!((150_000..=300_000).contains(&timeout.0), "{timeout}");
    (timeout.0 - 150_000).min(149_999) / 15_000
}

/// §5.2: "Election timeouts are chosen randomly from a fixed interval (e.g., 150–300ms)": 500 rounds cover
/// every tenth of the interval, and nothing outside it. The host draws the timeouts, because the core has no
/// clock.
#[test]
fn election_timeouts_are_chosen_randomly_from_a_fixed_interval() {
    for candidates in [false, true] {
        let drawn: BTreeSet<u64> = (0..500).map(|seed| tick(timeouts(seed, candidates)[0])).collect();
        assert_eq!(drawn, (0..10).collect(), "candidates: {candidates}");
    }
}

/// §5.2: "This spreads out the servers so that in most cases only a single server will time out": in at most
/// 30 % of 1000 rounds with five servers, a second timeout ends in the same tick as the first.
#[test]
fn this_spreads_out_the_servers_so_that_in_most_cases_only_a_single_server_will_time_out() {
    for candidates in [false, true] {
        let conflicts = (0..1000).filter(|seed| {
            let ticks: Vec<u64> = timeouts(*seed, candidates).into_iter().map(tick).collect();
            let first = ticks.iter().min();
            ticks.iter().filter(|tick| Some(*tick) == first).count() > 1
        });
        let conflicts = conflicts.count();
        assert!(conflicts <= 300, "{conflicts} of 1000, candidates: {candidates}");
    }
}
