//! Derives the reason for a notification from the decision and from the state of the simulated cluster.

use super::{Check, Operands, Pending, Purpose, Reason, Unsaved, repair};
use crate::stage::narration::retained::{after, before, decision_of};
use raftglass_raft::{
    AppendReply, Body, Decision, EntryId, Kind, Leader, Raft, Role, ServerId, ServerSet, VoteRefusal,
};
use raftglass_sim::facts::Availability;
use raftglass_sim::{ClientStep, MessageSummary, Notification, NotificationKind, Server, World};

impl Reason {
    /// Returns the reason for a notification of `world`. Returns `None` if it has none to draw, or if the cluster
    /// has changed so that the marks would point at other values than the server compared.
    #[must_use]
    pub fn of(notification: &Notification, world: &World) -> Option<Reason> {
        let (server, operands, check) = match notification.what {
            // The leader's answer to a rejection moves the probe.
            NotificationKind::Decided { server, decision: Decision::BackUp { follower, .. } } => {
                let is_rejection = |earlier: &&Notification| matches!(decision_of(earlier, follower), Some(Decision::RefuseEntries { leader, .. }) if *leader == server);
                return Reason::of(before(world, notification).find(is_rejection)?, world);
            }
            NotificationKind::Decided { server, decision } => {
                return decided(notification, world.server(server)?, &decision, world);
            }
            NotificationKind::Proposed { server, entry, .. }
            | NotificationKind::Client { step: ClientStep::Taken { server, entry }, .. } => {
                (server, running_tally(server, entry, world)?, Check::Made)
            }
            NotificationKind::Sent(MessageSummary { kind: Kind::ConfirmTerm, from, term, .. }) => {
                let raft = world.server(from)?.raft().filter(|raft| raft.term() == term)?;
                let counted = leader(raft)?.read_confirmations()?;
                (from, Operands::Replies { purpose: Purpose::PendingRead, counted }, Check::Made)
            }
            NotificationKind::Delivered(message) => {
                (message.to, ignored_term(notification, &message, world)?, Check::Skipped)
            }
            NotificationKind::Started { server, incarnation: 2.., .. } => {
                (server, restart(notification, server, world)?, Check::Made)
            }
            NotificationKind::Reloaded => {
                let server = world.servers().find(|server| server.raft().is_some())?.id();
                (server, restart(notification, server, world)?, Check::Made)
            }
            _ => return None,
        };
        Some(Reason { server, operands, check })
    }

    /// Returns the tally of the latest proposal, for as long as its server leads.
    #[must_use]
    pub fn of_latest_proposal(world: &World) -> Option<Reason> {
        let request = world.requests().last()?;
        let operands = running_tally(request.server, request.entry, world)?;
        Some(Reason { server: request.server, operands, check: Check::Made })
    }
}

/// Returns the reason for a server's decision, for as long as the picture shows the values that it compared.
fn decided(
    notification: &Notification,
    server: &Server,
    decision: &Decision,
    world: &World,
) -> Option<Reason> {
    let raft = server.raft()?;
    if matches!(
        decision,
        Decision::RefuseEntries { .. } | Decision::Truncate { .. } | Decision::AcceptEntries { .. }
    ) {
        return repair::reason(notification, server, decision, world);
    }
    let mut reason = Reason::of_decision(server.id(), decision)?;
    if has_skipped_check(&reason.operands, decision, raft, world) {
        reason.check = Check::Skipped;
    } else if has_unsaved_vote(decision, raft)
        && (has_slow_disk(server, world) || !raft.rules().persist_vote_before_answer)
    {
        // The logs were compared correctly, so the point is whether the reply waits for the disk.
        return Some(unsaved(server.id(), Unsaved::Vote, raft.rules().persist_vote_before_answer));
    }
    if let Operands::Terms { own, theirs, was_leader, .. } = &mut reason.operands {
        *was_leader = own < theirs && server.has_stepped_down_from(*own, notification.event);
    }
    if let Operands::Tally { entry, has_rival, .. } = &mut reason.operands {
        *has_rival = is_contested(*entry, world);
    }

    let matches_picture = match reason.operands {
        Operands::LastEntries { candidate, mine, theirs } => {
            raft.log().last() == mine && world.server(candidate)?.log().last() == theirs
        }
        Operands::GivenVote { term, .. } => raft.term() == term,
        // The server has the higher term of the two, whether it has adopted or defended it.
        Operands::Terms { own, theirs, .. } => raft.term() == own.max(theirs),
        // A tally that did not suffice is outdated once the entry is committed after all.
        Operands::Tally { entry, current, .. } => {
            let still_leads = leader(raft).is_some() && raft.term() == current;
            let is_committed = raft.commit_index() >= entry.index;
            still_leads && is_committed == matches!(decision, Decision::Commit { .. })
        }
        Operands::Unmatched(_) => !has_changed(notification, server.id(), world, changes_log),
        _ => true,
    };
    matches_picture.then_some(reason)
}

/// Returns whether Figure 2 would have decided otherwise with these operands, which proves that a rule is off.
fn has_skipped_check(operands: &Operands, decision: &Decision, raft: &Raft, world: &World) -> bool {
    match operands {
        // A voter refuses exactly those candidates whose log is less up to date (§5.4.1).
        Operands::LastEntries { mine, theirs, .. } => {
            let has_refused =
                matches!(decision, Decision::RefuseVote { because: VoteRefusal::NewerLog { .. }, .. });
            has_refused != (theirs < mine)
        }
        // A leader counts copies only for an entry of its own term (§5.4.2), and only copies that exist.
        Operands::Tally { entry, current, counted, .. } if matches!(decision, Decision::Commit { .. }) => {
            let lacks_entry = |id| world.server(id).is_some_and(|holder| !holder.log().contains(*entry));
            let is_miscounted =
                !raft.rules().match_index_from_what_was_sent && counted.iter().any(lacks_entry);
            entry.term != *current || is_miscounted
        }
        // These operands exist only if a follower has committed entries that it does not know to match the leader's.
        Operands::Unmatched(_) => true,
        _ => false,
    }
}

/// Returns whether the decision is a vote that the server has in its memory, but not yet on its disk.
fn has_unsaved_vote(decision: &Decision, raft: &Raft) -> bool {
    let Decision::GrantVote { term, candidate, .. } = *decision else { return false };
    let vote = (term, Some(candidate));
    (raft.term(), raft.voted_for()) == vote && (raft.durable().term, raft.durable().vote) != vote
}

pub(super) fn unsaved(server: ServerId, state: Unsaved, waits: bool) -> Reason {
    Reason {
        server,
        operands: Operands::Unsaved(state),
        check: if waits { Check::Made } else { Check::Skipped },
    }
}

/// Returns whether a write can take longer than any message.
pub(in crate::stage) fn has_slow_disk(server: &Server, world: &World) -> bool {
    world.dials().disk.max.plus(server.disk().extra_latency().max) > world.dials().latency.max
}

pub(super) fn leader(raft: &Raft) -> Option<&Leader> {
    match raft.role() {
        Role::Leader(leader) => Some(leader),
        _ => None,
    }
}

/// Returns the copies of a leader's new entry that it knows of now.
fn running_tally(id: ServerId, entry: EntryId, world: &World) -> Option<Operands> {
    let raft = world.server(id)?.raft().filter(|raft| raft.term() == entry.term)?;
    let counted = leader(raft)?.stored_on(entry.index, id);
    let is_saving =
        |server: &&Server| server.log().contains(entry) && !server.disk().durable().log().contains(entry);
    let replies = world.in_flight().filter(|flight| flight.doomed.is_none()).map(|flight| &flight.message);
    let replying: ServerSet = replies
        .filter(|message| (message.to, message.term) == (id, entry.term) && !counted.contains(message.from))
        .filter(|message| {
            matches!(message.body, Body::AppendEntriesReply(AppendReply::Matched { match_index }) if match_index >= entry.index)
        })
        .map(|message| message.from)
        .collect();
    let saving: ServerSet = world.servers().filter(is_saving).map(Server::id).collect();
    let reached = Availability::of(world).reached_by(id);
    let is_unreachable = |other: &ServerId| {
        let is_known = *other == id || [counted, saving, replying].iter().any(|known| known.contains(*other));
        !(is_known || reached.contains(*other))
    };
    let unreachable = world.members().iter().filter(is_unreachable).collect();
    let pending = (raft.commit_index() < entry.index).then_some(Pending { saving, replying, unreachable });
    Some(Operands::Tally {
        entry,
        current: entry.term,
        counted,
        pending,
        has_rival: is_contested(entry, world),
    })
}

/// Returns whether some log has another entry at the index of `entry`.
fn is_contested(entry: EntryId, world: &World) -> bool {
    world.servers().any(|server| server.log().get(entry.index).is_some_and(|found| found.term != entry.term))
}

/// Returns the terms that the receiver of a message did not compare, because a rule is off.
fn ignored_term(delivery: &Notification, message: &MessageSummary, world: &World) -> Option<Operands> {
    let raft = world.server(message.to)?.raft()?;
    let (own, theirs, rules) = (raft.term(), message.term, raft.rules());
    let is_ignored = theirs > own && !rules.adopt_higher_term
        || theirs < own && !rules.ignore_old_replies && !message.kind.is_request();
    (is_ignored && !has_changed(delivery, message.to, world, changes_vote)).then_some(Operands::Terms {
        own,
        sender: message.from,
        theirs,
        was_leader: false,
    })
}

/// Returns the state that a server has started with, as long as it still has that state.
fn restart(start: &Notification, id: ServerId, world: &World) -> Option<Operands> {
    let raft = world.server(id)?.raft().filter(|raft| raft.commit_index().0 == 0)?;
    let changes = |decision: &Decision| changes_vote(decision) || changes_log(decision);
    // A reload is reported before its restarts.
    let is_own_start = |later: &&Notification| {
        later.at == start.at && matches!(later.what, NotificationKind::Started { server, .. } if server == id)
    };
    let start = after(world, start).find(is_own_start).unwrap_or(start);
    (!has_changed(start, id, world, changes)).then(|| Operands::Restart {
        term: raft.term(),
        vote: raft.voted_for(),
        last: raft.log().last(),
    })
}

/// Returns whether a server has restarted, or made a decision that `changes` its state, after a notification.
pub(super) fn has_changed(
    notification: &Notification,
    id: ServerId,
    world: &World,
    changes: impl Fn(&Decision) -> bool,
) -> bool {
    after(world, notification).any(|later| match later.what {
        NotificationKind::Started { server, .. } => server == id,
        _ => decision_of(later, id).is_some_and(&changes),
    })
}

/// Returns whether a decision changes currentTerm or votedFor.
fn changes_vote(decision: &Decision) -> bool {
    matches!(decision, Decision::AdoptTerm { .. } | Decision::Campaign { .. } | Decision::GrantVote { .. })
}

/// Returns whether a decision changes the log, or lets the server append to it.
pub(super) fn changes_log(decision: &Decision) -> bool {
    matches!(decision, Decision::AcceptEntries { new_entries: 1.., .. } | Decision::BecomeLeader { .. })
}
