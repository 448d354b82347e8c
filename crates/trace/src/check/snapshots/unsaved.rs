//! Checks that the saved snapshot and the saved log together hold everything that a server has applied.
//!
//! This needs no layout of the saved values: the hash gives the snapshot's last index, and the lengths of all lists
//! bound the number of entries after it.

use crate::check::persistence::disks::{Disk, Disks};
use crate::model::{EventKind, Fault, SnapshotFault, Test};

/// Time for which a disk may be incomplete between two saves that belong together, in microseconds.
const MAX_SAVE_DELAY: u64 = 100_000;

/// The contents of a disk.
#[derive(Clone, Copy)]
struct Contents {
    snapshot: u64,
    entries: u64,
    line: usize,
}

/// An index that the disk must hold, with the number of the line that shows it.
type Needed = (u64, usize);

/// The time since which a disk is incomplete.
struct Shortfall {
    event_index: usize,
    mistake: SnapshotFault,
    /// Whether another save has left the disk incomplete. The first one may be half of a pair.
    is_repeated: bool,
}

/// Finds saves that drop or outdate the snapshot of a trimmed log, and applied snapshots that are never saved.
/// Returns the first fault of each server, with its event index.
///
/// Some programs save the log and the snapshot in two steps. The first is a fault only if a restart follows it.
pub(crate) fn check(test: &Test, disks: &Disks<'_>) -> Vec<(usize, Fault)> {
    let disks_to_check = disks.all.iter().filter(|_| !test.rules_out_snapshots);
    let faults = disks_to_check.filter_map(|disk| {
        let Shortfall { event_index, mistake, .. } = lasting_shortfall(test, disks, disk)?;
        Some((event_index, Fault::Snapshot { server: disk.server, mistake }))
    });
    faults.collect()
}

fn lasting_shortfall(test: &Test, disks: &Disks<'_>, disk: &Disk<'_>) -> Option<Shortfall> {
    let mut contents: Option<Contents> = None;
    // An applied command is needed only from the next save on, because a leader need not wait for its own disk.
    let (mut needed, mut applied) = (Needed::default(), Needed::default());
    let mut shortfall: Option<Shortfall> = None;
    let has_lasted = |shortfall: &Shortfall, until: u64, is_restored: bool| {
        let since = test.events[shortfall.event_index].time;
        (is_restored || until.saturating_sub(since) >= MAX_SAVE_DELAY) && !disks.has_torn_line(0, until)
    };
    let mut last_time = 0;
    for (event_index, event) in test.events.iter().enumerate() {
        let details = test.details_of(event_index);
        if details.is_replaced || test.end.is_some_and(|end| event.time >= end) {
            continue;
        }
        let is_up = disk.is_up(event.time, event.time);
        last_time = if is_up { event.time.max(last_time) } else { last_time };
        let saved = || {
            let entries = test.saved_state(event_index).ok()?.max_entries();
            Some(Contents { snapshot: details.snapshot_index()?, entries, line: event.line })
        };
        match event.what {
            EventKind::Start(server) if server == disk.server => {
                contents = saved();
                // The crashed process may have completed the disk.
                let is_restored =
                    contents.is_some_and(|it| it.snapshot.saturating_add(it.entries) < needed.0);
                let is_save = |it: &Shortfall| test.events[it.event_index].what == EventKind::Save(server);
                match shortfall.take() {
                    Some(it) if is_restored && is_save(&it) && has_lasted(&it, event.time, true) => {
                        return Some(it);
                    }
                    _ => {
                        (needed, applied) =
                            ((contents.map_or(0, |it| it.snapshot), event.line), Needed::default())
                    }
                }
                continue;
            }
            EventKind::Save(server) if server == disk.server && is_up => {
                contents = saved();
                needed = [applied, (contents.map_or(0, |it| it.snapshot), event.line)]
                    .into_iter()
                    .fold(needed, higher);
            }
            EventKind::Apply { server, index, .. } if server == disk.server && details.instance.is_some() => {
                applied = higher(applied, (index, event.line));
                continue;
            }
            // A service may refuse a snapshot.
            EventKind::ApplySnapshot { server, index }
                if server == disk.server && is_up && !test.has_service =>
            {
                needed = higher(needed, (index, event.line));
            }
            _ => continue,
        }
        let incomplete = contents.filter(|it| it.snapshot.saturating_add(it.entries) < needed.0);
        let Some(Contents { snapshot, entries, line: disk_line }) = incomplete else {
            shortfall = None;
            continue;
        };
        match shortfall.take() {
            Some(it) if has_lasted(&it, event.time, false) && it.is_repeated => return Some(it),
            Some(it) => shortfall = Some(Shortfall { is_repeated: true, ..it }),
            None => {
                let (needed, needed_line) = needed;
                let mistake = SnapshotFault::Unsaved { snapshot, entries, disk_line, needed, needed_line };
                shortfall = Some(Shortfall { event_index, mistake, is_repeated: false });
            }
        }
    }
    shortfall.filter(|it| has_lasted(it, last_time, false))
}

/// Returns the higher index, or the first of two equal ones.
fn higher(first: Needed, second: Needed) -> Needed {
    if second.0 > first.0 { second } else { first }
}
