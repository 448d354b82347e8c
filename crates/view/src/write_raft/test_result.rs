//! The result of one test of *Write Raft*, and its text format for workers and for storage.

use std::fmt;

/// Separates the header and the remarks of a result.
const REMARK_SEPARATOR: char = '\u{1e}';
/// Separates the results in a list.
pub(crate) const RESULT_SEPARATOR: char = '\u{1d}';

/// The verdict on a test.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    Passed,
    /// The test passed with a step that only costs time.
    Warning,
    /// The test passed, but its messages could not be checked against Figure 2.
    NotJudged,
    /// The test restarts servers, and the program has no disk.
    Skipped,
    Failed,
    /// The test failed because the program threw an exception, hung or gave an invalid answer.
    ProgramError,
}

/// The role of a remark, which determines how it is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RemarkKind {
    /// The reason for a failure.
    Failure,
    Sentence,
    /// A numbered step of a failed `safety` schedule.
    StoryStep,
    /// An event or an answer.
    Code,
    /// The lines that the servers printed.
    Printed,
}

// The stored numbers are positions in these lists, so new variants go at the end.
const OUTCOMES: [Outcome; 6] = {
    use Outcome::*;
    [Passed, Warning, NotJudged, Skipped, Failed, ProgramError]
};
const REMARK_KINDS: [RemarkKind; 5] = {
    use RemarkKind::*;
    [Failure, Sentence, StoryStep, Code, Printed]
};

/// The result of one run of a test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TestResult {
    pub outcome: Outcome,
    pub seed: u64,
    /// The [`fingerprint`] of the tested program.
    pub program: u64,
    /// The line at which the program failed.
    pub line: Option<u32>,
    /// The translated findings, the most important first.
    pub remarks: Vec<(RemarkKind, String)>,
}

/// Returns the FNV-1a hash of a program's text, which shows whether a result belongs to that text.
#[must_use]
pub fn fingerprint(program: &str) -> u64 {
    program
        .bytes()
        .fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3))
}

impl Outcome {
    #[must_use]
    pub fn is_failure(self) -> bool {
        matches!(self, Outcome::Failed | Outcome::ProgramError)
    }
}

impl TestResult {
    /// Parses the text that `Display` produces.
    #[must_use]
    pub fn read(text: &str) -> Option<TestResult> {
        let mut parts = text.split(REMARK_SEPARATOR);
        let mut numbers = parts.next()?.split(' ').map(|word| word.parse::<u64>().ok());
        let mut result = TestResult {
            outcome: *OUTCOMES.get(usize::try_from(numbers.next()??).ok()?)?,
            seed: numbers.next()??,
            program: numbers.next()??,
            line: u32::try_from(numbers.next()??).ok().filter(|line| *line > 0),
            remarks: Vec::new(),
        };
        for part in parts {
            let (kind, text) = part.split_at_checked(1)?;
            result.remarks.push((*REMARK_KINDS.get(kind.parse::<usize>().ok()?)?, text.to_owned()));
        }
        Some(result)
    }
}

impl fmt::Display for TestResult {
    /// Formats the result as `OUTCOME SEED PROGRAM LINE`, followed by the remarks.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {} {}", self.outcome as u8, self.seed, self.program, self.line.unwrap_or(0))?;
        for (kind, text) in &self.remarks {
            write!(f, "{REMARK_SEPARATOR}{}", *kind as u8)?;
            // A program can print the separators.
            text.split([REMARK_SEPARATOR, RESULT_SEPARATOR]).try_for_each(|piece| f.write_str(piece))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_outcome_and_remark_round_trips() {
        for outcome in OUTCOMES {
            let remarks = REMARK_KINDS.map(|kind| (kind, "第 1 行\n x".to_owned())).into();
            let result = TestResult { outcome, seed: 2, program: u64::MAX, line: Some(7), remarks };
            assert_eq!(TestResult::read(&result.to_string()), Some(result));
        }
    }

    #[test]
    fn printed_separators_are_left_out() {
        let mut result = TestResult::read("0 1 5 0").expect("a result");
        result.remarks.push((RemarkKind::Printed, "a\u{1e}b\u{1d}c".to_owned()));
        assert_eq!(result.to_string(), "0 1 5 0\u{1e}4abc");
    }

    #[test]
    fn rejects_damaged_text() {
        for text in ["", "0 1 5", "9 1 5 0", "0 x 5 0", "0 1 5 0\u{1e}", "0 1 5 0\u{1e}9x", "0 1 5 0\u{1e}行"]
        {
            assert_eq!(TestResult::read(text), None, "{text}");
        }
    }
}
