//! Captures the end of a child process's standard error, which usually explains why it exited.

use std::io::Read as _;
use std::process::ChildStderr;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::Duration;

/// Number of bytes retained from the end of a process's standard error.
const TAIL_BYTES: usize = 4096;

/// The last bytes that a process wrote to standard error, collected by a background thread.
pub(super) struct StderrTail {
    buffer: Arc<Mutex<Vec<u8>>>,
    reader: JoinHandle<()>,
}

impl StderrTail {
    #[expect(clippy::disallowed_methods, reason = "a process blocks unless its stderr is drained")]
    pub(super) fn capture(mut stderr: ChildStderr) -> StderrTail {
        let buffer = Arc::new(Mutex::new(Vec::new()));
        let shared = Arc::clone(&buffer);
        let reader = thread::spawn(move || {
            let mut chunk = [0; TAIL_BYTES];
            while let Ok(length @ 1..) = stderr.read(&mut chunk) {
                let mut shared = shared.lock().unwrap_or_else(PoisonError::into_inner);
                shared.extend_from_slice(chunk.get(..length).unwrap_or_default());
                let excess = shared.len().saturating_sub(TAIL_BYTES);
                shared.drain(..excess);
            }
        });
        StderrTail { buffer, reader }
    }

    /// Returns the captured text. Waits up to 100 ms for the remaining output of a process that has exited.
    #[expect(clippy::disallowed_methods, reason = "the output arrives in real time")]
    pub(super) fn text(&self) -> String {
        for _ in 0..50 {
            if self.reader.is_finished() {
                break;
            }
            thread::sleep(Duration::from_millis(2));
        }
        String::from_utf8_lossy(&self.buffer.lock().unwrap_or_else(PoisonError::into_inner)).into_owned()
    }
}
