//! Records what the programs receive, save and apply, so that the history of any command can be told afterwards.

use super::contains_command;
use crate::model::milestone::{Milestone, MilestoneKind};
use crate::model::servers::Applied;
use raftglass_raft::{ServerId, Term};
use raftglass_sim::Micros;
use std::collections::BTreeMap;

/// Number of unchanged bytes that are kept on each side of a change to a saved value. The saves of longer commands
/// are not told.
const CONTEXT_BYTES: usize = 32;
/// Maximum size of all changes, and of all requests, in bytes. Beyond it, no saves or no receipts are told.
const MAX_BYTES: usize = 16 << 20;

#[derive(Default)]
pub(super) struct Journal {
    entries: Vec<(Micros, ServerId, Term, Entry)>,
    changed_bytes: usize,
    received_bytes: usize,
}

pub(super) enum Entry {
    Proposed(String),
    /// The text of a request.
    Received(String),
    /// The parts of a server's disk that one answer has replaced, and their replacements.
    Saved(Change),
    Applied(Applied),
    Elected,
}

/// The changed parts of saved values. Many programs save their whole log each time.
#[derive(Default)]
pub(super) struct Change {
    old: String,
    new: String,
}

impl Change {
    /// Adds the change of one value.
    pub(super) fn add(&mut self, old: &str, new: &str) {
        let [old_chunks, new_chunks] =
            [old, new].map(|value| value.as_bytes().as_chunks::<CONTEXT_BYTES>().0);
        let pairs = old_chunks.iter().zip(new_chunks);
        let head = pairs.take_while(|(old, new)| old == new).count().saturating_sub(1) * CONTEXT_BYTES;
        let [old, new] = [old, new].map(|value| &value.as_bytes()[head..]);
        let pairs = old.rchunks_exact(CONTEXT_BYTES).zip(new.rchunks_exact(CONTEXT_BYTES));
        let tail = pairs.take_while(|(old, new)| old == new).count().saturating_sub(1) * CONTEXT_BYTES;
        for (part, value) in [(&mut self.old, old), (&mut self.new, new)] {
            part.extend([&*String::from_utf8_lossy(&value[..value.len() - tail]), "\n"]);
        }
    }

    /// Returns by how much the number of copies of `command` grows. The context is on both sides, and cancels out.
    fn added_copies(&self, command: &str) -> isize {
        let copies = |text| super::occurrences(text, command).count().cast_signed();
        copies(&self.new) - copies(&self.old)
    }
}

impl Journal {
    pub(super) fn add(&mut self, time: Micros, server: ServerId, term: Term, entry: Entry) {
        let (total, bytes) = match &entry {
            Entry::Saved(Change { old, new }) => (&mut self.changed_bytes, old.len() + new.len()),
            Entry::Received(request) => (&mut self.received_bytes, request.len()),
            _ => (&mut 0, 0),
        };
        *total = total.saturating_add(bytes);
        if *total <= MAX_BYTES {
            self.entries.push((time, server, term, entry));
        }
    }

    pub(super) fn history(&self, command: &str) -> Vec<Milestone> {
        let knows_saves = self.changed_bytes <= MAX_BYTES && command.len() < CONTEXT_BYTES;
        let mut copies: BTreeMap<ServerId, isize> = BTreeMap::new();
        let milestone = |&(time, server, term, ref entry): &(Micros, ServerId, Term, Entry)| {
            let kind = match entry {
                Entry::Proposed(proposed) if proposed == command => MilestoneKind::Proposed,
                Entry::Received(request)
                    if self.received_bytes <= MAX_BYTES && contains_command(request, command) =>
                {
                    MilestoneKind::Received
                }
                Entry::Saved(change) if knows_saves => {
                    let copies = copies.entry(server).or_default();
                    let had = *copies > 0;
                    *copies += change.added_copies(command);
                    match (had, *copies > 0) {
                        (false, true) => MilestoneKind::Saved,
                        (true, false) => MilestoneKind::Removed,
                        _ => return None,
                    }
                }
                Entry::Applied(applied) if applied.command.as_deref() == Some(command.as_bytes()) => {
                    MilestoneKind::Applied(applied.index)
                }
                Entry::Elected => MilestoneKind::Elected,
                _ => return None,
            };
            Some(Milestone { time, server, term, kind })
        };
        self.entries.iter().filter_map(milestone).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_shows_which_commands_a_whole_log_gains_and_loses() {
        let log =
            |commands: &[u32]| format!("{:?}", Vec::from_iter(commands.iter().map(|n| format!("c{n}"))));
        let all = Vec::from_iter(1..=120);
        for position in 0..all.len() {
            let mut changed = all.clone();
            changed[position] = 1000;
            let mut change = Change::default();
            change.add(&log(&all), &log(&changed));
            assert!(change.old.len() <= 5 * CONTEXT_BYTES);
            for number in all.iter().chain([&1000]) {
                let expected = isize::from(*number == 1000) - isize::from(*number == all[position]);
                assert_eq!(change.added_copies(&format!("c{number}")), expected, "c{number} at {position}");
            }
        }
    }
}
