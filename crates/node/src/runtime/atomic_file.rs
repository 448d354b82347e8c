//! Replaces small files safely.

use crate::store::{create_private_file, temp_name_of};
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::Path;

/// Durably replaces the file `name` in the directory `data`. A crash leaves the old text or the new one.
pub(crate) fn write_atomically(data: &Path, name: &str, text: &str) -> io::Result<()> {
    let new = data.join(temp_name_of(name));
    let mut file = create_private_file(&new)?;
    file.write_all(text.as_bytes())?;
    file.sync_all()?;
    fs::rename(new, data.join(name))?;
    // Elsewhere a directory cannot be opened as a file.
    if cfg!(unix) { File::open(data)?.sync_all() } else { Ok(()) }
}
