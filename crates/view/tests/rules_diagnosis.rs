//! Tests that *Write the rules* marks only a line that causes the failure.

use raftglass_script::script::{self, Script};
use raftglass_script::search::{Breach, Goal, Search, SearchProgress, SearchRequest};
use raftglass_sim::Generator;
use raftglass_text::panels::rules::RULES;
use raftglass_view::panels::rules::diagnosis::Diagnosis;
use raftglass_view::panels::rules::figure::Figure;

const TIMING_RULES: [&str; 2] = ["randomize-timeout", "rearm-only-as-stated"];

fn parse(text: &str) -> Script {
    Script::parse(text).expect("a script")
}

/// Returns the figure in which `choice` selects each line, from the rule's index and its number of lines.
fn figure(mut choice: impl FnMut(usize, usize) -> usize) -> Figure {
    let mut figure = Figure::EMPTY;
    for (index, rule) in RULES.iter().enumerate() {
        figure.choose(index, choice(index, rule.wrong.len() + 1));
    }
    figure
}

/// Searches as the page does with one worker.
fn diagnose(figure: &Figure) -> Script {
    let setup = parse(&format!("raftglass servers=3 noop=off {}", figure.settings().join(" "))).setup();
    let mut diagnosis = Diagnosis::new(setup.clone(), 1);
    let mut next = Some(setup);
    while let Some(setup) = next.take() {
        let request = SearchRequest::whole(Goal::Breach(setup), Search::DEFAULT_RUNS);
        request.begin().expect("a cluster").finish(|report| next = diagnosis.update(0, &report));
    }
    diagnosis.found().expect("a failing run").clone()
}

#[track_caller]
fn assert_marks_a_cause(mut figure: Figure) {
    let found = diagnose(&figure);
    figure.broken_by(&found.setup());
    let marked: Vec<usize> = figure.first_cause().into_iter().collect();
    let [index] = marked[..] else { panic!("marked {marked:?} for\n{found}") };
    let is_safety = Breach::expected_by(&found) != Breach::NoLeader;
    assert!(!(is_safety && TIMING_RULES.contains(&RULES[index].setting)), "{found}");
    assert!(script::run(&found).is_ok(), "the failure does not occur in\n{found}");

    let line = figure.setting(index).expect("a wrong line");
    let corrected = parse(&found.to_string().replace(&line, ""));
    assert!(!corrected.setup().rules.modified(), "{line} is not the only wrong line of\n{found}");
    assert!(script::run(&corrected).is_err(), "the failure remains in\n{corrected}");
}

#[test]
fn first_option_everywhere_blames_no_timer() {
    // The page rotates the options by the rule's index.
    assert_marks_a_cause(figure(|index, lines| index % lines));
}

#[test]
fn random_figures_blame_one_cause() {
    let mut rng = Generator::new(1, b"figure", 0);
    for _ in 0..6 {
        // Without the first rule, every search ends at once without a leader.
        let choice = |index, lines| if index == 0 { 0 } else { rng.below(lines as u64) as usize };
        assert_marks_a_cause(figure(choice));
    }
}

#[test]
fn no_line_is_marked_if_none_fails_alone_in_the_same_way() {
    let both = parse(
        "raftglass rearm-only-as-stated=off match-index-from-sent=off\nexpect violated LeaderCompleteness",
    );
    let leaderless = parse("raftglass rearm-only-as-stated=off\nexpect no leader");
    let mut diagnosis = Diagnosis::new(both.setup(), 1);
    assert!(diagnosis.update(0, &SearchProgress::Found(1, both.clone())).is_some());
    assert!(diagnosis.update(0, &SearchProgress::InVain(10)).is_some());
    assert_eq!((diagnosis.is_finished(), diagnosis.found()), (false, None));
    assert_eq!(diagnosis.update(0, &SearchProgress::Found(100, leaderless)), None);
    assert_eq!((diagnosis.runs(), diagnosis.found()), (111, Some(&both)));

    let mut figure = Figure::of(&both.setup());
    figure.broken_by(&both.setup());
    assert_eq!(figure.first_cause(), None);
}
