//! Encodes writes as the lines of a log file, and parses a log file line by line.

use super::torn_write::is_torn_write;
use crate::store::corruption::{Corruption, Expected, FoundContent};
use crate::store::key::LOG;
use crate::store::log_line::{Checksum, LogLine, parse_canonical_u64, write_entry_line};
use crate::store::state::{parse_entry, parse_vote};
use raftglass_raft::{Durable, DurableId, Entry, EntryId, Index, Log, ServerId, Term, Write};
use std::io::{self, BufRead};

/// Current version of the log file format.
const VERSION: u64 = 2;

/// Prefix of the header line, before the version.
const MAGIC: &str = "raftglass log ";

/// Returns whether `bytes` begin like a log file of any version.
pub(crate) fn is_log_file(bytes: &[u8]) -> bool {
    bytes.starts_with(MAGIC.as_bytes())
}

/// Text before the owner's ID in the header.
const OWNER_PREFIX: &str = " of ";

/// Text before the flushed length in the header.
const FLUSHED_PREFIX: &str = " flushed ";

/// Returns the header line, with the owner and the number of bytes known to be flushed. Its length does not
/// depend on `flushed`, so it can be overwritten in place.
pub(super) fn header_line(owner: Option<ServerId>, flushed: u64) -> String {
    let owner = owner.map_or_else(String::new, |owner| format!("{OWNER_PREFIX}{owner}"));
    let text = format!("{MAGIC}{VERSION}{owner}{FLUSHED_PREFIX}{flushed:020}");
    format!("{text} {}\n", Checksum::START.chain(&text))
}

/// The end of a log file's valid contents.
#[derive(Clone, Copy, Debug)]
pub(super) struct End {
    /// Offset of the end in bytes.
    pub(super) offset: u64,
    /// Checksum of the last line.
    pub(super) sum: Checksum,
}

impl End {
    /// Returns the end of a file that holds only a header of `bytes` bytes.
    pub(super) fn after_header(bytes: usize) -> End {
        End { offset: bytes as u64, sum: Checksum::START }
    }
}

/// Initial size of the buffer for a write, which holds a few small commands without growing.
const MIN_BUFFER_BYTES: usize = 1024;

/// Encodes a write, with its entries from index `from` on, as lines to append to a log file that ends at byte
/// `offset` with checksum `sum`. Returns the text and the file's new end.
pub(super) fn encode_write(write: &Write, from: Index, End { offset, mut sum }: End) -> (Vec<u8>, End) {
    let mut text = Vec::with_capacity(MIN_BUFFER_BYTES);
    for (index, entry) in write.log.iter_from(from) {
        sum = write_entry_line(index, entry, sum, &mut text);
        text.push(b'\n');
    }
    let vote = write.vote.map_or("none".into(), |vote| vote.to_string());
    let state = format!("term {} vote {vote} last {} from {offset}", write.term, write.log.last());
    sum = sum.chain(&state);
    text.extend_from_slice(format!("{state} {sum}\n").as_bytes());
    let offset = offset + text.len() as u64;
    (text, End { offset, sum })
}

/// The parsed contents of a log file.
pub(super) struct Content {
    pub(super) durable: Durable,
    /// End of the last complete write.
    pub(super) end: End,
    /// Whether anything but zeros follows `end`.
    pub(super) has_torn_write: bool,
    /// Whether the header records the number of bytes known to be flushed. Format version 1 does not.
    pub(super) has_flushed_length: bool,
    /// The server that owns the file, if the header records one.
    pub(super) owner: Option<ServerId>,
    /// Whether the file has reached or passed the state found in leftover files of the cell
    /// format. `true` if there are no such files.
    pub(super) covers_other: bool,
}

/// Parses a log file, ignoring a last write that a crash left incomplete. `other` is the term, vote and last
/// entry ID in leftover files of the cell format, if any. It affects only
/// `Content::covers_other`, which is set if this file has reached that state. The outer error is an I/O error.
pub(super) fn parse_file(
    mut file: impl BufRead,
    other: Option<DurableId>,
) -> io::Result<Result<Content, Corruption>> {
    let mut line = Vec::new();
    file.read_until(b'\n', &mut line)?;
    let header = match Header::parse(&line) {
        Ok(header) => header,
        Err(corruption) => return Ok(Err(corruption)),
    };
    let mut valid_end = End::after_header(header.length);
    let (mut durable, mut covers_other) = (DurableId::default(), other.is_none());
    let (mut log, mut pending) = (Log::default(), Vec::new());
    let End { mut offset, mut sum } = valid_end;
    let mut has_torn_write = false;
    for number in 2.. {
        line.clear();
        file.read_until(b'\n', &mut line)?;
        let Some((row, next)) = line_text(&line).and_then(|line| parse_row(line, sum)) else {
            let found = found_content(&line);
            let was_flushed = valid_end.offset < header.flushed;
            if !was_flushed {
                // After a crash, the rest is at most one write.
                let mut rest = line;
                file.read_to_end(&mut rest)?;
                if rest.is_empty() || is_torn_write(&rest, valid_end.offset, offset, sum) {
                    has_torn_write = offset > valid_end.offset || rest.iter().any(|byte| *byte != 0);
                    break;
                }
            }
            let expected =
                Expected::Entry { index: log.last_index().next(), from: log.last().term, to: durable.term };
            return Ok(Err(corruption(Some(number), found, expected)));
        };
        sum = next;
        offset += line.len() as u64;
        match row {
            Row::Entry(index, entry) => pending.push((index, entry)),
            Row::State(state) => {
                for (index, entry) in pending.drain(..) {
                    log.truncate_from(index);
                    if log.append(entry) != index {
                        let expected = Expected::LastEntry(log.last());
                        return Ok(Err(corruption(Some(number), FoundContent::Last(state.last), expected)));
                    }
                }
                log.truncate_from(state.last.index.next());
                if log.last() != state.last {
                    let expected = Expected::LastEntry(log.last());
                    return Ok(Err(corruption(Some(number), FoundContent::Last(state.last), expected)));
                }
                covers_other = covers_other || other.is_some_and(|other| is_successor(&state, &log, &other));
                durable = state;
                valid_end = End { offset, sum };
            }
        }
    }
    let durable = Durable::recovered(durable.term, durable.vote, log);
    let Header { has_flushed_length, owner, .. } = header;
    Ok(Ok(Content { durable, end: valid_end, has_torn_write, has_flushed_length, owner, covers_other }))
}

/// Returns whether a server with `state` and `log` may have been in the state `other` earlier.
fn is_successor(state: &DurableId, log: &Log, other: &DurableId) -> bool {
    let keeps_vote = || other.vote.is_none() || other.vote == state.vote;
    log.contains(other.last) && (state.term > other.term || state.term == other.term && keeps_vote())
}

/// The parsed header line.
struct Header {
    length: usize,
    flushed: u64,
    has_flushed_length: bool,
    owner: Option<ServerId>,
}

impl Header {
    /// Parses the first line of a file, including its newline.
    fn parse(bytes: &[u8]) -> Result<Header, Corruption> {
        if bytes.is_empty() {
            return Err(corruption(None, FoundContent::Nothing, Expected::State));
        }
        let text = line_text(bytes);
        let header = text.and_then(|line| match line.strip_prefix(MAGIC)? {
            "1" => {
                Some(Header { length: line.len() + 1, flushed: 0, has_flushed_length: false, owner: None })
            }
            _ => {
                let (text, _) =
                    Checksum::split(line).filter(|(text, sum)| Checksum::START.chain(text) == *sum)?;
                let (version, flushed) = text.split_once(FLUSHED_PREFIX)?;
                let owner = version.split_once(OWNER_PREFIX).and_then(|(_, owner)| parse_vote(owner)?);
                let flushed = flushed.parse().ok()?;
                (header_line(owner, flushed).trim_end() == line).then_some(Header {
                    length: line.len() + 1,
                    flushed,
                    has_flushed_length: true,
                    owner,
                })
            }
        });
        header.ok_or_else(|| corruption(Some(1), FoundContent::line(text), Expected::Version(VERSION)))
    }
}

/// A parsed line of a log file, other than the header.
pub(super) enum Row {
    Entry(Index, Entry),
    /// The last line of a write, with the state that the write makes durable.
    State(DurableId),
}

/// Returns `line` without its newline, or `None` if it has none or is not UTF-8.
fn line_text(line: &[u8]) -> Option<&str> {
    str::from_utf8(line.strip_suffix(b"\n")?).ok()
}

/// Returns an invalid line for an error message, or `Nothing` if the file ends within that line.
fn found_content(line: &[u8]) -> FoundContent {
    let text = line.strip_suffix(b"\n");
    text.map_or(FoundContent::Nothing, |text| FoundContent::text(&String::from_utf8_lossy(text)))
}

/// Parses a log file's line and verifies its checksum, which is chained to `previous`, that of the line
/// before. Returns the row and its checksum, or `None` if the line is invalid.
pub(super) fn parse_row(line: &str, previous: Checksum) -> Option<(Row, Checksum)> {
    let (text, sum) = Checksum::split(line).filter(|(text, sum)| previous.chain(text) == *sum)?;
    if let Some((state, _)) = parse_state(text) {
        return Some((Row::State(state), sum));
    }
    let line = LogLine::parse(line)?;
    Some((Row::Entry(line.id.index, line.entry()?), sum))
}

/// Parses a state line without its checksum, such as `term 1 vote S1 last 1@1 from 186`. Returns the term,
/// vote and last entry, and the byte offset at which the line's write begins, or `None` if it is malformed.
pub(super) fn parse_state(text: &str) -> Option<(DurableId, u64)> {
    let (term, rest) = text.strip_prefix("term ")?.split_once(" vote ")?;
    let (vote, rest) = rest.split_once(" last ")?;
    let (last, begin) = rest.split_once(" from ")?;
    let (term, vote): (Term, Option<ServerId>) = (Term(parse_canonical_u64(term)?), parse_vote(vote)?);
    let last: EntryId = parse_entry(last)?;
    Some((DurableId { term, vote, last }, parse_canonical_u64(begin)?))
}

pub(super) fn corruption(line: Option<u32>, found: FoundContent, expected: Expected) -> Corruption {
    Corruption { cell: LOG.into(), line, found, expected }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn header_has_a_fixed_length() {
        assert_eq!(header_line(None, 0).len(), header_line(None, u64::MAX).len());
        assert_eq!(header_line(None, 888), "raftglass log 2 flushed 00000000000000000888 #b75df2c6\n");
        assert!(
            header_line(ServerId::new(1), 888)
                .starts_with("raftglass log 2 of S1 flushed 00000000000000000888 #")
        );
    }
}
