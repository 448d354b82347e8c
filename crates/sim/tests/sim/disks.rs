//! Tests of disks: durable state survives crashes, other state is lost, and no message depends on it.

use super::helpers::{advance_ms, cluster_with_leader, follower, outcome, persistent_state, propose, server};
use raftglass_node::store::{self, Storage};
use raftglass_raft::{Index, Payload};
use raftglass_sim::{
    Action, ActionError, Micros, NotificationKind, Outcome, RequestOutcome, Setup, Span, State, StopReason,
    World,
};
use std::collections::BTreeSet;

#[test]
fn restart_recovers_term_vote_and_log() {
    let (mut world, leader) = cluster_with_leader(2, 3);
    for number in 0..200 {
        propose(&mut world, leader, &format!("set x {number}"));
        advance_ms(&mut world, 20);
    }
    advance_ms(&mut world, 500);
    for id in world.members().iter() {
        let before = persistent_state(&world, id);
        assert!(before.2.last_index() > Index(200));
        let incarnation = world.server(id).unwrap().incarnation();
        world.act(Action::Crash { server: id }).unwrap();
        assert!(matches!(world.server(id).unwrap().state(), State::Stopped(StopReason::Crashed)));
        world.act(Action::Restart { server: id }).unwrap();
        assert_eq!(persistent_state(&world, id), before);
        let server = world.server(id).unwrap();
        assert_eq!(server.incarnation(), incarnation + 1);
        // Volatile state is lost (Figure 2).
        assert_eq!(server.raft().unwrap().commit_index(), Index::ZERO);
        assert_eq!(server.kv().unwrap().get("x"), None);
    }
    advance_ms(&mut world, 2000);
    for server in world.servers() {
        assert_eq!(server.kv().unwrap().get("x"), Some("199"), "{}", server.id());
    }
}

#[test]
fn crash_applies_a_prefix_of_the_write_in_progress() {
    let mut kept = BTreeSet::new();
    for seed in 0..40 {
        let (mut world, leader) = cluster_with_leader(seed, 3);
        // Enough entries for two blocks, so that some writes change more than one cell.
        for number in 0..62 {
            propose(&mut world, leader, &format!("set x {number}"));
        }
        advance_ms(&mut world, 2000);
        let before = world.server(leader).unwrap().disk().durable().clone();
        for number in 0..3 {
            propose(&mut world, leader, &format!("set y {number}"));
        }
        let disk = world.server(leader).unwrap().disk();
        assert_eq!(disk.pending().len(), 3);
        let first = disk.pending().next().unwrap().write.clone();
        let changes = store::changes(disk.cells(), &first);
        let possible: Vec<_> = (0..=changes.len())
            .map(|done| {
                let mut cells = disk.cells().clone();
                cells.apply(&changes[..done]);
                cells
            })
            .collect();
        world.act(Action::Crash { server: leader }).unwrap();
        let disk = world.server(leader).unwrap().disk();
        let done = possible.iter().position(|cells| cells == disk.cells());
        kept.insert(done.expect("a prefix of the first write is on the disk"));
        let mut after = before.clone();
        after.complete(&first);
        assert!([before, after].contains(disk.durable()), "the disk has either the old or the new state");
        assert_eq!(disk.pending().len(), 0);
    }
    assert!(kept.len() >= 2 && kept.contains(&0), "{kept:?}");
}

#[test]
fn term_is_durable_before_a_message_is_sent() {
    let mut setup = Setup::new(6, 3);
    setup.dials.disk = Span::always(Micros::from_millis(40));
    let mut world = World::new(setup).unwrap();
    let mut checked = 0;
    while world.now() < Micros::from_millis(5000) {
        world.step();
        for notification in world.since(0).filter(|notification| notification.event == world.events()) {
            if let NotificationKind::Sent(trip) = notification.what {
                let flight = world.in_flight().find(|flight| flight.id == trip.id).unwrap();
                let durable = world.server(trip.from).unwrap().disk().durable();
                assert!(durable.term() >= flight.message.term, "{flight:?}");
                checked += 1;
            }
        }
    }
    assert!(checked > 100);
}

#[test]
fn writes_complete_in_order_with_latency() {
    let mut setup = Setup::new(3, 1);
    setup.dials.disk = Span::millis(2, 9);
    let mut world = World::new(setup).unwrap();
    advance_ms(&mut world, 1000);
    for number in 0..20 {
        propose(&mut world, server(1), &format!("set x {number}"));
    }
    let now = world.now();
    let times: Vec<_> =
        world.server(server(1)).unwrap().disk().pending().map(|write| (write.begun, write.done)).collect();
    assert_eq!(times.len(), 20);
    assert_eq!(times[0].0, now);
    for (begun, done) in &times {
        let length = done.since(*begun);
        assert!((Micros::from_millis(2)..=Micros::from_millis(9)).contains(&length), "{length}");
    }
    assert!(times.windows(2).all(|pair| pair[0].1 == pair[1].0), "writes are sequential");
    for (number, (_, done)) in times.iter().enumerate() {
        world.advance_to(*done);
        assert_eq!(
            world.server(server(1)).unwrap().disk().durable().log().last_index(),
            Index(number as u64 + 2)
        );
    }
}

#[test]
fn a_full_disk_stops_its_server_at_the_next_write() {
    let (mut world, leader) = cluster_with_leader(8, 3);
    let follower = follower(&world, leader);
    world.act(Action::FillDisk { server: follower }).unwrap();
    advance_ms(&mut world, 500);
    assert!(world.server(follower).unwrap().raft().is_some(), "heartbeats write nothing");
    let request = propose(&mut world, leader, "set x 5");
    advance_ms(&mut world, 500);
    let stopped = world.server(follower).unwrap();
    assert!(matches!(stopped.state(), State::Stopped(StopReason::DiskFull)));
    assert_eq!(stopped.disk().durable().log().last_index(), Index(1), "the failed write left no entry");
    // The others are a majority.
    assert!(matches!(outcome(&world, request), RequestOutcome::Answered { .. }));
    world.act(Action::FreeDisk { server: follower }).unwrap();
    world.act(Action::Restart { server: follower }).unwrap();
    advance_ms(&mut world, 1000);
    assert_eq!(world.server(follower).unwrap().kv().unwrap().get("x"), Some("5"));
}

#[test]
fn filling_a_disk_fails_the_write_in_progress() {
    let (mut world, leader) = cluster_with_leader(8, 3);
    let request = propose(&mut world, leader, "set x 5");
    world.act(Action::FillDisk { server: leader }).unwrap();
    assert!(matches!(world.server(leader).unwrap().state(), State::Stopped(StopReason::DiskFull)));
    assert!(matches!(outcome(&world, request), RequestOutcome::Maybe { .. }));
}

#[test]
fn a_server_refuses_a_corrupt_disk_until_it_is_repaired_or_wiped() {
    let (mut world, leader) = cluster_with_leader(10, 3);
    for number in 0..5 {
        propose(&mut world, leader, &format!("set x {number}"));
    }
    advance_ms(&mut world, 1000);
    let victim = follower(&world, leader);
    let good = world.server(victim).unwrap().disk().cells().clone();
    let state = good.get("state").unwrap();
    let bad = state.replace("set x 3", "set x 8");
    assert_ne!(*state, *bad);
    let edit = Action::SetCell { server: victim, key: "state".into(), value: Some(bad) };
    world.act(edit).unwrap();
    // The server does not notice while it runs.
    advance_ms(&mut world, 200);
    assert!(world.server(victim).unwrap().raft().is_some());
    assert_eq!(world.act(Action::Reload { server: victim }), Ok(Outcome::RefusedToStart));
    let State::Stopped(StopReason::Corrupt(corruption)) = world.server(victim).unwrap().state() else {
        panic!("the server must refuse to start");
    };
    assert_eq!(&*corruption.cell, "state");
    assert_eq!(world.act(Action::Restart { server: victim }), Ok(Outcome::RefusedToStart));

    let mut wiped = world.clone();
    wiped.act(Action::Wipe { server: victim }).unwrap();
    assert!(wiped.server(victim).unwrap().disk().cells().is_empty());
    assert_eq!(wiped.act(Action::Restart { server: victim }), Ok(Outcome::Done));
    assert_eq!(persistent_state(&wiped, victim).2.last_index(), Index::ZERO);

    world.act(Action::Repair { server: victim }).unwrap();
    let nothing = ActionError::NothingToDo { server: victim };
    assert_eq!(world.act(Action::Repair { server: victim }), Err(nothing));
    assert_eq!(world.act(Action::Restart { server: victim }), Ok(Outcome::Done));
    // The no-op and the commands before the edited one.
    assert_eq!(persistent_state(&world, victim).2.last_index(), Index(4));
    for mut world in [world, wiped] {
        // Force an election, so that a new leader starts without a matchIndex for the repaired follower.
        let other = world.members().iter().find(|id| ![leader, victim].contains(id)).unwrap();
        world.act(Action::Timeout { server: other }).unwrap();
        advance_ms(&mut world, 1000);
        assert_eq!(
            world.server(victim).unwrap().kv().unwrap().get("x"),
            Some("4"),
            "the follower catches up"
        );
    }
}

#[test]
fn a_disk_without_a_readable_term_is_not_repaired() {
    let (mut world, leader) = cluster_with_leader(10, 3);
    world.act(Action::Crash { server: leader }).unwrap();
    let nonsense = Some("once upon a time".into());
    world.act(Action::SetCell { server: leader, key: "state".into(), value: nonsense }).unwrap();
    let irreparable = ActionError::Irreparable { server: leader };
    assert_eq!(world.act(Action::Repair { server: leader }), Err(irreparable));
}

#[test]
fn reload_all_keeps_only_durable_state() {
    let (mut world, leader) = cluster_with_leader(12, 5);
    let done = propose(&mut world, leader, "set x 5");
    advance_ms(&mut world, 1000);
    let stopped = follower(&world, leader);
    world.act(Action::Crash { server: stopped }).unwrap();
    let late = propose(&mut world, leader, "set x 6");
    assert!(world.in_flight().count() > 0);
    let disks: Vec<_> = world.servers().map(|server| server.disk().cells().clone()).collect();
    world.act(Action::ReloadAll).unwrap();
    assert_eq!(world.in_flight().count(), 0);
    for (server, cells) in world.servers().zip(disks) {
        assert_eq!(*server.disk().cells(), cells, "unfinished writes leave no trace");
        assert_eq!(server.raft().is_some(), server.id() != stopped, "a stopped server stays stopped");
    }
    assert!(matches!(outcome(&world, done), RequestOutcome::Answered { .. }));
    assert!(matches!(outcome(&world, late), RequestOutcome::Maybe { .. }));
    advance_ms(&mut world, 2000);
    // The new leader's no-op commits the durable entries (§8).
    for server in world.servers().filter(|server| server.id() != stopped) {
        assert_eq!(server.kv().unwrap().get("x"), Some("5"));
        let log = server.raft().unwrap().log();
        assert!(log.iter_from(Index(1)).all(|(_, entry)| match &entry.payload {
            Payload::Noop => true,
            Payload::Command(command) => &**command == b"set x 5",
        }));
    }
}
