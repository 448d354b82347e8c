//! Tests of the time view's words, and of the moments that it draws.

use super::super::{Figure, Story};
use super::server;
use crate::share::storyboard::steps;
use raftglass_script::script::{LineWarning, Script, run};
use raftglass_sim::{Action, Micros};

const WHO_VOTES: &str = include_str!("../../../../../../tests/released/scripts/20-time-view.raft");

const NEW_LEADER: &str = "raftglass servers=3 seed=1874 noop=off latency=10..10ms disk=0..0ms election-timeout=50..90ms heartbeat=30ms
    show diagram\nelect S1\nwait 20ms\npropose S1 \"<b>\"\n? Who leads in the end?\nwait 2010ms\ncrash S1\nwait 300ms\n> The end.";

fn parse(text: &str) -> Script {
    Script::parse(text).expect("a script")
}

fn figure(text: &str, step: usize) -> Figure {
    let script = parse(text);
    let (world, scene) = steps::at(&script, step, u64::MAX).expect("a step");
    Figure::new(&Story::of(&script.lines).expect("a story"), &world, &scene).expect("a figure")
}

/// Returns the texts of a figure, with those of one element joined.
fn words(figure: &Figure, width: f64) -> Vec<String> {
    let svg = figure.draw(width, 520.0).svg();
    let texts = svg.split("<text ").skip(1).filter_map(|rest| rest.split("</text>").next());
    texts.map(|text| text.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect()).collect()
}

#[track_caller]
fn assert_has(words: &[String], expected: &[&str]) {
    assert!(expected.iter().all(|word| words.iter().any(|found| found == word)), "{expected:?} in {words:?}");
}

#[test]
fn a_question_has_its_timers_and_delays_at_any_width() {
    let question = figure(WHO_VOTES, 1);
    for width in [390.0, 1_280.0] {
        assert_has(&words(&question, width), &["30 ms", "100 ms", "45 ms", "55", "30", "15", "others: 10"]);
    }
    assert_has(
        question.description(),
        &["S4's timer expires in 45 ms.", "A message between S3 and S4 takes 15 ms."],
    );
}

#[test]
fn the_answer_has_votes_reasons_and_the_delays_of_the_shown_messages() {
    let answer = figure(WHO_VOTES, 2);
    assert_has(&words(&answer, 1_280.0), &["votes S4", "no: voted S4", "55 ms", "15 ms", "term 1: election"]);
    assert!(
        answer.description().iter().any(|sentence| sentence.starts_with("60 ms: S3 votes for S4")),
        "{:?}",
        answer.description()
    );
}

#[test]
fn a_fold_and_the_numbers_beyond_it_appear_only_once_it_has_begun() {
    let is_late =
        |word: &String| word.ends_with(" s") || word.parse().is_ok_and(|millis: u64| millis > 1_000);
    let [question, end] = [1, 2].map(|step| words(&figure(NEW_LEADER, step), 1_280.0));
    assert!(
        !question.iter().any(is_late) && end.iter().filter(|word| is_late(word)).count() > 2,
        "{question:?}, {end:?}"
    );
    assert_has(&end, &["1.9 s", "&lt;b&gt;", "crashes"]);
}

#[test]
fn a_run_that_leaves_its_script_has_no_figure() {
    let script = parse(WHO_VOTES);
    let (story, end) = (Story::of(&script.lines).expect("a story"), run(&script).expect("a run"));
    let (mut acted, mut later) = (steps::at(&script, 1, u64::MAX).expect("a step").0, end.clone());
    acted.act(Action::Crash { server: server(2) }).expect("S2 runs");
    later.advance_to(end.now().plus(Micros(1)));
    assert_eq!([&end, &acted, &later].map(|world| story.contains(world)), [true, false, false]);
}

#[test]
fn the_warning_about_a_long_script_is_given_exactly_if_it_keeps_the_ring() {
    for (seconds, is_long) in [(1, false), (60, true)] {
        let script = parse(&format!("show diagram\nwait {seconds}s"));
        assert_eq!(Story::of(&script.lines).is_none(), is_long);
        assert_eq!(script.line_warnings(u64::MAX) == [(0, LineWarning::LongDiagram)], is_long);
    }
}
