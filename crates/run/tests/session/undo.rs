//! Tests of undo and redo.

use super::support::{TestStorage, assert_mirrored, assert_replays, elect, id, open, play, try_open};
use super::travel::{digests, play_with_travel, rebuild_history};
use raftglass_run::{OpenResult, Session, Travel};
use raftglass_sim::{Action, Digest, Micros, Place, ReplayEnd};

type StateDigests = (Place, Digest, Digest);

/// Creates a session with `times` actions. Also returns the state just before each action and at the end.
fn session_with_actions(
    storage: &TestStorage,
    times: u8,
) -> (Session<TestStorage>, Travel, Vec<StateDigests>) {
    let mut session = open(storage);
    elect(&mut session);
    let mut travel = rebuild_history(&mut session);
    let mut states = Vec::new();
    for number in 0..times {
        states.push(digests(session.world()));
        travel.act(&mut session, Action::Reload { server: id(1 + number % 3) }).expect("it runs");
        play_with_travel(&mut travel, &mut session, 48);
    }
    session.save();
    states.push(digests(session.world()));
    (session, travel, states)
}

#[test]
fn undoes_and_redoes_all_actions_repeatedly() {
    let storage = TestStorage::default();
    let (mut session, mut travel, states) = session_with_actions(&storage, 12);
    let root = travel.active();
    for _ in 0..2 {
        for (undone, before) in states.iter().rev().skip(1).enumerate() {
            let jumps = travel.jumps();
            let switch = travel.undo(&mut session).expect("something was done");
            assert!(switch.begun && travel.jumps() > jumps && !session.is_past());
            assert_eq!(digests(session.world()), *before, "after {} undos", undone + 1);
            assert_mirrored(&storage, "free", session.world());
            assert!(travel.history().branches().len() <= 2, "undo branches must not accumulate");
        }
        assert_eq!(travel.undo(&mut session), None, "nothing was done before");
        for (redone, after) in states.iter().enumerate().skip(1) {
            assert!(travel.can_redo());
            travel.redo(&mut session).expect("something was undone");
            assert_eq!(digests(session.world()), *after, "after {redone} redos");
            assert_mirrored(&storage, "free", session.world());
        }
        assert_eq!((travel.active(), travel.can_redo(), travel.redo(&mut session)), (root, false, None));
        assert_eq!(travel.history().branches().len(), 1);
    }
    let reopened = try_open(&storage.snapshot()).expect("a run");
    assert_eq!((reopened.open_result(), reopened.now()), (&OpenResult::Resumed, session.now()));
}

#[test]
fn action_after_undo_keeps_branch_and_clears_redo() {
    let storage = TestStorage::default();
    let (mut session, mut travel, states) = session_with_actions(&storage, 4);
    let root = travel.active();
    travel.undo(&mut session);
    travel.undo(&mut session);
    let branch = travel.active();
    travel.act(&mut session, Action::Crash { server: id(2) }).expect("it runs");
    assert_eq!((travel.can_redo(), travel.redo(&mut session)), (false, None));
    let parent = travel.history().branch(branch).and_then(|branch| branch.parent());
    assert_eq!(parent, Some((root, states[2].0)));
    assert!(travel.seek(&mut session, root, ReplayEnd::Time(states[4].0.at)));
    assert_eq!(digests(session.world()), states[4]);

    // Seeking does not clear the redo stack.
    travel.to_head(&mut session);
    travel.undo(&mut session).expect("the crash");
    travel.seek(&mut session, root, ReplayEnd::Time(Micros(0)));
    assert!(travel.can_redo());
    travel.redo(&mut session).expect("the crash");
    assert!(session.world().server(id(2)).is_some_and(|server| server.raft().is_none()));
    assert_mirrored(&storage, "free", session.world());
}

#[test]
fn advanced_or_named_undo_branch_is_kept() {
    let storage = TestStorage::default();
    let (mut session, mut travel, states) = session_with_actions(&storage, 3);
    travel.undo(&mut session);
    play_with_travel(&mut travel, &mut session, 320);
    let (branch, end) = (travel.active(), digests(session.world()));
    travel.redo(&mut session).expect("advancing time keeps the redo stack");
    assert_eq!(digests(session.world()), states[3]);
    assert!(travel.seek(&mut session, branch, ReplayEnd::Time(end.0.at)));
    assert_eq!(digests(session.world()), end);

    // A named branch is kept too.
    travel.to_head(&mut session);
    let named = travel.undo(&mut session).expect("something was done").branch;
    assert!(travel.rename(named, "without the last reload"));
    travel.undo(&mut session).expect("something was done");
    assert!(travel.history().branch(named).is_some());
    travel.redo(&mut session).expect("something was undone");
    assert_eq!((travel.active(), digests(session.world())), (named, states[2]));
}

#[test]
fn undo_and_redo_work_from_past_position() {
    let storage = TestStorage::default();
    let (mut session, mut travel, states) = session_with_actions(&storage, 6);
    let root = travel.active();
    travel.seek(&mut session, root, ReplayEnd::Time(Micros(states[3].0.at.0 + 20_000)));
    let target = digests(session.world());
    let switch = travel.undo(&mut session).expect("the fourth action");
    assert_eq!(digests(session.world()), states[3]);
    assert!(!session.is_past() && switch.begun);
    assert_mirrored(&storage, "free", session.world());
    travel.redo(&mut session).expect("something was undone");
    assert!(session.is_past());
    assert_eq!(digests(session.world()), target);
    assert_eq!((travel.active(), travel.viewed()), (root, root));
    travel.to_head(&mut session);
    assert_eq!(digests(session.world()), states[6]);
    assert_mirrored(&storage, "free", session.world());
    assert_replays(session.world());
    assert_eq!(travel.history().branches().len(), 1);
}

#[test]
fn return_to_restores_position_after_undo_or_action() {
    let storage = TestStorage::default();
    let (mut session, mut travel, states) = session_with_actions(&storage, 3);
    let (root, target) = (travel.active(), *states.last().expect("the end"));
    let actions = session.world().record().actions().len();

    // After an undo with no later action, the run returns to the original branch.
    travel.undo(&mut session).expect("something was done");
    travel.return_to(&mut session, root, target.0, actions).expect("the place");
    assert_eq!((travel.active(), digests(session.world())), (root, target));
    assert_eq!(travel.history().branches().len(), 1);

    // After a new action, returning creates a branch and keeps that action.
    travel.act(&mut session, Action::Crash { server: id(1) }).expect("it runs");
    play_with_travel(&mut travel, &mut session, 48);
    let switch = travel.return_to(&mut session, root, target.0, actions).expect("the place");
    assert!(switch.begun && !session.is_past());
    assert_eq!((digests(session.world()), travel.history().branches().len()), (target, 2));
    assert_mirrored(&storage, "free", session.world());
    assert_replays(session.world());
}

#[test]
fn deleting_redo_target_clears_redo() {
    let storage = TestStorage::default();
    let (mut session, mut travel, states) = session_with_actions(&storage, 3);
    let root = travel.active();
    assert!(!travel.delete(&mut session, root), "the active branch stays");
    let branch = travel.undo(&mut session).expect("something was done").branch;
    assert!(travel.delete(&mut session, root));
    assert_eq!((travel.can_redo(), travel.redo(&mut session)), (false, None));
    assert_eq!(travel.history().root(), branch);
    assert_eq!(travel.history().branch(branch).and_then(|branch| branch.parent()), None);
    assert_eq!(digests(session.world()), states[2]);
    travel.seek(&mut session, branch, ReplayEnd::Time(states[1].0.at));
    play(&mut session, 0);
    assert_eq!(session.now(), states[1].0.at);
}
