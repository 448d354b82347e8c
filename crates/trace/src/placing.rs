//! Finds the test to which the tester's notes belong. Newer pages of the tester hold ranks instead of times: the cuts and
//! crashes that they name are found in the test, and the other notes are put between them.

use super::event::{EventKind, Test};
use super::notes::{Note, Notes, Source};
use raftglass_raft::ServerId;
use std::fmt::Write as _;

impl Notes {
    /// The notes, with the times of a test; `None` if the tester has not written them about it.
    #[must_use]
    pub fn of_test(&self, test: &Test) -> Option<Vec<Note>> {
        if self.source != Source::TesterPage {
            return None;
        }
        let times = || test.events.iter().map(|event| event.time);
        let (begins, ends) = times().min().zip(times().max())?;
        let noted = || self.notes.iter().filter_map(|note| note.time);
        if !self.ranked {
            return noted().any(|(from, _)| (begins..=ends).contains(&from)).then(|| self.notes.clone());
        }
        if !self.is_named_after(test) {
            return None;
        }
        let ends = test.end.unwrap_or(ends);
        let mut known = vec![(0, begins), (noted().map(|(_, to)| to).max()?, ends)];
        let mut changes = changes(test).into_iter().peekable();
        for note in self.notes.iter().filter(|note| note.text.starts_with("partition = ")) {
            let (from, to) = note.time?;
            let (time, _) = changes.find(|(_, partition)| *partition == note.text)?;
            known.extend([(from, time), (to, changes.peek().map_or(ends, |(time, _)| *time))]);
        }
        known.sort_unstable();
        let placed = |note: &Note| Note {
            time: note.time.map(|(from, to)| (time_of(&known, from), time_of(&known, to))),
            ..note.clone()
        };
        Some(self.notes.iter().map(placed).collect())
    }

    /// Whether they begin with the name of such a test, as in “TestReElection3A (3 servers)”, and end as it did.
    fn is_named_after(&self, test: &Test) -> bool {
        let name = self.notes.first().and_then(|note| note.text.split_once(" ("));
        let Some((function, servers)) = name else { return false };
        let part = function.get(function.len().saturating_sub(2)..).unwrap_or_default();
        let failed = self.notes.iter().any(|note| note.text == "test failed");
        test.name.contains(&format!("({part})"))
            && servers == format!("{} servers)", test.members().len())
            && test.failed.is_none_or(|other| other == failed)
    }
}

/// When the tester cut servers off, stopped them and brought them back, and what it calls the state after that.
fn changes(test: &Test) -> Vec<(u64, String)> {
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
        changes.push((event.time, partition(&servers)));
    }
    changes.dedup_by(|(_, later), (_, before)| later == before);
    changes
}

/// The tester's words for servers, of which each is connected or not, and has crashed or not.
fn partition(servers: &[(ServerId, bool, bool)]) -> String {
    let those = |wanted: &dyn Fn(bool, bool) -> bool| -> Vec<String> {
        let all = servers.iter().filter(|(_, connected, crashed)| wanted(*connected, *crashed));
        all.map(|(server, ..)| (server.number() - 1).to_string()).collect()
    };
    let mut text = "partition = ".to_owned();
    // Writing to a string never fails.
    those(&|connected, crashed| !connected && !crashed).iter().for_each(|cut| _ = write!(text, "[{cut}] "));
    let (connected, crashed) =
        (those(&|connected, crashed| connected && !crashed), those(&|_, crashed| crashed));
    if !connected.is_empty() {
        let _ = write!(text, "[{}]", connected.join(" "));
    }
    if !crashed.is_empty() {
        let _ = write!(text, " / crash = [{}]", crashed.join(" "));
    }
    text
}

/// The time of a rank, by the ranks before and after it of which the time is known.
fn time_of(known: &[(u64, u64)], rank: u64) -> u64 {
    let after = known.partition_point(|(other, _)| *other < rank);
    match (known.get(after.saturating_sub(1)), known.get(after)) {
        (Some((from, time)), Some((to, end))) if rank > *from => {
            let passed = end.saturating_sub(*time).saturating_mul(rank - from) / (to - from).max(1);
            time.saturating_add(passed)
        }
        (_, Some((_, time))) | (Some((_, time)), None) => *time,
        (None, None) => rank,
    }
}
