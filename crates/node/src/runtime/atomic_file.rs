//! Replaces small files safely.

use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::Path;

/// Durably replaces the file `name` in the directory `data`. A crash leaves the old text or the new one.
pub(crate) fn write_atomically(data: &Path, name: &str, text: &str) -> io::Result<()> {
    let new = data.join(format!("{name}.new"));
    let mut file = File::create(&new)?;
    file.write_all(text.as_bytes())?;
    file.sync_all()?;
    fs::rename(new, data.join(name))?;
    // Elsewhere a directory cannot be opened as a file.
    if cfg!(unix) { File::open(data)?.sync_all() } else { Ok(()) }
}
