//! Process trees as process groups. A descendant that creates its own group or session leaves the tree.

use super::Streams;
use crate::cli::lab::watchdog::lock;
use rustix::process::{Pid, Signal, kill_process_group};
use std::collections::{BTreeMap, BTreeSet};
use std::os::unix::process::CommandExt as _;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::Mutex;
use std::{fs, io};

/// Held while spawning. macOS creates a pipe and marks it close-on-exec in two steps, so a process that starts in
/// between would keep it open.
static SPAWNING: Mutex<()> = Mutex::new(());

/// The leader of a process group.
pub(in crate::cli::lab) struct ProcessTree(Child);

impl ProcessTree {
    pub(in crate::cli::lab) fn spawn(mut command: Command) -> io::Result<ProcessTree> {
        let _spawning = lock(&SPAWNING);
        command.process_group(0).spawn().map(ProcessTree)
    }

    /// Returns the ID of the root process, which is also that of the group.
    pub(in crate::cli::lab) fn id(&self) -> u32 {
        self.0.id()
    }

    pub(in crate::cli::lab) fn take_streams(&mut self) -> Option<Streams> {
        Some((self.0.stdin.take()?, self.0.stdout.take()?, self.0.stderr.take()?))
    }

    /// Returns the exit status of the root process, if it has exited.
    pub(in crate::cli::lab) fn exit_status(&mut self) -> Option<ExitStatus> {
        self.0.try_wait().ok()?
    }

    /// Kills all processes, without waiting.
    pub(in crate::cli::lab) fn kill(&mut self) {
        if let Some(group) = i32::try_from(self.id()).ok().and_then(Pid::from_raw) {
            let _ = kill_process_group(group, Signal::KILL);
        }
        let _ = self.0.kill();
    }

    /// Waits for the root process to exit.
    pub(in crate::cli::lab) fn wait(mut self) {
        let _ = self.0.wait();
    }
}

/// Resident memory in kilobytes, by process group.
pub(in crate::cli::lab) struct MemoryUsage(BTreeMap<u32, u64>);

impl MemoryUsage {
    /// Measures the trees with these IDs.
    pub(in crate::cli::lab) fn measure(ids: &BTreeSet<u32>) -> MemoryUsage {
        let processes = if cfg!(target_os = "linux") { read_proc(ids) } else { run_ps() };
        let mut groups = BTreeMap::new();
        for (group, kilobytes) in processes.unwrap_or_default() {
            *groups.entry(group).or_default() += kilobytes;
        }
        MemoryUsage(groups)
    }

    /// Returns the resident memory of all processes of `tree`, or 0 if it is unknown.
    pub(in crate::cli::lab) fn megabytes(&self, tree: &ProcessTree) -> u64 {
        self.0.get(&tree.id()).map_or(0, |kilobytes| kilobytes >> 10)
    }
}

/// Returns the group and the resident kilobytes of each process in `groups`.
fn read_proc(groups: &BTreeSet<u32>) -> io::Result<Vec<(u32, u64)>> {
    let read = |pid: u32| {
        // The fields after the name in parentheses are the state, the parent and the group.
        let stat = fs::read(format!("/proc/{pid}/stat")).ok()?;
        let stat = String::from_utf8_lossy(&stat);
        let group = stat.rsplit_once(')')?.1.split_whitespace().nth(2)?.parse().ok();
        let group = group.filter(|group| groups.contains(group))?;
        let status = fs::read(format!("/proc/{pid}/status")).ok()?;
        let status = String::from_utf8_lossy(&status);
        let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
        Some((group, line.trim().trim_end_matches("kB").trim().parse().ok()?))
    };
    let entries = fs::read_dir("/proc")?.flatten();
    Ok(entries.filter_map(|entry| read(entry.file_name().to_str()?.parse().ok()?)).collect())
}

/// Returns the group and the resident kilobytes of every process, on systems without `/proc`.
fn run_ps() -> io::Result<Vec<(u32, u64)>> {
    let mut command = Command::new("/bin/ps");
    command.args(["-A", "-o", "pgid=", "-o", "rss="]);
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null());
    let output = ProcessTree::spawn(command)?.0.wait_with_output()?;
    let parse = |line: &str| {
        let mut fields = line.split_whitespace();
        Some((fields.next()?.parse().ok()?, fields.next()?.parse().ok()?))
    };
    Ok(String::from_utf8_lossy(&output.stdout).lines().filter_map(parse).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Read as _;

    #[test]
    fn memory_of_a_descendant_is_found() {
        // The subshell holds 20 MB once it has printed its line.
        let script = r"(x=$(head -c 20000000 /dev/zero | tr '\0' x); echo; read -r line); exit";
        let mut command = Command::new("sh");
        command.args(["-c", script]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut tree = ProcessTree::spawn(command).unwrap();
        let (_input, mut output, _) = tree.take_streams().unwrap();
        output.read_exact(&mut [0]).unwrap();
        assert!(MemoryUsage::measure(&[tree.id()].into()).megabytes(&tree) >= 19);
        // Linux does not need `ps`, and small images lack it.
        if let Ok(processes) = run_ps() {
            assert!(processes.iter().any(|&(group, kilobytes)| group == tree.id() && kilobytes >= 19_000));
        }
        tree.kill();
        tree.wait();
    }
}
