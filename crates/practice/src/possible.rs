//! Can this log exist (§5.3)? One that can has been seen in a run. One that cannot is refused by the servers, or breaks Log
//! Matching as soon as it stands beside the others.

use super::misconception::Misconception;
use super::name::{Level, Name};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::scenario::{ELECTION, Scenario, act, expect, step, wait};
use super::scene::{Scene, ServerInScene, letters};
use super::shuffle::shuffle;
use super::solve::{differs, falls};
use raftglass_raft::{Durable, Index, ServerId, ServerSet, Term};
use raftglass_script::script::{self, Condition, DiskState, Fact, Line, LogEntry, Script, Step};
use raftglass_sim::{Action, Generator, Invariant, Micros};

/// Which logs are asked about, and beside which others.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Possible {
    /// The leader beside whose log they stand, if there is one.
    pub leader: Option<ServerId>,
    /// What is wrong with each log that cannot exist.
    pub flaws: Vec<(Vec<Term>, Flaw)>,
}

/// What is wrong with a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Flaw {
    /// At this index it has a lower term than right before.
    Falls(Index),
    /// It shares an entry with a server and differs from it before.
    Differs {
        /// The server.
        from: ServerId,
        /// The entry with the same index and term.
        shared: Index,
        /// An earlier one that is not the same.
        at: Index,
    },
    /// A term begins at one index here and at another one on a server, though it has one leader.
    Begins {
        /// The server.
        from: ServerId,
        /// The first entry of the term in this log.
        at: Index,
        /// The same on the server.
        there: Index,
    },
    /// There is no entry at this index, but behind it.
    Gap(Index),
    /// It has an entry from the term of the leader that the leader does not have.
    Unsent {
        /// The leader.
        leader: ServerId,
        /// The entry.
        at: Index,
    },
    /// It has an entry from a later term than the leader's, and lacks one that the leader has committed.
    Uncommitted {
        /// The leader.
        leader: ServerId,
        /// The entry that the leader has committed.
        index: Index,
        /// The later term.
        term: Term,
    },
}

impl Possible {
    /// The servers that the question shows, without the others, as lines of a script: these would give the answer away.
    pub(super) fn shown(&self, scene: &Scene) -> Vec<Line> {
        let leads = self.leader.and_then(|leader| scene.server(leader));
        let Some((leader, before)) = leads.and_then(|leader| Some((leader, leader.term.0.checked_sub(1)?)))
        else {
            return scene.shown_alone();
        };
        let own = leader.log.iter().filter(|term| **term == leader.term).count();
        let older = leader.log.iter().copied().filter(|term| *term < leader.term).collect();
        let elected =
            ServerInScene { term: Term(before), vote: None, leads: false, log: older, ..leader.clone() };
        let proposes = (leader.log.len() - own..leader.log.len()).flat_map(|place| {
            let command = letters(place);
            [act(Action::Propose { server: leader.id, command }), wait(ELECTION)]
        });
        let mut lines = Scene { servers: vec![elected] }.shown_alone();
        lines.extend([act(Action::Timeout { server: leader.id }), wait(ELECTION)]);
        lines.extend(proposes);
        lines
    }
}

/// How many logs there are to choose from.
const OPTIONS: usize = 5;

pub(super) fn draw(name: Name, rng: &mut Generator) -> Option<Question> {
    match name.level {
        Level::Easy => alone(name, rng),
        Level::Medium | Level::Hard => beside_others(name, rng),
    }
}

/// Each log by itself.
fn alone(name: Name, rng: &mut Generator) -> Option<Question> {
    let logs = different((0..OPTIONS).map(|_| some_log(rng)))?;
    let mut flaws = Vec::new();
    let mut option = |log: &Vec<Term>| {
        let scenario = grown(log)?;
        let grown = scenario.cluster.disk(FIRST)?.log().iter_from(Index(1)).map(|(_, entry)| entry.term);
        let right = grown.eq(log.iter().copied());
        if !right {
            flaws.push((log.clone(), falls(log)?));
        }
        // The first line is the cluster, which all options share.
        let shows = scenario.lines.iter().skip(1).cloned().chain([has_its_log(&scenario, FIRST)?]).collect();
        Some(Choice { claim: Claim::Log(log.clone()), right, shows })
    };
    let options: Vec<Choice> = logs.iter().map(&mut option).collect::<Option<_>>()?;
    let steps =
        |log: &[Term], most: u64| log.windows(2).all(|pair| (0..=most).any(|up| pair[0].0 + up == pair[1].0));
    let believed = |is: &dyn Fn(&[Term]) -> bool| Answer::chosen(logs.iter().map(|log| is(log)));
    let mistakes = vec![
        (Misconception::NoTermWithoutEntry, believed(&|log| steps(log, 1))),
        (Misconception::StartsWithTermOne, believed(&|log| log.is_sorted() && log.first() == Some(&Term(1)))),
        (Misconception::AnyTerms, believed(&|_| true)),
    ];
    if flaws.is_empty() || flaws.len() == options.len() {
        return None;
    }
    let (asked, answers) = (Prompt::Possible(Possible { leader: None, flaws }), Answers::All(options));
    Question {
        name,
        scene: Scene { servers: Vec::new() },
        story: Vec::new(),
        asked,
        answers,
        mistakes,
        before: Scenario::new(3).lines,
    }
    .accepted()
}

/// Three to five entries; in about half of the logs the term falls once.
fn some_log(rng: &mut Generator) -> Vec<Term> {
    let mut term = 1 + rng.below(2) * rng.below(3);
    let mut log = vec![Term(term)];
    for _ in 0..2 + rng.below(3) {
        term += [0, 0, 1, 1, 2][rng.below(5) as usize];
        log.push(Term(term));
    }
    if rng.below(2) == 0 {
        let place = 1 + rng.below(log.len() as u64 - 1) as usize;
        let before = log[place - 1].0;
        log[place] = Term(1 + rng.below(before));
    }
    log
}

const FIRST: ServerId = server(1);
const SECOND: ServerId = server(2);

const fn server(number: u8) -> ServerId {
    match ServerId::new(number) {
        Some(server) => server,
        None => panic!("it is from 1 to 63"),
    }
}

/// A run in which S1 gets a log, or as much of it as it takes. It leads in each of its terms. Where a term falls, S2 has led in
/// that one, comes back later, and sends S1 an entry.
pub(super) fn grown(log: &[Term]) -> Option<Scenario> {
    let fall = log.windows(2).position(|pair| pair[1] < pair[0]).map(|before| before + 1);
    let whole = log.get(..fall.unwrap_or(log.len()))?;
    let older = fall.and_then(|fall| log.get(fall).copied());
    let mut terms: Vec<Term> = whole.iter().copied().chain(older).collect();
    terms.sort_unstable();
    terms.dedup();
    let mut scenario = Scenario::new(3).paced(Micros::from_millis(30));
    let mut heard = scenario.cluster.members();
    for term in terms {
        let leader = if Some(term) == older { SECOND } else { FIRST };
        if !scenario.lead(leader, term, heard) {
            return None;
        }
        whole.iter().filter(|other| **other == term).for_each(|_| scenario.propose(leader));
        if Some(term) == older {
            heard = [FIRST, server(3)].into_iter().collect();
        }
    }
    if older.is_some() {
        scenario.connect(scenario.cluster.members());
        scenario.propose(SECOND);
    }
    Some(scenario)
}

/// Logs of the others at the same moment.
fn beside_others(name: Name, rng: &mut Generator) -> Option<Question> {
    let mut scenario = Scenario::new(if name.level == Level::Hard { 6 } else { 5 });
    scenario.run_elections(4 + rng.below(4), rng);
    if name.level == Level::Medium {
        // The first server leads: it can be shown alone.
        scenario.partition(FIRST, 700_000, rng);
        scenario.campaign(FIRST);
        scenario.partition(FIRST, 500_000, rng);
        (0..rng.below(3)).for_each(|_| scenario.propose(FIRST));
    }
    let scene = scenario.scene();
    if !scene.is_varied() {
        return None;
    }
    let newest = scene.servers.iter().max_by_key(|server| (server.leads, server.term))?;
    let leader = (name.level == Level::Medium).then_some(FIRST);
    let shown: ServerSet = match leader {
        Some(first) if !newest.leads || newest.id != first => return None,
        Some(first) => [first].into_iter().collect(),
        None => scenario.cluster.members().iter().take(3).collect(),
    };
    let (shown, hidden): (Vec<ServerInScene>, Vec<ServerInScene>) =
        scene.servers.iter().cloned().partition(|server| shown.contains(server.id));
    // Without the others, nobody could lead in the picture.
    if leader.is_none() && shown.iter().any(|server| server.leads) {
        return None;
    }
    let is_shown = |log: &[Term]| shown.iter().any(|server| server.log == log);
    let real: Vec<&ServerInScene> = hidden.iter().filter(|server| !is_shown(&server.log)).collect();
    let mut flaws = Vec::new();
    let mut options = Vec::new();
    for place in 0..OPTIONS {
        let server = real.get(place % real.len().max(1))?;
        if place < real.len() && place < OPTIONS - 1 {
            let shows = vec![has_its_log(&scenario, server.id)?];
            options.push(Choice { claim: Claim::Log(server.log.clone()), right: true, shows });
            continue;
        }
        const TRIES: usize = 20;
        let (log, flaw) = (0..TRIES).find_map(|_| {
            let log = spoiled(&server.log, &shown, rng)?;
            let is_new = options.iter().all(|option: &Choice| option.claim != Claim::Log(log.clone()));
            let flaw = shown.iter().find_map(|other| differs(&log, other)).filter(|_| is_new)?;
            Some((log, flaw))
        })?;
        let holds = holds(&scenario, server.id, &log)?;
        flaws.push((log.clone(), flaw));
        let broken = step(Step::Expect(Condition::Violated(Invariant::LogMatching, None)));
        options.push(Choice { claim: Claim::Log(log), right: false, shows: vec![holds, broken] });
    }
    shuffle(&mut options, rng);
    let logs = different(options.iter().filter_map(|option| match &option.claim {
        Claim::Log(log) => Some(log.clone()),
        _ => None,
    }))?;
    let right = |place: usize| options.get(place).is_some_and(|option| option.right);
    let believed = |is: &dyn Fn(usize, &[Term]) -> bool| {
        Answer::chosen(logs.iter().enumerate().map(|(place, log)| is(place, log)))
    };
    let longest = shown.iter().map(|server| server.log.len()).max()?;
    let is_part = |log: &[Term]| shown.iter().any(|server| server.log.starts_with(log));
    let mistakes = vec![
        (Misconception::NotLongerThanLeader, believed(&|place, log| right(place) && log.len() <= longest)),
        (Misconception::PartOfLeaders, believed(&|_, log| is_part(log))),
        (Misconception::OnlyThatEntry, believed(&|_, _| true)),
    ];
    let asked = Prompt::Possible(Possible { leader, flaws });
    let (scene, answers) = (Scene { servers: shown }, Answers::All(options));
    let mut question =
        Question { name, scene, story: Vec::new(), asked, answers, mistakes, before: scenario.lines };
    question.scene.servers.iter_mut().for_each(|server| server.commit = None);
    let question = question.accepted()?;
    let is_shown = |option: &Choice| match &option.claim {
        Claim::Log(log) => option.right || breaks_log_matching(&question.scene.servers, log),
        _ => false,
    };
    question.options().iter().all(is_shown).then_some(question)
}

/// The log with another term before an entry that a server shown has, too.
fn spoiled(log: &[Term], shown: &[ServerInScene], rng: &mut Generator) -> Option<Vec<Term>> {
    let other = shown.get(rng.below(shown.len() as u64) as usize)?;
    // From the other's log, where this one has nothing in common with it but the beginning.
    let mut spoiled = if rng.below(2) == 0 { log.to_vec() } else { other.log.clone() };
    let place = rng.below(spoiled.len() as u64 - 1) as usize;
    let lowest = place.checked_sub(1).and_then(|before| spoiled.get(before)).map_or(1, |term| term.0);
    let highest = spoiled.get(place + 1)?.0;
    let term = Term(lowest + rng.below(highest.checked_sub(lowest)? + 1));
    *spoiled.get_mut(place)? = term;
    Some(spoiled)
}

/// Whether the safety check finds that this log cannot stand beside the others.
fn breaks_log_matching(shown: &[ServerInScene], log: &[Term]) -> bool {
    let term = shown.iter().map(|server| server.term).max().unwrap_or_default();
    let one = |number: u8, log: &[Term], term| ServerInScene {
        id: server(number),
        up: true,
        leads: false,
        term,
        vote: None,
        log: log.to_vec(),
        commit: None,
    };
    let others = (1..).zip(shown).map(|(number, server)| one(number, &server.log, server.term));
    let mut servers: Vec<ServerInScene> = others.collect();
    // At most nine.
    servers.push(one(servers.len() as u8 + 1, log, term.max(log.last().copied().unwrap_or_default())));
    let script = Script { lines: Scene { servers }.lines() };
    let broken = |world: raftglass_sim::World| {
        world.violations().iter().any(|violation| violation.invariant == Invariant::LogMatching)
    };
    script::run(&script).is_ok_and(broken)
}

/// The logs, if no two are equal.
fn different(logs: impl Iterator<Item = Vec<Term>>) -> Option<Vec<Vec<Term>>> {
    let logs: Vec<Vec<Term>> = logs.collect();
    let is_new = |(place, log): (usize, &Vec<Term>)| !logs.iter().take(place).any(|other| other == log);
    logs.iter().enumerate().all(is_new).then_some(logs)
}

/// What a server's log is now.
pub(super) fn has_its_log(scenario: &Scenario, server: ServerId) -> Option<Line> {
    let log = scenario.cluster.disk(server)?.log();
    let entries = log.iter_from(Index(1)).map(|(_, entry)| LogEntry::of(entry)).collect();
    Some(expect(server, Fact::Log(entries)))
}

/// A server gets another log: an entry that somebody has is the same there.
fn holds(scenario: &Scenario, server: ServerId, log: &[Term]) -> Option<Line> {
    let disks = || scenario.cluster.members().iter().filter_map(|id| scenario.cluster.disk(id));
    let newest = disks().map(Durable::term).max()?;
    let mut new = scenario.clone();
    let entry = |(index, term): (u64, &Term)| {
        let known = disks().find_map(|disk| disk.log().get(Index(index)).filter(|entry| entry.term == *term));
        known.map_or_else(|| LogEntry { term: *term, command: Some(new.take_command()) }, LogEntry::of)
    };
    let log = (1..).zip(log).map(entry).collect();
    Some(step(Step::Holds(server, DiskState { term: newest, vote: None, log })))
}
