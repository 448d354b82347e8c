//! The value of the storage key `state`: the term, the vote, the ID of the last entry, and the log's last
//! block of entries (the tail).

use super::VERSION;
use super::corruption::{Corruption, Expected, FoundContent};
use super::key::{STATE, block_of};
use super::log_line::{Checksum, parse_canonical_u64};
use raftglass_raft::{EntryId, Index, ServerId, Term, Write};
use std::str::Split;
use std::sync::Arc;

const MAGIC: &str = "raftglass disk ";

/// Number of header lines in the stored `state` value, before its log entries.
pub(super) const HEADER_LINES: u32 = 6;

/// The value of the storage key `state`: its parsed header, and the unparsed lines of the log's last block of
/// entries.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct State<'a> {
    pub(super) term: Term,
    pub(super) vote: Option<ServerId>,
    pub(super) last: EntryId,
    /// Checksum of the last entry's line.
    pub(super) last_sum: Checksum,
    /// Index of the first log entry that is stored in the `state` value itself. Earlier entries are in blocks
    /// under other keys.
    pub(super) tail: Index,
    pub(super) lines: Vec<&'a str>,
}

impl<'a> State<'a> {
    /// Number of the header line `last`, which identifies the last log entry, counted from 1.
    pub(super) const LAST_LINE: u32 = 4;

    /// Parses and verifies the header of the stored `state` value, and splits the log entries after it into
    /// lines without parsing them.
    pub(super) fn parse(text: &'a str) -> Result<State<'a>, Corruption> {
        let mut header = HeaderParser { lines: text.split('\n'), number: 0 };
        header.version()?;
        let term = header.field("term ", Expected::Term, |text| parse_canonical_u64(text).map(Term))?;
        let vote = header.field("vote ", Expected::Vote, parse_vote)?;
        let (last, last_sum) = header.field("last ", Expected::Last, parse_last)?;
        let max_tail = block_of(last.index);
        let tail = header.field("tail ", Expected::Tail(max_tail), |text| {
            let start = Index(parse_canonical_u64(text)?);
            (start <= max_tail && block_of(start) == start).then_some(start)
        })?;
        let found = header.field("", Expected::Check, |line| {
            Some(Checksum::split(line).filter(|(text, _)| *text == "check")?.1)
        })?;
        let expected = Checksum::START.chain(checked_header(text));
        if found != expected {
            return Err(header.corruption(FoundContent::Sum(found), Expected::Sum(expected)));
        }
        Ok(State { term, vote, last, last_sum, tail, lines: header.lines.collect() })
    }
}

/// Formats the value of the storage key `state` for `write`: a header, followed by `lines`, the encoded log
/// entries from index `tail` on. `last_sum` is the checksum of the last entry's line.
pub(super) fn state_text(write: &Write, last_sum: Checksum, tail: Index, lines: &str) -> Arc<str> {
    let vote = write.vote.map_or("none".into(), |vote| vote.to_string());
    let (term, last) = (write.term, write.log.last());
    let header = format!("{MAGIC}{VERSION}\nterm {term}\nvote {vote}\nlast {last} {last_sum}\ntail {tail}");
    let check = Checksum::START.chain(&header);
    let separator = if lines.is_empty() { "" } else { "\n" };
    format!("{header}\ncheck {check}{separator}{lines}").into()
}

/// Returns the header lines of the stored `state` value that its checksum covers: all before the line
/// `check`.
fn checked_header(text: &str) -> &str {
    let checked = HEADER_LINES as usize - 1;
    let end = text.match_indices('\n').nth(checked - 1).map_or(text.len(), |(end, _)| end);
    text.get(..end).unwrap_or(text)
}

pub(super) fn parse_vote(text: &str) -> Option<Option<ServerId>> {
    if text == "none" {
        return Some(None);
    }
    let number = parse_canonical_u64(text.strip_prefix('S')?)?;
    ServerId::new(u8::try_from(number).ok()?).map(Some)
}

fn parse_last(text: &str) -> Option<(EntryId, Checksum)> {
    let (last, sum) = Checksum::split(text)?;
    Some((parse_entry(last)?, sum))
}

/// Parses an entry ID written as `index@term`.
pub(super) fn parse_entry(text: &str) -> Option<EntryId> {
    let (index, term) = text.split_once('@')?;
    Some(EntryId { index: Index(parse_canonical_u64(index)?), term: Term(parse_canonical_u64(term)?) })
}

struct HeaderParser<'a> {
    lines: Split<'a, char>,
    number: u32,
}

impl<'a> HeaderParser<'a> {
    fn version(&mut self) -> Result<(), Corruption> {
        let found = self.field("", Expected::Version(VERSION), |line| Some(line.to_owned()))?;
        match found.strip_prefix(MAGIC).and_then(parse_canonical_u64) {
            Some(VERSION) => Ok(()),
            Some(version) => Err(self.corruption(FoundContent::Version(version), Expected::Version(VERSION))),
            None => Err(self.corruption(FoundContent::text(&found), Expected::Version(VERSION))),
        }
    }

    fn field<T>(
        &mut self,
        name: &str,
        expected: Expected,
        parse: impl FnOnce(&'a str) -> Option<T>,
    ) -> Result<T, Corruption> {
        self.number += 1;
        let line = self.lines.next();
        let value = line.and_then(|line| line.strip_prefix(name)).and_then(parse);
        value.ok_or_else(|| self.corruption(FoundContent::line(line), expected))
    }

    fn corruption(&self, found: FoundContent, expected: Expected) -> Corruption {
        Corruption { cell: STATE.into(), line: Some(self.number), found, expected }
    }
}
