//! Tests for all kinds of questions: the simulator reaches the state shown, and each answer's run
//! demonstrates it.

use super::reference_solver;
use raftglass_exam::json;
use raftglass_practice::Misconception::*;
use raftglass_practice::{
    Answer, Answers, Choice, Claim, Level, Misconception, Name, Prompt, Question, QuestionKind, Seed,
    ServerInScene,
};
use raftglass_raft::{Durable, Index, Raft, Role};
use raftglass_script::script::{self, LogEntry, Runner, Script};
use raftglass_sim::{Server, World};
use raftglass_text::learn::practice as text;
use std::collections::BTreeMap;
use std::env;
use std::sync::Mutex;

/// Returns the number of questions to test for a kind. Kinds that need a search get fewer.
fn count(kind: QuestionKind) -> u64 {
    const DEFAULT_COUNT: u64 = 50;
    let asked = env::var("RAFTGLASS_PRACTICE_SEEDS").ok();
    let count =
        asked.map_or(DEFAULT_COUNT, |count| count.parse().expect("RAFTGLASS_PRACTICE_SEEDS is a number"));
    if matches!(kind, QuestionKind::Rule | QuestionKind::Lost) {
        (count / 20).max(DEFAULT_COUNT)
    } else {
        count
    }
}

/// Returns questions of a kind, cycling through the levels, from the newest generator version, from version 1 and,
/// where it differs, from version 2.
pub fn questions(kind: QuestionKind) -> impl Iterator<Item = Question> {
    let seed = |number| Seed::new(number).expect("a seed");
    let changed = matches!(
        kind,
        QuestionKind::Rule | QuestionKind::Lost | QuestionKind::Applied | QuestionKind::Statements
    );
    let newest = (0..count(kind)).map(Seed::newest);
    let second = (0..if changed { count(kind) / 2 } else { 0 }).map(move |number| seed(number).derive(0));
    with_seeds(kind, (0..count(kind)).map(seed).chain(second).chain(newest))
}

/// Returns the question of each seed, cycling through the levels.
pub fn with_seeds(kind: QuestionKind, seeds: impl Iterator<Item = Seed>) -> impl Iterator<Item = Question> {
    seeds
        .zip(Level::ALL.into_iter().cycle())
        .map(move |(seed, level)| generate_once(Name { kind, level, seed }))
}

/// Returns a question from a cache, because several tests examine the same ones, and generating one is a search.
fn generate_once(name: Name) -> Question {
    static CACHE: Mutex<BTreeMap<Name, Question>> = Mutex::new(BTreeMap::new());
    if let Some(question) = CACHE.lock().unwrap().get(&name) {
        return question.clone();
    }
    let question = name.question();
    CACHE.lock().unwrap().insert(name, question.clone());
    question
}

fn run(script: &Script) -> World {
    script::run(script).unwrap_or_else(|failure| panic!("{failure:?}\n{script}"))
}

/// Returns whether a simulated server is running, whether it is a leader, and the terms of its log.
fn server_state(server: &Server) -> (bool, bool, Vec<u64>) {
    let durable: &Durable = server.disk().durable();
    let log = durable.log().iter_from(Index(1)).map(|(_, entry)| entry.term.0).collect();
    let leads = server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
    (server.raft().is_some(), leads, log)
}

fn check(question: &Question) {
    let name = question.name;
    let world = run(&Script { lines: question.before.clone() });
    assert_eq!(world.violations(), []);
    for shown in &question.scene.servers {
        let server = world.server(shown.id).expect("the server is in the cluster");
        let ServerInScene { up, leads, log, term, commit, .. } = shown;
        assert_eq!(
            server_state(server),
            (*up, *leads, log.iter().map(|term| term.0).collect()),
            "{name}: {shown:?}"
        );
        assert_eq!(server.disk().durable().term(), *term, "{name}: {shown:?}");
        assert!(commit.is_none() || server.raft().map(Raft::commit_index) == *commit, "{name}: {shown:?}");
    }

    let right = question.right();
    assert!(question.is_right(&right) && question.misconception(&right).is_none());
    assert!(question.mistakes.len() >= 2, "{name}");
    for (misconception, mistake) in &question.mistakes {
        assert!(!question.is_right(mistake), "{name}: {misconception:?}");
        assert_eq!(question.misconception(mistake), Some(*misconception), "{name}");
    }
    check_options(question);
    if let Some(second) = reference_solver::answer(question) {
        assert_eq!(second, right, "{name}: {}", json(question));
    }
    let script = question.watch(&right);
    check_story(question, &run(&script), &script);
    assert_eq!(Script::parse(&script.to_string()), Ok(script), "{name}");
    // The cluster size must be visible in the table or stated in the text.
    let servers = world.servers().count();
    let is_counted = text::assumed(question).contains(&format!("There are {servers} servers."));
    let must_state_size = matches!(
        question.name.kind,
        QuestionKind::Rule | QuestionKind::Lost | QuestionKind::Applied | QuestionKind::Timing
    );
    assert!(
        is_counted
            || !must_state_size && (question.story.is_empty() || question.scene.servers.len() == servers),
        "{name}"
    );
    check_reasons(question);
    let reason = text::reason(question);
    for text in [text::prompt(question), text::assumed(question), reason.sentence, reason.section.to_owned()]
    {
        assert!(!text.is_empty() && !text.contains(['{', '}']), "{name}: {text}");
    }
}

/// Checks that each option has a reason and a demonstration that runs.
fn check_reasons(question: &Question) {
    let (name, options) = (question.name, question.options());
    let reasons = text::reasons(question);
    assert_eq!(reasons.len(), options.len(), "{name}");
    for (option, reason) in options.iter().zip(&reasons) {
        assert!(!reason.is_empty() && !reason.contains(['{', '}']), "{name}, {:?}: {reason}", option.claim);
    }
    for position in 0..options.len() {
        let answer = Answer::Chosen(vec![position]);
        let shown = question.demonstrate(&answer);
        assert!(shown.from >= question.before.len() && shown.from < shown.script.lines.len(), "{name}");
        run(&shown.script);
    }
    run(&question.demonstrate(&question.right()).script);
    // Each step of a story begins at a separate line.
    let (steps, scenes) = (question.steps(), question.story_scenes());
    assert_eq!((steps.len(), scenes.len()), (question.story.len(), question.story.len()), "{name}");
    assert!(steps.is_sorted_by(|one, next| one < next), "{name}");
}

/// Checks a story's answer against the simulator: the first violation, or how often a command is applied.
fn check_story(question: &Question, world: &World, script: &Script) {
    let right = question.options().iter().find(|option| option.right).map(|option| &option.claim);
    if let (Prompt::Changed(..) | Prompt::Forgotten(..), Some(Claim::Breaks(claimed))) =
        (&question.asked, right)
    {
        // Consider only the properties of Figure 3. The simulator also checks the smaller invariants that
        // they follow from.
        let named = |claim: &Claim| matches!(claim, Claim::Breaks(Some(_)));
        let named: Vec<&Claim> =
            question.options().iter().map(|option| &option.claim).filter(|claim| named(claim)).collect();
        let broken = world.violations().iter().map(|violation| violation.invariant);
        let first = broken.into_iter().find(|broken| named.contains(&&Claim::Breaks(Some(*broken))));
        assert_eq!(first, *claimed, "{}", question.name);
    }
    if let (Prompt::Applied(asked), Answer::Number(right)) = (&question.asked, question.right()) {
        assert_eq!(count_applies(script, &asked.command), right, "{}", question.name);
    }
}

/// Returns how often a command is applied in a run, summed over all servers.
fn count_applies(script: &Script, command: &str) -> u64 {
    let mut world = script.world().expect("the script has a setup line");
    let mut runner = Runner::new(script);
    let (mut count, mut before) = (0, vec![Index::ZERO; 9]);
    loop {
        let has_more = runner.advance(&mut world).expect("the script already ran successfully");
        for (server, before) in world.servers().zip(&mut before) {
            let now = server.raft().map_or(Index::ZERO, Raft::last_applied);
            let is_command = |index: u64| {
                let entry = server.raft().and_then(|raft| raft.log().get(Index(index)));
                entry.is_some_and(|entry| LogEntry::of(entry).command.as_deref() == Some(command))
            };
            // lastApplied is reset to 0 by a restart.
            let from = if now < *before { 0 } else { before.0 };
            count += (from + 1..=now.0).filter(|index| is_command(*index)).count() as u64;
            *before = now;
        }
        if !has_more {
            return count;
        }
    }
}

/// Checks that the options are distinct and that each is demonstrated by its own run.
fn check_options(question: &Question) {
    let (name, options) = (question.name, question.options());
    let right = options.iter().filter(|option| option.right).count();
    match &question.answers {
        Answers::Number { .. } => return,
        Answers::One(_) => assert_eq!(right, 1, "{name}"),
        Answers::All(_) => assert!(right > 0, "{name}"),
    }
    assert!((3..=9).contains(&options.len()), "{name}");
    let mut claims: Vec<String> = options.iter().map(|option| text::claim(&option.claim)).collect();
    claims.sort();
    claims.dedup();
    assert_eq!(claims.len(), options.len(), "{name}: two options are equal");
    for (position, option) in options.iter().enumerate() {
        // Only this option is misjudged, so it is the one that is demonstrated.
        let wrong = |(at, option): (usize, &Choice)| option.right != (at == position);
        let chosen = options.iter().enumerate().filter(|pair| wrong(*pair)).map(|(at, _)| at);
        let script = question.watch(&Answer::Chosen(chosen.collect()));
        assert!(script.lines.ends_with(&option.shows), "{name}");
        run(&script);
    }
}

/// Checks all questions of a kind, and that each misconception in `expected` leads to a wrong answer in at
/// least one.
fn check_all(kind: QuestionKind, mut expected: Vec<Misconception>) {
    for question in questions(kind) {
        check(&question);
        expected.retain(|misconception| question.mistakes.iter().all(|(known, _)| known != misconception));
    }
    assert_eq!(expected, [], "these misconceptions never lead to a wrong answer");
}

/// Guessing by position must not help: among questions with equally many options, each position is correct
/// about equally often. Log entries and commands are exempt, because their order is fixed.
#[test]
fn correct_options_are_spread_evenly_over_positions() {
    const QUESTIONS_PER_KIND: u64 = 120;
    let mut lost = [0_u64; 4];
    for kind in QuestionKind::ALL {
        // For each number of options: the number of questions, and how often each position is correct.
        let mut positions: BTreeMap<usize, (f64, Vec<f64>)> = BTreeMap::new();
        for number in 0..QUESTIONS_PER_KIND {
            let level = Level::ALL[(number % 3) as usize];
            let question =
                Name { kind: *kind, level, seed: Seed::new(1_000 + number).expect("a seed") }.question();
            let options = question.options();
            match options.first().map(|option| &option.claim) {
                Some(Claim::Entry(_)) => lost[options.iter().filter(|option| option.right).count()] += 1,
                None | Some(Claim::Command(_)) => {}
                Some(_) => {
                    let (count, right) =
                        positions.entry(options.len()).or_insert_with(|| (0.0, vec![0.0; options.len()]));
                    *count += 1.0;
                    right
                        .iter_mut()
                        .zip(options)
                        .for_each(|(right, option)| *right += f64::from(option.right));
                }
            }
        }
        for (options, (count, right)) in positions {
            let share = right.iter().sum::<f64>() / count / options as f64;
            let deviation = (count * share * (1.0 - share)).sqrt();
            let is_usual = |right: &f64| (right - count * share).abs() <= 4.0 * deviation;
            assert!(right.iter().all(is_usual), "{}, {count} with {options} options: {right:?}", kind.name());
        }
    }
    // Losable entries form a suffix of the log. Always choosing only the last entry must usually be wrong.
    assert!(lost[1..].iter().all(|count| *count > QUESTIONS_PER_KIND / 3 / 6), "{lost:?}");
}

#[test]
fn elected_questions_are_valid() {
    check_all(
        QuestionKind::Elected,
        vec![LongerLog, LastTermAlone, NewestLog, HighestTerm, MajorityOfRunning],
    );
}

#[test]
fn committed_questions_are_valid() {
    check_all(
        QuestionKind::Committed,
        vec![StoredIsCommitted, LeaderDecides, AllMustStore, LeaderNotCounted, OldTermsAreLost],
    );
}

#[test]
fn possible_questions_are_valid() {
    check_all(
        QuestionKind::Possible,
        vec![
            NoTermWithoutEntry,
            StartsWithTermOne,
            AnyTerms,
            NotLongerThanLeader,
            PartOfLeaders,
            OnlyThatEntry,
        ],
    );
}

#[test]
fn message_questions_are_valid() {
    check_all(
        QuestionKind::Message,
        vec![
            RefusalKeepsTerm,
            VoteIsForGood,
            AlwaysCuts,
            CommitsWithLeader,
            IndexIsEnough,
            RefusalDeletes,
            WholeTermAtOnce,
            SuccessCounts,
            StartsAtFollowersEnd,
            NeverDeletes,
            OldLeaderIsObeyed,
            VotesTwice,
            RefusalClearsVote,
            ConflictIsRefused,
        ],
    );
}

#[test]
fn story_questions_are_valid() {
    check_all(
        QuestionKind::Story,
        vec![TakenIsKept, FirstLeaderWins, LastLeaderAlone, LeaderStays, TermIsForgotten],
    );
}

#[test]
fn rule_questions_are_valid() {
    check_all(QuestionKind::Rule, vec![NothingBreaks, NamesTheDamage, TwoLeaders]);
}

#[test]
fn lost_questions_are_valid() {
    check_all(QuestionKind::Lost, vec![NothingBreaks, NamesTheDamage, TwoLeaders]);
}

#[test]
fn applied_questions_are_valid() {
    check_all(QuestionKind::Applied, vec![AppliedByAll, NeverAppliedAgain, AppliedByLeader]);
}

#[test]
fn timing_questions_are_valid() {
    check_all(
        QuestionKind::Timing,
        vec![
            ReplyTakesNoTime,
            OwnVoteForgotten,
            FirstVoteIsEnough,
            FirstTimeoutWins,
            LaterCandidateWins,
            VotesAlwaysSplit,
        ],
    );
}

#[test]
fn statements_questions_are_valid() {
    check_all(
        QuestionKind::Statements,
        vec![LongerLog, StoredIsCommitted, LeaderDecides, NewestLog, HighestTerm, LeaderStays],
    );
}

#[test]
fn each_misconception_has_a_name_and_an_explanation() {
    for misconception in Misconception::ALL {
        assert_eq!(Misconception::named(misconception.name()), Some(misconception));
        assert!(!text::misconception(misconception).is_empty());
    }
}

#[test]
fn kind_names_and_level_numbers_round_trip() {
    for kind in QuestionKind::ALL {
        assert_eq!(QuestionKind::named(kind.name()), Some(*kind));
    }
    for level in Level::ALL {
        assert_eq!(Level::numbered(level.number()), Some(level));
    }
    assert_eq!((Seed::new(Seed::LIMIT), Level::numbered(4), QuestionKind::named("none")), (None, None, None));
}
