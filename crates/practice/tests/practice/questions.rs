//! What holds for all questions: the simulator comes to the state that they show, and each answer is shown by its run.

use super::second;
use raftglass_exam::json;
use raftglass_practice::Misconception::*;
use raftglass_practice::{
    Answer, Answers, Choice, Claim, Kind, Level, Misconception, Name, Prompt, Question, Seed, ServerInScene,
};
use raftglass_raft::{Durable, Index, Raft, Role};
use raftglass_script::script::{self, LogEntry, Runner, Script};
use raftglass_sim::{Server, World};
use raftglass_text::practice as words;
use std::collections::BTreeMap;
use std::env;

/// So many of a kind; fewer of those whose right answer is what a search finds.
fn count(kind: Kind) -> u64 {
    const USUAL: u64 = 50;
    let asked = env::var("RAFTGLASS_PRACTICE_SEEDS").ok();
    let count = asked.map_or(USUAL, |count| count.parse().expect("RAFTGLASS_PRACTICE_SEEDS is a number"));
    if matches!(kind, Kind::Rule | Kind::Lost) { (count / 20).max(USUAL) } else { count }
}

/// The questions of a kind, all levels in turn, by the first generator and, where that is another one, by the newest.
pub fn questions(kind: Kind) -> impl Iterator<Item = Question> {
    let seed = |number| Seed::new(number).expect("a seed");
    let changed = matches!(kind, Kind::Rule | Kind::Lost | Kind::Applied | Kind::Statements);
    let newest = (0..if changed { count(kind) / 2 } else { 0 }).map(move |number| seed(number).derive(0));
    (0..count(kind))
        .map(seed)
        .chain(newest)
        .zip(Level::ALL.into_iter().cycle())
        .map(move |(seed, level)| Name { kind, level, seed }.question())
}

fn run(script: &Script) -> World {
    script::run(script).unwrap_or_else(|failure| panic!("{failure:?}\n{script}"))
}

/// What a server of the simulator looks like.
fn seen(server: &Server) -> (bool, bool, Vec<u64>) {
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
        let server = world.server(shown.id).expect("it is in the cluster");
        let ServerInScene { up, leads, log, term, commit, .. } = shown;
        assert_eq!(seen(server), (*up, *leads, log.iter().map(|term| term.0).collect()), "{name}: {shown:?}");
        assert_eq!(server.disk().durable().term(), *term, "{name}: {shown:?}");
        assert!(commit.is_none() || server.raft().map(Raft::commit_index) == *commit, "{name}: {shown:?}");
    }

    let right = question.right();
    assert!(question.is_right(&right) && question.misconception(&right).is_none());
    assert!(question.mistakes.len() >= 2, "{name}");
    for (why, mistake) in &question.mistakes {
        assert!(!question.is_right(mistake), "{name}: {why:?}");
        assert_eq!(question.misconception(mistake), Some(*why), "{name}");
    }
    check_options(question);
    if let Some(second) = second::answer(question) {
        assert_eq!(second, right, "{name}: {}", json(question));
    }
    let script = question.watch(&right);
    check_story(question, &run(&script), &script);
    assert_eq!(Script::parse(&script.to_string()), Ok(script), "{name}");
    // How many servers there are is seen in a table of all, or told.
    let servers = world.servers().count();
    let is_counted = words::assumed(question).contains(&format!("There are {servers} servers."));
    let is_told = matches!(question.name.kind, Kind::Rule | Kind::Lost | Kind::Applied | Kind::Timing);
    assert!(
        is_counted || !is_told && (question.story.is_empty() || question.scene.servers.len() == servers),
        "{name}"
    );
    check_reasons(question);
    let told = words::reason(question);
    for text in [words::asked(question), words::assumed(question), told.sentence, told.section.to_owned()] {
        assert!(!text.is_empty() && !text.contains(['{', '}']), "{name}: {text}");
    }
}

/// Each option has a reason of its own, and its run can be watched from shortly before what decides.
fn check_reasons(question: &Question) {
    let (name, options) = (question.name, question.options());
    let reasons = words::reasons(question);
    assert_eq!(reasons.len(), options.len(), "{name}");
    for (option, reason) in options.iter().zip(&reasons) {
        assert!(!reason.is_empty() && !reason.contains(['{', '}']), "{name}, {:?}: {reason}", option.claim);
    }
    for place in 0..options.len() {
        let answer = Answer::Chosen(vec![place]);
        let shown = question.demonstrate(&answer);
        assert!(shown.from >= question.before.len() && shown.from < shown.script.lines.len(), "{name}");
        run(&shown.script);
    }
    run(&question.demonstrate(&question.right()).script);
    // Each step of a story begins at a line of its own.
    let (steps, course) = (question.steps(), question.course());
    assert_eq!((steps.len(), course.len()), (question.story.len(), question.story.len()), "{name}");
    assert!(steps.is_sorted_by(|one, next| one < next), "{name}");
}

/// What the simulator itself finds in a story: the first violation, or how often a command is applied.
fn check_story(question: &Question, world: &World, script: &Script) {
    let right = question.options().iter().find(|option| option.right).map(|option| &option.claim);
    if let (Prompt::Changed(..) | Prompt::Forgotten(..), Some(Claim::Breaks(claimed))) =
        (&question.asked, right)
    {
        // Those that Figure 3 names; each follows from smaller ones, which the simulator checks, too.
        let named = |claim: &Claim| matches!(claim, Claim::Breaks(Some(_)));
        let named: Vec<&Claim> =
            question.options().iter().map(|option| &option.claim).filter(|it| named(it)).collect();
        let broken = world.violations().iter().map(|violation| violation.invariant);
        let first = broken.into_iter().find(|broken| named.contains(&&Claim::Breaks(Some(*broken))));
        assert_eq!(first, *claimed, "{}", question.name);
    }
    if let (Prompt::Applied(asked), Answer::Number(right)) = (&question.asked, question.right()) {
        assert_eq!(count_applies(script, &asked.command), right, "{}", question.name);
    }
}

/// How often a command is applied in a run, by all servers together.
fn count_applies(script: &Script, command: &str) -> u64 {
    let mut world = script.world().expect("it has a set-up");
    let mut runner = Runner::new(script);
    let (mut count, mut before) = (0, vec![Index::ZERO; 9]);
    loop {
        let goes_on = runner.advance(&mut world).expect("the run was shown before");
        for (server, before) in world.servers().zip(&mut before) {
            let now = server.raft().map_or(Index::ZERO, Raft::last_applied);
            let is_it = |index: u64| {
                let entry = server.raft().and_then(|raft| raft.log().get(Index(index)));
                entry.is_some_and(|entry| LogEntry::of(entry).command.as_deref() == Some(command))
            };
            // Who restarts begins at 0.
            let from = if now < *before { 0 } else { before.0 };
            count += (from + 1..=now.0).filter(|index| is_it(*index)).count() as u64;
            *before = now;
        }
        if !goes_on {
            return count;
        }
    }
}

/// No two options are equal, and each is shown by its own run.
fn check_options(question: &Question) {
    let (name, options) = (question.name, question.options());
    let right = options.iter().filter(|option| option.right).count();
    match &question.answers {
        Answers::Number { .. } => return,
        Answers::One(_) => assert_eq!(right, 1, "{name}"),
        Answers::All(_) => assert!(right > 0, "{name}"),
    }
    assert!((3..=9).contains(&options.len()), "{name}");
    let mut claims: Vec<String> = options.iter().map(|option| words::claim(&option.claim)).collect();
    claims.sort();
    claims.dedup();
    assert_eq!(claims.len(), options.len(), "{name}: two options are equal");
    for (place, option) in options.iter().enumerate() {
        // Only this option is answered wrongly, so it is the one that is shown.
        let wrong = |(at, option): (usize, &Choice)| option.right != (at == place);
        let chosen = options.iter().enumerate().filter(|it| wrong(*it)).map(|(at, _)| at);
        let script = question.watch(&Answer::Chosen(chosen.collect()));
        assert!(script.lines.ends_with(&option.shows), "{name}");
        run(&script);
    }
}

/// Asks all questions of a kind. Each of these misconceptions errs somewhere.
fn check_all(kind: Kind, mut mistaken: Vec<Misconception>) {
    for question in questions(kind) {
        check(&question);
        mistaken.retain(|why| question.mistakes.iter().all(|(known, _)| known != why));
    }
    assert_eq!(mistaken, [], "they never err");
}

/// Guessing by place does not help: among questions with as many options, each place is right about as often as the others.
/// Entries of a log and commands of a story have an order of their own.
#[test]
fn right_answers_are_spread_over_the_places() {
    const EACH: u64 = 120;
    let mut lost = [0_u64; 4];
    for kind in Kind::ALL {
        // By the number of options: how many questions there are, and how often each place is right.
        let mut places: BTreeMap<usize, (f64, Vec<f64>)> = BTreeMap::new();
        for number in 0..EACH {
            let level = Level::ALL[(number % 3) as usize];
            let question =
                Name { kind: *kind, level, seed: Seed::new(1_000 + number).expect("a seed") }.question();
            let options = question.options();
            match options.first().map(|option| &option.claim) {
                Some(Claim::Entry(_)) => lost[options.iter().filter(|option| option.right).count()] += 1,
                None | Some(Claim::Command(_)) => {}
                Some(_) => {
                    let (count, right) =
                        places.entry(options.len()).or_insert_with(|| (0.0, vec![0.0; options.len()]));
                    *count += 1.0;
                    right
                        .iter_mut()
                        .zip(options)
                        .for_each(|(right, option)| *right += f64::from(option.right));
                }
            }
        }
        for (options, (count, right)) in places {
            let share = right.iter().sum::<f64>() / count / options as f64;
            let deviation = (count * share * (1.0 - share)).sqrt();
            let is_usual = |right: &f64| (right - count * share).abs() <= 4.0 * deviation;
            assert!(right.iter().all(is_usual), "{}, {count} with {options} options: {right:?}", kind.name());
        }
    }
    // What can be lost is the end of a log: who always chooses the last entry is mostly wrong.
    assert!(lost[1..].iter().all(|count| *count > EACH / 3 / 6), "{lost:?}");
}

#[test]
fn elected() {
    check_all(Kind::Elected, vec![LongerLog, LastTermAlone, NewestLog, HighestTerm, MajorityOfRunning]);
}

#[test]
fn committed() {
    check_all(
        Kind::Committed,
        vec![StoredIsCommitted, LeaderDecides, AllMustStore, LeaderNotCounted, OldTermsAreLost],
    );
}

#[test]
fn possible() {
    check_all(
        Kind::Possible,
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
fn message() {
    check_all(
        Kind::Message,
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
        ],
    );
}

#[test]
fn story() {
    check_all(Kind::Story, vec![TakenIsKept, FirstLeaderWins, LastLeaderAlone, LeaderStays, TermIsForgotten]);
}

#[test]
fn rule() {
    check_all(Kind::Rule, vec![NothingBreaks, NamesTheDamage, TwoLeaders]);
}

#[test]
fn lost() {
    check_all(Kind::Lost, vec![NothingBreaks, NamesTheDamage, TwoLeaders]);
}

#[test]
fn applied() {
    check_all(Kind::Applied, vec![AppliedByAll, NeverAppliedAgain, AppliedByLeader]);
}

#[test]
fn timing() {
    check_all(
        Kind::Timing,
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
fn statements() {
    check_all(
        Kind::Statements,
        vec![LongerLog, StoredIsCommitted, LeaderDecides, NewestLog, HighestTerm, LeaderStays],
    );
}

#[test]
fn each_misconception_has_a_name_and_is_told() {
    for why in Misconception::all() {
        assert_eq!(Misconception::named(why.name()), Some(why));
        assert!(!words::misconception(why).is_empty());
    }
}

#[test]
fn names_lead_back() {
    for kind in Kind::ALL {
        assert_eq!(Kind::named(kind.name()), Some(*kind));
    }
    for level in Level::ALL {
        assert_eq!(Level::numbered(level.number()), Some(level));
    }
    assert_eq!((Seed::new(Seed::LIMIT), Level::numbered(4), Kind::named("none")), (None, None, None));
}
