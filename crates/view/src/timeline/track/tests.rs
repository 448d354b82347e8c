use super::*;
use crate::common::test_fixture::run_with_faults;
use raftglass_script::script::{self, Script};
use raftglass_sim::{Action, History, Progress, Setup, Source};

const BRANCH: BranchId = BranchId(1);

/// Simulates ten seconds with faults, updating a track (the timeline's summary) after each `every` changes.
fn tracked(every: u32) -> (World, Track) {
    let (mut track, mut journal, mut changes) = (Track::default(), Journal::default(), 0_u32);
    let world = run_with_faults(40, |world| {
        changes += 1;
        if changes.is_multiple_of(every) {
            journal.follow(Source { history: None, branch: BRANCH, head: world });
            track.listen(&journal, world);
        }
    });
    catch_up(&mut track, &mut journal, Source { history: None, branch: BRANCH, head: &world });
    (world, track)
}

/// Brings the track up to date by replaying in small slices, and returns their number.
fn catch_up(track: &mut Track, journal: &mut Journal, source: Source<'_>) -> u32 {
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

/// Returns all drawn contents of a track, for comparison.
fn contents(track: &Track) -> (Vec<Mark>, String) {
    let marks = TimelineKind::ALL.iter().flat_map(|kind| track.marks(*kind).to_vec()).collect();
    (marks, format!("{:?} {:?}", track.spans(), track.role_history()))
}

#[test]
fn track_summarizes_the_run() {
    let (world, track) = tracked(1);
    let count = |kind| track.marks(kind).iter().map(|mark| mark.count).sum::<u32>();
    assert!(count(TimelineKind::Election) >= 5, "{}", count(TimelineKind::Election));
    assert_eq!((count(TimelineKind::Crash), count(TimelineKind::Restart)), (5, 5));
    assert!(count(TimelineKind::Commit) >= 15, "{}", count(TimelineKind::Commit));
    assert_eq!(track.spans().term(), views::latest_term(&world));
    // The last elected leader still leads, and a leaderless span precedes each election.
    let spans = track.spans().all();
    assert!(spans.last().is_some_and(|span| span.led));
    assert!(spans.windows(2).all(|pair| !(pair[0].led && pair[1].led)));
    assert!(spans.iter().filter(|span| span.led).all(|span| span.term > Term::ZERO));
    let crash = track.marks(TimelineKind::Crash)[0];
    assert_eq!(crash.place.at, Micros::from_millis(1_000));
}

#[test]
fn track_is_independent_of_update_frequency() {
    let (world, reference) = tracked(1);
    for every in [20, 1_000, 3_000] {
        assert_eq!(contents(&tracked(every).1), contents(&reference), "every {every}");
    }
    let (mut track, mut journal) = (Track::default(), Journal::default());
    let slices = catch_up(&mut track, &mut journal, Source { history: None, branch: BRANCH, head: &world });
    assert!(slices > 5, "{slices} slices");
    assert_eq!(contents(&track), contents(&reference));
}

#[test]
fn uses_current_state_if_replay_is_impossible() {
    let (world, reference) = tracked(1);
    let (mut track, mut journal) = (Track::default(), Journal::default());
    let history = History::new(&world);
    let source = Source { history: Some(&history), branch: history.root(), head: &world };
    journal.follow(source);
    track.listen(&journal, &world);
    assert!(track.is_behind());
    assert_eq!(journal.read(source, track.last_number() + 1, 100), Progress::Lost);
    track.listen(&journal, &world);
    assert!(!track.is_behind());
    assert_eq!(track.spans().term(), reference.spans().term());
    assert_eq!(track.role_history().leader(world.now()), reference.role_history().leader(world.now()));
}

#[test]
fn replay_to_a_mark_stops_at_it() {
    let (world, track) = tracked(1);
    let mut history = History::new(&World::new(world.setup().clone()).expect("a world"));
    history.set_head(&world);
    for kind in [TimelineKind::Election, TimelineKind::Crash, TimelineKind::Restart] {
        for mark in track.marks(kind) {
            let mut replay = history.seek(history.root(), mark.until(world.record())).expect("a branch");
            while !replay.advance(10_000).expect("it can be replayed") {}
            let replayed = replay.into_world();
            assert_eq!(Place::of(&replayed), mark.place, "{mark:?}");
            let last = replayed.recent().back().expect("something happened");
            assert_eq!(last.event, mark.place.events);
        }
    }
}

#[test]
fn branch_shares_the_prefix_and_tracks_the_rest() {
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
    let (_, fork) =
        history.branch(branch).and_then(|branch| branch.parent()).expect("the branch has a parent");
    let until = ReplayEnd::Steps { events: fork.events - 1, actions: usize::MAX };
    let mut before = history.seek(root, until).expect("a branch");
    while !before.advance(u64::MAX).expect("it can be replayed") {}
    tracks.branch_off(root, fork, Some(before.world()), branch);
    run(&mut other, &history, &mut tracks, 700);
    let track = tracks.of(branch).expect("it is known");
    let mut expected = Track::default();
    catch_up(&mut expected, &mut Journal::default(), Source { history: None, branch, head: &other });
    assert_eq!(contents(track).0, contents(&expected).0);
    assert_eq!(track.spans().all(), expected.spans().all());
    assert_eq!(track.marks(TimelineKind::Crash)[0].about, MarkTarget::Server(ServerId::new(2).expect("S2")));
    tracks.keep(|_| false);
    assert!(tracks.of(branch).is_none());
}

#[test]
fn the_band_follows_the_leader_that_can_commit() {
    let spans = |faults: &str| {
        let script =
            Script::parse(&format!("raftglass servers=3\nelect S1\nwait 99ms\n{faults}")).expect("a script");
        let (head, mut track) = (script::run(&script).expect("a run"), Track::default());
        catch_up(
            &mut track,
            &mut Journal::default(),
            Source { history: None, branch: BranchId(1), head: &head },
        );
        track
            .spans()
            .all()
            .iter()
            .skip_while(|span| !span.led)
            .map(|span| (span.term.0, span.led))
            .collect::<Vec<_>>()
    };
    assert_eq!(spans("disconnect S3\nwait 1s"), [(1, true)]);
    assert_eq!(spans("crash S2\ncrash S3\nwait 1s\nrestart S2\nwait 1s"), [(1, true), (1, false), (1, true)]);
    assert_eq!(
        spans("partition S1\nelect S2\nheal-all\nwait 1s"),
        [(1, true), (1, false), (2, false), (2, true)]
    );
}
