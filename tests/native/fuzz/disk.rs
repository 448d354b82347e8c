//! Fuzzes the recovery of key-value disks: it must return exactly what was written, or an error that names
//! the damaged key.

use super::engine::check;
use super::mutation::Mutations;
use bolero::TypeGenerator;
use raftglass::raft::{Durable, Entry, Index, ServerId, Term, Write};
use raftglass::store::{self, Change, KeyValues, Storage};
use std::sync::Arc;

/// A sequence of writes, followed by corruptions of the disk.
#[derive(Clone, Debug, TypeGenerator)]
struct Case {
    #[generator(bolero::produce::<Vec<WriteSpec>>().with().len(1..6_usize))]
    writes: Vec<WriteSpec>,
    /// Number of storage operations of the last write that complete before the crash.
    #[generator(0..8_u8)]
    completed: u8,
    #[generator(bolero::produce::<Vec<Corruption>>().with().len(0..3_usize))]
    corruptions: Vec<Corruption>,
}

#[derive(Clone, Debug, TypeGenerator)]
struct WriteSpec {
    newer_term: bool,
    #[generator(0..4_u8)]
    vote: u8,
    /// Number of entries truncated before appending, if `conflict` is set.
    #[generator(0..100_u8)]
    cut: u8,
    conflict: bool,
    entries: Entries,
}

#[derive(Clone, Copy, Debug, TypeGenerator)]
enum Entries {
    None,
    One {
        text: [u8; 4],
    },
    Few(#[generator(0..5_u8)] u8),
    Many(#[generator(50..150_u8)] u8),
    /// Enough entries to fill the current block.
    Block,
    /// As many entries as were truncated.
    Replacement,
}

/// A corruption of a disk. Cells are selected by their index, modulo the number of cells.
#[derive(Clone, Debug, TypeGenerator)]
enum Corruption {
    Text {
        cell: u8,
        mutations: Mutations,
    },
    Removed {
        cell: u8,
    },
    /// Overwrites a cell with the value of another.
    Copied {
        from: u8,
        to: u8,
    },
    /// Reverts a cell to its value after an earlier write, as on a disk that loses acknowledged writes.
    Stale {
        cell: u8,
        write: u8,
    },
    /// Keeps the first lines of a cell, and reverts the others to their state after an earlier write.
    Torn {
        cell: u8,
        #[generator(4..10_u8)]
        lines: u8,
        write: u8,
    },
    Foreign {
        name: ForeignKey,
        from: u8,
    },
}

#[derive(Clone, Copy, Debug, TypeGenerator)]
enum ForeignKey {
    Block(#[generator(0..5_u8)] u8),
    Unaligned(u8),
    Last,
    Other,
}

/// A disk, with its durable state and its cells after each write.
struct History {
    states: Vec<Durable>,
    snapshots: Vec<KeyValues>,
    cells: KeyValues,
}

#[test]
fn a_damaged_disk_is_recovered_as_it_was_or_refused() {
    check!(8_000, Case, |case| {
        let mut history = History::of(case);
        let rolled_back = case
            .corruptions
            .iter()
            .any(|corruption| matches!(corruption, Corruption::Stale { .. } | Corruption::Torn { .. }));
        case.corruptions.iter().for_each(|corruption| history.corrupt(corruption));
        let (last_two, states) = (history.states.len().saturating_sub(2), &history.states);
        let recovered = store::recover(&history.cells);
        assert!(recovered.is_err() || history.cells.keys().iter().all(|key| is_known(key)), "foreign cells");
        match recovered {
            // A disk that has lost all cells is indistinguishable from a new one at this level.
            Ok(disk) if history.cells.is_empty() => assert_eq!(disk, Durable::default()),
            Ok(disk) if rolled_back => assert!(states.contains(&disk), "{disk:?} was never written"),
            Ok(disk) => assert!(states[last_two..].contains(&disk), "{disk:?} is not what was written last"),
            Err(error) => {
                let known =
                    history.cells.get(&error.cell).is_some() || error.found == store::FoundContent::Nothing;
                assert!(known, "{error} names a cell");
            }
        }
        history.check_repair();
        history.check_next_write();
    });
}

fn is_known(key: &str) -> bool {
    let start = key.strip_prefix("log/").and_then(|number| number.parse::<u64>().ok());
    key == "state" || start.is_some_and(|start| start % store::BLOCK == 1)
}

#[test]
fn any_texts_are_refused_or_a_disk() {
    #[derive(Clone, Debug, TypeGenerator)]
    struct Any {
        state: Mutations,
        texts: Vec<u8>,
    }
    let disk = "raftglass disk 1\nterm 4\nvote S2\nlast 2@3 #bf422eea\ntail 1\ncheck #459dbac2\n1 1 no-op \
                #bca47b08\n2 3 set x 5 #bf422eea";
    check!(40_000, Any, |any| {
        let texts = String::from_utf8_lossy(&any.texts);
        for text in [any.state.to_text(disk), texts.into_owned()] {
            let mut cells = KeyValues::default();
            cells.apply(&[Change::Set { key: "state".into(), value: text.as_str().into() }]);
            if let Ok(found) = store::recover(&cells) {
                assert_eq!(store::image(&found).get("state").as_deref(), Some(text.as_str()), "in one form");
            }
            if let Some(repair) = store::repair(&cells) {
                cells.apply(&repair.changes);
                assert_eq!(store::recover(&cells), Ok(repair.durable));
            }
        }
    });
}

impl History {
    fn of(case: &Case) -> History {
        let disk = Durable::default();
        let mut history = History {
            states: vec![disk],
            snapshots: vec![KeyValues::default()],
            cells: KeyValues::default(),
        };
        for (number, spec) in case.writes.iter().enumerate() {
            let write = spec.to_write(&history.states[number]);
            let changes = store::changes(&history.cells, &write);
            let last = number + 1 == case.writes.len();
            let completed = if last { usize::from(case.completed).min(changes.len()) } else { changes.len() };
            history.cells.apply(&changes[..completed]);
            let mut disk = history.states[number].clone();
            disk.complete(&write);
            history.states.push(disk);
            history.snapshots.push(history.cells.clone());
        }
        history
    }

    fn corrupt(&mut self, corruption: &Corruption) {
        let Some((key, value)) = self.corrupted_cell(corruption) else { return };
        let change = match value {
            Some(value) => Change::Set { key, value },
            None => Change::Remove { key },
        };
        self.cells.apply(&[change]);
    }

    /// Returns the key that `corruption` changes, and its new value (`None` if removed).
    fn corrupted_cell(&self, corruption: &Corruption) -> Option<(Arc<str>, Option<Arc<str>>)> {
        let keys = self.cells.keys();
        let key = |index: u8| keys.get(usize::from(index) % keys.len().max(1)).cloned();
        Some(match corruption {
            Corruption::Text { cell, mutations } => {
                let key = key(*cell)?;
                let text = mutations.to_text(&self.cells.get(&key)?);
                (key, Some(text.into()))
            }
            Corruption::Removed { cell } => (key(*cell)?, None),
            Corruption::Copied { from, to } => (key(*to)?, self.cells.get(&key(*from)?)),
            Corruption::Stale { cell, write } => {
                let key = key(*cell)?;
                let earlier = self.snapshots[usize::from(*write) % self.snapshots.len()].get(&key);
                (key, earlier)
            }
            Corruption::Torn { cell, lines, write } => {
                let key = key(*cell)?;
                let earlier = self.snapshots[usize::from(*write) % self.snapshots.len()].get(&key)?;
                let (now, lines) = (self.cells.get(&key)?, usize::from(*lines));
                let torn: Vec<&str> =
                    now.split('\n').take(lines).chain(earlier.split('\n').skip(lines)).collect();
                (key, Some(torn.join("\n").into()))
            }
            Corruption::Foreign { name, from } => (name.text().into(), self.cells.get(&key(*from)?)),
        })
    }

    /// Asserts that a repair yields only data that was written: a term and vote, and a prefix of a log.
    fn check_repair(&self) {
        let Some(repair) = store::repair(&self.cells) else { return };
        let kept = &repair.durable;
        let from = |disk: &&Durable| {
            let entries = kept.log().iter_from(Index(1));
            entries.eq(disk.log().iter_from(Index(1)).take(kept.log().last_index().0 as usize))
        };
        assert!(self.states.iter().any(|disk| (disk.term(), disk.vote()) == (kept.term(), kept.vote())));
        assert!(self.states.iter().any(|disk| from(&disk)), "{kept:?} was never written");
        let mut cells = self.cells.clone();
        cells.apply(&repair.changes);
        assert_eq!(store::recover(&cells).as_ref(), Ok(kept));
    }

    /// Performs another write on the corrupted disk, and asserts that recovery then returns that state or
    /// fails.
    fn check_next_write(&mut self) {
        let spec = WriteSpec {
            newer_term: true,
            vote: 1,
            cut: 0,
            conflict: false,
            entries: Entries::One { text: *b"more" },
        };
        let mut disk = self.states.pop().unwrap_or_default();
        let write = spec.to_write(&disk);
        let changes = store::changes(&self.cells, &write);
        self.cells.apply(&changes);
        disk.complete(&write);
        if let Ok(found) = store::recover(&self.cells) {
            assert_eq!(found, disk);
        }
    }
}

impl WriteSpec {
    fn to_write(&self, disk: &Durable) -> Write {
        let mut log = disk.log().clone();
        let cut = if self.conflict { u64::from(self.cut) } else { 0 };
        let changed_from = Index(log.last_index().next().0.saturating_sub(cut).max(1));
        log.truncate_from(changed_from);
        // An entry that replaces another has a different term (Figure 3, Log Matching).
        let newer = self.newer_term || cut > 0 || disk.term() == Term::ZERO;
        let term = if newer { disk.term().next() } else { disk.term() };
        let vote = if newer { ServerId::new(self.vote) } else { disk.vote() };
        for entry in self.entries.commands(log.last_index(), disk.log().last_index()) {
            log.append(Entry::command(term, entry));
        }
        Write { term, vote, log, changed_from }
    }
}

impl Entries {
    fn commands(self, last: Index, before: Index) -> Vec<Vec<u8>> {
        let count = match self {
            Entries::None => 0,
            Entries::One { text } => return vec![text.to_vec()],
            Entries::Few(count) | Entries::Many(count) => count.into(),
            Entries::Block => store::BLOCK - last.0 % store::BLOCK,
            Entries::Replacement => before.0 - last.0,
        };
        (0..count).map(|number| format!("set x {number}").into_bytes()).collect()
    }
}

impl ForeignKey {
    fn text(self) -> String {
        match self {
            ForeignKey::Block(number) => format!("log/{}", u64::from(number) * store::BLOCK + 1),
            ForeignKey::Unaligned(number) => format!("log/{number}"),
            ForeignKey::Last => format!("log/{}", u64::MAX),
            ForeignKey::Other => "snapshot".into(),
        }
    }
}
