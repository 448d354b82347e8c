//! Generates questions that ask which statements about a cluster state are true. Each statement is evaluated
//! on a copy of the cluster.

use super::committed_entries::{
    Committed, Copies, capture_leader_state, connected, find_loss, random_leader_state, survival_lines,
};
use super::misconception::Misconception;
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::question_name::{Level, Name};
use super::scenario::{Scenario, act, campaign_lines, expect, timeouts};
use super::scene::{Scene, ServerInScene};
use super::statement::{EvaluatedStatement, Evidence, Statement};
use raftglass_raft::{Raft, ServerId, ServerSet};
use raftglass_script::script::{Comparison, Fact, Line, Number, Operator};
use raftglass_sim::{Action, Generator};

/// Number of statements in a question.
const OPTION_COUNT: usize = 4;

/// Makes one attempt to generate a question about which statements are true. Returns `None` if the random
/// state is unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
    let (scenario, scene, leader_state) =
        if name.level == Level::Hard { figure_8_state(rng)? } else { random_leader_state(rng)? };
    let commit = scenario.cluster.raft(leader_state.leader)?.commit_index();
    // Prefer an entry that a majority stores but that is not committed.
    let is_unsafe = |copies: &&Copies| copies.on.len() >= scene.majority() && copies.entry.index > commit;
    let unsafe_entry = leader_state.entries.iter().find(is_unsafe).map(|copies| copies.entry);
    let mut statements = Vec::new();
    for position in 0..OPTION_COUNT {
        let (server, other) = (
            random_follower(&scene, leader_state.leader, rng)?,
            random_follower(&scene, leader_state.leader, rng)?,
        );
        let drawn = leader_state.entries.get(rng.below(leader_state.entries.len() as u64) as usize)?.entry;
        let entry = if position > 1 || name.level == Level::Easy || name.seed.version() == 1 {
            unsafe_entry.filter(|_| rng.below(2) == 0 || position == 0).unwrap_or(drawn)
        } else {
            // Chosen by the seed, not per attempt, so that a statement about an entry is true as often as
            // false.
            let is_safe = name.seed.rng("committed", position as u64).below(2) == 0;
            let fits = |copies: &&Copies| (copies.entry.index <= commit) == is_safe;
            let fitting: Vec<&Copies> = leader_state.entries.iter().filter(fits).collect();
            let drawn = fitting.get(rng.below(fitting.len() as u64) as usize)?.entry;
            unsafe_entry.filter(|_| !is_safe && rng.below(2) == 0).unwrap_or(drawn)
        };
        let votes = Statement::Votes { voter: other, candidate: server };
        let wins = |without| Statement::Wins { server, without };
        statements.push(match (name.level, position) {
            (Level::Easy, 0 | 1) => votes,
            (Level::Easy, _) => wins(None),
            (Level::Medium, 0) | (Level::Hard, 1) => Statement::Committed(entry),
            (Level::Medium, 1) | (Level::Hard, 0) => Statement::Lost(entry),
            (Level::Medium, 2) => wins(None),
            (Level::Medium, _) => votes,
            (Level::Hard, 2) => wins(Some(other)),
            (Level::Hard, _) => wins(Some(leader_state.leader)),
        });
    }
    rng.shuffle(&mut statements);
    if (1..statements.len()).any(|position| statements[..position].contains(&statements[position])) {
        return None;
    }
    let evaluated = statements.iter().map(|statement| evaluate(*statement, &scenario, &scene, &leader_state));
    let evaluated: Vec<(EvaluatedStatement, Vec<Line>)> = evaluated.collect::<Option<_>>()?;
    let right = evaluated.iter().filter(|(stated, _)| stated.holds).count();
    if !(1..OPTION_COUNT).contains(&right) {
        return None;
    }
    // Most servers can win. The first such statement is true for half of the seeds or, if there are two, a third.
    let wins =
        evaluated.iter().find(|(stated, _)| matches!(stated.statement, Statement::Wins { .. }))?.0.holds;
    let variants = if name.level == Level::Medium { 2 } else { 3 };
    if name.seed.variant("wins", variants).is_some_and(|variant| (variant == 0) != wins) {
        return None;
    }
    let misconceptions = [
        Misconception::LongerLog,
        Misconception::StoredIsCommitted,
        Misconception::LeaderDecides,
        Misconception::NewestLog,
        Misconception::HighestTerm,
        Misconception::LeaderStays,
    ];
    let answer_under = |misconception: Misconception| {
        Answer::chosen(
            evaluated.iter().map(|(stated, _)| holds_under(misconception, stated, &scene, &leader_state)),
        )
    };
    let mistakes = misconceptions
        .into_iter()
        .map(|misconception| (misconception, answer_under(misconception)))
        .collect();
    let prompt = Prompt::Statements(evaluated.iter().map(|(stated, _)| *stated).collect());
    let options = evaluated.into_iter().map(|(stated, shows)| Choice {
        claim: Claim::That(stated.statement),
        right: stated.holds,
        shows,
    });
    let answers = Answers::All(options.collect());
    Question { name, scene, story: Vec::new(), asked: prompt, answers, mistakes, before: scenario.lines }
        .validated()
}

/// Builds a state like that of Figure 8: an entry of an old term reaches a majority, while another server has
/// a more up-to-date log without it.
fn figure_8_state(rng: &mut Generator) -> Option<(Scenario, Scene, Committed)> {
    let mut scenario = Scenario::new(5);
    let mut roles: Vec<ServerId> = scenario.cluster.members().iter().collect();
    rng.shuffle(&mut roles);
    let &[first, second, _, _, last] = &roles[..] else { return None };
    let group = |servers: &[ServerId]| servers.iter().copied().collect::<ServerSet>();
    scenario.campaign(first);
    (0..2 + rng.below(2)).for_each(|_| scenario.propose(first));
    scenario.connect(group(&[first, second]));
    (0..=rng.below(2)).for_each(|_| scenario.propose(first));
    scenario.campaign(last);
    scenario.connect(group(&[last]));
    (0..=rng.below(2)).for_each(|_| scenario.propose(last));
    // Restart the isolated leader, which would otherwise remain in the leader role.
    scenario.cluster.crash(last);
    scenario.cluster.restart(last);
    scenario.lines.push(act(Action::Reload { server: last }));
    let side_len = 3 + rng.below(2) as usize;
    scenario.connect(group(roles.get(..side_len)?));
    let won = scenario.campaign(first).won;
    let known = scenario.cluster.raft(first)?.commit_index();
    if rng.below(2) == 0 {
        scenario.connect(group(&[first, second]));
        scenario.propose(first);
    }
    won.then(|| capture_leader_state(scenario, first, known)).flatten()
}

fn random_follower(scene: &Scene, leader: ServerId, rng: &mut Generator) -> Option<ServerId> {
    super::scenario::random_server(scene.servers_where(|server| server.id != leader), rng)
}

/// Evaluates a statement on the cluster, and returns the result with script lines that demonstrate it.
/// Returns `None` if the logs shown do not determine the result.
fn evaluate(
    statement: Statement,
    scenario: &Scenario,
    scene: &Scene,
    Committed { leader, known, .. }: &Committed,
) -> Option<(EvaluatedStatement, Vec<Line>)> {
    let newest = scene.servers.iter().map(|server| server.term).max()?;
    let (holds, because, lines) = match statement {
        Statement::Votes { voter, candidate } => {
            let mut next = connected(scenario);
            let election = next.cluster.campaign(candidate);
            if voter == candidate || election.term <= newest {
                return None;
            }
            let votes = election.votes.contains(voter);
            next.lines.extend(timeouts(candidate, election.attempts));
            next.lines.push(expect(voter, Fact::Vote(votes.then_some(candidate))));
            (votes, Evidence::Votes(election.votes), next.lines)
        }
        Statement::Wins { server, without } => {
            let mut next = connected(scenario);
            if without == Some(server) {
                return None;
            }
            if let Some(crashed) = without {
                next.cluster.crash(crashed);
                next.lines.push(act(Action::Crash { server: crashed }));
            }
            let election = next.cluster.campaign(server);
            next.lines.extend(campaign_lines(server, election));
            (election.won, Evidence::Votes(election.votes), next.lines)
        }
        Statement::Committed(entry) | Statement::Lost(entry) => {
            let commit = scenario.cluster.raft(*leader).map(Raft::commit_index)?;
            let loss = find_loss(scenario, *leader, entry);
            // The entry must be either committed or losable. Anything else is ambiguous from the state shown.
            if (commit >= entry.index) == loss.is_some() {
                return None;
            }
            if let Statement::Committed(_) = statement {
                let operator = if commit >= entry.index { Operator::AtLeast } else { Operator::Less };
                let reaches = Fact::Number(Number::Commit, Comparison { operator, number: entry.index.0 });
                (
                    commit >= entry.index,
                    Evidence::CommitSinceElection { leader: *leader, known: (*known)?, commit },
                    vec![expect(*leader, reaches)],
                )
            } else if let Some((winner, lines)) = loss {
                (true, Evidence::CanWinWithout(winner), lines)
            } else {
                (false, Evidence::NobodyWins, survival_lines(scenario, *leader, entry)?)
            }
        }
    };
    Some((EvaluatedStatement { statement, holds, because }, lines))
}

/// Returns whether a learner with `misconception` considers the statement true. Statements that it does not
/// affect are judged correctly.
fn holds_under(
    misconception: Misconception,
    stated: &EvaluatedStatement,
    scene: &Scene,
    leader_state: &Committed,
) -> bool {
    let server_count = scene.servers.len();
    let stored = |entry| scene.servers_where(|server| server.has(entry)).len() >= scene.majority();
    let longer = |mine: &ServerInScene, theirs: &ServerInScene| mine.log.len() >= theirs.log.len();
    let newer = |mine: &ServerInScene, theirs: &ServerInScene| mine.term >= theirs.term;
    let both = |one, other| scene.server(one).zip(scene.server(other));
    let wins = |server: ServerId,
                without: Option<ServerId>,
                compare: &dyn Fn(&ServerInScene, &ServerInScene) -> bool,
                min_votes: usize| {
        let running = |other: &ServerInScene| Some(other.id) != without;
        let mine = scene.server(server);
        mine.is_some_and(|mine| {
            scene.servers_where(|other| running(other) && compare(mine, other)).len() >= min_votes
        })
    };
    match (misconception, stated.statement) {
        (Misconception::StoredIsCommitted, Statement::Committed(entry)) => stored(entry),
        (Misconception::StoredIsCommitted, Statement::Lost(entry)) => !stored(entry),
        (Misconception::LeaderDecides, Statement::Committed(_)) => true,
        (Misconception::LeaderDecides, Statement::Lost(_)) => false,
        (Misconception::LongerLog, Statement::Votes { voter, candidate }) => {
            both(candidate, voter).is_some_and(|(mine, theirs)| longer(mine, theirs))
        }
        (Misconception::LongerLog, Statement::Wins { server, without }) => {
            wins(server, without, &longer, scene.majority())
        }
        (Misconception::HighestTerm, Statement::Votes { voter, candidate }) => {
            both(candidate, voter).is_some_and(|(mine, theirs)| newer(mine, theirs))
        }
        (Misconception::HighestTerm, Statement::Wins { server, without }) => {
            wins(server, without, &newer, scene.majority())
        }
        (Misconception::NewestLog, Statement::Wins { server, without }) => {
            let running = server_count - usize::from(without.is_some());
            wins(server, without, &|mine, theirs| mine.last() >= theirs.last(), running)
        }
        (Misconception::LeaderStays, Statement::Wins { without, .. }) => {
            without == Some(leader_state.leader) && stated.holds
        }
        _ => stated.holds,
    }
}
