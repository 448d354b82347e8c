//! Splits a trace that has `start` lines, but no tester's lines, where all servers start again without their state.

use super::test_boundaries::MIN_IDLE_BETWEEN_TESTS;
use crate::model::{Event, EventKind, Test};
use raftglass_raft::{Body, EntryId, ServerId, ServerSet, Term};
use std::collections::BTreeMap;

/// The fewest servers that are taken for a cluster of their own.
const MIN_CLUSTER_SIZE: usize = 3;

/// The observed state of a run's servers.
#[derive(Clone, Default)]
struct Shown {
    members: ServerSet,
    crashed: ServerSet,
    terms: BTreeMap<ServerId, Term>,
    with_entries: ServerSet,
    /// The time of the last call, in microseconds.
    last_call: u64,
}

impl Shown {
    fn add(&mut self, event: &Event) {
        match event.what {
            EventKind::Start(server) => {
                self.members.insert(server);
                self.crashed.remove(server);
            }
            EventKind::Crash(server) => _ = self.crashed.insert(server),
            _ => {}
        }
        let Some((call, message)) = event.message() else { return };
        self.last_call = event.time;
        let receiver = call.is_accepted().then_some(message.to);
        for server in receiver.into_iter().chain([message.from]) {
            self.members.insert(server);
            let term = self.terms.entry(server).or_default();
            *term = message.term.max(*term);
            if call.has_entries() && receiver.is_some() {
                self.with_entries.insert(server);
            }
        }
    }

    /// Returns whether `event`, an election among empty logs, shows that a server has lost this state.
    fn is_forgotten_in(&self, event: &Event) -> bool {
        let Some((call, message)) = event.message() else { return false };
        let has_forgotten =
            |server| self.with_entries.contains(server) || self.terms.get(&server) >= Some(&message.term);
        let is_quick_restart =
            !self.crashed.is_empty() && event.time.abs_diff(self.last_call) < MIN_IDLE_BETWEEN_TESTS;
        !is_quick_restart && (has_forgotten(message.from) || call.is_accepted() && has_forgotten(message.to))
    }
}

/// A restart since which only restarted servers have been active.
struct Restart {
    position: usize,
    before: Shown,
    since: Shown,
    has_lost_state: bool,
}

impl Restart {
    /// Adds an event. Returns `false` if it shows that the earlier run goes on.
    fn add(&mut self, event: &Event) -> bool {
        let message = event.message().map(|(_, message)| message);
        let mut active = event.process().into_iter().chain(message.map(|message| message.from));
        if !matches!(event.what, EventKind::Start(_))
            && active.any(|server| !self.since.members.contains(server))
        {
            return false;
        }
        if let Some(message) = message.filter(|_| !self.has_lost_state) {
            if message.body != (Body::RequestVote { last_log: EntryId::default() }) {
                return false;
            }
            self.has_lost_state = self.before.is_forgotten_in(event);
        }
        self.since.add(event);
        true
    }

    fn is_new_run(&self) -> bool {
        self.has_lost_state && self.before.members.iter().all(|server| self.since.members.contains(server))
    }

    fn may_be_smaller_run(&self) -> bool {
        self.has_lost_state && self.since.members.len() >= MIN_CLUSTER_SIZE
    }
}

/// Returns the runs in `test`, whose gaps must still be those of its torn lines.
pub(super) fn split(mut test: Test) -> Vec<Test> {
    let mut starts = Vec::new();
    let mut shown = Shown::default();
    let mut restart: Option<Restart> = None;
    for (position, event) in test.events.iter().enumerate() {
        if let EventKind::Start(server) = event.what {
            if restart
                .as_ref()
                .is_some_and(|open| open.may_be_smaller_run() && open.since.members.contains(server))
            {
                break;
            }
            if restart.is_none() && !shown.terms.is_empty() {
                restart = Some(Restart {
                    position,
                    before: shown.clone(),
                    since: Shown::default(),
                    has_lost_state: false,
                });
            }
        }
        shown.add(event);
        restart.take_if(|restart| !restart.add(event));
        if let Some(restart) = restart.take_if(|restart| restart.is_new_run()) {
            starts.push(restart.position);
            shown = restart.since;
        }
    }
    let possible_start =
        restart.filter(Restart::may_be_smaller_run).map(|restart| test.events[restart.position].line);
    let mut runs: Vec<Test> =
        starts.into_iter().rev().map(|position| split_off(&mut test, position)).collect();
    runs.push(test);
    runs[0].ambiguity.possible_start = possible_start;
    runs.reverse();
    runs
}

/// Moves the events from `position` on to a test of their own.
fn split_off(test: &mut Test, position: usize) -> Test {
    let line = test.events[position].line;
    let torn_before = test.torn_lines.partition_point(|torn| *torn < line);
    let mut later = Test {
        events: test.events.split_off(position),
        hangs: test.hangs.split_off(test.hangs.partition_point(|hang| hang.line < line)),
        torn: test.torn - torn_before,
        torn_lines: test.torn_lines.split_off(torn_before),
        gaps: test.gaps.split_off(torn_before),
        ..Test::default()
    };
    test.torn = torn_before;
    later.ambiguity.inferred_start = Some(line);
    later
}
