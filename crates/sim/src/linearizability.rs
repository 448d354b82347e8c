//! A linearizability checker for client histories of the key-value store.
//!
//! A history is linearizable (Herlihy and Wing) if each operation can be placed at one instant between its
//! invocation and its response, so that executing the operations in that order yields the same responses.
//! Raft guarantees this to its clients (§8). An operation without a response may have taken effect at any
//! time after its invocation, or never.

mod evidence;
pub mod register;
mod search;

pub use evidence::Evidence;

use raftglass_node::kv::{Answer, Command};
use search::Verdict;
use std::collections::{BTreeMap, BTreeSet};

/// Maximum number of partial linearizations that [`check`] visits for one key before it gives up as undecided.
const MAX_STATES: usize = 100_000;

/// A client's command with its invocation time and its response.
///
/// Times may use any scale that all clients share, such as microseconds or an event count. An operation
/// precedes another if its response time is less than the other's invocation time; at equal times they are
/// concurrent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation {
    /// The client's ID. Used only when a counterexample is displayed.
    pub client: u64,
    /// The command that the client sent.
    pub command: Command,
    /// Time at which the command was first sent, in any unit that all clients share, such as microseconds or
    /// an event count.
    pub invoked: u64,
    /// Time (in the same unit as `invoked`) and content of the response. `None` if there was none, in which
    /// case the command may or may not have taken effect.
    pub answered: Option<(u64, Answer)>,
}

/// Checks that a history is linearizable. The operations may be in any order, and all keys are initially
/// absent.
///
/// Each key is checked separately: a history is linearizable if the history of each key is.
///
/// # Errors
/// Returns [`Evidence`] for the first key that is not linearizable, with its history up to the first offending
/// response, or else for the first key that exceeds the search limit.
pub fn check(history: &[Operation]) -> Result<(), Box<Evidence>> {
    check_with_progress(history, |_, _| ())
}

/// Like [`check`], but calls `on_progress` before each key with the numbers of checked keys and of all keys.
#[doc(hidden)]
pub fn check_with_progress(
    history: &[Operation],
    mut on_progress: impl FnMut(usize, usize),
) -> Result<(), Box<Evidence>> {
    let mut keys: BTreeMap<&str, Vec<&Operation>> = BTreeMap::new();
    for operation in history {
        keys.entry(operation.command.key()).or_default().push(operation);
    }
    let (count, mut undecided) = (keys.len(), None);
    for (done, mut operations) in keys.into_values().enumerate() {
        on_progress(done, count);
        operations.sort_by_key(|operation| operation.invoked);
        if let Err(evidence) = check_key(&operations, MAX_STATES) {
            if !evidence.undecided {
                return Err(evidence);
            }
            undecided.get_or_insert(evidence);
        }
    }
    undecided.map_or(Ok(()), Err)
}

/// Checks the operations on one key, which must be sorted by invocation time. Each search gives up after
/// `max_states` states.
pub(crate) fn check_key(operations: &[&Operation], max_states: usize) -> Result<(), Box<Evidence>> {
    match search::linearize(operations, max_states) {
        Verdict::Linearizable => Ok(()),
        verdict => Err(Box::new(shortest_failing_prefix(operations, verdict, max_states))),
    }
}

/// Returns the shortest prefix of one key's history that is not linearizable, as a counterexample. `verdict`
/// is that of the whole history. Binary search works because every prefix of a linearizable history is
/// linearizable.
fn shortest_failing_prefix(operations: &[&Operation], mut verdict: Verdict, max_states: usize) -> Evidence {
    let answers = operations.iter().filter_map(|operation| operation.answered.as_ref());
    let moments: Vec<u64> = answers.map(|(at, _)| *at).collect::<BTreeSet<u64>>().into_iter().collect();
    let (mut low, mut high) = (0, moments.len().saturating_sub(1));
    while low < high {
        let middle = low.midpoint(high);
        match check_prefix(operations, moments[middle], max_states) {
            Verdict::Linearizable => low = middle + 1,
            // A proven violation is better evidence than a shorter prefix that is undecided.
            Verdict::Undecided if verdict == Verdict::NotLinearizable => low = middle + 1,
            found => (high, verdict) = (middle, found),
        }
    }
    let moment = moments.get(high).copied().unwrap_or(u64::MAX);
    Evidence { operations: prefix(operations, moment), moment, undecided: verdict == Verdict::Undecided }
}

fn check_prefix(operations: &[&Operation], moment: u64, max_states: usize) -> Verdict {
    let truncated = prefix(operations, moment);
    search::linearize(&truncated.iter().collect::<Vec<_>>(), max_states)
}

/// Returns the history as it was at the time `moment`: later invocations and responses are removed.
fn prefix(operations: &[&Operation], moment: u64) -> Vec<Operation> {
    let invoked = operations.iter().filter(|operation| operation.invoked <= moment);
    invoked
        .map(|operation| Operation {
            answered: operation.answered.clone().filter(|(at, _)| *at <= moment),
            ..(*operation).clone()
        })
        .collect()
}
