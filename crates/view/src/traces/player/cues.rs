//! Orders the events of a test and the steps of its program into cues, and finds the messages between them.

use super::Position;
use super::trigger::Trigger;
use raftglass_raft::ServerId;
use raftglass_trace::{Call, EventKind, Outcome, Request, StateCause, Test};
use std::collections::{BTreeMap, BTreeSet};

/// Virtual time after which a message leaves the picture if the trace does not say when it arrives or is
/// lost, in microseconds. The lab records the delay of every reply that takes longer.
const UNTIMED_FLIGHT: u64 = 500;

/// An instant at which the picture changes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Cue {
    /// Time of the trace, in microseconds.
    pub time: u64,
    phase: Phase,
    /// Orders the cues of equal time and phase: the index of the event or step.
    order: usize,
    pub kind: CueKind,
    /// The server that acts; `None` for a message that disappears, and for the end.
    pub server: Option<ServerId>,
    /// The index of the flight that begins here.
    pub sends: Option<usize>,
    /// The index of the flight that reaches the end of its link here.
    pub lands: Option<usize>,
    pub position: Position,
    /// Whether stepping stops here. Further cues with the same position are consequences of this one.
    pub is_stop: bool,
    /// Whether the cue is described during playback, when there is no time to read about all of them.
    pub is_notable: bool,
}

/// The subject of a cue. Each `usize` is an event index, except for a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum CueKind {
    /// An event that is not a call.
    Event(usize),
    /// The program handles an event; holds the index in [`Test::steps`].
    Step(usize),
    Sent(usize),
    Handled(usize),
    /// A message arrives or is lost.
    Landed,
    End,
}

/// The order of cues that have the same time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Phase {
    Arrival,
    Step,
    Lifecycle,
    Sent,
    UntimedArrival,
    Handled,
    Applied,
    Last,
}

/// A request or a reply on its way.
#[derive(Clone, Copy, Debug)]
pub(super) struct Flight {
    /// The event index of the call.
    pub event: usize,
    pub from: ServerId,
    pub to: ServerId,
    pub is_reply: bool,
    pub fate: Fate,
    /// The indexes of the cues at which the message is sent, reaches the end of its way, and disappears. A
    /// request waits at its receiver until the handler returns.
    pub sent: usize,
    pub landed: usize,
    pub gone: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Fate {
    /// The trace has the times of sending and arrival.
    Timed,
    /// The message arrives, but the trace does not say how long it takes.
    Untimed,
    Lost,
    /// The request gets no reply, and the trace does not say whether it arrives.
    Unanswered,
}

impl CueKind {
    pub fn event(self) -> Option<usize> {
        match self {
            CueKind::Event(event) | CueKind::Sent(event) | CueKind::Handled(event) => Some(event),
            CueKind::Step(_) | CueKind::Landed | CueKind::End => None,
        }
    }
}

impl Flight {
    pub fn is_lost(&self) -> bool {
        matches!(self.fate, Fate::Lost | Fate::Unanswered)
    }
}

impl Cue {
    fn new(time: u64, phase: Phase, order: usize, kind: CueKind, server: Option<ServerId>) -> Cue {
        let (sends, lands) = (None, None);
        Cue { time, phase, order, kind, server, sends, lands, position: 0, is_stop: false, is_notable: false }
    }

    fn key(&self) -> (u64, Phase, usize) {
        (self.time, self.phase, self.order)
    }

    /// Returns whether a change of state at `time` has happened when this cue has.
    pub fn is_at_or_after(&self, time: u64, cause: StateCause) -> bool {
        let (phase, order) = match cause {
            StateCause::Sent(event) => (Phase::Sent, event),
            StateCause::Received(event) => (Phase::Arrival, event),
            StateCause::Handled(event) => (Phase::Handled, event),
            _ => (Phase::Lifecycle, 0),
        };
        self.key() >= (time, phase, order)
    }
}

/// Returns the sender and the receiver of a call, as far as the trace names them.
pub(super) fn parties(call: &Call) -> (Option<ServerId>, Option<ServerId>) {
    match &call.request {
        Request::Other { from, to, .. } => (*from, *to),
        _ => call.parties().map(|(from, to, _)| (from, to)).unzip(),
    }
}

/// Returns the cues of a test that ends at the time `end`, and its flights, both in time order and without
/// positions. A save has a cue only if it is the event `first_wrong`.
pub(super) fn collect(
    test: &Test,
    members: &[ServerId],
    end: u64,
    first_wrong: Option<usize>,
) -> (Vec<Cue>, Vec<Flight>) {
    let mut collector = Collector::new(test, members);
    for (index, event) in test.events.iter().enumerate() {
        let (phase, server) = match &event.what {
            EventKind::Call(call) => {
                collector.add_call(index, event.time, call);
                continue;
            }
            EventKind::Save(server) if first_wrong == Some(index) => (Phase::Lifecycle, server),
            EventKind::Save(_) | EventKind::Late { .. } => continue,
            EventKind::Apply { server, .. } | EventKind::ApplySnapshot { server, .. } => {
                (Phase::Applied, server)
            }
            EventKind::Start(server)
            | EventKind::Crash(server)
            | EventKind::Connect(server)
            | EventKind::Disconnect(server) => (Phase::Lifecycle, server),
        };
        collector.cues.push(Cue::new(event.time, phase, index, CueKind::Event(index), Some(*server)));
    }
    collector.add_unanswered();
    for (index, step) in test.steps.iter().enumerate() {
        collector.cues.push(Cue::new(step.time, Phase::Step, index, CueKind::Step(index), Some(step.server)));
    }
    let Collector { mut cues, flights, .. } = collector;
    // Messages that are lost at the end of the test must not prolong it.
    cues.iter_mut().for_each(|cue| cue.time = cue.time.min(end));
    cues.push(Cue::new(end, Phase::Last, usize::MAX, CueKind::End, None));
    cues.sort_unstable_by_key(Cue::key);
    let flights = link(&mut cues, &flights);
    (cues, flights)
}

/// Returns `flights` in the order of sending and with the indexes of their cues, and renumbers them in `cues`.
fn link(cues: &mut [Cue], flights: &[Flight]) -> Vec<Flight> {
    let mut sorted: Vec<Flight> = Vec::with_capacity(flights.len());
    let mut new_indexes = vec![None; flights.len()];
    let mut requests = BTreeMap::new();
    for (index, cue) in cues.iter_mut().enumerate() {
        cue.lands = cue.lands.and_then(|flight| new_indexes[flight]);
        if let Some(flight) = cue.lands.map(|flight| &mut sorted[flight]) {
            (flight.landed, flight.gone) = (index, index);
            if !flight.is_reply {
                requests.extend(cue.lands.map(|lands| (flight.event, lands)));
            }
        }
        if let CueKind::Handled(event) = cue.kind
            && let Some(request) = requests.remove(&event)
        {
            sorted[request].gone = index;
        }
        if let Some(flight) = cue.sends {
            (cue.sends, new_indexes[flight]) = (Some(sorted.len()), Some(sorted.len()));
            sorted.push(Flight { sent: index, landed: index, gone: index, ..flights[flight] });
        }
    }
    sorted
}

#[derive(Default)]
struct Collector<'a> {
    members: &'a [ServerId],
    cues: Vec<Cue>,
    flights: Vec<Flight>,
    /// The earliest arrival of each reply that is not lost, by event index.
    replies: BTreeMap<usize, u64>,
    /// The numbers of the calls that were handled.
    handled: BTreeSet<u64>,
    /// The sender and the time of each request.
    sends: BTreeSet<(ServerId, u64)>,
    /// The server, trigger and time of the steps that have not been matched with a message yet.
    unmatched_steps: BTreeSet<(ServerId, Trigger, u64)>,
    /// The flights of requests without a reply, with their send times.
    unanswered: Vec<(usize, u64)>,
}

impl<'a> Collector<'a> {
    fn new(test: &Test, members: &'a [ServerId]) -> Collector<'a> {
        let mut collector = Collector { members, replies: test.replies_heard(), ..Collector::default() };
        for (_, call) in test.calls() {
            collector.handled.extend(call.handled().and(call.number));
            collector.sends.extend(parties(call).0.map(|from| (from, call.sent)));
        }
        for step in &test.steps {
            collector.unmatched_steps.insert((step.server, Trigger::of(step), step.time));
        }
        collector
    }

    fn add_call(&mut self, event: usize, time: u64, call: &Call) {
        let is_repeated = call.number.is_none_or(|number| self.handled.contains(&number));
        if call.outcome == Outcome::ReplyLost && is_repeated {
            return;
        }
        let (from, to) = parties(call);
        let link = from
            .zip(to)
            .filter(|(from, to)| from != to && [from, to].iter().all(|id| self.members.contains(id)));
        let sent = Cue::new(call.sent, Phase::Sent, event, CueKind::Sent(event), from);
        let handled =
            call.handled().map(|(end, _)| Cue::new(end, Phase::Handled, event, CueKind::Handled(event), to));
        let Some((from, to)) = link else { return self.cues.push(handled.unwrap_or(sent)) };
        let request = self.add_flight(event, (from, to), false, sent);
        let Some(handled) = handled else {
            if call.outcome == Outcome::ReplyLost {
                return self.unanswered.push((request, call.sent));
            }
            return self.land(request, call.sent.saturating_add(UNTIMED_FLIGHT), Fate::Lost);
        };
        self.land(request, time, if time > call.sent { Fate::Timed } else { Fate::Untimed });
        self.take_step(to, Trigger::Request(from), time, handled.time);
        let reply = self.add_flight(event, (to, from), true, handled);
        let (end, latest) = (handled.time, handled.time.saturating_add(UNTIMED_FLIGHT));
        match self.replies.get(&event).copied() {
            None => self.land(reply, latest, Fate::Lost),
            Some(late) if late > end => {
                self.take_step(from, Trigger::Reply(to), late, late.saturating_add(1));
                self.land(reply, late, Fate::Timed);
            }
            Some(_) => match self.take_step(
                from,
                Trigger::Reply(to),
                end.saturating_add(1),
                latest.saturating_add(1),
            ) {
                Some(time) => self.land(reply, time, Fate::Timed),
                None => {
                    // The reply may have caused the caller's next request.
                    let next = self.sends.range((from, end.saturating_add(1))..=(from, latest)).next();
                    self.land(reply, next.map_or(latest, |(_, time)| end.max(time - 1)), Fate::Untimed);
                }
            },
        }
    }

    /// Ends the flights of the requests without a reply. A step may show that one has arrived.
    fn add_unanswered(&mut self) {
        for (request, sent) in std::mem::take(&mut self.unanswered) {
            let Flight { from, to, .. } = self.flights[request];
            match self.take_step(to, Trigger::Request(from), sent.saturating_add(1), u64::MAX) {
                Some(time) => self.land(request, time, Fate::Timed),
                None => self.land(request, sent.saturating_add(UNTIMED_FLIGHT), Fate::Unanswered),
            }
        }
    }

    /// Adds a flight together with the cue that sends it, and returns its index.
    fn add_flight(
        &mut self,
        event: usize,
        (from, to): (ServerId, ServerId),
        is_reply: bool,
        cue: Cue,
    ) -> usize {
        let index = self.flights.len();
        self.flights.push(Flight {
            event,
            from,
            to,
            is_reply,
            fate: Fate::Lost,
            sent: 0,
            landed: 0,
            gone: 0,
        });
        self.cues.push(Cue { sends: Some(index), ..cue });
        index
    }

    fn land(&mut self, index: usize, time: u64, fate: Fate) {
        let flight = &mut self.flights[index];
        flight.fate = fate;
        let phase = match fate {
            Fate::Timed => Phase::Arrival,
            Fate::Untimed if !flight.is_reply => Phase::UntimedArrival,
            _ => Phase::Last,
        };
        self.cues
            .push(Cue { lands: Some(index), ..Cue::new(time, phase, flight.event, CueKind::Landed, None) });
    }

    /// Matches the first such step from the time `from` to `to` with a message, and returns its time.
    fn take_step(&mut self, server: ServerId, trigger: Trigger, from: u64, to: u64) -> Option<u64> {
        let step =
            *self.unmatched_steps.range((server, trigger, from)..=(server, trigger, to.max(from))).next()?;
        self.unmatched_steps.remove(&step);
        Some(step.2)
    }
}
