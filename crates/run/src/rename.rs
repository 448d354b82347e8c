//! Gives a stored run another name, without needing space for a second copy of its disks.

use super::branch_switch_header::RedoHeader;
use super::catalog::{RunId, contents, delete};
use raftglass_node::store::{Storage, StorageError};

/// Moves all keys of the run `from` to the unused name `to`.
///
/// The new run first gets everything but the disks, and the header of a branch switch, with which it opens from
/// its record alone. Wherever the move is interrupted, one of the two names therefore has the whole run.
///
/// # Errors
/// Returns the storage's error if the record and the branches do not fit a second time. The storage is unchanged.
pub fn rename(storage: &mut impl Storage, from: &RunId, to: &RunId) -> Result<(), StorageError> {
    let (contents, header) = (contents(storage, from), storage.get(&from.header_key()));
    let is_cell = |key: &str| key.starts_with('S');
    let mut others = contents.iter().filter(|(key, _)| !is_cell(key) && key != "header");
    let copied = others.try_for_each(|(key, value)| storage.set(&to.note_key(key), &value.as_str().into()));
    let redo = header.as_deref().map(RedoHeader::for_stored_record);
    if let Err(error) =
        copied.and_then(|()| redo.map_or(Ok(()), |redo| storage.set(&to.header_key(), &redo.into())))
    {
        return delete(storage, to).and(Err(error));
    }
    storage.remove(&from.header_key())?;
    delete(storage, from)?;
    let mut cells = contents.iter().filter(|(key, _)| is_cell(key));
    let moved = cells.try_for_each(|(key, value)| storage.set(&to.note_key(key), &value.as_str().into()));
    if let (Ok(()), Some(header)) = (moved, header) {
        // If this or a cell does not fit, opening the run writes the rest.
        let _ = storage.set(&to.header_key(), &header);
    }
    Ok(())
}
