//! Depth-first search for a linearization (Wing and Gong), with memoization of visited states (Lowe).

use super::Operation;
use super::register::{Value, apply, changed_nothing};
use raftglass_node::kv::{Answer, Command};
use std::collections::BTreeMap;

/// The result of the search for a linearization of one key's history.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Verdict {
    /// Some sequential order of the operations explains all responses.
    Linearizable,
    /// No sequential order of the operations explains all responses.
    NotLinearizable,
    /// The search gave up at its limit on visited states, without finding a linearization.
    Undecided,
}

/// Searches for a linearization of one key's operations, which must be sorted by invocation time.
pub fn linearize(operations: &[&Operation], max_states: usize) -> Verdict {
    let (answered, pending): (Vec<&Operation>, Vec<&Operation>) =
        operations.iter().partition(|operation| operation.answered.is_some());
    let answered =
        answered.into_iter().filter_map(|operation| Some((operation, operation.answered.as_ref()?)));
    Search { answered: answered.collect(), pending, seen: BTreeMap::new(), visited: 0 }.run(max_states)
}

struct Search<'a> {
    answered: Vec<(&'a Operation, &'a (u64, Answer))>,
    /// Operations without a response. Each may or may not have taken effect.
    pending: Vec<&'a Operation>,
    /// Memo of the visited search states. Maps the set of answered operations that are linearized, and the
    /// key's resulting value, to the sets of unanswered operations that were used to get there.
    seen: BTreeMap<(LinearizedSet, Value), Vec<Vec<usize>>>,
    visited: usize,
}

/// The indexes of the answered operations that are linearized: all below `first_missing`, and those in
/// `later`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct LinearizedSet {
    first_missing: usize,
    later: Vec<usize>,
}

/// A state of the linearizability search: the operations ordered so far, and the key's resulting value.
#[derive(Clone)]
struct State {
    linearized: LinearizedSet,
    linearized_pending: Vec<usize>,
    value: Value,
    /// Whether the last linearized operation is one without a response, so that no client has observed its
    /// value yet.
    unobserved: bool,
}

impl Search<'_> {
    fn run(mut self, max_states: usize) -> Verdict {
        let linearized = LinearizedSet { first_missing: 0, later: Vec::new() };
        let mut stack =
            vec![State { linearized, linearized_pending: Vec::new(), value: None, unobserved: false }];
        while let Some(state) = stack.pop() {
            if state.linearized.first_missing == self.answered.len() {
                return Verdict::Linearizable;
            }
            if self.visit(&state) {
                self.visited += 1;
                if self.visited > max_states {
                    return Verdict::Undecided;
                }
                stack.append(&mut self.successors(&state));
            }
        }
        Verdict::NotLinearizable
    }

    /// Marks a search state as visited. Returns `false` if it can be pruned, because an equal state was
    /// already reached with a subset of its unanswered operations.
    fn visit(&mut self, state: &State) -> bool {
        let seen = self.seen.entry((state.linearized.clone(), state.value.clone())).or_default();
        let dominates =
            |subset: &Vec<usize>| subset.iter().all(|index| state.linearized_pending.contains(index));
        if seen.iter().any(dominates) {
            return false;
        }
        seen.push(state.linearized_pending.clone());
        true
    }

    /// Returns the search states reached by linearizing one more operation, the most promising last. Servers
    /// usually execute operations in invocation order; if that does not explain the next response, an
    /// unanswered operation may have come first.
    fn successors(&self, state: &State) -> Vec<State> {
        let (candidates, until) = self.candidates(&state.linearized);
        let explains_first = |value: &Value| {
            let first = candidates.first().map(|number| self.answered[*number]);
            first.is_some_and(|(operation, (_, answer))| apply(value, &operation.command).0 == *answer)
        };
        let (mut explaining, mut next): (Vec<State>, Vec<State>) = self
            .pending_successors(state, until)
            .into_iter()
            .partition(|candidate| !explains_first(&state.value) && explains_first(&candidate.value));
        for number in candidates.iter().rev().copied() {
            let (operation, (_, answer)) = self.answered[number];
            let (expected, value) = apply(&state.value, &operation.command);
            if expected != *answer || (state.unobserved && is_blind_write(&operation.command)) {
                continue;
            }
            let linearized_pending = state.linearized_pending.clone();
            let successor = State {
                linearized: state.linearized.with(number),
                linearized_pending,
                value,
                unobserved: false,
            };
            if changed_nothing(&operation.command, answer) {
                // An operation that changes nothing can be linearized first without losing any solution.
                return vec![successor];
            }
            next.push(successor);
        }
        next.append(&mut explaining);
        next
    }

    /// Returns the indexes of the answered operations that may be linearized next, and the earliest response
    /// time among those not linearized yet. Candidates are those invoked no later than that time.
    fn candidates(&self, linearized: &LinearizedSet) -> (Vec<usize>, u64) {
        let (mut until, mut candidates) = (u64::MAX, Vec::new());
        for (number, (operation, (at, _))) in self.answered.iter().enumerate().skip(linearized.first_missing)
        {
            if operation.invoked > until {
                break;
            }
            if !linearized.later.contains(&number) {
                until = until.min(*at);
                candidates.push(number);
            }
        }
        candidates.retain(|number| self.answered[*number].0.invoked <= until);
        (candidates, until)
    }

    /// Returns the search states reached by linearizing one more unanswered operation that was invoked by the
    /// time `until` and changes the value. Of equal commands, only the earliest is tried.
    fn pending_successors(&self, state: &State, until: u64) -> Vec<State> {
        let (mut next, mut tried) = (Vec::new(), Vec::new());
        for (number, operation) in self.pending.iter().enumerate() {
            let possible = operation.invoked <= until && !state.linearized_pending.contains(&number);
            if !possible || tried.contains(&&operation.command) {
                continue;
            }
            tried.push(&operation.command);
            let (_, value) = apply(&state.value, &operation.command);
            if value != state.value && !(state.unobserved && is_blind_write(&operation.command)) {
                let linearized_pending = [&state.linearized_pending[..], &[number]].concat();
                next.push(State {
                    linearized: state.linearized.clone(),
                    linearized_pending,
                    value,
                    unobserved: true,
                });
            }
        }
        next
    }
}

/// Returns whether a command's effect and response are independent of the previous value, so that a pending
/// operation right before it is redundant.
fn is_blind_write(command: &Command) -> bool {
    matches!(command, Command::Set { .. })
}

impl LinearizedSet {
    fn with(&self, number: usize) -> LinearizedSet {
        let mut linearized = self.clone();
        linearized.later.insert(self.later.partition_point(|later| *later < number), number);
        while linearized.later.first() == Some(&linearized.first_missing) {
            linearized.later.remove(0);
            linearized.first_missing += 1;
        }
        linearized
    }
}
