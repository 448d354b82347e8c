//! The counterexample that is reported for a history that is not linearizable.

use super::Operation;
use std::fmt;

/// A counterexample to linearizability: one key's history up to the first response that no ordering explains.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Evidence {
    /// The operations on the key that were invoked up to the first unexplained response, in invocation order.
    /// Later responses are removed.
    pub operations: Vec<Operation>,
    /// Time of the first response that no ordering of the operations explains, in the history's own time
    /// unit.
    pub moment: u64,
    /// Whether the linearizability search gave up at its limit on visited states, so that the history may
    /// still be linearizable.
    pub undecided: bool,
}

impl fmt::Display for Evidence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.undecided {
            writeln!(f, "undecided, too many orders are possible at {}:", self.moment)?;
        } else {
            writeln!(
                f,
                "not linearizable: no order of these operations explains the reply at {}:",
                self.moment
            )?;
        }
        for Operation { client, command, invoked, answered } in &self.operations {
            match answered {
                Some((at, answer)) => {
                    let marker = if *at == self.moment { "  <- this one" } else { "" };
                    writeln!(
                        f,
                        "  {invoked:>10} .. {at:<10} client {client}: {command} -> {answer}{marker}"
                    )?;
                }
                None => writeln!(f, "  {invoked:>10} .. {:<10} client {client}: {command}", "?")?,
            }
        }
        Ok(())
    }
}
