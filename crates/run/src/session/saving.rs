//! Writes a session to storage, stops when there is no space, and resumes once there is.

use super::{MemoryOnlyReason, Session};
use crate::budget::{Budget, Grant, stored_size};
use crate::mirror::{Mirror, Rewritten};
use raftglass_node::store::{Storage, StorageError};
use raftglass_sim::World;

const FULL: MemoryOnlyReason = MemoryOnlyReason::Refused(StorageError::Full);

impl<S: Storage> Session<S> {
    /// Makes the session stop saving when only about `characters` of the storage are free, so that other data
    /// still fits. A small run may use half of them. Call it before the first flush.
    ///
    /// A session that has stopped keeps its [name](Session::run) and its permit, still saves its inactive
    /// branches, and can [resume saving](Session::resume_saving).
    pub fn set_headroom(&mut self, characters: usize) {
        let is_stored = self.mirror.as_ref().is_ok_and(Mirror::is_stored);
        let stored = if is_stored { stored_size(&self.world, self.text.len()) } else { 0 };
        self.budget = Budget::new(characters, stored);
    }

    /// Lets a new run take the `characters` of the run that it replaces, even if they are in the headroom. Call
    /// it after [`Session::set_headroom`].
    #[doc(hidden)]
    pub fn reuse_space(&mut self, characters: usize) {
        self.budget.allow(characters);
    }

    /// Writes pending changes to storage, if there are any. Call it once per frame, after advancing time and
    /// before drawing.
    ///
    /// If storage is full, or another tab has taken over the run, the session continues in memory; see
    /// [`Session::persistence`]. Storage keeps the last state that was written.
    ///
    /// If keys of the run were removed from storage, its record is written again, and the loss of a disk is recorded
    /// as actions. If all were removed, the session continues in memory.
    pub fn flush(&mut self) {
        self.write(false);
    }

    /// Writes pending changes to storage, and unlike [`Session::flush`] also the current position if only
    /// time has advanced. Call it when playback stops or the page is about to close.
    pub fn save(&mut self) {
        self.write(true);
    }

    /// Saves a run that has stopped at its [headroom](Session::set_headroom), if there is enough space by now,
    /// or one that was [erased](MemoryOnlyReason::Erased). Has no effect while the session shows the past.
    pub fn resume_saving(&mut self) {
        if !self.past && self.suspended.take().is_some() {
            self.record_edits_of_stopped_servers();
            self.world.watch_disks(true);
            self.rewrite(None);
        }
    }

    fn write(&mut self, force_header: bool) {
        if force_header {
            self.check_keys();
        } else {
            self.check_keys_if_due();
        }
        if self.past {
            return;
        }
        if self.suspended.is_some() {
            // `resume_saving` compares the disks instead.
            self.world.take_disk_changes();
        } else if let Err(reason) = self.try_write(force_header) {
            self.stop_saving(reason);
        }
    }

    fn try_write(&mut self, force_header: bool) -> Result<(), MemoryOnlyReason> {
        let Ok(mirror) = &mut self.mirror else { return Ok(()) };
        if !self.permit.holds() {
            return Err(MemoryOnlyReason::TakenOver);
        }
        let changed = mirror.collect_changes(&mut self.world);
        let grant = match changed {
            true => self.budget.request(mirror.storage_mut(), &self.world, self.text.len()),
            false => Grant::Granted,
        };
        if grant != Grant::Denied {
            mirror.write(&self.world).map_err(MemoryOnlyReason::Refused)?;
            mirror.write_header(&self.world, changed || force_header).map_err(MemoryOnlyReason::Refused)?;
        }
        if grant == Grant::Granted { Ok(()) } else { Err(FULL) }
    }

    /// Replaces the stored run with the session's world. `before` is the state in storage, if it is known.
    /// Returns the counts of rewritten keys, or `None` if the run is not saved.
    pub(crate) fn rewrite(&mut self, before: Option<&World>) -> Option<Rewritten> {
        self.check_keys();
        // The switch compares the disks instead.
        self.world.take_disk_changes();
        let mirror = self.mirror.as_mut().ok().filter(|_| self.suspended.is_none())?;
        // The branch that is replaced has to fit into the headroom afterwards, so it is measured again.
        self.budget.expire();
        let result = if !self.permit.holds() {
            Err(MemoryOnlyReason::TakenOver)
        } else if self.budget.request(mirror.storage_mut(), &self.world, self.text.len()) == Grant::Granted {
            mirror.switch(before, &self.world).map_err(MemoryOnlyReason::Refused)
        } else {
            Err(FULL)
        };
        result.map_err(|reason| self.stop_saving(reason)).ok()
    }

    pub(super) fn stop_saving(&mut self, reason: MemoryOnlyReason) {
        if matches!(reason, MemoryOnlyReason::Refused(_))
            && self.mirror.as_mut().is_ok_and(Mirror::discard_if_headerless)
        {
            self.budget.clear();
        }
        self.world.watch_disks(false);
        let can_resume = reason == MemoryOnlyReason::Erased || reason == FULL && self.budget.has_headroom();
        match &mut self.mirror {
            Ok(mirror) if can_resume => {
                // `resume_saving` reads how much of the record is stored.
                mirror.forget_record();
                self.suspended = Some(reason);
            }
            _ => self.mirror = Err(reason),
        }
    }
}
