//! Notices a program that answers the same events differently, by repeating the beginning of one process.

use super::parallel::lock;
use raftglass_trace::Json;
use std::mem;
use std::sync::Mutex;

/// Maximum number of events that are repeated.
const MAX_EVENTS: usize = 300;
/// The size of events and answers, in bytes, after which no more are kept.
const MAX_BYTES: usize = 100_000;

/// The largest conversation of the processes that have ended. It is usually that of a leader.
static LARGEST: Mutex<Conversation> = Mutex::new(Conversation { exchanges: Vec::new(), bytes: 0 });

/// The first events of a process, each with its answer.
#[derive(Default)]
pub(super) struct Conversation {
    exchanges: Vec<(String, String)>,
    bytes: usize,
}

impl Conversation {
    pub(super) fn add(&mut self, event: &str, answer: &str) {
        if self.exchanges.len() < MAX_EVENTS && self.bytes < MAX_BYTES {
            self.bytes += event.len() + answer.len();
            self.exchanges.push((event.to_owned(), answer.to_owned()));
        }
    }

    /// Keeps this conversation if it is the largest so far.
    pub(super) fn submit(self) {
        let largest = &mut *lock(&LARGEST);
        if self.bytes > largest.bytes {
            *largest = self;
        }
    }

    /// Removes and returns the largest conversation.
    pub(super) fn take_largest() -> Conversation {
        mem::take(&mut lock(&LARGEST))
    }

    /// Gives the events to `ask`, until it has no answer. Returns whether an answer differs from the recorded one.
    pub(super) fn differs(&self, mut ask: impl FnMut(&str) -> Option<String>) -> bool {
        let mut pairs = self.exchanges.iter().map_while(|(event, answer)| Some((answer, ask(event)?)));
        pairs.any(|(first, second)| {
            Json::read(first)
                .zip(Json::read(&second))
                .is_some_and(|((first, _), (second, _))| !is_same(&first, &second))
        })
    }
}

/// Compares two values, but not the order of their fields.
fn is_same(first: &Json<'_>, second: &Json<'_>) -> bool {
    match (first, second) {
        (Json::Object(fields), Json::Object(others)) => {
            let [fields, others] = [fields, others].map(|fields| {
                let mut sorted = Vec::from_iter(fields);
                sorted.sort_by(|one, other| one.name.cmp(&other.name));
                sorted
            });
            fields.len() == others.len()
                && fields
                    .iter()
                    .zip(others)
                    .all(|(one, other)| one.name == other.name && is_same(&one.value, &other.value))
        }
        (Json::List(items), Json::List(others)) => {
            items.len() == others.len() && items.iter().zip(others).all(|(item, other)| is_same(item, other))
        }
        _ => first == second,
    }
}
