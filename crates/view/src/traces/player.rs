//! A traced test as an animation: the servers, logs, timers and messages at any point of it.
//!
//! A message takes about 0.1 ms and an election timeout 300 ms, so no constant speed shows both. A point of
//! the animation is therefore a [`Position`] on an axis of its own, on which virtual time slows down while
//! messages are in flight. Everything is computed once; a lookup is a binary search.

mod captions;
mod cues;
mod frame;
mod inferred;
mod mistake;
mod pacing;
mod servers;
mod snapshot;
#[cfg(test)]
mod tests;
mod trigger;

pub use captions::{Caption, ServerActivity};
pub use frame::Frame;
pub use mistake::Mistake;
pub(super) use mistake::has_crashed;
pub use servers::{Logs, RoleChange};

use super::event_conversion::time_range;
use super::event_view::is_listed;
use cues::{Cue, CueKind, Flight};
use inferred::InferredStates;
use raftglass_input::block_on;
use raftglass_raft::ServerId;
use raftglass_sim::MessageId;
use raftglass_trace::{FaultPlace, Judgement, Test};
use servers::Histories;
use trigger::Trigger;

/// A point of the animation: the microseconds of real time that playback at normal speed takes to reach it.
pub type Position = u64;

/// The animation of one test. Methods that take a [`Test`] need the one that it was built from.
pub struct Playback {
    /// The servers, in their order on the ring.
    pub members: Vec<ServerId>,
    /// The time at which the clock shows 0, in microseconds.
    start: u64,
    /// Sorted by time and by position.
    cues: Vec<Cue>,
    /// Sorted by the cue at which they are sent.
    flights: Vec<Flight>,
    /// For each flight, the latest position at which it or an earlier one disappears.
    flights_gone: Vec<Position>,
    histories: Histories,
    /// The position at which each event takes effect, by event index.
    event_positions: Vec<Option<Position>>,
    /// The position of each step of the program.
    step_positions: Vec<Position>,
    /// The indexes of the steps in which the program printed.
    pub prints: Vec<usize>,
    /// The event index of the first wrong step.
    first_wrong: Option<usize>,
    pub mistake: Option<Mistake>,
    /// Whether this is a [`Playback::of_program`], whose reader sees the verdict beside it, but not the trace.
    is_of_program: bool,
}

impl Playback {
    #[must_use]
    pub fn new(test: &Test, judgement: &Judgement) -> Playback {
        block_on(Playback::in_pieces(test, judgement, &mut async || ()))
    }

    /// Like [`Playback::new`], but awaits `pause` after each short piece of the work.
    pub async fn in_pieces(test: &Test, judgement: &Judgement, pause: &mut impl AsyncFnMut()) -> Playback {
        let members: Vec<ServerId> = test.members().iter().collect();
        let inferred = InferredStates::new(test, &members, pause).await;
        let (start, end) = time_range(test);
        let (mut cues, flights) = cues::collect(test, &members, end, judgement.first);
        pacing::place(test, start, &mut cues, &flights);
        let mut event_positions = vec![None; test.events.len()];
        let mut step_positions = vec![0; test.steps.len()];
        let wrong_request = judgement.fault().filter(|(_, fault)| fault.place() == FaultPlace::Request);
        for cue in &cues {
            match cue.kind {
                CueKind::Step(step) => step_positions[step] = cue.position,
                CueKind::Handled(event) if wrong_request.is_some_and(|(wrong, _)| wrong == event) => {}
                CueKind::Event(event) | CueKind::Sent(event) | CueKind::Handled(event) => {
                    event_positions[event] = Some(cue.position);
                }
                CueKind::Landed | CueKind::End => {}
            }
        }
        let mut latest = 0;
        let flights_gone = flights.iter().map(|flight| {
            latest = latest.max(cues[flight.gone].position);
            latest
        });
        Playback {
            flights_gone: flights_gone.collect(),
            histories: Histories::new(test, &members, inferred, &mut cues, &flights),
            prints: (0..test.steps.len()).filter(|step| !test.steps[*step].printed.is_empty()).collect(),
            first_wrong: judgement.first,
            mistake: judgement
                .fault()
                .and_then(|(event, fault)| Some(Mistake::observed(fault, (*event_positions.get(event)?)?))),
            is_of_program: false,
            members,
            start,
            cues,
            flights,
            event_positions,
            step_positions,
        }
    }

    /// Returns the number of cues up to and including `position`.
    fn cues_until(&self, position: Position) -> usize {
        self.cues.partition_point(|cue| cue.position <= position)
    }

    /// Returns the cues up to and including `position`, and those after it.
    fn split_cues(&self, position: Position) -> (&[Cue], &[Cue]) {
        self.cues.split_at(self.cues_until(position))
    }

    #[must_use]
    pub fn end(&self) -> Position {
        self.cues.last().map_or(0, |cue| cue.position)
    }

    /// Returns the position at which the servers have started and nothing else has happened.
    #[must_use]
    pub fn beginning(&self, test: &Test) -> Position {
        let is_setup = |cue: &&Cue| match cue.kind {
            CueKind::Event(_) => true,
            CueKind::Step(step) => Trigger::of(&test.steps[step]) == Trigger::Start,
            _ => false,
        };
        self.cues.iter().take_while(is_setup).last().map_or(0, |cue| cue.position)
    }

    /// Returns the position at which a player opens: at the evidence of the mistake, at the lab's deciding step, at
    /// the last step of a test that failed without either, or else at the beginning.
    #[must_use]
    pub fn opening(&self, test: &Test) -> Position {
        if let Some(mistake) = &self.mistake {
            return mistake.shown_at;
        }
        let deciding = test.report.as_ref().and_then(|report| report.deciding);
        if let Some(cue) =
            deciding.and_then(|time| self.cues.iter().find(|cue| cue.is_stop && cue.time >= time))
        {
            return cue.position;
        }
        if test.failed != Some(true) && !test.unfinished {
            return self.beginning(test);
        }
        // After the end, MIT's tester stops all servers, while the lab's steps may continue.
        let end = test.end.filter(|_| test.steps.is_empty());
        let is_in_test = |cue: &&Cue| cue.is_stop && end.is_none_or(|end| cue.time < end);
        self.cues.iter().rfind(is_in_test).map_or(0, |cue| cue.position)
    }

    /// Returns the position of the first wrong step.
    #[must_use]
    pub fn first_wrong(&self) -> Option<Position> {
        Some(self.mistake.as_ref()?.position)
    }

    /// Returns the virtual time at a position, in microseconds from the start of the test.
    #[must_use]
    pub fn time(&self, position: Position) -> u64 {
        let (before, after) = self.split_cues(position);
        let (from, time) = before.last().map_or((0, self.start), |cue| (cue.position, cue.time));
        let elapsed = after
            .first()
            .map_or(0, |next| scale(next.time.saturating_sub(time), position - from, next.position - from));
        time.saturating_add(elapsed).saturating_sub(self.start)
    }

    /// Returns the first position with this virtual time, in microseconds from the start of the test.
    #[must_use]
    pub fn position_at(&self, time: u64) -> Position {
        let time = self.start.saturating_add(time);
        let (before, after) = self.cues.split_at(self.cues.partition_point(|cue| cue.time < time));
        let Some(last) = before.last() else { return 0 };
        let elapsed =
            |next: &Cue| scale(next.position - last.position, time - last.time, next.time - last.time);
        last.position + after.first().map_or(0, elapsed)
    }

    /// Returns the position of the next or the previous step, of one server if `server` is set.
    #[must_use]
    pub fn step(&self, position: Position, forward: bool, server: Option<ServerId>) -> Option<Position> {
        let (before, after) = self.split_cues(position);
        let is_match = |cue: &&Cue| {
            cue.is_stop && cue.position != position && server.is_none_or(|server| cue.server == Some(server))
        };
        let cue = if forward { after.iter().find(is_match) } else { before.iter().rfind(is_match) };
        cue.map(|cue| cue.position)
    }

    /// Returns the position just before an event takes effect. An event that is not animated has that of the
    /// next one that is.
    #[must_use]
    pub fn before_event(&self, event: usize) -> Position {
        let position = self.event_positions.iter().skip(event).find_map(|position| *position);
        position.map_or(self.end(), |position| position - 1)
    }

    /// Returns the index of the next listed event that takes effect after `position`, or else of the last.
    #[must_use]
    pub fn next_event(&self, test: &Test, position: Position) -> Option<usize> {
        if self.first_wrong() == Some(position + 1) {
            return self.first_wrong;
        }
        let listed = |cue: &Cue| {
            let event = cue.kind.event()?;
            (self.event_positions[event] == Some(cue.position) && is_listed(&test.events[event], None))
                .then_some(event)
        };
        let (before, after) = self.split_cues(position);
        after.iter().find_map(listed).or_else(|| before.iter().rev().find_map(listed))
    }

    /// Returns the position of the program's step with this index.
    #[must_use]
    pub fn step_position(&self, step: usize) -> Position {
        self.step_positions.get(step).copied().unwrap_or_default()
    }

    /// Returns the position at which a message has been handled, and its receiver. For a lost message,
    /// returns the position at which it is sent, and its sender.
    #[must_use]
    pub fn destination(&self, message: MessageId) -> Option<(Position, ServerId)> {
        let flight = self.flights.get(usize::try_from(message.0).ok()?)?;
        let (cue, server) =
            if flight.is_lost() { (flight.sent, flight.from) } else { (flight.gone, flight.to) };
        Some((self.cues[cue].position, server))
    }

    /// Returns a time of the trace in microseconds from the start of the test.
    #[must_use]
    pub fn elapsed(&self, time: u64) -> u64 {
        time.saturating_sub(self.start)
    }
}

/// Returns the fraction `part / whole` of `length`.
fn scale(length: u64, part: u64, whole: u64) -> u64 {
    (length as f64 * (part as f64 / whole.max(1) as f64)) as u64
}
