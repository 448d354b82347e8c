//! The command generator, and the service that verifies each applied command.

/// Generator of fixed-size commands that differ only in a leading serial number.
#[derive(Clone)]
pub struct Commands {
    /// Buffers for the next two commands. Each is written one call before it is read: a wide load right after
    /// several narrow stores stalls the CPU, and that stall should not be attributed to a library.
    bytes: [Vec<u8>; 2],
    next: u64,
}

impl Commands {
    pub fn new(size: usize) -> Commands {
        let mut bytes = [0, 1].map(|_| Vec::from_iter((0..size).map(|position| position as u8)));
        put_number(0, &mut bytes[0]);
        Commands { bytes, next: 0 }
    }

    /// Returns the next command.
    pub fn next(&mut self) -> &[u8] {
        self.next += 1;
        put_number(self.next, &mut self.bytes[1]);
        self.bytes.swap(0, 1);
        &self.bytes[1]
    }
}

fn put_number(number: u64, command: &mut [u8]) {
    let number = number.to_le_bytes();
    command[..number.len()].copy_from_slice(&number);
}

/// A service that checks that it receives exactly the generated commands, in order.
#[derive(Clone)]
pub struct Service {
    expected: Commands,
    last_index: u64,
}

impl Service {
    pub fn new(size: usize) -> Service {
        Service { expected: Commands::new(size), last_index: 0 }
    }

    /// Checks a committed command against the expected one, and panics if they differ.
    pub fn apply(&mut self, index: u64, command: &[u8]) {
        assert!(index > self.last_index, "{index} is applied after {}", self.last_index);
        assert_eq!(command, self.expected.next(), "the command at {index}");
        self.last_index = index;
    }

    /// Returns the number of commands applied.
    pub fn applied(&self) -> u64 {
        self.expected.next
    }

    /// Returns the log index of the last applied command.
    pub fn last_index(&self) -> u64 {
        self.last_index
    }
}
