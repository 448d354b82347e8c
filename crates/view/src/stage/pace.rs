//! The automatic pace of playback: quick while the cluster waits for a timeout, slow while messages decide
//! something, and never so quick that the next sentence comes before the current one has been read.
//!
//! The pace only chooses how much virtual time a frame covers, so it has no effect on the run.

use super::narration::{Narrator, Topic, is_voting};
use super::reason::{Operands, Reason};
use super::waiting;
use crate::common::views::{RoleView, ServerView};
use raftglass_embed::Speed;
use raftglass_raft::{AppendReply, Body, Role};
use raftglass_sim::facts::Availability;
use raftglass_sim::{InFlight, Micros, World};

/// Real time that a message of average latency takes if it decides something, in milliseconds.
const DECISIVE_FLIGHT_MS: f64 = 1_400.0;
/// Real time that a heartbeat or its reply of average latency takes, in milliseconds.
const ROUTINE_FLIGHT_MS: f64 = 900.0;
/// Real time that a heartbeat interval would take without any message in flight, in milliseconds.
const QUIET_INTERVAL_MS: f64 = 1_500.0;
/// Real time that the longest election timeout takes while no leader can commit, in milliseconds.
const TIMEOUT_MS: f64 = 2_000.0;
/// Real time that a client's whole timeout takes if no answer can come, in milliseconds.
const CLIENT_TIMEOUT_MS: f64 = 900.0;
/// Real time that a message between a delayed client and a server takes, in milliseconds. Only its token moves.
const CLIENT_FLIGHT_MS: f64 = 250.0;
/// Real time that the rest of a long back-off would take at its current speed, in milliseconds.
const BACK_OFF_MS: f64 = 600.0;

/// The number of failed consistency checks after which a back-off speeds up.
const SLOW_PROBES: usize = 2;

/// Maximum number of events that are simulated in search of the next sentence.
const MAX_EVENTS_AHEAD: usize = 400;

/// Chooses the playback speed for each frame.
#[derive(Clone, Copy, Debug, Default)]
pub struct AutomaticPace {
    /// The narrator's revision and latest notification, and the number of actions, when `next_sentence` was computed.
    computed_for: Option<(u64, u64, usize)>,
    next_sentence: Option<Micros>,
    /// The time up to which `next_sentence` was searched for.
    horizon: Micros,
    search_again_at: Micros,
}

impl AutomaticPace {
    /// Returns the speed for a frame of `frame_ms` real time, in millionths of real time. It is 0 while a beat
    /// holds the cluster still. With `reduced_motion`, messages never rush.
    pub fn speed(
        &mut self,
        world: &World,
        servers: &[ServerView],
        narrator: &Narrator,
        frame_ms: f64,
        reduced_motion: bool,
    ) -> u32 {
        let dials = world.dials();
        // Speeds are in microseconds of virtual time per millisecond of real time.
        let over = |virtual_time: Micros, real_ms: f64| virtual_time.0 as f64 / real_ms;
        let latency = Micros((dials.latency.min.0 + dials.latency.max.0) / 2);
        let moving = || world.in_flight().filter(|flight| flight.held.is_none());
        let is_quiet = moving().next().is_none();
        let is_saving = servers.iter().any(|server| server.writes > 0);
        let until_next_event = world.next_event_at().map_or(Micros::ZERO, |at| at.since(world.now()));
        let mut speed = if moving().any(|flight| is_decisive(world, flight)) {
            over(latency, DECISIVE_FLIGHT_MS)
        } else if is_saving && until_next_event <= latency {
            over(latency, ROUTINE_FLIGHT_MS)
        } else if !majority_follows_leader(servers) && (is_quiet || !reduced_motion) {
            over(dials.election_timeout.max, TIMEOUT_MS)
        } else if is_quiet {
            over(dials.heartbeat, QUIET_INTERVAL_MS)
        } else {
            over(latency, ROUTINE_FLIGHT_MS)
        };
        if let Some(deadline) = pointless_wait(world).filter(|_| !narrator.is_behind()) {
            // With reduced motion, the picture jumps instead.
            let hurried = over(
                world.setup().clients.patience,
                if reduced_motion { frame_ms.max(1.0) } else { CLIENT_TIMEOUT_MS },
            );
            speed = speed.max(hurried.min(over(deadline.since(world.now()), frame_ms.max(1.0))));
        } else if !reduced_motion && is_searching(world) && majority_follows_leader(servers) {
            speed = speed.max(over(latency, CLIENT_FLIGHT_MS));
        }
        // A quick frame must not skip the first part of the flights that the next event starts.
        if is_quiet {
            speed = speed.min(over(until_next_event, frame_ms.max(1.0)) + over(latency, ROUTINE_FLIGHT_MS));
        }
        if !reduced_motion && is_backing_off(world, narrator) {
            // The last round trip is as slow as the first ones.
            let end = self.next_sentence(world, narrator).unwrap_or(self.horizon);
            speed = speed.max(over(end.since(world.now().plus(latency).plus(latency)), BACK_OFF_MS));
        }
        let unread_ms = narrator.unread_ms();
        if let Some(end) = narrator.restart.as_ref().and_then(|restart| restart.end_of_beat(world)) {
            let even = over(end.since(world.now()), unread_ms.max(frame_ms).max(1.0));
            let awaits_timeout =
                is_quiet && !is_saving && world.now().plus(until_next_event).plus(latency) < end;
            speed = if awaits_timeout && !majority_follows_leader(servers) { speed.max(even) } else { even };
        } else if unread_ms > 0.0
            && let Some(at) = self.next_sentence(world, narrator).filter(|at| *at > world.now())
        {
            speed = speed.min(over(at.since(world.now()), unread_ms));
        }
        // Once the sentence has been read, the run goes on even if its latencies are zero.
        let slowest = if unread_ms > 0.0 { 0 } else { Speed::MIN.millionths() };
        ((speed * 1_000.0).ceil() as u32).clamp(slowest, Speed::MAX.millionths())
    }

    /// Returns the virtual time at which the next sentence is due, by running a copy of the cluster.
    fn next_sentence(&mut self, world: &World, narrator: &Narrator) -> Option<Micros> {
        let key = Some((narrator.revision(), narrator.latest_number()?, world.record().actions().len()));
        // The search is repeated when half of the time that it covers has passed.
        if self.computed_for != key || self.next_sentence.is_none() && world.now() >= self.search_again_at {
            self.computed_for = key;
            let (mut ahead, mut narrator) = (world.clone(), narrator.clone());
            self.next_sentence = (0..MAX_EVENTS_AHEAD).find_map(|_| {
                let (seen, at) = (ahead.notification_count(), ahead.next_event_at()?);
                ahead.advance_to(at);
                narrator.is_worth_waiting_for(seen, &ahead).then_some(at)
            });
            self.horizon = ahead.now();
            self.search_again_at = Micros(world.now().0.midpoint(self.horizon.0));
        }
        self.next_sentence
    }
}

/// Returns the time of the next retry, if the user's clients only wait for that and no election is being decided.
fn pointless_wait(world: &World) -> Option<Micros> {
    let deadline =
        waiting::requests(world).filter_map(|request| waiting::deadline(world, request.tag.client)).min()?;
    let availability = Availability::of(world);
    let is_idle = match (availability.working_leader(), availability.obstacle()) {
        (Some(_), _) => true,
        (None, None) => !is_voting(world),
        // The later attempts leave the user time to restore a majority.
        (None, Some(_)) => waiting::requests(world).any(|request| request.attempts() == 1),
    };
    (is_idle && waiting::requests(world).all(|request| waiting::is_stalled(request, &availability)))
        .then_some(deadline)
}

/// Returns whether the user's clients are delayed, and each has a message in flight.
fn is_searching(world: &World) -> bool {
    let is_in_flight = |tag| world.client_messages().iter().any(|message| message.tag == tag);
    waiting::is_delayed(world) && waiting::requests(world).all(|request| is_in_flight(request.tag))
}

/// Returns whether the sentence is about a repair that has shown its pattern, and is still stepping back.
fn is_backing_off(world: &World, narrator: &Narrator) -> bool {
    let story = narrator.story().filter(|story| story.topic == Some(Topic::Rejection));
    let Some(Reason { server, operands: Operands::Mismatch { leader, probes, .. }, .. }) =
        story.and_then(|story| story.reason(world))
    else {
        return false;
    };
    probes.len() >= SLOW_PROBES && Availability::of(world).reaches(leader, server)
}

/// Returns whether a majority gets the heartbeats of its leader, so that no election is due. The replies may be lost.
fn majority_follows_leader(servers: &[ServerView]) -> bool {
    servers.iter().filter(|server| server.standing == RoleView::Leader).any(|leader| {
        1 + servers.iter().filter(|server| server.follows == Some(leader.id)).count() >= leader.majority
    })
}

/// Returns whether a message will tell its receiver something new, unlike a heartbeat and its reply.
pub(crate) fn is_decisive(world: &World, flight: &InFlight) -> bool {
    let message = &flight.message;
    let receiver = world.server(message.to).and_then(|server| server.raft());
    let Some(receiver) = receiver.filter(|_| flight.doomed.is_none()) else { return false };
    match (&message.body, receiver.role()) {
        (Body::AppendEntries { entries, .. }, _) => !entries.is_empty() || message.term != receiver.term(),
        (Body::AppendEntriesReply(AppendReply::Matched { match_index }), Role::Leader(leader)) => {
            leader.progress(message.from).is_some_and(|progress| progress.match_index() < *match_index)
        }
        _ => true,
    }
}

#[cfg(test)]
mod tests;
