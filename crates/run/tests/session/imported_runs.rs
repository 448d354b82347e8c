//! Tests of imported runs, which stay in memory until they are kept and are then saved like any other.

use super::support::{TestStorage, assert_mirrored, commit, open, run, try_open_as};
use super::travel::{rebuild_history, run_eventful_workload};
use raftglass_node::store::StorageError;
use raftglass_raft::ServerId;
use raftglass_run::share::Agreement;
use raftglass_run::share::{Export, FromFile, Import, View, from_fragment, to_fragment};
use raftglass_run::{AlwaysPermit, MemoryOnlyReason, OpenResult, Persistence, Session};
use raftglass_sim::{Action, Micros, Place, ReplayEnd, World};

/// Exports `world` as a link and imports it into a new session.
fn import_via_link(world: &World) -> Session<TestStorage> {
    let others = [("another way", world)];
    let mut export = Export::new(("", world), others, None, View::default()).expect("a world");
    assert!(export.advance(u64::MAX).expect("the record replays"));
    finish_import(export)
}

fn finish_import(export: Export) -> Session<TestStorage> {
    let run = from_fragment(&to_fragment(&export.into_run())).expect("a run").expect("a valid link");
    let mut import = Import::new(FromFile::Run(Box::new(run))).expect("not too large");
    loop {
        match import.advance(100).expect("the record replays") {
            Ok(reopened) => return Session::shared(reopened).expect("it has a branch"),
            Err(unfinished) => import = unfinished,
        }
    }
}

#[test]
fn kept_import_resumes_after_reload() {
    let sender_storage = TestStorage::default();
    let mut sender = open(&sender_storage);
    commit(&mut sender, "set x 1");
    let mut session = import_via_link(sender.world());
    assert_eq!(session.world().digest(), sender.world().digest());
    assert_eq!(session.open_result(), &OpenResult::Shared(Agreement::Same));
    assert_eq!(session.persistence(), Persistence::Memory(MemoryOnlyReason::Shared));
    let metadata = session.take_import_metadata().expect("it was shared");
    assert_eq!(metadata.others[0].1.digest(), sender.world().digest());
    assert!(session.take_import_metadata().is_none());

    let storage = TestStorage::default();
    commit(&mut session, "set x 2");
    session.save();
    assert_eq!(storage.changes(), 0);
    session.keep(storage.clone(), run("kept"), Box::new(AlwaysPermit));
    assert_eq!(session.persistence(), Persistence::Saved);
    assert_mirrored(&storage, "kept", session.world());
    commit(&mut session, "set x 3");
    session.save();
    assert_mirrored(&storage, "kept", session.world());
    let (digest, record) = (session.world().running_digest(), session.world().record().clone());
    drop(session);

    let reopened = try_open_as(&storage, "kept").expect("it is there");
    assert_eq!(reopened.open_result(), &OpenResult::Resumed);
    let actions = record.actions().len();
    assert_eq!(reopened.world().record().actions().len(), actions + 1, "the reload is an action");
    assert!(reopened.world().record().actions().iter().take(actions).eq(record.actions().iter()));
    assert_ne!(reopened.world().running_digest(), digest);
}

/// The recipient of a link sees the same past position of the same branch as the sender.
#[test]
fn import_restores_branches_and_viewed_position() {
    let mut sender = open(&TestStorage::default());
    run_eventful_workload(&mut sender);
    let mut travel = rebuild_history(&mut sender);
    assert!(travel.seek(&mut sender, travel.active(), ReplayEnd::Time(Micros::from_millis(700))));
    commit(&mut sender, "set y 1");
    travel.follow(&mut sender);
    let left = travel.history().root();
    travel.rename(left, "the first");
    assert!(travel.seek(&mut sender, left, ReplayEnd::Time(Micros::from_millis(1_500))));
    let (shown, place) = (sender.world().digest(), Place::of(sender.world()));

    let all = travel.branch_heads(&sender);
    assert_eq!(all.iter().map(|(name, _)| *name).collect::<Vec<_>>(), ["the first", ""]);
    let mut export =
        Export::new(all[0], all[1..].iter().copied(), Some(place), View::default()).expect("worlds");
    assert!(export.advance(u64::MAX).expect("the record replays"));
    let mut session = finish_import(export);
    assert_eq!(session.world().digest(), all[0].1.digest());

    let metadata = session.take_import_metadata().expect("it was shared");
    let mut recipient_travel = rebuild_history(&mut session);
    recipient_travel.add_branches(&metadata.name, &metadata.others);
    assert_eq!(
        recipient_travel
            .branch_heads(&session)
            .iter()
            .map(|(name, world)| (*name, world.digest()))
            .collect::<Vec<_>>(),
        all.iter().map(|(name, world)| (*name, world.digest())).collect::<Vec<_>>()
    );
    assert!(recipient_travel.visit(
        &mut session,
        recipient_travel.active(),
        metadata.shown.expect("a place")
    ));
    let storage = TestStorage::default();
    session.keep(storage.clone(), run("kept"), Box::new(AlwaysPermit));
    assert!(session.is_past() && storage.changes() == 0, "nothing of the past is written");
    assert_eq!(session.world().digest(), shown);
    assert!(!recipient_travel.visit(
        &mut session,
        recipient_travel.active(),
        Place { at: Micros(1), events: 999 }
    ));
    recipient_travel.to_head(&mut session);
    session.keep(storage.clone(), run("kept"), Box::new(AlwaysPermit));
    assert_mirrored(&storage, "kept", session.world());
}

/// If the run does not fit, no part of it stays in storage and other runs are unaffected.
#[test]
fn a_run_that_does_not_fit_leaves_nothing_behind() {
    let storage = TestStorage::default();
    let mut other = open(&storage);
    commit(&mut other, "set x 1");
    other.save();
    let before = storage.cells().clone();
    let mut session = import_via_link(other.world());
    for key in 0..8 {
        commit(&mut session, &format!("set {key} {}", "y".repeat(10_000)));
    }
    storage.set_capacity(Some(storage.characters() + 5_000));
    let kept = session.keep(storage.clone(), run("large"), Box::new(AlwaysPermit));
    assert_eq!(
        (kept, session.persistence()),
        (Some(StorageError::Full), Persistence::Memory(MemoryOnlyReason::Shared))
    );
    assert_eq!(*storage.cells(), before);
    storage.set_capacity(None);
    assert_eq!(session.keep(storage.clone(), run("large"), Box::new(AlwaysPermit)), None);
    assert_mirrored(&storage, "large", session.world());
}

/// Several actions share one position, and the sender views the state between them.
#[test]
fn link_restores_position_between_simultaneous_actions() {
    let mut sender = open(&TestStorage::default());
    run_eventful_workload(&mut sender);
    let done = sender.world().record().actions().len();
    for server in [1, 2] {
        sender.act(Action::Crash { server: ServerId::new(server).expect("a server") }).expect("it runs");
    }
    sender.pass(Micros::from_millis(500));
    let crashed = sender.world().record().actions().get(done).expect("the first crash").place();
    let view = View { done: Some(done + 1), ..View::default() };
    let mut export = Export::new(("", sender.world()), [], Some(crashed), view).expect("a world");
    assert!(export.advance(u64::MAX).expect("the record replays"));
    let mut session = finish_import(export);
    let metadata = session.take_import_metadata().expect("it was shared");
    let mut recipient_travel = rebuild_history(&mut session);
    let (active, place) = (recipient_travel.active(), metadata.shown.expect("a place"));
    assert!(recipient_travel.visit_after(&mut session, active, place, metadata.view.done.expect("a number")));
    let runs = |session: &Session<TestStorage>| {
        session.world().servers().filter(|server| server.running().is_some()).count()
    };
    let one = runs(&session);
    assert!(recipient_travel.visit(&mut session, active, place));
    assert_eq!(runs(&session), one - 1, "both crashes at that position are applied");
}

/// `keep` has no effect on a run that was not imported.
#[test]
fn keep_ignores_runs_that_were_not_imported() {
    let (own_storage, storage) = (TestStorage::default(), TestStorage::default());
    let mut session = open(&own_storage);
    assert!(!session.can_be_kept());
    session.keep(storage.clone(), run("kept"), Box::new(AlwaysPermit));
    assert_eq!((storage.changes(), session.run()), (0, Some(&run("free"))));
}
