//! The user's clients that wait for an answer.

use super::quick_actions::user_journeys;
use raftglass_node::kv::ClientId;
use raftglass_sim::facts::Availability;
use raftglass_sim::{Journey, LegOutcome, Micros, World};

/// Returns the unanswered requests, except those of the generated workload.
pub(super) fn requests(world: &World) -> impl Iterator<Item = &Journey> {
    user_journeys(world).filter(|journey| journey.end.is_none()).map(|journey| &**journey)
}

/// Returns the time at which a client's current attempt times out.
pub(super) fn deadline(world: &World, id: ClientId) -> Option<Micros> {
    world.clients().iter().find(|client| client.id() == id)?.deadline()
}

/// Returns whether a request waits for nothing but its timeout.
pub(super) fn is_stalled(journey: &Journey, availability: &Availability) -> bool {
    journey.legs.last().is_some_and(|leg| match leg.fate {
        LegOutcome::Lost | LegOutcome::Ignored => true,
        LegOutcome::Asked => !availability.reaches(leg.server, leg.server),
        LegOutcome::Taken { entry } => availability.working_leader() != Some((leg.server, entry.term)),
        LegOutcome::Confirming => {
            availability.working_leader().is_none_or(|(leader, _)| leader != leg.server)
        }
        // The client has heard the reply and has not asked again, so it has used up its redirects.
        _ => leg.heard,
    })
}

/// Returns whether a fault has delayed a request.
pub(super) fn is_delayed(world: &World) -> bool {
    requests(world).any(|journey| {
        journey.attempts() > 1 || journey.legs.len() > 2 || is_stalled(journey, &Availability::of(world))
    })
}
