//! Tests that no outcome is right so often that a student can guess it without reading the question.

use raftglass_exam::Exam;
use raftglass_practice::{
    AfterStory, Answer, Claim, Level, Name, Outcome, Prompt, Question, QuestionKind, Seed, Statement,
};
use raftglass_sim::Generator;
use raftglass_text::learn::practice::cluster_size;
use std::collections::BTreeMap;

const MAX_PERCENT: usize = 65;

/// Size of a sample. An outcome that is right half of the time stays below the limit by three standard
/// deviations.
pub const SAMPLE: usize = 100;

/// Describes the right answer without its servers, terms and indexes. Each pair is an aspect of the answer
/// and its outcome, such as the reply to a request and whether it is a refusal.
fn outcomes(question: &Question) -> Vec<(&'static str, String)> {
    let options = question.options();
    let right: Vec<&Claim> =
        options.iter().filter(|option| option.right).map(|option| &option.claim).collect();
    let mut all = Vec::new();
    let mut add = |aspect, outcome: &dyn std::fmt::Debug| all.push((aspect, format!("{outcome:?}")));
    let number = if let Answer::Number(number) = question.right() { Some(number) } else { None };
    if let Some(number) = number {
        add("number", &number);
    }
    match (&question.asked, &right[..]) {
        (_, [Claim::Outcome(Outcome::Votes { grants, .. })]) => add("grants", grants),
        (_, [Claim::Outcome(Outcome::Appends { accepts, .. })]) => add("accepts", accepts),
        (_, [Claim::Breaks(property)]) => add("violates", property),
        (Prompt::Story(AfterStory::NextLeader { back, .. }), [Claim::Leads { servers, .. }]) => {
            add("the returning server leads", &servers.contains(*back));
        }
        (Prompt::Timing(timing), _) => {
            let place = |(winner, _)| timing.timers.iter().position(|(server, _)| *server == winner);
            add("timer of the winner", &timing.won.and_then(place));
        }
        (Prompt::Committed(committed), []) => {
            let stays = number == committed.known.map(|known| known.0);
            let is_last = number == Some(committed.entries.len() as u64);
            add(
                "commits",
                &if stays {
                    "nothing"
                } else if is_last {
                    "everything"
                } else {
                    "a part"
                },
            );
        }
        (Prompt::Applied(applied), _) => {
            add("most applications on a server", &applied.by.iter().map(|(_, count)| *count).max());
            let servers = i64::from(cluster_size(question).expect("a cluster"));
            add("more than the servers", &(number.expect("a number") as i64 - servers));
        }
        (Prompt::Refusals(_), _) => {}
        _ => {
            add("right options", &right.len());
            add("wrong options", &(options.len() - right.len()));
        }
    }
    for option in options {
        match option.claim {
            Claim::That(Statement::Votes { .. }) => add("votes", &option.right),
            Claim::That(Statement::Wins { .. }) => add("can win", &option.right),
            Claim::That(Statement::Committed(_)) => add("is committed", &option.right),
            Claim::That(Statement::Lost(_)) => add("can be lost", &option.right),
            _ => {}
        }
    }
    all
}

/// Returns a line for each outcome that is right in more than [`MAX_PERCENT`] of `questions`.
pub fn too_frequent(source: &str, questions: impl Iterator<Item = Question>) -> Vec<String> {
    let mut counts: BTreeMap<&str, BTreeMap<String, usize>> = BTreeMap::new();
    for (aspect, outcome) in questions.flat_map(|question| outcomes(&question)) {
        *counts.entry(aspect).or_default().entry(outcome).or_default() += 1;
    }
    let mut lines = Vec::new();
    for (aspect, counts) in counts {
        let all: usize = counts.values().sum();
        let (outcome, count) = counts.iter().max_by_key(|(_, count)| **count).expect("an outcome");
        let line = format!("{source}, {aspect}: {outcome} in {count} of {all}");
        lines.extend((count * 100 > all * MAX_PERCENT).then_some(line));
    }
    lines
}

/// Returns an endless sequence of questions, drawn as the web app draws them.
fn drawn(kind: QuestionKind, level: Level) -> impl Iterator<Item = Question> {
    let mut rng = Generator::new(1, b"outcomes", 0);
    std::iter::repeat_with(move || Name { kind, level, seed: Seed::draw(&mut rng) }.question())
}

#[test]
fn no_outcome_dominates_a_kind_and_level() {
    let mut faults = Vec::new();
    for (kind, level) in QuestionKind::ALL.iter().flat_map(|kind| Level::ALL.map(|level| (*kind, level))) {
        let source = format!("{}-{}", kind.name(), level.number());
        faults.extend(too_frequent(&source, drawn(kind, level).take(SAMPLE)));
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

/// An exam skips questions that are alike, which favors the outcome with the most different questions. The
/// kinds below have the fewest.
#[test]
fn no_outcome_dominates_a_long_exam() {
    let seed = Seed::draw(&mut Generator::new(1, b"outcomes", 0));
    let mut faults = Vec::new();
    for kind in [QuestionKind::Rule, QuestionKind::Lost] {
        let exam = Exam { questions: 40, kinds: vec![kind], level: Some(Level::Easy), ..Exam::new(seed) };
        faults.extend(too_frequent(
            &format!("exam of {}-1", kind.name()),
            exam.select().versions.into_iter().flatten(),
        ));
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
