//! Checks the history of a replicated list, whose commands and reads all return its length.

use std::collections::BTreeMap;

/// The result of an [`Operation`], as its client saw it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// The list had this length afterwards.
    Answered(usize),
    /// The operation was not executed, and never will be.
    Refused,
    /// The operation may be executed at any later time.
    Unknown,
}

/// One request of a client.
#[derive(Clone, Debug)]
pub struct Operation {
    /// The unique value that a command appends, or `None` for a read.
    pub command: Option<u64>,
    /// Time of the call.
    pub invoked: u64,
    /// Time of the result.
    pub returned: u64,
    /// The result.
    pub outcome: Outcome,
}

/// Asserts that the final `list` is a linearization: it explains every result, and respects the order in time.
///
/// # Panics
/// Panics with the first operation that it does not explain.
pub fn assert_linearizable(history: &[Operation], list: &[u64]) {
    let positions: BTreeMap<u64, usize> = list.iter().copied().zip(1..).collect();
    assert_eq!(positions.len(), list.len(), "a command ran twice");
    let mut order = Vec::new();
    for operation in history {
        let position = operation.command.map(|command| positions.get(&command).copied());
        let (length, returned) = match (position, operation.outcome) {
            (None, Outcome::Answered(length)) if length <= list.len() => (length, operation.returned),
            (Some(Some(position)), Outcome::Answered(length)) if position == length => {
                (length, operation.returned)
            }
            (Some(Some(position)), Outcome::Unknown) => (position, u64::MAX),
            (None | Some(None), Outcome::Refused | Outcome::Unknown) => continue,
            _ => panic!("{operation:?} has the position {position:?}"),
        };
        // A read follows the command whose length it returns.
        order.push((length, operation.command.is_none(), operation.invoked, returned));
    }
    order.sort_unstable();
    let mut latest_invocation = 0;
    for (length, _, invoked, returned) in order {
        latest_invocation = latest_invocation.max(invoked);
        assert!(returned >= latest_invocation, "{length} was returned before an earlier operation began");
    }
}
