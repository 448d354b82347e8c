//! Puts events into tests.

use super::event::{Call, Event, EventKind, Hang, Outcome, Reply, Request, Test};
use super::facts::is_unclear;
use raftglass_raft::{Body, EntryId, Message, ServerId, ServerSet, Term};
use std::collections::BTreeMap;

/// So long nobody says anything before new servers elect their first leader, in microseconds.
const SILENCE: u64 = 100_000;

/// The tests so far, the last of them still open.
#[derive(Default)]
pub(super) struct Sorting {
    done: Vec<Test>,
    open: Test,
    /// The tester names its tests.
    names: bool,
    /// It tells what it does to the servers.
    tells: bool,
    /// When the open test began, if the tester has said that the one before was over.
    begins: Option<u64>,
    /// The servers that have started in it.
    started: ServerSet,
    /// The calls of the test before that ended only then: their numbers, and when they were sent.
    late: Vec<(u64, u64)>,
    /// The place of the first event after the tester has said that the test before is over.
    ended: Option<usize>,
    /// The latest term that each server has shown in the open test.
    shown: BTreeMap<ServerId, Term>,
    /// When the last call ended, once there is a leader.
    last_heard: Option<u64>,
    /// The highest number of a call in the tests that are closed.
    last_number: u64,
}

impl Sorting {
    pub(super) fn add(&mut self, event: Event) {
        match event.what {
            // Only a tester cuts links.
            EventKind::Connect(_) | EventKind::Disconnect(_) => self.tells = true,
            // Named or not, a test begins with servers that start after the end of the one before.
            EventKind::Start(server) => {
                if let Some(end) = self.ended {
                    self.close(end, Some(event.time));
                } else if self.begins.is_some() && self.open.calls().next().is_none() {
                    self.begins = self.begins.max(Some(event.time));
                }
                self.started.insert(server);
            }
            _ if self.is_of_test_before(&event) => return,
            _ => {}
        }
        if !self.tells
            && let EventKind::Call(call) = &event.what
        {
            if self.begins_anew(&event, call) {
                self.close(self.open.events.len(), None);
            }
            self.remember(call);
        }
        self.open.events.push(event);
    }

    /// Servers of the test before may still be at work when new ones have started. What they do concerns nobody.
    fn is_of_test_before(&mut self, event: &Event) -> bool {
        let Some(begins) = self.begins else { return false };
        match &event.what {
            EventKind::Call(call) if call.sent < begins => {
                self.late.extend(call.number.map(|number| (number, call.sent)));
                true
            }
            EventKind::Late { .. } | EventKind::Save(_) => event.time < begins,
            EventKind::Apply { server, .. } => !self.started.contains(*server),
            _ => false,
        }
    }

    /// A server of the open test hangs. After its end, this concerns nobody.
    pub(super) fn hang(&mut self, hang: Hang, time: u64) {
        if self.ended.is_none() && self.begins.is_none_or(|begins| time >= begins) {
            self.open.hangs.push(hang);
        }
    }

    pub(super) fn torn(&mut self) {
        self.open.torn += 1;
        let time = self.open.events.last().map_or(0, |event| event.time);
        self.open.gaps.push(time);
    }

    /// The tester says which test it is.
    pub(super) fn begin(&mut self, name: &str, time: u64) {
        (self.names, self.tells) = (true, true);
        self.name(name, Some(time));
    }

    /// The servers have started before; where each is a process of its own, they have even begun an election.
    fn name(&mut self, name: &str, time: Option<u64>) {
        let prepares = |event: &&Event| {
            matches!(
                event.what,
                EventKind::Start(_) | EventKind::Crash(_) | EventKind::Connect(_) | EventKind::Disconnect(_)
            )
        };
        let events = &self.open.events;
        let prepared = events.iter().rev().take_while(prepares).count();
        let starts = |events: &[Event]| -> ServerSet {
            let started =
                |event: &Event| if let EventKind::Start(server) = event.what { Some(server) } else { None };
            events.iter().filter_map(started).collect()
        };
        let before = events.len() - prepared;
        let all = starts(events);
        // Unless all of them have just started anew, what they have done is part of the test.
        let begins_there = self.begins.is_none() && !all.is_empty() && all == starts(&events[before..]);
        if let Some(end) = self.ended {
            self.close(end, time.max(events.last().map(|event| event.time)));
        } else if !self.open.name.is_empty() || begins_there {
            self.close(before, None);
        }
        name.clone_into(&mut self.open.name);
    }

    pub(super) fn end(&mut self, time: u64, failed: Option<bool>) {
        self.tells = true;
        (self.open.end, self.open.failed) = (Some(time), failed);
        self.ended = Some(self.open.events.len());
    }

    /// A line of the program's own. `go test` of the lab prints the names of its tests.
    pub(super) fn printed(&mut self, line: &str) {
        if !self.names && (line.starts_with("Test (") || line.starts_with("Test: ")) {
            self.name(line.split(" ...").next().unwrap_or(line).trim_end(), None);
        }
    }

    /// Closes the open test, which has so many events. Those after them are the next one's, which begins at this time or with the
    /// first server that starts.
    fn close(&mut self, length: usize, begins: Option<u64>) {
        let mut next: Vec<Event> = self.open.events.split_off(length.min(self.open.events.len()));
        // Calls of the old servers may end after the new ones have started.
        let start =
            next.iter().find(|event| matches!(event.what, EventKind::Start(_))).map(|event| event.time);
        let start = begins.or(start).unwrap_or(0);
        self.open.events.extend(next.iter().filter_map(|event| last_election(event, start)));
        let mut late = Vec::new();
        next.retain(|event| match &event.what {
            EventKind::Call(call) => {
                late.extend(call.number.filter(|_| call.sent < start).map(|number| (number, call.sent)));
                call.sent >= start
            }
            EventKind::Late { .. } | EventKind::Apply { .. } | EventKind::Save(_) => event.time >= start,
            _ => true,
        });
        let mut open = std::mem::replace(&mut self.open, Test { events: next, ..Test::default() });
        if !open.events.is_empty() {
            self.last_number = find_gaps(&mut open, self.last_number, &self.late);
            // What is not understood may tell of anything.
            let unclear = open.events.iter().filter(|event| is_unclear(event)).map(|event| event.time);
            open.gaps = open.gaps.iter().copied().chain(unclear).collect();
            open.gaps.sort_unstable();
            self.done.push(open);
        }
        *self = Sorting {
            done: std::mem::take(&mut self.done),
            open: std::mem::take(&mut self.open),
            names: self.names,
            tells: self.tells,
            last_number: self.last_number,
            begins,
            late,
            ..Sorting::default()
        };
    }

    /// What a call shows: the terms of both servers, and whether somebody leads.
    fn remember(&mut self, call: &Call) {
        let Some((from, to, term)) = call.parties() else { return };
        let Some((end, reply)) = call.handled() else { return };
        for (server, term) in [(from, term), (to, reply.term)] {
            let shown = self.shown.entry(server).or_default();
            *shown = term.max(*shown);
        }
        let leads =
            matches!(&call.request, Request::Message(Message { body: Body::AppendEntries { .. }, .. }));
        if leads || self.last_heard.is_some() {
            self.last_heard = self.last_heard.max(Some(end));
        }
    }

    /// Whether servers begin anew that have run before, where nobody tells of tests: after a leader and a silence, a vote is
    /// given, or asked for, as if there had been nothing.
    fn begins_anew(&self, event: &Event, call: &Call) -> bool {
        let Request::Message(Message { from, to, term, body: Body::RequestVote { last_log } }) =
            &call.request
        else {
            return false;
        };
        let is_after_silence =
            |time: u64| self.last_heard.is_some_and(|last| time >= last.saturating_add(SILENCE));
        let has_been_there = |server| self.shown.get(server).is_some_and(|shown| shown >= term);
        let is_granted =
            call.handled().is_some_and(|(_, reply)| reply == Reply { term: *term, agreed: true });
        *last_log == EntryId::default()
            && (is_after_silence(event.time) && is_granted && has_been_there(to)
                || is_after_silence(call.sent) && has_been_there(from))
    }

    pub(super) fn finish(mut self) -> Vec<Test> {
        self.close(usize::MAX, None);
        self.done
    }
}

/// A request for votes that was sent before the next test has begun. It shows that its sender has voted for itself; its reply concerns nobody.
fn last_election(event: &Event, next_test: u64) -> Option<Event> {
    let call = event.call().filter(|call| call.sent < next_test)?;
    let Request::Message(Message { body: Body::RequestVote { .. }, .. }) = call.request else { return None };
    let call = Box::new(Call { outcome: Outcome::ReplyLost, ..call.clone() });
    Some(Event { what: EventKind::Call(call), ..event.clone() })
}

/// Finds the numbers without a line, from the one after `before` to the last. Those after it may still have been under way, and
/// the `late` ones belong to nobody. Returns the last number.
fn find_gaps(test: &mut Test, before: u64, late: &[(u64, u64)]) -> u64 {
    let mut sent: BTreeMap<u64, u64> = late.iter().copied().collect();
    let mut handled = false;
    for (_, call) in test.calls() {
        if let Some(number) = call.number {
            sent.entry(number).or_insert(call.sent);
            handled |= call.handled().is_some();
        }
    }
    let Some((last, _)) = sent.last_key_value().filter(|_| handled) else { return before };
    let last = *last;
    test.missing = last.saturating_sub(before).saturating_sub(sent.len() as u64);
    // Torn lines of which no number is missing tell of something else. A missing call was sent before the next one.
    test.gaps.clear();
    let mut expected = before.saturating_add(1);
    for (number, time) in sent {
        if number > expected {
            test.gaps.push(time);
        }
        expected = expected.max(number.saturating_add(1));
    }
    last
}
