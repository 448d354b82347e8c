//! Keeps the pipes to the programs under test within the limit of open files.

/// Open files of one run: up to seven servers with three pipes each, and the standard error of a killed process,
/// which is closed a moment later.
const FILES_PER_RUN: u64 = 7 * 4;
/// Open files apart from the runs: standard streams, spare processes, and a process that is starting.
const RESERVED_FILES: u64 = 32;

/// Returns the number of simultaneous runs that fit the limit, which can be 0.
pub(super) fn max_runs() -> usize {
    let runs = raise_limit().saturating_sub(RESERVED_FILES) / FILES_PER_RUN;
    usize::try_from(runs).unwrap_or(usize::MAX)
}

/// Raises the soft limit, which is 256 on macOS, on the first call. Returns the limit.
#[cfg(unix)]
pub(super) fn raise_limit() -> u64 {
    use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
    /// `OPEN_MAX` of macOS, which rejects a higher soft limit even if there is no hard limit.
    const WANTED: u64 = 10_240;
    static LIMIT: std::sync::LazyLock<u64> = std::sync::LazyLock::new(|| {
        let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
        let (current, wanted) = (current.unwrap_or(u64::MAX), maximum.unwrap_or(u64::MAX).min(WANTED));
        let raised = Rlimit { current: Some(wanted), maximum };
        if current < wanted && setrlimit(Resource::Nofile, raised).is_ok() { wanted } else { current }
    });
    *LIMIT
}

/// Windows has no practical limit on handles.
#[cfg(not(unix))]
pub(super) fn raise_limit() -> u64 {
    u64::MAX
}

/// Returns whether `error` says that the process has reached its limit of open files.
#[cfg_attr(not(unix), expect(unused_variables))]
pub(super) fn is_limit_reached(error: &std::io::Error) -> bool {
    #[cfg(unix)]
    return rustix::io::Errno::from_io_error(error) == Some(rustix::io::Errno::MFILE);
    #[cfg(not(unix))]
    false
}
