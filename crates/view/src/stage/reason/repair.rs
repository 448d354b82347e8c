//! Joins a follower's decisions on AppendEntries into the story of a repair (§5.3).

use super::from_world::{changes_log, has_changed, has_slow_disk, leader, unsaved};
use super::{Check, Deleted, Operands, Probe, Reason, Unsaved};
use crate::common::sorting::sort_by_numbers;
use crate::stage::narration::retained::{after, before, decision_of};
use raftglass_raft::{Decision, Index, Raft, ServerId};
use raftglass_sim::{Notification, NotificationKind, Server, World};

/// Returns the reason for a follower's rejection, truncation or acceptance.
pub(super) fn reason(
    notification: &Notification,
    server: &Server,
    decision: &Decision,
    world: &World,
) -> Option<Reason> {
    let (id, raft) = (server.id(), server.raft()?);
    if let Some(truncation) = truncation_before(notification, world) {
        return Reason::of(truncation, world);
    }
    let Decision::Truncate { from, to, mine, theirs } = *decision else {
        return match Reason::of_decision(id, decision)? {
            Reason { operands: Operands::Mismatch { leader, probes, .. }, .. } => {
                mismatch(notification, raft, leader, probes, world)
            }
            reason => accepted(notification, server, reason, world),
        };
    };
    // The acceptance directly follows the truncation.
    let acceptance =
        after(world, notification).next().filter(|next| next.number == notification.number + 1)?;
    let mut reason = Reason::of_decision(id, decision_of(acceptance, id)?)?;
    if let Operands::Match { deleted, .. } = &mut reason.operands {
        *deleted = Some(Deleted { span: (from, to), term: mine });
    }
    reason.check = if mine == theirs { Check::Skipped } else { Check::Made };
    accepted(acceptance, server, reason, world)
}

/// Returns the truncation that directly precedes an acceptance, if any. The two are one story.
pub(in crate::stage) fn truncation_before<'a>(
    acceptance: &Notification,
    world: &'a World,
) -> Option<&'a Notification> {
    before(world, acceptance).next().filter(|previous| {
        previous.number + 1 == acceptance.number
            && matches!(previous.what, NotificationKind::Decided { decision: Decision::Truncate { .. }, .. })
    })
}

/// Returns the checks that a follower has failed before a notification, newest first, back to the beginning of the
/// repair or to the oldest that is retained.
pub(in crate::stage) fn earlier_rejections<'a>(
    notification: &Notification,
    follower: ServerId,
    world: &'a World,
) -> impl Iterator<Item = Probe> + use<'a> {
    rejections(before(world, notification), follower)
}

/// Returns a follower's failed checks among `notifications`, until it accepts entries or another leader.
fn rejections<'a>(
    notifications: impl Iterator<Item = &'a Notification>,
    follower: ServerId,
) -> impl Iterator<Item = Probe> {
    let decisions = notifications.filter_map(move |notification| decision_of(notification, follower));
    let is_same_repair = |decision: &&Decision| {
        !matches!(decision, Decision::AcceptEntries { .. } | Decision::AcceptLeader { .. })
    };
    decisions.take_while(is_same_repair).filter_map(|decision| match *decision {
        Decision::RefuseEntries { prev_log, mine, .. } => Some(Probe { theirs: prev_log, mine }),
        _ => None,
    })
}

/// Adds the other rejections of the same repair to `probes`, and keeps those that still describe the two logs.
fn mismatch(
    rejection: &Notification,
    follower: &Raft,
    leader_id: ServerId,
    mut probes: Vec<Probe>,
    world: &World,
) -> Option<Reason> {
    let (id, raft) = (follower.id(), world.server(leader_id)?.raft()?);
    let progress = leader(raft)?.progress(id)?;
    if has_changed(rejection, id, world, changes_log) {
        return None;
    }
    probes.extend(earlier_rejections(rejection, id, world));
    probes.extend(rejections(after(world, rejection), id));
    probes.retain(|probe| {
        raft.log().contains(probe.theirs) && follower.log().term_at(probe.theirs.index) == probe.mine
    });
    sort_by_numbers(&mut probes, |probe| (u64::MAX - probe.theirs.index.0, 0));
    probes.dedup();
    let leftmost = probes.last()?.theirs.index;
    let next = Some(progress.next_index().previous()).filter(|next| *next < leftmost);
    Some(Reason {
        server: id,
        operands: Operands::Mismatch { leader: leader_id, probes, next },
        check: Check::Made,
    })
}

/// Completes the `reason` for an acceptance, unless the follower's log has changed since.
fn accepted(acceptance: &Notification, server: &Server, reason: Reason, world: &World) -> Option<Reason> {
    let (id, raft) = (server.id(), server.raft()?);
    let Operands::Match { leader, agreed, deleted, appended: (first, last) } = reason.operands else {
        return None;
    };
    let (rules, log, count) = (raft.rules(), raft.log(), last.next().0 - first.0);
    // Later entries are appended behind these, unless a rule is off.
    let changes = |later: &Decision| {
        matches!(later, Decision::Truncate { .. }) || rules.modified() && changes_log(later)
    };
    if has_changed(acceptance, id, world, changes) {
        return None;
    }
    // If the check was skipped, the entries were appended wherever the log ended.
    let kept = Index(log.last_index().0.saturating_sub(count));
    let mine = log.term_at(agreed.index).filter(|_| agreed.index <= kept);
    if mine != Some(agreed.term) {
        let probes = vec![Probe { theirs: agreed, mine }];
        let operands = Operands::Mismatch { leader, probes, next: None };
        return Some(Reason { server: id, operands, check: Check::Skipped });
    }
    let ends_repair = deleted.is_some() || earlier_rejections(acceptance, id, world).next().is_some();
    let is_saving = !server.disk().durable().log().contains(log.last()) && raft.durable().last.index < last;
    match count {
        0 => None,
        _ if ends_repair => Some(reason),
        _ if is_saving
            && (has_slow_disk(server, world)
                || !rules.persist_entries_before_ack
                || acceptance.at == world.now()) =>
        {
            Some(unsaved(id, Unsaved::Entries((first, last)), rules.persist_entries_before_ack))
        }
        _ => None,
    }
}
