//! Process trees as process groups: that of the root process, and those that wrappers such as `timeout` and
//! `setsid` create.

use super::process_table::file_name;
use super::{ProcessTable, Streams};
use crate::cli::lab::parallel::lock;
use rustix::process::{Pid, Signal, kill_process_group};
use std::collections::BTreeSet;
use std::io;
use std::os::fd::AsRawFd as _;
use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::{Child, Command, ExitStatus};
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};

/// Held while spawning. macOS creates a pipe and marks it close-on-exec in two steps, so a process that starts in
/// between would keep it open.
static SPAWNING: Mutex<()> = Mutex::new(());
/// Whether a tree that had finished starting has been searched for other process groups.
static HAS_CHECKED_FOR_WRAPPER: AtomicBool = AtomicBool::new(false);
/// Whether any tree has had more than one process group.
static HAS_SEEN_WRAPPER: AtomicBool = AtomicBool::new(false);

/// The leader of a process group, with its descendants.
pub(in crate::cli::lab) struct ProcessTree {
    root: Child,
    /// The names of the pipes to the root process, by which descendants are recognized on Linux.
    pipes: Vec<PathBuf>,
    /// The process groups as of the last update, including that of the root process.
    groups: BTreeSet<u32>,
}

pub(super) fn spawn_in_new_group(mut command: Command) -> io::Result<Child> {
    let _spawning = lock(&SPAWNING);
    command.process_group(0).spawn()
}

impl ProcessTree {
    pub(in crate::cli::lab) fn spawn(command: Command) -> io::Result<ProcessTree> {
        let root = spawn_in_new_group(command)?;
        Ok(ProcessTree { groups: [root.id()].into(), pipes: Vec::new(), root })
    }

    pub(in crate::cli::lab) fn groups(&self) -> &BTreeSet<u32> {
        &self.groups
    }

    pub(in crate::cli::lab) fn take_streams(&mut self) -> Option<Streams> {
        let streams = (self.root.stdin.take()?, self.root.stdout.take()?, self.root.stderr.take()?);
        let descriptors = [streams.0.as_raw_fd(), streams.1.as_raw_fd(), streams.2.as_raw_fd()];
        self.pipes = descriptors.into_iter().filter_map(|pipe| file_name(std::process::id(), pipe)).collect();
        Some(streams)
    }

    /// Returns the exit status of the root process, if it has exited.
    pub(in crate::cli::lab) fn exit_status(&mut self) -> Option<ExitStatus> {
        self.root.try_wait().ok()?
    }

    /// Adds new process groups, and removes those that have ended, because their IDs can be reused.
    pub(in crate::cli::lab) fn update(&mut self, table: &ProcessTable) {
        self.groups = table.groups_of(&self.groups, &self.pipes);
        self.groups.insert(self.root.id());
        HAS_SEEN_WRAPPER.fetch_or(self.groups.len() > 1, Ordering::Relaxed);
    }

    /// Returns the resident memory of all processes, or 0 if it is unknown.
    pub(in crate::cli::lab) fn megabytes(&self, table: &ProcessTable) -> u64 {
        table.megabytes(&self.groups)
    }

    /// Kills all processes, without waiting. `has_responded` shows that any wrappers have finished starting.
    pub(in crate::cli::lab) fn kill(&mut self, has_responded: bool) {
        // Reading the table takes milliseconds, and a test kills hundreds of trees. All run the same program,
        // so one of them, and the watchdog's updates, show whether it is needed.
        if HAS_CHECKED_FOR_WRAPPER.load(Ordering::Relaxed) && !HAS_SEEN_WRAPPER.load(Ordering::Relaxed) {
            return self.kill_groups();
        }
        // A wrapper that is still starting can create its group between the first update and the signal.
        for _ in 0..if has_responded { 1 } else { 2 } {
            self.update(&ProcessTable::read());
            self.kill_groups();
        }
        HAS_CHECKED_FOR_WRAPPER.fetch_or(has_responded, Ordering::Relaxed);
    }

    fn kill_groups(&mut self) {
        for group in self.groups.iter().filter_map(|group| Pid::from_raw(i32::try_from(*group).ok()?)) {
            let _ = kill_process_group(group, Signal::KILL);
        }
        let _ = self.root.kill();
    }

    /// Waits for the root process to exit, unless it cannot be killed because it belongs to another user, as
    /// `sudo` does.
    pub(in crate::cli::lab) fn wait(mut self) {
        if !self.root.kill().is_err_and(|error| error.kind() == io::ErrorKind::PermissionDenied) {
            let _ = self.root.wait();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Read as _;
    use std::process::Stdio;

    #[test]
    fn memory_of_a_descendant_is_found() {
        // The subshell holds 20 MB once it has printed its line.
        let script = r"(x=$(head -c 20000000 /dev/zero | tr '\0' x); echo; read -r line); exit";
        let wrappers: &[&str] =
            if cfg!(target_os = "linux") { &["", "timeout 600", "setsid"] } else { &[""] };
        for wrapper in wrappers {
            let mut command = Command::new("sh");
            command.args(["-c", &format!("{wrapper} sh -c \"$0\"; exit"), script]);
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
            let mut tree = ProcessTree::spawn(command).unwrap();
            let (_input, mut output, _) = tree.take_streams().unwrap();
            output.read_exact(&mut [0]).unwrap();
            let table = ProcessTable::read();
            tree.update(&table);
            assert!(tree.megabytes(&table) >= 19, "{wrapper}");
            tree.kill(true);
            tree.wait();
        }
    }
}
