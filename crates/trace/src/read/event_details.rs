//! Parses the fields `instance` and `hash`, and the `snapshot` events that give a hash its index.

use crate::file_formats::json::Json;
use crate::infer_rpcs::line_kind::records;
use crate::model::{EventDetails, EventKind, Outcome, Snapshot, Test};
use raftglass_raft::ServerId;
use std::collections::{BTreeMap, BTreeSet};
use xxhash_rust::xxh64::xxh64;

#[derive(Clone, Copy, Default)]
struct Line {
    number: usize,
    instance: Option<u64>,
    snapshot: Option<Snapshot>,
    hash: Option<u64>,
    has_service: bool,
}

/// The details of a trace with their line numbers, until its tests are known.
#[derive(Default)]
pub(crate) struct DetailLines {
    lines: Vec<Line>,
    /// The contents of each snapshot that a service has taken, by hash.
    taken: BTreeMap<u64, Snapshot>,
    /// Numbers of the `snapshot` lines.
    taken_lines: BTreeSet<usize>,
}

impl DetailLines {
    /// Keeps the details of `object`, which is in line `number`. Those of several objects in one line are dropped.
    pub(crate) fn add(&mut self, object: &Json<'_>, number: usize) {
        let snapshot = match object.get("hash").and_then(Json::as_str) {
            Some("") => Some(Snapshot::UpTo(0)),
            Some(_) => Some(Snapshot::Unknown),
            None => {
                object.get("snapshot").filter(|bytes| bytes.as_u64() != Some(0)).map(|_| Snapshot::Unknown)
            }
        };
        let (instance, has_service) =
            (object.get("instance").and_then(Json::as_u64), records(object, "service"));
        match self.lines.last_mut().filter(|line| line.number == number) {
            Some(line) => *line = Line { number, ..Line::default() },
            None if instance.is_none() && snapshot.is_none() && !has_service => {}
            None => self.lines.push(Line { number, instance, snapshot, hash: hash_of(object), has_service }),
        }
    }

    /// Reads a `snapshot` event in line `number`. Returns `None` if it is malformed.
    pub(crate) fn add_taken(&mut self, object: &Json<'_>, number: usize) -> Option<()> {
        let snapshot = Snapshot::UpTo(object.get("index")?.as_u64()?);
        self.taken_lines.insert(number);
        if let Some(known) = hash_of(object).map(|hash| self.taken.entry(hash).or_insert(snapshot))
            && *known != snapshot
        {
            *known = Snapshot::Unknown;
        }
        Some(())
    }

    /// Returns whether a line of `test` shows a snapshot.
    pub(crate) fn show_snapshot(&self, test: &Test) -> bool {
        let lines = test.events.first().zip(test.events.last());
        let next_taken = lines.and_then(|(first, _)| self.taken_lines.range(first.line..).next());
        next_taken.zip(lines).is_some_and(|(taken, (_, last))| *taken <= last.line)
            || test.details.iter().any(|(_, it)| it.snapshot.is_some_and(|it| it != Snapshot::UpTo(0)))
    }

    /// Sets [`Test::details`] and [`Test::has_service`].
    pub(crate) fn assign(&self, test: &mut Test) {
        test.has_service = is_named_after_service_lab(&test.name);
        for (event_index, event) in test.events.iter().enumerate() {
            let Ok(position) = self.lines.binary_search_by_key(&event.line, |line| line.number) else {
                continue;
            };
            let Line { instance, snapshot, hash, has_service, .. } = self.lines[position];
            let snapshot = hash.and_then(|hash| self.taken.get(&hash).copied()).or(snapshot);
            test.details.push((event_index, EventDetails { instance, snapshot, is_replaced: false }));
            test.has_service |= has_service;
        }
        mark_replaced_instances(test);
    }
}

fn hash_of(object: &Json<'_>) -> Option<u64> {
    Some(xxh64(object.get("hash")?.as_str().filter(|hash| !hash.is_empty())?.as_bytes(), 0))
}

/// Returns whether a test's name has a part of MIT's lab 4 or 5, as in `Test (4B)`. Earlier hooks do not record
/// whether there is a service.
fn is_named_after_service_lab(name: &str) -> bool {
    name.as_bytes().windows(3).any(|part| matches!(part, [b'(', b'4' | b'5', b'A'..=b'D']))
}

/// Marks the events of a process whose successor has already started. A request that such a process handles has no
/// effect on the server, and its reply reaches nobody, so it counts as not delivered.
fn mark_replaced_instances(test: &mut Test) {
    let mut starts: BTreeMap<(ServerId, u64), Option<u64>> = BTreeMap::new();
    for (event_index, event) in test.events.iter().enumerate() {
        if let EventKind::Start(server) = event.what {
            starts.insert((server, event.time), test.details_of(event_index).instance);
        }
    }
    for (event_index, details) in test.details.iter_mut().filter(|(_, details)| details.instance.is_some()) {
        let event = &mut test.events[*event_index];
        let server = event.process().filter(|_| !matches!(event.what, EventKind::Start(_)));
        let latest =
            server.and_then(|server| *starts.range((server, 0)..=(server, event.time)).next_back()?.1);
        // A later instance is not replaced: the line of its start is missing.
        details.is_replaced = latest > details.instance;
        if let (EventKind::Call(call), true) = (&mut event.what, details.is_replaced) {
            call.outcome = Outcome::NotDelivered;
        }
    }
}
