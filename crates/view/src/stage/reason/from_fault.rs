//! Derives the reason why a step in the trace of another Raft is wrong.

use super::{Check, Operands, Purpose, Reason, Unsaved};
use raftglass_raft::Index;
use raftglass_trace::{DependentStep, Fault};

impl Reason {
    /// Returns the comparison that Figure 2 requires at a fault, or `None` if the fault has no operands to draw.
    #[must_use]
    pub fn of_fault(fault: &Fault) -> Option<Reason> {
        let server = fault.server();
        let entry = |index| Operands::Unsaved(Unsaved::Entries((index, index)));
        let operands = match *fault {
            Fault::Answer { said, right, why, .. } if said.agreed != right.agreed => {
                Reason::of_decision(server, &why?)?.operands
            }
            Fault::NotCommitted { why, .. } => Reason::of_decision(server, &why?)?.operands,
            Fault::SecondVote { term, voted_for, .. } => {
                Operands::GivenVote { candidate: server, voted_for, term }
            }
            Fault::NotElected { votes, .. } => {
                Operands::Replies { purpose: Purpose::Election, counted: votes }
            }
            Fault::NotSaved { entry: Some(last), .. } => entry(last.index),
            Fault::NotSaved { .. } => Operands::Unsaved(Unsaved::Vote),
            Fault::UnsavedState { step, .. } => match step {
                DependentStep::Accept(index) | DependentStep::Commit(index) => entry(index),
                // The checker has looked for this index in the saved log.
                DependentStep::Apply(index) => entry(Index(index)),
                DependentStep::Vote(_) | DependentStep::VoteRequest => Operands::Unsaved(Unsaved::Vote),
                DependentStep::Reply(_) => Operands::Unsaved(Unsaved::Term),
            },
            _ => return None,
        };
        Some(Reason { server, operands, check: Check::Violated })
    }
}
