//! Animation between two events: the progress of messages, and the remainder of timers.

use raftglass_raft::{Body, Message, ServerId};
use raftglass_sim::{Armed, Dials, InFlight, Micros, Setup, World};

/// The length of the whole arc of a timer, as its `pathLength` has it.
pub const WHOLE: u64 = 1000;

/// A message's progress along its link, 0 to 1. A held message stays where it is.
#[must_use]
pub fn share(flight: &InFlight, now: Micros) -> f64 {
    passed(flight.sent, flight.arrives, flight.held.unwrap_or(now))
}

/// A message's opacity, in tenths: one that the network will lose fades during the second half of its flight.
#[must_use]
pub fn opacity(flight: &InFlight, now: Micros) -> u8 {
    let lived = flight.doomed.map_or(0.0, |doom| passed(flight.sent, doom.at, flight.held.unwrap_or(now)));
    if lived < 0.5 { 10 } else { ((1.0 - lived) * 20.0) as u8 }
}

/// How many entries a message carries, if more than one.
#[must_use]
pub fn weight(message: &Message) -> Option<String> {
    match &message.body {
        Body::AppendEntries { entries, .. } if entries.len() > 1 => Some(format!("×{}", entries.len())),
        _ => None,
    }
}

/// What is left of the timer of a server that runs, in parts of [`WHOLE`]. Those of elections have one scale, so that the
/// shortest arc is the timer that runs out first.
#[must_use]
pub fn timer(world: &World, server: ServerId) -> u64 {
    let Some(server) = world.server(server) else { return 0 };
    let now = server.frozen().unwrap_or(world.now());
    let election = server.election_timer().map(|armed| left(armed, now, longest(world.dials())));
    let heartbeat = || server.heartbeat_timer().map(|armed| left(armed, now, armed.fires.since(armed.since)));
    election.or_else(heartbeat).unwrap_or(0)
}

/// The time that a whole arc of an election timer stands for. With automatic timeouts off it is the default timeout, so that a
/// timer set by hand has a usual arc; the others stay full.
fn longest(dials: &Dials) -> Micros {
    let timeout = dials.election_timeout;
    if timeout.min >= Setup::MAX_DURATION { Dials::default().election_timeout.max } else { timeout.max }
}

fn left(armed: Armed, now: Micros, whole: Micros) -> u64 {
    (armed.fires.since(now).0 * WHOLE / whole.0.max(1)).min(WHOLE)
}

/// The elapsed share of the time from `start` to `end`, 0 to 1.
fn passed(start: Micros, end: Micros, now: Micros) -> f64 {
    let whole = end.since(start).0.max(1);
    (now.since(start).0 as f64 / whole as f64).min(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_sim::{Action, Server};

    fn id(number: u8) -> ServerId {
        ServerId::new(number).expect("a server")
    }

    #[test]
    fn a_timer_that_was_set_by_hand_has_an_arc_where_nothing_happens_by_itself() {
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
