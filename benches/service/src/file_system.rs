//! Identifies a folder's file system. A journal makes a flush more expensive if the file has grown.

use std::fs;
use std::path::Path;
use std::process::Command;

/// Returns a sentence on the type of the file system, and on its journal.
pub fn describe(folder: &Path) -> String {
    let Some((kind, device)) = find_mount(folder) else {
        return "The type of the file system is unknown, and so is whether it has a journal.".into();
    };
    let place = if device.starts_with("/dev/loop") { " on a loop device" } else { "" };
    match has_ext4_journal(&device) {
        Some(true) => format!("The file system is {kind}{place}, with a journal."),
        Some(false) => format!("The file system is {kind}{place}, without a journal."),
        None => format!("The file system is {kind}{place}; whether it has a journal is unknown."),
    }
}

/// Returns the type and the device of the mount that contains `folder`. Only Linux has `findmnt`.
fn find_mount(folder: &Path) -> Option<(String, String)> {
    let options = ["--noheadings", "--raw", "--nofsroot", "--output", "FSTYPE,SOURCE", "--target"];
    let output = Command::new("findmnt").args(options).arg(folder).output().ok()?;
    let mounts = String::from_utf8(output.stdout).ok()?;
    // Of several mounts at one place, the last hides the others.
    let (kind, device) = mounts.lines().last()?.split_once(' ')?;
    Some((kind.into(), device.into()))
}

/// Returns `None` unless the kernel's ext4 driver has mounted `device`.
fn has_ext4_journal(device: &str) -> Option<bool> {
    // The kernel's name for a link such as /dev/mapper/root is that of its target.
    let device = fs::canonicalize(device).unwrap_or_else(|_| device.into());
    let task = Path::new("/sys/fs/ext4").join(device.file_name()?).join("journal_task");
    Some(fs::read_to_string(task).ok()?.trim() != "<none>")
}
