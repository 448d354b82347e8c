//! Tests of opening a run whose stored disks were edited or lost.

use super::support::{
    TestStorage, assert_mirrored, assert_replays, commit, committed, elect, id, on_disk, open, play, try_open,
};
use raftglass_node::store::{FoundContent, Storage};
use raftglass_raft::ServerId;
use raftglass_run::{OpenResult, Session};
use raftglass_sim::{Action, State, StopReason};

/// Returns storage with a saved run in which `commands` commands were committed.
fn saved_run(commands: usize) -> TestStorage {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    for number in 0..commands {
        commit(&mut session, &format!("set x {number}"));
    }
    session.save();
    storage
}

fn changed_cells(session: &Session<TestStorage>) -> Vec<(u8, &str)> {
    let OpenResult::Changed { cells } = session.open_result() else {
        panic!("opened as {:?}", session.open_result())
    };
    cells.iter().map(|(server, key)| (server.number(), key.as_str())).collect()
}

fn stop_reason(session: &Session<TestStorage>, server: ServerId) -> Option<&StopReason> {
    match session.world().server(server)?.state() {
        State::Running(_) => None,
        State::Stopped(reason) => Some(reason),
    }
}

/// Asserts that the modified disks were adopted: after saving, the run resumes without reporting changes.
fn assert_resumes_cleanly(storage: &TestStorage, session: &mut Session<TestStorage>) {
    session.save();
    assert_mirrored(storage, "free", session.world());
    assert_replays(session.world());
    assert_eq!(open(storage).open_result(), &OpenResult::Resumed);
}

#[test]
fn a_corrupt_cell_keeps_its_server_from_starting() {
    let storage = saved_run(3);
    storage.edit("raftglass/1/free/S2/state", |text| text.replace("set x 1", "set x 9"));
    let mut session = open(&storage);
    assert_eq!(changed_cells(&session), [(2, "state")]);
    assert!(
        matches!(stop_reason(&session, id(2)), Some(StopReason::Corrupt(_))),
        "{:?}",
        stop_reason(&session, id(2))
    );
    assert!([id(1), id(3)].iter().all(|server| stop_reason(&session, *server).is_none()));

    // The server also refuses later restarts, and the others continue without it.
    let _ = session.act(Action::Restart { server: id(2) });
    assert!(matches!(stop_reason(&session, id(2)), Some(StopReason::Corrupt(_))));
    commit(&mut session, "set y 1");
    assert_ne!(elect(&mut session), id(2));
    assert_resumes_cleanly(&storage, &mut session);
}

#[test]
fn a_corrupt_disk_can_be_repaired() {
    let storage = saved_run(3);
    storage.edit("raftglass/1/free/S2/state", |text| text.replace("set x 1", "set x 9"));
    let mut session = open(&storage);
    session.act(Action::Repair { server: id(2) }).expect("it can be repaired");
    session.act(Action::Restart { server: id(2) }).expect("it is stopped");
    assert_eq!(stop_reason(&session, id(2)), None);
    commit(&mut session, "set y 1");
    assert_eq!(on_disk(session.world(), id(2)), ["set x 0", "set x 1", "set x 2", "set y 1"]);
    assert_resumes_cleanly(&storage, &mut session);
}

#[test]
fn a_corrupt_disk_can_be_wiped() {
    let storage = saved_run(3);
    storage.edit("raftglass/1/free/S2/state", |_| "my notes".to_owned());
    let mut session = open(&storage);
    session.act(Action::Wipe { server: id(2) }).expect("it is stopped");
    session.act(Action::Restart { server: id(2) }).expect("it is stopped");
    commit(&mut session, "set y 1");
    assert_eq!(on_disk(session.world(), id(2)).len(), 4, "the leader has brought it up to date");
    assert_resumes_cleanly(&storage, &mut session);
}

/// A server that has voted and acknowledged entries must not start with an empty disk unless the user wipes
/// it.
#[test]
fn lost_disk_is_reported_and_not_treated_as_new() {
    for (commands, cells) in [(70, &["log/1", "state"][..]), (3, &["state"])] {
        let storage = saved_run(commands);
        for cell in cells {
            storage.clone().remove(&format!("raftglass/1/free/S3/{cell}")).expect("it is there");
        }
        assert!(!storage.keys().iter().any(|key| key.starts_with("raftglass/1/free/S3/")), "nothing is left");
        let mut session = open(&storage);
        assert_eq!(changed_cells(&session), cells.iter().map(|cell| (3, *cell)).collect::<Vec<_>>());
        let Some(StopReason::Corrupt(lost)) = stop_reason(&session, id(3)) else {
            panic!("S3 should refuse to start")
        };
        assert_eq!((&*lost.cell, &lost.found), ("state", &FoundContent::Nothing));
        assert_resumes_cleanly(&storage, &mut session);

        let mut session = open(&storage);
        assert!(stop_reason(&session, id(3)).is_some(), "S3 stays stopped after another reload");
        session.act(Action::Wipe { server: id(3) }).expect("it is stopped");
        session.act(Action::Restart { server: id(3) }).expect("it is stopped");
        let leader = elect(&mut session);
        assert_eq!(committed(session.world(), leader).len(), commands, "two of three have them");
        assert_resumes_cleanly(&storage, &mut session);
    }
}

/// A disk that was never written, or was wiped on purpose, does not count as lost.
#[test]
fn unwritten_or_wiped_disk_is_treated_as_new() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    session.save();
    assert_eq!(open(&storage).open_result(), &OpenResult::Resumed);

    let storage = saved_run(3);
    let mut session = open(&storage);
    session.act(Action::Crash { server: id(3) }).expect("it runs");
    session.act(Action::Wipe { server: id(3) }).expect("it is stopped");
    session.save();
    storage.edit("raftglass/1/free/S2/state", |text| text.replace("set x 1", "set x 9"));
    let mut session = open(&storage);
    assert_eq!(changed_cells(&session), [(2, "state")]);
    session.act(Action::Restart { server: id(3) }).expect("it is stopped");
    assert_eq!(stop_reason(&session, id(3)), None);
}

#[test]
fn outdated_disk_is_reported_and_used() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    commit(&mut session, "set x 1");
    let old = storage.get("raftglass/1/free/S1/state").expect("a disk");
    for number in 0..5 {
        commit(&mut session, &format!("set x {number}"));
    }
    session.act(Action::Timeout { server: id(2) }).expect("it runs");
    play(&mut session, 1_600);
    session.save();
    storage.edit("raftglass/1/free/S1/state", |_| old.to_string());
    let session = open(&storage);
    assert_eq!(changed_cells(&session), [(1, "state")]);
    assert_eq!(on_disk(session.world(), id(1)), ["set x 1"], "the server starts from the stored disk");
}

#[test]
fn added_cells_are_reported() {
    let storage = saved_run(1);
    storage.clone().set("raftglass/1/free/S1/log/65", &"foreign".into()).expect("there is room");
    storage.clone().set("raftglass/1/free/S1/readme", &"hello".into()).expect("there is room");
    // Keys that are not disk cells of this run's servers are left alone.
    for key in ["S4/state", "S01/state", "Sx/state", "notes"] {
        storage.clone().set(&format!("raftglass/1/free/{key}"), &"mine".into()).expect("there is room");
    }
    let mut session = open(&storage);
    assert_eq!(changed_cells(&session), [(1, "log/65"), (1, "readme")]);
    session.save();
    assert_eq!(storage.get("raftglass/1/free/S4/state").as_deref(), Some("mine"));
}

#[test]
fn edited_disk_is_reported_after_interrupted_flush() {
    // The tab crashed during a flush, and then S1's disk was edited. The other servers recover from their
    // stored disks.
    let reference = TestStorage::recording();
    let mut session = open(&reference);
    for number in 0..10 {
        commit(&mut session, &format!("set x {number}"));
    }
    drop(session);
    for calls in reference.changes() - 40..reference.changes() {
        let storage = reference.after_changes(calls);
        storage.edit("raftglass/1/free/S1/state", |text| text.replace("set x 1", "set x 7"));
        let mut session = try_open(&storage).expect("a run that can be opened");
        assert!(changed_cells(&session).contains(&(1, "state")), "after {calls} calls");
        assert!(matches!(stop_reason(&session, id(1)), Some(StopReason::Corrupt(_))));
        for server in [id(2), id(3)] {
            assert_eq!(stop_reason(&session, server), None, "after {calls} calls");
        }
        session.save();
        commit(&mut session, "set y 1");
        assert_resumes_cleanly(&storage, &mut session);
    }
}
