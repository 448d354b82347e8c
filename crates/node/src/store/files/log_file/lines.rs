//! The lines of a log file: how a write is put into them, and what a whole file says.

use super::torn::is_cut_short;
use crate::store::corruption::{Corruption, Expected, FoundContent};
use crate::store::key::LOG;
use crate::store::line::{Checksum, LogLine, entry_line, plain_number};
use crate::store::state::{parse_entry, parse_vote};
use raftglass_raft::{Durable, DurableId, Entry, EntryId, Index, Log, ServerId, Term, Write};

/// The version that is written.
const VERSION: u64 = 2;

/// How the first line begins, before the version.
const MAGIC: &str = "raftglass log ";

/// What stands before the server whose log it is.
const OWNER: &str = " of ";

/// What stands before the number of flushed bytes.
const FLUSHED: &str = " flushed ";

/// The first line: whose log it is, and how many bytes of the file had been flushed when it was written. It always has the same
/// length, since it is written over.
pub(super) fn first_line(owner: Option<ServerId>, flushed: u64) -> String {
    let owner = owner.map_or_else(String::new, |owner| format!("{OWNER}{owner}"));
    let text = format!("{MAGIC}{VERSION}{owner}{FLUSHED}{flushed:020}");
    format!("{text} {}\n", Checksum::START.then(&text))
}

/// The end of a file.
#[derive(Clone, Copy, Debug)]
pub(super) struct End {
    /// How many bytes there are.
    pub(super) place: u64,
    /// The checksum of the last line.
    pub(super) sum: Checksum,
}

impl End {
    /// After a first line of this many bytes.
    pub(super) fn of_first_line(bytes: usize) -> End {
        End { place: bytes as u64, sum: Checksum::START }
    }
}

/// The lines of a write whose entries are new from `from` on, and where they end.
pub(super) fn lines(write: &Write, from: Index, End { place, mut sum }: End) -> (String, End) {
    let mut text = String::new();
    for (index, entry) in write.log.iter_from(from) {
        let (line, next) = entry_line(index, entry, sum);
        text.push_str(&line);
        text.push('\n');
        sum = next;
    }
    let vote = write.vote.map_or("none".into(), |vote| vote.to_string());
    let state = format!("term {} vote {vote} last {} from {place}", write.term, write.log.last());
    sum = sum.then(&state);
    text.push_str(&format!("{state} {sum}\n"));
    let place = place + text.len() as u64;
    (text, End { place, sum })
}

/// What a file holds.
pub(super) struct Content {
    pub(super) durable: Durable,
    /// Where the last write ends that is whole.
    pub(super) end: End,
    /// Whether the first line says how much is flushed: that of the first version does not.
    pub(super) says_flushed: bool,
    /// Whose log it is, if the first line says so.
    pub(super) owner: Option<ServerId>,
    /// Whether the server has been in the state that was asked for, or in one that follows from it.
    pub(super) covers: bool,
}

/// Reads a file. `other` is what another file of the directory says of the same server.
pub(super) fn read(bytes: &[u8], other: Option<DurableId>) -> Result<Content, Corruption> {
    let first = First::read(bytes)?;
    let mut whole = End::of_first_line(first.length);
    let (mut durable, mut covers) = (DurableId::default(), other.is_none());
    let (mut log, mut new) = (Log::default(), Vec::new());
    let (mut place, mut sum) = (first.length, whole.sum);
    for number in 2.. {
        let rest = bytes.get(place..).unwrap_or_default();
        let row = text_of(rest).and_then(|line| parse(line, sum));
        let Some((row, next)) = row else {
            let was_flushed = whole.place < first.flushed;
            if !was_flushed && (rest.is_empty() || is_cut_short(bytes, whole.place as usize, place, sum)) {
                break;
            }
            let expected =
                Expected::Entry { index: log.last_index().next(), from: log.last().term, to: durable.term };
            return Err(corruption(Some(number), found(rest), expected));
        };
        sum = next;
        place += rest.iter().position(|byte| *byte == b'\n').map_or(rest.len(), |end| end + 1);
        match row {
            Row::Entry(index, entry) => new.push((index, entry)),
            Row::State(state) => {
                for (index, entry) in new.drain(..) {
                    log.truncate_from(index);
                    if log.append(entry) != index {
                        let expected = Expected::LastEntry(log.last());
                        return Err(corruption(Some(number), FoundContent::Last(state.last), expected));
                    }
                }
                log.truncate_from(state.last.index.next());
                if log.last() != state.last {
                    let expected = Expected::LastEntry(log.last());
                    return Err(corruption(Some(number), FoundContent::Last(state.last), expected));
                }
                covers = covers || other.is_some_and(|other| follows(&state, &log, &other));
                durable = state;
                whole = End { place: place as u64, sum };
            }
        }
    }
    let durable = Durable::recovered(durable.term, durable.vote, log);
    let First { says_flushed, owner, .. } = first;
    Ok(Content { durable, end: whole, says_flushed, owner, covers })
}

/// Whether a server in this state may have been in the other one before.
fn follows(state: &DurableId, log: &Log, other: &DurableId) -> bool {
    let votes = || other.vote.is_none() || other.vote == state.vote;
    log.contains(other.last) && (state.term > other.term || state.term == other.term && votes())
}

/// What the first line says.
struct First {
    length: usize,
    flushed: u64,
    says_flushed: bool,
    owner: Option<ServerId>,
}

impl First {
    fn read(bytes: &[u8]) -> Result<First, Corruption> {
        if bytes.is_empty() {
            return Err(corruption(None, FoundContent::Nothing, Expected::State));
        }
        let text = text_of(bytes);
        let first = text.and_then(|line| match line.strip_prefix(MAGIC)? {
            "1" => Some(First { length: line.len() + 1, flushed: 0, says_flushed: false, owner: None }),
            _ => {
                let (text, _) =
                    Checksum::split(line).filter(|(text, sum)| Checksum::START.then(text) == *sum)?;
                let (version, flushed) = text.split_once(FLUSHED)?;
                let owner = version.split_once(OWNER).and_then(|(_, owner)| parse_vote(owner)?);
                let flushed = flushed.parse().ok()?;
                (first_line(owner, flushed).trim_end() == line).then_some(First {
                    length: line.len() + 1,
                    flushed,
                    says_flushed: true,
                    owner,
                })
            }
        });
        first.ok_or_else(|| corruption(Some(1), FoundContent::line(text), Expected::Version(VERSION)))
    }
}

/// A line of a file.
pub(super) enum Row {
    Entry(Index, Entry),
    /// The end of a write: what is durable with it.
    State(DurableId),
}

/// The text up to the end of the line; `None` if the line has no end, or is not text.
fn text_of(bytes: &[u8]) -> Option<&str> {
    let end = bytes.iter().position(|byte| *byte == b'\n')?;
    str::from_utf8(bytes.get(..end)?).ok()
}

/// What is there instead of a line that makes sense; nothing if the file ends within it.
fn found(rest: &[u8]) -> FoundContent {
    let end = rest.iter().position(|byte| *byte == b'\n');
    end.map_or(FoundContent::Nothing, |end| FoundContent::text(&String::from_utf8_lossy(&rest[..end])))
}

/// A line that follows one with this checksum, and its own checksum.
pub(super) fn parse(line: &str, previous: Checksum) -> Option<(Row, Checksum)> {
    let (text, sum) = Checksum::split(line).filter(|(text, sum)| previous.then(text) == *sum)?;
    if let Some((state, _)) = parse_state(text) {
        return Some((Row::State(state), sum));
    }
    let line = LogLine::parse(line)?;
    Some((Row::Entry(line.id.index, line.entry()?), sum))
}

/// The end of a write, without its checksum: what is durable with it, and where in the file it begins.
pub(super) fn parse_state(text: &str) -> Option<(DurableId, usize)> {
    let (term, rest) = text.strip_prefix("term ")?.split_once(" vote ")?;
    let (vote, rest) = rest.split_once(" last ")?;
    let (last, begin) = rest.split_once(" from ")?;
    let (term, vote): (Term, Option<ServerId>) = (Term(plain_number(term)?), parse_vote(vote)?);
    let last: EntryId = parse_entry(last)?;
    Some((DurableId { term, vote, last }, plain_number(begin)?.try_into().ok()?))
}

pub(super) fn corruption(line: Option<u32>, found: FoundContent, expected: Expected) -> Corruption {
    Corruption { cell: LOG.into(), line, found, expected }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_line_has_one_length() {
        assert_eq!(first_line(None, 0).len(), first_line(None, u64::MAX).len());
        assert_eq!(first_line(None, 888), "raftglass log 2 flushed 00000000000000000888 #b75df2c6\n");
        assert!(
            first_line(ServerId::new(1), 888)
                .starts_with("raftglass log 2 of S1 flushed 00000000000000000888 #")
        );
    }
}
