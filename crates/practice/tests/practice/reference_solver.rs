//! An independent solver for cross-checking. It applies the paper's rules directly to the state shown,
//! without running servers.

use raftglass_practice::{
    AfterStory, Answer, Claim, Committed, Existence, Outcome, Prompt, Question, Refusals, Scene,
    ServerInScene, Statement, Timing,
};
use raftglass_raft::{Backtracking, Body, EntryId, Index, Message, ServerId, ServerSet, Term};

/// Computes the correct answer. Returns `None` for stories, which are checked against the simulator, and for
/// prewritten options.
pub fn answer(question: &Question) -> Option<Answer> {
    let scene = &question.scene;
    let chosen = |predicate: &dyn Fn(&Claim) -> bool| {
        let right = question.options().iter().enumerate().filter(|(_, option)| predicate(&option.claim));
        Some(Answer::Chosen(right.map(|(position, _)| position).collect()))
    };
    match &question.asked {
        Prompt::Elected(elected) => match elected.candidate {
            Some(candidate) => chosen(&|claim| votes(scene, candidate).contains(server(claim))),
            None => chosen(&|claim| wins(scene, server(claim), None)),
        },
        Prompt::Committed(Committed { leader, term, known: Some(known), .. }) => {
            Some(Answer::Number(commit_index(scene, *leader, *term).max(*known).0))
        }
        Prompt::Committed(_) => {
            chosen(&|claim| matches!(claim, Claim::Entry(entry) if can_be_lost(scene, *entry)))
        }
        Prompt::Possible(_) => chosen(&|claim| {
            let Claim::Log(log) = claim else { panic!("{claim:?}") };
            let fits = log.is_sorted() && scene.servers.iter().all(|other| matches_log(log, &other.log));
            assert_eq!(matches!(scene.allows(log), Existence::Reached(_)), fits, "{log:?} beside {scene:?}");
            fits
        }),
        Prompt::Message(arrives) => {
            let outcome = figure_2(
                scene.server(arrives.message.to).expect("the server is in the scene"),
                &arrives.message,
            );
            chosen(&|claim| matches!(claim, Claim::Outcome(other) if *other == outcome))
        }
        Prompt::Refusals(refusals) => Some(Answer::Number(count_rejections(scene, refusals))),
        Prompt::Story(AfterStory::NextLeader { back, term, .. }) if wins(scene, *back, None) => {
            chosen(&|claim| *claim == Claim::Leads { servers: [*back].into_iter().collect(), term: *term })
        }
        Prompt::Story(AfterStory::NextLeader { term, .. }) => {
            let winners: ServerSet =
                scene.servers.iter().map(|server| server.id).filter(|id| wins(scene, *id, None)).collect();
            chosen(&|claim| *claim == Claim::Leads { servers: winners, term: term.next() })
        }
        Prompt::Timing(timing) => {
            let won = election(timing);
            if timing.asks_when {
                return won.map(|(_, at)| Answer::Number(at));
            }
            let claim = won.map_or(Claim::Nobody, |(winner, _)| Claim::Server(winner));
            chosen(&|other| *other == claim)
        }
        Prompt::Statements(_) => chosen(&|claim| match claim {
            Claim::That(statement) => {
                let holds = is_true(scene, *statement);
                assert_eq!(
                    scene.judge(*statement).map(|stated| stated.holds),
                    Some(holds),
                    "{statement:?} {scene:?}"
                );
                holds
            }
            _ => false,
        }),
        Prompt::Story(AfterStory::Logs)
        | Prompt::Changed(..)
        | Prompt::Forgotten(..)
        | Prompt::Applied(_)
        | Prompt::Study => None,
    }
}

fn server(claim: &Claim) -> ServerId {
    if let Claim::Server(server) = claim { *server } else { panic!("{claim:?}") }
}

/// Returns the servers that vote for `candidate`, comparing the last term first and then the log length
/// (§5.4.1).
fn votes(scene: &Scene, candidate: ServerId) -> ServerSet {
    let mine = scene.server(candidate).expect("the server is in the scene");
    let last = |log: &[Term]| (log.last().copied(), log.len());
    let grants = |voter: &&ServerInScene| voter.up && last(&voter.log) <= last(&mine.log);
    scene.servers.iter().filter(grants).map(|voter| voter.id).collect()
}

fn wins(scene: &Scene, candidate: ServerId, without: Option<ServerId>) -> bool {
    let mut votes = votes(scene, candidate);
    if let Some(crashed) = without {
        votes.remove(crashed);
    }
    votes.len() > scene.servers.len() / 2
}

fn has(server: &ServerInScene, entry: EntryId) -> bool {
    server.log.get(entry.index.0 as usize - 1) == Some(&entry.term)
}

fn can_be_lost(scene: &Scene, entry: EntryId) -> bool {
    scene.servers.iter().any(|server| !has(server, entry) && wins(scene, server.id, None))
}

/// “If there exists an N such that N > commitIndex, a majority of matchIndex\[i\] ≥ N, and log\[N\].term == currentTerm”.
pub fn commit_index(scene: &Scene, leader: ServerId, term: Term) -> Index {
    let log = &scene.server(leader).expect("the server is in the scene").log;
    let commits = |index: &usize| {
        let same = |server: &&ServerInScene| server.log.get(..*index) == log.get(..*index);
        log[index - 1] == term && scene.servers.iter().filter(same).count() > scene.servers.len() / 2
    };
    Index((1..=log.len()).rev().find(commits).unwrap_or(0) as u64)
}

/// Returns whether two logs satisfy Log Matching: they are equal up to their last shared entry.
fn matches_log(one: &[Term], other: &[Term]) -> bool {
    let shared = one.iter().zip(other).rposition(|(one, other)| one == other);
    shared.is_none_or(|last| one[..=last] == other[..=last])
}

/// Applies the receiver rules of Figure 2 to a request.
fn figure_2(server: &ServerInScene, message: &Message) -> Outcome {
    let (term, vote) =
        if message.term > server.term { (message.term, None) } else { (server.term, server.vote) };
    match &message.body {
        Body::RequestVote { last_log } => {
            let free = vote.is_none_or(|vote| vote == message.from);
            let newer = (last_log.term, last_log.index.0 as usize) >= (server.last().term, server.log.len());
            let grants = message.term >= server.term && free && newer;
            Outcome::Votes { grants, term, vote: if grants { Some(message.from) } else { vote } }
        }
        Body::AppendEntries { prev_log, entries, leader_commit } => {
            let commit = server.commit.unwrap_or_default();
            let refused = Outcome::Appends { accepts: false, log: server.log.clone(), commit };
            let previous = prev_log.index.0 as usize;
            if message.term < server.term
                || previous > 0 && server.log.get(previous - 1) != Some(&prev_log.term)
            {
                return refused;
            }
            let mut log = server.log.clone();
            for (position, entry) in (previous..).zip(entries.iter()) {
                if log.get(position).is_some_and(|own| *own != entry.term) {
                    log.truncate(position);
                }
                if position == log.len() {
                    log.push(entry.term);
                }
            }
            let last_new = Index((previous + entries.len()) as u64);
            Outcome::Appends { accepts: true, log, commit: commit.max((*leader_commit).min(last_new)) }
        }
        other => panic!("{other:?}"),
    }
}

/// Counts rejections while nextIndex decreases until the logs match, by one entry or by a whole term using
/// the follower's hint.
fn count_rejections(scene: &Scene, refusals: &Refusals) -> u64 {
    let log = |id| &scene.server(id).expect("the server is in the scene").log;
    let (leader, follower) = (log(refusals.leader), log(refusals.follower));
    let (mut previous, mut count) = (leader.len(), 0);
    while previous > 0 && follower.get(previous - 1) != leader.get(previous - 1) {
        count += 1;
        previous = match (refusals.backtracking, follower.get(previous - 1)) {
            (Backtracking::OneByOne, _) => previous - 1,
            (_, None) => follower.len(),
            (_, Some(conflict)) => {
                // The leader's last entry of the conflicting term, or the one before the follower's first.
                let mine = leader[..previous].iter().rposition(|term| term == conflict).map(|last| last + 1);
                mine.unwrap_or_else(|| {
                    follower
                        .iter()
                        .position(|term| term == conflict)
                        .expect("the follower has the conflicting term")
                })
            }
        };
    }
    count
}

/// Returns the election's winner and the time of its victory. Each server votes for the first candidate whose
/// request arrives, or for itself if its timer fires earlier.
fn election(timing: &Timing) -> Option<(ServerId, u64)> {
    let members = timing.members();
    let first_request = |voter: ServerId| {
        let candidates = timing.timers.iter().filter(|(candidate, at)| {
            // A server that has already voted does not become a candidate.
            let earlier = timing.timers.iter().find(|(other, _)| other != candidate);
            earlier.is_none_or(|(other, other_at)| {
                other_at + timing.between(*other, *candidate).unwrap_or(0) > *at
            })
        });
        let reaches = |(candidate, at): &(ServerId, u64)| {
            let delay = if *candidate == voter { Some(0) } else { timing.between(*candidate, voter) };
            Some((at + delay?, *candidate))
        };
        candidates.filter_map(reaches).min()
    };
    let first: Vec<(ServerId, u64, ServerId)> = members
        .iter()
        .filter(|voter| *voter != timing.crashed)
        .filter_map(|voter| first_request(voter).map(|(at, candidate)| (voter, at, candidate)))
        .collect();
    let wins = |(candidate, _): &(ServerId, u64)| {
        let mut reply_times: Vec<u64> = first
            .iter()
            .filter(|(_, _, vote)| vote == candidate)
            .map(|(voter, at, _)| at + timing.between(*candidate, *voter).unwrap_or(0))
            .collect();
        reply_times.sort_unstable();
        reply_times.get(members.len() / 2).map(|at| (*candidate, *at))
    };
    timing.timers.iter().find_map(wins)
}

fn is_true(scene: &Scene, statement: Statement) -> bool {
    match statement {
        Statement::Votes { voter, candidate } => votes(scene, candidate).contains(voter),
        Statement::Wins { server, without } => wins(scene, server, without),
        Statement::Committed(entry) => !can_be_lost(scene, entry),
        Statement::Lost(entry) => can_be_lost(scene, entry),
    }
}
