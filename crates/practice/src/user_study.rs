//! The quiz of the Raft user study: Diego Ongaro and John Ousterhout, 2013, CC BY 4.0,
//! <https://github.com/ongardie/dissertation>.
//!
//! Contains the seven questions about Figure 2; the eighth is about membership changes. The original quiz
//! asked for explanations. The options are added here, and runs determine which are correct.

use super::committed_entries::{Committed, Copies, find_loss, survival_lines};
use super::misconception::Misconception;
use super::possible_logs::{Flaw, Possible, expect_current_log, scenario_for_log};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::question_name::{Level, Name};
use super::scenario::Scenario;
use super::scene::{Scene, ServerInScene};
use super::solve::Existence;
use raftglass_raft::{Body, Entry, EntryId, Index, Message, ServerId, Term};
use raftglass_script::script::{self, Line, Script};

/// Results of the participants in the Raft user study for one quiz question.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Study {
    /// Maximum points for the question.
    pub points: u32,
    /// Mean points scored.
    pub mean: f64,
    /// Number of participants who scored full points.
    pub full: u32,
}

impl Study {
    /// Number of participants in the study.
    pub const STUDENTS: u32 = 45;
    /// Number of participants who correctly named the entries that are safe to apply (question 2).
    pub const NAMED_ENTRIES: u32 = 12;

    /// Results for each question, in order.
    pub const ALL: [Study; 7] = [
        Study { points: 4, mean: 3.8, full: 27 },
        Study { points: 6, mean: 1.9, full: 8 },
        Study { points: 10, mean: 5.2, full: 5 },
        Study { points: 5, mean: 3.1, full: 17 },
        Study { points: 5, mean: 3.0, full: 24 },
        Study { points: 10, mean: 4.2, full: 6 },
        Study { points: 10, mean: 3.4, full: 7 },
    ];

    /// Returns the seven quiz questions, in order.
    pub fn questions() -> impl Iterator<Item = Question> {
        let seeds = (0..Study::ALL.len() as u64).filter_map(super::question_name::Seed::new);
        seeds.map(|seed| {
            Name { kind: super::question_name::QuestionKind::Study, level: Level::Easy, seed }.question()
        })
    }
}

impl Name {
    /// Returns the question's one-based number in the Raft user study's quiz, or `None` if it is not from
    /// that quiz.
    #[must_use]
    pub fn study(self) -> Option<usize> {
        let position = self.seed.number() % Study::ALL.len() as u64;
        (self.kind == super::question_name::QuestionKind::Study).then_some(position as usize + 1)
    }
}

pub(super) fn question(name: Name) -> Option<Question> {
    match name.study()? {
        1 => possible_logs(name),
        2 => safe_to_apply(name),
        3 => follower_logs(name),
        4 => corrupted_next_index(name),
        5 => high_latency(name),
        6 => lost_state(name),
        _ => old_leader(name),
    }
}

fn terms(log: &[u64]) -> Vec<Term> {
    log.iter().copied().map(Term).collect()
}

/// Builds question 1: which of four logs can exist. The last log lacks its third entry.
fn possible_logs(name: Name) -> Option<Question> {
    const LOGS: [&[u64]; 4] =
        [&[1, 1, 3, 2, 2], &[1, 1, 2, 2, 2, 3], &[1, 1, 3, 3, 5], &[1, 1, 0, 2, 2, 2, 2]];
    let empty_scene = Scene { servers: Vec::new() };
    let mut flaws = Vec::new();
    let mut option = |log: &&[u64]| {
        let log = terms(log);
        let right = match empty_scene.allows(&log) {
            Existence::Impossible(flaw) => {
                flaws.push((log.clone(), flaw));
                false
            }
            existence => matches!(existence, Existence::Reached(_)),
        };
        // Leaders append entries consecutively, so the demonstration omits the gap.
        let without_gaps: Vec<Term> = log.iter().copied().filter(|term| *term > Term::ZERO).collect();
        let scenario = scenario_for_log(&without_gaps)?;
        let shows = scenario
            .lines
            .iter()
            .skip(1)
            .cloned()
            .chain([expect_current_log(&scenario, ServerId::new(1)?)?])
            .collect();
        Some(Choice { claim: Claim::Log(log), right, shows })
    };
    let options = LOGS.iter().map(&mut option).collect::<Option<Vec<Choice>>>()?;
    let mistakes = vec![
        (Misconception::NoTermWithoutEntry, Answer::Chosen(vec![1])),
        (Misconception::AnyTerms, Answer::Chosen(vec![0, 1, 2])),
    ];
    let prompt = Prompt::Possible(Possible { leader: None, flaws });
    Some(build_question(name, empty_scene, prompt, Answers::All(options), mistakes, Scenario::new(3).lines))
}

fn scene_from_logs(term: u64, logs: &[&[u64]]) -> Scene {
    let make_server = |(number, log): (u8, &&[u64])| {
        let id = ServerId::new(number)?;
        let term = Term(term);
        Some(ServerInScene { id, up: true, leads: false, term, vote: None, log: terms(log), commit: None })
    };
    Scene { servers: (1..).zip(logs).filter_map(make_server).collect() }
}

/// Builds question 2: which entries can safely be applied. These are the entries without which no server can
/// be elected.
fn safe_to_apply(name: Name) -> Option<Question> {
    let mut scene = scene_from_logs(
        4,
        &[&[1, 1, 2, 2, 2, 2, 4], &[1, 1, 1, 3], &[1, 1, 2, 2, 2], &[1], &[1, 1, 2, 2, 2, 2]],
    );
    scene.servers.iter_mut().take(1).for_each(|server| server.leads = true);
    let leader = scene.servers.first()?;
    let scenario = Scenario::from_disks(&scene);
    let mut entries = Vec::new();
    let mut option = |entry: EntryId| {
        let loss = find_loss(&scenario, leader.id, entry);
        let lost_to = loss.as_ref().map(|(to, _)| *to);
        entries.push(Copies { entry, on: scene.servers_where(|server| server.has(entry)), lost_to });
        let shows = match loss {
            Some((_, lines)) => lines,
            None => survival_lines(&scenario, leader.id, entry)?,
        };
        Some(Choice { claim: Claim::Entry(entry), right: lost_to.is_none(), shows })
    };
    let options = leader.entries().map(&mut option).collect::<Option<Vec<Choice>>>()?;
    let stored_on =
        |min_copies: usize| Answer::chosen(entries.iter().map(|copies| copies.on.len() >= min_copies));
    let mistakes = vec![
        (Misconception::StoredIsCommitted, stored_on(scene.majority())),
        (Misconception::AllMustStore, stored_on(scene.servers.len())),
        (Misconception::LeaderDecides, stored_on(0)),
    ];
    let prompt = Committed { leader: leader.id, term: leader.term, known: None, entries };
    let before = scenario.lines.clone();
    Some(build_question(name, scene, Prompt::Committed(prompt), Answers::All(options), mistakes, before))
}

/// Builds question 3: which logs a follower of the given leader can have.
fn follower_logs(name: Name) -> Option<Question> {
    const LOGS: [&[u64]; 5] = [
        &[1, 1, 2, 2, 3],
        &[1, 1, 2, 2, 4, 5],
        &[1, 1, 6, 6, 6, 6, 6],
        &[1, 1, 3, 3, 2, 2],
        &[1, 1, 1, 1, 1, 1],
    ];
    let mut scene = scene_from_logs(7, &[&[1, 1, 3, 3, 3, 5]]);
    scene.servers.iter_mut().for_each(|server| server.leads = true);
    let mut flaws = Vec::new();
    let mut option = |log: &&[u64]| {
        let log = terms(log);
        let existence = scene.allows(&log);
        if let Existence::Impossible(flaw) = existence {
            flaws.push((log.clone(), flaw));
        }
        // `Scene::allows` does not return a script, so there is no demonstration.
        Choice {
            claim: Claim::Log(log),
            right: matches!(existence, Existence::Reached(_)),
            shows: Vec::new(),
        }
    };
    let options: Vec<Choice> = LOGS.iter().map(&mut option).collect();
    let falls =
        |log: &[Term]| flaws.iter().any(|(flawed, flaw)| flawed == log && matches!(flaw, Flaw::Falls(_)));
    let mistakes = vec![
        (Misconception::OnlyThatEntry, Answer::chosen(LOGS.iter().map(|log| !falls(&terms(log))))),
        (Misconception::PartOfLeaders, Answer::Chosen(Vec::new())),
    ];
    let leader = scene.servers.first().map(|server| server.id);
    let before = scene.lines();
    let prompt = Prompt::Possible(Possible { leader, flaws });
    Some(build_question(name, scene, prompt, Answers::All(options), mistakes, before))
}

/// Builds question 4: whether a corrupted nextIndex is safe. Sends followers the AppendEntries for every
/// possible nextIndex.
fn corrupted_next_index(name: Name) -> Option<Question> {
    const LEADER: [u64; 5] = [1, 1, 2, 2, 3];
    const FOLLOWERS: [&[u64]; 4] = [&[1, 1, 2, 2, 3], &[1, 1, 2], &[1, 1, 1, 1], &[1]];
    let (mut deletes, mut skips) = (false, false);
    for scene in FOLLOWERS.map(|log| scene_from_logs(3, &[&LEADER, log])) {
        let [leader, follower] = &scene.servers[..] else { return None };
        let agrees = leader.agrees_with(follower);
        for previous in 0..=LEADER.len() {
            let term =
                previous.checked_sub(1).and_then(|last| leader.log.get(last)).copied().unwrap_or_default();
            let prev_log = EntryId { index: Index(previous as u64), term };
            let entries: Vec<Entry> =
                leader.log.iter().skip(previous).map(|term| Entry::command(*term, *b"x")).collect();
            let body = Body::AppendEntries { prev_log, entries: entries.into(), leader_commit: Index::ZERO };
            let message = Message { from: leader.id, to: follower.id, term: leader.term, body };
            let super::message_handling::Outcome::Appends { log, .. } = follower.answer(&message)? else {
                return None;
            };
            deletes |= !log.starts_with(follower.log.get(..agrees.0 as usize)?);
            skips |= log != follower.log && !leader.log.starts_with(&log);
        }
    }
    let options = text_options(name, [!deletes && !skips, deletes, skips], &[]);
    let mistakes = vec![(Misconception::AlwaysCuts, Answer::Chosen(vec![1]))];
    Some(text_question(name, options, mistakes, Scenario::new(3).lines))
}

/// Builds question 5: what must change when message latency is high. An option is correct if it results in a
/// stable leader.
fn high_latency(name: Name) -> Option<Question> {
    const SERVERS: &str =
        "raftglass servers=5 noop=off election-timeout=150..300ms heartbeat=50ms latency=150..160ms";
    const LATER: &str =
        "wait 10s\nmark \"later\"\nwait 10s\nexpect messages RequestVote any any = 0\nexpect leader";
    let works = |change: &str| script_succeeds(&parse_lines(&format!("{SERVERS}\n{change}\n{LATER}")));
    let longer = "dial election-timeout 1500..3000ms";
    let usual = works("");
    let right = [usual, !usual && works(longer), !usual && works("dial heartbeat 20ms")];
    let shows = parse_lines(&format!("{SERVERS}\nwait 2s\n{longer}\nwait until leader\nexpect leader"));
    let options = text_options(name, right, shows.get(1..)?);
    let mistakes = vec![(Misconception::ReplyTakesNoTime, Answer::Chosen(vec![0]))];
    Some(text_question(name, options, mistakes, parse_lines(SERVERS)))
}

/// Builds question 6: whether losing state is safe. S2 votes for S1 or stores its entry, and loses that
/// state. Then S3 runs for election.
fn lost_state(name: Name) -> Option<Question> {
    const SERVERS: &str = "raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s";
    const VOTE: &str = "partition S1 S2 | S3\nelect S1\nwait 100ms\ncrash S2\ndisk S2 holds term 1\nrestart S2\n\
                        partition S1 | S2 S3\ntimeout S3\nwait 100ms";
    const ENTRY: &str = "partition S1 S2 | S3\nelect S1\npropose S1 \"a\"\nwait until S1 commit 1\ncrash S2\n\
                         disk S2 holds term 1 vote S1\nrestart S2\npartition S1 | S2 S3\ntimeout S3\nwait 100ms\ntimeout S3\nwait 100ms";
    let is_safe =
        |story: &str| script_succeeds(&parse_lines(&format!("{SERVERS}\n{story}\nexpect invariants hold")));
    let (vote, entry) = (is_safe(VOTE), is_safe(ENTRY));
    let mut options =
        text_options(name, [vote && entry, vote && !entry, !vote && entry, !vote && !entry], &[]);
    for (position, option) in options.iter_mut().enumerate() {
        // The option that calls only the loss of the entry harmless is refuted by that loss.
        let (story, property) =
            if position == 2 { (ENTRY, "LeaderCompleteness") } else { (VOTE, "ElectionSafety") };
        option.shows =
            parse_lines(&format!("{SERVERS}\n{story}\nexpect violated {property}")).get(1..)?.to_vec();
    }
    let mistakes = vec![(Misconception::NothingBreaks, Answer::Chosen(vec![0]))];
    Some(text_question(name, options, mistakes, parse_lines(SERVERS)))
}

/// Builds question 7: whether an old leader can still commit. S1 replicates its entry to S2, which is then
/// elected. S3 is still in the old term and accepts the entry from S1.
fn old_leader(name: Name) -> Option<Question> {
    const STORY: &str = "raftglass servers=5 noop=off election-timeout=60..60s heartbeat=60s\nelect S1\nwait 100ms\n\
                         partition S1 S2 | S3 S4 S5\npropose S1 \"a\"\nwait 100ms\npartition S1 S3 | S2 S4 S5\nelect S2\nwait 100ms\n\
                         timeout S1\nwait 100ms";
    let ends_with = |expected: &str| script_succeeds(&parse_lines(&format!("{STORY}\nexpect {expected}")));
    let [no, lacks, has] =
        ["S1 commit 0", "S1 commit 1 and S2 last 0", "S1 commit 1 and S2 has 1:a and invariants hold"]
            .map(ends_with);
    let shows = parse_lines(&format!("{STORY}\nexpect S1 commit 1"));
    let options = text_options(name, [no, lacks, has], shows.get(1..)?);
    let mistakes = vec![(Misconception::OldLeaderIsObeyed, Answer::Chosen(vec![1]))];
    Some(text_question(name, options, mistakes, shows.get(..1)?.to_vec()))
}

fn parse_lines(script: &str) -> Vec<Line> {
    Script::parse(script).map(|script| script.lines).unwrap_or_default()
}

/// Returns whether the script is non-empty and runs without failure.
fn script_succeeds(lines: &[Line]) -> bool {
    !lines.is_empty() && script::run(&Script { lines: lines.to_vec() }).is_ok()
}

/// Creates the prewritten options of a quiz question. `right` gives whether each is correct, and `shows` the
/// script lines that demonstrate it.
fn text_options<const N: usize>(name: Name, right: [bool; N], shows: &[Line]) -> Vec<Choice> {
    let number = name.study().unwrap_or_default();
    let option = |(position, right)| Choice {
        claim: Claim::Study { number, place: position },
        right,
        shows: shows.to_vec(),
    };
    right.into_iter().enumerate().map(option).collect()
}

/// Builds a single-choice question with prewritten options, which shows no server state.
fn text_question(
    name: Name,
    options: Vec<Choice>,
    mistakes: Vec<(Misconception, Answer)>,
    before: Vec<Line>,
) -> Question {
    let scene = Scene { servers: Vec::new() };
    build_question(name, scene, Prompt::Study, Answers::One(options), mistakes, before)
}

fn build_question(
    name: Name,
    scene: Scene,
    prompt: Prompt,
    answers: Answers,
    mistakes: Vec<(Misconception, Answer)>,
    before: Vec<Line>,
) -> Question {
    Question { name, scene, story: Vec::new(), asked: prompt, answers, mistakes, before }.deduplicated()
}
