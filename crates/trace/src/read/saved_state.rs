//! Parses the values that a server has saved, as the hook decodes them.

use crate::file_formats::json::Json;
use crate::model::{Event, EventKind, SavedList, SavedState, Test};

/// Maximum number of values of a state, and of integer fields of a list's element.
const MAX_VALUES: usize = 32;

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
