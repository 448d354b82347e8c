//! Detects a restart after a save that may have erased the snapshot, in a trace without hashes.

use crate::model::{EventKind, Hint, Test};
use std::collections::BTreeMap;

/// Returns [`Hint::SaveWithoutSnapshot`] for the last such restart.
pub(crate) fn find(test: &Test) -> Option<Hint> {
    // Line numbers of each server's last save with a snapshot, and of the next save.
    let mut saves: BTreeMap<_, (usize, Option<usize>)> = BTreeMap::new();
    let mut hint = None;
    for (event_index, event) in test.events.iter().enumerate() {
        match event.what {
            EventKind::Save(server) if test.details_of(event_index).snapshot.is_some() => {
                saves.insert(server, (event.line, None));
            }
            // The tester also saves when it stops a server.
            EventKind::Save(server) if test.saved_state(event_index).is_ok_and(|state| !state.is_empty()) => {
                saves.entry(server).and_modify(|(_, next)| *next = next.or(Some(event.line)));
            }
            EventKind::Start(server) => {
                if let Some((with, Some(without))) = saves.remove(&server) {
                    hint = Some(Hint::SaveWithoutSnapshot { server, lines: [with, without, event.line] });
                }
            }
            _ => {}
        }
    }
    hint
}
