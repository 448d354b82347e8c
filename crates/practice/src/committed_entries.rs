//! Generates questions about which entries are committed and which can still be lost (§5.3, §5.4). The
//! commitIndex is read from the leader. An entry counts as losable only if a run loses it, and as safe only
//! if it was committed.

use super::misconception::Misconception;
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::question_name::{Level, Name};
use super::scenario::{Scenario, act, campaign_lines, expect, random_server, step, timeouts, wait};
use super::scene::Scene;
use raftglass_raft::{EntryId, Index, Role, ServerId, ServerSet, Term};
use raftglass_script::script::{
    Comparison, Condition, DEFAULT_WAIT_TIMEOUT, Fact, Line, LogEntry, Number, Operator, ServerSelector,
    Step, Wait,
};
use raftglass_sim::{Action, Generator, Micros};

/// Data of a question about a leader's commitIndex or about which of its entries can be lost.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Committed {
    /// Leader whose log the question is about.
    pub leader: ServerId,
    /// The leader's current term.
    pub term: Term,
    /// The leader's commitIndex at its election, if the question asks for the current commitIndex. `None` if
    /// it asks which entries can be lost.
    pub known: Option<Index>,
    /// All entries of the leader's log, with the servers that store them.
    pub entries: Vec<Copies>,
}

impl Committed {
    /// Returns whether the leader has an entry of an older term above the commitIndex at its election.
    pub(super) fn has_old_entry_to_commit(&self) -> bool {
        self.entries
            .iter()
            .any(|copies| Some(copies.entry.index) > self.known && copies.entry.term < self.term)
    }
}

/// A log entry and the servers that store it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Copies {
    /// Index and term of the entry.
    pub entry: EntryId,
    /// Servers that store the entry.
    pub on: ServerSet,
    /// A server that lacks the entry but can still be elected, and would then overwrite it. `None` if there
    /// is none, or if the question does not need it.
    pub lost_to: Option<ServerId>,
}

/// Makes one attempt to generate a question about committed or losable entries. Returns `None` if the random
/// state is unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
    let (scenario, scene, prompt) = random_leader_state(rng)?;
    if name.level == Level::Hard {
        losable_entries_question(name, &scenario, scene, prompt)
    } else {
        commit_index_question(name, &scenario, scene, prompt)
    }
}

/// Builds a random cluster of five servers with a leader in the newest term. Returns the cluster with its
/// script, a snapshot of it, and the leader's entries, or `None` if the state is unsuitable.
pub(super) fn random_leader_state(rng: &mut Generator) -> Option<(Scenario, Scene, Committed)> {
    let mut scenario = Scenario::new(5);
    scenario.run_elections(2 + rng.below(3), rng);
    let leader = random_server(scenario.cluster.members(), rng)?;
    if scenario.cluster.is_leader(leader) {
        return None;
    }
    scenario.partition_randomly(leader, 700_000, rng);
    if !scenario.campaign(leader).won {
        return None;
    }
    let known = scenario.cluster.raft(leader)?.commit_index();
    for _ in 0..rng.below(4) {
        if rng.below(3) > 0 {
            scenario.partition_randomly(leader, 600_000, rng);
        }
        scenario.propose(leader);
    }
    capture_leader_state(scenario, leader, known)
}

/// Heals the network and captures the state for a question about `leader`, whose commitIndex at its election
/// was `known`. Returns `None` if the state is unsuitable.
pub(super) fn capture_leader_state(
    mut scenario: Scenario,
    leader: ServerId,
    known: Index,
) -> Option<(Scenario, Scene, Committed)> {
    // The question shows a fully connected cluster.
    scenario.connect(scenario.cluster.members());
    let mut scene = scenario.scene();
    let newest = scene.servers.iter().map(|server| server.term).max()?;
    let is_only_leader = scene.servers.iter().all(|server| server.leads == (server.id == leader));
    let term = scene.server(leader)?.term;
    if !scene.is_varied() || !is_only_leader || term != newest {
        return None;
    }
    scene.servers.iter_mut().for_each(|server| server.commit = None);
    let copies = |entry| Copies { entry, on: scene.servers_where(|server| server.has(entry)), lost_to: None };
    let entries = scene.server(leader)?.entries().map(copies).collect();
    Some((scenario, scene, Committed { leader, term, known: Some(known), entries }))
}

/// Builds the question that asks for the leader's commitIndex. Returns `None` if the state does not suit the
/// level.
fn commit_index_question(
    name: Name,
    scenario: &Scenario,
    scene: Scene,
    prompt: Committed,
) -> Option<Question> {
    let raft = scenario.cluster.raft(prompt.leader)?;
    let Role::Leader(leader) = raft.role() else { return None };
    let stored_on = |count: usize| {
        let stored = prompt.entries.iter().rfind(|copies| copies.on.len() >= count);
        stored.map_or(Index::ZERO, |copies| copies.entry.index)
    };
    let (majority, all) = (scene.majority(), scene.servers.len());
    let on_majority = stored_on(majority);
    // The leader's matchIndex values must agree with the logs shown.
    if leader.majority_index(Index::ZERO) != Some(on_majority) {
        return None;
    }
    let right = raft.commit_index();
    let by_counting = raft.log().term_at(on_majority) == Some(prompt.term);
    let suits_level = match (name.level, name.seed.variant("commits", 2)) {
        (Level::Easy, _) => by_counting,
        (_, Some(0)) => by_counting && prompt.has_old_entry_to_commit(),
        _ => !by_counting && right != on_majority,
    };
    if !suits_level {
        return None;
    }
    let wrong_answers = [
        (Misconception::StoredIsCommitted, on_majority),
        (Misconception::LeaderDecides, raft.log().last_index()),
        (Misconception::LeaderNotCounted, stored_on(majority + 1)),
        (Misconception::AllMustStore, stored_on(all)),
    ];
    let mistakes =
        wrong_answers.map(|(misconception, index)| (misconception, Answer::Number(index.0))).to_vec();
    let commit = Fact::Number(Number::Commit, Comparison { operator: Operator::Equal, number: right.0 });
    let mut shows = vec![expect(prompt.leader, commit)];
    let lost = prompt.entries.iter().find(|copies| copies.entry.index == on_majority && !by_counting);
    match lost.and_then(|copies| find_loss(scenario, prompt.leader, copies.entry)) {
        Some((_, lines)) => shows.extend(lines),
        // A heartbeat propagates the commitIndex to the followers.
        None if by_counting => {
            shows.extend([act(Action::Timeout { server: prompt.leader }), wait(Micros::from_millis(30))]);
        }
        None => shows.extend(commit_next_lines(scenario, prompt.leader, raft.log().last_index().next())),
    }
    let answers = Answers::Number { right: right.0, shows };
    let (prompt, before) = (Prompt::Committed(prompt), scenario.lines.clone());
    Question { name, scene, story: Vec::new(), asked: prompt, answers, mistakes, before }.validated()
}

/// Returns script lines in which the leader commits a new entry at `index`, and thereby all earlier entries.
fn commit_next_lines(scenario: &Scenario, leader: ServerId, index: Index) -> Vec<Line> {
    let mut lines = connected(scenario).lines;
    lines.push(act(Action::Propose { server: leader, command: scenario.next_command() }));
    let reaches = Comparison { operator: Operator::AtLeast, number: index.0 };
    let condition = Condition::Servers(ServerSelector::One(leader), Fact::Number(Number::Commit, reaches));
    lines.push(step(Step::Wait(Wait::Until { condition, within: DEFAULT_WAIT_TIMEOUT })));
    lines
}

/// Builds the question that asks which of the leader's entries can still be lost. Returns `None` if the state
/// is ambiguous or unsuitable.
fn losable_entries_question(
    name: Name,
    scenario: &Scenario,
    scene: Scene,
    mut prompt: Committed,
) -> Option<Question> {
    let leader = prompt.leader;
    let mut options = Vec::new();
    for copies in &mut prompt.entries {
        let loss = find_loss(scenario, leader, copies.entry);
        copies.lost_to = loss.as_ref().map(|(to, _)| *to);
        let shows = match loss {
            Some((_, lines)) => lines,
            None if copies.entry.index <= scenario.cluster.committed() => {
                survival_lines(scenario, leader, copies.entry)?
            }
            // Ambiguous: every possible leader has the entry, but no server has committed it.
            None => return None,
        };
        options.push(Choice { claim: Claim::Entry(copies.entry), right: copies.lost_to.is_some(), shows });
    }
    let answer_where =
        |predicate: &dyn Fn(&Copies) -> bool| Answer::chosen(prompt.entries.iter().map(predicate));
    let (majority, all, term) = (scene.majority(), scene.servers.len(), prompt.term);
    let mistakes = vec![
        (Misconception::StoredIsCommitted, answer_where(&|copies| copies.on.len() < majority)),
        (Misconception::OldTermsAreLost, answer_where(&|copies| copies.entry.term < term)),
        (Misconception::AllMustStore, answer_where(&|copies| copies.on.len() < all)),
        (Misconception::LeaderDecides, answer_where(&|_| false)),
    ];
    let lost = options.iter().filter(|option| option.right).count();
    // Chosen by the seed, not per attempt: otherwise the answer would usually be the last entry alone.
    if lost != 1 + name.seed.rng("lost entries", 0).below(3) as usize || lost == options.len() {
        return None;
    }
    prompt.known = None;
    let (prompt, answers) = (Prompt::Committed(prompt), Answers::All(options));
    Question {
        name,
        scene,
        story: Vec::new(),
        asked: prompt,
        answers,
        mistakes,
        before: scenario.lines.clone(),
    }
    .validated()
}

/// Builds a question about which entries of `owner`'s log can still be lost, for a state from a trace in
/// which entries up to `committed` are committed. The options are the entries around the first that can be
/// lost. Returns `None` if none can be lost or the state is ambiguous.
pub(super) fn from_trace(name: Name, scene: Scene, owner: ServerId, committed: Index) -> Option<Question> {
    const SAFE_OPTIONS: usize = 2;
    const MAX_OPTIONS: usize = 5;
    let owner_state = scene.server(owner)?;
    let scenario = Scenario::from_disks(&scene);
    let losses: Vec<ServerId> =
        owner_state.entries().rev().map_while(|entry| Some(find_loss(&scenario, owner, entry)?.0)).collect();
    let first_lost = owner_state.log.len() - losses.len();
    let lost_to = |entry: EntryId| losses.get(owner_state.log.len() - entry.index.0 as usize).copied();
    let copies = |entry| Copies {
        entry,
        on: scene.servers_where(|server| server.has(entry)),
        lost_to: lost_to(entry),
    };
    let entries: Vec<Copies> = owner_state.entries().map(copies).collect();
    let prompt = Committed { leader: owner, term: owner_state.term, known: None, entries };
    let is_offered = |copies: &&Copies| copies.entry.index.0 as usize + SAFE_OPTIONS > first_lost;
    let offered: Vec<&Copies> = prompt.entries.iter().filter(is_offered).take(MAX_OPTIONS).collect();
    let mut options = Vec::new();
    for Copies { entry, lost_to, .. } in &offered {
        let shows = match lost_to {
            Some(_) => find_loss(&scenario, owner, *entry)?.1,
            None if entry.index <= committed => survival_lines(&scenario, owner, *entry)?,
            // Ambiguous: the entry cannot be lost, but is not known to be committed.
            None => return None,
        };
        options.push(Choice { claim: Claim::Entry(*entry), right: lost_to.is_some(), shows });
    }
    if losses.is_empty() || options.len() < 2 {
        return None;
    }
    let answer_where =
        |predicate: &dyn Fn(&Copies) -> bool| Answer::chosen(offered.iter().map(|copies| predicate(copies)));
    let (majority, all) = (scene.majority(), scene.servers.len());
    let mistakes = vec![
        (Misconception::StoredIsCommitted, answer_where(&|copies| copies.on.len() < majority)),
        (Misconception::AllMustStore, answer_where(&|copies| copies.on.len() < all)),
        (Misconception::LeaderDecides, answer_where(&|_| false)),
    ];
    let (prompt, answers) = (Prompt::Committed(prompt.clone()), Answers::All(options));
    Some(
        Question { name, scene, story: Vec::new(), asked: prompt, answers, mistakes, before: scenario.lines }
            .deduplicated(),
    )
}

/// Returns a copy of the scenario with the network healed and the earlier script lines removed.
pub(super) fn connected(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.lines.clear();
    scenario.connect(scenario.cluster.members());
    scenario
}

/// Returns the servers that lack an entry.
fn lacking(scenario: &Scenario, entry: EntryId) -> impl Iterator<Item = ServerId> {
    let lacks =
        move |id: &ServerId| scenario.cluster.disk(*id).is_some_and(|disk| !disk.log().contains(entry));
    scenario.cluster.members().iter().filter(lacks)
}

/// Returns a server that can overwrite `leader`'s `entry` and the script lines in which it does, or `None` if
/// the entry is safe. If no server without the entry can be elected now, none ever can, because newer entries
/// then come only from leaders that have it.
pub(super) fn find_loss(
    scenario: &Scenario,
    leader: ServerId,
    entry: EntryId,
) -> Option<(ServerId, Vec<Line>)> {
    let command = scenario.log_entry(leader, entry)?;
    lacking(scenario, entry).find_map(|candidate| {
        let mut next = connected(scenario);
        let election = next.cluster.campaign(candidate);
        if !election.won || !next.cluster.propose(candidate, &scenario.next_command()) {
            return None;
        }
        let is_gone = lacking(&next, entry).count() == next.cluster.members().len();
        next.lines.extend(timeouts(candidate, election.attempts));
        next.lines.push(act(Action::Propose { server: candidate, command: scenario.next_command() }));
        let condition = has_entry(ServerSelector::None, command.clone());
        next.lines.push(step(Step::Wait(Wait::Until { condition, within: DEFAULT_WAIT_TIMEOUT })));
        is_gone.then_some((candidate, next.lines))
    })
}

/// Returns script lines that demonstrate that a committed entry survives: a server without it loses an
/// election, or all servers still have it after one.
pub(super) fn survival_lines(scenario: &Scenario, leader: ServerId, entry: EntryId) -> Option<Vec<Line>> {
    let mut next = connected(scenario);
    let wins = |server: &ServerId| *server != leader && next.cluster.clone().campaign(*server).won;
    let lacks = lacking(scenario, entry).next();
    let candidate = lacks.or_else(|| scenario.cluster.members().iter().find(wins))?;
    let election = next.cluster.campaign(candidate);
    next.lines.extend(campaign_lines(candidate, election));
    if lacks.is_none() {
        next.lines
            .push(step(Step::Expect(has_entry(ServerSelector::All, scenario.log_entry(leader, entry)?))));
    }
    Some(next.lines)
}

fn has_entry(selector: ServerSelector, entry: LogEntry) -> Condition {
    Condition::Servers(selector, Fact::Has(entry))
}
