//! Which of these statements about one state are true? Each is tried out on a copy of the cluster.

use super::committed::{Committed, Copies, connected, led, loses, seen, stays};
use super::misconception::Misconception;
use super::name::{Level, Name};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::scenario::{Scenario, act, expect, stands, tries};
use super::scene::{Scene, ServerInScene};
use super::shuffle::shuffle;
use super::statement::{Because, Stated, Statement};
use raftglass_raft::{Raft, ServerId, ServerSet};
use raftglass_script::script::{Comparison, Fact, Line, Number, Operator};
use raftglass_sim::{Action, Generator};

/// How many statements there are to judge.
const OPTIONS: usize = 4;

pub(super) fn draw(name: Name, rng: &mut Generator) -> Option<Question> {
    let (scenario, scene, leads) = if name.level == Level::Hard { disputed(rng)? } else { led(rng)? };
    let commit = scenario.cluster.raft(leads.leader)?.commit_index();
    // Best about an entry that a majority has and that is not safe.
    let is_unsafe = |copies: &&Copies| copies.on.len() >= scene.majority() && copies.entry.index > commit;
    let unsafe_one = leads.entries.iter().find(is_unsafe).map(|copies| copies.entry);
    let mut all = Vec::new();
    for place in 0..OPTIONS {
        let (server, other) = (follower(&scene, leads.leader, rng)?, follower(&scene, leads.leader, rng)?);
        let drawn = leads.entries.get(rng.below(leads.entries.len() as u64) as usize)?.entry;
        let entry = if place > 1 || name.level == Level::Easy || name.seed.version() == 1 {
            unsafe_one.filter(|_| rng.below(2) == 0 || place == 0).unwrap_or(drawn)
        } else {
            // By the seed alone, so that what is said of an entry is as often true as false.
            let is_safe = name.seed.chance("committed", place as u64).below(2) == 0;
            let fits = |copies: &&Copies| (copies.entry.index <= commit) == is_safe;
            let fitting: Vec<&Copies> = leads.entries.iter().filter(fits).collect();
            let drawn = fitting.get(rng.below(fitting.len() as u64) as usize)?.entry;
            unsafe_one.filter(|_| !is_safe && rng.below(2) == 0).unwrap_or(drawn)
        };
        let votes = Statement::Votes { voter: other, candidate: server };
        let wins = |without| Statement::Wins { server, without };
        all.push(match (name.level, place) {
            (Level::Easy, 0 | 1) => votes,
            (Level::Easy, _) => wins(None),
            (Level::Medium, 0) | (Level::Hard, 1) => Statement::Committed(entry),
            (Level::Medium, 1) | (Level::Hard, 0) => Statement::Lost(entry),
            (Level::Medium, 2) => wins(None),
            (Level::Medium, _) => votes,
            (Level::Hard, 2) => wins(Some(other)),
            (Level::Hard, _) => wins(Some(leads.leader)),
        });
    }
    shuffle(&mut all, rng);
    if (1..all.len()).any(|place| all[..place].contains(&all[place])) {
        return None;
    }
    let tried = all.iter().map(|statement| try_out(*statement, &scenario, &scene, &leads));
    let tried: Vec<(Stated, Vec<Line>)> = tried.collect::<Option<_>>()?;
    let right = tried.iter().filter(|(stated, _)| stated.holds).count();
    if !(1..OPTIONS).contains(&right) {
        return None;
    }
    let beliefs = [
        Misconception::LongerLog,
        Misconception::StoredIsCommitted,
        Misconception::LeaderDecides,
        Misconception::NewestLog,
        Misconception::HighestTerm,
        Misconception::LeaderStays,
    ];
    let believed = |why: Misconception| {
        Answer::chosen(tried.iter().map(|(stated, _)| believes(why, stated, &scene, &leads)))
    };
    let mistakes = beliefs.into_iter().map(|why| (why, believed(why))).collect();
    let asked = Prompt::Statements(tried.iter().map(|(stated, _)| *stated).collect());
    let options = tried.into_iter().map(|(stated, shows)| Choice {
        claim: Claim::That(stated.statement),
        right: stated.holds,
        shows,
    });
    let answers = Answers::All(options.collect());
    Question { name, scene, story: Vec::new(), asked, answers, mistakes, before: scenario.lines }.accepted()
}

/// An entry of an old term gets onto a majority, while somebody has a newer log without it: as in Figure 8, with any servers.
fn disputed(rng: &mut Generator) -> Option<(Scenario, Scene, Committed)> {
    let mut scenario = Scenario::new(5);
    let mut cast: Vec<ServerId> = scenario.cluster.members().iter().collect();
    shuffle(&mut cast, rng);
    let &[first, second, _, _, last] = &cast[..] else { return None };
    let group = |servers: &[ServerId]| servers.iter().copied().collect::<ServerSet>();
    scenario.campaign(first);
    (0..2 + rng.below(2)).for_each(|_| scenario.propose(first));
    scenario.connect(group(&[first, second]));
    (0..=rng.below(2)).for_each(|_| scenario.propose(first));
    scenario.campaign(last);
    scenario.connect(group(&[last]));
    (0..=rng.below(2)).for_each(|_| scenario.propose(last));
    // It would still believe that it leads.
    scenario.cluster.crash(last);
    scenario.cluster.restart(last);
    scenario.lines.push(act(Action::Reload { server: last }));
    let heard = 3 + rng.below(2) as usize;
    scenario.connect(group(cast.get(..heard)?));
    let won = scenario.campaign(first).won;
    let known = scenario.cluster.raft(first)?.commit_index();
    if rng.below(2) == 0 {
        scenario.connect(group(&[first, second]));
        scenario.propose(first);
    }
    won.then(|| seen(scenario, first, known)).flatten()
}

fn follower(scene: &Scene, leader: ServerId, rng: &mut Generator) -> Option<ServerId> {
    super::scenario::one(scene.set(|server| server.id != leader), rng)
}

/// What the cluster says of a statement, and the lines that show it. `None` for one that cannot be told from the logs alone.
fn try_out(
    statement: Statement,
    scenario: &Scenario,
    scene: &Scene,
    Committed { leader, .. }: &Committed,
) -> Option<(Stated, Vec<Line>)> {
    let newest = scene.servers.iter().map(|server| server.term).max()?;
    let (holds, because, lines) = match statement {
        Statement::Votes { voter, candidate } => {
            let mut next = connected(scenario);
            let election = next.cluster.campaign(candidate);
            if voter == candidate || election.term <= newest {
                return None;
            }
            let votes = election.votes.contains(voter);
            next.lines.extend(tries(candidate, election.tries));
            next.lines.push(expect(voter, Fact::Vote(votes.then_some(candidate))));
            (votes, Because::Votes(election.votes), next.lines)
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
            next.lines.extend(stands(server, election));
            (election.won, Because::Votes(election.votes), next.lines)
        }
        Statement::Committed(entry) | Statement::Lost(entry) => {
            let commit = scenario.cluster.raft(*leader).map(Raft::commit_index)?;
            let loss = loses(scenario, *leader, entry);
            // Everything else is a question for philosophers: nobody can be sure, or only somebody who knows more.
            if (commit >= entry.index) == loss.is_some() {
                return None;
            }
            if let Statement::Committed(_) = statement {
                let operator = if commit >= entry.index { Operator::AtLeast } else { Operator::Less };
                let reaches = Fact::Number(Number::Commit, Comparison { operator, number: entry.index.0 });
                (commit >= entry.index, Because::CommitIndex(*leader, commit), vec![expect(*leader, reaches)])
            } else if let Some((winner, lines)) = loss {
                (true, Because::CanWinWithout(winner), lines)
            } else {
                (false, Because::NobodyWins, stays(scenario, *leader, entry)?)
            }
        }
    };
    Some((Stated { statement, holds, because }, lines))
}

/// Whether somebody who is mistaken takes a statement for true. Where that plays no part, it is judged rightly.
fn believes(why: Misconception, stated: &Stated, scene: &Scene, leads: &Committed) -> bool {
    let all = scene.servers.len();
    let stored = |entry| scene.set(|server| server.has(entry)).len() >= scene.majority();
    let longer = |mine: &ServerInScene, theirs: &ServerInScene| mine.log.len() >= theirs.log.len();
    let newer = |mine: &ServerInScene, theirs: &ServerInScene| mine.term >= theirs.term;
    let both = |one, other| scene.server(one).zip(scene.server(other));
    let wins = |server: ServerId,
                without: Option<ServerId>,
                compare: &dyn Fn(&ServerInScene, &ServerInScene) -> bool,
                enough: usize| {
        let running = |other: &ServerInScene| Some(other.id) != without;
        let mine = scene.server(server);
        mine.is_some_and(|mine| scene.set(|other| running(other) && compare(mine, other)).len() >= enough)
    };
    match (why, stated.statement) {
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
            let running = all - usize::from(without.is_some());
            wins(server, without, &|mine, theirs| mine.last() >= theirs.last(), running)
        }
        (Misconception::LeaderStays, Statement::Wins { without, .. }) => {
            without == Some(leads.leader) && stated.holds
        }
        _ => stated.holds,
    }
}
