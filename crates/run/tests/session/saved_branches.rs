//! The other branches are saved beside the run: they come back after a reload, and make way for everything else.

use super::desk::{
    Desk, assert_mirrored, assert_replays, commit, elect, id, leader, open, open_borrowed, play, run,
};
use super::travel::{board, digests, lively, play_on};
use raftglass_node::store::Storage as _;
use raftglass_run::travel::{Boarding, Travel};
use raftglass_run::{Keeping, OpenResult, Session, delete, stored_runs};
use raftglass_sim::{Action, BranchId, Digest, Micros, Place, ReplayEnd, World};

const KEY: &str = "raftglass/1/free/branches";

/// Somebody goes back, does something else, and watches what comes of it.
fn branch_off(travel: &mut Travel, session: &mut Session<Desk>, from: BranchId, at: u64, action: Action) {
    assert!(travel.seek(session, from, ReplayEnd::Time(Micros::from_millis(at))));
    travel.act(session, action).expect("it is possible");
    play_on(travel, session, 480);
}

/// A run with three branches, the second of which is active; the first has a name.
fn branched(desk: &Desk) -> (Session<Desk>, Travel) {
    let mut session = open(desk);
    lively(&mut session);
    let mut travel = board(&mut session);
    let root = travel.active();
    travel.rename(root, "the first");
    branch_off(&mut travel, &mut session, root, 1_000, Action::Crash { server: id(3) });
    let second = travel.active();
    branch_off(&mut travel, &mut session, second, 1_200, Action::Crash { server: id(2) });
    travel.activate(&mut session, second).expect("another branch");
    (session, travel)
}

/// All branches but the active one: name, place and digests of their ends.
fn others(travel: &Travel) -> Vec<(String, (Place, Digest, Digest))> {
    let others = travel.history().branches().filter(|branch| branch.id() != travel.active());
    others.map(|branch| (branch.name().to_owned(), digests(branch.head()))).collect()
}

/// The page is loaded anew.
fn reload(desk: &Desk) -> (Session<Desk>, Travel) {
    let mut session = open(&desk.survivor());
    let travel = board(&mut session);
    (session, travel)
}

#[test]
fn a_reload_brings_all_branches_back() {
    let desk = Desk::default();
    let (mut session, mut travel) = branched(&desk);
    travel.rename(travel.active(), "the second");
    assert!(travel.save_branches(&mut session));
    session.save();
    let before = others(&travel);
    assert_eq!(before.len(), 2);

    let (mut again, mut there) = reload(&desk);
    assert_eq!(again.how(), &OpenResult::Resumed);
    assert_eq!(others(&there), before);
    let active = there.active();
    assert_eq!(there.history().branch(active).map(|branch| branch.name()), Some("the second"));
    assert!(there.history().branches().all(|branch| there.is_saved(&again, branch.id())));

    // They go on from where they were, and have their whole past.
    let other = there.history().branches().find(|branch| branch.id() != active).map(|branch| branch.id());
    let other = other.expect("another branch");
    there.activate(&mut again, other).expect("it is not active");
    assert_eq!(digests(again.world()), before[0].1);
    play_on(&mut there, &mut again, 480);
    assert_replays(again.world());
    assert!(there.seek(&mut again, other, ReplayEnd::Time(Micros::from_millis(500))));
}

#[test]
fn nothing_is_written_unless_branches_have_changed() {
    let desk = Desk::default();
    let (mut session, mut travel) = branched(&desk);
    assert!(travel.save_branches(&mut session));
    session.save();
    let before = desk.changes();
    assert!(travel.save_branches(&mut session));
    assert!(travel.seek(&mut session, travel.active(), ReplayEnd::Time(Micros::from_millis(500))));
    assert!(travel.save_branches(&mut session));
    assert_eq!(desk.changes(), before);

    // Those that are deleted are gone from the storage, too, and so is the cell in the end.
    travel.to_head(&mut session);
    travel.rename(travel.active(), "");
    let all: Vec<BranchId> = travel.history().branches().map(|branch| branch.id()).collect();
    for branch in all {
        travel.delete(&mut session, branch);
        travel.save_branches(&mut session);
        assert_eq!(reload(&desk).1.history().branches().len(), travel.history().branches().len());
    }
    assert_eq!(desk.get(KEY), None);
}

#[test]
fn without_room_for_the_branches_the_run_is_saved_without_them() {
    let desk = Desk::default();
    let (mut session, mut travel) = branched(&desk);
    session.save();
    let free = desk.characters();
    desk.limit(Some(free + 100));
    assert!(!travel.save_branches(&mut session), "they do not fit");
    assert_eq!((desk.get(KEY), desk.characters()), (None, free));
    desk.limit(None);
    commit(&mut session, "set y 1");
    assert_eq!(session.keeping(), Keeping::Saved);
    assert_mirrored(&desk, "free", session.world());
    assert_eq!(others(&reload(&desk).1), []);

    // With the next change they are tried again.
    travel.rename(travel.history().root(), "once more");
    assert!(travel.save_branches(&mut session));
    assert_eq!(others(&reload(&desk).1), others(&travel));
}

/// No server's disk is full as long as there are branches to give up.
#[test]
fn the_branches_make_way_for_the_run() {
    let desk = Desk::default();
    let (mut session, mut travel) = branched(&desk);
    assert!(travel.save_branches(&mut session));
    session.save();
    desk.limit(Some(desk.characters() + 100));
    let large = "y".repeat(desk.get(KEY).expect("they are there").len() / 10);
    let leader = elect(&mut session);
    session.act(Action::Propose { server: leader, command: format!("set x {large}") }).expect("it leads");
    play(&mut session, 160);
    let acted = session.world().record().actions().iter();
    assert_eq!(acted.filter(|placed| matches!(placed.action, Action::FillDisk { .. })).count(), 0);
    assert_eq!((session.keeping(), desk.get(KEY)), (Keeping::Saved, None));
    assert!(!travel.save_branches(&mut session), "and that is told");
    assert_mirrored(&desk, "free", session.world());
}

/// Somebody edits a cell.
type Damage = fn(&str) -> String;

#[test]
fn a_damaged_cell_takes_nothing_from_the_run() {
    let desk = Desk::default();
    let (mut session, mut travel) = branched(&desk);
    assert!(travel.save_branches(&mut session));
    commit(&mut session, "set y 1");
    session.save();
    let whole = desk.get(KEY).expect("they are there").to_string();
    let damages: [(&str, Damage); 6] = [
        ("nothing", |_| String::new()),
        ("another text", |_| "{\"t\": 1}".into()),
        ("without its middle", |text| text[..text.len() / 3].to_owned() + &text[text.len() / 2..]),
        ("of another run", |text| text.replace("seed=7", "seed=8")),
        ("without an end", |text| text.replace('#', "#99999999999")),
        ("not possible", |text| text.replace("crash S3", "restart S3")),
    ];
    let (sound, _) = reload(&desk);
    for (what, damage) in damages {
        let damaged = desk.survivor();
        damaged.edit(KEY, damage);
        assert_ne!(damaged.get(KEY).as_deref(), Some(&*whole), "{what}");
        let (session, travel) = reload(&damaged);
        assert_eq!(session.how(), &OpenResult::Resumed, "{what}");
        assert_eq!(digests(session.world()), digests(sound.world()), "{what}");
        assert!(travel.history().branches().len() <= 3, "{what}");
    }
}

#[test]
fn a_tab_without_the_lock_writes_no_branches() {
    let desk = Desk::default();
    let (mut session, mine) = open_borrowed(&desk);
    lively(&mut session);
    let mut travel = board(&mut session);
    let root = travel.active();
    branch_off(&mut travel, &mut session, root, 1_000, Action::Crash { server: id(3) });
    let before = desk.cells().clone();
    mine.set(false);
    travel.save_branches(&mut session);
    assert_eq!(*desk.cells(), before);
}

#[test]
fn the_branches_are_a_part_of_the_stored_run() {
    let mut desk = Desk::default();
    let (mut session, mut travel) = branched(&desk);
    session.save();
    let size = |desk: &Desk| stored_runs(desk)[0].characters;
    let before = size(&desk);
    assert!(travel.save_branches(&mut session));
    let text = desk.get(KEY).expect("they are there");
    assert_eq!(size(&desk), before + KEY.len() + text.chars().count());
    drop(session);
    delete(&mut desk, &run("free")).expect("a storage that removes");
    assert_eq!((desk.get(KEY), stored_runs(&desk)), (None, Vec::new()));
}

/// What two branches have in common is made only once: a hundred that leave at the end cost next to nothing.
#[test]
fn branches_that_leave_late_come_back_soon() {
    let desk = Desk::default();
    let mut session = open(&desk);
    commit(&mut session, "set x 1");
    session.pass(Micros::from_millis(600_000));
    let mut travel = board(&mut session);
    let root = travel.active();
    for number in 0..100 {
        let late = session.now().0 / 1_000 - 100;
        assert!(travel.seek(&mut session, root, ReplayEnd::Time(Micros::from_millis(late))));
        let server = leader(session.world()).expect("nothing has happened to it");
        let command = format!("set x {number}");
        travel.act(&mut session, Action::Propose { server, command }).expect("it leads");
    }
    assert!(travel.save_branches(&mut session));
    session.save();

    let mut again = open(&desk.survivor());
    let events = again.world().events();
    let mut boarding = Boarding::begin(&again).expect("a setup");
    let mut slices = 0;
    let back = loop {
        slices += 1;
        if let Some(travel) = boarding.advance(&mut again, 2_000).expect("its own record") {
            break travel;
        }
    };
    assert_eq!(others(&back), others(&travel));
    let worlds = |travel: &Travel| -> Vec<World> {
        travel.history().branches().map(|branch| branch.head().clone()).collect()
    };
    assert_eq!(worlds(&back).len(), 101);
    assert!(slices * 2_000 < events * 20, "{slices} slices for {events} events a branch");
}
