//! Tests that the computed answers to the quiz of the Raft user study agree with its authors' answers.

use raftglass_exam::{points, study_key, study_sheet};
use raftglass_practice::{Answer, Prompt, QuestionFilter, QuestionKind, Series, Study};
use raftglass_script::script::{self, Script};
use raftglass_text::learn::practice as text;
use raftglass_text::learn::practice::user_study_quiz;

/// Correct answers from appendix A.1 of the dissertation, as zero-based option positions.
const AUTHORS_ANSWERS: [&[usize]; 7] = [&[1, 2], &[0, 1], &[2, 4], &[0], &[1], &[3], &[2]];

#[test]
fn runs_agree_with_the_authors() {
    for (question, right) in Study::questions().zip(AUTHORS_ANSWERS) {
        assert_eq!(question.right(), Answer::Chosen(right.to_vec()), "{question:#?}");
        for position in 0..question.options().len() {
            let answer = Answer::Chosen(vec![position]);
            let run = question.watch(&answer);
            assert!(
                !question.has_demonstration(&answer) || script::run(&run).is_ok(),
                "{position} {question:#?}"
            );
            assert!(!text::claim(&question.options()[position].claim).is_empty());
        }
        assert!(!text::reason(&question).sentence.is_empty() && !text::prompt(&question).is_empty());
        script::run(&Script { lines: question.shown() }).expect("the script for the question's state runs");
    }
}

#[test]
fn quiz_questions_are_asked_in_order() {
    let filter: QuestionFilter = "study".parse().expect("a kind");
    assert_eq!((filter.kind, filter.length()), (Some(QuestionKind::Study), 7));
    let mut series = Series::default();
    for question in Study::questions() {
        assert_eq!(filter.after(&series).seed, Some(question.name.seed));
        series.ask(question.name);
        series.answer(&question, question.right());
    }
    assert_eq!(series.marks(), (7, 7));
    assert_eq!(series.to_string().parse::<Series>().map(|read| read.marks()), Ok((7, 7)));
    assert!(!QuestionKind::ALL.contains(&QuestionKind::Study), "exams ask new questions");
}

#[test]
fn the_sheet_can_be_compared_with_the_study() {
    let all: u32 = Study::questions().map(|question| points(&question)).sum();
    assert_eq!(all, 50);
    let mean: f64 = Study::ALL.iter().map(|question| question.mean).sum();
    assert!((mean - 24.6).abs() < 0.05, "{mean}");
    let (sheet, key) = (study_sheet(), study_key());
    for (question, number) in Study::questions().zip(1..) {
        assert_eq!(question.name.study(), Some(number));
        // Only questions about possible logs list their options.
        let option = format!(">A. {}<", text::claim(&question.options()[0].claim));
        assert_eq!(sheet.contains(&option), matches!(question.asked, Prompt::Possible(_)), "{option}");
        let rules = raftglass_exam::escaped(user_study_quiz::marking(number));
        assert!(key.contains(&rules) && !sheet.contains(&rules));
    }
    assert!(
        [sheet, key]
            .iter()
            .all(|page| page.contains("Diego Ongaro and John Ousterhout") && page.contains("CC BY 4.0"))
    );
}

#[test]
fn the_sheet_asks_all_that_the_key_marks() {
    let (sheet, key) = (study_sheet(), study_key());
    let items = |page: &str| page.split("class=\"number\"").skip(1).map(str::to_owned).collect::<Vec<_>>();
    let (questions, answers) = (items(&sheet), items(&key));
    for (number, asked) in [
        (1, "explain why not"),
        (3, "describe how this could happen"),
        (6, "for each case"),
        (7, "explain how it could happen"),
        (7, "cause problems for the Raft protocol"),
    ] {
        assert!(questions[number - 1].contains(asked), "question {number}: {asked}");
    }
    for (question, answer) in questions.iter().zip(&answers) {
        for letter in 'A'..='G' {
            let is_named = [">", "; "].iter().any(|before| answer.contains(&format!("{before}{letter}. ")));
            assert!(!is_named || question.contains(&format!(">{letter}. ")), "{answer}");
        }
    }
    assert!([sheet, key].iter().all(|page| page.contains("60 minutes for eight questions")));
}
