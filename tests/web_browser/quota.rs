//! Tests with localStorage filled to its quota.

use super::harness::{
    assert_mirrored, clear_storage, close, commit, committed, elect, leader, open_session, play,
};
use raftglass::browser::WebStorage;
use raftglass::run::{MemoryOnlyReason, OpenResult, Persistence, Refused};
use raftglass::sim::{Action, State, StopReason};
use raftglass::store::{Storage, StorageError};
use wasm_bindgen_test::wasm_bindgen_test;

/// Fills the storage until a value of `min_size` characters no longer fits.
fn fill(storage: &mut WebStorage, min_size: usize) {
    let (mut size, mut number) = (1 << 20, 0);
    while size >= min_size {
        let piece = "x".repeat(size);
        number += 1;
        if storage.set(&format!("filler/{number}"), &piece.into()).is_err() {
            size /= 2;
        }
    }
}

fn clear_filler(storage: &mut WebStorage) {
    for key in storage.keys().iter().filter(|key| key.starts_with("filler/")) {
        storage.remove(key).unwrap();
    }
}

#[wasm_bindgen_test]
async fn a_full_storage_is_a_full_disk() {
    let mut storage = clear_storage();
    let mut session = open_session("free").await;
    commit(&mut session, "set x 1");
    fill(&mut storage, 64);
    for number in 0..200 {
        if leader(session.world()).is_none() {
            play(&mut session, 3_200);
        }
        let Some(server) = leader(session.world()) else { break };
        let command = format!("set k{number} {}", "v".repeat(200));
        let _ = session.act(Action::Propose { server, command });
        play(&mut session, 48);
        assert_mirrored("free", session.world());
    }
    assert_eq!(session.persistence(), Persistence::Saved);
    let stopped = |state: &State| matches!(state, State::Stopped(StopReason::DiskFull));
    let full = session.world().servers().filter(|server| stopped(server.state())).count();
    assert!(full >= 2, "{full} disks are full");

    // A disk can be freed only once the storage has free space.
    let servers: Vec<_> =
        session.world().servers().filter(|server| server.disk().full()).map(|server| server.id()).collect();
    assert_eq!(session.act(Action::FreeDisk { server: servers[0] }), Err(Refused::StorageFull));
    session.save();
    close(session).await;
    let mut session = open_session("free").await;
    assert_eq!((session.open_result(), session.persistence()), (&OpenResult::Resumed, Persistence::Saved));
    clear_filler(&mut storage);
    for server in servers {
        session.act(Action::FreeDisk { server }).unwrap();
        let _ = session.act(Action::Restart { server });
    }
    elect(&mut session);
    let before = committed(&mut session);
    commit(&mut session, "set y 1");
    assert_eq!(committed(&mut session), before + 1);
    assert_mirrored("free", session.world());
    close(session).await;
    clear_storage();
}

#[wasm_bindgen_test]
async fn falls_back_to_memory_if_storage_is_already_full() {
    let mut storage = clear_storage();
    fill(&mut storage, 1);
    let mut session = open_session("free").await;
    assert_eq!(session.persistence(), Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Full)));
    commit(&mut session, "set x 1");
    close(session).await;
    clear_storage();
}
