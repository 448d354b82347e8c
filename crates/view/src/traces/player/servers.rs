//! The history of each server: its role, term, vote, log and timer at every position.

use super::cues::{Cue, Flight};
use super::inferred::InferredStates;
use super::snapshot::{Observed, Rules, Snapshot};
use super::{Playback, Position};
use crate::common::views::{LogView, RoleView, ServerView, common_prefix};
use crate::timeline::State;
use raftglass_raft::{Index, Log, ServerId, ServerSet, Term};
use raftglass_trace::Test;
use std::rc::Rc;

pub(super) struct Histories {
    /// For each member, its snapshots with the position at which they begin. The first begins at 0.
    snapshots: Vec<Vec<(Position, Snapshot)>>,
    logs: Vec<Log>,
    /// The duration that the full arc of an election timer represents, in microseconds.
    pub full_arc: u64,
    roles: Vec<RoleChange>,
}

/// A change of role or term that a program has reported.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RoleChange {
    /// Time of the trace, in microseconds.
    pub time: u64,
    pub server: ServerId,
    pub state: State,
    pub term: Term,
}

impl RoleChange {
    fn new(time: u64, view: &ServerView) -> RoleChange {
        let state = match view.standing {
            RoleView::Leader => State::Leader,
            RoleView::Candidate { .. } => State::Candidate,
            RoleView::Follower | RoleView::Unknown => State::Follower,
            RoleView::Stopped => State::Stopped,
        };
        RoleChange { time, server: view.id, state, term: view.term }
    }
}

/// The logs at one position.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Logs {
    /// The logs, in the order of [`Playback::members`].
    pub views: Rc<[LogView]>,
    /// The servers whose logs may have entries that the trace does not show.
    pub may_have_more: ServerSet,
}

impl Histories {
    /// Replays the cues once, and marks those as notable that change a role or a term.
    pub fn new(
        test: &Test,
        members: &[ServerId],
        InferredStates { changes, logs }: InferredStates,
        cues: &mut [Cue],
        flights: &[Flight],
    ) -> Histories {
        let mut rules = Rules::new(test, members);
        let reports_roles = rules.has_terms;
        let mut observed = vec![Observed::new(&rules); members.len()];
        let mut current = vec![0; members.len()];
        let first = |member: usize| {
            vec![(0, rules.snapshot(members[member], &observed[member], changes[member][0].2))]
        };
        let snapshots = (0..members.len()).map(first).collect();
        let mut histories = Histories { snapshots, logs, full_arc: 0, roles: Vec::new() };
        for cue in cues {
            let landed = cue.lands.map(|flight| &flights[flight]);
            let server = cue.server.or(landed.map(|flight| flight.to));
            let steps_end = rules.has_steps && test.steps_end.is_some_and(|end| end <= cue.time);
            if steps_end {
                (rules.has_steps, rules.has_terms) = (false, false);
            }
            for (member, id) in members.iter().enumerate().filter(|(_, id)| steps_end || Some(**id) == server)
            {
                if Some(*id) == server {
                    observed[member].update(test, cue, landed);
                }
                let is_due = |change: &&(u64, _, _)| cue.is_at_or_after(change.0, change.1);
                current[member] += changes[member][current[member] + 1..].iter().take_while(is_due).count();
                let snapshot = rules.snapshot(*id, &observed[member], changes[member][current[member]].2);
                if histories.record(member, cue.position, snapshot) {
                    cue.is_notable = true;
                    histories.roles.extend(reports_roles.then(|| RoleChange::new(cue.time, &snapshot.view)));
                }
            }
        }
        Histories { full_arc: full_arc(&histories.snapshots), ..histories }
    }

    /// Adds a snapshot unless it equals the last. Returns whether the role or the term has changed.
    fn record(&mut self, member: usize, position: Position, snapshot: Snapshot) -> bool {
        let before = *self.at(member, position);
        if before != snapshot {
            self.snapshots[member].push((position, snapshot));
        }
        (before.view.class(), before.view.term) != (snapshot.view.class(), snapshot.view.term)
    }

    /// Returns the snapshot of the member with this index at a position.
    pub fn at(&self, member: usize, position: Position) -> &Snapshot {
        let history = &self.snapshots[member];
        &history[history.partition_point(|(from, _)| *from <= position) - 1].1
    }
}

/// Returns the longest election timeout, in microseconds. A timeout of more than four times the mean is
/// ignored, because it would make all other arcs too short to see.
fn full_arc(snapshots: &[Vec<(Position, Snapshot)>]) -> u64 {
    let others =
        snapshots.iter().flatten().filter(|(_, snapshot)| snapshot.view.standing != RoleView::Leader);
    let durations: Vec<u64> = others.filter_map(|(_, snapshot)| Some(snapshot.timer?.1)).collect();
    let mean =
        durations.iter().fold(0, |sum: u64, one| sum.saturating_add(*one)) / durations.len().max(1) as u64;
    durations.into_iter().filter(|duration| duration / 4 <= mean).max().unwrap_or_default()
}

impl Playback {
    /// Returns the servers at a position. One follows its leader only while the leader can reach it.
    #[must_use]
    pub fn servers(&self, position: Position) -> Vec<ServerView> {
        let views = || (0..self.members.len()).map(|member| self.histories.at(member, position).view);
        let is_reachable = |id: &ServerId| {
            views().any(|view| view.id == *id && view.connected && view.standing != RoleView::Stopped)
        };
        let reachable = |view: ServerView| ServerView {
            follows: view.follows.filter(|leader| view.connected && is_reachable(leader)),
            ..view
        };
        views().map(reachable).collect()
    }

    /// Returns whether any log has an entry at any position.
    #[must_use]
    pub fn has_entries(&self) -> bool {
        self.histories.logs.iter().any(|log| log.last_index() > Index::ZERO)
    }

    /// Returns the changes of role and term in time order, or none if the program does not report its term.
    #[must_use]
    pub fn reported_roles(&self) -> &[RoleChange] {
        &self.histories.roles
    }

    #[must_use]
    pub fn logs(&self, position: Position) -> Logs {
        let snapshots = || (0..self.members.len()).map(|member| self.histories.at(member, position));
        let log_of = |snapshot: &Snapshot| {
            let mut log = self.histories.logs[snapshot.inferred.log].clone();
            log.truncate_from(snapshot.inferred.last.index.next());
            log
        };
        let leaders = snapshots().filter(|snapshot| snapshot.view.standing == RoleView::Leader);
        let leader_log = leaders.max_by_key(|snapshot| snapshot.view.term).map(log_of);
        let view = |snapshot: &Snapshot| {
            let log = log_of(snapshot);
            LogView {
                id: snapshot.view.id,
                // The logs of a faulty Raft may differ although their last entries are equal.
                incarnation: snapshot.inferred.log as u32,
                commit_index: snapshot.view.commit_index,
                on_disk: None,
                skips_retries: false,
                last_applied: snapshot.applied,
                agrees: leader_log.as_ref().map_or(log.last_index(), |leader| common_prefix(&log, leader)),
                marks: None,
                damaged: Vec::new(),
                log,
            }
        };
        let incomplete = snapshots().filter(|snapshot| snapshot.inferred.may_have_more);
        Logs {
            views: snapshots().map(view).collect(),
            may_have_more: incomplete.map(|snapshot| snapshot.view.id).collect(),
        }
    }
}
