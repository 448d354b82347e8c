//! Checks the trace of a run against Figure 2, and weighs the steps that depart from it.

use super::evidence::{Evidence, Severity};
use crate::model::failure::Failure;
use crate::network::trace::TRACE_EPOCH;
use raftglass_raft::{Body, Message, ServerId, Term};
use raftglass_sim::Micros;
use raftglass_trace::{Fault, FaultPlace, Judgement, Request, Test, Trace, Verdict};
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::mem::discriminant;

/// The longest time for which one of MIT's tests waits for an agreement, in microseconds.
const MAX_WAIT: u64 = 12_000_000;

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

    /// Returns the first step that can break safety, even if this run survived it.
    #[must_use]
    pub fn unsafe_step(&self) -> Option<WrongStep<'_>> {
        self.first(Severity::Unsafe)
    }

    /// Returns the first departure from Figure 2 that is not known to be unsafe.
    #[must_use]
    pub fn warning(&self) -> Option<WrongStep<'_>> {
        self.findings().into_iter().find(|(_, severity)| *severity != Severity::Unsafe).map(|(step, _)| step)
    }

    /// Returns the steps to report, in the order of the trace: the checker's own, and the first unsafe one. Steps
    /// of a safe extension are left out beside an unsafe one.
    #[must_use]
    pub fn findings(&self) -> Vec<(WrongStep<'_>, Severity)> {
        let (mut findings, mut has_unsafe_step) = (Vec::new(), false);
        for (step, severity) in self.departures() {
            let is_first_unsafe =
                severity == Severity::Unsafe && !std::mem::replace(&mut has_unsafe_step, true);
            if is_first_unsafe || self.judgement.faults().any(|(event, _)| event == step.event) {
                findings.push((step, severity));
            }
        }
        findings.retain(|(_, severity)| !has_unsafe_step || *severity != Severity::Extension);
        findings
    }

    /// Returns the first of the [findings](Review::findings) that may or may not be harmless.
    #[must_use]
    pub fn first_lead(&self) -> Option<WrongStep<'_>> {
        self.findings().into_iter().find(|(_, severity)| severity.is_lead()).map(|(step, _)| step)
    }

    /// Returns whether a step that only costs time can explain `failure`: the run lacks progress, and steps of this
    /// kind continue in its last seconds.
    pub(crate) fn can_explain(&self, step: WrongStep<'_>, failure: &Failure) -> bool {
        let Some(test) = self.test().filter(|_| failure.is_lack_of_progress()) else { return false };
        let end = test.events.iter().map(|event| event.time).max().unwrap_or(0);
        let with_leader = terms_with_leader(test);
        test.events.iter().zip(&self.judgement.verdicts).any(|(event, verdict)| {
            let (Verdict::Wrong(fault) | Verdict::Follows(fault)) = verdict else { return false };
            let is_alike = match (&**fault, step.fault) {
                (Fault::Answer { vote, .. }, Fault::Answer { vote: other, .. }) => vote == other,
                (fault, other) => discriminant(fault) == discriminant(other),
            };
            is_alike && end - event.time <= MAX_WAIT && !is_sticky(fault, &with_leader)
        })
    }

    /// Returns whether `fault` is a refused vote that leader stickiness (§6) may explain.
    #[must_use]
    pub fn may_be_sticky(&self, fault: &Fault) -> bool {
        self.test().is_some_and(|test| is_sticky(fault, &terms_with_leader(test)))
    }

    /// Returns the first step of this severity.
    pub(crate) fn first(&self, severity: Severity) -> Option<WrongStep<'_>> {
        self.departures().find(|(_, other)| *other == severity).map(|(step, _)| step)
    }

    /// Returns the step that departs from Figure 2 if the checker's guesses are right.
    pub(crate) fn doubt(&self) -> Option<WrongStep<'_>> {
        self.judgement.doubt.as_ref().and_then(|(event, fault)| self.step(*event, fault))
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
        // The trace's reader adds 1 to the number of each server.
        let number = step.fault.server().number() - 1;
        Some((ServerId::new(number)?, Micros(time.checked_sub(TRACE_EPOCH)?)))
    }

    /// Returns the virtual time at which a wrong step was decided: that of the loss that it reveals, or else its own.
    #[must_use]
    pub fn deciding_time(&self, step: WrongStep<'_>) -> Option<Micros> {
        let loss = step
            .fault
            .loss()
            .and_then(|loss| self.test()?.events.iter().find(|event| event.line == loss.line));
        match loss {
            Some(event) => event.time.checked_sub(TRACE_EPOCH).map(Micros),
            None => self.server_and_time(step).map(|(_, time)| time),
        }
    }

    /// Returns every step that departs from Figure 2, including possible consequences of earlier ones.
    fn departures(&self) -> impl Iterator<Item = (WrongStep<'_>, Severity)> {
        let evidence = OnceCell::new();
        self.judgement.verdicts.iter().enumerate().filter_map(move |(event, verdict)| {
            let (Verdict::Wrong(fault) | Verdict::Follows(fault)) = verdict else { return None };
            let (test, is_first) = (self.test()?, matches!(verdict, Verdict::Wrong(_)));
            let severity = evidence.get_or_init(|| Evidence::of(test)).severity(
                test.events.get(event)?,
                fault,
                is_first,
            );
            Some((self.step(event, fault)?, severity))
        })
    }

    fn step<'a>(&self, event: usize, fault: &'a Fault) -> Option<WrongStep<'a>> {
        Some(WrongStep { event, line: self.test()?.events.get(event)?.line, fault })
    }
}

/// Returns each server with the terms in which it leads, or hears from a leader.
fn terms_with_leader(test: &Test) -> BTreeSet<(ServerId, Term)> {
    let mut terms = BTreeSet::new();
    for (_, call) in test.calls() {
        if let Request::Message(Message { from, to, term, body: Body::AppendEntries { .. } }) = call.request {
            terms.insert((from, term));
            terms.extend(call.handled().map(|_| (to, term)));
        }
    }
    terms
}

/// Returns whether `fault` is a vote refusal that keeps an earlier term, in which the server has had a leader.
fn is_sticky(fault: &Fault, with_leader: &BTreeSet<(ServerId, Term)>) -> bool {
    matches!(fault, Fault::Answer { server, vote: true, term, said, .. }
        if !said.agreed && said.term < *term && with_leader.contains(&(*server, said.term)))
}
