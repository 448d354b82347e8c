//! The values that a server has saved, as the hook decodes them, and the ways to read Raft's state from them.

use crate::decode::json::Json;
use crate::model::{Event, EventKind, Test};

/// Maximum number of values of a state, and of integer fields of a list's element.
const MAX_VALUES: usize = 32;

/// The contents of a server's stable storage. The trace does not say which value is which.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SavedState {
    pub(crate) numbers: Vec<i64>,
    pub(crate) lists: Vec<SavedList>,
}

/// The length of a list, and the integer fields of its first and last element.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct SavedList {
    len: i64,
    first: Vec<i64>,
    pub(crate) last: Vec<i64>,
}

impl SavedState {
    /// Parses the field `state` of a line. Returns `None` unless all of it is understood.
    fn parse(json: &Json<'_>) -> Option<SavedState> {
        let mut state = SavedState::default();
        for value in short_list(json)? {
            let fields = |name| match value.get(name) {
                Some(fields) => short_list(fields)?.iter().map(Json::as_i64).collect(),
                None => Some(Vec::new()),
            };
            match value.get("len") {
                Some(len) => {
                    let len = len.as_i64().filter(|len| *len >= 0)?;
                    state.lists.push(SavedList { len, first: fields("first")?, last: fields("last")? });
                }
                None => state.numbers.push(value.as_i64()?),
            }
        }
        Some(state)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.numbers.is_empty() && self.lists.is_empty()
    }
}

fn short_list<'j, 'a>(json: &'j Json<'a>) -> Option<&'j [Json<'a>]> {
    matches!(json, Json::List(items) if items.len() <= MAX_VALUES).then(|| json.items())
}

/// The states of a trace with their line numbers, until its tests are known.
#[derive(Default)]
pub(crate) struct SavedStates(Vec<(usize, Option<SavedState>)>);

impl SavedStates {
    /// Keeps the state in `object`, from which `event` was parsed. Several in one line count as unreadable.
    pub(crate) fn add(&mut self, event: &Event, object: &Json<'_>) {
        let Some(state) = object.get("state").filter(|_| shows_disk(event)) else { return };
        match self.0.last_mut().filter(|(line, _)| *line == event.line) {
            Some((_, state)) => *state = None,
            None => self.0.push((event.line, SavedState::parse(state))),
        }
    }

    /// Moves the states of the events of `test` to [`Test::saved`].
    pub(crate) fn assign(&mut self, test: &mut Test) {
        for (event_index, event) in test.events.iter().enumerate().filter(|(_, event)| shows_disk(event)) {
            if let Ok(position) = self.0.binary_search_by_key(&event.line, |(line, _)| *line) {
                test.saved.push((event_index, self.0[position].1.take()));
            }
        }
    }
}

fn shows_disk(event: &Event) -> bool {
    matches!(event.what, EventKind::Save(_) | EventKind::Start(_))
}

/// A term and a second number: 0 for the term itself, the candidate of a vote, or the index of an entry.
pub(crate) type Value = (i64, i64);

/// A possible location of the term, the vote or the log among the saved values.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Layout {
    /// The number at this position is the term.
    Term(usize),
    /// The number at `vote` is the candidate's number plus `offset`.
    Vote { term: usize, vote: usize, offset: i64 },
    /// The number at `vote` shows only that the server has voted: it is 1 or, if `is_term`, the term.
    HasVoted { term: usize, vote: usize, is_term: bool },
    /// This list is the log, and this field of its elements is their term. If `skips_dummy`, a first element
    /// without a term is not counted.
    Log { list: usize, field: usize, skips_dummy: bool },
    /// The log is spread over all lists.
    SplitLog,
}

impl Layout {
    /// Returns the saved term, vote or last entry; `None` if `state` lacks it or the layout does not show it.
    pub(crate) fn read(self, state: &SavedState) -> Option<Value> {
        let number = |position: usize| state.numbers.get(position).copied();
        match self {
            Layout::Term(term) => Some((number(term)?, 0)),
            Layout::Vote { term, vote, offset } => {
                Some((number(term)?, number(vote)?.saturating_sub(offset)))
            }
            Layout::Log { list, field, skips_dummy } => {
                let SavedList { len, first, last } = state.lists.get(list)?;
                let has_dummy = skips_dummy && first.get(field).is_some_and(|term| *term <= 0);
                Some((last.get(field).copied().unwrap_or(i64::MAX), len - i64::from(has_dummy)))
            }
            Layout::HasVoted { .. } | Layout::SplitLog => None,
        }
    }

    /// Returns whether `state` may have the `needed` value, or a later one that supersedes it.
    pub(crate) fn covers(self, state: &SavedState, needed: Value) -> bool {
        let number = |position: usize| state.numbers.get(position).copied();
        match self {
            Layout::Term(_) | Layout::Log { .. } => {
                self.read(state).is_some_and(|(term, index)| term >= needed.0 && index >= needed.1)
            }
            Layout::Vote { term, .. } => number(term) > Some(needed.0) || self.read(state) == Some(needed),
            Layout::HasVoted { term, vote, is_term } => {
                let mark = if is_term { needed.0 } else { 1 };
                number(term) > Some(needed.0) || (number(term), number(vote)) == (Some(needed.0), Some(mark))
            }
            Layout::SplitLog => {
                state.lists.iter().map(|list| list.len).fold(0, i64::saturating_add) >= needed.1
            }
        }
    }
}
