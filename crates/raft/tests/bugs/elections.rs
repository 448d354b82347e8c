//! Bugs in which votes are granted twice, lost or counted twice.

use super::harness::*;
use super::*;
use raftglass_raft::*;

/// CCF #5891 and pull request 8094: a candidate that received a message from the term's leader became a
/// follower, cleared its vote, and voted again. Figure 2: votedFor belongs to the "current term", and only a
/// newer term clears it.
#[test]
fn former_candidate_votes_a_second_time_in_its_term() {
    let mut server = Server::with_log(1, 3, 0, &[]);
    server.timeout(Timer::Election);
    server.answer(2, 1, append(id(0, 0), &[], 0));
    assert!(matches!(server.raft.role(), Role::Follower(_)));
    assert_eq!(server.raft.voted_for(), Some(s(1)));
    assert!(!granted(&server.answer(3, 1, request_vote(id(9, 1)))));
    assert_eq!(server.disk.vote(), Some(s(1)));
}

/// CCF's pre_vote_double_leader: a server keeps its vote whenever it becomes a follower within its term,
/// whether as a leader that lost its quorum or by starting a pre-vote round.
#[test]
fn vote_is_cleared_when_a_server_steps_down_or_asks_in_its_term() {
    let options = Options { pre_vote: true, check_quorum: true, ..Options::default() };
    let mut leader = Server::new(1, 3, Durable::default(), options, Rules::default());
    leader.timeout(Timer::Election);
    leader.receive(2, 0, Body::PreVoteReply { vote_granted: true });
    leader.sync();
    leader.receive(2, 1, Body::RequestVoteReply { vote_granted: true });
    assert!(matches!(leader.raft.role(), Role::Leader(_)));
    leader.timeout(Timer::Election);
    assert!(matches!(leader.raft.role(), Role::Follower(_)), "no follower replied");
    leader.timeout(Timer::Election);
    leader.sent();
    assert!(!granted(&leader.answer(3, 1, request_vote(id(9, 1)))));
    assert_eq!((leader.raft.term(), leader.raft.voted_for()), (Term(1), Some(s(1))));
}

/// The coyote sample, and many first implementations: votes were counted instead of voters, so a duplicated
/// reply elected a leader with a minority. §5.2: "votes from a majority of the servers".
#[test]
fn vote_that_is_delivered_twice_counts_twice() {
    for pre_vote in [false, true] {
        let options = Options { pre_vote, ..Options::default() };
        let mut candidate = Server::new(1, 5, Durable::default(), options, Rules::default());
        candidate.timeout(Timer::Election);
        candidate.sync();
        for _ in 0..5 {
            candidate.receive(2, 0, Body::PreVoteReply { vote_granted: true });
        }
        assert_eq!(candidate.raft.term(), Term(u64::from(!pre_vote)), "a pre-vote is counted once, too");
        candidate.receive(3, 0, Body::PreVoteReply { vote_granted: true });
        candidate.sync();
        for _ in 0..5 {
            candidate.receive(2, 1, Body::RequestVoteReply { vote_granted: true });
        }
        assert!(matches!(candidate.raft.role(), Role::Candidate(_)));
        candidate.receive(3, 1, Body::RequestVoteReply { vote_granted: true });
        assert!(matches!(candidate.raft.role(), Role::Leader(_)));
    }
}

/// akka-raft #29: a voter refused the candidate that it had already voted for, so a lost reply could not be
/// recovered. Figure 2: "If votedFor is null or candidateId … grant vote", before and after a restart of the
/// voter.
#[test]
fn vote_is_refused_to_the_candidate_that_has_it() {
    let mut run = run(0, EMPTY);
    run.timeout(1);
    let requests = run.hold(1, 2);
    for restarts in [false, false, true] {
        run.lose(2, 1);
        if restarts {
            run.crash(2);
            run.restart(2);
        }
        run.arrive(requests.clone());
    }
    run.deliver(2, 1);
    assert!(run.leads(1));
    assert_safe(&run);
}
