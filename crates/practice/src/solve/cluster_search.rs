//! Decides whether a set of logs can be those of a whole cluster, by searching all orders of elections.
//!
//! Every server handles the events of one term before those of the next, so the search proceeds term by term:
//! at most one server is elected, appends some entries, and replicates a prefix of its log to each follower.
//! Votes and log updates are computed by Raft servers.

use crate::{Existence, Outcome, Scene, ServerInScene};
use raftglass_raft::{Body, Entry, EntryId, Index, Message, ServerId, Term};
use std::collections::{BTreeMap, BTreeSet};

type Log = Vec<Term>;
/// The log of each server.
type Logs = Vec<Log>;

/// Maximum number of cluster states that the search visits before it gives up.
const MAX_STATES: usize = 60_000;
/// Number of terms searched beyond the last term in the target logs.
const EXTRA_TERMS: u64 = 2;

impl Scene {
    /// Searches for a run in which a cluster of exactly the servers in this snapshot ends up with their logs.
    #[must_use]
    pub fn cluster_existence(&self) -> Existence {
        let goal: Logs = self.servers.iter().map(|server| server.log.clone()).collect();
        let servers = u8::try_from(goal.len()).unwrap_or(u8::MAX);
        let mut search = Search { goal, votes: BTreeMap::new(), appends: BTreeMap::new() };
        // Try a pruned search first, then the exhaustive one.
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
    /// Cache of whether a voter grants its vote, by the logs of candidate and voter.
    votes: BTreeMap<(Log, Log), bool>,
    /// Cache of a follower's log after an AppendEntries, by the entries sent and its previous log.
    appends: BTreeMap<(Log, Log), Log>,
}

impl Search {
    /// Returns whether the cluster can reach the target logs, or `None` if the search exceeds its limits.
    /// `only_needed` prunes the search to logs that the target requires, so it may miss a run.
    fn run(&mut self, only_needed: bool) -> Option<bool> {
        let last = self.goal.iter().flatten().copied().max().unwrap_or_default();
        let mut reached: BTreeSet<Logs> = [vec![Log::new(); self.goal.len()]].into();
        for term in (1..=last.0.saturating_add(EXTRA_TERMS)).map(Term) {
            // Give up on large terms, which only add more elections.
            if term.0 > 40 {
                return None;
            }
            for logs in reached.clone() {
                for leader in 0..logs.len() {
                    self.explore_term(&logs, leader, term, only_needed, &mut reached);
                }
                if reached.len() > MAX_STATES {
                    return None;
                }
            }
            if reached.contains(&self.goal) {
                return Some(true);
            }
        }
        Some(false)
    }

    /// Adds to `reached` every combination of logs that can result from the server at position `leader`
    /// leading `term`. `only_needed` skips follower logs that the target does not require.
    fn explore_term(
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
        // One entry that is later overwritten is enough: it makes a log more up-to-date than all earlier
        // ones.
        let surviving = self.goal.iter().map(|log| log.iter().filter(|other| **other == term).count()).max();
        let max_appended = surviving.unwrap_or_default().max(usize::from(!only_needed));
        let mut states: BTreeSet<Logs> = [logs.clone()].into();
        for appended in 0..=max_appended {
            if appended > 0 {
                log.push(term);
                states = states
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
                    let more = states.iter().filter_map(|logs| {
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
                    states.extend(more);
                }
            }
            reached.extend(states.iter().cloned());
            if reached.len() > MAX_STATES {
                return;
            }
        }
    }

    /// Returns whether `log` is the target log of the server at position `server`, or a prefix with which the
    /// leader of a term after `term` starts.
    fn is_needed(&self, server: usize, log: &Log, term: Term) -> bool {
        let starts_later_term =
            |goal: &Log| goal.starts_with(log) && goal.get(log.len()).is_some_and(|next| *next > term);
        self.goal.get(server) == Some(log) || self.goal.iter().any(starts_later_term)
    }

    fn votes(&mut self, candidate: &Log, voter: &Log) -> bool {
        let key = (candidate.clone(), voter.clone());
        *self.votes.entry(key).or_insert_with(|| {
            let last_log = EntryId {
                term: candidate.last().copied().unwrap_or_default(),
                index: Index(candidate.len() as u64),
            };
            matches!(
                request_outcome(voter, Body::RequestVote { last_log }),
                Some(Outcome::Votes { grants: true, .. })
            )
        })
    }

    fn appends(&mut self, sent: &[Term], log: &Log) -> Log {
        let key = (sent.to_vec(), log.clone());
        let compute = || {
            let entries = sent.iter().map(|term| Entry::command(*term, *b"x")).collect();
            let body =
                Body::AppendEntries { prev_log: EntryId::default(), entries, leader_commit: Index::ZERO };
            match request_outcome(log, body) {
                Some(Outcome::Appends { log, .. }) => log,
                _ => log.clone(),
            }
        };
        self.appends.entry(key).or_insert_with(compute).clone()
    }
}

/// Returns the outcome of a request from a newer term on a server with `log`.
fn request_outcome(log: &Log, body: Body) -> Option<Outcome> {
    let [id, from] = [ServerId::new(1)?, ServerId::new(2)?];
    let term = log.last().copied().unwrap_or_default();
    let server =
        ServerInScene { id, up: true, leads: false, term, vote: None, log: log.clone(), commit: None };
    server.answer(&Message { from, to: id, term: Term(u64::from(u32::MAX)), body })
}

// Names from earlier releases.
impl Scene {
    #[doc(hidden)]
    pub fn is_whole_cluster(&self) -> Existence {
        self.cluster_existence()
    }
}
