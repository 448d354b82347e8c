//! How much memory a log takes, and how much there is.

use raftglass_raft::{Entry, Payload};
use std::fs;
use std::path::Path;

/// What a start takes for an entry, beside its command.
const ENTRY: u64 = 120;

/// How often a start holds a command: in the log, and in the file that it reads.
const COPIES: u64 = 2;

/// How many bytes of memory a start takes for an entry.
pub(super) fn of_entry(entry: &Entry) -> u64 {
    let command = if let Payload::Command(command) = &entry.payload { command.len() as u64 } else { 0 };
    ENTRY + COPIES * command
}

/// `885 MB`
pub(super) fn shown(bytes: u64) -> String {
    format!("{} MB", bytes / 1_000_000)
}

/// How many bytes of memory this process may take: as many as the machine has, or as its control group allows. `None` where the
/// system does not say so in files, as only Linux does.
pub(super) fn available() -> Option<u64> {
    let read = |path: &Path| fs::read_to_string(path).ok();
    let machine = total(&read(Path::new("/proc/meminfo"))?)?;
    let group = read(Path::new("/proc/self/cgroup")).and_then(|groups| group(&groups).map(String::from));
    let group = Path::new("/sys/fs/cgroup").join(group.unwrap_or_default());
    // The groups around it have their limits, too.
    let limits = group.ancestors().filter_map(|group| read(&group.join("memory.max"))?.trim().parse().ok());
    limits.chain([machine]).min()
}

/// What `/proc/meminfo` says.
fn total(text: &str) -> Option<u64> {
    let kilobytes = text.lines().find_map(|line| line.strip_prefix("MemTotal:"))?.strip_suffix("kB")?;
    kilobytes.trim().parse::<u64>().ok()?.checked_mul(1024)
}

/// The process's own group, by `/proc/self/cgroup`.
fn group(text: &str) -> Option<&str> {
    text.lines().find_map(|line| line.strip_prefix("0::/"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn linux_says_how_much_there_is() {
        assert_eq!(total("MemTotal:        8000000 kB\nMemFree:          12 kB\n"), Some(8_192_000_000));
        assert_eq!(total("MemFree: 12 kB\n"), None);
        assert_eq!(group("1:cpu:/x\n0::/system.slice/kv.service\n"), Some("system.slice/kv.service"));
        if cfg!(target_os = "linux") {
            assert!(available().is_some_and(|bytes| bytes > 1 << 20));
        }
    }
}
