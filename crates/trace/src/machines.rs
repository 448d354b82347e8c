//! Servers on several machines, each with a clock of its own. A test is judged by the order in which things happened, so clocks that
//! are far apart make a right server look wrong.

use super::event::{Event, EventKind, Outcome, Request, Test};
use super::facts;
use raftglass_raft::{Body, EntryId, Message, ServerId, Term};
use std::collections::BTreeMap;

/// Two servers get the same message, or apply the same entry, within less than this, in microseconds.
const APART: i64 = 50_000;
/// So many things that both have seen tell how far their clocks are apart.
const ENOUGH: usize = 8;

/// Something that several servers see, at about the same time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum SharedEvent {
    /// A candidate, or a leader with so many entries after this one.
    Message(ServerId, Term, EntryId, usize),
    /// The entry at this index is applied.
    Applied(u64),
}

/// How far the second clock of two is ahead of the first.
type Apart = BTreeMap<(ServerId, ServerId), i64>;

/// The same test by the clock that is furthest ahead; `None` if all go by one, as far as can be seen.
pub(super) fn by_one_clock(test: &Test) -> Option<Test> {
    // Numbers are given where all servers are on one machine.
    if test.calls().any(|(_, call)| call.number.is_some()) {
        return None;
    }
    let (messages, applied) = (apart(test, message), apart(test, applied));
    // How far each clock is ahead of the first one. Messages tell it best.
    let mut ahead = BTreeMap::from([(facts::members(test).iter().next()?, 0)]);
    spread(&mut ahead, &messages);
    spread(&mut ahead, &applied);
    spread(&mut ahead, &messages);
    let (least, most) = (*ahead.values().min()?, *ahead.values().max()?);
    if least == most {
        return None;
    }
    let behind = |server: ServerId| ahead.get(&server).map_or(0, |ahead| (most - ahead).unsigned_abs());
    let mut test = test.clone();
    for event in &mut test.events {
        let behind = place(event).map_or(0, behind);
        event.time = event.time.saturating_add(behind);
        if let EventKind::Call(call) = &mut event.what {
            call.sent = call.sent.saturating_add(behind);
            if let Outcome::Handled { end, .. } = &mut call.outcome {
                *end = end.saturating_add(behind);
            }
        }
    }
    Some(test)
}

/// By whose clock an event has its time.
fn place(event: &Event) -> Option<ServerId> {
    match &event.what {
        EventKind::Call(call) => match &call.request {
            Request::Other { to, .. } => *to,
            _ => call.parties().map(|(_, to, _)| to),
        },
        EventKind::Start(server)
        | EventKind::Crash(server)
        | EventKind::Connect(server)
        | EventKind::Disconnect(server)
        | EventKind::Save(server)
        | EventKind::Apply { server, .. } => Some(*server),
        EventKind::Late { .. } => None,
    }
}

/// Heartbeats are too much alike.
fn message(what: &EventKind) -> Option<SharedEvent> {
    let EventKind::Call(call) = what else { return None };
    let Request::Message(Message { from, term, body, .. }) = &call.request else { return None };
    match body {
        Body::RequestVote { last_log } => Some(SharedEvent::Message(*from, *term, *last_log, 0)),
        Body::AppendEntries { prev_log, entries, .. } if !entries.is_empty() => {
            Some(SharedEvent::Message(*from, *term, *prev_log, entries.len()))
        }
        _ => None,
    }
}

fn applied(what: &EventKind) -> Option<SharedEvent> {
    if let EventKind::Apply { index, .. } = what { Some(SharedEvent::Applied(*index)) } else { None }
}

/// How far the clock of a server is ahead of that of another one, for those that have seen enough in common: nothing, unless nearly
/// all of it says so.
fn apart(test: &Test, sight: fn(&EventKind) -> Option<SharedEvent>) -> Apart {
    let mut seen: BTreeMap<SharedEvent, BTreeMap<ServerId, u64>> = BTreeMap::new();
    for event in &test.events {
        if let (Some(sight), Some(server)) = (sight(&event.what), place(event)) {
            let first = seen.entry(sight).or_default().entry(server).or_insert(event.time);
            *first = event.time.min(*first);
        }
    }
    let mut all: BTreeMap<(ServerId, ServerId), Vec<i64>> = BTreeMap::new();
    for times in seen.values() {
        for ((one, earlier), (other, later)) in times.iter().zip(times.iter().skip(1)) {
            all.entry((*one, *other)).or_default().push(later.cast_signed() - earlier.cast_signed());
        }
    }
    all.retain(|_, apart| apart.len() >= ENOUGH);
    let settle = |(both, mut apart): (_, Vec<i64>)| {
        apart.sort_unstable();
        let share = |tenths: usize| apart.get(apart.len() * tenths / 10).copied().unwrap_or_default();
        let is_apart = share(1) > APART || share(9) < -APART;
        (both, if is_apart { share(5) } else { 0 })
    };
    all.into_iter().map(settle).collect()
}

/// Goes on from the servers that are known to those beside them.
fn spread(ahead: &mut BTreeMap<ServerId, i64>, apart: &Apart) {
    let mut known = 0;
    while known < ahead.len() {
        known = ahead.len();
        for ((one, other), apart) in apart {
            match (ahead.get(one).copied(), ahead.get(other).copied()) {
                (Some(one), None) => _ = ahead.insert(*other, one + apart),
                (None, Some(other)) => _ = ahead.insert(*one, other - apart),
                _ => {}
            }
        }
    }
}
