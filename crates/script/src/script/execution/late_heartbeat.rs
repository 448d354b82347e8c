//! Detection of conditions that fail only because the leader's heartbeat is late or frozen.

use super::condition_eval::RunStats;
use super::failure::{Cause, WhyFailed};
use crate::script::syntax::comparison::Comparison;
use crate::script::syntax::condition::{Condition, Fact, Number, ServerSelector, ServerStatus};
use crate::script::syntax::step::{Step, Wait};
use raftglass_raft::{Index, Role, ServerId};
use raftglass_sim::{Action, Dials, Micros, Server, World, facts};

/// Limits of a trial run on a copy of the cluster.
const MAX_TRIAL_TIME: Micros = Micros::from_millis(1_000);
const MAX_TRIAL_EVENTS: usize = 2_000;

impl WhyFailed {
    /// Returns the leader whose long heartbeat interval caused this failure, if any.
    #[doc(hidden)]
    #[must_use]
    pub fn late_heartbeat(&self) -> Option<ServerId> {
        let (WhyFailed::Unmet { observed, .. } | WhyFailed::TooLate { observed, .. }) = self else {
            return None;
        };
        // Only `note_late_heartbeat` adds a conjunction to the observed state.
        let Condition::And(parts) = observed.last()? else { return None };
        match parts.first()? {
            Condition::Servers(ServerSelector::One(leader), _) => Some(*leader),
            _ => None,
        }
    }

    /// Adds the leader's state, such as `S1 leader and S1 commit = 1`, to the observed state if the condition
    /// lacks only that leader's next heartbeat.
    pub(crate) fn note_late_heartbeat(&mut self, world: &World, stats: &RunStats) {
        let (WhyFailed::Unmet { condition, observed }
        | WhyFailed::TooLate { step: Step::Wait(Wait::Until { condition, .. }), observed }) = self
        else {
            return;
        };
        let Condition::Servers(_, Fact::Number(Number::Commit | Number::Applied, _) | Fact::Key { .. }) =
            condition.unmet(world, stats)
        else {
            return;
        };
        observed.extend(world.servers().find_map(|server| late_leader(server, condition, world, stats)));
    }

    /// Blames the leader's frozen timers if a second wait would succeed after a thaw, but not without it.
    pub(crate) fn frozen_leader(&self, world: &World, stats: &RunStats) -> Option<Cause> {
        let WhyFailed::TooLate { step: Step::Wait(Wait::Until { condition, within }), .. } = self else {
            return None;
        };
        let (server, _) = facts::newest_leader(world)?;
        world.server(server)?.frozen()?;
        let end = world.now().plus(MAX_TRIAL_TIME.min(*within));
        let succeeds = |trial| run_trial(trial, condition, stats, end).is_some();
        let mut thawed = world.clone();
        thawed.act(Action::Thaw { server }).ok()?;
        (succeeds(thawed) && !succeeds(world.clone())).then_some(Cause::FrozenLeader { server })
    }
}

/// Returns the state of `server` if it is a leader with a longer heartbeat interval than the default, and
/// `condition` becomes true with an early heartbeat, but not without it.
fn late_leader(server: &Server, condition: &Condition, world: &World, stats: &RunStats) -> Option<Condition> {
    let (raft, timer) = (server.raft()?, server.heartbeat_timer()?);
    let Role::Leader(leader) = raft.role() else { return None };
    let commit = raft.commit_index();
    let lacks_only_commit = |peer: &Server| {
        peer.raft().is_some_and(|raft| raft.commit_index() < commit)
            && leader.progress(peer.id()).is_some_and(|progress| progress.match_index() >= commit)
    };
    let is_long = timer.fires.since(timer.since) > Dials::default().heartbeat;
    if !is_long || server.frozen().is_some() || !world.servers().any(lacks_only_commit) {
        return None;
    }
    let end = timer.fires.min(world.now().plus(MAX_TRIAL_TIME));
    let mut early = world.clone();
    early.act(Action::SetTimer { server: server.id(), after: Micros::from_millis(1) }).ok()?;
    let is_cause = run_trial(early, condition, stats, end)? == world.committed_upto()
        && run_trial(world.clone(), condition, stats, end).is_none();
    let state = |fact| Condition::Servers(ServerSelector::One(server.id()), fact);
    let committed = Fact::Number(Number::Commit, Comparison::exactly(commit.0));
    is_cause.then(|| Condition::And(vec![state(Fact::Is(ServerStatus::Leader)), state(committed)]))
}

/// Runs `trial` until `condition` holds, and returns its highest committed index then. Gives up at `end`.
fn run_trial(mut trial: World, condition: &Condition, stats: &RunStats, end: Micros) -> Option<Index> {
    for _ in 0..MAX_TRIAL_EVENTS {
        trial.step().filter(|_| trial.now() < end)?;
        if condition.holds(&trial, stats) {
            return Some(trial.committed_upto());
        }
    }
    None
}
