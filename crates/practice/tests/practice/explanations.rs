//! Tests that explanations mention only what happens in the question's runs.
//!
//! Each English sentence must either match a template in `claims.rs` and pass its check, or be listed in
//! `general_sentences.txt`. That file is for rules of Raft and descriptions of the learner's answer, which
//! claim nothing about a run. Any other sentence fails the test.

mod claims;
mod recording;

use super::questions::questions;
use claims::{CLAIMS, Values};
use raftglass_practice::{Answer, Level, Name, Prompt, Question, QuestionKind, Seed, Statement};
use raftglass_text::learn::practice as text;
use recording::Run;
use std::collections::BTreeMap;
use std::slice;

const GENERAL_SENTENCES: &str = include_str!("explanations/general_sentences.txt");

/// Matches `template` at the start of `text`, and returns the values of its placeholders and the remaining
/// text. `#` matches numbers, servers or commands, and `*` any part of a sentence.
fn match_start<'a>(template: &str, text: &'a str) -> Option<(Values<'a>, &'a str)> {
    let mut literals = template.split(['#', '*']);
    let (mut rest, mut values) = (text.strip_prefix(literals.next()?)?, Vec::new());
    for (placeholder, literal) in template.matches(['#', '*']).zip(literals) {
        let (value, after) = rest.split_once(literal)?;
        let has_words = value.split(|c: char| !c.is_alphabetic()).any(|word| word.len() > 1 && word != "and");
        if value.contains('.') || placeholder == "#" && has_words {
            return None;
        }
        values.push(value);
        rest = after;
    }
    Some((Values(values), rest.trim_start()))
}

/// Returns a message for each sentence of `text` that is unknown, or true in none of `runs`.
fn faults(mut text: &str, runs: &[Run]) -> Vec<String> {
    let mut faults = Vec::new();
    while !text.is_empty() {
        let mut claims = CLAIMS.iter().copied().flatten();
        let claim = claims.find_map(|claim| Some((claim, match_start(claim.0, text)?)));
        if let Some(((template, holds), (values, rest))) = claim {
            if !runs.iter().any(|run| holds(run, &values)) {
                faults.push(format!("not in the run: {template}"));
            }
            text = rest;
        } else {
            let (sentence, rest) = text.split_at(text.find(". ").map_or(text.len(), |end| end + 1));
            if !GENERAL_SENTENCES.lines().any(|general| general == sentence) {
                faults.push(format!("unknown: {}", sentence.replace(|c: char| c.is_ascii_digit(), "#")));
            }
            text = rest.trim_start();
        }
    }
    faults
}

/// Returns the faults in all explanations of a question, each with its explanation.
fn question_faults(question: &Question) -> Vec<(String, String)> {
    let options = question.options();
    // The answer that misjudges only one option selects that option's run.
    let misjudge =
        |at| Answer::Chosen((0..options.len()).filter(|n| options[*n].right != (*n == at)).collect());
    let answers: Vec<Answer> =
        if options.is_empty() { vec![question.right()] } else { (0..options.len()).map(misjudge).collect() };
    let runs: Vec<Run> = answers.iter().map(|answer| Run::record(question, answer)).collect();
    let own_runs = || runs.iter().map(slice::from_ref);

    let mut texts = vec![(text::reason(question).sentence, &runs[..])];
    texts.extend(question.mistakes.iter().map(|(why, _)| (text::misconception(*why).to_string(), &runs[..])));
    texts.extend(text::reasons(question).into_iter().zip(own_runs()));
    texts.extend(
        answers.iter().map(|answer| text::shown(question, answer).unwrap_or_default()).zip(own_runs()),
    );
    texts
        .iter()
        .flat_map(|(text, runs)| faults(text, runs).into_iter().map(|fault| (fault, text.clone())))
        .collect()
}

#[test]
fn explanations_mention_only_what_happens_in_their_run() {
    let mut examples = BTreeMap::new();
    for question in QuestionKind::ALL.iter().flat_map(|kind| questions(*kind)) {
        for (fault, text) in question_faults(&question) {
            examples.entry(fault).or_insert_with(|| format!("{}: {text}", question.name));
        }
    }
    assert!(examples.is_empty(), "{examples:#?}");
}

#[test]
fn a_server_that_votes_before_its_timeout_is_no_candidate() {
    let easy = |seed| Name { kind: QuestionKind::Timing, level: Level::Easy, seed }.question();
    let has_one_candidate = |question: &Question| matches!(&question.asked, Prompt::Timing(timing) if timing.votes[1].1.is_empty());
    let question = (0..50).filter_map(Seed::new).map(easy).find(has_one_candidate).expect("such a question");
    let rule = "resets its timer, so it never starts an election.";
    assert!(text::reason(&question).sentence.contains(rule));
    for (option, reason) in question.options().iter().zip(text::reasons(&question)) {
        assert_eq!(reason.contains(rule), !option.right, "{reason}");
    }
}

#[test]
fn statements_say_that_replication_stops_and_why_an_old_entry_is_committed() {
    let mut committed_before = 0;
    for question in questions(QuestionKind::Statements) {
        let Prompt::Statements(all) = &question.asked else { panic!("{}", question.name) };
        assert!(text::assumed(&question).contains("no more entries are replicated"), "{}", question.name);
        for (stated, reason) in all.iter().zip(text::reasons(&question)) {
            if stated.holds && matches!(stated.statement, Statement::Committed(_)) {
                assert!(!reason.contains("no entry from its own term"), "{}: {reason}", question.name);
                committed_before += usize::from(reason.contains("was already"));
            }
        }
    }
    assert!(committed_before > 0);
}
