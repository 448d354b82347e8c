//! Tests of saving inactive branches: they are restored after a reload, and evicted when space is needed.

use super::support::{
    TestStorage, assert_mirrored, assert_replays, commit, elect, id, leader, open,
    open_with_revocable_permit, play, run,
};
use super::travel::{digests, play_with_travel, rebuild_history, run_eventful_workload};
use raftglass_node::store::Storage as _;
use raftglass_run::travel::{HistoryRebuild, Travel};
use raftglass_run::{OpenResult, Persistence, Session, delete, stored_runs};
use raftglass_sim::{Action, BranchId, Digest, Micros, Place, ReplayEnd, World};

const KEY: &str = "raftglass/1/free/branches";

/// Forks `from` with `action` at `at` milliseconds, and runs the new branch briefly.
fn branch_off(
    travel: &mut Travel,
    session: &mut Session<TestStorage>,
    from: BranchId,
    at: u64,
    action: Action,
) {
    assert!(travel.seek(session, from, ReplayEnd::Time(Micros::from_millis(at))));
    travel.act(session, action).expect("it is possible");
    play_with_travel(travel, session, 480);
}

/// Creates a run with three branches. The first has a name and the second is active.
fn run_with_three_branches(storage: &TestStorage) -> (Session<TestStorage>, Travel) {
    let mut session = open(storage);
    run_eventful_workload(&mut session);
    let mut travel = rebuild_history(&mut session);
    let root = travel.active();
    travel.rename(root, "the first");
    branch_off(&mut travel, &mut session, root, 1_000, Action::Crash { server: id(3) });
    let second = travel.active();
    branch_off(&mut travel, &mut session, second, 1_200, Action::Crash { server: id(2) });
    travel.activate(&mut session, second).expect("another branch");
    (session, travel)
}

/// Returns the name, end position and digests of each inactive branch.
fn inactive_branches(travel: &Travel) -> Vec<(String, (Place, Digest, Digest))> {
    let others = travel.history().branches().filter(|branch| branch.id() != travel.active());
    others.map(|branch| (branch.name().to_owned(), digests(branch.head()))).collect()
}

/// Simulates a page reload, using a copy of the storage.
fn reload(storage: &TestStorage) -> (Session<TestStorage>, Travel) {
    let mut session = open(&storage.snapshot());
    let travel = rebuild_history(&mut session);
    (session, travel)
}

#[test]
fn a_reload_brings_all_branches_back() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    travel.rename(travel.active(), "the second");
    assert!(travel.save_branches(&mut session));
    session.save();
    let before = inactive_branches(&travel);
    assert_eq!(before.len(), 2);

    let (mut reopened, mut reopened_travel) = reload(&storage);
    assert_eq!(reopened.open_result(), &OpenResult::Resumed);
    assert_eq!(inactive_branches(&reopened_travel), before);
    let active = reopened_travel.active();
    assert_eq!(reopened_travel.history().branch(active).map(|branch| branch.name()), Some("the second"));
    assert!(
        reopened_travel.history().branches().all(|branch| reopened_travel.is_saved(&reopened, branch.id()))
    );

    // Restored branches continue from their heads and have their full history.
    let other =
        reopened_travel.history().branches().find(|branch| branch.id() != active).map(|branch| branch.id());
    let other = other.expect("another branch");
    reopened_travel.activate(&mut reopened, other).expect("it is not active");
    assert_eq!(digests(reopened.world()), before[0].1);
    play_with_travel(&mut reopened_travel, &mut reopened, 480);
    assert_replays(reopened.world());
    assert!(reopened_travel.seek(&mut reopened, other, ReplayEnd::Time(Micros::from_millis(500))));
}

#[test]
fn nothing_is_written_unless_branches_have_changed() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    assert!(travel.save_branches(&mut session));
    session.save();
    let before = storage.changes();
    assert!(travel.save_branches(&mut session));
    assert!(travel.seek(&mut session, travel.active(), ReplayEnd::Time(Micros::from_millis(500))));
    assert!(travel.save_branches(&mut session));
    assert_eq!(storage.changes(), before);

    // Deleted branches are removed from storage, and the key is removed with the last one.
    travel.to_head(&mut session);
    travel.rename(travel.active(), "");
    let all: Vec<BranchId> = travel.history().branches().map(|branch| branch.id()).collect();
    for branch in all {
        travel.delete(&mut session, branch);
        travel.save_branches(&mut session);
        assert_eq!(reload(&storage).1.history().branches().len(), travel.history().branches().len());
    }
    assert_eq!(storage.get(KEY), None);
}

#[test]
fn without_room_for_the_branches_the_run_is_saved_without_them() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    session.save();
    let free = storage.characters();
    storage.set_capacity(Some(free + 100));
    assert!(!travel.save_branches(&mut session), "they do not fit");
    assert_eq!((storage.get(KEY), storage.characters()), (None, free));
    storage.set_capacity(None);
    commit(&mut session, "set y 1");
    assert_eq!(session.persistence(), Persistence::Saved);
    assert_mirrored(&storage, "free", session.world());
    assert_eq!(inactive_branches(&reload(&storage).1), []);

    // The next change to the branches retries the write.
    travel.rename(travel.history().root(), "once more");
    assert!(travel.save_branches(&mut session));
    assert_eq!(inactive_branches(&reload(&storage).1), inactive_branches(&travel));
}

/// Stored branches are evicted before any server's disk is marked as full.
#[test]
fn branches_are_evicted_when_run_needs_space() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    assert!(travel.save_branches(&mut session));
    session.save();
    storage.set_capacity(Some(storage.characters() + 100));
    let large = "y".repeat(storage.get(KEY).expect("they are there").len() / 10);
    let leader = elect(&mut session);
    session.act(Action::Propose { server: leader, command: format!("set x {large}") }).expect("it leads");
    play(&mut session, 160);
    let acted = session.world().record().actions().iter();
    assert_eq!(acted.filter(|placed| matches!(placed.action, Action::FillDisk { .. })).count(), 0);
    assert_eq!((session.persistence(), storage.get(KEY)), (Persistence::Saved, None));
    assert!(!travel.save_branches(&mut session), "the eviction is reported");
    assert_mirrored(&storage, "free", session.world());
}

/// A function that corrupts a stored value.
type Damage = fn(&str) -> String;

#[test]
fn corrupt_branches_do_not_affect_run() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    assert!(travel.save_branches(&mut session));
    commit(&mut session, "set y 1");
    session.save();
    let original = storage.get(KEY).expect("they are there").to_string();
    let damages: [(&str, Damage); 6] = [
        ("nothing", |_| String::new()),
        ("another text", |_| "{\"t\": 1}".into()),
        ("without its middle", |text| text[..text.len() / 3].to_owned() + &text[text.len() / 2..]),
        ("of another run", |text| text.replace("seed=7", "seed=8")),
        ("without an end", |text| text.replace('#', "#99999999999")),
        ("not possible", |text| text.replace("crash S3", "restart S3")),
    ];
    let (intact, _) = reload(&storage);
    for (description, damage) in damages {
        let damaged = storage.snapshot();
        damaged.edit(KEY, damage);
        assert_ne!(damaged.get(KEY).as_deref(), Some(&*original), "{description}");
        let (session, travel) = reload(&damaged);
        assert_eq!(session.open_result(), &OpenResult::Resumed, "{description}");
        assert_eq!(digests(session.world()), digests(intact.world()), "{description}");
        assert!(travel.history().branches().len() <= 3, "{description}");
    }
}

#[test]
fn a_tab_without_the_lock_writes_no_branches() {
    let storage = TestStorage::default();
    let (mut session, permit_held) = open_with_revocable_permit(&storage);
    run_eventful_workload(&mut session);
    let mut travel = rebuild_history(&mut session);
    let root = travel.active();
    branch_off(&mut travel, &mut session, root, 1_000, Action::Crash { server: id(3) });
    let before = storage.cells().clone();
    permit_held.set(false);
    travel.save_branches(&mut session);
    assert_eq!(*storage.cells(), before);
}

#[test]
fn the_branches_are_a_part_of_the_stored_run() {
    let mut storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    session.save();
    let size = |storage: &TestStorage| stored_runs(storage)[0].characters;
    let before = size(&storage);
    assert!(travel.save_branches(&mut session));
    let text = storage.get(KEY).expect("they are there");
    assert_eq!(size(&storage), before + KEY.len() + text.chars().count());
    drop(session);
    delete(&mut storage, &run("free")).expect("the run is deleted");
    assert_eq!((storage.get(KEY), stored_runs(&storage)), (None, Vec::new()));
}

/// Common prefixes are replayed only once, so a hundred branches that fork near the end are cheap to restore.
#[test]
fn late_forks_are_restored_quickly() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    commit(&mut session, "set x 1");
    session.pass(Micros::from_millis(600_000));
    let mut travel = rebuild_history(&mut session);
    let root = travel.active();
    for number in 0..100 {
        let late = session.now().0 / 1_000 - 100;
        assert!(travel.seek(&mut session, root, ReplayEnd::Time(Micros::from_millis(late))));
        let server = leader(session.world()).expect("a leader");
        let command = format!("set x {number}");
        travel.act(&mut session, Action::Propose { server, command }).expect("it leads");
    }
    assert!(travel.save_branches(&mut session));
    session.save();

    let mut reopened = open(&storage.snapshot());
    let events = reopened.world().events();
    let mut rebuild = HistoryRebuild::begin(&reopened).expect("a setup");
    let mut slices = 0;
    let restored = loop {
        slices += 1;
        if let Some(travel) = rebuild.advance(&mut reopened, 2_000).expect("the record replays") {
            break travel;
        }
    };
    assert_eq!(inactive_branches(&restored), inactive_branches(&travel));
    let worlds = |travel: &Travel| -> Vec<World> {
        travel.history().branches().map(|branch| branch.head().clone()).collect()
    };
    assert_eq!(worlds(&restored).len(), 101);
    assert!(slices * 2_000 < events * 20, "{slices} slices for {events} events a branch");
}
