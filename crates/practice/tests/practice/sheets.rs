//! Tests that each printed question can be answered from its sheet alone, and that no two are alike.

use super::reference_solver;
use raftglass_exam::{Exam, Table, key, seed_of_key, sheet, study_key};
use raftglass_practice::{
    AfterStory, Answer, Committed, Evidence, Level, Name, Prompt, Question, QuestionKind, Scene, Seed,
    ServerInScene,
};
use raftglass_raft::{Body, Index, ServerId, Term};
use raftglass_text::learn::practice as text;
use std::env;

/// Checks the questions of one sheet. `source` identifies the sheet in failure messages.
pub fn check_sheet(questions: &[Question], source: &str) {
    let texts: Vec<Vec<String>> = questions.iter().map(text_without_names).collect();
    for (position, question) in questions.iter().enumerate() {
        let source = format!("{source}, question {}", position + 1);
        if let Answer::Chosen(right) = question.right() {
            assert!((1..question.options().len()).contains(&right.len()), "{source}: {right:?} are right");
        }
        assert!(!texts[..position].contains(&texts[position]), "{source} is a repeat: {:?}", texts[position]);
        check_answer_follows_from_text(question, &source);
    }
}

/// Solves a question from its table and text alone, and compares the result with the key.
fn check_answer_follows_from_text(question: &Question, source: &str) {
    let text = format!("{} {}", text::assumed(question), text::prompt(question));
    for fact in facts(question) {
        assert!(text.contains(&fact), "{source} lacks “{fact}”: {text}");
    }
    let printed = Question { scene: scene_in_table(question), ..question.clone() };
    if let Some(answer) = reference_solver::answer(&printed) {
        assert_eq!(answer, question.right(), "{source}");
    }
    let Prompt::Statements(statements) = &question.asked else { return };
    for statement in statements {
        let (Evidence::CommitIndex(leader, commit) | Evidence::CommitSinceElection { leader, commit, .. }) =
            statement.because
        else {
            continue;
        };
        let stated = text.split_once("its commitIndex was ").and_then(|(_, rest)| rest.split_once('.'));
        let known = stated.map_or(0, |(number, _)| number.parse().expect("a number"));
        let term = printed.scene.server(leader).expect("the leader is in the table").term;
        let counted = reference_solver::commit_index(&printed.scene, leader, term);
        assert_eq!(counted.max(Index(known)), commit, "{source}: the key's commitIndex: {text}");
    }
}

/// Returns the phrases that state the numbers which the reference solver takes from a prompt.
fn facts(question: &Question) -> Vec<String> {
    match &question.asked {
        Prompt::Committed(Committed { term, known: Some(known), .. }) => {
            vec![format!("leader of term {term}."), format!("commitIndex was {known}.")]
        }
        Prompt::Message(incoming) if question.is_vote_without_logs() => {
            vec![format!("with term {}.", incoming.message.term), "All logs are empty.".to_owned()]
        }
        Prompt::Message(incoming) => {
            let arguments = match &incoming.message.body {
                Body::RequestVote { last_log } => {
                    format!("lastLogIndex {}, lastLogTerm {}.", last_log.index, last_log.term)
                }
                Body::AppendEntries { prev_log, entries, leader_commit } => {
                    let terms: Vec<Term> = entries.iter().map(|entry| entry.term).collect();
                    let terms = if terms.is_empty() { "none".to_owned() } else { text::terms(&terms) };
                    format!(
                        "prevLogIndex {}, prevLogTerm {}, terms of the entries: {terms}, leaderCommit {leader_commit}.",
                        prev_log.index, prev_log.term
                    )
                }
                other => panic!("{other:?}"),
            };
            vec![format!("term {}, {arguments}", incoming.message.term)]
        }
        Prompt::Refusals(refusals) => vec![format!(" is {}.", refusals.next_index)],
        Prompt::Story(AfterStory::NextLeader { term, .. }) => {
            vec![format!("RequestVote of term {term} ")]
        }
        Prompt::Timing(timing) => {
            let timer = |(server, at): &(ServerId, u64)| {
                format!("{server}'s election timer is set to run out after {at} ms")
            };
            let delay = timing.delay().map(|delay| format!("takes {delay} ms"));
            timing.timers.iter().map(timer).chain(delay).collect()
        }
        _ => Vec::new(),
    }
}

/// Reads the servers back from a question's table. Values that it does not show are left empty.
fn scene_in_table(question: &Question) -> Scene {
    let Some(Table { heads, rows }) = Table::of(question) else { return Scene { servers: Vec::new() } };
    let id = |name: &str| ServerId::new(name.strip_prefix('S')?.split(' ').next()?.parse().ok()?);
    if let Prompt::Timing(timing) = &question.asked {
        for (one, other, delay) in &timing.delays {
            let column = heads.iter().position(|head| id(head) == Some(*other)).expect("a column");
            let (_, cells) = rows.iter().find(|(label, _)| id(label) == Some(*one)).expect("a row");
            assert_eq!(cells[column], delay.to_string(), "{}", question.name);
        }
        return Scene { servers: Vec::new() };
    }
    let server = |(label, cells): &(String, Vec<String>)| {
        let mut server = ServerInScene {
            id: id(label).expect("a server"),
            up: !label.contains("stopped"),
            leads: label.contains("leader"),
            term: Term::ZERO,
            vote: None,
            log: Vec::new(),
            commit: None,
        };
        for (head, cell) in heads.iter().zip(cells).filter(|(_, cell)| !cell.is_empty()) {
            let number = || cell.parse().expect("a number");
            match &*head.replace('\u{200b}', "") {
                "currentTerm" => server.term = Term(number()),
                "votedFor" => server.vote = id(cell),
                "commitIndex" => server.commit = Some(Index(number())),
                indexes => {
                    let last = indexes.rsplit('–').next().and_then(|last| last.parse().ok());
                    server.log.resize(last.expect("an index"), Term(number()));
                }
            }
        }
        server
    };
    Scene { servers: rows.iter().map(server).collect() }
}

/// Returns the printed parts of a question and its answer, without the servers' numbers and in sorted order.
fn text_without_names(question: &Question) -> Vec<String> {
    let rows = Table::of(question).into_iter().flat_map(|table| table.rows).map(|row| format!("{row:?}"));
    let options =
        question.options().iter().map(|option| format!("{} {}", text::claim(&option.claim), option.right));
    let number = question.options().is_empty().then(|| format!("{:?}", question.right()));
    let texts = [text::assumed(question), text::story(question).concat(), text::prompt(question)];
    let anonymize =
        |text: String| (1..=9).fold(text, |text, number| text.replace(&format!("S{number}"), "S"));
    let mut parts: Vec<String> =
        texts.into_iter().chain(rows).chain(options).chain(number).map(anonymize).collect();
    parts.sort();
    parts
}

fn exam(number: u64) -> Exam {
    Exam::new(Seed::new(number).expect("a seed"))
}

/// Returns the seeds of the exams to test.
fn seeds() -> impl Iterator<Item = u64> {
    let asked = env::var("RAFTGLASS_PRACTICE_SEEDS").ok();
    let count =
        asked.map_or(19, |count| count.parse::<u64>().expect("RAFTGLASS_PRACTICE_SEEDS is a number") / 10);
    [142_014_726_911_735]
        .into_iter()
        .chain(0..count)
        .chain((0..count / 2).map(|number| Seed::newest(number).number()))
}

#[test]
fn exams_can_be_answered_and_do_not_repeat_questions() {
    for (seed, level) in seeds()
        .zip([None, None, Some(Level::Easy), Some(Level::Medium), Some(Level::Hard)].into_iter().cycle())
    {
        let exam = Exam { versions: 2, level, ..exam(seed) };
        for (version, questions) in exam.select().versions.into_iter().enumerate() {
            assert_eq!(questions.len(), exam.questions);
            check_sheet(&questions, &format!("seed {seed}, {level:?}, version {version}"));
            let loses_vote =
                |question: &&Question| text::story(question).concat().contains("votedFor is lost");
            assert!(questions.iter().filter(loses_vote).count() <= 1, "seed {seed}, version {version}");
        }
    }
}

#[test]
fn exams_of_one_kind_do_not_repeat_questions() {
    for (seed, kind) in seeds().step_by(2).zip(QuestionKind::ALL.iter().cycle()) {
        let exam = Exam { kinds: vec![*kind], questions: 12, ..exam(seed) };
        check_sheet(&exam.select().versions[0], &format!("seed {seed}, {kind:?}"));
    }
}

#[test]
fn released_statements_can_be_answered() {
    for (seed, level) in seeds().zip([Level::Medium, Level::Hard].into_iter().cycle()) {
        let name = Name { kind: QuestionKind::Statements, level, seed: Seed::new(seed).expect("a seed") };
        check_sheet(&[name.question()], &name.to_string());
    }
}

/// Hard questions about a changed rule have ten different stories.
#[test]
fn unavoidable_repeats_are_reported() {
    let exam =
        |questions| Exam { questions, kinds: vec![QuestionKind::Rule], level: Some(Level::Hard), ..exam(1) };
    assert!(!exam(6).select().repeats_questions());
    assert!(exam(11).select().repeats_questions());
}

#[test]
fn key_starts_with_a_table_of_the_answers() {
    let exam = Exam {
        questions: 12,
        versions: 2,
        kinds: vec![QuestionKind::Story, QuestionKind::Applied],
        ..exam(71)
    }
    .select();
    let key = key(&exam);
    let (tables, _) = key.split_once("<section>").expect("the explanations");
    for (version, letter) in ['A', 'B'].into_iter().enumerate() {
        let rows = tables.lines().filter(|row| row.contains(&format!("Version {letter}")));
        let cells = rows.flat_map(|row| row.split("<b>").skip(1)).filter_map(|cell| cell.split('<').next());
        let parse = |cell: &str| match cell.parse() {
            Ok(number) => Answer::Number(number),
            Err(_) => {
                Answer::Chosen(cell.bytes().step_by(2).map(|letter| usize::from(letter - b'A')).collect())
            }
        };
        let right: Vec<Answer> = exam.versions[version].iter().map(Question::right).collect();
        assert_eq!(cells.map(parse).collect::<Vec<_>>(), right);
    }
    assert_eq!([&key, &sheet(&exam), &study_key()].map(|html| seed_of_key(html)), [Some(71), None, None]);
}
