//! The quiz of the Raft user study: what our runs say is what its authors say.

use raftglass_exam::{points, study_key, study_sheet};
use raftglass_practice::{Answer, Kind, Prompt, QuestionFilter, Series, Study};
use raftglass_script::script::{self, Script};
use raftglass_text::{practice as words, study};

/// The right answers in appendix A.1 of the dissertation, as places from 0 on.
const AUTHORS: [&[usize]; 7] = [&[1, 2], &[0, 1], &[2, 4], &[0], &[1], &[3], &[2]];

#[test]
fn runs_agree_with_the_authors() {
    for (question, right) in Study::questions().zip(AUTHORS) {
        assert_eq!(question.right(), Answer::Chosen(right.to_vec()), "{question:#?}");
        for place in 0..question.options().len() {
            let answer = Answer::Chosen(vec![place]);
            let run = question.watch(&answer);
            assert!(!question.is_shown(&answer) || script::run(&run).is_ok(), "{place} {question:#?}");
            assert!(!words::claim(&question.options()[place].claim).is_empty());
        }
        assert!(!words::reason(&question).sentence.is_empty() && !words::asked(&question).is_empty());
        script::run(&Script { lines: question.shown() }).expect("what is seen while it is asked");
    }
}

#[test]
fn it_is_asked_from_its_first_question_to_its_last() {
    let wanted: QuestionFilter = "study".parse().expect("a kind");
    assert_eq!((wanted.kind, wanted.length()), (Some(Kind::Study), 7));
    let mut series = Series::default();
    for question in Study::questions() {
        assert_eq!(wanted.after(&series).seed, Some(question.name.seed));
        series.ask(question.name);
        series.answer(&question, question.right());
    }
    assert_eq!(series.marks(), (7, 7));
    assert_eq!(series.to_string().parse::<Series>().map(|read| read.marks()), Ok((7, 7)));
    assert!(!Kind::ALL.contains(&Kind::Study), "exams ask new questions");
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
        // Only logs are given to choose from.
        let option = format!(">A. {}<", words::claim(&question.options()[0].claim));
        assert_eq!(sheet.contains(&option), matches!(question.asked, Prompt::Possible(_)), "{option}");
        let rules = raftglass_exam::escaped(study::marking(number));
        assert!(key.contains(&rules) && !sheet.contains(&rules));
    }
    assert!(
        [sheet, key]
            .iter()
            .all(|page| page.contains("Diego Ongaro and John Ousterhout") && page.contains("CC BY 4.0"))
    );
}
