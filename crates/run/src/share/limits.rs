//! Size limits for shared runs.

/// No file is longer, and no link holds more, in bytes of text.
pub const LONGEST_FILE: usize = 4 << 20;

/// The most branches: each is a world of its own in memory.
pub const MOST_BRANCHES: usize = 1_000;

/// No run with more events than this is opened, all its branches together: that would be days of virtual time.
pub const MOST_EVENTS: u64 = 50_000_000;
