//! Bugs in which pre-votes or rejected candidates keep a cluster without a leader (Ongaro's thesis, §9.6).

use super::harness::*;
use super::*;
use raftglass_raft::*;

fn pre_vote() -> Options {
    Options { pre_vote: true, check_quorum: true, ..Options::default() }
}

/// Fires the servers' election timers in turn and exchanges all their messages. Returns whether one becomes
/// leader within four rounds.
fn elects_a_leader(run: &mut Run, numbers: &[u8]) -> bool {
    (0..4).any(|_| {
        numbers.iter().any(|number| {
            if !run.leads(*number) {
                run.timeout(*number);
            }
            for one in numbers {
                for other in numbers.iter().filter(|other| one < *other) {
                    run.exchange(*one, *other);
                }
            }
            numbers.iter().any(|number| run.leads(*number))
        })
    })
}

/// etcd #8243, canonical/raft #142: a server in an older term got no reply to its pre-vote requests and
/// ignored those of others, so a cluster that needed it had no leader. §5.1: the reply carries the newer
/// term, which the server adopts. Here the former leader S1 is down, and S3 was partitioned.
#[test]
fn server_in_an_older_term_never_gets_through_its_pre_vote() {
    for last in [&[1, 5][..], &[1]] {
        let mut run = run_with(pre_vote(), 5, &[&[1, 5], last, &[1]]);
        run.at(3).disk = Durable::recovered(Term(1), None, log(&[1]));
        run.crash(1);
        run.crash(3);
        run.restart(3);
        assert_eq!(run.at(3).raft.term(), Term(1));
        run.timeout(3);
        run.deliver(3, 2);
        run.deliver(2, 3);
        assert_eq!(run.at(3).raft.term(), Term(5), "it learns the newer term");
        assert!(elects_a_leader(&mut run, &[2, 3]));
        assert_safe(&run);
    }
}

/// etcd #8501: during the rollout of pre-vote, a server without it had the newer term but the older log and
/// could not win, while a server with it had the newer log but the older term and was ignored. Whichever
/// times out first, the latter must learn the newer term and win its next attempt.
#[test]
fn servers_with_and_without_pre_vote_lock_each_other_out() {
    for first in [1, 2] {
        let servers =
            [(1, 2, true, &[1, 2][..]), (2, 6, false, &[1])].map(|(number, term, pre_vote, terms)| {
                let options = Options { pre_vote, ..Options::default() };
                let disk = Durable::recovered(Term(term), None, log(terms));
                Server::new(number, 3, disk, options, Rules::default())
            });
        let mut cluster = Cluster::new(servers.into());
        for number in [first, 1] {
            cluster.at(number).timeout(Timer::Election);
            cluster.settle();
        }
        assert!(matches!(cluster.at(1).raft.role(), Role::Leader(_)));
        assert_eq!(cluster.at(2).terms(), [1, 2]);
    }
}

/// etcd #10355 and #9586: after the leader failed, its followers all requested pre-votes, but still
/// considered it alive and granted none. A server that starts a pre-vote round must forget its leader.
#[test]
fn followers_that_ask_at_the_same_time_refuse_each_other_for_ever() {
    let mut run = run_with(pre_vote(), 1, &[&[1], &[1], &[1]]);
    assert!(elects_a_leader(&mut run, &[1, 2, 3]));
    let leader = (1..=3).find(|number| run.leads(*number)).expect("a leader");
    let left = Vec::from_iter((1..=3).filter(|number| *number != leader));
    run.crash(leader);
    run.in_flight.clear();
    for number in &left {
        assert_eq!(run.at(*number).raft.leader(), Some(s(leader)));
        run.timeout(*number);
    }
    run.exchange(left[0], left[1]);
    assert!(elects_a_leader(&mut run, &left));
    assert_safe(&run);
}

/// etcd #9241: a server with an intermittent connection kept increasing its term and deposed a working
/// leader. With pre-vote its term stays the same, and servers that have a leader ignore its requests.
#[test]
fn server_that_comes_and_goes_deposes_a_working_leader() {
    let mut run = run_with(pre_vote(), 1, &[&[1], &[1], &[1]]);
    run.timeout(1);
    run.exchange(1, 2);
    run.exchange(1, 3);
    assert!(run.leads(1));
    let term = run.at(1).raft.term();
    for _ in 0..5 {
        // S3 is partitioned, requests pre-votes in vain, and reconnects.
        for _ in 0..3 {
            run.timeout(3);
            run.lose(3, 1);
            run.lose(3, 2);
        }
        run.timeout(3);
        run.exchange(3, 1);
        run.exchange(3, 2);
        assert!(run.leads(1));
        run.timeout(1);
        run.exchange(1, 2);
        run.exchange(1, 3);
    }
    assert_eq!([1, 2, 3].map(|number| run.at(number).raft.term()), [term; 3]);
}

/// etcd #17455: voters reset their election timers when they refused a vote, so a candidate with an old log
/// kept electable servers from timing out. Figure 2, Followers: only "receiving AppendEntries RPC from
/// current leader or granting vote" resets the timer.
#[test]
fn refused_vote_resets_the_election_timer() {
    for options in [Options::default(), pre_vote()] {
        let mut run = run_with(options, 1, &[&[], &[1], &[1]]);
        run.rearmed(2);
        for _ in 0..3 {
            run.timeout(1);
            run.at(2).receive(1, 1, Body::PreVote { last_log: id(0, 0) });
            let newer = run.at(2).raft.term().next().0;
            run.at(2).receive(1, newer, request_vote(id(0, 0)));
            assert!(!run.rearmed(2));
        }
    }
}

/// canonical/raft #386, #196: a granted pre-vote was counted as a vote, or a pre-vote request changed
/// votedFor. Pre-votes are separate messages and bind no server.
#[test]
fn pre_vote_is_taken_for_a_vote() {
    let mut candidate = Server::new(1, 3, Durable::default(), Options::default(), Rules::default());
    candidate.timeout(Timer::Election);
    candidate.sync();
    candidate.receive(2, 1, Body::PreVoteReply { vote_granted: true });
    assert!(matches!(candidate.raft.role(), Role::Candidate(_)));

    let mut voter = Server::new(1, 3, Durable::default(), pre_vote(), Rules::default());
    voter.answer(2, 1, request_vote(id(0, 0)));
    let reply = voter.answer(3, 1, Body::PreVote { last_log: id(0, 0) });
    assert_eq!(reply, Body::PreVoteReply { vote_granted: true }, "a pre-vote concerns the next term");
    assert_eq!((voter.raft.voted_for(), voter.disk.vote()), (Some(s(2)), Some(s(2))));
    assert!(!granted(&voter.answer(3, 1, request_vote(id(0, 0)))));
}
