//! Splits a test with several Raft groups into one test per group.

use super::separate_servers::ConnectedServers;
use super::test_boundaries::line_count;
use super::unnamed_groups::{begins_twice, may_hide_groups};
use crate::file_formats::json::Json;
use crate::infer_rpcs::line_kind::records;
use crate::model::{EventKind, Skipped, Test, Unread};
use std::collections::BTreeMap;

/// Group of the lines that name none.
const DEFAULT_GROUP: &str = "0";

/// Maximum number of gaps, over all groups of a test, up to which each group gets all of the test's gaps.
const MAX_COPIED_GAPS: usize = 100_000;

/// The group of each line of a trace.
#[derive(Default)]
pub(crate) struct Groups {
    /// Group of each object outside the default group, by line number and time in microseconds.
    by_line: BTreeMap<(usize, u64), String>,
    /// Whether the latest `start` event declares that every line names its group.
    pub(crate) are_recorded: bool,
    /// Whether a server's name shows another group although its line names none. Lines of different groups
    /// then cannot be told apart.
    are_mixed: bool,
    /// Whether the calls of some test suggest several groups although no line names one.
    seem_mixed: bool,
    /// Whether a line names the default group, or a `start` event declares that groups are recorded.
    declares_default: bool,
    /// The servers that calls connect, unless the trace declares its default group.
    connected: Option<ConnectedServers>,
}

impl Groups {
    /// Records the group of `object`, which is in line number `line` and has `time`, in microseconds.
    pub(crate) fn add(&mut self, object: &Json<'_>, line: usize, time: u64) {
        self.declares_default |= records(object, "groups");
        match object.field("group").map(|field| field.value.as_str().unwrap_or(field.raw)) {
            Some(DEFAULT_GROUP) => self.declares_default = true,
            Some("null" | "") => {}
            Some(group) => _ = self.by_line.insert((line, time), group.to_owned()),
            None if self.are_recorded => {}
            None => {
                let names = ["at", "from", "to"].into_iter().filter_map(|field| object.get(field)?.as_str());
                self.are_mixed |= names.filter_map(group_in_name).any(|group| group != DEFAULT_GROUP);
            }
        }
    }

    /// Returns whether any line so far is outside the default group.
    pub(crate) fn are_several(&self) -> bool {
        self.are_mixed || !self.by_line.is_empty()
    }

    /// Looks for unnamed groups in `tests`. A finding holds for the whole trace, because a new group may have
    /// been taken for the beginning of a new test.
    pub(crate) fn detect_unnamed(&mut self, tests: &[Test]) {
        self.seem_mixed =
            !self.are_several() && tests.iter().any(|test| may_hide_groups(test) && begins_twice(test));
        self.connected = (!self.declares_default).then(|| ConnectedServers::of(tests));
    }

    /// Returns one test for each group of `test` that has a call or a hang, with the group in its name. A
    /// test that has only the default group is returned unchanged.
    ///
    /// Calls are numbered across groups, so a missing call counts as a gap in every group.
    pub(crate) fn split(&self, mut test: Test, skipped: &mut Skipped) -> Vec<Test> {
        if self.are_mixed || self.seem_mixed && may_hide_groups(&test) {
            return vec![Test { unread: Some(Unread::SeveralGroups), ..test }];
        }
        let group_of = |line, time| self.by_line.get(&(line, time)).map_or(DEFAULT_GROUP, String::as_str);
        let is_default = test.events.iter().all(|event| group_of(event.line, event.time) == DEFAULT_GROUP);
        let has_applies = test.events.iter().any(|event| matches!(event.what, EventKind::Apply { .. }));
        if is_default {
            let separate = self.connected.as_ref().and_then(|connected| connected.separate_in(&test));
            return vec![Test { unread: separate, ..test }];
        }
        if test.calls().next().is_none() && !has_applies {
            return vec![test];
        }
        if test.calls().next().is_none() {
            return vec![Test { unread: Some(Unread::SeveralGroups), ..test }];
        }
        // Steps are not assigned to groups.
        skipped.steps += test.steps.len();
        (test.steps, test.steps_end) = (Vec::new(), None);
        let (events, hangs) = (std::mem::take(&mut test.events), std::mem::take(&mut test.hangs));
        let gaps = std::mem::take(&mut test.gaps);
        let torn_lines = std::mem::take(&mut test.torn_lines);
        let of_group = |group: &str| {
            let name = format!("{} [group {group}]", test.name).trim_start().to_owned();
            Test { name, ..test.clone() }
        };
        let mut groups: BTreeMap<&str, Test> = BTreeMap::new();
        for event in events {
            let group = group_of(event.line, event.time);
            groups.entry(group).or_insert_with(|| of_group(group)).events.push(event);
        }
        for hang in hangs {
            let in_line = self.by_line.range((hang.line, 0)..=(hang.line, u64::MAX)).next();
            let group = in_line.map_or(DEFAULT_GROUP, |(_, group)| group);
            groups.entry(group).or_insert_with(|| of_group(group)).hangs.push(hang);
        }
        let is_active = |test: &Test| test.calls().next().is_some() || !test.hangs.is_empty();
        skipped.outside_tests +=
            groups.values().filter(|test| !is_active(test)).map(line_count).sum::<usize>();
        let mut tests: Vec<Test> = groups.into_values().filter(is_active).collect();
        tests.sort_by_key(|test| test.events.first().map(|event| event.line));
        let copies_all = tests.len().saturating_mul(gaps.len()) <= MAX_COPIED_GAPS;
        for test in &mut tests {
            test.gaps = if copies_all { gaps.clone() } else { adjacent_gaps(&gaps, test) };
            let next_torn = |line| torn_lines.get(torn_lines.partition_point(|torn| *torn < line)).copied();
            let lines = test.events.iter().map(|event| event.line);
            test.torn_lines = [0].into_iter().chain(lines).filter_map(next_torn).collect();
            test.torn_lines.dedup();
        }
        // The total over all tests must count each missing call once.
        tests.iter_mut().skip(1).for_each(|test| test.missing = 0);
        tests
    }
}

/// Returns the first and the last of the sorted `gaps`, and those next to a call of `test`. Other gaps lie between
/// two of these with no call in between, so they explain nothing more.
fn adjacent_gaps(gaps: &[u64], test: &Test) -> Vec<u64> {
    let times = test.calls().flat_map(|(event, call)| [call.sent, event.time]);
    let cuts = times
        .flat_map(|time| [gaps.partition_point(|gap| *gap < time), gaps.partition_point(|gap| *gap <= time)]);
    let mut positions: Vec<usize> =
        cuts.chain([0, gaps.len()]).flat_map(|cut| [cut.saturating_sub(1), cut]).collect();
    positions.sort_unstable();
    positions.dedup();
    positions.into_iter().filter_map(|position| gaps.get(position).copied()).collect()
}

/// Returns the group in a name of the lab's network, such as `2` in `server-2-1`.
fn group_in_name(name: &str) -> Option<&str> {
    let (group, server) = name.strip_prefix("server-")?.split_once('-')?;
    (group.parse::<u64>().is_ok() && server.parse::<u64>().is_ok()).then_some(group)
}
