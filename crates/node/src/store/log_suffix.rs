//! Builds the entry lines that a write needs, from the start of a block to the end of the log, reusing lines
//! that are already stored.

use super::key::{block_after, block_before, block_key, block_of};
use super::log_line::{Checksum, LogLine, write_entry_line};
use super::state::State;
use super::storage::Storage;
use raftglass_raft::{EntryId, Index, Log};

/// The last entries of a log, encoded one per line, starting at a block boundary (a block is 64 entries
/// stored under one key).
#[derive(Clone, Debug)]
pub(super) struct LogSuffix {
    /// Log index of the first line's entry, which is the first of a 64-entry block.
    pub(super) start: Index,
    /// Checksum of the last line or, if there are no lines, of the line before `start`.
    pub(super) sum: Checksum,
    text: String,
    /// Byte offset in `text` of the end of each line.
    ends: Vec<usize>,
}

impl LogSuffix {
    /// Builds the lines needed to write `log`, whose entries changed from index `from` on, reusing the stored
    /// lines before that. `old` is the stored `state` value. Returns `None` if those lines do not match the
    /// log.
    pub(super) fn build<S: Storage + ?Sized>(
        storage: &S,
        old: &State<'_>,
        log: &Log,
        from: Index,
    ) -> Option<LogSuffix> {
        let start = block_of(from).min(block_of(log.last_index())).min(old.tail);
        let mut lines = LogSuffix::empty(start);
        if from == start {
            lines.sum = sum_before(storage, log, start)?;
        } else if start == old.tail {
            lines.reuse_lines(old.lines.iter().copied(), log, from)?;
        } else {
            lines.reuse_lines(storage.get(&block_key(start))?.split('\n'), log, from)?;
        }
        lines.append_entries(log, from);
        Some(lines)
    }

    /// Encodes all lines of `log`.
    pub(super) fn from_log(log: &Log) -> LogSuffix {
        let mut lines = LogSuffix::empty(Index(1));
        lines.append_entries(log, lines.start);
        lines
    }

    fn empty(start: Index) -> LogSuffix {
        LogSuffix { start, sum: Checksum::START, text: String::new(), ends: Vec::new() }
    }

    /// Encodes and appends the entries from index `from` on.
    fn append_entries(&mut self, log: &Log, from: Index) {
        let mut line = Vec::new();
        for (index, entry) in log.iter_from(from) {
            line.clear();
            self.sum = write_entry_line(index, entry, self.sum, &mut line);
            self.push(str::from_utf8(&line).unwrap_or_default());
        }
    }

    /// Copies the stored lines before index `from` out of `source`. Only the last one is parsed, to continue
    /// from its checksum. Returns `None` if it does not match `log`.
    fn reuse_lines<'a>(
        &mut self,
        source: impl Iterator<Item = &'a str>,
        log: &Log,
        from: Index,
    ) -> Option<()> {
        let count = usize::try_from(from.0 - self.start.0).ok()?;
        source.take(count).for_each(|line| self.push(line));
        let last = last_line(&self.text)?;
        self.sum = last.sum;
        is_entry(last, log, from.previous()).then_some(())
    }

    /// Returns the lines from index `from` on, or an empty string if `from` is past the end.
    pub(super) fn tail(&self, from: Index) -> &str {
        self.text.get(self.offset_of(from)..).unwrap_or_default()
    }

    /// Returns the lines of the 64 log entries from index `start` on.
    pub(super) fn block(&self, start: Index) -> &str {
        let end = self.offset_of(block_after(start)).saturating_sub(1);
        self.text.get(self.offset_of(start)..end).unwrap_or_default()
    }

    /// Returns the byte offset in `self.text` of the line for the log entry at `index`.
    fn offset_of(&self, index: Index) -> usize {
        let before = index.0.saturating_sub(self.start.0);
        let previous = usize::try_from(before).ok().and_then(|before| before.checked_sub(1));
        previous.map_or(0, |previous| self.ends.get(previous).map_or(self.text.len(), |end| *end) + 1)
    }

    fn push(&mut self, line: &str) {
        if !self.ends.is_empty() {
            self.text.push('\n');
        }
        self.text.push_str(line);
        self.ends.push(self.text.len());
    }
}

/// Returns the stored checksum of the log entry before index `start`, the first of a 64-entry block. Returns
/// `None` if that entry's line is missing or does not match `log`.
fn sum_before<S: Storage + ?Sized>(storage: &S, log: &Log, start: Index) -> Option<Checksum> {
    let Some(before) = block_before(start) else { return Some(Checksum::START) };
    let text = storage.get(&block_key(before))?;
    let last = last_line(&text)?;
    is_entry(last, log, start.previous()).then_some(last.sum)
}

fn last_line(text: &str) -> Option<LogLine<'_>> {
    text.rsplit('\n').next().and_then(LogLine::parse)
}

fn is_entry(line: LogLine<'_>, log: &Log, index: Index) -> bool {
    log.term_at(index).is_some_and(|term| line.id == EntryId { index, term })
}
