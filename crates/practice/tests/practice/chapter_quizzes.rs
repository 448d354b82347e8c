//! Tests the quizzes of the course's chapters, and the lessons that questions link to.

use super::outcomes::{SAMPLE, too_frequent};
use super::questions::questions;
use raftglass_exam::Table;
use raftglass_practice::{Learner, Level, Name, Prompt, Question, QuestionKind, Quiz, Seed};
use raftglass_raft::Body;
use raftglass_sim::Generator;
use raftglass_text::learn::practice_ui;

/// Returns an endless sequence of the questions that a quiz may ask at its current point.
fn drawn(quiz: Quiz) -> impl Iterator<Item = Question> {
    let mut rng = Generator::new(1, b"quiz", 0);
    let next = Learner::default().next(quiz.into(), None, &mut rng);
    let draw = move || Name { kind: next.kind, level: next.level, seed: Seed::draw(&mut rng) }.question();
    std::iter::repeat_with(draw).filter(move |question| quiz.suits(question))
}

/// The other questions allow every topic of their kind and level, so `outcomes.rs` covers them.
#[test]
fn no_outcome_dominates_a_question_of_a_quiz() {
    let mut faults = Vec::new();
    for (chapter, position) in [(1, 1), (2, 0), (2, 1), (4, 0), (4, 1), (4, 2)] {
        let quiz = Quiz::of_chapter(chapter).expect("a quiz").at(position);
        faults.extend(too_frequent(&format!("{quiz:?}"), drawn(quiz).take(SAMPLE)));
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn the_first_quiz_has_no_log_entries() {
    let quiz = Quiz::of_chapter(1).expect("a quiz");
    for question in (0..Quiz::LENGTH).flat_map(|position| drawn(quiz.at(position)).take(20)) {
        assert!(
            question.name.kind == QuestionKind::Timing || question.is_vote_without_logs(),
            "{}",
            question.name
        );
        assert!(
            question.name.kind == QuestionKind::Timing
                || Table::of(&question).is_some_and(|table| table.rows.len() == 5)
        );
    }
}

#[test]
fn each_question_has_a_lesson_and_a_vote_has_one_with_an_election() {
    for kind in QuestionKind::ALL {
        assert!(Level::ALL.iter().all(|level| practice_ui::lesson(*kind, *level).is_some()), "{kind:?}");
        for question in questions(*kind).step_by(4) {
            let lesson = question.topic().and_then(practice_ui::lesson_on).expect("a lesson").name;
            if let Prompt::Message(incoming) = &question.asked {
                let has_election = ["first-election", "split-vote", "election-restriction"].contains(&lesson);
                let is_vote = matches!(incoming.message.body, Body::RequestVote { .. });
                assert_eq!(has_election, is_vote, "{}: {lesson}", question.name);
            }
        }
    }
}
