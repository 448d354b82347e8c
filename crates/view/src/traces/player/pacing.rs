//! Assigns a position to each cue, so that both messages and timers can be followed.

use super::Position;
use super::cues::{Cue, CueKind, Flight};
use raftglass_trace::{EventKind, Request, Test};

/// Factor by which playback is slower than virtual time while no message is in flight.
const SLOWDOWN: u64 = 6;
/// Maximum playback time between two cues, in microseconds.
const MAX_PAUSE: Position = 3_000_000;
/// Minimum playback time of a flight, in microseconds.
const FLIGHT: Position = 800_000;
/// Minimum playback time of a heartbeat and of its reply, in microseconds.
const HEARTBEAT_FLIGHT: Position = 450_000;
/// Minimum playback time for which a stopped or disconnected server is shown, in microseconds. Testers often
/// restart a server at once.
const OUTAGE: Position = 400_000;
/// Maximum virtual time from a cue to its consequences, in microseconds.
const MAX_REACTION: u64 = 1_000;

/// Sets `position` and `is_stop` of all cues. The test begins at the time `start`.
pub(super) fn place(test: &Test, start: u64, cues: &mut [Cue], flights: &[Flight]) {
    let (mut position, mut time, mut pause) = (0, start, 0);
    // The latest stop, if only its consequences have followed it.
    let mut cause: Option<Cue> = None;
    for index in 0..cues.len() {
        let mut cue = cues[index];
        if !cause.is_some_and(|cause| is_consequence(test, &cause, &cue)) {
            // The position just before a stop belongs to no cue.
            position += cue.time.saturating_sub(time).saturating_mul(SLOWDOWN).clamp(2, MAX_PAUSE).max(pause);
            if let Some(flight) = cue.lands.map(|flight| &flights[flight]) {
                position = position.max(cues[flight.sent].position + flight_time(test, flight));
            }
            cue.is_stop = !matches!(cue.kind, CueKind::Landed | CueKind::End);
            cause = cue.is_stop.then_some(cue);
        }
        let is_outage =
            matches!(event_kind(test, &cue), Some(EventKind::Crash(_) | EventKind::Disconnect(_)));
        (time, pause) = (cue.time, if is_outage { OUTAGE } else { 0 });
        cue.position = position;
        cues[index] = cue;
    }
}

fn event_kind<'a>(test: &'a Test, cue: &Cue) -> Option<&'a EventKind> {
    Some(&test.events[cue.kind.event()?].what)
}

/// Returns whether `cue` is shown together with `cause`: all that a program does in one step, or requests
/// that a server sends at once.
fn is_consequence(test: &Test, cause: &Cue, cue: &Cue) -> bool {
    let is_part = match (cause.kind, cue.kind) {
        (CueKind::Step(_) | CueKind::Sent(_), CueKind::Sent(_)) | (CueKind::Step(_), CueKind::Handled(_)) => {
            true
        }
        (CueKind::Step(_), CueKind::Event(_)) => {
            matches!(event_kind(test, cue), Some(EventKind::Apply { .. }))
        }
        (CueKind::Event(_), CueKind::Step(_)) => matches!(event_kind(test, cause), Some(EventKind::Start(_))),
        _ => false,
    };
    is_part && cause.server == cue.server && cue.time - cause.time <= MAX_REACTION
}

fn flight_time(test: &Test, flight: &Flight) -> Position {
    match test.events[flight.event].call().map(|call| &call.request) {
        Some(Request::Message(message)) if message.is_heartbeat() => HEARTBEAT_FLIGHT,
        _ => FLIGHT,
    }
}
