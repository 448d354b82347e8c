//! Values that are animated between two events: the progress of messages, and the remaining time of timers.

use super::logs::command_label::{fitted_command, short_form};
use raftglass_raft::{Body, Message, ServerId, Term};
use raftglass_sim::{Armed, Dials, InFlight, Micros, Setup, World};

/// The length of the full circular arc that shows a server's timer, as its SVG `pathLength`.
pub const WHOLE: u64 = 1000;

/// Returns a message's progress along its link, from 0 to 1. A held message does not move.
#[must_use]
pub fn share(flight: &InFlight, now: Micros) -> f64 {
    elapsed_fraction(flight.sent, flight.arrives, flight.held.unwrap_or(now))
}

/// Returns a message's opacity, in tenths. A message that the network will lose fades out during the second
/// half of its flight.
#[must_use]
pub fn opacity(flight: &InFlight, now: Micros) -> u8 {
    let progress_to_loss =
        flight.doomed.map_or(0.0, |loss| elapsed_fraction(flight.sent, loss.at, flight.held.unwrap_or(now)));
    if progress_to_loss < 0.5 { 10 } else { ((1.0 - progress_to_loss) * 20.0) as u8 }
}

/// Returns a label such as `+2` for the entries that a message carries besides its last one.
#[must_use]
pub fn weight(message: &Message) -> Option<String> {
    match &message.body {
        Body::AppendEntries { entries, .. } if entries.len() > 1 => Some(format!("+{}", entries.len() - 1)),
        _ => None,
    }
}

/// The entries of an AppendEntries, as the message is drawn: the last one in front, and the first behind it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cargo {
    /// The term of the first entry, if there are several.
    pub first_term: Option<Term>,
    /// The term of the last entry.
    pub term: Term,
    /// The command of the last entry, abbreviated.
    pub command: String,
}

impl Cargo {
    /// Labels the entry with its term, for a picture without commands.
    pub fn hide_command(&mut self) {
        self.command = self.term.to_string();
    }
}

/// Maximum width of a carried entry's command, in characters.
const CARGO_WIDTH: usize = 5;

/// Returns the entries that a message carries, if any.
#[must_use]
pub fn cargo(message: &Message) -> Option<Cargo> {
    let Body::AppendEntries { entries, .. } = &message.body else { return None };
    let last = entries.iter().last()?;
    Some(Cargo {
        first_term: entries.iter().next().filter(|_| entries.len() > 1).map(|first| first.term),
        term: last.term,
        command: carried_command(&last.payload),
    })
}

/// Abbreviates a command. A short word says more than its key does, so it stands alone if both do not fit.
fn carried_command(payload: &raftglass_raft::Payload) -> String {
    let whole = short_form(payload);
    let command = fitted_command(payload, &whole, CARGO_WIDTH);
    match fitted_command(payload, &whole, "x=".len() + CARGO_WIDTH + 1).strip_prefix("x=") {
        Some(word) if command.ends_with('…') => word.to_owned(),
        _ => command,
    }
}

/// Returns the remaining time of a server's timer, as an arc length from 0 to [`WHOLE`]. All election timers
/// share one scale, so the shortest arc belongs to the timer that expires first.
#[must_use]
pub fn timer(world: &World, server: ServerId) -> u64 {
    let Some(server) = world.server(server) else { return 0 };
    let now = server.frozen().unwrap_or(world.now());
    let election =
        server.election_timer().map(|armed| remaining_arc(armed, now, full_arc_duration(world.dials())));
    let heartbeat =
        || server.heartbeat_timer().map(|armed| remaining_arc(armed, now, armed.fires.since(armed.since)));
    election.or_else(heartbeat).unwrap_or(0)
}

/// Returns the duration that a full election timer arc represents. With automatic timeouts off, this is the
/// default maximum timeout, so that a manually set timer has a normal arc while the others stay full.
fn full_arc_duration(dials: &Dials) -> Micros {
    let timeout = dials.election_timeout;
    if timeout.min >= Setup::MAX_DURATION { Dials::default().election_timeout.max } else { timeout.max }
}

fn remaining_arc(armed: Armed, now: Micros, total: Micros) -> u64 {
    (armed.fires.since(now).0 * WHOLE / total.0.max(1)).min(WHOLE)
}

/// Returns the elapsed fraction of the time from `start` to `end`, from 0 to 1.
fn elapsed_fraction(start: Micros, end: Micros, now: Micros) -> f64 {
    let total = end.since(start).0.max(1);
    (now.since(start).0 as f64 / total as f64).min(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::test_fixture::id;
    use raftglass_sim::{Action, Server};

    #[test]
    fn manual_timer_has_an_arc_when_automatic_timeouts_are_off() {
        let mut setup = Setup::new(7, 3);
        setup.dials.election_timeout =
            raftglass_sim::Span { min: Setup::MAX_DURATION, max: Setup::MAX_DURATION };
        let mut world = World::new(setup).expect("a world");
        world.act(Action::SetTimer { server: id(2), after: Micros::from_millis(150) }).expect("it runs");
        assert_eq!([1, 2, 3].map(|server| timer(&world, id(server))), [WHOLE, WHOLE / 2, WHOLE]);
    }

    #[test]
    fn the_shortest_arc_is_the_timer_that_runs_out_first() {
        let world = World::new(Setup::new(7, 5)).expect("a world");
        let mut servers: Vec<&Server> = world.servers().collect();
        servers.sort_by_key(|server| server.election_timer().expect("a follower").fires);
        let arcs: Vec<u64> = servers.iter().map(|server| timer(&world, server.id())).collect();
        assert!(arcs.is_sorted() && arcs.iter().all(|arc| (WHOLE / 2..=WHOLE).contains(arc)), "{arcs:?}");
    }
}
