//! Stops a run from growing before it takes the space that other data needs.
//!
//! Browsers do not report their free space, so a test write measures it. The measurement includes other runs,
//! other tabs and other applications of the same origin.

use super::reserve;
use raftglass_node::store::Storage;
use raftglass_sim::World;

/// The key of the test write, which is removed at once.
pub const SPACE_PROBE_KEY: &str = "raftglass/probe-space";
/// Number of characters by which a run may grow between two test writes.
const STEP: usize = 50_000;
/// Size in characters up to which a run may use half of the headroom. Lessons are still saved after a long run
/// has stopped.
const SMALL_RUN: usize = 50_000;
/// Approximate length of a storage key.
const KEY_LENGTH: usize = 50;

/// The space that a run may take in storage.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Budget {
    /// Number of characters to leave free, or 0 if the run may fill the storage.
    headroom: usize,
    /// Size of the run in storage.
    stored: usize,
    /// Size up to which the run may grow without a test write, or 0 if the next write needs one.
    limit: usize,
}

/// The answer to a request for space.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Grant {
    Granted,
    /// The write may use a little of the headroom, so that the run stops with everything saved.
    LastWrite,
    Denied,
}

impl Budget {
    /// Creates the budget of a run that already takes `stored` characters.
    pub(super) fn new(headroom: usize, stored: usize) -> Budget {
        Budget { headroom, stored, limit: 0 }
    }

    pub(super) fn has_headroom(&self) -> bool {
        self.headroom > 0
    }

    /// Makes the next request measure the free space again.
    pub(super) fn expire(&mut self) {
        self.limit = 0;
    }

    /// Lets the run grow to `size` without a test write.
    pub(super) fn allow(&mut self, size: usize) {
        self.limit = size;
    }

    /// Records that no part of the run is in storage.
    pub(super) fn clear(&mut self) {
        *self = Budget::new(self.headroom, 0);
    }

    /// Requests the space for storing `world`, whose record has `record_length` characters.
    pub(super) fn request(
        &mut self,
        storage: &mut impl Storage,
        world: &World,
        record_length: usize,
    ) -> Grant {
        if !self.has_headroom() {
            return Grant::Granted;
        }
        let size = stored_size(world, record_length);
        if size > self.limit {
            let headroom = if size <= SMALL_RUN { self.headroom / 2 } else { self.headroom };
            if !has_free_space(storage, (size + STEP + headroom).saturating_sub(self.stored)) {
                if self.limit == 0 || size > self.stored + STEP {
                    return Grant::Denied;
                }
                self.stored = size;
                return Grant::LastWrite;
            }
            self.limit = size + STEP;
        }
        self.stored = size;
        Grant::Granted
    }
}

/// Estimates the number of characters that a run takes in storage, without its inactive branches.
pub(super) fn stored_size(world: &World, record_length: usize) -> usize {
    let cells = world.servers().flat_map(|server| server.disk().cells().iter());
    record_length + cells.map(|(_, value)| KEY_LENGTH + value.len()).sum::<usize>()
}

fn has_free_space(storage: &mut impl Storage, characters: usize) -> bool {
    let filler = ".".repeat(characters).into();
    loop {
        if storage.set(SPACE_PROBE_KEY, &filler).is_ok() {
            return storage.remove(SPACE_PROBE_KEY).is_ok();
        }
        if !reserve::remove_filler(storage) {
            return false;
        }
    }
}
