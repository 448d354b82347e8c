//! Checks of snapshots (§7), as far as their hashes and indexes prove something.

pub(crate) mod not_installed;
pub(crate) mod old_snapshots;
pub(crate) mod unsaved;
pub(crate) mod wrong_bytes;
