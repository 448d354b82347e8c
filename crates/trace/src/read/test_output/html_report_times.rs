//! Matches the HTML report of the lab's test harness (the tester's page) to a traced test, and converts the
//! times of its notes (annotations).
//!
//! Newer pages have ranks (positions in time order) instead of times. Their notes about partitions are
//! matched with the test's disconnects and crashes, and the other notes are interpolated between them.

use super::notes::{Note, Notes, Source};
use crate::model::{EventKind, Test};
use raftglass_raft::ServerId;
use std::fmt::Write as _;

impl Notes {
    /// Returns the notes with their times in microseconds on the clock of `test`, or `None` if they do not
    /// come from the test harness's HTML report about that test.
    #[must_use]
    pub fn of_test(&self, test: &Test) -> Option<Vec<Note>> {
        if self.source != Source::TesterPage {
            return None;
        }
        let times = || test.events.iter().map(|event| event.time);
        let (start, test_end) = times().min().zip(times().max())?;
        let note_times = || self.notes.iter().filter_map(|note| note.time);
        if !self.ranked {
            return note_times()
                .any(|(from, _)| (start..=test_end).contains(&from))
                .then(|| self.notes.clone());
        }
        if !self.matches_test(test) {
            return None;
        }
        let test_end = test.end.unwrap_or(test_end);
        let mut anchors = vec![(0, start), (note_times().map(|(_, to)| to).max()?, test_end)];
        let mut changes = partition_changes(test).into_iter().peekable();
        for note in self.notes.iter().filter(|note| note.text.starts_with("partition = ")) {
            let (from, to) = note.time?;
            let (time, _) = changes.find(|(_, partition)| *partition == note.text)?;
            anchors.extend([(from, time), (to, changes.peek().map_or(test_end, |(time, _)| *time))]);
        }
        anchors.sort_unstable();
        let aligned = |note: &Note| Note {
            time: note.time.map(|(from, to)| (interpolate(&anchors, from), interpolate(&anchors, to))),
            ..note.clone()
        };
        Some(self.notes.iter().map(aligned).collect())
    }

    /// Returns whether these notes (annotations of an HTML test report) are about `test`: the first one, such
    /// as "TestReElection3A (3 servers)", has its lab part and cluster size, and both agree on whether it
    /// failed.
    fn matches_test(&self, test: &Test) -> bool {
        let name = self.notes.first().and_then(|note| note.text.split_once(" ("));
        let Some((function, servers)) = name else { return false };
        let part = function.get(function.len().saturating_sub(2)..).unwrap_or_default();
        let failed = self.notes.iter().any(|note| note.text == "test failed");
        test.name.contains(&format!("({part})"))
            && servers == format!("{} servers)", test.members().len())
            && test.failed.is_none_or(|other| other == failed)
    }
}

/// Returns the time, in microseconds, of each change in connectivity or crash status, with the resulting
/// state as formatted by `format_partition`.
fn partition_changes(test: &Test) -> Vec<(u64, String)> {
    let mut servers: Vec<(ServerId, bool, bool)> =
        test.members().iter().map(|server| (server, true, false)).collect();
    let mut changes = Vec::new();
    for event in test.events.iter().filter(|event| test.end.is_none_or(|end| event.time < end)) {
        let (EventKind::Start(at)
        | EventKind::Crash(at)
        | EventKind::Connect(at)
        | EventKind::Disconnect(at)) = event.what
        else {
            continue;
        };
        for (_, connected, crashed) in servers.iter_mut().filter(|(server, ..)| *server == at) {
            match event.what {
                EventKind::Connect(_) => *connected = true,
                EventKind::Disconnect(_) => *connected = false,
                _ => *crashed = matches!(event.what, EventKind::Crash(_)),
            }
        }
        changes.push((event.time, format_partition(&servers)));
    }
    changes.dedup_by(|(_, later), (_, before)| later == before);
    changes
}

/// Formats the state of the servers, given as (ID, connected, crashed), as the test harness's HTML report
/// does. In `partition = [1] [0 3] / crash = [2]`, server 1 is disconnected, 0 and 3 are connected, and 2 has
/// crashed.
fn format_partition(servers: &[(ServerId, bool, bool)]) -> String {
    let select = |wanted: &dyn Fn(bool, bool) -> bool| -> Vec<String> {
        let all = servers.iter().filter(|(_, connected, crashed)| wanted(*connected, *crashed));
        all.map(|(server, ..)| (server.number() - 1).to_string()).collect()
    };
    let mut text = "partition = ".to_owned();
    // Writing to a string never fails.
    select(&|connected, crashed| !connected && !crashed).iter().for_each(|cut| _ = write!(text, "[{cut}] "));
    let (connected, crashed) =
        (select(&|connected, crashed| connected && !crashed), select(&|_, crashed| crashed));
    if !connected.is_empty() {
        let _ = write!(text, "[{}]", connected.join(" "));
    }
    if !crashed.is_empty() {
        let _ = write!(text, " / crash = [{}]", crashed.join(" "));
    }
    text
}

/// Converts `rank` (a position in time order) to a time, by linear interpolation between the sorted (rank,
/// time) pairs in `anchors`.
fn interpolate(anchors: &[(u64, u64)], rank: u64) -> u64 {
    let after = anchors.partition_point(|(other, _)| *other < rank);
    match (anchors.get(after.saturating_sub(1)), anchors.get(after)) {
        (Some((from, time)), Some((to, end))) if rank > *from => {
            let passed = end.saturating_sub(*time).saturating_mul(rank - from) / (to - from).max(1);
            time.saturating_add(passed)
        }
        (_, Some((_, time))) | (Some((_, time)), None) => *time,
        (None, None) => rank,
    }
}
