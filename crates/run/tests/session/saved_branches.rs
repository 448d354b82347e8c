//! Tests of saving inactive branches: they are restored after a reload, and stay when the storage is full.

use super::support::{
    TestStorage, assert_mirrored, assert_replays, commit, elect, id, leader, open,
    open_with_revocable_permit, play, run, try_open_as,
};
use super::travel::{digests, play_with_travel, rebuild_history, run_eventful_workload};
use raftglass_node::store::{Storage as _, StorageError};
use raftglass_run::share::from_file;
use raftglass_run::travel::{HistoryRebuild, Travel};
use raftglass_run::{
    AlwaysPermit, OpenResult, Opening, Persistence, Progress, Session, delete, duplicate, has_branches,
    stored_runs,
};
use raftglass_sim::{Action, Branch, BranchId, Digest, Micros, Place, ReplayEnd, World};

pub(super) const KEY: &str = "raftglass/1/free/branches";

/// Forks `from` with `action` at `at` milliseconds, and runs the new branch briefly.
pub(super) fn branch_off(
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
pub(super) fn run_with_three_branches(storage: &TestStorage) -> (Session<TestStorage>, Travel) {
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
pub(super) fn inactive_branches(travel: &Travel) -> Vec<(String, (Place, Digest, Digest))> {
    let others = travel.history().branches().filter(|branch| branch.id() != travel.active());
    others.map(|branch| (branch.name().to_owned(), digests(branch.head()))).collect()
}

/// A branch's number, name, and its parent's number with the position of the fork.
type TreeNode = (u32, String, Option<(u32, Place)>);

pub(super) fn tree(travel: &Travel) -> Vec<TreeNode> {
    let history = travel.history();
    let node = |branch: &Branch| {
        let parent = branch.parent().map(|(id, fork)| (history.branch(id).expect("a parent").number(), fork));
        (branch.number(), branch.name().to_owned(), parent)
    };
    history.branches().map(node).collect()
}

fn active_number(travel: &Travel) -> u32 {
    travel.history().branch(travel.active()).expect("the active branch").number()
}

/// Simulates a page reload, using a copy of the storage.
pub(super) fn reload(storage: &TestStorage) -> (Session<TestStorage>, Travel) {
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

#[test]
fn a_write_that_does_not_fit_leaves_the_stored_branches() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    assert!(travel.save_branches(&mut session));
    let (stored, first) = (storage.get(KEY), travel.history().root());
    storage.set_capacity(Some(storage.characters()));
    travel.rename(first, "a longer name for the first");
    assert!(!travel.save_branches(&mut session));
    assert_eq!((storage.get(KEY), travel.is_saved(&session, first)), (stored, false));

    storage.set_capacity(None);
    assert!(travel.save_branches_before_closing(&mut session));
    assert_eq!(tree(&reload(&storage).1), tree(&travel));
}

#[test]
fn numbers_and_parents_survive_a_reload_whichever_branch_is_active() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    branch_off(&mut travel, &mut session, BranchId(1), 900, Action::Crash { server: id(1) });
    branch_off(&mut travel, &mut session, BranchId(3), 1_400, Action::Restart { server: id(2) });
    assert!(travel.delete(&mut session, BranchId(4)));
    let parents: Vec<_> =
        tree(&travel).iter().map(|(number, _, parent)| (*number, parent.map(|it| it.0))).collect();
    assert_eq!(parents, [(1, None), (2, Some(1)), (3, Some(2)), (5, Some(3))]);
    for number in [1, 2, 3, 5] {
        travel.activate(&mut session, BranchId(number)).expect("another branch");
        assert!(travel.save_branches(&mut session));
        let (mut reopened, mut restored) = reload(&storage);
        assert_eq!((tree(&restored), active_number(&restored)), (tree(&travel), number));
        assert_eq!(inactive_branches(&restored), inactive_branches(&travel));
        assert!(!reopened.has_unreadable_branches());
        restored.undo(&mut reopened).expect("an action");
        assert_eq!(active_number(&restored), 6);
    }
}

/// Each further undo replaces the active branch and leaves the others as they are.
#[test]
fn a_run_has_branches_after_every_action_was_undone() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    commit(&mut session, "set x 1");
    commit(&mut session, "set x 2");
    let mut travel = rebuild_history(&mut session);
    assert!(travel.save_branches(&mut session) && !has_branches(&storage, &run("free")));
    while travel.undo(&mut session).is_some() {
        assert!(travel.save_branches(&mut session) && has_branches(&storage, &run("free")));
        assert_eq!(tree(&reload(&storage).1), tree(&travel));
    }
    assert_eq!(travel.history().branches().len(), 2);
}

/// A challenge that continues after a reload drops the restart of the servers in this way.
#[test]
fn dropping_the_last_action_keeps_the_name_number_and_children() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    travel.rename(travel.active(), "the second");
    assert!(travel.save_branches(&mut session));
    let storage = storage.snapshot();
    let mut reopened = open(&storage);
    let mut restored = rebuild_history(&mut reopened);
    let restarted = restored.active();
    restored.undo(&mut reopened).expect("the restart");
    assert!(restored.replace_with_active(&mut reopened, restarted));
    assert_eq!(reopened.world().record(), session.world().record());
    assert_eq!((tree(&restored), active_number(&restored)), (tree(&travel), 2));
    assert!(!restored.can_redo() && restored.save_branches(&mut reopened));
    assert_eq!(tree(&reload(&storage).1), tree(&travel));
}

#[test]
fn a_branch_that_was_active_at_the_last_write_is_restored_after_a_switch() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    travel.rename(travel.active(), "the second");
    assert!(travel.save_branches(&mut session));
    let second = ("the second".to_owned(), digests(session.world()));
    branch_off(&mut travel, &mut session, BranchId(1), 900, Action::Crash { server: id(1) });
    let (_, restored) = reload(&storage);
    assert_eq!((&inactive_branches(&restored)[1], active_number(&restored)), (&second, 4));
}

#[test]
fn branches_without_stored_numbers_are_numbered_in_order() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    assert!(travel.save_branches(&mut session));
    let text = storage.get(KEY).expect("they are there");
    let released = text[text.find("// A run").expect("the file's first line")..].to_owned();
    // The parser of earlier releases ignores the numbers.
    assert_eq!(from_file(text.as_bytes()).expect("a run"), from_file(released.as_bytes()).expect("a run"));
    for text in [released, text.replace("number 3", "number 1"), text.replace("number 3", "number x")] {
        storage.edit(KEY, |_| text);
        let (reopened, restored) = reload(&storage);
        assert_eq!(inactive_branches(&restored), inactive_branches(&travel));
        let numbers: Vec<u32> = tree(&restored).iter().map(|(number, ..)| *number).collect();
        assert_eq!((numbers, active_number(&restored)), (vec![1, 2, 3], 1));
        assert!(!reopened.has_unreadable_branches());
    }
}

#[test]
fn a_copy_and_a_view_have_the_branches_of_the_original() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    assert!(travel.save_branches(&mut session));
    let copy = Opening::copy(&storage, &run("free"), storage.clone(), run("copy"), Box::new(AlwaysPermit));
    for opening in [copy, Opening::view(&storage, &run("free"))] {
        let mut opened = opening.and_then(Progress::finish).expect("a readable run");
        let mut restored = rebuild_history(&mut opened);
        assert_eq!(
            (tree(&restored), inactive_branches(&restored)),
            (tree(&travel), inactive_branches(&travel))
        );
        assert!(restored.save_branches(&mut opened) && !opened.has_unreadable_branches());
    }
    let mut reopened = try_open_as(&storage, "copy").expect("the copy");
    assert_eq!(tree(&rebuild_history(&mut reopened)), tree(&travel));
}

#[test]
fn a_duplicate_is_complete_or_absent() {
    let mut storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    assert!(travel.save_branches(&mut session));
    let original = storage.run_contents(&run("free"));
    storage.set_capacity(Some(storage.characters() + stored_runs(&storage)[0].characters - 1));
    assert_eq!(duplicate(&mut storage, &run("free"), &run("copy")), Err(StorageError::Full));
    assert_eq!(stored_runs(&storage).len(), 1);
    storage.set_capacity(None);
    assert_eq!(duplicate(&mut storage, &run("free"), &run("copy")), Ok(()));
    assert_eq!(
        [storage.run_contents(&run("free")), storage.run_contents(&run("copy"))],
        [original.clone(), original]
    );
}

#[test]
fn branches_stay_when_the_run_needs_their_space() {
    let storage = TestStorage::default();
    let (mut session, mut travel) = run_with_three_branches(&storage);
    assert!(travel.save_branches(&mut session));
    session.save();
    storage.set_capacity(Some(storage.characters() + 100));
    let large = "y".repeat(storage.get(KEY).expect("they are there").len() / 10);
    let leader = elect(&mut session);
    session.act(Action::Propose { server: leader, command: format!("set x {large}") }).expect("it leads");
    play(&mut session, 160);
    assert_ne!(session.persistence(), Persistence::Saved);
    assert_eq!(inactive_branches(&reload(&storage).1), inactive_branches(&travel));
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
