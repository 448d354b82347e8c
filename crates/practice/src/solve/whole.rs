//! Can these be the logs of all servers of a cluster? Every order of elections is tried.
//!
//! What happens in a term happens at each server before what happens in the next one, so a run can be told term by term: somebody
//! is elected or nobody, appends some entries, and sends others as much of its log as they get. Who votes and what a log becomes,
//! the servers say.

use crate::{Existence, Outcome, Scene, ServerInScene};
use raftglass_raft::{Body, Entry, EntryId, Index, Message, ServerId, Term};
use std::collections::{BTreeMap, BTreeSet};

type Log = Vec<Term>;
/// The log of each server.
type Logs = Vec<Log>;

/// After so many states the search gives up.
const MOST: usize = 60_000;
/// So many terms may follow in which no entry is made that stays.
const LATER: u64 = 2;

impl Scene {
    /// Whether a run of just these servers leads to their logs.
    #[must_use]
    pub fn is_whole_cluster(&self) -> Existence {
        let goal: Logs = self.servers.iter().map(|server| server.log.clone()).collect();
        let servers = u8::try_from(goal.len()).unwrap_or(u8::MAX);
        let mut search = Search { goal, votes: BTreeMap::new(), appends: BTreeMap::new() };
        // First what is needed alone, then all that can be.
        let reached = if search.run(true) == Some(true) { Some(true) } else { search.run(false) };
        match reached {
            Some(true) => Existence::Reached(servers),
            Some(false) => Existence::Unreachable(servers),
            None => Existence::Unknown,
        }
    }
}

struct Search {
    goal: Logs,
    /// Whether the second one votes for the first.
    votes: BTreeMap<(Log, Log), bool>,
    /// What the second log becomes when the first one is sent.
    appends: BTreeMap<(Log, Log), Log>,
}

impl Search {
    /// Whether the goal is reached; `None` if there is too much to try.
    fn run(&mut self, only_needed: bool) -> Option<bool> {
        let last = self.goal.iter().flatten().copied().max().unwrap_or_default();
        let mut reached: BTreeSet<Logs> = [vec![Log::new(); self.goal.len()]].into();
        for term in (1..=last.0.saturating_add(LATER)).map(Term) {
            // Terms that are far apart are for nothing but more elections.
            if term.0 > 40 {
                return None;
            }
            for logs in reached.clone() {
                for leader in 0..logs.len() {
                    self.lead(&logs, leader, term, only_needed, &mut reached);
                }
                if reached.len() > MOST {
                    return None;
                }
            }
            if reached.contains(&self.goal) {
                return Some(true);
            }
        }
        Some(false)
    }

    /// All that can come of a server's leadership.
    fn lead(
        &mut self,
        logs: &Logs,
        leader: usize,
        term: Term,
        only_needed: bool,
        reached: &mut BTreeSet<Logs>,
    ) {
        let Some(mut log) = logs.get(leader).cloned() else { return };
        let votes = logs.iter().filter(|other| self.votes(&log, other)).count();
        if votes <= logs.len() / 2 {
            return;
        }
        // Of entries that do not stay, one is enough: it makes a log newer than all before.
        let stays = self.goal.iter().map(|log| log.iter().filter(|other| **other == term).count()).max();
        let most = stays.unwrap_or_default().max(usize::from(!only_needed));
        let mut now: BTreeSet<Logs> = [logs.clone()].into();
        for appended in 0..=most {
            if appended > 0 {
                log.push(term);
                now = now
                    .into_iter()
                    .map(|mut logs| {
                        logs[leader].clone_from(&log);
                        logs
                    })
                    .collect();
            }
            for sent in (0..=log.len())
                .map(|length| &log[..length])
                .filter(|sent| appended == 0 || sent.len() == log.len())
            {
                for follower in (0..logs.len()).filter(|follower| *follower != leader) {
                    let more = now.iter().filter_map(|logs| {
                        let log = self.appends(sent, &logs[follower]);
                        let is_new =
                            log != logs[follower] && (!only_needed || self.is_needed(follower, &log, term));
                        is_new.then(|| {
                            let mut logs = logs.clone();
                            logs[follower] = log;
                            logs
                        })
                    });
                    let more: Vec<Logs> = more.collect();
                    now.extend(more);
                }
            }
            reached.extend(now.iter().cloned());
            if reached.len() > MOST {
                return;
            }
        }
    }

    /// Whether a log is the one that a server has in the end, or that with which somebody begins a later term.
    fn is_needed(&self, server: usize, log: &Log, now: Term) -> bool {
        let begins =
            |goal: &Log| goal.starts_with(log) && goal.get(log.len()).is_some_and(|next| *next > now);
        self.goal.get(server) == Some(log) || self.goal.iter().any(begins)
    }

    fn votes(&mut self, candidate: &Log, voter: &Log) -> bool {
        let key = (candidate.clone(), voter.clone());
        *self.votes.entry(key).or_insert_with(|| {
            let last_log = EntryId {
                term: candidate.last().copied().unwrap_or_default(),
                index: Index(candidate.len() as u64),
            };
            matches!(answer(voter, Body::RequestVote { last_log }), Some(Outcome::Votes { grants: true, .. }))
        })
    }

    fn appends(&mut self, sent: &[Term], log: &Log) -> Log {
        let key = (sent.to_vec(), log.clone());
        let become_ = || {
            let entries = sent.iter().map(|term| Entry::command(*term, *b"x")).collect();
            let body =
                Body::AppendEntries { prev_log: EntryId::default(), entries, leader_commit: Index::ZERO };
            match answer(log, body) {
                Some(Outcome::Appends { log, .. }) => log,
                _ => log.clone(),
            }
        };
        self.appends.entry(key).or_insert_with(become_).clone()
    }
}

/// What a server with this log does in a term that is new to it.
fn answer(log: &Log, body: Body) -> Option<Outcome> {
    let [id, from] = [ServerId::new(1)?, ServerId::new(2)?];
    let term = log.last().copied().unwrap_or_default();
    let server =
        ServerInScene { id, up: true, leads: false, term, vote: None, log: log.clone(), commit: None };
    server.answer(&Message { from, to: id, term: Term(u64::from(u32::MAX)), body })
}
