//! Tests of a run's behaviour when the browser's storage is full.

use super::support::{
    TestStorage, assert_mirrored, assert_replays, commit, committed, elect, on_disk, open, play, run,
    try_open, try_open_as,
};
use super::travel::rebuild_history;
use raftglass_node::store::{Storage, StorageError};
use raftglass_run::travel::Travel;
use raftglass_run::{MemoryOnlyReason, OpenResult, Persistence, Session, delete, rename, stored_runs};
use raftglass_sim::{Action, Micros, Place, ReplayEnd};

const FULL: Persistence = Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Full));
const HEADROOM: usize = 300_000;
const CAPACITY: usize = 600_000;

fn limited_storage() -> TestStorage {
    let storage = TestStorage::default();
    storage.set_capacity(Some(CAPACITY));
    storage
}

fn open_with_headroom(storage: &TestStorage, name: &str) -> Session<TestStorage> {
    let mut session = try_open_as(storage, name).expect("a run");
    session.set_headroom(HEADROOM);
    session.save();
    session
}

fn names(travel: &Travel) -> Vec<String> {
    let mut names: Vec<_> = travel.history().branches().map(|branch| branch.name().to_owned()).collect();
    names.sort();
    names
}

/// Proposes commands until the run is no longer saved, and stops in that frame.
fn fill(session: &mut Session<TestStorage>) {
    let server = elect(session);
    for number in 0..1_000 {
        if session.persistence() == FULL {
            return;
        }
        session.propose(server, &format!("set k{number} {}", "v".repeat(1_000))).expect("it leads");
        play(session, 16);
    }
    panic!("the storage never became full");
}

fn logs(session: &Session<TestStorage>) -> Vec<Vec<String>> {
    session.world().members().iter().map(|server| on_disk(session.world(), server)).collect()
}

/// Asserts that a reload restores the disks of `session`.
fn assert_reopens(storage: &TestStorage, session: &Session<TestStorage>) {
    assert_mirrored(storage, "free", session.world());
    let reopened = try_open(&storage.snapshot()).expect("a run");
    assert_eq!((reopened.open_result(), logs(&reopened)), (&OpenResult::Resumed, logs(session)));
    assert_replays(reopened.world());
}

#[test]
fn a_run_stops_at_its_headroom_with_everything_saved() {
    let storage = limited_storage();
    let mut session = open_with_headroom(&storage, "free");
    fill(&mut session);
    let free = CAPACITY - storage.characters();
    assert!((HEADROOM - 10_000..HEADROOM + 60_000).contains(&free), "{free} characters are free");
    assert_reopens(&storage, &session);

    // The simulated disks are unaffected, and the stored run stays as it is.
    let before = storage.cells().clone();
    commit(&mut session, "set y 1");
    let leader = elect(&mut session);
    assert_eq!(committed(session.world(), leader).last().map(String::as_str), Some("set y 1"));
    assert!(session.world().servers().all(|server| !server.disk().full()));
    assert_eq!((session.run(), &*storage.cells()), (Some(&run("free")), &before));

    drop(session);
    assert_eq!(open_with_headroom(&storage, "free").persistence(), FULL);
    assert_eq!(*storage.cells(), before, "reloads do not use up the headroom");
}

#[test]
fn a_small_run_is_saved_after_a_large_one_has_stopped() {
    let storage = limited_storage();
    fill(&mut open_with_headroom(&storage, "large"));
    let mut small = open_with_headroom(&storage, "free");
    commit(&mut small, "set x 1");
    assert_eq!(small.persistence(), Persistence::Saved);
    fill(&mut small);
    assert!(CAPACITY - storage.characters() > HEADROOM / 2);
}

#[test]
fn branches_stay_stored_and_can_still_be_named() {
    let storage = limited_storage();
    let mut session = open_with_headroom(&storage, "free");
    commit(&mut session, "set x 1");
    let mut travel = rebuild_history(&mut session);
    let first = travel.active();
    travel.undo(&mut session).expect("an action");
    travel.rename(first, "first");
    assert!(travel.save_branches(&mut session));
    fill(&mut session);
    assert!(travel.is_saved(&session, first) && !travel.is_saved(&session, travel.active()));
    assert_eq!(names(&rebuild_history(&mut open_with_headroom(&storage, "free"))), ["", "first"]);

    travel.rename(travel.active(), "second");
    assert!(travel.save_branches(&mut session));
    assert_eq!(names(&rebuild_history(&mut open_with_headroom(&storage, "free"))), ["first", "second"]);
}

#[test]
fn saving_resumes_after_another_run_is_deleted() {
    let mut storage = limited_storage();
    let mut other = open_with_headroom(&storage, "other");
    commit(&mut other, &format!("set x {}", "v".repeat(30_000)));
    let mut session = open_with_headroom(&storage, "free");
    fill(&mut session);
    commit(&mut session, "set unsaved 1");
    session.resume_saving();
    assert_eq!(session.persistence(), FULL);

    delete(&mut storage, &run("other")).expect("the run is deleted");
    session.resume_saving();
    assert_eq!(session.persistence(), Persistence::Saved);
    assert_reopens(&storage, &session);
    commit(&mut session, "set y 1");
    assert_reopens(&storage, &session);
}

/// Other data fills the storage between two measurements, so that a write fails at each of its steps in turn.
#[test]
fn a_failed_write_keeps_the_stored_run_and_can_be_repeated() {
    for free in (0..4_400).step_by(200) {
        let storage = TestStorage::default();
        let mut session = open_with_headroom(&storage, "free");
        commit(&mut session, "set x 1");
        storage.set_capacity(Some(storage.characters() + free));
        fill(&mut session);
        let reopened = try_open(&storage.snapshot()).expect("a run");
        assert_eq!(reopened.open_result(), &OpenResult::Resumed);
        assert!(logs(&reopened).iter().all(|log| log[0] == "set x 1"));

        storage.set_capacity(None);
        session.resume_saving();
        assert_reopens(&storage, &session);
    }
}

#[test]
fn a_branch_that_is_opened_without_space_is_stored_once_there_is() {
    let storage = TestStorage::default();
    let mut session = open_with_headroom(&storage, "free");
    commit(&mut session, "set x 1");
    let mut travel = rebuild_history(&mut session);
    assert!(travel.seek(&mut session, travel.active(), ReplayEnd::Time(Micros::from_millis(10))));
    storage.set_capacity(Some(storage.characters() + 1_000));
    let before = storage.cells().clone();
    travel.act(&mut session, Action::ReloadAll).expect("any cluster can reload");
    assert_eq!((session.persistence(), &*storage.cells()), (FULL, &before));

    commit(&mut session, "set x 2");
    storage.set_capacity(None);
    session.resume_saving();
    assert!(travel.save_branches(&mut session));
    assert_reopens(&storage, &session);
    let restored = rebuild_history(&mut open(&storage.snapshot()));
    let first_end = |travel: &Travel| {
        travel.history().branches().find(|branch| branch.number() == 1).map(|branch| Place::of(branch.head()))
    };
    assert_eq!(first_end(&restored), first_end(&travel));
}

#[test]
fn a_new_run_without_space_leaves_no_keys_until_there_is() {
    let storage = TestStorage::default();
    storage.set_capacity(Some(HEADROOM / 2));
    let mut session = open_with_headroom(&storage, "free");
    commit(&mut session, "set x 1");
    assert_eq!((session.persistence(), session.run(), storage.characters()), (FULL, None, 0));
    storage.set_capacity(None);
    session.resume_saving();
    assert_reopens(&storage, &session);
}

#[test]
fn the_filler_of_an_earlier_release_gives_way_to_a_run() {
    let mut storage = TestStorage::default();
    for piece in 0..10 {
        storage.set(&format!("raftglass/reserve/{piece}"), &".".repeat(24 * 1024).into()).unwrap();
    }
    storage.set_capacity(Some(storage.characters()));
    assert_eq!(open_with_headroom(&storage, "free").persistence(), Persistence::Saved);
    assert_eq!(storage.keys().len(), stored_runs(&storage)[0].keys);
}

#[test]
fn a_run_that_fills_the_storage_can_be_renamed_and_survives_an_interruption() {
    let storage = limited_storage();
    let mut session = open_with_headroom(&storage, "long");
    fill(&mut session);
    let before = storage.run_contents(&run("long"));
    let mut full = storage.snapshot();
    full.set_capacity(Some(full.characters() + 100));
    assert_eq!(rename(&mut full, &run("long"), &run("free")), Err(StorageError::Full));
    assert_eq!(*full.cells(), *storage.cells());

    full.set_capacity(Some(full.characters() * 3 / 2));
    let start = full.changes();
    assert_eq!(rename(&mut full, &run("long"), &run("free")), Ok(()));
    assert_eq!((full.run_contents(&run("free")), stored_runs(&full).len()), (before, 1));
    for changes in 0..full.changes() - start {
        let mut crashing = storage.snapshot().crash_after_more(changes);
        rename(&mut crashing, &run("long"), &run("free")).expect("there is no limit");
        let name = if crashing.get(&run("long").header_key()).is_some() { "long" } else { "free" };
        let reopened = try_open_as(&crashing.snapshot(), name).expect("a run");
        assert_eq!((reopened.open_result(), logs(&reopened)), (&OpenResult::Resumed, logs(&session)));
    }
}

#[test]
fn without_headroom_a_run_is_saved_until_a_write_fails() {
    let storage = TestStorage::default();
    storage.set_capacity(Some(20_000));
    let mut session = open(&storage);
    commit(&mut session, "set x 1");
    assert_eq!(session.persistence(), Persistence::Saved);
    fill(&mut session);
    assert_eq!(session.run(), None);
    commit(&mut session, "set y 1");

    storage.set_capacity(None);
    let mut session = open(&storage);
    assert_eq!(session.open_result(), &OpenResult::Resumed);
    let leader = elect(&mut session);
    assert_eq!(committed(session.world(), leader)[0], "set x 1");
    assert_replays(session.world());
}

#[test]
fn a_disk_that_a_user_has_filled_is_freed_whatever_the_storage() {
    let storage = limited_storage();
    let mut session = open_with_headroom(&storage, "free");
    let server = elect(&mut session);
    fill(&mut session);
    session.act(Action::FillDisk { server }).expect("it is not full");
    session.act(Action::FreeDisk { server }).expect("it is full");
}
