//! Checks the trace of a run against Figure 2, and separates unsafe steps from those that only cost time.

use super::trace::TRACE_EPOCH;
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_trace::{Fault, FaultPlace, Judgement, Test, Trace, Verdict};

/// The trace of one run, with the verdicts on its steps.
pub struct Review {
    /// The parsed trace. Its first test is the run.
    pub trace: Trace,
    /// The verdicts on the events of that test.
    pub judgement: Judgement,
}

/// A step of a run that violates Figure 2.
#[derive(Clone, Copy, Debug)]
pub struct WrongStep<'a> {
    /// Index of the step in the events of the trace's test.
    pub event: usize,
    /// Line of the step in the trace, from 1.
    pub line: usize,
    /// The violation.
    pub fault: &'a Fault,
}

impl Review {
    /// Parses and checks the trace of one run. Returns `None` if it has no messages.
    #[must_use]
    pub fn of(text: &str) -> Option<Review> {
        let trace = Trace::read(text.as_bytes()).ok()?;
        let judgement = trace.tests.first()?.judge();
        Some(Review { trace, judgement })
    }

    /// Returns the run as a test of the trace.
    #[must_use]
    pub fn test(&self) -> Option<&Test> {
        self.trace.tests.first()
    }

    /// Returns the first step that can break safety, even if this run survived it. After a warning, the state of
    /// a server is uncertain, so only those steps count that are wrong in any state.
    #[must_use]
    pub fn unsafe_step(&self) -> Option<WrongStep<'_>> {
        self.wrong_steps().find(|step| can_break_safety(step.fault)).or_else(|| {
            self.judgement.verdicts.iter().enumerate().find_map(|(event, verdict)| match verdict {
                Verdict::Follows(fault) if is_unsafe_in_any_state(fault) => self.step(event, fault),
                _ => None,
            })
        })
    }

    /// Returns the first deviation from Figure 2 that can only cost time.
    #[must_use]
    pub fn warning(&self) -> Option<WrongStep<'_>> {
        self.wrong_steps().find(|step| !can_break_safety(step.fault))
    }

    /// Returns whether the messages were understood well enough to rule out a wrong step, or to find one.
    #[must_use]
    pub fn is_conclusive(&self) -> bool {
        self.test().is_some_and(|test| !test.is_inconclusive(&self.judgement))
    }

    /// Returns whether the check is inconclusive only because the trace exceeds the size limit, which is no fault
    /// of the servers.
    #[must_use]
    pub fn is_only_truncated(&self) -> bool {
        let Judgement { judged, doubt, .. } = &self.judgement;
        *judged > 0
            && doubt.is_none()
            && self.test().is_some_and(|test| test.truncated && test.unread.is_none())
    }

    /// Returns the server that took a wrong step, and the virtual time of the step, in a run of
    /// [`Programs`](crate::Programs).
    #[must_use]
    pub fn server_and_time(&self, step: WrongStep<'_>) -> Option<(ServerId, Micros)> {
        let event = self.test()?.events.get(step.event)?;
        let time = match event.call() {
            Some(call) if step.fault.place() == FaultPlace::Request => call.sent,
            _ => event.time,
        };
        // The trace's reader numbers the servers anew.
        let number = self.trace.name_of(step.fault.server()).strip_prefix('S')?.parse().ok()?;
        Some((ServerId::new(number)?, Micros(time.checked_sub(TRACE_EPOCH)?)))
    }

    pub(super) fn wrong_steps(&self) -> impl Iterator<Item = WrongStep<'_>> {
        self.judgement.faults().filter_map(|(event, fault)| self.step(event, fault))
    }

    fn step<'a>(&self, event: usize, fault: &'a Fault) -> Option<WrongStep<'a>> {
        Some(WrongStep { event, line: self.test()?.events.get(event)?.line, fault })
    }
}

/// Returns whether a fault can lead to a violation of Figure 3. A refusal cannot, unless it shows that the
/// server has lost an entry.
fn can_break_safety(fault: &Fault) -> bool {
    match fault {
        Fault::Answer { said, right, .. } => said.agreed && !right.agreed || fault.loss().is_some(),
        Fault::OldTerm { .. } | Fault::NobodyLeads { .. } => false,
        _ => true,
    }
}

/// Returns whether a fault follows from the messages alone, without an assumption about a server's state.
fn is_unsafe_in_any_state(fault: &Fault) -> bool {
    matches!(
        fault,
        Fault::NotSaved { .. }
            | Fault::NotElected { .. }
            | Fault::SecondLeader { .. }
            | Fault::NotCommitted { .. }
            | Fault::ChangedTerm { .. }
            | Fault::ChangedEntry { .. }
            | Fault::OtherCommand { .. }
    )
}
