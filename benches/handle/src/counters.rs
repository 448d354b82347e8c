//! The state machine that both libraries replicate: one counter for each client.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// A command of 16 bytes: the number of a client, and how many commands it has sent, including this one.
#[derive(Clone, Copy, Debug)]
pub struct Command(pub [u8; 16]);

impl Command {
    pub fn new(client: usize, serial: u64) -> Command {
        Command(((client as u128) << 64 | u128::from(serial)).to_le_bytes())
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}", self.0)
    }
}

/// The number of commands that one server has applied correctly.
#[derive(Clone, Default)]
pub struct Progress(Arc<AtomicU64>);

impl Progress {
    pub fn get(&self) -> u64 {
        self.0.load(Ordering::Relaxed)
    }
}

pub struct Counters {
    counts: Vec<u64>,
    total: u64,
    progress: Progress,
}

impl Counters {
    pub fn new(clients: usize, progress: Progress) -> Counters {
        Counters { counts: vec![0; clients], total: 0, progress }
    }

    /// Returns the client's new count. Panics if a command is missing, repeated or out of order.
    pub fn apply(&mut self, command: Command) -> u64 {
        let value = u128::from_le_bytes(command.0);
        let count = &mut self.counts[(value >> 64) as usize];
        *count += 1;
        assert_eq!(*count, value as u64, "a server applies each command once, in order");
        self.total += 1;
        self.progress.0.store(self.total, Ordering::Relaxed);
        *count
    }
}
