use super::*;
use crate::kit::troubled::troubled;
use raftglass_sim::{Action, History, Progress, Setup, Source};

const BRANCH: BranchId = BranchId(1);

/// Ten seconds of trouble, seen by somebody who looks after every so many changes.
fn tracked(every: u32) -> (World, Track) {
    let (mut track, mut journal, mut changes) = (Track::default(), Journal::default(), 0_u32);
    let world = troubled(40, |world| {
        changes += 1;
        if changes.is_multiple_of(every) {
            journal.follow(Source { history: None, branch: BRANCH, head: world });
            track.listen(&journal, world);
        }
    });
    read(&mut track, &mut journal, Source { history: None, branch: BRANCH, head: &world });
    (world, track)
}

/// Reads what is not in memory, a little at a time.
fn read(track: &mut Track, journal: &mut Journal, source: Source<'_>) -> u32 {
    let mut slices = 0;
    journal.follow(source);
    track.listen(journal, source.head);
    while track.is_behind() {
        slices += 1;
        assert_ne!(journal.read(source, track.last_number() + 1, 100), Progress::Lost);
        track.listen(journal, source.head);
    }
    slices
}

/// Everything that is drawn.
fn all(track: &Track) -> (Vec<Mark>, String) {
    let marks = Kind::ALL.iter().flat_map(|kind| track.marks(*kind).to_vec()).collect();
    (marks, format!("{:?} {:?}", track.spans(), track.role_history()))
}

#[test]
fn it_holds_what_happened() {
    let (world, track) = tracked(1);
    let count = |kind| track.marks(kind).iter().map(|mark| mark.count).sum::<u32>();
    assert!(count(Kind::Election) >= 5, "{}", count(Kind::Election));
    assert_eq!((count(Kind::Crash), count(Kind::Restart)), (5, 5));
    assert!(count(Kind::Commit) >= 15, "{}", count(Kind::Commit));
    assert_eq!(track.spans().term(), views::latest_term(&world));
    // The one elected last still leads, and before each election there was nobody.
    let spans = track.spans().all();
    assert!(spans.last().is_some_and(|span| span.led));
    assert!(spans.windows(2).all(|pair| !(pair[0].led && pair[1].led)));
    assert!(spans.iter().filter(|span| span.led).all(|span| span.term > Term::ZERO));
    let crash = track.marks(Kind::Crash)[0];
    assert_eq!(crash.place.at, Micros::from_millis(1_000));
}

#[test]
fn who_looks_seldom_or_late_sees_the_same() {
    let (world, often) = tracked(1);
    for every in [20, 1_000, 3_000] {
        assert_eq!(all(&tracked(every).1), all(&often), "every {every}");
    }
    let (mut track, mut journal) = (Track::default(), Journal::default());
    let slices = read(&mut track, &mut journal, Source { history: None, branch: BRANCH, head: &world });
    assert!(slices > 5, "{slices} slices");
    assert_eq!(all(&track), all(&often));
}

#[test]
fn of_a_run_that_cannot_be_made_again_it_has_what_is() {
    let (world, often) = tracked(1);
    let (mut track, mut journal) = (Track::default(), Journal::default());
    let history = History::new(&world);
    let source = Source { history: Some(&history), branch: history.root(), head: &world };
    journal.follow(source);
    track.listen(&journal, &world);
    assert!(track.is_behind());
    assert_eq!(journal.read(source, track.last_number() + 1, 100), Progress::Lost);
    track.listen(&journal, &world);
    assert!(!track.is_behind());
    assert_eq!(track.spans().term(), often.spans().term());
    assert_eq!(track.role_history().leader(world.now()), often.role_history().leader(world.now()));
}

#[test]
fn the_way_to_a_mark_ends_there() {
    let (world, track) = tracked(1);
    let mut history = History::new(&World::new(world.setup().clone()).expect("a world"));
    history.set_head(&world);
    for kind in [Kind::Election, Kind::Crash, Kind::Restart] {
        for mark in track.marks(kind) {
            let mut replay = history.seek(history.root(), mark.until(world.record())).expect("a branch");
            while !replay.advance(10_000).expect("it can be replayed") {}
            let there = replay.into_world();
            assert_eq!(Place::of(&there), mark.place, "{mark:?}");
            let last = there.recent().back().expect("something happened");
            assert_eq!(last.event, mark.place.events);
        }
    }
}

#[test]
fn a_branch_shares_what_was_before_it_and_hears_the_rest_itself() {
    let mut world = World::new(Setup::new(5, 5)).expect("a world");
    let (mut tracks, mut journal, mut history) =
        (Tracks::default(), Journal::default(), History::new(&world));
    let mut run = |world: &mut World, history: &History, tracks: &mut Tracks, millis: u64| {
        let end = world.now().plus(Micros::from_millis(millis));
        let mut refresh = |world: &World| {
            let source = Source { history: Some(history), branch: history.active(), head: world };
            journal.follow(source);
            tracks.refresh(source.branch, &journal, world);
        };
        while world.next_event_at().is_some_and(|at| at <= end) {
            world.step();
            refresh(world);
        }
        world.advance_to(end);
        refresh(world);
    };
    let crash = |world: &mut World, number: u8| {
        let server = ServerId::new(number).expect("a server");
        world.act(Action::Crash { server }).expect("it runs");
    };
    run(&mut world, &history, &mut tracks, 1_000);
    let mut other = world.clone();
    crash(&mut world, 1);
    run(&mut world, &history, &mut tracks, 2_000);
    history.set_head(&world);
    let root = history.root();
    crash(&mut other, 2);
    let branch = history.fork(&other);
    let (_, leaves) = history.branch(branch).and_then(|branch| branch.parent()).expect("it has left one");
    let until = ReplayEnd::Steps { events: leaves.events - 1, actions: usize::MAX };
    let mut before = history.seek(root, until).expect("a branch");
    while !before.advance(u64::MAX).expect("it can be replayed") {}
    tracks.branch_off(root, leaves, before.world().happening_count(), branch);
    run(&mut other, &history, &mut tracks, 700);
    let track = tracks.of(branch).expect("it is known");
    let mut expected = Track::default();
    read(&mut expected, &mut Journal::default(), Source { history: None, branch, head: &other });
    assert_eq!(all(track).0, all(&expected).0);
    assert_eq!(track.spans().all(), expected.spans().all());
    assert_eq!(track.marks(Kind::Crash)[0].about, MarkTarget::Server(ServerId::new(2).expect("S2")));
    tracks.keep(|_| false);
    assert!(tracks.of(branch).is_none());
}
