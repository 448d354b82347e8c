//! Ends a run of all tests after a part in which every test fails in the same way. Later parts would only repeat that.

use super::results::{Results, TestResult};
use super::selection;
use raftglass_lab::{Assessment, Failure, Hint, ProgramFault, SuitePart, schedules};
use raftglass_text::lab as text;
use raftglass_trace::Fault;
use std::mem::{Discriminant, discriminant};

/// The kind of something that a failed run shows, without its servers, times and commands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Symptom {
    Failure(Discriminant<Failure>),
    Program(Discriminant<ProgramFault>),
    Step(Discriminant<Fault>),
    Hint(Discriminant<Hint>),
}

impl Symptom {
    /// Returns the symptoms of a run: its failure or else its first wrong step, and its first hint.
    pub(super) fn of(assessment: &Assessment<'_>, hints: &[Hint]) -> Vec<Symptom> {
        let main = match assessment.failure {
            Some(Failure::Program(failure)) => Some(Symptom::Program(discriminant(&failure.fault))),
            Some(failure) => Some(Symptom::Failure(discriminant(failure))),
            None => assessment.steps.first().map(|(step, _)| Symptom::Step(discriminant(step.fault))),
        };
        main.into_iter().chain(hints.first().map(|hint| Symptom::Hint(discriminant(hint)))).collect()
    }
}

/// Removes the tests after the first part that fails in one way, once it and all earlier parts have finished. The result
/// thus does not depend on the order in which tests finish.
pub(super) fn remove_later_tests(results: &mut Results) {
    let mut kept = 0;
    for part in SuitePart::ALL {
        let start = kept;
        kept += results.tests.iter().filter(|test| test.part == Some(part)).count();
        let tests = &results.tests[start..kept];
        if kept == results.tests.len() || !tests.iter().all(|test| test.is_finished) {
            return;
        }
        if fail_alike(tests) {
            let later = SuitePart::ALL.into_iter().skip_while(|other| *other != part).skip(1);
            let later = Vec::from_iter(later.map(selection::part_name).chain([schedules::NAME]));
            results.early_stop = Some(text::stopped_after(selection::label(part), &later.join(" ")));
            results.tests.truncate(kept);
            // Only this part has tests that may be skipped.
            if part != SuitePart::Persistence {
                results.skipped.clear();
            }
            return;
        }
    }
}

/// Returns whether all runs of `tests` have failed, and those that are reported share a symptom.
fn fail_alike(tests: &[TestResult]) -> bool {
    let has = |test: &TestResult, symptom| {
        test.failed == test.runs && test.reported.as_ref().is_some_and(|run| run.symptoms.contains(symptom))
    };
    let first = tests.first().and_then(|test| test.reported.as_ref());
    first.is_some_and(|run| run.symptoms.iter().any(|symptom| tests.iter().all(|test| has(test, symptom))))
}
