//! Exams: versions that are equally hard, questions that nobody answers without reading them, and what Moodle makes of the files.

use raftglass_exam::{Exam, gift, key, sheets};
use raftglass_practice::{
    Answer, Answers, Claim, Kind, Level, Name, Prompt, Question, Seed, Statement, StoryEvent,
};
use raftglass_text::practice as words;
use std::collections::BTreeMap;

fn exam(number: u64) -> Exam {
    Exam { versions: 3, ..Exam::new(Seed::new(number).expect("a seed")) }
}

/// Questions as new exams have them.
fn questions(kind: Kind, level: Level, count: u64) -> impl Iterator<Item = Question> {
    (0..count).map(move |number| Name { kind, level, seed: Seed::default().derive(number) }.question())
}

/// What makes a question harder than another one of its kind and level.
fn hardness(question: &Question) -> String {
    let violated = match &question.asked {
        Prompt::Changed(_, broken) | Prompt::Forgotten(_, broken) => Some(broken.is_some()),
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
        let exam = exam(number);
        let [first, second, third] = [0, 1, 2].map(|version| exam.version(version).collect::<Vec<_>>());
        for ((first, second), third) in first.iter().zip(&second).zip(&third) {
            assert_eq!(hardness(first), hardness(second), "{} and {}", first.name, second.name);
            assert_eq!(hardness(first), hardness(third), "{} and {}", first.name, third.name);
            let state = |question: &Question| {
                (question.asked.clone(), question.scene.clone(), question.story.clone())
            };
            assert_ne!(state(first), state(second), "{}", first.name);
        }
    }
}

/// From the second level on, a rule or a loss alone does not tell whether something is violated.
#[test]
fn a_story_has_to_be_read() {
    for (kind, level) in
        [Kind::Rule, Kind::Lost].into_iter().flat_map(|kind| [(kind, Level::Medium), (kind, Level::Hard)])
    {
        let mut violated: BTreeMap<String, [u32; 2]> = BTreeMap::new();
        for question in questions(kind, level, 60) {
            let (what, broken) = match &question.asked {
                Prompt::Changed(change, broken) => (format!("{change:?}"), broken),
                Prompt::Forgotten(what, broken) => (format!("{what:?}"), broken),
                asked => panic!("{asked:?}"),
            };
            violated.entry(what).or_default()[usize::from(broken.is_some())] += 1;
        }
        assert!(violated.len() > 1 && violated.values().flatten().all(|count| *count > 2), "{violated:?}");
    }
    for question in questions(Kind::Applied, Level::Hard, 30) {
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
        for question in questions(Kind::Statements, level, 60) {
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

/// Who is behind the leader was cut off, and the text says so.
#[test]
fn what_is_assumed_agrees_with_the_picture() {
    let mut told = 0;
    for level in Level::ALL {
        for question in questions(Kind::Statements, level, 20).chain(questions(Kind::Committed, level, 20)) {
            if matches!(&question.asked, Prompt::Committed(asked) if asked.known.is_none()) {
                continue;
            }
            let servers = &question.scene.servers;
            let leader = servers.iter().find(|server| server.leads).expect("one leads");
            let assumed = words::assumed(&question);
            let cut_off =
                assumed.split_once("could not reach ").and_then(|(_, rest)| rest.split_once(" for a while"));
            for server in servers {
                let is_behind = (server.term, &server.log) != (leader.term, &leader.log);
                let is_named = cut_off.is_some_and(|(names, _)| names.contains(&server.id.to_string()));
                assert_eq!(is_behind, is_named, "{}: {assumed}", question.name);
                told += u32::from(is_named);
            }
        }
    }
    assert!(told > 50);
}

/// The answers to a number as Moodle reads them: `question/format/gift/format.php` splits them at `=`, and leaves the first part
/// out if PHP calls it empty, which "0" is.
fn imported(answers: &str) -> Vec<String> {
    let mut parts: Vec<&str> = answers.split('=').map(str::trim).collect();
    if ["", "0"].contains(&parts[0]) {
        parts.remove(0);
    }
    parts.into_iter().map(str::to_owned).collect()
}

#[test]
fn moodle_finds_the_right_number_in_gift_also_if_it_is_0() {
    let exam = Exam { questions: 12, kinds: vec![Kind::Applied], level: Some(Level::Easy), ..exam(1) };
    let text = gift(&exam);
    let numbers =
        (0..exam.versions).flat_map(|version| exam.version(version)).map(|question| match question.answers {
            Answers::Number { right, .. } => right.to_string(),
            answers => panic!("{answers:?}"),
        });
    let numbers: Vec<String> = numbers.collect();
    let read = text.split("{#").skip(1).filter_map(|rest| rest.split("####").next()).flat_map(imported);
    assert_eq!(read.collect::<Vec<_>>(), numbers);
    assert!(numbers.contains(&"0".to_owned()));
}

#[test]
fn each_question_on_paper_names_its_version() {
    let exam = exam(48_392_017_465_512);
    let key = key(&exam);
    for (letter, sheet) in sheets(&exam) {
        assert!(!sheet.contains(&exam.seed.number().to_string()), "students could print the key");
        for number in 1..=exam.questions {
            let number = format!(">{letter}\u{a0}{number}<");
            assert!(sheet.contains(&number) && key.contains(&number), "{number}");
        }
        let mut others = ['A', 'B', 'C'].into_iter().filter(|other| *other != letter);
        assert!(others.all(|other| !sheet.contains(&format!(">{other}\u{a0}1<"))));
    }
}

/// The sheet says that ticking all or no options brings no points: neither is ever right.
#[test]
fn some_options_are_right_and_some_are_wrong() {
    for number in 1..=10 {
        for question in exam(number).version(0) {
            if let Answer::Chosen(places) = question.right() {
                assert!((1..question.options().len()).contains(&places.len()), "{}", question.name);
            }
        }
    }
}
