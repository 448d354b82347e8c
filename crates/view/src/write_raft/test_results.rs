//! The results of all tests of *Write Raft*, and the tests to run next.
//!
//! Tests are numbered as in the lab's list [`ALL`], followed by [`SAFETY`].

use super::test_result::{Outcome, RESULT_SEPARATOR, TestResult};
use crate::learn::progress::LabPart;
use raftglass_lab::{ALL, SuitePart, schedules};
use raftglass_text::{lab, truncated, write_raft::results as text};
use std::fmt::Write as _;
use std::ops::Range;

/// The number of the test that runs the `safety` part. It is also the number of MIT's tests.
pub const SAFETY: usize = ALL.len();
/// Maximum number of characters that are stored of a result's first remark.
const MAX_STORED_CHARS: usize = 160;
/// Maximum number of texts of the program whose passed tests are remembered.
const MAX_TESTED_PROGRAMS: usize = 60;

#[must_use]
pub fn name_of(test: usize) -> &'static str {
    ALL.get(test).map_or(schedules::NAME, |test| test.name)
}

#[must_use]
pub fn part_of(test: usize) -> LabPart {
    match ALL.get(test).map(|test| test.part) {
        Some(SuitePart::Elections) => LabPart::Elections,
        Some(SuitePart::Agreement) => LabPart::Agreement,
        Some(SuitePart::Persistence) => LabPart::Persistence,
        None => LabPart::Safety,
    }
}

#[must_use]
pub fn tests_of(part: LabPart) -> Range<usize> {
    let before = |part: u8| (0..=SAFETY).filter(|test| (part_of(*test) as u8) < part).count();
    before(part as u8)..before(part as u8 + 1)
}

/// Removes the longest test from `tests` and returns it. The estimate is the number of requests of MIT's
/// reference solution.
pub fn take_longest(tests: &mut Vec<usize>) -> Option<usize> {
    let cost =
        |test: usize| ALL.get(test).map_or(u64::MAX, |test| test.lab.map_or(0, |figures| figures.sent));
    let position = (0..tests.len()).max_by_key(|position| cost(tests[*position]))?;
    Some(tests.remove(position))
}

/// The latest result of each test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TestResults {
    results: Vec<Option<TestResult>>,
    /// The seed of the next run.
    pub seed: u64,
    /// The test whose result and run are shown.
    pub shown: usize,
    /// One bit for each part that was ever finished.
    finished: u64,
    /// The fingerprints of the tested programs, latest first, each with one bit for each passed test.
    tested: Vec<(u64, u64)>,
}

impl TestResults {
    /// Parses the text of [`stored`](Self::stored). Anything that is missing or damaged counts as not run.
    #[must_use]
    pub fn read(text: &str) -> TestResults {
        let mut parts = text.split(RESULT_SEPARATOR);
        let mut header = parts.next().unwrap_or_default().split(' ');
        let mut number = || header.next()?.parse::<u64>().ok();
        TestResults {
            seed: number().unwrap_or(1),
            shown: number().unwrap_or(0).min(SAFETY as u64) as usize,
            finished: number().unwrap_or(0),
            tested: std::iter::from_fn(|| number().zip(number())).collect(),
            results: (0..=SAFETY).map(|_| TestResult::read(parts.next()?)).collect(),
        }
    }

    /// Returns the text to store. It has only the beginning of each result's findings, because running the
    /// same program again restores the rest.
    #[must_use]
    pub fn stored(&self) -> String {
        let mut text = format!("{} {} {}", self.seed, self.shown, self.finished);
        for (program, passed) in &self.tested {
            _ = write!(text, " {program} {passed}");
        }
        for result in &self.results {
            text.push(RESULT_SEPARATOR);
            let Some(result) = result else { continue };
            let first = result.remarks.first().filter(|_| result.outcome != Outcome::Passed);
            let remarks = first.map(|(kind, text)| (*kind, truncated(text, MAX_STORED_CHARS)));
            _ = write!(text, "{}", TestResult { remarks: remarks.into_iter().collect(), ..*result });
        }
        text
    }

    #[must_use]
    pub fn get(&self, test: usize) -> Option<&TestResult> {
        self.results.get(test)?.as_ref()
    }

    pub fn set(&mut self, test: usize, result: TestResult) {
        let Some(place) = self.results.get_mut(test) else { return };
        let program = place.insert(result).program;
        if test < SAFETY {
            let known = self.tested.iter().position(|(tested, _)| *tested == program);
            let others = known.map_or(0, |known| self.tested.remove(known).1) & !(1 << test);
            self.tested.insert(0, (program, others | (u64::from(self.has_passed(test)) << test)));
            self.tested.truncate(MAX_TESTED_PROGRAMS);
        }
    }

    /// Returns how many of MIT's tests the program with this fingerprint has passed, if it was tested recently.
    #[must_use]
    pub fn passed_by(&self, program: u64) -> Option<u32> {
        self.tested.iter().find(|(tested, _)| *tested == program).map(|(_, passed)| passed.count_ones())
    }

    #[must_use]
    pub fn outcome(&self, test: usize) -> Option<Outcome> {
        Some(self.get(test)?.outcome)
    }

    /// Returns whether a test has passed, with any text of the program. Schedules that were not judged show
    /// nothing, so they do not count.
    #[must_use]
    pub fn has_passed(&self, test: usize) -> bool {
        match self.outcome(test) {
            Some(Outcome::Passed | Outcome::Warning) => true,
            Some(Outcome::NotJudged) => test != SAFETY,
            _ => false,
        }
    }

    /// Returns whether a test has a result for another text than that with the fingerprint `program`.
    #[must_use]
    pub fn is_outdated(&self, test: usize, program: u64) -> bool {
        self.get(test).is_some_and(|result| result.program != program)
    }

    /// Returns the first test of `tests` that has neither passed nor been skipped.
    #[must_use]
    pub fn first_open(&self, mut tests: Range<usize>) -> Option<usize> {
        tests.find(|test| !self.has_passed(*test) && self.outcome(*test) != Some(Outcome::Skipped))
    }

    /// Returns the last test that the main button runs, or `None` if this text of the program has passed
    /// everything.
    #[must_use]
    pub fn goal(&self, program: u64) -> Option<usize> {
        let is_any_outdated = (0..=SAFETY).any(|test| self.is_outdated(test, program));
        self.first_open(0..SAFETY + 1).or(is_any_outdated.then_some(SAFETY))
    }

    /// Returns the tests that the main button runs: the [`goal`](Self::goal), and those before it that this
    /// text of the program has not run. Without a goal, advances the seed and returns all tests.
    pub fn plan_next(&mut self, program: u64) -> Vec<usize> {
        let Some(goal) = self.goal(program) else {
            self.seed = self.seed.wrapping_add(1);
            return (0..=SAFETY).collect();
        };
        (0..=goal).filter(|test| *test == goal || self.is_outdated(*test, program)).collect()
    }

    /// Returns the test to show after a run of `tests`: the first that failed, or has a warning, or else the last that
    /// ran.
    #[must_use]
    pub fn test_to_show(&self, tests: &[usize]) -> usize {
        let failed = tests.iter().find(|test| self.outcome(**test).is_some_and(Outcome::is_failure));
        let last = tests.iter().rfind(|test| self.outcome(**test) != Some(Outcome::Skipped));
        let warned = tests.iter().find(|test| self.outcome(**test) == Some(Outcome::Warning));
        failed.or(warned).or(last).or(tests.first()).copied().unwrap_or(self.shown)
    }

    /// Returns whether this text of the program has passed all tests of a part.
    #[must_use]
    pub fn is_finished(&self, part: LabPart, program: u64) -> bool {
        tests_of(part).all(|test| self.has_passed(test) && !self.is_outdated(test, program))
    }

    /// Records that a part is finished. Returns whether it is the first time.
    pub fn finish(&mut self, part: LabPart) -> bool {
        let before = self.finished;
        self.finished |= 1 << part as u8;
        self.finished != before
    }

    /// Summarizes the results of MIT's tests, or returns `None` if none has run.
    #[must_use]
    pub fn summary(&self, program: u64) -> Option<String> {
        let count = |has: &dyn Fn(usize) -> bool| (0..SAFETY).filter(|test| has(*test)).count();
        let with = |outcome| count(&|test| self.outcome(test) == Some(outcome));
        let passed = (count(&|test| self.has_passed(test)), SAFETY);
        let text =
            lab::summary(passed, with(Outcome::Warning), with(Outcome::NotJudged), with(Outcome::Skipped));
        match count(&|test| self.has_passed(test) && self.is_outdated(test, program)) {
            0 => (count(&|test| self.get(test).is_some()) > 0).then_some(text),
            outdated => Some(text::with_outdated(&text, outdated)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::write_raft::test_result::RemarkKind;
    use raftglass_text::learn::lessons::Lesson;

    const OLD: u64 = 7;
    const NEW: u64 = 8;

    fn set(results: &mut TestResults, tests: Range<usize>, outcome: Outcome, program: u64) {
        for test in tests {
            results.set(test, TestResult { outcome, seed: 1, program, line: None, remarks: Vec::new() });
        }
    }

    #[test]
    fn main_button_leads_from_the_first_test_to_a_new_seed() {
        let results = &mut TestResults::read("");
        assert_eq!((results.plan_next(OLD), results.summary(OLD)), (vec![0], None));
        set(results, 0..2, Outcome::Passed, OLD);
        assert_eq!((results.plan_next(OLD), results.plan_next(NEW)), (vec![2], vec![0, 1, 2]));
        set(results, 2..3, Outcome::Failed, OLD);
        assert_eq!(results.plan_next(OLD), [2]);
        set(results, 2..SAFETY + 1, Outcome::Warning, OLD);
        assert_eq!((results.plan_next(NEW).len(), results.seed), (SAFETY + 1, 1));
        assert_eq!((results.plan_next(OLD).len(), results.seed), (SAFETY + 1, 2));
    }

    #[test]
    fn part_is_finished_by_one_text_of_the_program() {
        let results = &mut TestResults::read("");
        set(results, 0..2, Outcome::Passed, OLD);
        set(results, 2..3, Outcome::Passed, NEW);
        assert!(!results.is_finished(LabPart::Elections, NEW));
        assert_eq!(results.summary(NEW).as_deref(), Some("3 of 21 tests passed, 2 outdated"));
        set(results, 0..2, Outcome::Passed, NEW);
        assert!(results.is_finished(LabPart::Elections, NEW));
        assert_eq!([(); 2].map(|()| results.finish(LabPart::Elections)), [true, false]);
    }

    #[test]
    fn skipped_tests_and_unjudged_schedules_finish_nothing() {
        let results = &mut TestResults::read("");
        set(results, 0..SAFETY + 1, Outcome::NotJudged, OLD);
        set(results, tests_of(LabPart::Persistence), Outcome::Skipped, OLD);
        assert_eq!(LabPart::ALL.map(|part| results.is_finished(part, OLD)), [true, true, false, false]);
        assert_eq!(results.goal(OLD), Some(SAFETY));
    }

    #[test]
    fn shows_the_first_failure_or_warning_or_the_last_run() {
        let results = &mut TestResults::read("");
        set(results, 0..3, Outcome::Passed, OLD);
        set(results, 3..4, Outcome::Skipped, OLD);
        assert_eq!(results.test_to_show(&[0, 1, 2, 3]), 2);
        set(results, 0..1, Outcome::Warning, OLD);
        assert_eq!(results.test_to_show(&[0, 1, 2, 3]), 0);
        set(results, 1..3, Outcome::Failed, OLD);
        assert_eq!(results.test_to_show(&[0, 1, 2, 3]), 1);
    }

    #[test]
    fn stored_results_are_small_and_round_trip() {
        let mut results = TestResults::read("3 5 1");
        set(&mut results, 1..3, Outcome::Passed, u64::MAX);
        assert_eq!(TestResults::read(&results.stored()), results);
        let remarks = vec![(RemarkKind::Failure, "x".repeat(9_000)); 3];
        let failed = TestResult { outcome: Outcome::Failed, seed: 1, program: u64::MAX, line: None, remarks };
        (0..=SAFETY).for_each(|test| results.set(test, failed.clone()));
        assert!(results.stored().len() < 4_500);
        assert_eq!(TestResults::read("x 99\u{1d}?").shown, SAFETY);
    }

    #[test]
    fn earlier_programs_keep_their_number_of_passed_tests() {
        let results = &mut TestResults::read("");
        set(results, 0..3, Outcome::Passed, OLD);
        set(results, 0..SAFETY + 1, Outcome::Passed, NEW);
        set(results, 0..2, Outcome::Failed, NEW);
        let stored = TestResults::read(&results.stored());
        assert_eq!([OLD, NEW, 0].map(|program| stored.passed_by(program)), [Some(3), Some(19), None]);
    }

    #[test]
    fn longest_tests_come_first() {
        let mut tests: Vec<usize> = (0..=SAFETY).collect();
        let order: Vec<&str> = std::iter::from_fn(|| take_longest(&mut tests)).map(name_of).collect();
        assert_eq!((&order[..3], order.len()), (&["safety", "Figure8Unreliable", "ReliableChurn"][..], 22));
    }

    #[test]
    fn every_test_has_a_part_a_requirement_and_a_lesson() {
        assert_eq!(LabPart::ALL.map(tests_of), [0..3, 3..13, 13..21, 21..22]);
        for name in (0..=SAFETY).map(name_of) {
            let (_, lesson) = text::requirement(name).expect(name);
            assert!(Lesson::named(lesson).is_some(), "{name}");
        }
    }
}
