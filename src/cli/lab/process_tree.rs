//! A child process together with its descendants: a process group on Unix, and a job object on Windows.

#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

#[cfg(unix)]
pub(super) use unix::{MemoryUsage, ProcessTree};
#[cfg(windows)]
pub(super) use windows::{MemoryUsage, ProcessTree};

use std::process::{ChildStderr, ChildStdin, ChildStdout};

/// The standard streams of a child process.
type Streams = (ChildStdin, ChildStdout, ChildStderr);
