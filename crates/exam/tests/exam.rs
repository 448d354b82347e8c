//! Tests that an exam's versions are equally hard, that answers cannot be guessed without reading, and that
//! Moodle can import the exports.

use raftglass_exam::{Exam, Selection, gift, key, moodle, sheets};
use raftglass_input::block_on;
use raftglass_practice::{
    Answer, Answers, Claim, Level, Name, Prompt, Question, QuestionKind, Seed, Statement, StoryEvent,
};
use raftglass_text::learn::practice as text;
use std::collections::BTreeMap;

fn exam(number: u64) -> Exam {
    Exam { versions: 3, ..Exam::new(Seed::new(number).expect("a seed")) }
}

/// Returns `count` questions from the newest generator version.
fn questions(kind: QuestionKind, level: Level, count: u64) -> impl Iterator<Item = Question> {
    (0..count).map(move |number| Name { kind, level, seed: Seed::default().derive(number) }.question())
}

/// Describes the features that determine a question's difficulty.
fn difficulty(question: &Question) -> String {
    let violated = match &question.asked {
        Prompt::Changed(_, violation) | Prompt::Forgotten(_, violation) => Some(violation.is_some()),
        _ => None,
    };
    let applied = match &question.asked {
        Prompt::Applied(applied) => Some(applied.by.iter().map(|(_, count)| (*count).min(2)).max()),
        _ => None,
    };
    format!("{:?} {:?} {violated:?} {applied:?}", question.name.kind, question.name.level)
}

#[test]
fn the_versions_of_an_exam_are_equally_hard_and_ask_about_other_states() {
    for number in 1..=8 {
        let [first, second, third] = exam(number).select().versions.try_into().expect("three versions");
        for ((first, second), third) in first.iter().zip(&second).zip(&third) {
            assert_eq!(difficulty(first), difficulty(second), "{} and {}", first.name, second.name);
            assert_eq!(difficulty(first), difficulty(third), "{} and {}", first.name, third.name);
            let state = |question: &Question| {
                (question.asked.clone(), question.scene.clone(), question.story.clone())
            };
            assert_ne!(state(first), state(second), "{}", first.name);
        }
    }
}

/// Generates an exam in pieces, and returns the number of pieces for each question.
fn pieces_per_question(exam: &Exam) -> Vec<usize> {
    let mut pieces = vec![0; exam.questions * exam.versions];
    let selection = block_on(exam.select_in_pieces(&mut async |done, total| {
        assert_eq!(total, pieces.len());
        pieces[done] += 1;
    }));
    assert_eq!(selection, exam.select());
    pieces
}

#[test]
fn further_versions_do_not_generate_the_first_one_again() {
    let (one, three) = (pieces_per_question(&Exam { versions: 1, ..exam(7) }), pieces_per_question(&exam(7)));
    assert_eq!(three[..one.len()], one);
    assert!(!three.contains(&0), "{three:?}");
}

/// From the second level on, the changed rule or lost state alone must not determine whether a property is
/// violated.
#[test]
fn answer_depends_on_the_story() {
    for (kind, level) in [QuestionKind::Rule, QuestionKind::Lost]
        .into_iter()
        .flat_map(|kind| [(kind, Level::Medium), (kind, Level::Hard)])
    {
        let mut violated: BTreeMap<String, [u32; 2]> = BTreeMap::new();
        for question in questions(kind, level, 60) {
            let (cause, violation) = match &question.asked {
                Prompt::Changed(change, violation) => (format!("{change:?}"), violation),
                Prompt::Forgotten(cause, violation) => (format!("{cause:?}"), violation),
                asked => panic!("{asked:?}"),
            };
            violated.entry(cause).or_default()[usize::from(violation.is_some())] += 1;
        }
        assert!(violated.len() > 1 && violated.values().flatten().all(|count| *count > 2), "{violated:?}");
    }
    for question in questions(QuestionKind::Applied, Level::Hard, 30) {
        assert!(
            question.story.iter().any(|event| matches!(event, StoryEvent::Restarts(_))),
            "{}",
            question.name
        );
    }
}

#[test]
fn no_statement_is_always_true() {
    for level in Level::ALL {
        let mut truths: BTreeMap<&str, [u32; 2]> = BTreeMap::new();
        for question in questions(QuestionKind::Statements, level, 60) {
            for option in question.options() {
                let Claim::That(statement) = option.claim else { panic!("{:?}", option.claim) };
                let form = match statement {
                    Statement::Votes { .. } => "votes",
                    Statement::Wins { without: None, .. } => "wins",
                    Statement::Wins { .. } => "wins without another",
                    Statement::Committed(_) => "committed",
                    Statement::Lost(_) => "lost",
                };
                truths.entry(form).or_default()[usize::from(option.right)] += 1;
            }
        }
        assert!(truths.values().flatten().all(|count| *count >= 6), "{level:?}: {truths:?}");
    }
}

/// The text must name exactly the servers that are behind the leader as having been unreachable.
#[test]
fn assumptions_agree_with_the_scene() {
    let mut named_count = 0;
    for level in Level::ALL {
        for question in questions(QuestionKind::Statements, level, 20).chain(questions(
            QuestionKind::Committed,
            level,
            20,
        )) {
            if matches!(&question.asked, Prompt::Committed(asked) if asked.known.is_none()) {
                continue;
            }
            let servers = &question.scene.servers;
            let leader = servers.iter().find(|server| server.leads).expect("the scene has a leader");
            let assumed = text::assumed(&question);
            let cut_off =
                assumed.split_once("could not reach ").and_then(|(_, rest)| rest.split_once(" for a while"));
            for server in servers {
                let is_behind = (server.term, &server.log) != (leader.term, &leader.log);
                let is_named = cut_off.is_some_and(|(names, _)| names.contains(&server.id.to_string()));
                assert_eq!(is_behind, is_named, "{}: {assumed}", question.name);
                named_count += u32::from(is_named);
            }
        }
    }
    assert!(named_count > 50);
}

/// Parses numeric answers as Moodle does: `question/format/gift/format.php` splits them at `=` and drops the
/// first part if it is empty in PHP's sense, which includes "0".
fn parse_like_moodle(answers: &str) -> Vec<String> {
    let mut parts: Vec<&str> = answers.split('=').map(str::trim).collect();
    if ["", "0"].contains(&parts[0]) {
        parts.remove(0);
    }
    parts.into_iter().map(str::to_owned).collect()
}

/// Returns the versions of each question of an exam.
fn by_number(Selection { versions, .. }: &Selection) -> Vec<Vec<Question>> {
    (0..versions[0].len()).map(|number| versions.iter().map(|all| all[number].clone()).collect()).collect()
}

#[test]
fn banks_have_one_category_for_each_question_number() {
    let exam = exam(71).select();
    let expected = by_number(&exam);
    for (bank, name_prefix) in [(moodle(&exam), "<idnumber>"), (gift(&exam), "\n\n::")] {
        let categories: Vec<&str> = bank.split("$course$/Raft exam/").skip(1).collect();
        assert_eq!(categories.len(), 10);
        for (index, (category, versions)) in categories.iter().zip(&expected).enumerate() {
            let path = category.split(['<', '\n']).next().unwrap();
            assert!(path.starts_with(&format!("{:02} ", index + 1)) && !path.contains('/'), "{path}");
            let names = category.split(name_prefix).skip(1).filter_map(|rest| rest.split(['<', ':']).next());
            assert!(names.eq(versions.iter().map(|question| question.name.to_string())), "{path}");
        }
    }
}

#[test]
fn moodle_imports_numeric_gift_answers_including_zero() {
    let exam =
        Exam { questions: 12, kinds: vec![QuestionKind::Applied], level: Some(Level::Easy), ..exam(1) }
            .select();
    let text = gift(&exam);
    let numbers = by_number(&exam).into_iter().flatten().map(|question| match question.answers {
        Answers::Number { right, .. } => right.to_string(),
        answers => panic!("{answers:?}"),
    });
    let numbers: Vec<String> = numbers.collect();
    let read =
        text.split("{#").skip(1).filter_map(|rest| rest.split("####").next()).flat_map(parse_like_moodle);
    assert_eq!(read.collect::<Vec<_>>(), numbers);
    assert!(numbers.contains(&"0".to_owned()));
}

#[test]
fn each_question_on_paper_names_its_version() {
    let exam = exam(48_392_017_465_512).select();
    let key = key(&exam);
    for (letter, sheet) in sheets(&exam) {
        assert!(!sheet.contains(&exam.seed.number().to_string()), "students could print the key");
        for number in 1..=10 {
            let number = format!(">{letter}\u{a0}{number}<");
            assert!(sheet.contains(&number) && key.contains(&number), "{number}");
        }
        let mut others = ['A', 'B', 'C'].into_iter().filter(|other| *other != letter);
        assert!(others.all(|other| !sheet.contains(&format!(">{other}\u{a0}1<"))));
    }
}

/// The sheet states that selecting all or no options scores no points, so neither may ever be correct.
#[test]
fn some_options_are_right_and_some_are_wrong() {
    for number in 1..=10 {
        for question in (Exam { versions: 1, ..exam(number) }).select().versions.concat() {
            if let Answer::Chosen(positions) = question.right() {
                assert!((1..question.options().len()).contains(&positions.len()), "{}", question.name);
            }
        }
    }
}
