//! An in-memory disk, shared by all benchmarked libraries.

/// Buffer size in bytes. The data is never read back, so the buffer is reused when it is full. Otherwise a
/// long run would measure the machine's memory.
const BUFFER_BYTES: usize = 1 << 16;

/// A simulated disk that copies each write into a buffer and tracks the last durable index.
#[derive(Clone)]
pub struct Disk {
    bytes: Vec<u8>,
    written: u64,
    durable: u64,
    syncs: u64,
}

impl Disk {
    pub fn new() -> Disk {
        Disk { bytes: Vec::with_capacity(BUFFER_BYTES), written: 0, durable: 0, syncs: 0 }
    }

    /// Writes a log entry.
    pub fn write_entry(&mut self, index: u64, term: u64, command: &[u8]) {
        assert!(index <= self.written + 1, "no gap before {index}");
        self.write_numbers([index, term, command.len() as u64]);
        self.bytes.extend_from_slice(command);
        self.written = index;
    }

    /// Writes the current term and vote.
    pub fn write_state(&mut self, term: u64, vote: u64) {
        self.write_numbers([term, vote]);
    }

    fn write_numbers<const N: usize>(&mut self, numbers: [u64; N]) {
        if self.bytes.len() + 1024 > BUFFER_BYTES {
            self.bytes.clear();
        }
        self.bytes.extend_from_slice(numbers.map(u64::to_le_bytes).as_flattened());
    }

    /// Marks all written entries as durable.
    pub fn sync(&mut self) {
        self.durable = self.written;
        self.syncs += 1;
    }

    /// Returns the index of the last durable entry.
    pub fn durable(&self) -> u64 {
        self.durable
    }

    /// Returns the number of syncs so far.
    pub fn syncs(&self) -> u64 {
        self.syncs
    }
}
