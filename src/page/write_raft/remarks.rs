//! Turns the findings of a run into the outcome and the remarks that the page shows.

use super::program_error::ProgramError;
use super::recorded_program::Interpreter;
use raftglass_lab::{Assessment, Failure, ProgramFault, Review};
use raftglass_text::lab::{self, Findings, Status};
use raftglass_text::traces::Locator;
use raftglass_text::write_raft::in_line;
use raftglass_text::write_raft::results::{self as text, capitalized, sentence};
use raftglass_text::{seconds, truncated};
use raftglass_view::write_raft::test_result::{Outcome, RemarkKind, TestResult};

/// Maximum number of characters shown of an event or an answer.
const MAX_CODE_CHARS: usize = 500;

/// Sets the outcome, the remarks and the error line of `result`. `assessment` belongs to the run that
/// `interpreter` ran last, and `describe_findings` describes that run.
pub fn describe(
    result: &mut TestResult,
    describe_findings: impl FnOnce(Locator) -> Findings,
    assessment: &Assessment<'_>,
    interpreter: &Interpreter,
) {
    let Assessment { failure, review, .. } = *assessment;
    // The page does not show the trace, so its line numbers would mean nothing.
    let mut findings = describe_findings(review.and_then(Review::test).map_or(Locator::Line, Locator::Time));
    result.outcome = match (findings.status, failure) {
        (_, Some(Failure::Program(_))) => Outcome::ProgramError,
        (Status::Failed, _) => Outcome::Failed,
        (Status::NotJudged, _) => Outcome::NotJudged,
        (Status::Passed, _) if findings.hints.is_empty() => Outcome::Passed,
        (Status::Passed | Status::Warning, _) => Outcome::Warning,
    };
    let has_failed = result.outcome.is_failure();
    let mut add = |kind, text| result.remarks.push((kind, text));

    if let Some(ProgramError { line, cause }) = interpreter.take_error().filter(|_| has_failed) {
        result.line = line;
        let message = cause.message();
        add(RemarkKind::Failure, line.map_or_else(|| message.to_owned(), |line| in_line(line, message)));
    } else if let Some(message) = &findings.failure {
        add(RemarkKind::Failure, sentence(message));
    }
    if let Some(Failure::Program(failure)) = failure {
        let shorten = |line: &str| truncated(line.trim(), MAX_CODE_CHARS);
        // The first input is not worth showing.
        if failure.time.0 > 0 {
            add(
                RemarkKind::Code,
                capitalized(&lab::given(&seconds(failure.time.0), &shorten(&failure.given))),
            );
        }
        if let ProgramFault::Mistake(answer, _) = &failure.fault {
            add(RemarkKind::Code, capitalized(&lab::answer(&shorten(answer))));
        }
    }
    for (position, step) in findings.steps.iter().enumerate() {
        let text = findings.step_line(position, &step.with_section());
        add(RemarkKind::Sentence, capitalized(&text));
    }
    if let Some((_, cause)) = &findings.cause {
        add(RemarkKind::Sentence, sentence(&lab::cause(cause)));
    }
    for line in findings.story_and_evidence() {
        match line.starts_with(' ') {
            true => add(RemarkKind::StoryStep, line),
            false => add(RemarkKind::Sentence, capitalized(&line)),
        }
    }
    if review.is_some_and(Review::is_only_truncated) {
        findings.note = Some(text::PARTLY_CHECKED.to_string());
    }
    if !findings.unchecked.is_empty() {
        findings.add_note(Some(lab::not_checked(&findings.unchecked.join(", "))));
    }
    let not_judged = findings.not_judged.map(|reason| {
        let reason = review.and_then(text::not_judged).unwrap_or(reason);
        if has_failed { reason } else { lab::not_judged(&reason) }
    });
    for text in
        not_judged.into_iter().chain(findings.hints.iter().map(|hint| lab::hint(hint))).chain(findings.note)
    {
        add(RemarkKind::Sentence, sentence(&text));
    }
    let printed = interpreter.take_prints();
    if !printed.is_empty() {
        add(RemarkKind::Printed, printed);
    }
}
