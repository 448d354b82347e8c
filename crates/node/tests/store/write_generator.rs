//! Generates realistic random writes: terms increase, votes are cast, logs grow, and conflicts replace their
//! last entries.

use raftglass_node::store::{self, KeyValues};
use raftglass_raft::{Durable, Entry, Index, Log, ServerId, Term, Write};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

/// A disk with a seeded generator of writes to it.
pub struct History {
    random: Pcg32,
    pub disk: Durable,
    pub cells: KeyValues,
}

impl History {
    /// Creates a history with an empty disk.
    pub fn new(seed: u64) -> History {
        History { random: Pcg32::new(seed, 2), disk: Durable::default(), cells: KeyValues::default() }
    }

    pub fn random_below(&mut self, below: u64) -> u64 {
        u64::from(self.random.next_u32()) % below
    }

    /// Generates the next write without applying it. The log stays within a few blocks. A replacing entry has
    /// a different term, as conflicting entries do (Figure 3, Log Matching).
    pub fn next_write(&mut self) -> Write {
        let mut log = self.disk.log().clone();
        let changed_from = self.maybe_truncate(&mut log);
        let is_truncated = log.last_index() < self.disk.log().last_index();
        let term = Term((self.disk.term().0 + self.random_below(2)).max(1) + u64::from(is_truncated));
        let new_entries =
            [0, 1, 1, 2, 64, 100, 200][self.random_below(7) as usize].max(u64::from(is_truncated));
        for _ in 0..new_entries.min(500 - log.last_index().0.min(500)) {
            let entry = self.entry(term);
            log.append(entry);
        }
        let random_vote = ServerId::new(self.random_below(6) as u8);
        let vote = if term == self.disk.term() { self.disk.vote().or(random_vote) } else { random_vote };
        Write { term, vote, log, changed_from }
    }

    /// Applies a write to the cells and to the expected state.
    pub fn complete(&mut self, write: &Write) {
        let changes = store::changes(&self.cells, write);
        self.cells.apply(&changes);
        self.disk.complete(write);
    }

    /// Creates a history whose log has `count` entries, reached through random writes and truncations.
    pub fn with_entries(seed: u64, count: u64) -> History {
        let mut history = History::new(seed);
        while history.disk.log().last_index() != Index(count) {
            let mut write = history.next_write();
            write.log.truncate_from(Index(count + 1));
            write.changed_from = write.changed_from.min(Index(count + 1));
            history.complete(&write);
        }
        history
    }

    /// Occasionally truncates `log`, usually near its end. Returns the first changed index.
    fn maybe_truncate(&mut self, log: &mut Log) -> Index {
        let last = log.last_index().0;
        let mut from = last + 1;
        if last > 0 && self.random_below(4) == 0 {
            from -= if self.random_below(3) == 0 {
                1 + self.random_below(last)
            } else {
                1 + self.random_below(last.min(70))
            };
        }
        log.truncate_from(Index(from));
        Index(from)
    }

    fn entry(&mut self, term: Term) -> Entry {
        match self.random_below(8) {
            0 => Entry::noop(term),
            1 => Entry::command(term, self.random.next_u64().to_be_bytes()),
            _ => Entry::command(term, format!("set x {}", self.random_below(1000)).into_bytes()),
        }
    }
}
