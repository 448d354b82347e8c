//! Verifies the chained checksums that link the stored lines of all log entries.

use super::corruption::{Corruption, Expected, FoundContent};
use super::log_line::{Checksum, LogLine};
use raftglass_raft::{Entry, EntryId, Index, Term};

/// A cursor that parses consecutive entry lines and verifies their indexes, terms and checksums.
#[derive(Clone, Copy, Debug)]
pub(super) struct ChecksumChain {
    /// The last entry read.
    pub(super) last: EntryId,
    /// Checksum of the last line read, or `None` if reading starts in the middle of the chain.
    pub(super) sum: Option<Checksum>,
    /// The highest term that an entry may have.
    max_term: Term,
}

impl ChecksumChain {
    /// Creates a cursor before the first entry of a log whose server is in term `max_term`.
    pub(super) fn start(max_term: Term) -> ChecksumChain {
        ChecksumChain { last: EntryId::default(), sum: Some(Checksum::START), max_term }
    }

    /// Creates a cursor before index `at`, in the middle of a log. The first line's checksum is not verified,
    /// and any term is accepted.
    pub(super) fn start_at(at: Index) -> ChecksumChain {
        let last = EntryId { index: at.previous(), term: Term::ZERO };
        ChecksumChain { last, sum: None, max_term: Term(u64::MAX) }
    }

    /// Parses and verifies `line` as the next log entry. `None` is a missing line. `cell` (the storage key)
    /// and the line's `number` are used only to locate an error.
    pub(super) fn read_entry(
        &mut self,
        cell: &str,
        number: u32,
        line: Option<&str>,
    ) -> Result<Entry, Corruption> {
        let corruption =
            |found, expected| Corruption { cell: cell.into(), line: Some(number), found, expected };
        let index = self.last.index.next();
        let terms = self.last.term..=self.max_term;
        let parsed = line.and_then(LogLine::parse);
        let parsed = parsed.filter(|line| line.id.index == index && terms.contains(&line.id.term));
        let entry = parsed.and_then(|line| Some((line, line.entry()?)));
        let Some((line, entry)) = entry else {
            let expected = Expected::Entry { index, from: self.last.term, to: self.max_term };
            return Err(corruption(FoundContent::line(line), expected));
        };
        if let Some(expected) = self.sum.map(|previous| previous.chain(line.text))
            && expected != line.sum
        {
            return Err(corruption(FoundContent::Sum(line.sum), Expected::Sum(expected)));
        }
        (self.last, self.sum) = (line.id, Some(line.sum));
        Ok(entry)
    }
}
