//! Limits a follower's window by what it has acknowledged since the last probe.

/// The window after a probe, in entries.
const INITIAL_ENTRIES: u64 = 256;

/// The window after a probe, in bytes of commands.
const INITIAL_BYTES: usize = 256 * 1024;

/// A window that grows by half of what is acknowledged.
///
/// A follower refuses everything that was sent after a lost or overtaken message. So a fault wastes one window,
/// which is at most the initial one plus half of what the follower has gained since the previous fault.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct SlowStart {
    acknowledged_entries: u64,
    acknowledged_bytes: usize,
}

impl SlowStart {
    pub(super) fn acknowledge(&mut self, entries: u64, bytes: usize) {
        self.acknowledged_entries += entries;
        self.acknowledged_bytes = self.acknowledged_bytes.saturating_add(bytes);
    }

    pub(super) fn max_entries(&self) -> u64 {
        INITIAL_ENTRIES + self.acknowledged_entries / 2
    }

    pub(super) fn max_bytes(&self) -> usize {
        INITIAL_BYTES + self.acknowledged_bytes / 2
    }
}
