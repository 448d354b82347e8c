//! Tables of the field values in an RPC's calls. They are collected only if the field names differ from those
//! of Figure 2, or an index is null.

use crate::file_formats::canonical_json::canonical;
use crate::file_formats::json::{Field, Json};
use crate::infer_rpcs::rpc_and_field_names::{RpcKind, field_meaning, is_negated_result};
use crate::model::FieldMeaning;
use std::collections::{BTreeMap, BTreeSet};
use xxhash_rust::xxh64::xxh64;

/// Maximum number of calls sampled per RPC, and of entries sampled from them.
const MAX_ROWS: usize = 50_000;
/// Maximum number of fields sampled per struct.
const MAX_FIELDS: usize = 64;

/// The value of one field in a sampled RPC, reduced to what is needed to infer the field's meaning.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) enum Cell {
    /// The field is absent or null.
    #[default]
    Missing,
    Bool(bool),
    Number(i64),
    /// Hash of a string or number that is not an integer.
    Text(u64),
    List,
    Object(u64),
}

impl Cell {
    pub(crate) fn of(value: &Json<'_>, raw: &str) -> Cell {
        let hash = || xxh64(canonical(value, raw).as_bytes(), 0);
        match value {
            Json::Null => Cell::Missing,
            Json::Bool(value) => Cell::Bool(*value),
            Json::List(_) => Cell::List,
            Json::Object(_) => Cell::Object(hash()),
            Json::Number(_) | Json::Text(_) => {
                value.as_i64().map_or_else(|| Cell::Text(hash()), Cell::Number)
            }
        }
    }

    pub(crate) fn number(self) -> Option<i64> {
        if let Cell::Number(number) = self { Some(number) } else { None }
    }

    /// Returns the value as a boolean. Also accepts 1 as true, and 0 and −1 as false.
    pub(crate) fn as_bool(self) -> Option<bool> {
        match self {
            Cell::Bool(value) => Some(value),
            Cell::Number(number @ -1..=1) => Some(number == 1),
            _ => None,
        }
    }
}

/// Sampled values of one struct, with a column per field and a row per occurrence.
#[derive(Debug, Default)]
pub(crate) struct Table {
    pub(crate) names: Vec<String>,
    /// Position of each name in `names`. The keys of a map in the arguments can make them very many.
    positions: BTreeMap<String, usize>,
    rows: Vec<Vec<Cell>>,
}

impl Table {
    fn add(&mut self, fields: &[Field<'_>]) {
        let mut row = vec![Cell::Missing; self.columns()];
        for field in fields {
            let known = self.positions.get(&*field.name).copied();
            let column = known.unwrap_or_else(|| {
                self.positions.insert(field.name.clone().into_owned(), self.names.len());
                self.names.push(field.name.clone().into_owned());
                self.names.len() - 1
            });
            if column < MAX_FIELDS {
                row.resize(row.len().max(column + 1), Cell::Missing);
                if let Some(cell) = row.get_mut(column) {
                    *cell = Cell::of(&field.value, field.raw);
                }
            }
        }
        self.rows.push(row);
    }

    pub(crate) fn len(&self) -> usize {
        self.rows.len()
    }

    pub(crate) fn columns(&self) -> usize {
        self.names.len().min(MAX_FIELDS)
    }

    /// Returns a value, or `Cell::Missing` if the row or column does not exist.
    pub(crate) fn cell(&self, row: usize, column: Option<usize>) -> Cell {
        let cell = || self.rows.get(row)?.get(column?).copied();
        cell().unwrap_or_default()
    }

    /// Returns whether the reply field at `row` and `column` means success, allowing for negated names such
    /// as `reject`; `None` if it is not a boolean.
    pub(crate) fn agrees(&self, row: usize, column: Option<usize>) -> Option<bool> {
        let value = self.cell(row, column).as_bool()?;
        Some(value != is_negated_result(self.names.get(column?)?))
    }

    pub(crate) fn column(&self, column: usize) -> impl Iterator<Item = Cell> {
        (0..self.rows.len()).map(move |row| self.cell(row, Some(column)))
    }

    /// Returns whether every field in a row is absent or null.
    pub(crate) fn is_empty_at(&self, row: usize) -> bool {
        self.rows.get(row).is_none_or(|row| row.iter().all(|cell| *cell == Cell::Missing))
    }

    /// Returns whether a column has the same value in every row.
    pub(crate) fn is_constant(&self, column: usize) -> bool {
        let mut cells = self.column(column);
        let first = cells.next().unwrap_or_default();
        cells.all(|cell| cell == first)
    }

    /// Returns whether two columns have equal values in every row.
    pub(crate) fn are_equal(&self, one: Option<usize>, other: Option<usize>) -> bool {
        one == other || (0..self.rows.len()).all(|row| self.cell(row, one) == self.cell(row, other))
    }

    /// Returns the meaning that the name of `column` suggests.
    pub(crate) fn meaning(&self, column: usize) -> Option<FieldMeaning> {
        field_meaning(self.names.get(column)?)
    }
}

/// The sampled calls of one RPC.
#[derive(Debug, Default)]
pub(crate) struct RpcSamples {
    pub(crate) args: Table,
    /// The reply to each call; an empty row if it was lost.
    pub(crate) replies: Table,
    /// Whether some handled call has no top-level field `from`, so that the sender must come from the
    /// arguments.
    pub(crate) lacks_sender: bool,
    /// Whether some handled call has that field.
    pub(crate) has_sender: bool,
    /// The different kinds that the arguments of single calls indicate, if the RPC's name indicates none.
    pub(crate) kinds: Vec<RpcKind>,
    /// Receiver of each call, and an identifier of its test.
    pub(crate) receivers: Vec<(Cell, usize)>,
    pub(crate) entries: Table,
    /// For each row of `entries`: the row of its call, and its position in the request, from 1.
    pub(crate) entry_positions: Vec<(usize, i64)>,
    /// Column of `args` that holds the list of entries.
    pub(crate) entries_column: Option<usize>,
}

impl RpcSamples {
    /// Returns the columns of `args` (fields of the RPC's arguments) that always equal the receiver's ID, and
    /// those that may hold the sender's ID.
    ///
    /// A sender normally also appears as a receiver at some point. If no column has such a value, as with a
    /// single leader, all other columns qualify.
    pub(crate) fn receiver_and_sender_columns(&self) -> (BTreeSet<usize>, BTreeSet<usize>) {
        let receiver_ids: BTreeSet<Cell> =
            self.receivers.iter().map(|(at, _)| *at).filter(|at| *at != Cell::Missing).collect();
        let is_receiver = |column: &usize| {
            let mut all =
                self.args.column(*column).zip(&self.receivers).filter(|(_, (at, _))| *at != Cell::Missing);
            all.all(|(cell, (at, _))| cell == *at)
        };
        let (receivers, others): (BTreeSet<usize>, BTreeSet<usize>) =
            (0..self.args.columns()).partition(is_receiver);
        let is_ever_receiver =
            |column: &&usize| self.args.column(**column).any(|cell| receiver_ids.contains(&cell));
        let senders: BTreeSet<usize> = others.iter().filter(is_ever_receiver).copied().collect();
        (receivers, if senders.is_empty() { others } else { senders })
    }

    pub(crate) fn add(&mut self, at: Cell, test: usize, args: &[Field<'_>], reply: &[Field<'_>]) {
        if self.args.len() >= MAX_ROWS {
            return;
        }
        let call = self.args.len();
        self.args.add(args);
        self.replies.add(reply);
        self.receivers.push((at, test));
        let is_list = |field: &&Field<'_>| field.value.items().iter().any(|item| !item.fields().is_empty());
        let Some(list) = args.iter().find(is_list) else { return };
        self.entries_column = self.entries_column.or_else(|| self.args.positions.get(&*list.name).copied());
        for (entry, position) in list.value.items().iter().zip(1..) {
            if self.entries.len() >= MAX_ROWS {
                return;
            }
            self.entries.add(entry.fields());
            self.entry_positions.push((call, position));
        }
    }
}
