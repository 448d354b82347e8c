//! The bugs that Jepsen found in RedisRaft (jepsen.io/analyses/redis-raft-1b3fbf6, 2020: 21 issues) that
//! concern elections, replication and persistence.

use super::harness::*;
use raftglass_raft::*;
use raftglass_sim::{Action, Micros, RequestId, RequestOutcome, Setup, World};
use std::collections::BTreeSet;

/// Returns the leader with the highest term.
fn leader(world: &World) -> Option<ServerId> {
    let leads = world.servers().filter_map(|server| {
        let raft = server.raft()?;
        matches!(raft.role(), Role::Leader(_)).then_some((raft.term(), server.id()))
    });
    leads.max().map(|(_, id)| id)
}

fn advance(world: &mut World, millis: u64) {
    world.advance_to(world.now().plus(Micros::from_millis(millis)));
}

/// Split brain, #28 and #44: after restarts, two servers led different parts of the cluster, and updates were
/// lost. Restarts all servers repeatedly, some with unfinished writes, and expects one leader per term
/// (§5.2).
#[test]
fn restarts_make_two_leaders() {
    let mut world = World::new(Setup::new(1, 5)).expect("a setup");
    let mut leaders = BTreeSet::new();
    for round in 0..12 {
        world.act(Action::ReloadAll).expect("reloading is always allowed");
        for _ in 0..(6 + round) {
            advance(&mut world, 53);
            for server in world.servers() {
                let raft = server.raft().expect("the server is running");
                if matches!(raft.role(), Role::Leader(_)) {
                    leaders.insert((raft.term(), server.id()));
                }
            }
        }
    }
    let terms: BTreeSet<Term> = leaders.iter().map(|(term, _)| *term).collect();
    assert!(terms.len() > 8, "restarts led to elections: {leaders:?}");
    assert_eq!(terms.len(), leaders.len(), "{leaders:?}");
    assert_eq!(world.violations(), []);
}

/// Lost updates, #52, and total data loss on failover: acknowledged writes were missing from the next
/// leader's log. Crashes leaders under load, and expects every server to apply every acknowledged write at
/// its index.
#[test]
fn failover_loses_acknowledged_writes() {
    let mut world = World::new(Setup::new(2, 5)).expect("a setup");
    let mut requests: Vec<RequestId> = Vec::new();
    for round in 0..10 {
        advance(&mut world, 700);
        let leader = leader(&world).expect("a leader");
        for number in 0..5 {
            let command = format!("set k{} v", round * 5 + number);
            world.act(Action::Propose { server: leader, command }).expect("the leader accepts the command");
            requests.push(world.requests().last().expect("a request").id);
            advance(&mut world, 8);
        }
        world.act(Action::Crash { server: leader }).expect("the server is running");
        advance(&mut world, 500);
        world.act(Action::Restart { server: leader }).expect("the server is down");
    }
    advance(&mut world, 1500);
    let answered: Vec<_> = world
        .requests()
        .iter()
        .filter(|request| matches!(request.outcome, RequestOutcome::Answered { .. }))
        .collect();
    assert!(answered.len() >= 20, "{} of {}", answered.len(), requests.len());
    for server in world.servers() {
        let raft = server.raft().expect("the server is running");
        for request in &answered {
            assert!(raft.log().contains(request.entry), "{} lacks {}", server.id(), request.command);
            assert!(raft.last_applied() >= request.entry.index, "{} has not applied it", server.id());
        }
    }
    assert_eq!(world.violations(), []);
}

/// Aborted reads: an update that was reported as failed took effect anyway. A refused proposal must not
/// change the server or its disk in any role.
#[test]
fn refused_command_takes_place_nevertheless() {
    let mut candidate = Server::with_log(1, 3, 1, &[1]);
    candidate.timeout(Timer::Election);
    let mut handing_over = Server::with_log(1, 3, 1, &[1]);
    handing_over.elect(&[2]);
    handing_over.raft.transfer_leadership(s(2), &mut handing_over.output).expect("a leader");
    for mut server in [Server::with_log(1, 3, 1, &[1]), candidate, handing_over] {
        let before = (server.raft.clone(), server.output.writes.len(), server.output.messages.len());
        assert!(server.raft.propose(b"x".as_slice(), &mut server.output).is_err());
        assert_eq!((server.raft.clone(), server.output.writes.len(), server.output.messages.len()), before);
    }
}

/// Unavailability in healthy clusters: commands went unanswered for a long time without any fault. An elected
/// leader must remain leader, and answer each command within two round trips and two writes.
#[test]
fn healthy_cluster_stops_answering() {
    for seed in 1..=5 {
        let mut world = World::new(Setup::new(seed, 3)).expect("a setup");
        advance(&mut world, 1500);
        let first = leader(&world);
        let term = world.servers().filter_map(|server| Some(server.raft()?.term())).max();
        for _ in 0..50 {
            let server = first.expect("a leader");
            world
                .act(Action::Propose { server, command: "incr n".into() })
                .expect("the server is still leader");
            advance(&mut world, 70);
            let outcome = &world.requests().last().expect("a request").outcome;
            assert!(matches!(outcome, RequestOutcome::Answered { .. }), "seed {seed}: {outcome:?}");
        }
        advance(&mut world, 2000);
        assert_eq!(leader(&world), first, "an idle cluster keeps its leader");
        assert_eq!(world.servers().filter_map(|server| Some(server.raft()?.term())).max(), term);
    }
}

/// Crashes on messages, #42 and #43: assertions on entries and indexes failed. An out-of-range index or term
/// in any field must not cause a panic, move commitIndex past the log, or delete a committed entry.
#[test]
fn message_that_points_outside_of_the_log_panics() {
    let far = [0, 1, 2, 3, u64::MAX - 1, u64::MAX];
    for (first, second) in far.iter().flat_map(|first| far.map(|second| (*first, second))) {
        let bodies = [
            Body::AppendEntries {
                prev_log: id(first, 2),
                entries: entries(1, &[2, 2][..second.min(2) as usize]),
                leader_commit: Index(second),
            },
            Body::AppendEntriesReply(AppendReply::Matched { match_index: Index(first) }),
            Body::AppendEntriesReply(AppendReply::Mismatch {
                prev_log_index: Index(first),
                conflict_term: Some(Term(second)),
                first_index: Index(second),
            }),
            request_vote(id(first, second)),
        ];
        for body in bodies {
            let mut leader = Server::with_log(1, 3, 1, &[1]);
            leader.elect(&[2]);
            leader.propose("x");
            let mut follower = Server::with_log(1, 3, 2, &[1, 2]);
            follower.answer(2, 2, append(id(1, 1), &[], 1));
            for mut server in [leader, follower] {
                server.sync();
                server.receive(3, 2, body.clone());
                server.sent();
                assert!(server.raft.commit_index() <= server.raft.log().last_index(), "{body:?}");
                assert_eq!(server.terms()[0], 1, "{body:?}");
            }
        }
    }
    // A leader also ignores acknowledgements of entries that it does not have.
    for beyond in [3, u64::MAX - 1, u64::MAX] {
        let mut leader = Server::with_log(1, 3, 1, &[1]);
        leader.elect(&[2]);
        leader.propose("x");
        leader.sync();
        let before = leader.raft.clone();
        leader.matched(3, beyond);
        assert_eq!(leader.raft, before);
    }
}
