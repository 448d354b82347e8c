//! Follows the leads of a run: repeats it up to a suspicious step, and tries to reach harm from there.

use super::cluster::SteppedCluster;
use super::moves::Agreements::Deliver;
use super::moves::{Adversary, Move};
use super::{NewServers, Run};
use crate::verdicts::evidence::Severity;
use raftglass_raft::ServerId;

/// Maximum number of terms that a rival may be behind the leader.
const MAX_TERMS_BEHIND: usize = 8;

/// One way to continue after a suspicious step.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Attempt {
    /// All servers restart, so that only their disks count.
    FromDisks,
    /// The servers keep running, because a restart can repair their memory.
    FromMemory,
    /// The leader first commits with the help of the suspected server, and as few others as possible.
    AfterCommit,
}

/// Continues `run` from its suspicious steps. Returns a run that shows harm or an unsafe step, if one is reached; it is
/// the last for which `new_servers` is called. Servers are restarted only if `restarts` is set.
pub fn pursue(run: &Run, restarts: bool, new_servers: NewServers<'_>) -> Option<Run> {
    if run.has_failed() && !run.has_stalled() {
        return None;
    }
    let all = &[Attempt::FromDisks, Attempt::FromMemory, Attempt::AfterCommit][..];
    let in_messages = run.review.as_ref().and_then(|review| {
        let (step, attempts) = match review.first(Severity::Suspicious) {
            Some(step) => (step, all),
            None => (review.first(Severity::Extension).or_else(|| review.doubt())?, &all[..1]),
        };
        Some((run.steps_until(step)?, attempts))
    });
    for (steps, attempts) in run.steps_to_lead.map(|steps| (steps, all)).into_iter().chain(in_messages) {
        let suspect = run.records.get(steps.checked_sub(1)?)?.server;
        for attempt in attempts {
            let mut adversary =
                Adversary::new(SteppedCluster::new(run.schedule.seed, run.schedule.servers, new_servers));
            run.moves_until(steps).into_iter().for_each(|next| adversary.make(next));
            attempt.play(&mut adversary, suspect, restarts);
            let continued = adversary.finish();
            if continued.has_failed() && !continued.has_stalled() {
                return Some(continued);
            }
        }
    }
    None
}

impl Attempt {
    fn play(self, adversary: &mut Adversary, suspect: ServerId, restarts: bool) {
        let members = adversary.cluster.members();
        adversary.make(Move::LastReply);
        match (self, adversary.leader()) {
            (Attempt::AfterCommit, Some(leader)) => {
                let others = members.iter().filter(|server| ![leader, suspect].contains(server));
                let count = members.majority().saturating_sub(1 + usize::from(suspect != leader));
                others.take(count).for_each(|other| adversary.make(Move::Replicate(leader, other, Deliver)));
                adversary.make(Move::Release(leader));
            }
            (Attempt::FromDisks, Some(leader)) => elect_rival(adversary, leader),
            _ => {}
        }
        if restarts && self != Attempt::FromMemory {
            members.iter().for_each(|server| adversary.make(Move::Restart(server)));
        }
        // A lost election changes no log, so one run can try every candidate.
        for candidate in adversary.cluster.lacking_commit().iter().chain([suspect]) {
            adversary.make(Move::Elect(candidate, members));
            if adversary.cluster.leads(candidate) {
                break;
            }
        }
        adversary.make(Move::Connect(members));
    }
}

/// Tries to elect a second leader in the term of `leader`.
fn elect_rival(adversary: &mut Adversary, leader: ServerId) {
    let (members, term) = (adversary.cluster.members(), adversary.cluster.term(leader));
    let others = || members.iter().filter(|server| *server != leader);
    // The server with the best log among those that have not voted has the best chance.
    let lacking = adversary.cluster.lacking_commit();
    let behind = others().filter(|server| adversary.cluster.term(*server) < term);
    if let Some(rival) = behind.min_by_key(|server| lacking.contains(*server)) {
        for _ in 0..MAX_TERMS_BEHIND {
            if adversary.cluster.term(rival) < term {
                adversary.make(Move::Campaign(rival));
            }
        }
    }
    for rival in others() {
        if adversary.cluster.term(rival) == term {
            members.iter().for_each(|voter| adversary.make(Move::Ask(rival, voter, Deliver)));
        }
    }
}
