//! What the structs of a program hold, call by call. It is gone through only where names alone do not tell what a field is.

use super::json::{Field, Json};
use super::names::says_refused;
use std::collections::BTreeSet;
use xxhash_rust::xxh64::xxh64;

/// So many calls of a name are looked at, and so many entries in them.
const MOST_ROWS: usize = 50_000;
/// A struct of more fields is no message of Raft.
const MOST_FIELDS: usize = 64;

/// A value, as far as it shows what its field is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) enum Cell {
    /// The field is not there, or holds null.
    #[default]
    Nothing,
    Bool(bool),
    Number(i64),
    /// Anything else, by its hash.
    Text(u64),
    List,
    Object(u64),
}

impl Cell {
    pub(super) fn of(value: &Json<'_>, raw: &str) -> Cell {
        let hash = || xxh64(raw.as_bytes(), 0);
        match value {
            Json::Null => Cell::Nothing,
            Json::Bool(yes) => Cell::Bool(*yes),
            Json::List(_) => Cell::List,
            Json::Object(_) => Cell::Object(hash()),
            Json::Number(_) | Json::Text(_) => {
                value.number().map_or_else(|| Cell::Text(hash()), Cell::Number)
            }
        }
    }

    pub(super) fn number(self) -> Option<i64> {
        if let Cell::Number(number) = self { Some(number) } else { None }
    }

    /// Some write 1 and 0, or −1.
    pub(super) fn yes(self) -> Option<bool> {
        match self {
            Cell::Bool(yes) => Some(yes),
            Cell::Number(number @ -1..=1) => Some(number == 1),
            _ => None,
        }
    }
}

/// The fields of one struct, and their values in each call.
#[derive(Debug, Default)]
pub(super) struct Table {
    pub(super) names: Vec<String>,
    rows: Vec<Vec<Cell>>,
}

impl Table {
    fn add(&mut self, fields: &[Field<'_>]) {
        let mut row = vec![Cell::Nothing; self.names.len()];
        for field in fields {
            let known = self.names.iter().position(|name| *name == field.name);
            let column = known.unwrap_or_else(|| {
                self.names.push(field.name.clone().into_owned());
                self.names.len() - 1
            });
            if column < MOST_FIELDS {
                row.resize(row.len().max(column + 1), Cell::Nothing);
                if let Some(cell) = row.get_mut(column) {
                    *cell = Cell::of(&field.value, field.raw);
                }
            }
        }
        self.rows.push(row);
    }

    pub(super) fn len(&self) -> usize {
        self.rows.len()
    }

    pub(super) fn columns(&self) -> usize {
        self.names.len().min(MOST_FIELDS)
    }

    /// A field that the struct does not have holds nothing.
    pub(super) fn cell(&self, row: usize, column: Option<usize>) -> Cell {
        let cell = || self.rows.get(row)?.get(column?).copied();
        cell().unwrap_or_default()
    }

    /// Whether a field says that what was asked is granted.
    pub(super) fn agrees(&self, row: usize, column: Option<usize>) -> Option<bool> {
        let yes = self.cell(row, column).yes()?;
        Some(yes != column.and_then(|column| self.names.get(column)).is_some_and(|name| says_refused(name)))
    }

    pub(super) fn column(&self, column: usize) -> impl Iterator<Item = Cell> {
        (0..self.rows.len()).map(move |row| self.cell(row, Some(column)))
    }

    /// Whether there was nothing to read in a call.
    pub(super) fn is_empty_at(&self, row: usize) -> bool {
        self.rows.get(row).is_none_or(|row| row.iter().all(|cell| *cell == Cell::Nothing))
    }

    /// Whether a field holds the same in all calls.
    pub(super) fn is_constant(&self, column: usize) -> bool {
        let mut cells = self.column(column);
        let first = cells.next().unwrap_or_default();
        cells.all(|cell| cell == first)
    }

    /// Whether two fields always hold the same.
    pub(super) fn are_equal(&self, one: Option<usize>, other: Option<usize>) -> bool {
        one == other || (0..self.rows.len()).all(|row| self.cell(row, one) == self.cell(row, other))
    }
}

/// All calls of one RPC.
#[derive(Debug, Default)]
pub(super) struct Calls {
    pub(super) args: Table,
    /// The reply to each; nothing where it was lost.
    pub(super) replies: Table,
    /// Whether a field has to tell who asks, because the network does not.
    pub(super) lacks_sender: bool,
    /// Who was asked, and in which test.
    pub(super) at: Vec<(Cell, usize)>,
    pub(super) entries: Table,
    /// In which call each entry was, and at which place, from 1.
    pub(super) places: Vec<(usize, i64)>,
    /// The field that holds the entries.
    pub(super) list: Option<usize>,
}

impl Calls {
    /// The fields that say who is asked, and those that can say who asks: he is asked, too, sooner or later, unless there is only
    /// one leader.
    pub(super) fn parties(&self) -> (BTreeSet<usize>, BTreeSet<usize>) {
        let asked: BTreeSet<Cell> =
            self.at.iter().map(|(at, _)| *at).filter(|at| *at != Cell::Nothing).collect();
        let is_receiver = |column: &usize| {
            let mut all = self.args.column(*column).zip(&self.at).filter(|(_, (at, _))| *at != Cell::Nothing);
            all.all(|(cell, (at, _))| cell == *at)
        };
        let (receivers, others): (BTreeSet<usize>, BTreeSet<usize>) =
            (0..self.args.columns()).partition(is_receiver);
        let is_asked = |column: &&usize| self.args.column(**column).any(|cell| asked.contains(&cell));
        let senders: BTreeSet<usize> = others.iter().filter(is_asked).copied().collect();
        (receivers, if senders.is_empty() { others } else { senders })
    }

    pub(super) fn add(&mut self, at: Cell, test: usize, args: &[Field<'_>], reply: &[Field<'_>]) {
        if self.args.len() >= MOST_ROWS {
            return;
        }
        let call = self.args.len();
        self.args.add(args);
        self.replies.add(reply);
        self.at.push((at, test));
        let is_list = |field: &&Field<'_>| field.value.items().iter().any(|item| !item.fields().is_empty());
        let Some(list) = args.iter().find(is_list) else { return };
        self.list = self.list.or_else(|| self.args.names.iter().position(|name| *name == list.name));
        for (entry, place) in list.value.items().iter().zip(1..) {
            if self.entries.len() >= MOST_ROWS {
                return;
            }
            self.entries.add(entry.fields());
            self.places.push((call, place));
        }
    }
}
