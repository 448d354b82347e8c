//! Tests of branches: creation through direct session calls, comparison, full storage and in-memory runs.

use super::support::{
    TestStorage, assert_mirrored, assert_replays, commit, elect, id, open, open_with_revocable_permit, play,
    run, try_open,
};
use super::travel::{digests, play_with_travel, rebuild_history, run_eventful_workload};
use raftglass_node::store::StorageError;
use raftglass_run::travel::{Difference, HistoryRebuild, Stride, contrast};
use raftglass_run::{AlwaysPermit, MemoryOnlyReason, OpenResult, Opening, Persistence, Session, Travel};
use raftglass_sim::{Action, BranchId, Micros, Place, ReplayEnd, Setup};

fn at(milliseconds: u64) -> ReplayEnd {
    ReplayEnd::Time(Micros::from_millis(milliseconds))
}

#[test]
fn follow_picks_up_direct_session_changes() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    run_eventful_workload(&mut session);
    let mut travel = rebuild_history(&mut session);
    let root = travel.active();
    let head = digests(session.world());

    // Apply an action in the past and advance time, without notifying `travel`.
    travel.seek(&mut session, root, at(1_000));
    session.act(Action::Reload { server: id(1) }).expect("it runs");
    session.advance(40.0, 1_000_000);
    session.flush();
    let here = digests(session.world());
    let switch = travel.follow(&mut session).expect("a branch");
    assert!(switch.begun && !session.is_past());
    assert_eq!(digests(session.world()), here);
    assert_mirrored(&storage, "free", session.world());
    assert_replays(session.world());
    assert_eq!(
        travel.history().first_difference(root, switch.branch).map(|place| place.at.0),
        Some(1_000_000)
    );
    assert!(travel.seek(&mut session, switch.branch, at(1_020)) && session.is_past());
    assert_eq!(session.world().record().actions().len(), {
        travel.record(&session, switch.branch).expect("a branch").actions().len()
    });

    // Advance past a recorded action without applying it.
    let next = travel.history().branch(root).expect("the first").record().actions().get(0).cloned();
    let next = next.expect("something was done");
    travel.seek(&mut session, root, ReplayEnd::Time(Micros(next.at.0 - 1_000)));
    session.pass(Micros(2_000));
    let switch = travel.follow(&mut session).expect("a branch");
    assert!(switch.begun);
    assert_mirrored(&storage, "free", session.world());
    assert_eq!(travel.history().first_difference(root, switch.branch), Some(next.place()));

    // Advance past the head.
    travel.seek(&mut session, root, ReplayEnd::Time(Micros(head.0.at.0 - 1)));
    session.pass(Micros(50_000));
    let switch = travel.follow(&mut session).expect("the first branch continues");
    assert_eq!((switch.branch, switch.begun), (root, false));
    assert_eq!(session.now(), Micros(head.0.at.0 + 49_999));
    assert_mirrored(&storage, "free", session.world());
    session.save();
    let reopened = try_open(&storage.snapshot()).expect("a run");
    assert_eq!((reopened.open_result(), reopened.now()), (&OpenResult::Resumed, session.now()));
    assert!(travel.back(&mut session, Stride::Event));
    assert_eq!(travel.history().branch(root).map(|branch| branch.head().now()), Some(reopened.now()));
}

#[test]
fn rejected_action_in_the_past_creates_no_branch() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    run_eventful_workload(&mut session);
    let mut travel = rebuild_history(&mut session);
    let text = session.record_text().read();
    travel.seek(&mut session, travel.active(), at(1_000));
    let before = storage.changes();
    travel.act(&mut session, Action::Restart { server: id(1) }).expect_err("it runs");
    assert!(session.is_past());
    assert_eq!((travel.history().branches().len(), storage.changes()), (1, before));
    assert_eq!(session.record_text().read(), text);
}

/// Forks the root branch with `action` at the given time, runs for two seconds, and returns the new branch.
fn branch_off(
    travel: &mut Travel,
    session: &mut Session<TestStorage>,
    milliseconds: u64,
    action: Action,
) -> BranchId {
    let root = travel.history().root();
    travel.seek(session, root, at(milliseconds));
    travel.act(session, action).expect("it is possible");
    play_with_travel(travel, session, 2_000);
    travel.active()
}

#[test]
fn comparison_finds_first_divergence() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    run_eventful_workload(&mut session);
    let mut travel = rebuild_history(&mut session);
    let root = travel.active();
    let other = branch_off(&mut travel, &mut session, 1_000, Action::Crash { server: id(3) });

    // Verify the result by comparing the branches event by event.
    let mut worlds = [root, other].map(|branch| travel.world_at(branch, at(1_000)).expect("a branch"));
    worlds.iter_mut().for_each(|world| {
        world.wait_until(Micros::from_millis(1_000));
    });
    let place = Place::of(&worlds[0]);
    let mut comparison = travel.compare(&mut session, root, other).expect("two branches");
    let compared = loop {
        if let Some(compared) = comparison.advance(7).expect("both branches replay") {
            break compared;
        }
    };
    assert_eq!(compared.done, Some(place));
    let event = compared.event.expect("a crash makes a difference");
    assert!(event > place.events);
    let describe_event = |branch: BranchId, events: u64| -> Vec<String> {
        let until = ReplayEnd::Steps { events, actions: usize::MAX };
        let world = travel.world_at(branch, until).expect("a branch");
        let descriptions = world.recent().iter().filter(|notification| notification.event == events);
        let mut descriptions: Vec<String> = descriptions
            .map(|notification| format!("{:?}{:?}", notification.at, notification.what))
            .collect();
        descriptions.retain(|descriptions| !descriptions.contains("Acted"));
        descriptions
    };
    for events in place.events + 1..event {
        assert_eq!(
            describe_event(root, events),
            describe_event(other, events),
            "event {events} is the same in both"
        );
    }
    assert_ne!(describe_event(root, event), describe_event(other, event));
    for (world, (branch, until)) in compared.worlds.iter().zip([root, other].into_iter().zip(compared.until))
    {
        let expected = travel.world_at(branch, until).expect("a branch");
        assert_eq!(Place::of(world), Place::of(&expected));
        assert_eq!(contrast(world, &expected), []);
    }
    let contrasts = contrast(&compared.worlds[0], &compared.worlds[1]);
    let third = contrasts.iter().find(|contrast| contrast.server == id(3)).expect("S3 is stopped in one");
    assert_eq!(third.differs[0], Difference::Runs(true, false));

    // The comparison is symmetric, and a branch does not differ from itself.
    let back = travel
        .compare(&mut session, other, root)
        .expect("two branches")
        .finish()
        .expect("both branches replay");
    assert_eq!((back.done, back.event), (compared.done, compared.event));
    let none =
        travel.compare(&mut session, root, root).expect("a branch").finish().expect("the branch replays");
    assert_eq!((none.done, none.event), (None, None));
    assert_eq!(contrast(&none.worlds[0], &none.worlds[1]), []);
    assert!(travel.compare(&mut session, root, BranchId(99)).is_none());
}

#[test]
fn branch_forked_at_head_differs_only_in_actions() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    commit(&mut session, "set x 1");
    let mut travel = rebuild_history(&mut session);
    let root = travel.active();
    travel.act(&mut session, Action::Crash { server: id(1) }).expect("it runs");
    travel.undo(&mut session).expect("the crash");
    let other = travel.active();
    let compared = travel
        .compare(&mut session, root, other)
        .expect("two branches")
        .finish()
        .expect("both branches replay");
    assert_eq!(compared.done, Some(Place::of(session.world())));
    assert_eq!(compared.event, None, "neither branch has advanced");
    let contrasts = contrast(&compared.worlds[0], &compared.worlds[1]);
    assert_eq!(contrasts.len(), 1);
    assert_eq!(contrasts[0].differs, [Difference::Runs(false, true)]);
}

#[test]
fn in_memory_run_supports_branching() {
    let mut session: Session<TestStorage> =
        Session::in_memory(Setup::new(7, 3), MemoryOnlyReason::Asked).expect("a fine setup");
    run_eventful_workload(&mut session);
    let mut travel = rebuild_history(&mut session);
    let root = travel.active();
    travel.seek(&mut session, root, at(1_000));
    let (_, switch) = travel.act(&mut session, Action::Crash { server: id(1) }).expect("it runs");
    let switch = switch.expect("a branch");
    assert_eq!(switch.rewritten, None);
    assert_eq!(session.persistence(), Persistence::Memory(MemoryOnlyReason::Asked));
    assert!(!travel.is_saved(&session, switch.branch));
    play_with_travel(&mut travel, &mut session, 480);
    assert_replays(session.world());
}

/// Creates a run with a small active branch and a root branch whose record has 40,000 characters.
fn run_with_large_root_branch(storage: &TestStorage) -> (Session<TestStorage>, Travel, [BranchId; 2]) {
    let mut session = open(storage);
    let leader = elect(&mut session);
    for number in 0..40 {
        let command = format!("set x {}", "y".repeat(1_000 + number));
        session.act(Action::Propose { server: leader, command }).expect("the leader accepts the command");
        play(&mut session, 32);
    }
    session.save();
    let mut travel = rebuild_history(&mut session);
    let root = travel.active();
    let branch = branch_off(&mut travel, &mut session, 500, Action::Reload { server: id(1) });
    session.save();
    (session, travel, [root, branch])
}

#[test]
fn full_storage_keeps_previous_branch_on_switch() {
    let storage = TestStorage::default();
    let (mut session, mut travel, [root, branch]) = run_with_large_root_branch(&storage);
    assert!(travel.is_saved(&session, branch) && !travel.is_saved(&session, root));
    let place = Place::of(session.world());
    // The root branch's record does not fit.
    storage.set_capacity(Some(storage.characters() + 10_000));
    let switch = travel.activate(&mut session, root).expect("another branch");
    assert_eq!(switch.rewritten, None);
    assert_eq!(session.persistence(), Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Full)));
    assert_eq!(travel.active(), root);
    play_with_travel(&mut travel, &mut session, 160);

    storage.set_capacity(None);
    let reopened = try_open(&storage.snapshot()).expect("a run");
    assert_eq!((reopened.open_result(), Place::of(reopened.world()).at), (&OpenResult::Resumed, place.at));
}

#[test]
fn branch_switch_writes_nothing_after_takeover() {
    let storage = TestStorage::default();
    let (mut session, permit_held) = open_with_revocable_permit(&storage);
    run_eventful_workload(&mut session);
    let mut travel = rebuild_history(&mut session);
    travel.seek(&mut session, travel.active(), at(1_000));
    let before = storage.cells().clone();
    permit_held.set(false);
    let (_, switch) = travel.act(&mut session, Action::Crash { server: id(1) }).expect("it runs");
    assert_eq!(switch.and_then(|switch| switch.rewritten), None);
    assert_eq!(session.persistence(), Persistence::Memory(MemoryOnlyReason::TakenOver));
    assert_eq!(*storage.cells(), before);
}

#[test]
fn reopened_run_has_full_history() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    run_eventful_workload(&mut session);
    session.save();
    let head = digests(session.world());
    drop(session);
    let mut session = Opening::begin(storage.clone(), run("free"), Setup::new(7, 3), Box::new(AlwaysPermit))
        .and_then(|progress| progress.finish())
        .expect("a run");
    session.save();
    let mut travel =
        HistoryRebuild::begin(&session).expect("a setup").finish(&mut session).expect("the record replays");
    assert!(travel.undo(&mut session).is_some(), "the reload of the page");
    assert_eq!(digests(session.world()), head);
    assert_mirrored(&storage, "free", session.world());
}

#[test]
fn a_moment_after_the_last_event_is_visited_and_returned_to() {
    for start_ms in [0, 1_000] {
        let mut session = open(&TestStorage::default());
        let mut travel = rebuild_history(&mut session);
        travel.pass(&mut session, Micros::from_millis(start_ms));
        let (place, there) = (Place::of(session.world()), digests(session.world()));
        travel.pass(&mut session, Micros(1));
        assert_eq!(session.world().events(), place.events);

        let (root, actions) = (travel.active(), session.world().record().actions().len());
        assert!(travel.visit(&mut session, root, place) && session.is_past());
        assert_eq!((Place::of(session.world()), digests(session.world())), (place, there));
        travel.return_to(&mut session, root, place, actions).expect("a branch");
        assert_eq!((Place::of(session.world()), session.is_past()), (place, false));
    }
}
