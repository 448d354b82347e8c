//! Generates questions about which logs can exist (§5.3). A possible log has occurred in a run. An impossible
//! log is either rejected by the servers or violates Log Matching together with the logs shown.

use super::misconception::Misconception;
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::question_name::{Level, Name};
use super::scenario::{ELECTION_DURATION, Scenario, act, expect, step, wait};
use super::scene::{Scene, ServerInScene, command_name};
use super::solve::{find_decreasing_term, find_log_mismatch};
use raftglass_raft::{Durable, Index, ServerId, ServerSet, Term};
use raftglass_script::script::{self, Condition, DiskState, Fact, Line, LogEntry, Script, Step};
use raftglass_sim::{Action, Generator, Invariant, Micros};

/// Data of a question about which logs can exist.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Possible {
    /// Leader whose log the options are compared with, if any.
    pub leader: Option<ServerId>,
    /// Each impossible log, as the terms of its entries, with the reason why it cannot exist.
    pub flaws: Vec<(Vec<Term>, Flaw)>,
}

/// Reason why a log cannot exist.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Flaw {
    /// The entry at this index has a lower term than the preceding entry.
    Falls(Index),
    /// The log shares an entry with a server's log but differs at an earlier index, which violates Log
    /// Matching.
    Differs {
        /// Server whose log conflicts with this one.
        from: ServerId,
        /// Index at which both logs have the same term.
        shared: Index,
        /// Earlier index at which the logs differ.
        at: Index,
    },
    /// A term starts at different indexes in this log and in a server's log, although a term has only one
    /// leader.
    Begins {
        /// Server whose log conflicts with this one.
        from: ServerId,
        /// Index of the term's first entry in this log.
        at: Index,
        /// Index of the term's first entry in the server's log.
        there: Index,
    },
    /// The log has no entry at this index, but has later entries.
    Gap(Index),
    /// The log has an entry from the leader's current term that the leader does not have.
    Unsent {
        /// Leader of the entry's term, which cannot have sent the entry.
        leader: ServerId,
        /// Index of the entry.
        at: Index,
    },
    /// The log has an entry from a later term than the leader's, but lacks an entry that the leader has
    /// committed.
    Uncommitted {
        /// Leader that committed the missing entry.
        leader: ServerId,
        /// Index of the missing committed entry.
        index: Index,
        /// Term in the log that is later than the leader's.
        term: Term,
    },
}

impl Possible {
    /// Returns script lines that set up only the servers shown in the question. The other servers would
    /// reveal the answer.
    pub(super) fn visible_lines(&self, scene: &Scene) -> Vec<Line> {
        let leads = self.leader.and_then(|leader| scene.server(leader));
        let Some((leader, before)) = leads.and_then(|leader| Some((leader, leader.term.0.checked_sub(1)?)))
        else {
            return scene.partial_lines();
        };
        let own = leader.log.iter().filter(|term| **term == leader.term).count();
        let older = leader.log.iter().copied().filter(|term| *term < leader.term).collect();
        let elected =
            ServerInScene { term: Term(before), vote: None, leads: false, log: older, ..leader.clone() };
        let proposes = (leader.log.len() - own..leader.log.len()).flat_map(|position| {
            let command = command_name(position);
            [act(Action::Propose { server: leader.id, command }), wait(ELECTION_DURATION)]
        });
        let mut lines = Scene { servers: vec![elected] }.partial_lines();
        lines.extend([act(Action::Timeout { server: leader.id }), wait(ELECTION_DURATION)]);
        lines.extend(proposes);
        lines
    }
}

/// Number of logs to choose from.
const OPTION_COUNT: usize = 5;

/// Makes one attempt to generate a question about which logs can exist. Returns `None` if the random state is
/// unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
    match name.level {
        Level::Easy => single_log_question(name, rng),
        Level::Medium | Level::Hard => coexisting_logs_question(name, rng),
    }
}

/// Tries to generate a question that asks which of five logs can exist, each judged on its own. Returns
/// `None` if the random logs are unsuitable.
fn single_log_question(name: Name, rng: &mut Generator) -> Option<Question> {
    let logs = distinct_logs((0..OPTION_COUNT).map(|_| random_log(rng)))?;
    let mut flaws = Vec::new();
    let mut option = |log: &Vec<Term>| {
        let scenario = scenario_for_log(log)?;
        let actual = scenario.cluster.disk(FIRST)?.log().iter_from(Index(1)).map(|(_, entry)| entry.term);
        let right = actual.eq(log.iter().copied());
        if !right {
            flaws.push((log.clone(), find_decreasing_term(log)?));
        }
        // Skip the setup line, which all options share.
        let shows =
            scenario.lines.iter().skip(1).cloned().chain([expect_current_log(&scenario, FIRST)?]).collect();
        Some(Choice { claim: Claim::Log(log.clone()), right, shows })
    };
    let options: Vec<Choice> = logs.iter().map(&mut option).collect::<Option<_>>()?;
    let steps = |log: &[Term], max_step: u64| {
        log.windows(2).all(|pair| (0..=max_step).any(|up| pair[0].0 + up == pair[1].0))
    };
    let answer_where =
        |predicate: &dyn Fn(&[Term]) -> bool| Answer::chosen(logs.iter().map(|log| predicate(log)));
    let mistakes = vec![
        (Misconception::NoTermWithoutEntry, answer_where(&|log| steps(log, 1))),
        (
            Misconception::StartsWithTermOne,
            answer_where(&|log| log.is_sorted() && log.first() == Some(&Term(1))),
        ),
        (Misconception::AnyTerms, answer_where(&|_| true)),
    ];
    if flaws.is_empty() || flaws.len() == options.len() || !name.seed.allows(flaws.len() == 1) {
        return None;
    }
    let (prompt, answers) = (Prompt::Possible(Possible { leader: None, flaws }), Answers::All(options));
    Question {
        name,
        scene: Scene { servers: Vec::new() },
        story: Vec::new(),
        asked: prompt,
        answers,
        mistakes,
        before: Scenario::new(3).lines,
    }
    .validated()
}

/// Returns a random log of three to five entries. With probability 1/2, one term is replaced by a random one
/// that does not exceed its predecessor.
fn random_log(rng: &mut Generator) -> Vec<Term> {
    let mut term = 1 + rng.below(2) * rng.below(3);
    let mut log = vec![Term(term)];
    for _ in 0..2 + rng.below(3) {
        term += [0, 0, 1, 1, 2][rng.below(5) as usize];
        log.push(Term(term));
    }
    if rng.below(2) == 0 {
        let position = 1 + rng.below(log.len() as u64 - 1) as usize;
        let before = log[position - 1].0;
        log[position] = Term(1 + rng.below(before));
    }
    log
}

const FIRST: ServerId = server(1);
const SECOND: ServerId = server(2);

const fn server(number: u8) -> ServerId {
    match ServerId::new(number) {
        Some(server) => server,
        None => panic!("server numbers are from 1 to 63"),
    }
}

/// Builds a cluster and its script in which S1 gets `log` up to the first decreasing term, by leading each
/// term in it. If a term decreases, S2 leads that term, rejoins later and tries to send S1 an entry. Returns
/// `None` if an election fails.
pub(super) fn scenario_for_log(log: &[Term]) -> Option<Scenario> {
    let decrease = log.windows(2).position(|pair| pair[1] < pair[0]).map(|before| before + 1);
    let sorted_prefix = log.get(..decrease.unwrap_or(log.len()))?;
    let older = decrease.and_then(|decrease| log.get(decrease).copied());
    let mut terms: Vec<Term> = sorted_prefix.iter().copied().chain(older).collect();
    terms.sort_unstable();
    terms.dedup();
    let mut scenario = Scenario::new(3).with_step_delay(Micros::from_millis(30));
    let mut reachable = scenario.cluster.members();
    for term in terms {
        let leader = if Some(term) == older { SECOND } else { FIRST };
        if !scenario.elect_in_term(leader, term, reachable) {
            return None;
        }
        sorted_prefix.iter().filter(|other| **other == term).for_each(|_| scenario.propose(leader));
        if Some(term) == older {
            reachable = [FIRST, server(3)].into_iter().collect();
        }
    }
    if older.is_some() {
        scenario.connect(scenario.cluster.members());
        scenario.propose(SECOND);
    }
    Some(scenario)
}

/// Generates a question about which logs can exist at the same time as the logs shown.
fn coexisting_logs_question(name: Name, rng: &mut Generator) -> Option<Question> {
    let mut scenario = Scenario::new(if name.level == Level::Hard { 6 } else { 5 });
    scenario.run_elections(4 + rng.below(4), rng);
    if name.level == Level::Medium {
        // Make S1 the leader, so that it can be shown on its own.
        scenario.partition_randomly(FIRST, 700_000, rng);
        scenario.campaign(FIRST);
        scenario.partition_randomly(FIRST, 500_000, rng);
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
    // A leader could not be set up without the hidden servers.
    if leader.is_none() && shown.iter().any(|server| server.leads) {
        return None;
    }
    let is_shown = |log: &[Term]| shown.iter().any(|server| server.log == log);
    let real: Vec<&ServerInScene> = hidden.iter().filter(|server| !is_shown(&server.log)).collect();
    if name.level == Level::Hard && !name.seed.allows(real.len() == 1) {
        return None;
    }
    let mut flaws = Vec::new();
    let mut options = Vec::new();
    for position in 0..OPTION_COUNT {
        let server = real.get(position % real.len().max(1))?;
        if position < real.len() && position < OPTION_COUNT - 1 {
            let shows = vec![expect_current_log(&scenario, server.id)?];
            options.push(Choice { claim: Claim::Log(server.log.clone()), right: true, shows });
            continue;
        }
        const MAX_ATTEMPTS: usize = 20;
        let (log, flaw) = (0..MAX_ATTEMPTS).find_map(|_| {
            let log = mutate_log(&server.log, &shown, rng)?;
            let is_new = options.iter().all(|option: &Choice| option.claim != Claim::Log(log.clone()));
            let flaw = shown.iter().find_map(|other| find_log_mismatch(&log, other)).filter(|_| is_new)?;
            Some((log, flaw))
        })?;
        let set_log = set_log_line(&scenario, server.id, &log)?;
        flaws.push((log.clone(), flaw));
        let broken = step(Step::Expect(Condition::Violated(Invariant::LogMatching, None)));
        options.push(Choice { claim: Claim::Log(log), right: false, shows: vec![set_log, broken] });
    }
    rng.shuffle(&mut options);
    let logs = distinct_logs(options.iter().filter_map(|option| match &option.claim {
        Claim::Log(log) => Some(log.clone()),
        _ => None,
    }))?;
    let right = |position: usize| options.get(position).is_some_and(|option| option.right);
    let answer_where = |predicate: &dyn Fn(usize, &[Term]) -> bool| {
        Answer::chosen(logs.iter().enumerate().map(|(position, log)| predicate(position, log)))
    };
    let longest = shown.iter().map(|server| server.log.len()).max()?;
    let is_prefix = |log: &[Term]| shown.iter().any(|server| server.log.starts_with(log));
    let mistakes = vec![
        (
            Misconception::NotLongerThanLeader,
            answer_where(&|position, log| right(position) && log.len() <= longest),
        ),
        (Misconception::PartOfLeaders, answer_where(&|_, log| is_prefix(log))),
        (Misconception::OnlyThatEntry, answer_where(&|_, _| true)),
    ];
    let prompt = Prompt::Possible(Possible { leader, flaws });
    let (scene, answers) = (Scene { servers: shown }, Answers::All(options));
    let mut question =
        Question { name, scene, story: Vec::new(), asked: prompt, answers, mistakes, before: scenario.lines };
    question.scene.servers.iter_mut().for_each(|server| server.commit = None);
    let question = question.validated()?;
    let is_demonstrable = |option: &Choice| match &option.claim {
        Claim::Log(log) => option.right || breaks_log_matching(&question.scene.servers, log),
        _ => false,
    };
    question.options().iter().all(is_demonstrable).then_some(question)
}

/// Returns a copy of `log` or of a shown server's log with one term replaced at random, keeping the terms
/// sorted.
fn mutate_log(log: &[Term], shown: &[ServerInScene], rng: &mut Generator) -> Option<Vec<Term>> {
    let other = shown.get(rng.below(shown.len() as u64) as usize)?;
    // Sometimes start from the shown log, because `log` may share only a prefix with it.
    let mut mutated = if rng.below(2) == 0 { log.to_vec() } else { other.log.clone() };
    let position = rng.below(mutated.len() as u64 - 1) as usize;
    let lowest = position.checked_sub(1).and_then(|before| mutated.get(before)).map_or(1, |term| term.0);
    let highest = mutated.get(position + 1)?.0;
    let term = Term(lowest + rng.below(highest.checked_sub(lowest)? + 1));
    *mutated.get_mut(position)? = term;
    Some(mutated)
}

/// Returns whether the simulator's safety check reports a Log Matching violation for `log` together with the
/// logs shown.
fn breaks_log_matching(shown: &[ServerInScene], log: &[Term]) -> bool {
    let term = shown.iter().map(|server| server.term).max().unwrap_or_default();
    let make_server = |number: u8, log: &[Term], term| ServerInScene {
        id: server(number),
        up: true,
        leads: false,
        term,
        vote: None,
        log: log.to_vec(),
        commit: None,
    };
    let others = (1..).zip(shown).map(|(number, server)| make_server(number, &server.log, server.term));
    let mut servers: Vec<ServerInScene> = others.collect();
    // A scene has at most nine servers.
    servers.push(make_server(
        servers.len() as u8 + 1,
        log,
        term.max(log.last().copied().unwrap_or_default()),
    ));
    let script = Script { lines: Scene { servers }.lines() };
    let broken = |world: raftglass_sim::World| {
        world.violations().iter().any(|violation| violation.invariant == Invariant::LogMatching)
    };
    script::run(&script).is_ok_and(broken)
}

/// Collects the logs. Returns `None` if any two are equal.
fn distinct_logs(logs: impl Iterator<Item = Vec<Term>>) -> Option<Vec<Vec<Term>>> {
    let logs: Vec<Vec<Term>> = logs.collect();
    let is_new = |(position, log): (usize, &Vec<Term>)| !logs.iter().take(position).any(|other| other == log);
    logs.iter().enumerate().all(is_new).then_some(logs)
}

/// Returns a script line that expects `server` to have its current log.
pub(super) fn expect_current_log(scenario: &Scenario, server: ServerId) -> Option<Line> {
    let log = scenario.cluster.disk(server)?.log();
    let entries = log.iter_from(Index(1)).map(|(_, entry)| LogEntry::of(entry)).collect();
    Some(expect(server, Fact::Log(entries)))
}

/// Returns a script line that replaces a server's log with `log`. Entries that exist on any server keep their
/// commands.
fn set_log_line(scenario: &Scenario, server: ServerId, log: &[Term]) -> Option<Line> {
    let disks = || scenario.cluster.members().iter().filter_map(|id| scenario.cluster.disk(id));
    let newest = disks().map(Durable::term).max()?;
    let mut new = scenario.clone();
    let entry = |(index, term): (u64, &Term)| {
        let known = disks().find_map(|disk| disk.log().get(Index(index)).filter(|entry| entry.term == *term));
        known.map_or_else(|| LogEntry::new(*term, Some(new.take_command())), LogEntry::of)
    };
    let log = (1..).zip(log).map(entry).collect();
    Some(step(Step::Holds(server, DiskState { term: newest, vote: None, log })))
}
