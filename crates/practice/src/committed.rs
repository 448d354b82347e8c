//! Which entries are committed, and which can still be lost (§5.3, §5.4)? The leader itself says how far it has committed. That
//! an entry can be lost is shown by a run that loses it; that it cannot is said only of what was committed.

use super::misconception::Misconception;
use super::name::{Level, Name};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::scenario::{Scenario, act, expect, one, stands, step, tries, wait};
use super::scene::Scene;
use raftglass_raft::{EntryId, Index, Role, ServerId, ServerSet, Term};
use raftglass_script::script::{
    Comparison, Condition, DEFAULT_WAIT_TIMEOUT, Fact, Line, LogEntry, Number, Operator, ServerSelector,
    Step, Wait,
};
use raftglass_sim::{Action, Generator, Micros};

/// What a leader has, and who else.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Committed {
    /// The leader.
    pub leader: ServerId,
    /// Its term.
    pub term: Term,
    /// Its commitIndex when it was elected, if it is asked what that is now; `None` if it is asked which entries can be lost.
    pub known: Option<Index>,
    /// All entries of its log.
    pub entries: Vec<Copies>,
}

/// An entry with its copies.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Copies {
    /// The entry.
    pub entry: EntryId,
    /// Who has it.
    pub on: ServerSet,
    /// A server that can still be elected without it, and then replaces it.
    pub lost_to: Option<ServerId>,
}

pub(super) fn draw(name: Name, rng: &mut Generator) -> Option<Question> {
    let (scenario, scene, asked) = led(rng)?;
    if name.level == Level::Hard {
        can_be_lost(name, &scenario, scene, asked)
    } else {
        commit_index(name, &scenario, scene, asked)
    }
}

/// Five servers with a leader in the newest term, and what it knew when it was elected.
pub(super) fn led(rng: &mut Generator) -> Option<(Scenario, Scene, Committed)> {
    let mut scenario = Scenario::new(5);
    scenario.run_elections(2 + rng.below(3), rng);
    let leader = one(scenario.cluster.members(), rng)?;
    if scenario.cluster.leads(leader) {
        return None;
    }
    scenario.partition(leader, 700_000, rng);
    if !scenario.campaign(leader).won {
        return None;
    }
    let known = scenario.cluster.raft(leader)?.commit_index();
    for _ in 0..rng.below(4) {
        if rng.below(3) > 0 {
            scenario.partition(leader, 600_000, rng);
        }
        scenario.propose(leader);
    }
    seen(scenario, leader, known)
}

/// What can be seen of servers that one of them leads; `None` if it is not worth a question.
pub(super) fn seen(
    mut scenario: Scenario,
    leader: ServerId,
    known: Index,
) -> Option<(Scenario, Scene, Committed)> {
    // All can be reached from here on, and the picture shows it.
    scenario.connect(scenario.cluster.members());
    let mut scene = scenario.scene();
    let newest = scene.servers.iter().map(|server| server.term).max()?;
    let leads_alone = scene.servers.iter().all(|server| server.leads == (server.id == leader));
    let term = scene.server(leader)?.term;
    if !scene.is_varied() || !leads_alone || term != newest {
        return None;
    }
    scene.servers.iter_mut().for_each(|server| server.commit = None);
    let copies = |entry| Copies { entry, on: scene.set(|server| server.has(entry)), lost_to: None };
    let entries = scene.server(leader)?.entries().map(copies).collect();
    Some((scenario, scene, Committed { leader, term, known: Some(known), entries }))
}

/// What is the leader's commitIndex?
fn commit_index(name: Name, scenario: &Scenario, scene: Scene, asked: Committed) -> Option<Question> {
    let raft = scenario.cluster.raft(asked.leader)?;
    let Role::Leader(leader) = raft.role() else { return None };
    let stored_on = |count: usize| {
        let stored = asked.entries.iter().rfind(|copies| copies.on.len() >= count);
        stored.map_or(Index::ZERO, |copies| copies.entry.index)
    };
    let (majority, all) = (scene.majority(), scene.servers.len());
    let on_majority = stored_on(majority);
    // What the logs show is what the leader was told.
    if leader.majority_index(Index::ZERO) != Some(on_majority) {
        return None;
    }
    let right = raft.commit_index();
    let by_counting = raft.log().term_at(on_majority) == Some(asked.term);
    if by_counting != (name.level == Level::Easy) || !by_counting && right == on_majority {
        return None;
    }
    let beliefs = [
        (Misconception::StoredIsCommitted, on_majority),
        (Misconception::LeaderDecides, raft.log().last_index()),
        (Misconception::LeaderNotCounted, stored_on(majority + 1)),
        (Misconception::AllMustStore, stored_on(all)),
    ];
    let mistakes = beliefs.map(|(why, index)| (why, Answer::Number(index.0))).to_vec();
    let commit = Fact::Number(Number::Commit, Comparison { operator: Operator::Equal, number: right.0 });
    let mut shows = vec![expect(asked.leader, commit)];
    let lost = asked.entries.iter().find(|copies| copies.entry.index == on_majority && !by_counting);
    match lost.and_then(|copies| loses(scenario, asked.leader, copies.entry)) {
        Some((_, lines)) => shows.extend(lines),
        // The followers learn it.
        None if by_counting => {
            shows.extend([act(Action::Timeout { server: asked.leader }), wait(Micros::from_millis(30))]);
        }
        None => shows.extend(commits_next(scenario, asked.leader, raft.log().last_index().next())),
    }
    let answers = Answers::Number { right: right.0, shows };
    let (asked, before) = (Prompt::Committed(asked), scenario.lines.clone());
    Question { name, scene, story: Vec::new(), asked, answers, mistakes, before }.accepted()
}

/// The next entry of a leader's own term commits all before it.
fn commits_next(scenario: &Scenario, leader: ServerId, index: Index) -> Vec<Line> {
    let mut lines = connected(scenario).lines;
    lines.push(act(Action::Propose { server: leader, command: scenario.next_command() }));
    let reaches = Comparison { operator: Operator::AtLeast, number: index.0 };
    let condition = Condition::Servers(ServerSelector::One(leader), Fact::Number(Number::Commit, reaches));
    lines.push(step(Step::Wait(Wait::Until { condition, within: DEFAULT_WAIT_TIMEOUT })));
    lines
}

/// Which of the leader's entries can still be lost?
fn can_be_lost(name: Name, scenario: &Scenario, scene: Scene, mut asked: Committed) -> Option<Question> {
    let leader = asked.leader;
    let mut options = Vec::new();
    for copies in &mut asked.entries {
        let loss = loses(scenario, leader, copies.entry);
        copies.lost_to = loss.as_ref().map(|(to, _)| *to);
        let shows = match loss {
            Some((_, lines)) => lines,
            None if copies.entry.index <= scenario.cluster.committed() => {
                stays(scenario, leader, copies.entry)?
            }
            // All servers that could win have it, though nobody knows it to be committed: a question for philosophers.
            None => return None,
        };
        options.push(Choice { claim: Claim::Entry(copies.entry), right: copies.lost_to.is_some(), shows });
    }
    let lost_if = |is: &dyn Fn(&Copies) -> bool| Answer::chosen(asked.entries.iter().map(is));
    let (majority, all, term) = (scene.majority(), scene.servers.len(), asked.term);
    let mistakes = vec![
        (Misconception::StoredIsCommitted, lost_if(&|copies| copies.on.len() < majority)),
        (Misconception::OldTermsAreLost, lost_if(&|copies| copies.entry.term < term)),
        (Misconception::AllMustStore, lost_if(&|copies| copies.on.len() < all)),
        (Misconception::LeaderDecides, lost_if(&|_| false)),
    ];
    let lost = options.iter().filter(|option| option.right).count();
    // By the seed alone: mostly it would be the last entry and no other one.
    if lost != 1 + name.seed.chance("lost entries", 0).below(3) as usize || lost == options.len() {
        return None;
    }
    asked.known = None;
    let (asked, answers) = (Prompt::Committed(asked), Answers::All(options));
    Question { name, scene, story: Vec::new(), asked, answers, mistakes, before: scenario.lines.clone() }
        .accepted()
}

/// Which entries of a server's log can still be lost, if so many are known to be committed? The entries to choose from are those
/// around the first that can.
pub(super) fn observed(name: Name, scene: Scene, of: ServerId, committed: Index) -> Option<Question> {
    const BEFORE: usize = 2;
    const OPTIONS: usize = 5;
    let seen = scene.server(of)?;
    let scenario = Scenario::from_disks(&scene);
    let losses: Vec<ServerId> =
        seen.entries().rev().map_while(|entry| Some(loses(&scenario, of, entry)?.0)).collect();
    let first_lost = seen.log.len() - losses.len();
    let lost_to = |entry: EntryId| losses.get(seen.log.len() - entry.index.0 as usize).copied();
    let copies = |entry| Copies { entry, on: scene.set(|server| server.has(entry)), lost_to: lost_to(entry) };
    let entries: Vec<Copies> = seen.entries().map(copies).collect();
    let asked = Committed { leader: of, term: seen.term, known: None, entries };
    let is_offered = |copies: &&Copies| copies.entry.index.0 as usize + BEFORE > first_lost;
    let offered: Vec<&Copies> = asked.entries.iter().filter(is_offered).take(OPTIONS).collect();
    let mut options = Vec::new();
    for Copies { entry, lost_to, .. } in &offered {
        let shows = match lost_to {
            Some(_) => loses(&scenario, of, *entry)?.1,
            None if entry.index <= committed => stays(&scenario, of, *entry)?,
            // Nobody can say yet that it stays.
            None => return None,
        };
        options.push(Choice { claim: Claim::Entry(*entry), right: lost_to.is_some(), shows });
    }
    if losses.is_empty() || options.len() < 2 {
        return None;
    }
    let lost_if = |is: &dyn Fn(&Copies) -> bool| Answer::chosen(offered.iter().map(|copies| is(copies)));
    let (majority, all) = (scene.majority(), scene.servers.len());
    let mistakes = vec![
        (Misconception::StoredIsCommitted, lost_if(&|copies| copies.on.len() < majority)),
        (Misconception::AllMustStore, lost_if(&|copies| copies.on.len() < all)),
        (Misconception::LeaderDecides, lost_if(&|_| false)),
    ];
    let (asked, answers) = (Prompt::Committed(asked.clone()), Answers::All(options));
    Some(
        Question { name, scene, story: Vec::new(), asked, answers, mistakes, before: scenario.lines }
            .deduplicated(),
    )
}

/// The scenario continues with all servers connected; only its next lines are kept.
pub(super) fn connected(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.lines.clear();
    scenario.connect(scenario.cluster.members());
    scenario
}

/// The servers that lack an entry.
fn lacking(scenario: &Scenario, entry: EntryId) -> impl Iterator<Item = ServerId> {
    let lacks =
        move |id: &ServerId| scenario.cluster.disk(*id).is_some_and(|disk| !disk.log().contains(entry));
    scenario.cluster.members().iter().filter(lacks)
}

/// A run in which an entry is lost, and the server that replaces it. If nobody can be elected now who lacks it, nobody ever
/// can: until then the others get nothing newer than it from leaders that have it.
pub(super) fn loses(scenario: &Scenario, leader: ServerId, entry: EntryId) -> Option<(ServerId, Vec<Line>)> {
    let command = scenario.command(leader, entry)?;
    lacking(scenario, entry).find_map(|candidate| {
        let mut next = connected(scenario);
        let election = next.cluster.campaign(candidate);
        if !election.won || !next.cluster.propose(candidate, &scenario.next_command()) {
            return None;
        }
        let is_gone = lacking(&next, entry).count() == next.cluster.members().len();
        next.lines.extend(tries(candidate, election.tries));
        next.lines.push(act(Action::Propose { server: candidate, command: scenario.next_command() }));
        let condition = has(ServerSelector::None, command.clone());
        next.lines.push(step(Step::Wait(Wait::Until { condition, within: DEFAULT_WAIT_TIMEOUT })));
        is_gone.then_some((candidate, next.lines))
    })
}

/// What shows that a committed entry stays: who lacks it is not elected, and who is elected has it.
pub(super) fn stays(scenario: &Scenario, leader: ServerId, entry: EntryId) -> Option<Vec<Line>> {
    let mut next = connected(scenario);
    let wins = |server: &ServerId| *server != leader && next.cluster.clone().campaign(*server).won;
    let lacks = lacking(scenario, entry).next();
    let candidate = lacks.or_else(|| scenario.cluster.members().iter().find(wins))?;
    let election = next.cluster.campaign(candidate);
    next.lines.extend(stands(candidate, election));
    if lacks.is_none() {
        next.lines.push(step(Step::Expect(has(ServerSelector::All, scenario.command(leader, entry)?))));
    }
    Some(next.lines)
}

fn has(who: ServerSelector, entry: LogEntry) -> Condition {
    Condition::Servers(who, Fact::Has(entry))
}
