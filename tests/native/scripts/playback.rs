//! Tests that playing a script frame by frame or in slices gives the same run as executing it at once.

use super::golden::{parse, scripts};
use raftglass::run::{MemoryOnlyReason, Session};
use raftglass::script::{self, DrivenCluster, PlayerState, Script, ScriptPlayer, WhyFailed};
use raftglass::sim::{Invariant, Micros, World};
use raftglass::store::KeyValues;
use std::path::Path;

fn script(text: &str) -> Script {
    Script::parse(text).unwrap_or_else(|errors| panic!("{errors:?}"))
}

fn shipped(name: &str) -> Script {
    parse(&Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/scripts").join(name)).1
}

fn session(script: &Script) -> Session<KeyValues> {
    Session::in_memory(script.setup(), MemoryOnlyReason::Asked).expect("a set-up that fits")
}

/// Plays a script to its end in frames of `frame` virtual time, without pausing at notes.
fn watch(performance: &mut ScriptPlayer, world: &mut World, frame: Micros) {
    let mut until = frame;
    while !performance.is_over() {
        performance.resume();
        if !performance.watch(until, world) && *performance.state() == PlayerState::Running {
            assert_eq!(world.now(), until.max(world.now()), "a frame was cut short");
            until = world.now().max(until).plus(frame);
        }
    }
}

#[test]
fn run_is_independent_of_frame_length() {
    for (number, path) in scripts().iter().enumerate() {
        let (_, script) = parse(path);
        let expected = script::run(&script).expect("it comes to its end").digest();
        let frame = Micros([700, 16_667, 333_333][number % 3]);
        let mut world = script.world().expect("a set-up that fits");
        let mut performance = ScriptPlayer::new(&script);
        watch(&mut performance, &mut world, frame);
        assert_eq!(*performance.state(), PlayerState::Done, "{}", path.display());
        assert_eq!(world.digest(), expected, "{}", path.display());
        let (met, all) = performance.expectations();
        assert!(met == all && all >= 3, "{}: {met} of {all}", path.display());

        let mut world = script.world().expect("a set-up that fits");
        let mut performance = ScriptPlayer::new(&script);
        while performance.run(7, &mut world) {}
        assert_eq!(world.digest(), expected, "{} in slices", path.display());
    }
}

#[test]
fn playback_stops_at_each_line_before_executing_it() {
    let script = script("raftglass servers=3\n\ncrash S1\nwait 1ms\nrestart S1\n");
    let mut world = script.world().unwrap();
    let mut performance = ScriptPlayer::new(&script);
    let mut seen = Vec::new();
    for millis in 1..10 {
        while performance.watch(Micros::from_millis(millis), &mut world) {
            seen.push((performance.line(), world.record().actions().len(), world.now()));
        }
    }
    let after = Micros::from_millis(1);
    assert_eq!(seen, [(2, 0, Micros::ZERO), (3, 1, Micros::ZERO), (4, 1, after)]);
    assert_eq!(
        (performance.state(), world.now()),
        (&PlayerState::Done, after),
        "a watched run waits at its end"
    );
}

#[test]
fn playback_pauses_at_notes_and_questions() {
    let script = script("> One\n> paragraph.\n\n> Another.\n? Who?\n+ S1\n- S2\nwait 1ms\n");
    let mut world = script.world().unwrap();
    let mut performance = ScriptPlayer::new(&script);
    let mut seen = Vec::new();
    while !performance.is_over() {
        performance.watch(Micros::from_millis(5), &mut world);
        performance.watch(Micros::from_millis(5), &mut world);
        seen.push(performance.state().clone());
        performance.resume();
    }
    let asks = PlayerState::AtQuestion { question: 4, answers: 5..7 };
    assert_eq!(seen, [PlayerState::AtNote(0..2), PlayerState::AtNote(3..4), asks, PlayerState::Done]);
}

#[test]
fn failure_reports_its_line_and_counts_earlier_expectations() {
    let script =
        script("expect no leader\nexpect S1 follower\ncrash S1\nexpect S1 term 3\nexpect S2 follower\n");
    let mut world = script.world().unwrap();
    let mut performance = ScriptPlayer::new(&script);
    assert!(!performance.run(1000, &mut world));
    let PlayerState::Failed(failure) = performance.state() else { panic!("{:?}", performance.state()) };
    assert_eq!((failure.line, performance.line()), (4, 3));
    assert!(matches!(failure.why, WhyFailed::Unmet { .. }));
    assert_eq!(performance.expectations(), (2, 4));
    performance.resume();
    assert!(performance.is_over() && !performance.run(1000, &mut world), "it is over");
}

#[test]
fn violation_pauses_playback_until_resumed() {
    let script = shipped("figure_8_without_its_rule.raft");
    let mut session = session(&script);
    let mut performance = ScriptPlayer::new(&script);
    let mut kinds = Vec::new();
    while !performance.is_over() {
        if performance.run(50, &mut session) {
            continue;
        }
        if *performance.state() == PlayerState::AtViolation {
            let newest = session.world().violations().last().expect("one");
            assert_eq!((newest.event, newest.at), (session.world().events(), session.now()), "{newest:?}");
            kinds.push(newest.invariant);
            assert!(!performance.run(50, &mut session), "playback stays paused");
            session.ignore_past_violations();
            performance.resume();
        }
    }
    assert_eq!(*performance.state(), PlayerState::Done, "playback resumes after each violation");
    assert_eq!(kinds.first(), Some(&Invariant::CommitOwnTerm));
    assert!(kinds.contains(&Invariant::LeaderCompleteness), "{kinds:?}");
    assert_eq!(session.world().digest(), script::run(&script).unwrap().digest());
}

#[test]
fn figure_8_with_its_rule_plays_without_pausing() {
    let script = shipped("figure_8.raft");
    let mut session = session(&script);
    let mut performance = ScriptPlayer::new(&script);
    while performance.run(1000, &mut session) {}
    assert_eq!(*performance.state(), PlayerState::Done);
    assert!(!session.must_pause());
}
