//! Tests the built-in lessons and challenges as their author would see them.

use super::lessons::translated;
use raftglass_text::learn::challenges::CHALLENGES;
use raftglass_text::learn::lessons::LESSONS;
use raftglass_text::share::storyboard::located_doubt;
use raftglass_view::share::storyboard::{Form, storyboard};

#[test]
fn no_key_gets_a_warning_and_each_is_the_one_that_is_graded() {
    let lessons = LESSONS.iter().map(|lesson| ("lessons", lesson.name));
    let mut warnings = Vec::new();
    for (folder, name) in lessons.chain(CHALLENGES.iter().map(|card| ("challenges", card.name))) {
        for script in translated(folder, name) {
            let review = script.review(100_000);
            assert_eq!(review.failure, None, "{name}");
            warnings
                .extend(review.keys.iter().filter_map(located_doubt).map(|text| format!("{name}: {text}")));
            let shown = review.keys.iter().map(|key| key.answers.iter().map(|answer| answer.right).collect());
            let graded = script.questions().expect("it runs").into_iter().map(|question| question.right);
            assert_eq!(shown.collect::<Vec<Vec<bool>>>(), graded.collect::<Vec<_>>(), "{name}");
        }
    }
    assert_eq!(warnings, [""; 0]);
}

#[test]
fn a_step_has_the_markers_that_it_shows() {
    for (name, marker) in [("commit-index", ">commitIndex<"), ("follower-returns", ">nextIndex<")] {
        let [script, _] = translated("lessons", name);
        let html = storyboard(&script, name, Form::Handout, 100_000).expect("a storyboard").document();
        assert!(html.contains(marker), "{name}");
    }
}

#[test]
fn a_key_that_pending_messages_would_change_gets_a_warning() {
    for (wait, has_warning) in
        [("", true), ("wait 5ms", true), ("wait 100ms", false), ("wait until S2 last 1", false)]
    {
        let script = raftglass::script::Script::parse(&format!(
            "raftglass servers=3 noop=off\nelect S1\nwait 30ms\n? Does S1 commit?\nanswer \"Yes\" when S1 commit 1\n\
             answer \"No\" when S1 commit 0\npropose S1 \"set x 5\"\n{wait}\n> The end."
        ));
        let warning = located_doubt(&script.unwrap().review(1_000).keys[0]);
        assert_eq!(
            warning.map(|text| text.contains("“No”, but it changes")),
            has_warning.then_some(true),
            "{wait}"
        );
    }
}
