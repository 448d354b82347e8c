//! Tests of partial partitions. Basic Raft keeps electing new leaders. Pre-vote and check quorum together
//! give a stable leader whenever an electable server reaches a majority; either alone does not.

use super::timed_cluster::TimedCluster;
use raftglass_raft::*;

const PAPER: (bool, bool) = (false, false);
const PRE_VOTE_ALONE: (bool, bool) = (true, false);
const CHECK_QUORUM_ALONE: (bool, bool) = (false, true);
const BOTH: (bool, bool) = (true, true);

/// A minute in milliseconds, during which clients send ten commands per second.
const MINUTE: u64 = 60_000;
const COMMANDS_PER_MINUTE: u64 = 600;

fn with((pre_vote, check_quorum): (bool, bool)) -> Options {
    Options { pre_vote, check_quorum, ..Options::default() }
}

/// The new leaders and committed commands in one minute, measured after two seconds of settling.
#[derive(Debug)]
struct Minute {
    new_leaders: usize,
    committed: u64,
    leader: Option<u8>,
}

/// Elects `first` among `size` servers, cuts all links but `links`, and measures one minute.
fn minute(seed: u64, options: (bool, bool), size: usize, first: u8, links: &[(u8, u8)]) -> Minute {
    let mut timed = TimedCluster::new(seed, with(options), &vec![&[] as &[u64]; size]);
    timed.time_out(first);
    timed.run(1000);
    assert_eq!(timed.leader(), Some(first), "seed {seed}");
    timed.link(links);
    timed.run(2000);
    let leaders = timed.leaders.len();
    let commit = timed.commit();
    timed.run(MINUTE);
    let new_leaders = timed.leaders.len() - leaders;
    Minute { new_leaders, committed: timed.commit() - commit, leader: timed.leader() }
}

/// Asserts that `holds` for ten seeds.
#[track_caller]
fn always(description: &str, holds: impl Fn(u64) -> (bool, Minute)) {
    for seed in 0..10 {
        let (held, minute) = holds(seed);
        assert!(held, "{description}, seed {seed}: {minute:?}");
    }
}

fn is_stable(minute: Minute) -> (bool, Minute) {
    (minute.new_leaders == 0 && minute.committed == COMMANDS_PER_MINUTE, minute)
}

fn is_churning(minute: Minute) -> (bool, Minute) {
    (minute.new_leaders > 60 && minute.committed < COMMANDS_PER_MINUTE * 2 / 3, minute)
}

/// Howard and Abraham, "Raft does not guarantee liveness in the face of network faults" (2020): S1, S2 and S3
/// reach each other, S4 only S2, and S5 only S3. Any leader is out of reach of S4 or S5, which then deposes
/// it.
#[test]
fn the_livelock_of_five_servers() {
    let links = [(1, 2), (1, 3), (2, 3), (2, 4), (3, 5)];
    for options in [PAPER, CHECK_QUORUM_ALONE] {
        always("a leader each second", |seed| is_churning(minute(seed, options, 5, 1, &links)));
    }
    always("S1 remains leader", |seed| is_stable(minute(seed, BOTH, 5, 1, &links)));
}

/// OmniPaxos (2023), the quorum-loss scenario: all servers, including the leader S4, reach only S1. S4
/// commits nothing, but S1 still receives its heartbeats and grants no pre-votes unless S4 steps down.
#[test]
fn a_leader_that_has_lost_its_quorum() {
    let links = [(1, 2), (1, 3), (1, 4), (1, 5)];
    let star = |seed, options| minute(seed, options, 5, 4, &links);
    always("nothing is committed any more", |seed| {
        let minute = star(seed, PRE_VOTE_ALONE);
        (minute.committed == 0 && minute.leader == Some(4), minute)
    });
    always("S1, in the middle, leads", |seed| {
        let (stable, minute) = is_stable(star(seed, BOTH));
        (stable && minute.leader == Some(1), minute)
    });
}

/// OmniPaxos, the chained scenario: the ends cannot reach each other and depose each other until the middle
/// server happens to win. In a chain of five no server reaches all others, so the elections never end.
#[test]
fn servers_in_a_chain() {
    let three = [(1, 2), (2, 3)];
    always("S1 is deposed needlessly", |seed| {
        let minute = minute(seed, PAPER, 3, 1, &three);
        (minute.leader == Some(2), minute)
    });
    always("S1 remains leader", |seed| {
        let (stable, minute) = is_stable(minute(seed, BOTH, 3, 1, &three));
        (stable && minute.leader == Some(1), minute)
    });
    let five = [(1, 2), (2, 3), (3, 4), (4, 5)];
    always("a leader each second", |seed| is_churning(minute(seed, PAPER, 5, 3, &five)));
    always("S3 remains leader", |seed| is_stable(minute(seed, BOTH, 5, 3, &five)));
    always("a server that reaches a majority replaces S1", |seed| is_stable(minute(seed, BOTH, 5, 1, &five)));
}

/// OmniPaxos, the constrained election: the leader S5 is disconnected, all others reach only S1, and S1's log
/// is behind those of a majority. No server can win, even with the options. But they keep the term from
/// growing, and one more link suffices.
#[test]
fn a_server_in_the_middle_that_may_not_win() {
    let logs: [&[u64]; 5] = [&[1], &[1, 1], &[1, 1], &[1, 1], &[1, 1]];
    for (options, wastes_terms) in [(PAPER, true), (BOTH, false)] {
        for seed in 0..10 {
            let mut timed = TimedCluster::new(seed, with(options), &logs);
            timed.link(&[(1, 2), (1, 3), (1, 4)]);
            timed.run(MINUTE);
            assert!(timed.leaders.is_empty(), "seed {seed}: {:?}", timed.leaders);
            assert_eq!(timed.newest_term() > Term(60), wastes_terms, "seed {seed}: {}", timed.newest_term());
            timed.link(&[(1, 2), (1, 3), (1, 4), (2, 3)]);
            timed.run(5000);
            let first = timed.leaders.first_key_value().map(|(_, first)| first.number());
            assert!(matches!(first, Some(2 | 3)) && timed.commit() > 2, "seed {seed}: {first:?}");
        }
    }
}

/// A partitioned server rejoins with a much higher term and deposes a working leader (Ongaro's thesis, §9.6).
/// With pre-vote its term does not increase.
#[test]
fn a_rejoining_server_does_not_depose_the_leader() {
    let all = |size: u8| Vec::from_iter((1..=size).flat_map(|one| (1..one).map(move |other| (other, one))));
    for (options, deposed) in [(PAPER, true), (BOTH, false)] {
        for seed in 0..10 {
            let mut timed = TimedCluster::new(seed, with(options), &[&[] as &[u64]; 5]);
            timed.time_out(1);
            timed.run(1000);
            timed.link(&all(4));
            timed.run(5000);
            assert_eq!(timed.leaders.len(), 1, "seed {seed}");
            timed.link(&all(5));
            timed.run(5000);
            assert_eq!(timed.leaders.len() > 1, deposed, "seed {seed}: {:?}", timed.leaders);
        }
    }
}
