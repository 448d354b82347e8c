//! Classifies a notification by what a teacher would say about it, which depends on the events before it.

use super::retained::{before, decision_of};
use super::statement;
use crate::stage::reason::{Check, Reason, earlier_rejections, has_slow_disk, truncation_before};
use raftglass_raft::{Decision, Kind, ServerId, VoteRefusal};
use raftglass_sim::{ClientStep, Notification, NotificationKind, Weight, World, weight};

/// The number of a repair's rejections at which stepping stops. The others are passed over.
const TOLD_REJECTIONS: usize = 3;

/// The category of a narrated event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::stage) enum Topic {
    Proposal,
    Commit,
    /// The commit of a no-op together with entries of earlier terms (§5.4.2).
    IndirectCommit,
    /// A timeout or redirect of one of the user's clients.
    Client,
    /// An entry on a majority that is not committed (§5.4.2).
    OldTerm,
    PendingRead,
    ServedRead,
    /// A reply that waits for a slow disk.
    SlowWrite,
    /// A check that a rule would have made if it were on.
    SkippedCheck,
    /// A failed consistency check, which begins or continues a repair.
    Rejection,
    /// The end of a repair.
    Repaired,
    /// The first refusal of a candidacy. With `has_rival`, the vote had gone to another candidate.
    Refusal {
        has_rival: bool,
    },
    /// Any other answer to a candidate.
    Vote,
    Campaign,
    StepDown,
    /// A change that the user has made to a disk.
    DiskChange,
    /// Any other event of at least [`Weight::News`].
    Other,
}

impl Topic {
    /// Returns the topic of a notification of `world`, or `None` if it is a detail.
    pub(in crate::stage) fn of(notification: &Notification, world: &World) -> Option<Topic> {
        if truncation_before(notification, world).is_some() {
            return None;
        }
        if world.setup().rules.modified()
            && Reason::of(notification, world).is_some_and(|reason| reason.check == Check::Skipped)
        {
            return Some(Topic::SkippedCheck);
        }
        let topic = match &notification.what {
            NotificationKind::Decided { server, decision } => {
                of_decision(notification, *server, decision, world)
            }
            NotificationKind::Proposed { .. }
            | NotificationKind::Client { step: ClientStep::Taken { .. }, .. } => Some(Topic::Proposal),
            NotificationKind::Client { .. } => statement::of(notification, world).map(|_| Topic::Client),
            NotificationKind::DiskChanged { .. } => {
                statement::of(notification, world).map(|_| Topic::DiskChange)
            }
            NotificationKind::Sent(message) if message.kind == Kind::ConfirmTerm => {
                // Each heartbeat repeats the request, after an AppendEntries.
                let previous = before(world, notification).next().map(|previous| &previous.what);
                let is_repeated =
                    matches!(previous, Some(NotificationKind::Sent(sent)) if sent.from == message.from);
                (!is_repeated).then_some(Topic::PendingRead)
            }
            _ => None,
        };
        topic.or((weight(&notification.what) >= Weight::News).then_some(Topic::Other))
    }

    /// Returns the slot in which the narrator notes the last occurrence of this topic, if it can become a repetition.
    pub(super) fn repetition_slot(self) -> Option<usize> {
        use Topic::{
            Commit, OldTerm, PendingRead, Proposal, Rejection, Repaired, ServedRead, SkippedCheck, SlowWrite,
        };
        [Proposal, Commit, OldTerm, PendingRead, ServedRead, SlowWrite, SkippedCheck, Rejection, Repaired]
            .iter()
            .position(|topic| *topic == self)
    }

    /// Returns the importance of a notification with this topic.
    pub(super) fn weight(self, kind: &NotificationKind) -> Weight {
        match self {
            Topic::Vote => Weight::Step,
            Topic::StepDown | Topic::DiskChange => Weight::Headline,
            _ => weight(kind).max(Weight::News),
        }
    }
}

fn of_decision(
    notification: &Notification,
    id: ServerId,
    decision: &Decision,
    world: &World,
) -> Option<Topic> {
    let server = world.server(id)?;
    Some(match *decision {
        Decision::Campaign { .. } => Topic::Campaign,
        Decision::RefuseVote { candidate, because } => {
            let has_rival = matches!(because, VoteRefusal::AlreadyVoted { .. });
            let is_first = is_first_refusal(notification, candidate, world);
            if is_first { Topic::Refusal { has_rival } } else { Topic::Vote }
        }
        Decision::AdoptTerm { from, .. } if server.has_stepped_down_from(from, notification.event) => {
            Topic::StepDown
        }
        Decision::LoseQuorum { .. } => Topic::StepDown,
        Decision::RefuseEntries { .. } => Topic::Rejection,
        Decision::Truncate { .. } => Topic::Repaired,
        Decision::AcceptEntries { new_entries: 0, .. } => return None,
        Decision::AcceptEntries { .. } if earlier_rejections(notification, id, world).next().is_some() => {
            Topic::Repaired
        }
        Decision::AcceptEntries { .. } | Decision::GrantVote { .. } if has_slow_disk(server, world) => {
            Topic::SlowWrite
        }
        Decision::GrantVote { .. } => Topic::Vote,
        Decision::Commit { .. } if statement::of(notification, world).is_some() => Topic::IndirectCommit,
        Decision::Commit { .. } => Topic::Commit,
        Decision::WaitForOwnTerm { .. } => Topic::OldTerm,
        Decision::ServeRead { .. } => Topic::ServedRead,
        _ => return None,
    })
}

fn is_first_refusal(refusal: &Notification, candidate: ServerId, world: &World) -> bool {
    let is_same_candidacy = |earlier: &&Notification| {
        !matches!(
            decision_of(earlier, candidate),
            Some(Decision::Campaign { .. } | Decision::AskBeforeCampaign { .. })
        )
    };
    !before(world, refusal).take_while(is_same_candidacy).any(|earlier| {
        matches!(
            earlier.what,
            NotificationKind::Decided { decision: Decision::RefuseVote { candidate: refused, .. }, .. } if refused == candidate
        )
    })
}

/// Returns whether stepping through a run stops at a notification of `world`: at everything that can get a sentence,
/// except for the middle of a long repair.
#[must_use]
pub fn is_stop(notification: &Notification, world: &World) -> bool {
    match (Topic::of(notification, world), &notification.what) {
        (
            Some(Topic::Rejection),
            NotificationKind::Decided { server, decision: Decision::RefuseEntries { prev_log, .. } },
        ) => {
            let earlier: Vec<_> =
                earlier_rejections(notification, *server, world).take(TOLD_REJECTIONS).collect();
            earlier.len() < TOLD_REJECTIONS && earlier.iter().all(|probe| probe.theirs != *prev_log)
        }
        (topic, _) => topic.is_some(),
    }
}
