//! Runs a test, checks its trace against Figure 2, and cuts the trace of a failure after the first wrong step.

use super::evidence::Severity;
use super::harm::Harm;
use super::hints::{Evidence, Hint};
use super::observer::Observer;
use super::review::Review;
use crate::model::failure::Failure;
use crate::model::servers::Servers;
use crate::network::cluster::Setup;
use crate::network::event_log::EventLog;
use crate::network::step_log::StepLog;
use crate::network::trace::{TRACE_EPOCH, format_trace};
use crate::scenarios::harness::Lab;
use crate::scenarios::suite::{Report, SuitePart, Test};
use raftglass_trace::Fault;
use std::rc::Rc;

/// The times after the first wrong step at which a trace may end, in microseconds. The later ones are for
/// faults that only the following events prove.
const CUT_MARGINS: [u64; 5] = [1_000, 100_000, 1_000_000, 4_000_000, 16_000_000];

/// One run of a test, checked against Figure 2.
pub struct JudgedRun {
    /// The result of the scenario, which does not depend on `review`.
    pub report: Report,
    /// The trace, in the format of `docs/reference/trace-format.md`. If the scenario failed or a step is unsafe, it ends
    /// shortly after the first wrong step, if there is one.
    pub trace: String,
    /// The events that the servers were given until the end of `trace`, with their answers and prints.
    pub steps: StepLog,
    /// The check of `trace`, or `None` if it cannot be read.
    pub review: Option<Review>,
    /// Observations that may explain a failure, a warning or an inconclusive check.
    pub hints: Vec<Hint>,
    /// The history of the commands that the failure concerns.
    pub harm: Option<Harm>,
}

impl JudgedRun {
    /// Returns `trace` followed by the lines of `steps`. The other lines keep their numbers and verdicts.
    #[must_use]
    pub fn trace_with_steps(&self) -> String {
        self.steps.appended_to(&self.trace)
    }
}

impl Test {
    /// Runs the test with servers whose messages are JSON and that have one timer each, such as
    /// [`Programs`](crate::Programs), and checks the run against Figure 2.
    #[must_use]
    pub fn run_and_judge(&self, seed: u64, servers: Box<dyn Servers>) -> JudgedRun {
        let observations = Rc::default();
        let observer = Observer { servers, observations: Rc::clone(&observations) };
        let lab = Lab::new(Setup { recorded: true, ..self.setup(seed) }, Box::new(observer));
        let report = self.run_in(&lab);
        let members = lab.servers().into_iter().collect();
        let connected = lab.servers().into_iter().filter(|server| lab.is_connected(*server)).collect();
        let failure = report.verdict.as_ref().err().filter(|failure| failure.time_limit().is_none());
        let harm = failure.and_then(|failure| Harm::of(failure, lab.cluster_mut().servers(), members));
        let mut event_log = lab.finish().unwrap_or_default();
        // End the servers before the check, which can take a while.
        drop(lab);
        let mut trace = format_trace(&event_log, self.name, failure.is_some());
        let mut review = Review::of(&trace);
        let unsaved = review.as_ref().filter(|_| self.part != SuitePart::Persistence).and_then(unsaved_entry);
        if unsaved.is_some() {
            // Before the part on persistence, saving only the term and the vote is no worse than saving nothing.
            event_log.remove_saves();
            trace = format_trace(&event_log, self.name, failure.is_some());
            review = Review::of(&trace);
        }
        let observations = &observations.borrow();
        let mut hints =
            Evidence { report: &report, observations, review: review.as_ref(), members, connected }.hints();
        hints.extend(unsaved);
        let failed = review.as_ref().filter(|review| failure.is_some() || review.unsafe_step().is_some());
        let cut = failed.and_then(|review| self.cut(&event_log, review, failure));
        let mut steps = event_log.into_steps();
        let Some((end, trace, review)) = cut else {
            return JudgedRun { report, trace, steps, review, hints, harm };
        };
        steps.truncate(end);
        JudgedRun { report, trace, steps, review: Some(review), hints, harm }
    }

    /// Returns a timestamp shortly after the first wrong step of `whole`, with the trace up to it, which has the
    /// same verdict, and its review. Returns `None` if there is no such step, or it is harmless.
    fn cut(
        &self,
        event_log: &EventLog,
        whole: &Review,
        failure: Option<&Failure>,
    ) -> Option<(u64, String, Review)> {
        let (event, fault) = whole.judgement.fault().filter(|(_, fault)| !fault.is_harmless())?;
        // A step that may be harmless does not explain a failure, so the trace must go on.
        let last = match whole.unsafe_step() {
            Some(step) => step.event,
            None if whole.first_lead().is_some() => return None,
            None if !whole.can_explain(whole.first(Severity::Slow)?, failure?) => return None,
            None => event,
        };
        let time = whole.test()?.events.get(last)?.time.checked_sub(TRACE_EPOCH)?;
        CUT_MARGINS.into_iter().find_map(|margin| {
            let trace = format_trace(&event_log.until(time + margin)?, self.name, true);
            let review = Review::of(&trace)?;
            let is_same = review.judgement.fault() == Some((event, fault))
                && review.trace.index_offset == whole.trace.index_offset
                && review.unsafe_step().is_some() == whole.unsafe_step().is_some()
                && (review.unsafe_step().is_some()
                    || review.can_explain(review.first(Severity::Slow)?, failure?));
            is_same.then_some((time + margin, trace, review))
        })
    }
}

/// Returns a hint if the run's unsafe step is an entry that is acknowledged without a save.
fn unsaved_entry(review: &Review) -> Option<Hint> {
    matches!(review.unsafe_step()?.fault, Fault::NotSaved { entry: Some(_), .. }).then_some(Hint::LogNotSaved)
}
