//! A run that was shared lives in memory until it is kept; from then on it is mirrored as any other.

use super::desk::{Desk, assert_mirrored, commit, open, run, try_open_as};
use super::travel::{board, lively};
use raftglass_node::store::StorageError;
use raftglass_raft::ServerId;
use raftglass_run::share::Agreement;
use raftglass_run::share::{FromFile, Gathering, Unwrapping, View, from_fragment, to_fragment};
use raftglass_run::{Alone, Keeping, OpenResult, Session, WhyMemory};
use raftglass_sim::{Action, Micros, Place, ReplayEnd, World};

/// Through a link.
fn come(world: &World) -> Session<Desk> {
    let others = [("another way", world)];
    let mut gathering = Gathering::new(("", world), others, None, View::default()).expect("a world");
    assert!(gathering.advance(u64::MAX).expect("a world has its record"));
    unwrapped(gathering)
}

fn unwrapped(gathering: Gathering) -> Session<Desk> {
    let run = from_fragment(&to_fragment(&gathering.into_run())).expect("a run").expect("a whole one");
    let mut unwrapping = Unwrapping::new(FromFile::Run(Box::new(run))).expect("not too large");
    loop {
        match unwrapping.advance(100).expect("it has happened") {
            Ok(reopened) => return Session::shared(reopened).expect("it has a branch"),
            Err(going) => unwrapping = going,
        }
    }
}

#[test]
fn a_run_that_was_shared_is_kept_and_goes_on_after_a_reload() {
    let there = Desk::default();
    let mut sender = open(&there);
    commit(&mut sender, "set x 1");
    let mut session = come(sender.world());
    assert_eq!(session.world().digest(), sender.world().digest());
    assert_eq!(session.how(), &OpenResult::Shared(Agreement::Same));
    assert_eq!(session.keeping(), Keeping::Memory(WhyMemory::Shared));
    let arrival = session.take_arrival().expect("it was shared");
    assert_eq!(arrival.others[0].1.digest(), sender.world().digest());
    assert!(session.take_arrival().is_none());

    let desk = Desk::default();
    commit(&mut session, "set x 2");
    session.save();
    assert_eq!(desk.changes(), 0);
    session.keep(desk.clone(), run("kept"), Box::new(Alone));
    assert_eq!(session.keeping(), Keeping::Saved);
    assert_mirrored(&desk, "kept", session.world());
    commit(&mut session, "set x 3");
    session.save();
    assert_mirrored(&desk, "kept", session.world());
    let (digest, record) = (session.world().running_digest(), session.world().record().clone());
    drop(session);

    let again = try_open_as(&desk, "kept").expect("it is there");
    assert_eq!(again.how(), &OpenResult::Resumed);
    let actions = record.actions().len();
    assert_eq!(again.world().record().actions().len(), actions + 1, "the reload is an action");
    assert!(again.world().record().actions().iter().take(actions).eq(record.actions().iter()));
    assert_ne!(again.world().running_digest(), digest);
}

/// The sender looks at the past of one of two branches: so does who opens the link.
#[test]
fn branches_and_the_place_that_was_shown_come_along() {
    let mut sender = open(&Desk::default());
    lively(&mut sender);
    let mut travel = board(&mut sender);
    assert!(travel.seek(&mut sender, travel.active(), ReplayEnd::Time(Micros::from_millis(700))));
    commit(&mut sender, "set y 1");
    travel.follow(&mut sender);
    let left = travel.history().root();
    travel.rename(left, "the first");
    assert!(travel.seek(&mut sender, left, ReplayEnd::Time(Micros::from_millis(1_500))));
    let (shown, place) = (sender.world().digest(), Place::of(sender.world()));

    let all = travel.all(&sender);
    assert_eq!(all.iter().map(|(name, _)| *name).collect::<Vec<_>>(), ["the first", ""]);
    let mut gathering =
        Gathering::new(all[0], all[1..].iter().copied(), Some(place), View::default()).expect("worlds");
    assert!(gathering.advance(u64::MAX).expect("a world has its record"));
    let mut session = unwrapped(gathering);
    assert_eq!(session.world().digest(), all[0].1.digest());

    let arrival = session.take_arrival().expect("it was shared");
    let mut there = board(&mut session);
    there.join(&arrival.name, &arrival.others);
    assert_eq!(
        there.all(&session).iter().map(|(name, world)| (*name, world.digest())).collect::<Vec<_>>(),
        all.iter().map(|(name, world)| (*name, world.digest())).collect::<Vec<_>>()
    );
    assert!(there.visit(&mut session, there.active(), arrival.shown.expect("a place")));
    let desk = Desk::default();
    session.keep(desk.clone(), run("kept"), Box::new(Alone));
    assert!(session.is_past() && desk.changes() == 0, "nothing of the past is written");
    assert_eq!(session.world().digest(), shown);
    assert!(!there.visit(&mut session, there.active(), Place { at: Micros(1), events: 999 }));
    there.to_head(&mut session);
    session.keep(desk.clone(), run("kept"), Box::new(Alone));
    assert_mirrored(&desk, "kept", session.world());
}

/// Without room for all of it, nothing stays there, and the others keep what was theirs.
#[test]
fn a_run_that_does_not_fit_leaves_nothing_behind() {
    let desk = Desk::default();
    let mut other = open(&desk);
    commit(&mut other, "set x 1");
    other.save();
    let before = desk.cells().clone();
    let mut session = come(other.world());
    for key in 0..8 {
        commit(&mut session, &format!("set {key} {}", "y".repeat(10_000)));
    }
    desk.limit(Some(desk.characters() + 5_000));
    let kept = session.keep(desk.clone(), run("large"), Box::new(Alone));
    assert_eq!((kept, session.keeping()), (Some(StorageError::Full), Keeping::Memory(WhyMemory::Shared)));
    assert_eq!(*desk.cells(), before);
    desk.limit(None);
    assert_eq!(session.keep(desk.clone(), run("large"), Box::new(Alone)), None);
    assert_mirrored(&desk, "large", session.world());
}

/// Several things are done at one moment; the sender looks at the one in the middle.
#[test]
fn a_link_shows_what_was_done_where_its_sender_looked() {
    let mut sender = open(&Desk::default());
    lively(&mut sender);
    let done = sender.world().record().actions().len();
    for server in [1, 2] {
        sender.act(Action::Crash { server: ServerId::new(server).expect("a server") }).expect("it runs");
    }
    sender.pass(Micros::from_millis(500));
    let crashed = sender.world().record().actions().get(done).expect("the first crash").place();
    let view = View { done: Some(done + 1), ..View::default() };
    let mut gathering = Gathering::new(("", sender.world()), [], Some(crashed), view).expect("a world");
    assert!(gathering.advance(u64::MAX).expect("a world has its record"));
    let mut session = unwrapped(gathering);
    let arrival = session.take_arrival().expect("it was shared");
    let mut there = board(&mut session);
    let (active, place) = (there.active(), arrival.shown.expect("a place"));
    assert!(there.visit_after(&mut session, active, place, arrival.view.done.expect("a number")));
    let runs = |session: &Session<Desk>| {
        session.world().servers().filter(|server| server.running().is_some()).count()
    };
    let one = runs(&session);
    assert!(there.visit(&mut session, active, place));
    assert_eq!(runs(&session), one - 1, "both have crashed after all that was done there");
}

/// Whatever else lives in memory is not meant to be kept.
#[test]
fn only_what_was_shared_is_kept() {
    let (there, desk) = (Desk::default(), Desk::default());
    let mut session = open(&there);
    assert!(!session.can_be_kept());
    session.keep(desk.clone(), run("kept"), Box::new(Alone));
    assert_eq!((desk.changes(), session.run()), (0, Some(&run("free"))));
}
