//! The invariant checker, which verifies Raft's safety properties after every event and action.
//!
//! The checker is notified of what each event changes: which server stepped, from which index its log or disk
//! changed, and which entries were applied. It compares only these with its shadow state, so its cost depends
//! on the size of the change, not on the length of the logs. A whole log is scanned only after a crash, a
//! restart or a disk edit. The checker affects neither the run nor its digests.
//!
//! * `elections.rs`: one leader and one vote per term, majorities, the election restriction (§5.2, §5.4.1)
//! * `logs.rs`: Leader Append-Only, Log Matching, the order of terms (§5.3)
//! * `commitment.rs`: committed entries are on a majority of disks, in every later leader, and never change
//!   (§5.3, §5.4)
//! * `durability.rs`: state is durable before a message depends on it, and survives restarts (Figure 2)
//! * `state_machines.rs`: State Machine Safety, entries are applied in order (§5.3)
//! * `server_state.rs`: monotonic variables and role transitions of a single server (Figures 2 and 4)
//! * `leader_indexes.rs`: nextIndex and matchIndex (Figure 2, Volatile state on leaders)

mod commitment;
mod durability;
mod elections;
#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod forged_state_tests;
mod leader_indexes;
mod logs;
mod server_state;
mod shadow;
mod state_machines;
mod violation;

pub use violation::{Invariant, Violation};

use super::message_summary::MessageId;
use super::network::Network;
use super::server::Server;
use super::time::Micros;
use commitment::AgreedPrefix;
use elections::Elections;
use raftglass_raft::{Apply, Body, Index, Log, Message, Raft, Role, ServerId, ServerSet};
use shadow::{RaftSnapshot, RoleKind, Shadow, StepChanges};
use std::mem;
use violation::Violations;

/// Incremental invariant checker for one simulated cluster.
#[derive(Clone, Debug, Default)]
pub(super) struct InvariantChecker {
    /// The checker's copy of each server's state after the previous event, by zero-based server index.
    shadows: Vec<Shadow>,
    /// Bit set of the servers that the current event affected, by zero-based server index.
    touched: u16,
    elections: Elections,
    /// Longest log prefix that a leader has committed.
    committed: AgreedPrefix,
    /// Longest log prefix that a server has applied.
    applied: AgreedPrefix,
    /// Whether `CommittedOnMajority` must be rechecked, because the committed prefix grew or a disk changed
    /// within it.
    needs_disk_count: bool,
    /// ID of the latest sent message that was checked against its sender's disk and log.
    last_checked_message: MessageId,
    found: Violations,
}

/// Read-only view of the simulated cluster for the checker.
#[derive(Clone, Copy)]
struct WorldView<'a> {
    servers: &'a [Server],
}

impl<'a> WorldView<'a> {
    fn server(&self, id: ServerId) -> Option<&'a Server> {
        self.servers.get(id.position())
    }
}

impl InvariantChecker {
    /// Creates a checker for servers in their initial state.
    pub(super) fn new(servers: ServerSet) -> InvariantChecker {
        let shadows = servers.iter().map(|id| Shadow::new(id, servers.len())).collect();
        InvariantChecker { shadows, ..InvariantChecker::default() }
    }

    fn touched_shadow(&mut self, id: ServerId) -> Option<&mut Shadow> {
        let shadow = self.shadows.get_mut(id.position())?;
        self.touched |= 1 << id.position();
        Some(shadow)
    }
}

/// Notifications during an event, and the check at its end.
impl InvariantChecker {
    /// Sets the event number and virtual time for the violations of the next event or action.
    pub(super) fn begin(&mut self, event: u64, at: Micros) {
        (self.found.event, self.found.at) = (event, at);
    }

    /// Marks a server to be checked at the end of the event, because it processed an input or stopped.
    pub(super) fn touch(&mut self, id: ServerId) {
        self.touched_shadow(id);
    }

    /// Records that a server started from its disk.
    pub(super) fn on_start(&mut self, id: ServerId) {
        let Some(shadow) = self.touched_shadow(id) else { return };
        shadow.changes.started = true;
        shadow.last_applied = Index::ZERO;
    }

    /// Records that a server received a message.
    pub(super) fn on_receive(&mut self, message: &Message) {
        let Some(shadow) = self.touched_shadow(message.to) else { return };
        shadow.changes.sender = Some(message.from);
        if let Body::RequestVote { last_log } = message.body {
            shadow.changes.candidate_last = Some(last_log);
        }
    }

    /// Records that a server requested a write that changes its log from `changed_from` on.
    pub(super) fn on_write(&mut self, id: ServerId, changed_from: Index) {
        let Some(shadow) = self.touched_shadow(id) else { return };
        shadow.changes.log_from = shadow.changes.log_from.min(changed_from);
    }

    /// Records that a server's durable state changed, from log index `from` on.
    pub(super) fn on_disk_change(&mut self, id: ServerId, from: Index) {
        let Some(shadow) = self.touched_shadow(id) else { return };
        shadow.changes.disk_from = shadow.changes.disk_from.min(from);
    }

    /// Checks that the entry that a server applies is the next one in its `log`, and records a violation if
    /// not.
    pub(super) fn on_apply(&mut self, id: ServerId, apply: &Apply, log: &Log) {
        let Some(shadow) = self.shadows.get_mut(id.position()) else { return };
        let next = shadow.last_applied.next();
        shadow.last_applied = apply.index;
        if apply.index != next || log.get(apply.index) != Some(&apply.entry) {
            self.found.add_single(Invariant::AppliedInOrder, id, apply.entry.term, apply.index);
        }
    }

    /// Checks all changes made by the event or action that just ended against the invariants, and records any
    /// violations.
    pub(super) fn check(&mut self, servers: &[Server], network: &Network) {
        let view = WorldView { servers };
        let mut touched = mem::take(&mut self.touched);
        while touched != 0 {
            let position = touched.trailing_zeros() as usize;
            touched &= touched - 1;
            if let Some(server) = servers.get(position) {
                self.check_server(server, view);
            }
        }
        if mem::take(&mut self.needs_disk_count) {
            self.check_committed_on_majority(view);
        }
        for flight in network.sent_after(self.last_checked_message) {
            self.last_checked_message = flight.id;
            // The original of a duplicate was checked when it was sent.
            if !flight.copy {
                self.check_sent_message(&flight.message, view);
            }
        }
    }

    pub(super) fn violations(&self) -> &[Violation] {
        self.found.all()
    }
}

/// Checks of a server that an event affected.
impl InvariantChecker {
    fn check_server(&mut self, server: &Server, view: WorldView) {
        let id = server.id;
        let Some(shadow) = self.shadows.get_mut(id.position()) else { return };
        let changes = mem::replace(&mut shadow.changes, StepChanges::NONE);
        if changes.disk_from != StepChanges::UNCHANGED {
            self.check_disk_change(server, changes.disk_from);
        }
        let Some(running) = server.running() else { return self.track_stopped(server) };
        let (raft, now) = (running.raft(), RaftSnapshot::of(running.raft()));
        let Some(shadow) = self.shadows.get_mut(id.position()) else { return };
        let unchanged = shadow.state.as_ref() == Some(&now) && changes.log_from == StepChanges::UNCHANGED;
        if !unchanged || changes.started {
            match shadow.state.replace(now).filter(|_| !changes.started) {
                Some(before) => self.check_step(raft, (before, now), changes, view),
                None => self.check_restart(raft, now, view),
            }
        }
        let (mut expects_heartbeat_timer, mut expects_election_timer) = (false, true);
        if let Role::Leader(leader) = raft.role() {
            self.check_durable_index(server, raft, leader);
            self.check_followers(raft, leader, changes.sender, view);
            (expects_heartbeat_timer, expects_election_timer) =
                (true, now.checks_quorum || leader.transferee().is_some());
        }
        if running.heartbeat.is_some() != expects_heartbeat_timer
            || running.election.is_some() != expects_election_timer
        {
            self.found.add_single(Invariant::TimersFitRole, id, now.term, Index::ZERO);
        }
    }

    /// Checks the invariants for a running server whose Raft state changed from `before` to `now`.
    fn check_step(
        &mut self,
        raft: &Raft,
        (before, now): (RaftSnapshot, RaftSnapshot),
        changes: StepChanges,
        view: WorldView,
    ) {
        let changed = changes.log_from != StepChanges::UNCHANGED || before.last != now.last;
        if changed {
            self.check_log_change(raft, (before, now), changes.log_from);
        }
        self.check_state_change(raft.id(), (before, now));
        if now.vote != before.vote {
            self.check_vote(raft.id(), (before, now), changes.candidate_last);
        }
        self.check_progress(raft, (before, now), view);
    }

    /// Checks a server that started from its disk: its volatile state is reset, but its votes and
    /// acknowledgements must have survived.
    fn check_restart(&mut self, raft: &Raft, now: RaftSnapshot, view: WorldView) {
        let fresh = RaftSnapshot { commit: Index::ZERO, applied: Index::ZERO, ..now };
        self.check_replaced_log(raft.id(), raft.log(), now.term);
        self.check_survived_restart(raft.id(), now);
        self.check_progress(raft, (fresh, now), view);
    }

    /// Checks the invariants if a server has just won an election, or has committed or applied entries.
    fn check_progress(&mut self, raft: &Raft, (before, now): (RaftSnapshot, RaftSnapshot), view: WorldView) {
        if now.role == RoleKind::Leader && !before.is_leader_in(now.term) {
            self.check_elected(raft);
        }
        if now.commit > before.commit {
            self.check_commit(raft, (before, now), view);
        }
        if now.applied != before.applied {
            self.check_applied(raft, (before, now));
        }
    }

    /// Updates the checker's copy of a stopped server's state, and checks the log on its disk.
    fn track_stopped(&mut self, server: &Server) {
        let Some(shadow) = self.shadows.get_mut(server.id.position()) else { return };
        shadow.state = None;
        let durable = server.disk().durable();
        self.check_replaced_log(server.id, durable.log(), durable.term());
    }
}
