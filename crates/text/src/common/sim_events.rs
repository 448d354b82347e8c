//! Describes the simulator's events in sentences.

use super::decisions::{Sentence, decision};
use super::servers::entry_id;
use crate::panels::clients::client_step;
use crate::stage::actions::done;
use raftglass_raft::{DurableId, Kind, Payload, ServerId, Timer};
use raftglass_sim::{LossReason, MessageSummary, NotificationKind};

/// Describes a simulator event in one sentence, with its section of the paper.
pub fn notification(event: &NotificationKind) -> Sentence {
    match event {
        NotificationKind::Decided { server, decision: decided } => decision(*server, decided),
        NotificationKind::Sent(trip) => Sentence::new(
            "",
            t!(
                "{from} sends {kind} to {to}.",
                from = trip.from,
                kind = with_article(trip.kind),
                to = trip.to
            ),
        ),
        NotificationKind::Delivered(trip) => Sentence::new(
            "",
            t!("{to} receives {from}'s {kind}.", to = trip.to, from = trip.from, kind = trip.kind.name()),
        ),
        NotificationKind::Lost { trip, why } => Sentence::new("", loss_sentence(trip, *why)),
        NotificationKind::Withheld { kind, from, to } => Sentence::new(
            t!("Figure 2"),
            t!(
                "{from} does not send its {kind} to {to}: it became stale during the disk write.",
                from,
                kind = kind.name(),
                to
            ),
        ),
        NotificationKind::Fired { server, timer } => Sentence::new(
            "§5.2",
            match timer {
                Timer::Election => t!("{server}'s election timeout elapses.", server),
                Timer::Heartbeat => t!("{server}'s heartbeat timer runs out.", server),
            },
        ),
        NotificationKind::Durable { server, name } => Sentence::new(
            t!("Figure 2"),
            t!("{server}'s disk now holds: {stored}.", server, stored = stored(name)),
        ),
        NotificationKind::Applied { server, apply, .. } => Sentence::new(
            "§5.3",
            match &apply.entry.payload {
                Payload::Noop => t!("{server} applies entry {index}, a no-op.", server, index = apply.index),
                Payload::Command(bytes) => {
                    t!(
                        "{server} applies entry {index}: {command}.",
                        server,
                        index = apply.index,
                        command = String::from_utf8_lossy(bytes)
                    )
                }
            },
        ),
        NotificationKind::Proposed { server, entry, .. } => Sentence::new(
            "§5.3",
            t!(
                "{server} appends a client's command to its log at {entry}.",
                server,
                entry = entry_id(*entry)
            ),
        ),
        NotificationKind::Started { server, incarnation: 1, .. } => {
            Sentence::new(t!("Figure 2"), t!("{server} starts as a follower with an empty disk.", server))
        }
        NotificationKind::Client { tag, step } => Sentence::new("§8", client_step(*tag, step)),
        NotificationKind::VoteRefused { candidate, voter, votes, majority, pre_vote } => {
            vote_refused(*candidate, *voter, votes.len(), *majority, *pre_vote)
        }
        NotificationKind::Crashed { server } => {
            Sentence::new("", t!("{server} crashes. It loses its memory but keeps its disk.", server))
        }
        NotificationKind::DiskFull { server } => Sentence::new(
            "",
            t!(
                "{server} stops: its disk is full. No message that depended on the failed write was sent.",
                server
            ),
        ),
        NotificationKind::DiskFailed { server } => Sentence::new(
            "",
            t!(
                "{server} stops: its disk failed. No message that depended on the failed write was sent.",
                server
            ),
        ),
        NotificationKind::Done(action) => Sentence::new("", done(action)),
        NotificationKind::Torn { server, name } => Sentence::new(
            "",
            t!("{server}'s crash interrupted a write: {stored}.", server, stored = stored(name)),
        ),
        NotificationKind::Started { server, .. } => Sentence::new(
            t!("Figure 2"),
            t!(
                "{server} restarts from its disk, as a follower. Its commitIndex was only in memory and \
                 starts at 0 again.",
                server
            ),
        ),
        NotificationKind::RefusedToStart { server } => {
            Sentence::new("", t!("{server} refuses to start: its disk is corrupted.", server))
        }
        NotificationKind::Disconnected { server } => {
            Sentence::new("", t!("{server} is disconnected from all other servers.", server))
        }
        NotificationKind::Connected { server } => {
            Sentence::new("", t!("{server} is connected again.", server))
        }
        NotificationKind::DiskChanged { server } => {
            Sentence::new("", t!("{server}'s disk was modified externally.", server))
        }
        NotificationKind::Reloaded => Sentence::new(
            "",
            t!("The page was reloaded, so every running server restarts from its disk. commitIndex was \
                 only in memory and starts at 0 again.")
            .to_string(),
        ),
    }
}

fn vote_refused(
    candidate: ServerId,
    voter: ServerId,
    votes: usize,
    majority: usize,
    pre_vote: bool,
) -> Sentence {
    if pre_vote {
        let sentence = t!(
            "{candidate} does not get {voter}'s pre-vote: it still has {votes} of the {majority} it needs to start an \
             election.",
            candidate,
            voter,
            votes,
            majority
        );
        return Sentence::new(t!("thesis §9.6"), sentence);
    }
    let sentence = t!(
        "{candidate} does not get {voter}'s vote: it still has {votes} of the {majority} votes it needs.",
        candidate,
        voter,
        votes,
        majority
    );
    Sentence::new("§5.2", sentence)
}

fn loss_sentence(trip: &MessageSummary, why: LossReason) -> String {
    let MessageSummary { kind, from, to, .. } = trip;
    let message = t!("{from}'s {kind} to {to}", from, kind = kind.name(), to);
    match why {
        LossReason::Chance => t!("The network loses {message}.", message),
        LossReason::Disconnected => t!("{message} is lost: one of the two servers is disconnected.", message),
        LossReason::Cut => t!("{message} is lost: the link is cut.", message),
        LossReason::ReceiverStopped => t!("{message} is lost: {to} is down.", message, to),
        LossReason::Dropped => t!("{message} was dropped.", message),
        LossReason::Reloaded => t!("{message} is lost: the page was reloaded.", message),
    }
}

/// Describes a disk write by the term, vote and last index that it makes durable.
pub fn stored(name: &DurableId) -> String {
    let vote = name
        .vote
        .map_or_else(|| t!("no vote").to_string(), |server: ServerId| t!("vote for {server}", server));
    t!("term {term}, {vote}, log up to index {index}", term = name.term, vote, index = name.last.index)
}

fn with_article(kind: Kind) -> String {
    let kind = kind.name();
    if kind.starts_with('A') { t!("an {kind}", kind) } else { t!("a {kind}", kind) }
}
