//! The text line of a log entry, and line checksums.

use super::escape::{HEX_DIGITS, parse_payload, write_payload};
use core::fmt::NumBuffer;
use raftglass_raft::{Entry, EntryId, Index, Term};
use std::fmt;
use xxhash_rust::xxh64::xxh64;

/// A line checksum: the low 32 bits of xxh64, written as `#` and eight hexadecimal digits.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Checksum(pub u32);

impl Checksum {
    /// The initial value of a checksum chain.
    pub(super) const START: Checksum = Checksum(0);

    /// Length of a formatted checksum in bytes.
    const LENGTH: usize = 9;

    /// Returns the checksum of `text`, seeded with this checksum.
    pub(super) fn chain(self, text: &str) -> Checksum {
        self.chain_bytes(text.as_bytes())
    }

    fn chain_bytes(self, text: &[u8]) -> Checksum {
        // All bits of xxh64 are equally well mixed, so truncating is safe.
        Checksum(xxh64(text, u64::from(self.0)) as u32)
    }

    fn to_text(self) -> [u8; Checksum::LENGTH] {
        let mut text = [b'#'; Checksum::LENGTH];
        for (position, digit) in text[1..].iter_mut().rev().enumerate() {
            *digit = HEX_DIGITS[(self.0 >> (4 * position)) as usize & 0xf];
        }
        text
    }

    /// Splits a stored line into its text and its trailing checksum, without verifying it. Returns `None` if
    /// the line does not end with a checksum.
    pub(super) fn split(line: &str) -> Option<(&str, Checksum)> {
        let (text, sum) = line.split_at_checked(line.len().checked_sub(Checksum::LENGTH)?)?;
        let digits = sum.strip_prefix('#')?;
        let is_canonical = digits.bytes().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'));
        let sum = u32::from_str_radix(digits, 16).ok().filter(|_| is_canonical)?;
        Some((text.strip_suffix(' ')?, Checksum(sum)))
    }
}

impl fmt::Display for Checksum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(str::from_utf8(&self.to_text()).unwrap_or_default())
    }
}

/// Appends a log entry's line to `text`, without a newline: index, term, payload, and a checksum chained to
/// `previous`, that of the line before. Returns the line's checksum. The line is valid UTF-8.
pub(super) fn write_entry_line(
    index: Index,
    entry: &Entry,
    previous: Checksum,
    text: &mut Vec<u8>,
) -> Checksum {
    let start = text.len();
    for number in [index.0, entry.term.0] {
        text.extend_from_slice(number.format_into(&mut NumBuffer::new()).as_bytes());
        text.push(b' ');
    }
    write_payload(&entry.payload, text);
    let sum = previous.chain_bytes(&text[start..]);
    text.push(b' ');
    text.extend_from_slice(&sum.to_text());
    sum
}

/// A parsed entry line, whose checksum has not been verified yet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct LogLine<'a> {
    pub(super) id: EntryId,
    /// The escaped payload.
    payload: &'a str,
    /// The text that the checksum covers.
    pub(super) text: &'a str,
    pub(super) sum: Checksum,
}

impl<'a> LogLine<'a> {
    pub(super) fn parse(line: &'a str) -> Option<LogLine<'a>> {
        let (text, sum) = Checksum::split(line)?;
        let (index, rest) = text.split_once(' ')?;
        let (term, payload) = rest.split_once(' ')?;
        let id =
            EntryId { index: Index(parse_canonical_u64(index)?), term: Term(parse_canonical_u64(term)?) };
        Some(LogLine { id, payload, text, sum })
    }

    pub(super) fn entry(&self) -> Option<Entry> {
        Some(Entry { term: self.id.term, payload: parse_payload(self.payload)? })
    }
}

/// Parses a number in canonical form, without a sign or leading zeros.
pub(super) fn parse_canonical_u64(text: &str) -> Option<u64> {
    let is_canonical = text == "0" || !text.starts_with(['0', '+']);
    text.parse().ok().filter(|_| is_canonical)
}
