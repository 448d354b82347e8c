//! Recovers the position at which a run was last written, by matching simulated disks with stored ones.

use super::disk_diff::DiskDiff;
use super::saved_run::FoundCells;
use raftglass_sim::{DiskChange, Micros, Placed, ReplayError, World};
use std::collections::VecDeque;

/// A search that simulates on from a run's last saved position, one disk change at a time, until the
/// simulated disks match the stored ones. Needed because the tab may have closed between any two storage
/// writes.
pub(super) struct RecoverySearch {
    world: World,
    /// Recorded actions after the last saved position that remain to be replayed. The run is known to have
    /// reached the last of them.
    remaining: VecDeque<Placed>,
    /// Index in the record of the next action to replay.
    next_index: usize,
    diff: DiskDiff,
    /// Disk changes since the disks matched, or `None` if they have not matched yet.
    unwritten: Option<Vec<DiskChange>>,
    /// The world right after the last recorded action.
    last_recorded: Option<World>,
}

/// The outcome of replaying a stored run in search of a state that matches its stored disks.
pub(super) enum RecordMatch {
    /// Replaying the record reproduces the stored disks.
    Matched {
        world: World,
        /// Disk changes after the match, which storage lacks.
        unwritten: Vec<DiskChange>,
    },
    /// The stored disks were never reproduced. `world` is the state after the last recorded action.
    Mismatched { world: World, found: FoundCells },
}

impl RecoverySearch {
    /// Creates a search from `world`, the run at its last saved position. `remaining` holds the later
    /// actions, the first of which has the index `next_index`, and `found` holds the stored disks.
    pub(super) fn new(
        mut world: World,
        remaining: VecDeque<Placed>,
        next_index: usize,
        found: FoundCells,
    ) -> RecoverySearch {
        world.watch_disks(true);
        let diff = DiskDiff::new(found, &world);
        let unwritten = diff.is_empty().then(Vec::new);
        RecoverySearch { world, remaining, next_index, diff, unwritten, last_recorded: None }
    }

    /// Processes at most `max_events` events and actions. Returns the outcome, or the search itself as the
    /// inner `Err` if it is unfinished.
    pub(super) fn advance(
        mut self,
        max_events: u64,
    ) -> Result<Result<RecordMatch, Box<RecoverySearch>>, ReplayError> {
        for _ in 0..max_events {
            if self.remaining.is_empty() {
                if let Some(unwritten) = self.unwritten {
                    return Ok(Ok(RecordMatch::Matched { world: self.world, unwritten }));
                }
                let last_recorded = self.last_recorded.get_or_insert_with(|| self.world.clone());
                if is_exhausted(last_recorded, &self.world) {
                    let world = self.last_recorded.unwrap_or(self.world);
                    return Ok(Ok(RecordMatch::Mismatched { world, found: self.diff.into_stored() }));
                }
            }
            self.step()?;
            self.compare_disk_changes();
        }
        Ok(Err(Box::new(self)))
    }

    /// Applies the next action if it is due, otherwise processes the next event.
    fn step(&mut self) -> Result<(), ReplayError> {
        let due = |placed: &Placed| placed.after <= self.world.events();
        if !self.remaining.front().is_some_and(due) {
            self.world.step();
            return Ok(());
        }
        self.remaining.pop_front().map_or(Ok(()), |placed| self.act(placed))
    }

    fn act(&mut self, placed: Placed) -> Result<(), ReplayError> {
        let (next_index, place) = (self.next_index, placed.place());
        if self.world.events() != place.events || !self.world.wait_until(place.at) {
            return Err(ReplayError::Misplaced { number: next_index, place });
        }
        self.world.act(placed.action).map_err(|error| ReplayError::Action { number: next_index, error })?;
        self.next_index += 1;
        Ok(())
    }

    fn compare_disk_changes(&mut self) {
        for change in self.world.take_disk_changes() {
            match &mut self.unwritten {
                Some(unwritten) => unwritten.push(change),
                None => {
                    self.diff.apply_change(change.server, &change.change);
                    self.unwritten = self.diff.is_empty().then(Vec::new);
                }
            }
        }
    }
}

/// Maximum virtual time by which the stored disks can be ahead of the header and record: the header's lag
/// plus the time between two flushes.
const MAX_LOOKAHEAD: Micros = Micros::from_millis(3_000);

/// Minimum number of events to search before giving up, for runs in which events are rare.
const MIN_LOOKAHEAD_EVENTS: u64 = 1_000;

/// Returns whether the search can give up: no events remain, or `world` is further past `last_recorded` than
/// the stored disks can be.
fn is_exhausted(last_recorded: &World, world: &World) -> bool {
    let Some(next) = world.next_event_at() else { return true };
    next.since(last_recorded.now()) > MAX_LOOKAHEAD
        && world.events() - last_recorded.events() >= MIN_LOOKAHEAD_EVENTS
}
