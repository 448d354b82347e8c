//! The ways to read the term, the vote and the log from saved values.

use crate::model::{SavedList, SavedState};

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

    /// Returns whether the list in `state` may continue beyond the end of a log that has the `needed` entry. Its last
    /// element is then unused, or another number can be the log's length. `terms` are the layouts of the term.
    pub(crate) fn may_have_spare_elements(self, state: &SavedState, needed: Value, terms: &[Layout]) -> bool {
        let (Layout::Log { .. }, Some((term, index))) = (self, self.read(state)) else { return false };
        let may_be_length = |(position, number): (usize, &i64)| {
            (needed.1 - 1..=index).contains(number) && terms != [Layout::Term(position)]
        };
        index > needed.1 && (term <= 0 || state.numbers.iter().enumerate().any(may_be_length))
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
