//! Each story that the bar can start says its point, ends, and does so in time.

use super::oracle::parse;
use super::playing::{FRAME_MS, Playing, reading_ms, side, working_leader};
use super::shown_values::ShownValues;
use crate::stage::quick_actions::{QuickActions, next_client, next_command};
use crate::stage::reason::tests::world;
use raftglass_sim::{Action, Micros, Setup, World};

const SEEDS: u64 = 12;

/// Virtual time within which every story ends.
const STORY_TIME: Micros = Micros::from_millis(1_500);

const WRITE: [&str; 2] = ["x=# as entry #", "S# commits entry #: a majority has it."];
const ELECTION: [&str; 2] = ["S# times out, and asks for votes in term #.", "S# is leader of term #"];
const BOOT: &str = "S# restarts with term, vote and log from disk";
const REPLAY: &str = "S# learns from S# what is committed";
const CAUGHT_UP: &str = "S# has caught up. x is now # there.";

/// Returns the action of a button.
type Button = fn(&World) -> Action;

fn send(world: &World) -> Action {
    Action::AskAny { client: next_client(world), command: next_command(world) }
}

fn propose(world: &World) -> Action {
    Action::Propose { server: working_leader(world).expect("a leader").id(), command: "set x 99".into() }
}

fn crash(world: &World) -> Action {
    Action::Crash { server: QuickActions::of(world).leader.expect("a leader") }
}

fn crash_follower(world: &World) -> Action {
    let leader = QuickActions::of(world).leader;
    Action::Crash { server: world.members().iter().find(|id| Some(*id) != leader).expect("a follower") }
}

fn restart(world: &World) -> Action {
    Action::Restart { server: QuickActions::of(world).stopped.expect("a stopped server") }
}

fn partition(world: &World) -> Action {
    QuickActions::of(world).partition.expect("a partition")
}

fn heal(_: &World) -> Action {
    Action::HealAll
}

fn reload(_: &World) -> Action {
    Action::ReloadAll
}

/// Returns five servers after the given groups of buttons, each of which is followed by a wait.
fn after(groups: &[&[Button]]) -> impl Fn(u64) -> World {
    move |seed| {
        let mut world = World::new(Setup::new(seed, 5)).expect("a world");
        world.advance_to(Micros::from_millis(600));
        for buttons in groups {
            for button in *buttons {
                world.act(button(&world)).expect("it is accepted");
            }
            world.advance_to(world.now().plus(STORY_TIME));
        }
        world
    }
}

/// Returns whether all clients have their answers, and the leader's side has applied its whole log.
fn is_settled(world: &World) -> bool {
    let Some(leader) = working_leader(world) else { return false };
    let side = side(world, leader.id());
    world.journeys().all(|journey| journey.end.is_some())
        && side.iter().all(|raft| raft.last_applied() == leader.log().last_index())
}

/// Presses `buttons`, and checks that the `points` are told in order, each for long enough to be read, and that the
/// last one stays. Returns the median and the maximum of the playback seconds until the story has ended.
fn check(start: impl Fn(u64) -> World, buttons: &[Button], points: &[&str]) -> [f64; 2] {
    let mut seconds = Vec::new();
    for seed in 1..=SEEDS {
        let mut playing = Playing::of(start(seed));
        let mut values = ShownValues::default();
        playing.narrator.hurry();
        for button in buttons {
            playing.act(button(&playing.world));
        }
        let mut unsettled_at = playing.world.now();
        let mut answered_ms: f64 = 0.0;
        while playing.world.now().since(unsettled_at) < Micros::from_millis(100) {
            assert!(playing.real_ms < 90_000.0, "seed {seed}: {:#?}", playing.sentences);
            if !is_settled(&playing.world) {
                unsettled_at = playing.world.now();
            }
            if playing.world.journeys().any(|journey| journey.end.is_none()) {
                answered_ms = playing.real_ms;
            }
            playing.frame();
            values.check(&playing);
        }
        let (_, last_sentence_ms) = playing.sentences.last().expect("a sentence");
        seconds.push(answered_ms.max(*last_sentence_ms) / 1_000.0);
        assert_points(&playing.sentences, points);
    }
    seconds.sort_by(f64::total_cmp);
    [seconds[seconds.len() / 2], seconds[seconds.len() - 1]]
}

fn assert_points(sentences: &[(String, f64)], points: &[&str]) {
    let says = |sentence: &str, point: &str| parse(sentence).0.contains(point);
    let (ending, points) = points.split_last().expect("an ending");
    let is_read = |pair: &&[(String, f64)]| pair[1].1 - pair[0].1 + FRAME_MS >= reading_ms(&pair[0].0);
    let mut read = sentences.windows(2).filter(is_read);
    for point in points {
        assert!(read.any(|pair| says(&pair[0].0, point)), "no “{point}” in {sentences:?}");
    }
    assert!(sentences.last().is_some_and(|(last, _)| says(last, ending)), "no ending in {sentences:?}");
}

#[track_caller]
fn assert_within(seconds: [f64; 2], [median, max]: [f64; 2]) {
    assert!(seconds[0] <= median && seconds[1] <= max, "median and maximum: {seconds:?}");
}

#[test]
fn a_write_ends_with_its_commit() {
    assert_within(check(after(&[]), &[send], &WRITE), [6.5, 7.8]);
}

#[test]
fn a_crash_ends_with_a_new_leader() {
    check(after(&[&[send]]), &[crash], &["S# crashes", ELECTION[0], ELECTION[1]]);
}

#[test]
fn a_write_after_a_crash_is_committed_by_the_new_leader() {
    assert_within(check(after(&[]), &[crash, send], &[ELECTION, WRITE].concat()), [16.7, 21.6]);
}

#[test]
fn a_partition_ends_with_two_leaders() {
    check(after(&[]), &[partition], &["is partitioned", ELECTION[0], "S# now leads the majority"]);
}

#[test]
fn a_write_in_a_partition_says_why_the_old_leader_cannot_commit() {
    let points =
        ["S# cannot commit x=#: it reaches only # of # servers.", "S# now leads the majority", WRITE[1]];
    assert_within(check(after(&[]), &[partition, send], &points), [19.0, 23.9]);
}

#[test]
fn a_split_vote_is_named_and_ends_with_a_leader() {
    for (fault, ending) in [("crash S1\ncrash S2", ELECTION[1]), ("partition S1 S2", "leads the majority")] {
        for seed in 1..=SEEDS {
            let script = format!("seed={seed}\nelect S1\nwait 99ms\n{fault}\ntimeout S3\ntimeout S4");
            let mut playing = Playing::of(world(&script));
            // Playback hurries while a client waits.
            if seed % 2 == 0 {
                playing.act(send(&playing.world));
            }
            let status = "Split vote: no candidate has 3 of 5 votes";
            let mut named_ms = 0.0;
            while !parse(&playing.sentence()).0.contains(ending) {
                assert!(playing.real_ms < 90_000.0, "seed {seed}: {:#?}", playing.sentences);
                playing.frame();
                if playing.narrator.status().is_some_and(|shown| shown.text() == status) {
                    assert!(working_leader(&playing.world).is_none());
                    named_ms += FRAME_MS;
                }
            }
            assert!(named_ms + FRAME_MS >= reading_ms(status), "seed {seed}, {fault}: {named_ms} ms");
        }
    }
}

#[test]
fn a_stuck_cluster_says_why_once_unless_a_question_is_open() {
    for (lines, cause) in [
        ("partition S1 S2\ncrash S3", "no majority is connected"),
        ("pause S1\npause S2\npause S3", "Resume a server"),
        ("cut followers leader", "S1 gets too few replies"),
        ("propose S1 \"set x 1\"\nwait until all last 1\ncrash S1", "cannot commit entry 1"),
    ] {
        for (paced, hides_causes) in [(true, false), (false, false), (true, true)] {
            let mut playing = Playing::of(world(&format!("noop=off\nelect S1\nwait 99ms\n{lines}")));
            playing.narrator.paced = paced;
            playing.narrator.hides_causes = hides_causes;
            while playing.real_ms < 60_000.0 {
                playing.frame();
            }
            let told = &playing.sentences;
            let first = told.iter().position(|(sentence, _)| sentence.contains(cause));
            // The leader's own decision is an event, and no conclusion of the observer.
            let is_told = !hides_causes || cause.contains("entry");
            assert_eq!(first, is_told.then(|| told.len() - 1), "{lines}: {told:#?}");
            assert_eq!(playing.status(), "");
        }
    }
}

#[test]
fn a_read_says_its_value() {
    for (read, answer) in [
        ("ask-read c1 \"x\"", "x is 5"),
        ("read S1 \"x\"", "x is 5"),
        ("ask-read c1 \"y\"", "y has no value"),
    ] {
        let mut playing =
            Playing::of(world(&format!("seed=1\nelect S1\npropose S1 \"set x 5\"\nwait 99ms\n{read}")));
        playing.until(|world| world.now().0 > 300_000);
        assert!(
            playing.sentence().starts_with(&format!("S1 answers that {answer}")),
            "{}",
            playing.sentence()
        );
    }
}

#[test]
fn a_healing_ends_when_the_logs_agree() {
    let points = ["is healed", "deletes", "have the same log"];
    assert_within(check(after(&[&[partition, send]]), &[heal], &points), [8.9, 11.5]);
}

#[test]
fn a_healing_without_a_conflict_has_the_same_ending() {
    check(after(&[&[partition]]), &[heal], &["is healed", "steps down", "have the same log"]);
}

#[test]
fn a_restarted_leader_replays_its_disk_and_then_gets_what_it_missed() {
    let points = [BOOT, REPLAY, "S# has sent S# the missing", CAUGHT_UP];
    assert_within(check(after(&[&[send], &[crash, send]]), &[restart], &points), [13.4, 16.4]);
}

#[test]
fn a_restarted_follower_gets_what_it_missed_before_it_applies_anything() {
    let points = [BOOT, "S# has sent S# the missing", REPLAY, CAUGHT_UP];
    check(after(&[&[send], &[crash_follower, send]]), &[restart], &points);
}

#[test]
fn a_restarted_leader_deletes_its_uncommitted_entry_after_the_replay() {
    let start = |seed| {
        world(&format!(
            "seed={seed}\nelect S1\npropose S1 \"set x 1\"\nwait 99ms\npartition S1\npropose S1 \"set x 9\"\n\
             wait 20ms\ncrash S1\nheal-all\nelect S2\npropose S2 \"set x 2\"\nwait 200ms"
        ))
    };
    check(start, &[restart], &[BOOT, REPLAY, "deletes", CAUGHT_UP]);
}

#[test]
fn a_reload_ends_with_the_value() {
    let points = ["Power cut", "from disk", "a new leader", "replays its log", "x is # again on S#"];
    assert_within(check(after(&[&[send]]), &[reload], &points), [12.9, 12.9]);
}

#[test]
fn a_reload_during_a_write_says_that_its_outcome_is_unknown() {
    for write in [send, propose] {
        check(after(&[&[send]]), &[write, reload], &["outcome is unknown", "replays its log", "x is "]);
    }
}
