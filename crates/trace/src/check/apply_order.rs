//! Checks that each server applies every command once and in order: "increment lastApplied, apply
//! log\[lastApplied\] to state machine" (Figure 2, All Servers).
//!
//! A tester only disconnects a crashed server, which may go on applying beside its successor. Unless lines name
//! their instance, an apply is therefore wrong only if it continues the sequence of none of the server's instances.

use super::snapshots::old_snapshots::received_snapshots;
use crate::facts::{Facts, has_all_starts};
use crate::model::{Check, Coverage, Event, EventKind, Fault, Request, SkipReason, SnapshotFault, Test};
use raftglass_raft::{Command, Entry, Index, Log, Payload, ServerId};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The progress of all instances of one server.
#[derive(Default)]
struct Instances {
    /// The number of instances at each next index.
    next: BTreeMap<u64, u64>,
    /// The number of instances that may continue at any index, such as one that has just restarted.
    unknown: usize,
    /// Index and line number of the latest apply.
    previous: Option<(u64, usize)>,
    has_started: bool,
    is_running: bool,
    has_restarted: bool,
    has_received_snapshot: bool,
    /// The highest index that any instance has applied.
    highest: u64,
    /// Line number of the latest start, and the last index of the snapshot on its disk if that is known.
    start: (usize, Option<u64>),
    /// Whether lines name their instance, so that only the latest one is followed.
    are_named: bool,
}

impl Instances {
    fn add(&mut self, next: u64) {
        *self.next.entry(next).or_default() += 1;
    }

    fn remove(&mut self, next: u64) {
        if let Some(count @ 2..) = self.next.remove(&next) {
            self.next.insert(next, count - 1);
        }
    }

    fn start(&mut self, shows_first_starts: bool) {
        self.has_restarted = self.has_started || !shows_first_starts;
        if self.are_named {
            (self.next, self.previous, self.unknown) = (BTreeMap::new(), None, 0);
        }
        if self.has_restarted && self.are_named {
            self.unknown = 1;
        } else if self.has_restarted {
            // The previous instance may be unrecorded, or may still apply a snapshot, which gets no line.
            self.unknown += 1 + usize::from(!self.has_started || self.has_received_snapshot);
        } else {
            self.add(0);
        }
        (self.has_started, self.is_running, self.has_received_snapshot) = (true, true, false);
    }

    /// Continues after a snapshot. If it `may_be_refused`, an instance may also continue where it was.
    fn apply_snapshot(&mut self, index: u64, line: usize, may_be_refused: bool) {
        if (!self.has_restarted || self.are_named) && !may_be_refused {
            (self.next, self.unknown) = (self.next.split_off(&index.saturating_add(2)), 0);
        }
        self.add(index.saturating_add(1));
        self.previous = Some((index, line));
    }

    /// Advances the instance that is closest to `index`, and returns what it skips; `None` if all are beyond it.
    fn apply(&mut self, index: u64, skipped: impl Fn(Range<u64>) -> Skipped) -> Option<Skipped> {
        let closest = self.next.range(..=index).next_back().map(|(next, _)| (*next, skipped(*next..index)));
        self.add(index.saturating_add(1));
        if self.unknown > 0 && !matches!(closest, Some((_, Skipped::Nothing | Skipped::PossibleNoOp))) {
            self.unknown -= 1;
            return Some(Skipped::Restart);
        }
        let (next, skipped) = closest?;
        self.remove(next);
        Some(skipped)
    }
}

/// The entries between two applies.
#[derive(Clone, Copy)]
enum Skipped {
    /// There are none, or only no-ops.
    Nothing,
    /// The apply is the first of a restarted instance.
    Restart,
    PossibleNoOp,
    /// The entry with this index is a command.
    Command(u64),
}

/// The indexes that are known to hold commands.
#[derive(Default)]
struct Commands<'a> {
    /// Indexes at which some server applied a command, as written in the trace.
    applied: BTreeSet<u64>,
    /// The last leader's log.
    log: Option<&'a Log>,
    /// Indexes in `log` whose command is not `null`. A program may still mark them as no-ops in its own way.
    possible: BTreeSet<u64>,
    /// Those of them that are positive numbers, as the tester's commands are, and do not begin a term.
    certain: BTreeSet<u64>,
}

impl<'a> Commands<'a> {
    fn of(facts: &'a Facts<'_>) -> Commands<'a> {
        let mut commands = Commands { log: facts.last_leader_log(), ..Commands::default() };
        for (_, event) in own_events(facts) {
            if let EventKind::Apply { index, command, .. } = &event.what
                && **command != *b"null"
            {
                commands.applied.insert(*index);
            }
        }
        let Some(log) = commands.log else { return commands };
        for (index, entry) in log.iter_from(Index(1)) {
            let Payload::Command(command) = &entry.payload else { continue };
            commands.possible.insert(index.0);
            let is_positive = command.iter().all(u8::is_ascii_digit) && **command != *b"0";
            if is_positive && log.term_at(index.previous()) == Some(entry.term) {
                commands.certain.insert(index.0);
            }
        }
        commands
    }

    /// Classifies the `indexes` that a server leaves out before it applies `command` at their end.
    fn skipped(&self, indexes: Range<u64>, command: &Command) -> Skipped {
        if let Some(index) = self.applied.range(indexes.clone()).next() {
            return Skipped::Command(*index);
        }
        if indexes.is_empty() || indexes == (0..1) {
            return Skipped::Nothing;
        }
        // The command's place in the log shows whether applies count from 1 or from 0.
        let has_command = |offset: &u64| {
            let entry = self.log.and_then(|log| log.get(Index(indexes.end.checked_add(*offset)?)));
            matches!(entry, Some(Entry { payload: Payload::Command(other), .. }) if other == command)
        };
        let mut offsets = [0, 1].into_iter().filter(has_command);
        let (Some(offset), None) = (offsets.next(), offsets.next()) else { return Skipped::PossibleNoOp };
        let in_log = indexes.start + offset..indexes.end + offset;
        match self.certain.range(in_log.clone()).next() {
            Some(index) => Skipped::Command(index - offset),
            None if self.possible.range(in_log).next().is_some() => Skipped::PossibleNoOp,
            None => Skipped::Nothing,
        }
    }
}

/// Returns the events with their indexes, except applies before the first call. Those come from the servers of
/// the previous test.
pub(crate) fn own_events<'a>(facts: &'a Facts<'_>) -> impl Iterator<Item = (usize, &'a Event)> {
    let first_call = facts.test.calls().map(|(_, call)| call.sent).min().unwrap_or(0);
    let first_call = facts.first_gap_since(0).map_or(first_call, |gap| gap.min(first_call));
    let is_known = facts.starts_fresh && facts.knows_gaps;
    facts.test.events.iter().enumerate().filter(move |(_, event)| {
        let is_apply = matches!(event.what, EventKind::Apply { .. } | EventKind::ApplySnapshot { .. });
        !(is_known && is_apply && event.time < first_call)
    })
}

/// Returns whether every start and apply names its instance.
pub(crate) fn names_instances(test: &Test) -> bool {
    test.events.iter().enumerate().all(|(event_index, event)| {
        !matches!(event.what, EventKind::Start(_) | EventKind::Apply { .. } | EventKind::ApplySnapshot { .. })
            || test.details_of(event_index).instance.is_some()
    })
}

/// Checks the first apply of a restarted instance. Returns a command that it wrongly skips with the last index of
/// its snapshot, or the reason why that cannot be checked.
///
/// A state machine with snapshots, or a service, restarts from the snapshot on the disk. Any other may have kept
/// what the server applied before, as the tester's does.
fn skipped_after_restart(
    facts: &Facts<'_>,
    instances: &Instances,
    skipped_since: impl Fn(u64) -> Skipped,
) -> Result<Option<(u64, u64)>, SkipReason> {
    let test = facts.test;
    let snapshot = instances.start.1.filter(|_| instances.are_named);
    let snapshot = snapshot.or((test.rules_out_snapshots && !facts.sends_snapshots).then_some(0));
    let Skipped::Command(skipped) = skipped_since(snapshot.unwrap_or(0)) else { return Ok(None) };
    let snapshot = snapshot.ok_or(SkipReason::Snapshot)?;
    if instances.are_named && (test.has_service || !test.rules_out_snapshots) {
        return Ok(Some((skipped, snapshot)));
    }
    match skipped_since(instances.highest) {
        Skipped::Command(skipped) if facts.starts_fresh => Ok(Some((skipped, snapshot))),
        _ => Err(SkipReason::Restart),
    }
}

/// Finds applies that repeat an index, go back, or skip a command. Returns each fault with its event index.
pub(crate) fn check(facts: &Facts<'_>, coverage: &mut Coverage) -> Vec<(usize, Fault)> {
    let test = facts.test;
    let (commands, received) = (Commands::of(facts), received_snapshots(test));
    let records_snapshots = test.rules_out_snapshots && !facts.sends_snapshots
        || test.events.iter().any(|event| matches!(event.what, EventKind::ApplySnapshot { .. }));
    // Returns why an unrecorded apply, restart or snapshot may explain `event`.
    let explanation = |server: ServerId, instances: &Instances, event: &Event| {
        if !instances.has_started {
            Some(SkipReason::NoStart)
        } else if !instances.is_running {
            Some(SkipReason::UncertainState)
        } else if test.torn_lines.first().is_some_and(|line| *line <= event.line) {
            Some(SkipReason::TornLine)
        } else if records_snapshots {
            None
        } else if received.range((server, 0)..=(server, event.time)).next().is_some() {
            Some(SkipReason::Snapshot)
        } else {
            facts.hidden_call(0, event.time)
        }
    };
    let shows_first_starts = facts.starts_fresh && has_all_starts(test, facts.members);
    let are_named = names_instances(test);
    let mut servers: Vec<Instances> =
        (0..=ServerId::MAX).map(|_| Instances { are_named, ..Instances::default() }).collect();
    let position = |server: &ServerId| usize::from(server.number());
    let mut faults = Vec::new();
    for (event_index, event) in
        own_events(facts).filter(|(_, event)| test.end.is_none_or(|end| event.time < end))
    {
        let details = test.details_of(event_index);
        match &event.what {
            // The state machine may outlive the process.
            EventKind::Apply { server, index, .. } if are_named && details.is_replaced => {
                let instances = &mut servers[position(server)];
                instances.highest = instances.highest.max(*index);
            }
            _ if are_named && details.is_replaced => {}
            EventKind::Start(server) => {
                let instances = &mut servers[position(server)];
                instances.start(shows_first_starts);
                instances.start = (event.line, details.snapshot_index());
            }
            EventKind::Crash(server) => servers[position(server)].is_running = false,
            EventKind::ApplySnapshot { server, index } => {
                servers[position(server)].apply_snapshot(*index, event.line, test.has_service)
            }
            EventKind::Call(call) => {
                if let (Request::Snapshot { to, .. }, Some(_)) = (&call.request, call.handled()) {
                    servers[position(to)].has_received_snapshot = true;
                }
            }
            &EventKind::Apply { server, index, ref command } => {
                let instances = &mut servers[position(&server)];
                let previous = instances.previous.replace((index, event.line));
                let skipped = instances.apply(index, |indexes| commands.skipped(indexes, command));
                let skipped_since =
                    |last: u64| commands.skipped(last.saturating_add(1).min(index)..index, command);
                let first_apply = matches!(skipped, Some(Skipped::Restart))
                    .then(|| skipped_after_restart(facts, instances, skipped_since));
                instances.highest = instances.highest.max(index);
                let fault = match (skipped, previous) {
                    (Some(Skipped::Restart), _) => match first_apply {
                        Some(Ok(Some((skipped, snapshot)))) => {
                            let restart_line = instances.start.0;
                            let mistake =
                                SnapshotFault::SkippedAfterRestart { index, skipped, snapshot, restart_line };
                            Fault::Snapshot { server, mistake }
                        }
                        Some(Err(reason)) => {
                            coverage.limit(Check::Applies, reason, Some(event.line));
                            continue;
                        }
                        _ => continue,
                    },
                    (Some(Skipped::Nothing), _) | (None, None) => continue,
                    (Some(Skipped::PossibleNoOp), _) => {
                        coverage.limit(Check::Applies, SkipReason::PossibleNoOp, Some(event.line));
                        continue;
                    }
                    (Some(Skipped::Command(skipped)), _)
                        if previous.is_none_or(|(previous, _)| previous < index) =>
                    {
                        Fault::SkippedCommand { server, index, skipped }
                    }
                    (_, previous) => {
                        let (previous, earlier_line) = previous.unwrap_or_default();
                        Fault::AppliedAgain { server, index, previous, earlier_line }
                    }
                };
                match explanation(server, instances, event) {
                    Some(reason) => coverage.limit(Check::Applies, reason, Some(event.line)),
                    None => faults.push((event_index, fault)),
                }
            }
            _ => {}
        }
    }
    faults
}
