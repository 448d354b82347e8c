//! Tracks the conditions that a question states, in words or in JSON fields, and whether each was used.

use super::pattern::Captures;
use raftglass_raft::ServerId;
use raftglass_text::learn::exam_solver as messages;
use std::cell::Cell;

/// The conditions of a question. Reading one marks it as used. A condition that contradicts an earlier one of
/// the same name is never marked, so [`Conditions::all_used`] reports it.
#[derive(Clone, Debug, Default)]
pub(super) struct Conditions(Vec<Condition>);

#[derive(Clone, Debug)]
struct Condition {
    name: &'static str,
    /// Numbers, or servers counted from 1.
    values: Vec<u64>,
    /// The clause or JSON field that states the condition.
    source: String,
    is_used: Cell<bool>,
}

impl Conditions {
    pub(super) fn add(&mut self, name: &'static str, values: Vec<u64>, source: &str) {
        self.0.push(Condition { name, values, source: source.to_owned(), is_used: Cell::new(false) });
    }

    /// Adds one condition for each name that a clause has captured.
    pub(super) fn add_captures(&mut self, captures: &Captures, source: &str) {
        let start = self.0.len();
        for (name, value) in captures {
            match self.0.iter_mut().skip(start).find(|condition| condition.name == *name) {
                Some(condition) => condition.values.push(*value),
                None => self.add(name, vec![*value], source),
            }
        }
    }

    /// Returns the values of all conditions named `name`, without marking them.
    pub(super) fn peek(&self, name: &str) -> Vec<u64> {
        self.named(name).flat_map(|condition| condition.values.iter().copied()).collect()
    }

    /// Returns whether there is a condition named `name`, without marking it.
    pub(super) fn has(&self, name: &str) -> bool {
        self.named(name).next().is_some()
    }

    /// Marks the conditions named `name` whose values satisfy `holds`.
    pub(super) fn accept(&self, name: &str, holds: impl Fn(&[u64]) -> bool) {
        self.named(name).filter(|condition| holds(&condition.values)).for_each(|one| one.is_used.set(true));
    }

    /// Marks the conditions named `name` that state `value`.
    pub(super) fn accept_value(&self, name: &str, value: u64) {
        self.accept(name, |values| values.iter().all(|stated| *stated == value));
    }

    /// Marks the conditions named `name` as used, and returns whether there is one.
    pub(super) fn mark_used(&self, name: &str) -> bool {
        self.accept(name, |_| true);
        self.has(name)
    }

    pub(super) fn number(&self, name: &str) -> Option<u64> {
        let first = *self.named(name).next()?.values.first()?;
        self.accept_value(name, first);
        Some(first)
    }

    pub(super) fn server(&self, name: &str) -> Option<ServerId> {
        self.number(name).and_then(server_id)
    }

    pub(super) fn list(&self, name: &str) -> Option<&[u64]> {
        let first = &self.named(name).next()?.values;
        self.accept(name, |values| values == first);
        Some(first)
    }

    /// Fails with a message that names the first condition that is not marked.
    pub(super) fn all_used(&self) -> Result<(), String> {
        let unused = self.0.iter().find(|condition| !condition.is_used.get());
        unused.map_or(Ok(()), |condition| Err(messages::unused_condition(&condition.source)))
    }

    fn named(&self, name: &str) -> impl Iterator<Item = &Condition> {
        self.0.iter().filter(move |condition| condition.name == name)
    }
}

/// Converts the value of a condition to a server.
pub(super) fn server_id(value: u64) -> Option<ServerId> {
    ServerId::new(u8::try_from(value).ok()?)
}

/// Converts a server to the value of a condition.
pub(super) fn server_value(server: ServerId) -> u64 {
    server.position() as u64 + 1
}
