//! Finds the signs that a test's times do not come from one steady clock.

use crate::model::{Call, Event, EventKind, MAX_LATENESS, Test};
use std::collections::BTreeMap;

/// Returns the line and the time, in microseconds, from which a clock that was set back may have mixed up events.
///
/// Lines of different servers may be out of order, as in concatenated files. Those of one server may not, and
/// neither may the sending times of numbered calls.
pub(super) fn first_step(test: &Test) -> Option<(usize, u64)> {
    let tolerance = MAX_LATENESS + test.ambiguity.resolution.tick;
    let is_before = |time: u64, other: u64| time.saturating_add(tolerance) < other;
    let mut early: Vec<(usize, u64)> = test.ambiguity.early_line.map(|line| (line, 0)).into_iter().collect();

    let mut latest = BTreeMap::new();
    let mut numbered: BTreeMap<u64, (&Event, &Call)> = BTreeMap::new();
    for event in &test.events {
        let server = if let EventKind::Crash(server) = event.what { Some(server) } else { event.process() };
        if let Some(server) = server
            && latest.insert(server, event.time).is_some_and(|before| is_before(event.end(), before))
        {
            early.push((event.line, event.time));
        }
        if let Some(call) = event.call().filter(|call| call.parties().is_some())
            && let Some(number) = call.number
        {
            numbered.entry(number).or_insert((event, call));
        }
    }
    for ((event, call), (next_event, next)) in numbered.values().zip(numbered.values().skip(1)) {
        // Without its travel time, a call may merely have been overtaken, and then its line is the later one.
        let may_be_overtaken = call.sent == event.time && event.line + 1 != next_event.line;
        if is_before(next.sent, call.sent) && !may_be_overtaken {
            early.push((next_event.line, next.sent));
        }
    }
    let line = early.iter().map(|(line, _)| *line).min()?;
    let time = early.iter().map(|(_, time)| *time).min()?;
    // The step may be some lines before its first sign, but not before the clock first reached that time.
    let affected = test.events.iter().skip_while(|event| event.end() < time);
    let starts = affected.map(|event| event.call().map_or(event.time, |call| call.sent));
    Some((line, starts.fold(time, u64::min)))
}

/// Returns whether the lines are out of order, as they are if they come from several machines.
pub(super) fn may_have_several_clocks(test: &Test) -> bool {
    let tick = test.ambiguity.resolution.tick;
    test.events.windows(2).any(|pair| pair[1].end().saturating_add(tick) < pair[0].time)
}
