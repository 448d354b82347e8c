//! Tests of recovery after the tab crashes between any two writes of a branch switch.

use super::support::{TestStorage, assert_mirrored, assert_replays, commit, elect, id, open, play, try_open};
use super::travel::{play_with_travel, rebuild_history};
use raftglass_node::store::Storage;
use raftglass_run::{AlwaysPermit, OpenError, OpenResult, Opening, RunId, Session, Travel, Unreadable};
use raftglass_sim::{Action, Micros, Place, ReplayEnd, World};

/// A branch switch observed during the workload.
struct ObservedSwitch {
    /// Number of storage writes before and after the switch.
    calls: (usize, usize),
    /// Heads of the old and the new branch.
    heads: (World, World),
}

/// Runs a workload with every kind of branch switch: to records that are blocks shorter or longer, to shorter
/// logs, and between branches with different servers stopped.
fn run_workload(storage: &TestStorage) -> Vec<ObservedSwitch> {
    let mut session = open(storage);
    let leader = elect(&mut session);
    for number in 0..70 {
        let command = format!("set x {number}");
        let _ = session.act(Action::Propose { server: leader, command });
        play(&mut session, 16);
        if number == 40 {
            session.act(Action::Crash { server: id(1 + leader.number() % 3) }).expect("it runs");
        }
    }
    session.save();
    let mut travel = rebuild_history(&mut session);
    let first = travel.active();
    let mut switches = Vec::new();
    let mut observe_switch =
        |session: &mut Session<TestStorage>,
         travel: &mut Travel,
         perform: &dyn Fn(&mut Session<TestStorage>, &mut Travel)| {
            let before = travel.head(session, travel.active()).expect("a branch").clone();
            let calls = storage.changes();
            perform(session, travel);
            let after = travel.head(session, travel.active()).expect("a branch").clone();
            switches.push(ObservedSwitch { calls: (calls, storage.changes()), heads: (before, after) });
        };

    // Fork early, where the log is short.
    travel.seek(&mut session, first, ReplayEnd::Time(Micros::from_millis(900)));
    observe_switch(&mut session, &mut travel, &|session, travel| {
        travel.act(session, Action::Crash { server: leader }).expect("it runs");
    });
    play_with_travel(&mut travel, &mut session, 800);
    session.save();
    // Switch to the original branch and back.
    let second = travel.active();
    observe_switch(&mut session, &mut travel, &|session, travel| {
        travel.activate(session, first).expect("another branch");
    });
    play_with_travel(&mut travel, &mut session, 160);
    session.save();
    observe_switch(&mut session, &mut travel, &|session, travel| {
        travel.activate(session, second).expect("another branch");
    });
    for _ in 0..2 {
        observe_switch(&mut session, &mut travel, &|session, travel| {
            travel.undo(session).expect("something was done");
        });
    }
    observe_switch(&mut session, &mut travel, &|session, travel| {
        travel.redo(session).expect("something was undone");
    });
    // Advance past the head of an inactive branch.
    let end = travel.history().branch(first).expect("a branch").head().now();
    travel.seek(&mut session, first, ReplayEnd::Time(Micros(end.0 - 5_000)));
    observe_switch(&mut session, &mut travel, &|session, travel| {
        while session.is_past() {
            travel.pass(session, Micros(1_000));
        }
    });
    switches
}

fn resumed_at(session: &Session<TestStorage>, head: &World) -> bool {
    let actions = session.world().record().actions();
    let reload = actions.last().expect("the reload");
    assert_eq!(reload.action, Action::ReloadAll);
    reload.place() == Place::of(head)
        && actions.iter().take(actions.len() - 1).eq(head.record().actions().iter())
}

#[test]
fn crash_at_any_write_leaves_old_or_new_branch() {
    let (mut old, mut new) = (0, 0);
    let recorded = TestStorage::recording();
    for ObservedSwitch { calls: (from, to), heads } in run_workload(&recorded) {
        assert!(to - from > 4, "{} calls", to - from);
        let mut switched = false;
        for calls in from..=to {
            let storage = recorded.after_changes(calls);
            let mut session =
                try_open(&storage).unwrap_or_else(|error| panic!("after {calls} calls: {error:?}"));
            assert_eq!(session.open_result(), &OpenResult::Resumed, "after {calls} calls of {from} to {to}");
            let (is_old, is_new) = (resumed_at(&session, &heads.0), resumed_at(&session, &heads.1));
            assert!(is_old || is_new, "after {calls} calls of {from} to {to} the run is on neither branch");
            assert!(
                !switched || is_new,
                "after {calls} calls of {from} to {to} the run is back on the old branch"
            );
            switched |= is_new;
            (old, new) = (old + usize::from(is_old), new + usize::from(is_new));
            session.save();
            assert_mirrored(&storage, "free", session.world());
            assert_replays(session.world());
            commit(&mut session, "set y 1");
            session.save();
            assert_mirrored(&storage, "free", session.world());
            let reopened = try_open(&storage.snapshot()).expect("a run");
            assert_eq!((reopened.open_result(), reopened.now()), (&OpenResult::Resumed, session.now()));
        }
        assert!(switched, "after all calls the run is on the new branch");
    }
    assert!(old >= 7 && new > 40, "{old} times the old one, {new} times the new one");
}

#[test]
fn recovers_from_second_crash_while_completing_switch() {
    let recorded = TestStorage::recording();
    for (number, ObservedSwitch { calls: (from, to), heads }) in
        run_workload(&recorded).into_iter().enumerate()
    {
        for calls in [from + 2 + number % 3, to - 2] {
            let first = recorded.after_changes(calls);
            open(&first);
            for more in 0..=first.changes() {
                let second = recorded.after_changes(calls).crash_after_more(more);
                open(&second);
                let second = second.snapshot();
                let mut session = open(&second);
                assert_eq!(session.open_result(), &OpenResult::Resumed, "after {calls} and {more} calls");
                let actions = session.world().record().actions();
                let same =
                    actions.iter().zip(heads.1.record().actions().iter()).take_while(|(a, b)| a == b).count();
                assert_eq!(same, heads.1.record().actions().len(), "after {calls} and {more} calls");
                commit(&mut session, "set y 1");
                session.save();
                assert_mirrored(&second, "free", session.world());
                assert_replays(session.world());
            }
        }
    }
}

#[test]
fn copy_and_view_of_interrupted_switch_use_new_branch() {
    let recorded = TestStorage::recording();
    let ObservedSwitch { calls: (from, to), heads } = run_workload(&recorded).swap_remove(1);
    let storage = recorded.after_changes(from + (to - from) / 2);
    let free = RunId::new("free").expect("a name");
    let view =
        Opening::<TestStorage>::view(&storage, &free).and_then(|progress| progress.finish()).expect("a run");
    assert_eq!(view.world().digest(), heads.1.digest());
    let name = RunId::new("copy").expect("a name");
    let copy = Opening::copy(&storage, &free, storage.clone(), name, Box::new(AlwaysPermit))
        .and_then(|progress| progress.finish());
    let mut copy = copy.expect("a run");
    copy.save();
    assert_eq!(copy.world().digest(), heads.1.digest());
    assert_mirrored(&storage, "copy", copy.world());
}

/// A corrupt redo header is rejected like any other corrupt header.
#[test]
fn rejects_corrupt_redo_header() {
    let recorded = TestStorage::recording();
    let ObservedSwitch { calls: (from, to), .. } = run_workload(&recorded).swap_remove(1);
    let crashed_storage = || recorded.after_changes(from + (to - from) / 2);
    let key = "raftglass/1/free/header";
    let header = crashed_storage().get(key).expect("a header");
    let lines = header.lines().count();
    assert!(header.starts_with("raftglass run 2\n") && lines > 8, "{header}");
    for number in 0..lines {
        for edit in ["nonsense", ""] {
            let storage = crashed_storage();
            storage.edit(key, |text| {
                let edited = text.lines().enumerate().map(|(at, old)| if at == number { edit } else { old });
                edited.collect::<Vec<_>>().join("\n")
            });
            let before = storage.cells().clone();
            let refused = try_open(&storage).err();
            // Without its last line, the record is too short.
            assert!(
                matches!(
                    refused,
                    Some(OpenError::Unreadable(Unreadable::Header(_) | Unreadable::RecordShort { .. }))
                ),
                "line {} is {edit:?}: {refused:?}",
                number + 1
            );
            assert_eq!(*storage.cells(), before, "storage is unchanged");
        }
    }
    let storage = crashed_storage();
    storage.edit(key, |text| text.replace("redo after 0", "redo after 5"));
    storage.clone().remove("raftglass/1/free/record/1").expect("it is there");
    let refused = try_open(&storage).err();
    assert!(
        matches!(refused, Some(OpenError::Unreadable(Unreadable::RecordShort { found: 0, .. }))),
        "{refused:?}"
    );
}
