//! Tests of a run's behaviour when the browser's storage is full.

use super::support::{
    TestStorage, assert_mirrored, assert_replays, commit, committed, elect, leader, open, play, run,
    try_open_as,
};
use raftglass_node::store::StorageError;
use raftglass_run::{MemoryOnlyReason, OpenResult, Persistence, Refused, Reserve, Session};
use raftglass_sim::{Action, State, StopReason};

fn is_full(session: &Session<TestStorage>, number: usize) -> bool {
    let server = session.world().servers().nth(number - 1).expect("a server");
    server.disk().full()
}

/// Limits the storage to its current size plus `extra` characters.
fn limit_free_space(storage: &TestStorage, extra: usize) {
    storage.set_capacity(Some(storage.characters() + extra));
}

/// Proposes commands until no leader can be elected. Returns the number of committed commands.
fn fill_storage(session: &mut Session<TestStorage>, storage: &TestStorage) -> usize {
    let mut max_committed = 0;
    for number in 0..2_000 {
        if leader(session.world()).is_none() {
            play(session, 3_200);
        }
        let Some(leader) = leader(session.world()) else { break };
        max_committed = max_committed.max(committed(session.world(), leader).len());
        let command = format!("set k{number} {}", "v".repeat(200));
        let _ = session.act(Action::Propose { server: leader, command });
        play(session, 48);
        assert_mirrored(storage, "free", session.world());
    }
    max_committed
}

#[test]
fn full_storage_fills_disks_and_keeps_written_data() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    commit(&mut session, "set x 1");
    limit_free_space(&storage, 60_000);
    fill_storage(&mut session, &storage);
    assert_eq!(session.persistence(), Persistence::Saved, "the pending writes fit in the reserve");

    let stopped: Vec<_> = session
        .world()
        .servers()
        .filter(|server| matches!(server.state(), State::Stopped(StopReason::DiskFull)))
        .collect();
    assert!(stopped.len() >= 2, "{} servers stopped: too many for an election", stopped.len());
    for server in &stopped {
        assert!(server.disk().full() && server.waiting().is_empty());
    }
    let recorded = session.world().record().actions();
    let fills = recorded.iter().filter(|placed| matches!(placed.action, Action::FillDisk { .. })).count();
    assert!(fills >= stopped.len(), "each is an action in the record");
    assert_mirrored(&storage, "free", session.world());
    assert_replays(session.world());

    // The run reopens while storage is still full, and its disks stay full.
    session.save();
    drop(session);
    let session = open(&storage);
    assert_eq!(session.open_result(), &OpenResult::Resumed);
    assert!((1..=3).filter(|number| is_full(&session, *number)).count() >= 2);
    assert_eq!(session.persistence(), Persistence::Saved);
}

#[test]
fn freeing_space_resumes_run_without_losing_commits() {
    let storage = TestStorage::default();
    let mut other = try_open_as(&storage, "other").expect("a run");
    other.save();
    for number in 0..50 {
        commit(&mut other, &format!("set k{number} {}", "v".repeat(1_000)));
    }
    drop(other);
    let mut session = open(&storage);
    commit(&mut session, "set x 1");
    limit_free_space(&storage, 60_000);
    let max_committed = fill_storage(&mut session, &storage);

    // A disk cannot be freed while storage is full.
    let server = session.world().servers().find(|server| server.disk().full()).expect("a full disk").id();
    assert_eq!(session.act(Action::FreeDisk { server }), Err(Refused::StorageFull));
    raftglass_run::delete(&mut storage.clone(), &run("other")).expect("the run is deleted");
    let servers: Vec<_> = session.world().servers().map(|server| server.id()).collect();
    for server in servers {
        if session.world().server(server).is_some_and(|server| server.disk().full()) {
            session.act(Action::FreeDisk { server }).expect("there is room");
        }
        let _ = session.act(Action::Restart { server });
    }
    let leader = elect(&mut session);
    assert!(
        max_committed > 50 && committed(session.world(), leader).len() >= max_committed,
        "{max_committed} were committed"
    );
    commit(&mut session, "set y 1");
    assert_mirrored(&storage, "free", session.world());
    assert_replays(session.world());
}

#[test]
fn a_disk_that_a_user_has_filled_is_freed_at_once() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    let server = elect(&mut session);
    session.act(Action::FillDisk { server }).expect("it is not full");
    session.act(Action::FreeDisk { server }).expect("there is room");
}

#[test]
fn exhausted_reserve_falls_back_to_memory_and_keeps_saved_data() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    commit(&mut session, "set x 1");
    session.save();
    limit_free_space(&storage, 1_000);
    let leader = elect(&mut session);
    // Write more in one frame than the whole reserve holds.
    for number in 0..20 {
        let command = format!("set k{number} {}", "v".repeat(60_000));
        session.act(Action::Propose { server: leader, command }).expect("it leads");
    }
    play(&mut session, 160);
    assert_eq!(session.persistence(), Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Full)));
    assert!(elect(&mut session).number() > 0, "the run continues in memory");
    drop(session);

    storage.set_capacity(None);
    let mut session = open(&storage);
    assert_eq!(session.open_result(), &OpenResult::Resumed);
    let leader = elect(&mut session);
    assert_eq!(committed(session.world(), leader)[0], "set x 1");
    assert_replays(session.world());
}

#[test]
fn initially_full_storage_falls_back_to_memory() {
    let storage = TestStorage::default();
    storage.set_capacity(Some(100));
    let mut session = super::support::try_open(&storage).expect("a new run");
    session.save();
    assert_eq!(session.persistence(), Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Full)));
    commit(&mut session, "set x 1");
}

#[test]
fn small_storage_works_with_partial_reserve() {
    // The run fits but the whole reserve does not, so a smaller reserve is used.
    let storage = TestStorage::default();
    storage.set_capacity(Some(3 * Reserve::PIECE));
    let mut session = open(&storage);
    assert_eq!(session.persistence(), Persistence::Saved);
    commit(&mut session, "set x 1");
    assert_eq!(session.persistence(), Persistence::Saved);
    assert_mirrored(&storage, "free", session.world());
    // A disk that the user filled can be freed even though the reserve is incomplete.
    let server = elect(&mut session);
    session.act(Action::FillDisk { server }).expect("it is not full");
    session.act(Action::FreeDisk { server }).expect("there is as much room as before");
}
