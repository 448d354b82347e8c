//! Errors from decoding a message.

use std::fmt;

/// An error from decoding a message, with its position and the found and expected input.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct WireError {
    /// Byte offset of the error from the start of the message.
    pub offset: usize,
    /// The input that was found.
    pub found: FoundBytes,
    /// The input that was expected.
    pub expected: Expected,
}

/// The unexpected input found at the position of a [`WireError`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum FoundBytes {
    /// The end of the input.
    End,
    /// An invalid byte.
    Byte(u8),
    /// A count or length that exceeds the remaining input.
    Number(u64),
}

/// The input expected at the position of a [`WireError`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Expected {
    /// A message tag, the first byte of a message, which gives its kind: 1 to 14.
    Tag,
    /// A server number, from 1 to [`ServerId::MAX`](raftglass_raft::ServerId::MAX).
    Server,
    /// The next byte of a variable-length number.
    Number,
    /// The last byte of a number that fits in 64 bits and has no padding.
    EndOfNumber,
    /// An entry count of at most this value, the most that the remaining bytes can hold.
    EntriesAtMost(u64),
    /// A command length of at most this value, the number of remaining bytes.
    CommandBytesAtMost(u64),
    /// The end of the message.
    End,
}

impl fmt::Display for WireError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "byte {}: found {}, expected {}", self.offset, self.found, self.expected)
    }
}

impl fmt::Display for FoundBytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FoundBytes::End => write!(f, "end of input"),
            FoundBytes::Byte(byte) => write!(f, "0x{byte:02x}"),
            FoundBytes::Number(number) => write!(f, "{number}"),
        }
    }
}

impl fmt::Display for Expected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Expected::Tag => write!(f, "a message tag, 1 to 14"),
            Expected::Server => write!(f, "a server ID, 1 to {}", raftglass_raft::ServerId::MAX),
            Expected::Number => write!(f, "a number"),
            Expected::EndOfNumber => write!(f, "the end of a 64-bit number"),
            Expected::EntriesAtMost(max) => write!(f, "at most {max} entries"),
            Expected::CommandBytesAtMost(max) => write!(f, "a command of at most {max} bytes"),
            Expected::End => write!(f, "end of input"),
        }
    }
}

impl std::error::Error for WireError {}
