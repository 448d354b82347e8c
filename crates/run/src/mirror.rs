//! Writes a run to storage in an order that is safe to interrupt between any two `set` calls.

mod branches;
mod edits;
mod missing_keys;
mod switch;

pub use switch::Rewritten;

use super::catalog::{RunId, delete};
use super::header::Header;
use super::record_blocks::RecordBlocks;
use super::saved_run::{FoundCells, read_cells};
use raftglass_node::store::{Change, Storage, StorageError};
use raftglass_sim::{DiskChange, Micros, Place, World};

/// The copy of a run in storage, updated incrementally.
///
/// Each flush writes the new lines of the record, then the disk changes in chronological order, then the
/// header. Wherever it is interrupted, replaying the record from the header's position reaches the stored
/// disks, and the stored disks are a consistent snapshot of the run.
#[derive(Debug)]
pub struct Mirror<S> {
    storage: S,
    run: RunId,
    record: RecordBlocks,
    /// The disks as this mirror last wrote or read them. Any difference in storage is somebody else's edit.
    written: FoundCells,
    /// Disk changes not yet written to storage. They precede those still queued in the world.
    unwritten: Vec<DiskChange>,
    /// Run position and action count in the last header written, or `None` before the first write.
    header: Option<HeaderPosition>,
    /// Number of flushes since the last header write in which only time advanced.
    idle_flushes: u32,
    /// Whether the inactive branches, if any, are in storage as they were last saved.
    has_branches: bool,
    /// Whether all stored inactive branches are also in memory.
    branches_loaded: bool,
    /// Whether a check has found no key for the inactive branches.
    lacks_branches_key: bool,
    /// Number of keys in the whole storage when none of the run's was missing.
    key_count: usize,
    /// Virtual time of the last call to [`Mirror::is_check_due`].
    checked_at: Micros,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct HeaderPosition {
    place: Place,
    actions: usize,
}

impl<S: Storage> Mirror<S> {
    /// Virtual time after which the header is rewritten even if only time has advanced.
    pub const MAX_HEADER_LAG: Micros = Micros::from_millis(1_000);
    /// Number of flushes after which the header is rewritten even if only time has advanced.
    const MAX_IDLE_FLUSHES: u32 = 16;

    /// Creates a mirror. `record` describes the actions already stored, and `unwritten` lists the disk changes
    /// that storage lacks.
    pub(super) fn new(storage: S, run: RunId, record: RecordBlocks, unwritten: Vec<DiskChange>) -> Mirror<S> {
        Mirror {
            written: read_cells(&storage, &run),
            storage,
            run,
            record,
            unwritten,
            header: None,
            idle_flushes: 0,
            has_branches: true,
            branches_loaded: false,
            lacks_branches_key: false,
            key_count: 0,
            checked_at: Micros::ZERO,
        }
    }

    pub(super) fn run(&self) -> &RunId {
        &self.run
    }

    pub(super) fn storage_mut(&mut self) -> &mut S {
        &mut self.storage
    }

    /// Returns whether storage has a header for the run, without which it cannot be opened.
    pub(super) fn is_stored(&self) -> bool {
        self.storage.has_stored_key(&self.run.header_key())
    }

    /// Takes the disk changes that are queued in `world`. Returns whether storage lacks more than the current
    /// time.
    pub(super) fn collect_changes(&mut self, world: &mut World) -> bool {
        self.unwritten.extend(world.take_disk_changes());
        self.header.is_none()
            || !self.unwritten.is_empty()
            || world.record().actions().len() > self.record.actions()
    }

    /// Deletes the run if its header was never written, since it could not be opened and would waste space.
    /// Returns whether it did so.
    pub(super) fn discard_if_headerless(&mut self) -> bool {
        // Keys that cannot be removed appear in the list of runs, where the user can delete them.
        let is_discarded = !self.is_stored() && delete(&mut self.storage, &self.run).is_ok();
        if is_discarded {
            self.forget_disks();
        }
        is_discarded
    }

    /// Writes the new actions, then the collected disk changes.
    pub(super) fn write(&mut self, world: &World) -> Result<(), StorageError> {
        for (key, block) in self.record.append(&self.run, world.record().actions()) {
            self.storage.set(&key, &block)?;
        }
        self.write_cells()
    }

    fn write_cells(&mut self) -> Result<(), StorageError> {
        for DiskChange { server, change } in std::mem::take(&mut self.unwritten) {
            match change {
                Change::Set { key, value } => {
                    self.storage.set(&self.run.cell_key(server, &key), &value)?;
                    self.written.insert((server, key.to_string()), value.to_string());
                }
                Change::Remove { key } => {
                    self.storage.remove(&self.run.cell_key(server, &key))?;
                    self.written.remove(&(server, key.to_string()));
                }
            }
        }
        Ok(())
    }

    /// Writes the run's header if it is out of date: immediately if `changed` is set, otherwise after
    /// `MAX_IDLE_FLUSHES` calls or `MAX_HEADER_LAG` of virtual time.
    pub(super) fn write_header(&mut self, world: &World, changed: bool) -> Result<(), StorageError> {
        let now = HeaderPosition { place: Place::of(world), actions: world.record().actions().len() };
        if self.header == Some(now) {
            return Ok(());
        }
        self.idle_flushes += 1;
        let lag = self.header.map_or(Micros(u64::MAX), |header| now.place.at.since(header.place.at));
        if changed || self.idle_flushes >= Self::MAX_IDLE_FLUSHES || lag >= Self::MAX_HEADER_LAG {
            self.storage.set(&self.run.header_key(), &Header::of(world).to_string().into())?;
            self.header = Some(now);
            self.idle_flushes = 0;
            self.note_key_count();
        }
        Ok(())
    }
}
