//! Tests of recovery after the tab crashes between any two `set` calls.

use super::support::{
    TestStorage, assert_mirrored, assert_replays, commit, committed, elect, id, open, play, run, try_open,
};
use raftglass_node::store::{self, KeyValues, Storage};
use raftglass_run::{AlwaysPermit, OpenResult, Opening, RunId, Saved, Session, read_cells};
use raftglass_sim::{Action, Setup};
use std::collections::BTreeMap;

/// Runs a workload with elections, more than one block of entries, a server crash, a log truncation, and
/// small and large flushes. Returns the number of storage writes and of committed commands after each round
/// of flushes.
fn run_workload(storage: &TestStorage) -> Vec<(usize, usize)> {
    let mut session = open(storage);
    let mut committed_before = Vec::new();
    let mut leader = elect(&mut session);
    for number in 0..70 {
        // Put several commands and events between two flushes.
        let command = format!("set x {number}");
        let _ = session.act(Action::Propose { server: leader, command });
        if number % 3 == 0 {
            play(&mut session, 32);
            committed_before.push((storage.changes(), max_committed(&session)));
        }
        if number == 40 {
            // Create an entry that only the old leader has, which is truncated when it reconnects.
            session.act(Action::Disconnect { server: leader }).expect("it is connected");
            let _ = session.act(Action::Propose { server: leader, command: "set lost 1".into() });
            play(&mut session, 800);
            session.act(Action::Connect { server: leader }).expect("it is cut off");
            session.act(Action::Crash { server: id(2) }).expect("it runs");
            play(&mut session, 400);
            session.act(Action::Restart { server: id(2) }).expect("it is stopped");
            leader = elect(&mut session);
            committed_before.push((storage.changes(), max_committed(&session)));
        }
    }
    for _ in 0..4 {
        session.advance(100.0, 10_000_000);
        session.flush();
        committed_before.push((storage.changes(), max_committed(&session)));
    }
    committed_before
}

fn max_committed(session: &Session<TestStorage>) -> usize {
    let running = session.world().servers().filter(|server| server.raft().is_some());
    running.map(|server| committed(session.world(), server.id()).len()).max().unwrap_or(0)
}

/// Yields, for each crash point, the number of writes, the resulting storage, and the number of commands
/// committed by then.
fn crash_points() -> impl Iterator<Item = (usize, TestStorage, usize)> {
    let storage = TestStorage::recording();
    let committed_before = run_workload(&storage);
    let total = storage.changes();
    assert!(total > 250, "{total} calls are too few for this test");
    (1..=total).map(move |calls| {
        let kept =
            committed_before.iter().filter(|(changes, _)| *changes <= calls).map(|(_, count)| *count).max();
        (calls, storage.after_changes(calls), kept.unwrap_or(0))
    })
}

#[test]
fn crash_at_any_write_keeps_committed_entries() {
    for (calls, storage, committed_before) in crash_points() {
        let saved = Saved::read(&storage, &run("free")).expect("a run").expect("it is there");
        let mut session = try_open(&storage).unwrap_or_else(|error| panic!("after {calls} calls: {error:?}"));
        assert_eq!(session.open_result(), &OpenResult::Resumed, "after {calls} calls");
        let recorded = session.world().record().actions();
        assert_eq!(
            recorded.last().map(|placed| &placed.action),
            Some(&Action::ReloadAll),
            "after {calls} calls"
        );
        assert!(recorded.iter().take(recorded.len() - 1).eq(&saved.actions), "after {calls} calls");
        session.save();
        assert_mirrored(&storage, "free", session.world());
        assert_replays(session.world());
        commit(&mut session, "set y 1");
        assert!(
            max_committed(&session) > committed_before,
            "after {calls} calls: {committed_before} were committed"
        );
        assert_mirrored(&storage, "free", session.world());
    }
}

#[test]
fn crash_at_any_write_leaves_each_disk_valid() {
    for (calls, storage, _) in crash_points() {
        let mut disks: BTreeMap<_, KeyValues> = BTreeMap::new();
        for ((server, key), value) in read_cells(&storage, &run("free")) {
            disks.entry(server).or_default().set(&key, &value.into()).expect("memory has room");
        }
        for (server, cells) in disks {
            let recovered = store::recover(&cells);
            assert!(recovered.is_ok(), "after {calls} calls {server} has {recovered:?}");
        }
    }
}

#[test]
fn crash_at_any_write_leaves_disks_consistent() {
    for (calls, storage, committed_before) in crash_points() {
        let disks = read_cells(&storage, &run("free"));
        let new = RunId::new("again").expect("a name");
        let setup = Setup::new(8, 3);
        let mut session = Opening::from_disks(&disks, setup, storage.clone(), new, Box::new(AlwaysPermit))
            .expect("a fine setup");
        session.save();
        commit(&mut session, "set y 1");
        assert!(
            max_committed(&session) > committed_before,
            "after {calls} calls: {committed_before} were committed"
        );
    }
}

#[test]
fn recovers_from_second_crash_during_recovery() {
    let storage = TestStorage::recording();
    run_workload(&storage);
    let total = storage.changes();
    for calls in [total / 5, total / 3, total / 2, total - 7, total - 2] {
        let first = storage.after_changes(calls);
        let before = first.changes();
        open(&first);
        // Crash again after each write that the recovery makes.
        for more in 0..=first.changes() - before {
            let second = storage.after_changes(calls).crash_after_more(more);
            open(&second);
            let mut session = open(&second.snapshot());
            assert_eq!(session.open_result(), &OpenResult::Resumed, "after {calls} and {more} calls");
            commit(&mut session, "set y 1");
            assert_replays(session.world());
        }
    }
}
