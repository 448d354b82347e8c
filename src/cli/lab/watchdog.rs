//! A watchdog that kills child processes that hang, use too much memory, or would outlive the CLI.

use super::parallel::lock;
use super::process_tree::{ProcessTable, ProcessTree};
use super::{interrupt, open_files, start_error};
use std::ffi::OsString;
use std::io;
use std::process::{ChildStderr, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock};
use std::thread;
use std::time::{Duration, Instant};

/// Time allowed for a program's first response, which includes compiling or loading it.
const FIRST_RESPONSE_TIMEOUT: Duration = Duration::from_secs(15);
/// Time allowed for each response of a program under test after its first.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum resident memory of a program and its descendants, in megabytes.
const MAX_MEMORY_MB: u64 = 1024;
/// Interval at which the watchdog checks the processes.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// A child process that is killed if it exceeds a limit, or if the CLI is interrupted.
pub(super) struct WatchedProcess {
    /// The process and its descendants, or `None` once it has been reaped, because its ID may then be reused.
    tree: Mutex<Option<ProcessTree>>,
    /// Time at which the pending request was sent, in milliseconds of the watchdog's clock, or 0 if none is
    /// pending.
    pending_since: AtomicU64,
    responses: AtomicU64,
    kill_reason: OnceLock<KillReason>,
}

/// Reason for which the watchdog killed a process.
#[derive(Clone, Copy)]
pub(super) enum KillReason {
    /// The process did not respond within this many seconds.
    Slow(u64),
    /// The process used more than this many megabytes.
    Memory(u64),
}

/// The running child processes, and the start of the watchdog's clock.
struct Watchdog {
    running: Mutex<Vec<Arc<WatchedProcess>>>,
    started_at: Instant,
}

type Pipes = (Arc<WatchedProcess>, ChildStdin, ChildStdout, ChildStderr);

/// Spawns a watched process with piped standard streams. `words` is the program, followed by its arguments.
pub(super) fn spawn_watched(words: &[OsString]) -> io::Result<Pipes> {
    // Otherwise Python buffers piped output and randomizes the iteration order of sets.
    spawn_watched_with_env(words, &[("PYTHONUNBUFFERED", "1"), ("PYTHONHASHSEED", "0")])
}

/// Like [`spawn_watched`], but adds only `variables` to the environment.
pub(super) fn spawn_watched_with_env(words: &[OsString], variables: &[(&str, &str)]) -> io::Result<Pipes> {
    let mut command = command_for(words).ok_or(io::ErrorKind::InvalidInput)?;
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command.envs(variables.iter().copied());
    open_files::raise_limit();
    let watchdog = global_watchdog();
    // Hold the lock while spawning, so that no process starts while the Ctrl-C handler kills the others.
    let mut running = lock(&watchdog.running);
    if interrupt::has_occurred() {
        return Err(io::ErrorKind::Interrupted.into());
    }
    // Start the reaper first, so that it does not depend on open files being left.
    if running.is_empty() {
        update_reaper(&running);
    }
    let mut tree = ProcessTree::spawn(command).map_err(|error| start_error::explain(words, &error))?;
    let (input, output, stderr) = tree.take_streams().ok_or(io::ErrorKind::BrokenPipe)?;
    let (pending_since, responses, kill_reason) = (AtomicU64::new(0), AtomicU64::new(0), OnceLock::new());
    let watched =
        Arc::new(WatchedProcess { tree: Mutex::new(Some(tree)), pending_since, responses, kill_reason });
    running.push(Arc::clone(&watched));
    update_reaper(&running);
    Ok((watched, input, output, stderr))
}

/// Returns the command for a program and its arguments, or `None` if `words` is empty.
fn command_for(words: &[OsString]) -> Option<Command> {
    #[cfg(windows)]
    let words = super::program_lookup::with_working_python(words);
    let (program, arguments) = words.split_first()?;
    #[cfg(windows)]
    let program = super::program_lookup::resolve(program);
    let mut command = Command::new(program);
    command.args(arguments);
    // Otherwise Python writes to pipes in a legacy code page.
    #[cfg(windows)]
    command.env("PYTHONIOENCODING", "utf-8");
    Some(command)
}

#[expect(clippy::disallowed_methods, reason = "real processes are watched in real time")]
fn global_watchdog() -> &'static Watchdog {
    static WATCHDOG: OnceLock<Watchdog> = OnceLock::new();
    let mut is_new = false;
    let watchdog = WATCHDOG.get_or_init(|| {
        is_new = true;
        Watchdog { running: Mutex::default(), started_at: Instant::now() }
    });
    if is_new {
        thread::spawn(|| {
            loop {
                thread::sleep(POLL_INTERVAL);
                // Clone the list, so that new processes can start during the checks.
                let running: Vec<Arc<WatchedProcess>> = lock(&watchdog.running).clone();
                if running.is_empty() {
                    continue;
                }
                let table = ProcessTable::read();
                for watched in running {
                    let megabytes = lock(&watched.tree).as_mut().map_or(0, |tree| {
                        tree.update(&table);
                        tree.megabytes(&table)
                    });
                    watched.enforce_limits(watchdog.now(), megabytes);
                }
                update_reaper(&lock(&watchdog.running));
            }
        });
        // If the handler cannot be installed, the default one suffices for programs that exit when their
        // input closes.
        let _ = ctrlc::set_handler(|| {
            let running = lock(&watchdog.running);
            let exits = interrupt::record();
            running.iter().for_each(|watched| watched.kill_tree());
            if exits {
                std::process::exit(interrupt::EXIT_STATUS);
            }
        });
    }
    watchdog
}

impl Watchdog {
    /// Returns the milliseconds since the start, plus one, so that the result is never 0.
    fn now(&self) -> u64 {
        self.started_at.elapsed().as_millis() as u64 + 1
    }
}

impl WatchedProcess {
    /// Starts the response timeout, which runs until the returned guard is dropped.
    pub(super) fn start_request(&self) -> PendingRequest<'_> {
        self.pending_since.store(global_watchdog().now(), Ordering::Relaxed);
        PendingRequest(self)
    }

    pub(super) fn kill_reason(&self) -> Option<KillReason> {
        self.kill_reason.get().copied()
    }

    /// Returns whether an earlier request has completed.
    pub(super) fn has_responded(&self) -> bool {
        self.responses.load(Ordering::Relaxed) > 0
    }

    /// Kills the process if it has exceeded the time or memory limit. `megabytes` is its resident memory.
    fn enforce_limits(&self, now: u64, megabytes: u64) {
        let pending_since = self.pending_since.load(Ordering::Relaxed);
        let timeout = if self.has_responded() { RESPONSE_TIMEOUT } else { FIRST_RESPONSE_TIMEOUT };
        let reason = if pending_since > 0 && now.saturating_sub(pending_since) > timeout.as_millis() as u64 {
            KillReason::Slow(timeout.as_secs())
        } else if megabytes > MAX_MEMORY_MB {
            KillReason::Memory(MAX_MEMORY_MB)
        } else {
            return;
        };
        let _ = self.kill_reason.set(reason);
        self.kill_tree();
    }

    /// Waits up to a second for the process to exit, and returns its exit status as text, or else an empty
    /// string.
    #[expect(clippy::disallowed_methods, reason = "the system takes a moment to end a process")]
    pub(super) fn exit_status(&self) -> String {
        for _ in 0..200 {
            if let Some(status) = lock(&self.tree).as_mut().and_then(ProcessTree::exit_status) {
                return status.to_string();
            }
            thread::sleep(Duration::from_millis(5));
        }
        String::new()
    }

    fn kill_tree(&self) {
        if let Some(tree) = lock(&self.tree).as_mut() {
            tree.kill(self.has_responded());
        }
    }

    /// Kills the process and its descendants, and stops watching it.
    pub(super) fn kill(self: &Arc<WatchedProcess>) {
        self.kill_tree();
        // Stop watching first, because the ID can be reused after the wait.
        let mut running = lock(&global_watchdog().running);
        running.retain(|other| !Arc::ptr_eq(self, other));
        update_reaper(&running);
        drop(running);
        if let Some(tree) = lock(&self.tree).take() {
            tree.wait();
        }
    }
}

/// Guard that marks a request as pending until it is dropped.
pub(super) struct PendingRequest<'a>(&'a WatchedProcess);

impl Drop for PendingRequest<'_> {
    fn drop(&mut self) {
        self.0.pending_since.store(0, Ordering::Relaxed);
        self.0.responses.fetch_add(1, Ordering::Relaxed);
    }
}

/// Arranges that exactly these processes are killed if the CLI ends without killing them. On Windows, their
/// job objects do that.
#[cfg_attr(not(unix), expect(unused_variables))]
fn update_reaper(running: &[Arc<WatchedProcess>]) {
    #[cfg(unix)]
    super::reaper::set_groups(running.iter().flat_map(|watched| {
        lock(&watched.tree).as_ref().map(|tree| tree.groups().clone()).unwrap_or_default()
    }));
}
