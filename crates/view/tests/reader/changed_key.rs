//! A saved attempt at a lesson that its author has edited since.

use super::cases::{Case, Route, SAVED_FIGURE};
use super::checks::Reader;
use super::moves::Move;
use raftglass_practice::student_result::{Reached, check};
use raftglass_script::script::Script;
use raftglass_view::learn::platform::RunNotes as _;

const QUIZ: &str = "tests/fixtures/lists/quiz.raft";
const SCORM: &str = "embed&persist=named&id=unit&hide=links,exits";

/// Answers the first question correctly, and reloads twice: before and after replacing `old` in the script.
fn edited(query: &'static str, old: &str, new: &str) -> Reader {
    let mut reader = Reader::new(&Case { file: QUIZ.into(), route: Route::Linked, query });
    reader.tab.playing = true;
    reader.tab.play(100);
    reader.make(Move::Answer(0)).unwrap();
    reader.tab.reload();
    assert_eq!((choices(&reader), reader.tab.notices.len()), (vec![1, 0], 0), "{query}");
    let text = reader.tab.script.to_string();
    assert!(text.contains(old));
    reader.tab.script = Script::parse(&text.replace(old, new)).unwrap();
    reader.tab.reload();
    reader
}

fn choices(reader: &Reader) -> Vec<usize> {
    reader.tab.learning.player.as_ref().unwrap().choices()
}

#[test]
fn a_changed_key_of_an_answered_question_starts_the_lesson_again_with_one_notice() {
    for query in ["", "persist=named&id=mine", SAVED_FIGURE, SCORM] {
        for new in ["- Three\n+ Two", "- Two\n+ Three"] {
            let mut reader = edited(query, "+ Two\n- Three", new);
            assert_eq!(choices(&reader), [0, 0], "{query}");
            reader.tab.reload();
            let notice = "A question that you answered has changed, so the lesson starts again.";
            assert_eq!(reader.tab.notices, [notice], "{query}");
        }
    }
}

#[test]
fn an_inserted_question_does_not_inherit_an_answer() {
    let reader =
        edited(SCORM, "elect S1", "elect S1\n? How many of five servers are a majority?\n+ Three\n- Two");
    assert_eq!((choices(&reader), reader.tab.notices.len()), (vec![0, 0, 0], 1));
}

#[test]
fn released_fingerprints_still_fit_their_lesson() {
    let mut reader = edited(SCORM, "Two", "Both");
    let run = reader.tab.session.run().unwrap().clone();
    let released = include_str!("../../../../tests/released/attempt_fingerprints.txt").trim();
    assert_eq!(reader.tab.browser.note(&run, "key-fingerprints").as_deref(), Some(released));
    reader.tab.reload();
    assert_eq!(choices(&reader), [1, 0]);
}

#[test]
fn other_edits_keep_the_answers() {
    let edits = [
        ("+ Two", "+ Two of them", 2),
        ("- Three", "- Three\n- One", 2),
        ("elect S1", "// New.\n\nelect S1", 2),
        ("+ Yes\n- No", "- No\n+ Yes", 1),
    ];
    for (old, new, points) in edits {
        let mut reader = edited(SCORM, old, new);
        assert_eq!((choices(&reader), reader.tab.notices.len()), (vec![1, 0], 0), "{new}");
        reader.make_unchecked(Move::Finish(0));
        let score = reader.tab.learning.result().unwrap().marks;
        assert_eq!(score.points, points, "{new}");
        assert_eq!(check(&reader.tab.script, &score.code), Ok(Reached::Answers(points, 2)));
    }
}
