//! Captures a child process's standard error: its debug output, and usually the reason why it exited.

use super::parallel::lock;
use std::io::Read as _;
use std::process::ChildStderr;
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// Number of bytes shown from the end of a process's standard error.
const TAIL_BYTES: usize = 4096;
/// Number of bytes retained from the end of the output between two calls to `take_new`.
const MAX_NEW_BYTES: usize = 1 << 20;

/// The last bytes that a process wrote to standard error. A background thread keeps the pipe from filling up.
pub(super) struct StderrTail {
    shared: Arc<Shared>,
    reader: JoinHandle<()>,
}

struct Shared {
    #[cfg(unix)]
    pipe: std::fs::File,
    buffer: Mutex<Buffer>,
}

#[derive(Default)]
struct Buffer {
    bytes: Vec<u8>,
    /// Number of bytes at the start that `take_new` has already returned.
    taken: usize,
}

impl StderrTail {
    #[cfg(unix)]
    #[expect(clippy::disallowed_methods, reason = "a process blocks unless its stderr is drained")]
    pub(super) fn capture(stderr: ChildStderr) -> StderrTail {
        // This fails only for an invalid descriptor.
        let _ = rustix::io::ioctl_fionbio(&stderr, true);
        let shared =
            Arc::new(Shared { pipe: std::os::fd::OwnedFd::from(stderr).into(), buffer: Mutex::default() });
        let for_reader = Arc::clone(&shared);
        let reader = thread::spawn(move || {
            // A descendant that was not killed can keep the pipe open after the `StderrTail` is dropped.
            while Arc::strong_count(&for_reader) > 1 && for_reader.read_available() {
                super::pipes::wait_until_ready(&for_reader.pipe, rustix::event::PollFlags::IN);
            }
        });
        StderrTail { shared, reader }
    }

    #[cfg(not(unix))]
    #[expect(clippy::disallowed_methods, reason = "a process blocks unless its stderr is drained")]
    pub(super) fn capture(mut stderr: ChildStderr) -> StderrTail {
        let shared = Arc::new(Shared { buffer: Mutex::default() });
        let for_reader = Arc::clone(&shared);
        let reader = thread::spawn(move || {
            let mut chunk = [0; TAIL_BYTES];
            while let Ok(length @ 1..) = stderr.read(&mut chunk) {
                let mut buffer = lock(&for_reader.buffer);
                buffer.bytes.extend_from_slice(chunk.get(..length).unwrap_or_default());
                buffer.limit_size();
            }
        });
        StderrTail { shared, reader }
    }

    /// Returns the output since the previous call, without waiting. On Unix, that is everything that the
    /// process has written so far. Elsewhere, the latest output may be left for the next call.
    pub(super) fn take_new(&self) -> Vec<u8> {
        #[cfg(unix)]
        self.shared.read_available();
        let mut buffer = lock(&self.shared.buffer);
        let new = buffer.bytes.get(buffer.taken..).unwrap_or_default().to_vec();
        buffer.taken = buffer.bytes.len();
        buffer.keep_last(TAIL_BYTES);
        new
    }

    /// Returns the end of the output. Waits up to 100 ms for the remaining output of a process that has exited.
    #[expect(clippy::disallowed_methods, reason = "the output arrives in real time")]
    pub(super) fn text(&self) -> String {
        for _ in 0..50 {
            if self.reader.is_finished() {
                break;
            }
            thread::sleep(Duration::from_millis(2));
        }
        // On a busy machine, the reader thread may not have run yet.
        #[cfg(unix)]
        self.shared.read_available();
        let bytes = &lock(&self.shared.buffer).bytes;
        String::from_utf8_lossy(bytes.get(bytes.len().saturating_sub(TAIL_BYTES)..).unwrap_or_default())
            .into_owned()
    }
}

#[cfg(unix)]
impl Shared {
    /// Moves the contents of the pipe to the buffer. Returns whether more output can follow.
    fn read_available(&self) -> bool {
        // Read under the lock, so that no output is on its way to the buffer when `take_new` looks.
        let mut buffer = lock(&self.buffer);
        let read = (&self.pipe).take(MAX_NEW_BYTES as u64).read_to_end(&mut buffer.bytes);
        buffer.limit_size();
        read.map_or_else(
            |error| error.kind() == std::io::ErrorKind::WouldBlock,
            |length| length == MAX_NEW_BYTES,
        )
    }
}

impl Buffer {
    fn limit_size(&mut self) {
        // Allow twice the size, so that each byte is moved at most once.
        if self.bytes.len() > 2 * MAX_NEW_BYTES {
            self.keep_last(MAX_NEW_BYTES);
        }
    }

    fn keep_last(&mut self, length: usize) {
        let excess = self.bytes.len().saturating_sub(length);
        self.bytes.drain(..excess);
        self.taken = self.taken.saturating_sub(excess);
    }
}
