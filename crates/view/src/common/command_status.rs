//! The status of a client's command, with what an observer knows about its attempts.

use super::views::first_attempt_within;
use raftglass_raft::{EntryId, Index, ServerId};
use raftglass_sim::facts::superseded_at;
use raftglass_sim::{Journey, JourneyEnd, Origin, Request, RequestOutcome, World};
use raftglass_text::{self as text, CommandState, Observed};

/// Returns the state and status message of a request that was sent directly to a server.
#[must_use]
pub fn request_status(world: &World, request: &Request) -> (CommandState, String) {
    text::request(request, observe_request(world, request))
}

/// Like [`request_status`], for a command whose client retries.
#[must_use]
pub fn journey_status(world: &World, journey: &Journey) -> (CommandState, String) {
    text::journey_status(journey, observe_journey(world, journey))
}

/// Returns whether the request `origin` waits for an entry that can no longer be committed.
pub(crate) fn is_superseded(world: &World, origin: Origin) -> bool {
    let observed = match origin {
        Origin::Proposal(id) => world
            .requests()
            .iter()
            .find(|request| request.id == id)
            .map(|request| observe_request(world, request)),
        Origin::Client(tag) => {
            world.journeys().find(|journey| journey.tag == tag).map(|journey| observe_journey(world, journey))
        }
        Origin::Read(_) => None,
    };
    matches!(observed, Some(Observed::Superseded(_)))
}

fn observe_request(world: &World, request: &Request) -> Observed {
    match request.outcome {
        RequestOutcome::Pending => observe_attempt(world, request.server, request.entry),
        RequestOutcome::Answered { .. } => Observed::Executed(executed_at(world, request.entry)),
        RequestOutcome::Lost { .. } | RequestOutcome::Maybe { .. } => Observed::Nothing,
    }
}

fn observe_journey(world: &World, journey: &Journey) -> Observed {
    let Some(leg) = journey.current_leg() else { return Observed::Nothing };
    let Some(entry) = leg.fate.entry() else { return Observed::Nothing };
    match journey.end {
        Some((_, JourneyEnd::Answered(_))) if journey.attempts() == 1 => Observed::Executed(entry.index),
        Some((_, JourneyEnd::Answered(_))) => Observed::Executed(executed_at(world, entry)),
        Some((_, JourneyEnd::GaveUp(_))) => Observed::Nothing,
        // Once an earlier attempt is committed, only a reply is missing.
        None if journey.entries().any(|attempt| world.committed(attempt).is_some()) => Observed::Nothing,
        None => observe_attempt(world, leg.server, entry),
    }
}

/// Observes the entry that `server` has appended for an unanswered attempt.
fn observe_attempt(world: &World, server: ServerId, entry: EntryId) -> Observed {
    if let Some(index) = superseded_at(world, entry) {
        return Observed::Superseded(index);
    }
    let is_in_log = world.server(server).is_some_and(|server| server.log().contains(entry));
    if is_in_log && world.committed(entry).is_none() {
        Observed::InLog(server, entry.index)
    } else {
        Observed::Nothing
    }
}

/// Returns the index at which the command of an applied entry took effect. The duplicate table skips a retry, and
/// repeats the answer of the first attempt (§8).
fn executed_at(world: &World, entry: EntryId) -> Index {
    if !world.setup().clients.duplicate_table {
        return entry.index;
    }
    let holder = world.servers().find(|server| server.log().contains(entry));
    holder.and_then(|server| first_attempt_within(server.log(), entry.index, u64::MAX)).unwrap_or(entry.index)
}
