//! The seven questions of the quiz of the Raft user study that are about Figure 2: Diego Ongaro and John Ousterhout, 2013, CC BY 4.0,
//! <https://github.com/ongardie/dissertation>. Their eighth is about membership changes. The quiz asked for explanations; the options
//! here are added, and runs decide which of them is right.

use super::committed::{Committed, Copies, loses, stays};
use super::misconception::Misconception;
use super::name::{Level, Name};
use super::possible::{Flaw, Possible, grown, has_its_log};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::scenario::Scenario;
use super::scene::{Scene, ServerInScene};
use super::solve::Existence;
use raftglass_raft::{Body, Entry, EntryId, Index, Message, ServerId, Term};
use raftglass_script::script::{self, Line, Script};

/// How the students of the study did in one question.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Study {
    /// What a full answer is worth.
    pub points: u32,
    /// What they got on average.
    pub mean: f64,
    /// How many got all points.
    pub full: u32,
}

impl Study {
    /// How many there were.
    pub const STUDENTS: u32 = 45;
    /// How many of them named the entries of the second question.
    pub const NAMED_ENTRIES: u32 = 12;

    /// Of each question, in their order.
    pub const ALL: [Study; 7] = [
        Study { points: 4, mean: 3.8, full: 27 },
        Study { points: 6, mean: 1.9, full: 8 },
        Study { points: 10, mean: 5.2, full: 5 },
        Study { points: 5, mean: 3.1, full: 17 },
        Study { points: 5, mean: 3.0, full: 24 },
        Study { points: 10, mean: 4.2, full: 6 },
        Study { points: 10, mean: 3.4, full: 7 },
    ];

    /// All questions.
    pub fn questions() -> impl Iterator<Item = Question> {
        let seeds = (0..Study::ALL.len() as u64).filter_map(super::name::Seed::new);
        seeds.map(|seed| Name { kind: super::name::Kind::Study, level: Level::Easy, seed }.question())
    }
}

impl Name {
    /// The number of a question of the study, from 1 on.
    #[must_use]
    pub fn study(self) -> Option<usize> {
        let place = self.seed.number() % Study::ALL.len() as u64;
        (self.kind == super::name::Kind::Study).then_some(place as usize + 1)
    }
}

pub(super) fn question(name: Name) -> Option<Question> {
    match name.study()? {
        1 => alone(name),
        2 => safe_to_apply(name),
        3 => beside_leader(name),
        4 => corrupted_next_index(name),
        5 => around_the_world(name),
        6 => lost_state(name),
        _ => old_leader(name),
    }
}

fn terms(log: &[u64]) -> Vec<Term> {
    log.iter().copied().map(Term).collect()
}

/// Which of these logs can there be? The third entry of the last one is missing.
fn alone(name: Name) -> Option<Question> {
    const LOGS: [&[u64]; 4] =
        [&[1, 1, 3, 2, 2], &[1, 1, 2, 2, 2, 3], &[1, 1, 3, 3, 5], &[1, 1, 0, 2, 2, 2, 2]];
    let nobody = Scene { servers: Vec::new() };
    let mut flaws = Vec::new();
    let mut option = |log: &&[u64]| {
        let log = terms(log);
        let right = match nobody.allows(&log) {
            Existence::Impossible(flaw) => {
                flaws.push((log.clone(), flaw));
                false
            }
            existence => matches!(existence, Existence::Reached(_)),
        };
        // Leaders append one entry after the other, so that nothing is ever missing.
        let whole: Vec<Term> = log.iter().copied().filter(|term| *term > Term::ZERO).collect();
        let scenario = grown(&whole)?;
        let shows = scenario
            .lines
            .iter()
            .skip(1)
            .cloned()
            .chain([has_its_log(&scenario, ServerId::new(1)?)?])
            .collect();
        Some(Choice { claim: Claim::Log(log), right, shows })
    };
    let options = LOGS.iter().map(&mut option).collect::<Option<Vec<Choice>>>()?;
    let mistakes = vec![
        (Misconception::NoTermWithoutEntry, Answer::Chosen(vec![1])),
        (Misconception::AnyTerms, Answer::Chosen(vec![0, 1, 2])),
    ];
    let asked = Prompt::Possible(Possible { leader: None, flaws });
    Some(made(name, nobody, asked, Answers::All(options), mistakes, Scenario::new(3).lines))
}

fn servers(term: u64, logs: &[&[u64]]) -> Scene {
    let seen = |(number, log): (u8, &&[u64])| {
        let id = ServerId::new(number)?;
        let term = Term(term);
        Some(ServerInScene { id, up: true, leads: false, term, vote: None, log: terms(log), commit: None })
    };
    Scene { servers: (1..).zip(logs).filter_map(seen).collect() }
}

/// Which entries may safely be applied? Those that no server can win without.
fn safe_to_apply(name: Name) -> Option<Question> {
    let mut scene =
        servers(4, &[&[1, 1, 2, 2, 2, 2, 4], &[1, 1, 1, 3], &[1, 1, 2, 2, 2], &[1], &[1, 1, 2, 2, 2, 2]]);
    scene.servers.iter_mut().take(1).for_each(|server| server.leads = true);
    let leader = scene.servers.first()?;
    let scenario = Scenario::from_disks(&scene);
    let mut entries = Vec::new();
    let mut option = |entry: EntryId| {
        let loss = loses(&scenario, leader.id, entry);
        let lost_to = loss.as_ref().map(|(to, _)| *to);
        entries.push(Copies { entry, on: scene.set(|server| server.has(entry)), lost_to });
        let shows = match loss {
            Some((_, lines)) => lines,
            None => stays(&scenario, leader.id, entry)?,
        };
        Some(Choice { claim: Claim::Entry(entry), right: lost_to.is_none(), shows })
    };
    let options = leader.entries().map(&mut option).collect::<Option<Vec<Choice>>>()?;
    let on = |enough: usize| Answer::chosen(entries.iter().map(|copies| copies.on.len() >= enough));
    let mistakes = vec![
        (Misconception::StoredIsCommitted, on(scene.majority())),
        (Misconception::AllMustStore, on(scene.servers.len())),
        (Misconception::LeaderDecides, on(0)),
    ];
    let asked = Committed { leader: leader.id, term: leader.term, known: None, entries };
    let before = scenario.lines.clone();
    Some(made(name, scene, Prompt::Committed(asked), Answers::All(options), mistakes, before))
}

/// Which logs can a follower have beside this leader's?
fn beside_leader(name: Name) -> Option<Question> {
    const LOGS: [&[u64]; 5] = [
        &[1, 1, 2, 2, 3],
        &[1, 1, 2, 2, 4, 5],
        &[1, 1, 6, 6, 6, 6, 6],
        &[1, 1, 3, 3, 2, 2],
        &[1, 1, 1, 1, 1, 1],
    ];
    let mut scene = servers(7, &[&[1, 1, 3, 3, 3, 5]]);
    scene.servers.iter_mut().for_each(|server| server.leads = true);
    let mut flaws = Vec::new();
    let mut option = |log: &&[u64]| {
        let log = terms(log);
        let existence = scene.allows(&log);
        if let Existence::Impossible(flaw) = existence {
            flaws.push((log.clone(), flaw));
        }
        // The search that has found it tells no run.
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
    let asked = Prompt::Possible(Possible { leader, flaws });
    Some(made(name, scene, asked, Answers::All(options), mistakes, before))
}

/// Is a wrong nextIndex safe? A follower is sent what a leader would send for each nextIndex.
fn corrupted_next_index(name: Name) -> Option<Question> {
    const LEADER: [u64; 5] = [1, 1, 2, 2, 3];
    const FOLLOWERS: [&[u64]; 4] = [&[1, 1, 2, 2, 3], &[1, 1, 2], &[1, 1, 1, 1], &[1]];
    let (mut deletes, mut skips) = (false, false);
    for scene in FOLLOWERS.map(|log| servers(3, &[&LEADER, log])) {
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
            let super::message::Outcome::Appends { log, .. } = follower.answer(&message)? else {
                return None;
            };
            deletes |= !log.starts_with(follower.log.get(..agrees.0 as usize)?);
            skips |= log != follower.log && !leader.log.starts_with(&log);
        }
    }
    let options = said(name, [!deletes && !skips, deletes, skips], &[]);
    let mistakes = vec![(Misconception::AlwaysCuts, Answer::Chosen(vec![1]))];
    Some(studied(name, options, mistakes, Scenario::new(3).lines))
}

/// What has to change where messages take long? Whether somebody leads and stays the leader decides.
fn around_the_world(name: Name) -> Option<Question> {
    const SERVERS: &str =
        "raftglass servers=5 noop=off election-timeout=150..300ms heartbeat=50ms latency=150..160ms";
    const LATER: &str =
        "wait 10s\nmark \"later\"\nwait 10s\nexpect messages RequestVote any any = 0\nexpect leader";
    let works = |change: &str| runs(&lines(&format!("{SERVERS}\n{change}\n{LATER}")));
    let longer = "dial election-timeout 1500..3000ms";
    let usual = works("");
    let right = [usual, !usual && works(longer), !usual && works("dial heartbeat 20ms")];
    let shows = lines(&format!("{SERVERS}\nwait 2s\n{longer}\nwait until leader\nexpect leader"));
    let options = said(name, right, shows.get(1..)?);
    let mistakes = vec![(Misconception::ReplyTakesNoTime, Answer::Chosen(vec![0]))];
    Some(studied(name, options, mistakes, lines(SERVERS)))
}

/// S2 votes for S1, or stores its entry, and forgets it. Then S3 stands for election.
fn lost_state(name: Name) -> Option<Question> {
    const SERVERS: &str = "raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s";
    const VOTE: &str = "partition S1 S2 | S3\nelect S1\nwait 100ms\ncrash S2\ndisk S2 holds term 1\nrestart S2\n\
                        partition S1 | S2 S3\ntimeout S3\nwait 100ms";
    const ENTRY: &str = "partition S1 S2 | S3\nelect S1\npropose S1 \"a\"\nwait until S1 commit 1\ncrash S2\n\
                         disk S2 holds term 1 vote S1\nrestart S2\npartition S1 | S2 S3\ntimeout S3\nwait 100ms\ntimeout S3\nwait 100ms";
    let is_safe = |story: &str| runs(&lines(&format!("{SERVERS}\n{story}\nexpect invariants hold")));
    let (vote, entry) = (is_safe(VOTE), is_safe(ENTRY));
    let mut options = said(name, [vote && entry, vote && !entry, !vote && entry, !vote && !entry], &[]);
    for (place, option) in options.iter_mut().enumerate() {
        // Who takes the second loss for harmless sees that one.
        let (story, property) =
            if place == 2 { (ENTRY, "LeaderCompleteness") } else { (VOTE, "ElectionSafety") };
        option.shows = lines(&format!("{SERVERS}\n{story}\nexpect violated {property}")).get(1..)?.to_vec();
    }
    let mistakes = vec![(Misconception::NothingBreaks, Answer::Chosen(vec![0]))];
    Some(studied(name, options, mistakes, lines(SERVERS)))
}

/// S1 has sent its entry to S2, which is elected then. S3 has not heard of that, and gets the entry from S1.
fn old_leader(name: Name) -> Option<Question> {
    const STORY: &str = "raftglass servers=5 noop=off election-timeout=60..60s heartbeat=60s\nelect S1\nwait 100ms\n\
                         partition S1 S2 | S3 S4 S5\npropose S1 \"a\"\nwait 100ms\npartition S1 S3 | S2 S4 S5\nelect S2\nwait 100ms\n\
                         timeout S1\nwait 100ms";
    let ends = |expected: &str| runs(&lines(&format!("{STORY}\nexpect {expected}")));
    let [no, lacks, has] =
        ["S1 commit 0", "S1 commit 1 and S2 last 0", "S1 commit 1 and S2 has 1:a and invariants hold"]
            .map(ends);
    let shows = lines(&format!("{STORY}\nexpect S1 commit 1"));
    let options = said(name, [no, lacks, has], shows.get(1..)?);
    let mistakes = vec![(Misconception::OldLeaderIsObeyed, Answer::Chosen(vec![1]))];
    Some(studied(name, options, mistakes, shows.get(..1)?.to_vec()))
}

fn lines(script: &str) -> Vec<Line> {
    Script::parse(script).map(|script| script.lines).unwrap_or_default()
}

/// Whether a run does all that its lines say.
fn runs(lines: &[Line]) -> bool {
    !lines.is_empty() && script::run(&Script { lines: lines.to_vec() }).is_ok()
}

/// Answers in words, of which each is right or not.
fn said<const MANY: usize>(name: Name, right: [bool; MANY], shows: &[Line]) -> Vec<Choice> {
    let number = name.study().unwrap_or_default();
    let option =
        |(place, right)| Choice { claim: Claim::Study { number, place }, right, shows: shows.to_vec() };
    right.into_iter().enumerate().map(option).collect()
}

fn studied(
    name: Name,
    options: Vec<Choice>,
    mistakes: Vec<(Misconception, Answer)>,
    before: Vec<Line>,
) -> Question {
    let scene = Scene { servers: Vec::new() };
    made(name, scene, Prompt::Study, Answers::One(options), mistakes, before)
}

fn made(
    name: Name,
    scene: Scene,
    asked: Prompt,
    answers: Answers,
    mistakes: Vec<(Misconception, Answer)>,
    before: Vec<Line>,
) -> Question {
    Question { name, scene, story: Vec::new(), asked, answers, mistakes, before }.deduplicated()
}
