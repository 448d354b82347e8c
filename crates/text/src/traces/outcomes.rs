//! Describes the overall outcome of a test in a trace.

use super::{NOT_JUDGED, NOT_WRONG, WRONG, nothing_wrong, result, summary, unchecked, unsure};
use crate::Label;
use crate::common::units::{grouped, truncated};
use raftglass_trace::{
    FailureMessage, GzipDamage, Judgement, MAX_EXPANDED_BYTES, MAX_TRACE_BYTES, MAX_TRACE_LINES, Test,
    TestOutcome, Trace,
};

/// Length to which a failure message is shortened.
const MAX_MESSAGE_CHARS: usize = 300;

/// Follows the description of a harmless fault.
pub const HARMLESS: Label = label!("This causes no other errors.");
/// Heading of a harmless error.
pub const HARMLESS_STEP: Label = label!("Harmless deviation from Figure 2");
/// Label of a reply with an outdated term that is not marked as an error.
pub const OUTDATED_TERM: Label = label!("outdated term");

/// Returns the verdict on a test whose outcome is [`TestOutcome::Ok`] or [`TestOutcome::Harmless`].
pub(super) fn passed(test: &Test, judgement: &Judgement) -> String {
    let Some(event) = judgement.first.and_then(|event| test.events.get(event)) else {
        return nothing_wrong(test.events.len(), judgement.unsure);
    };
    let verdict = t!(
        "only a harmless error (line {line}) in {events} events",
        line = event.line,
        events = grouped(test.events.len() as u64)
    );
    match judgement.unsure {
        0 => verdict,
        replies => format!("{verdict}; {}", unsure(replies).trim_end_matches(['.', '。'])),
    }
}

/// Adds the number of `tests` with a harmless error to the description of the first, if there are several.
pub fn harmless_in_tests(finding: String, tests: usize) -> String {
    if tests > 1 {
        t!("{finding} {tests} tests in this file have such replies.", finding, tests)
    } else {
        finding
    }
}

/// Returns the label of a test's outcome in the list of tests.
pub fn outcome_label(outcome: TestOutcome) -> Label {
    match outcome {
        TestOutcome::Wrong => WRONG,
        TestOutcome::Hangs => label!("hangs"),
        TestOutcome::Failed => result(Some(true)),
        TestOutcome::Unfinished => result(None),
        TestOutcome::NotJudged => NOT_JUDGED,
        TestOutcome::Harmless => label!("harmless error"),
        TestOutcome::Ok => NOT_WRONG,
    }
}

/// Summarizes the outcomes of all tests of a trace.
pub fn overview(outcomes: &[TestOutcome]) -> String {
    let count = |kinds: &[TestOutcome]| outcomes.iter().filter(|outcome| kinds.contains(outcome)).count();
    let (tests, failed) = (outcomes.len(), count(&[TestOutcome::Failed, TestOutcome::Unfinished]));
    let wrong = count(&[TestOutcome::Wrong, TestOutcome::Hangs, TestOutcome::Harmless]);
    match (tests, wrong, failed) {
        (1, 0, 1) => t!("1 test, which did not pass").to_owned(),
        (_, 0, 1..) => t!("{tests} tests, {failed} of which did not pass", tests, failed),
        _ => summary(tests, wrong, count(&[TestOutcome::NotJudged])),
    }
}

/// Quotes a failure message of the tester or a panic, with its source location.
pub fn failure_message(trace: &Trace, message: &FailureMessage) -> String {
    let text = truncated(&message.text, MAX_MESSAGE_CHARS);
    let place =
        [message.location.clone(), message.code.as_ref().map(|code| truncated(code, MAX_MESSAGE_CHARS))];
    let place = place.into_iter().flatten().collect::<Vec<_>>().join(": ");
    let quote =
        if place.is_empty() { format!("“{text}”") } else { t!("“{text}” ({place})", text, place) };
    match (message.is_panic, message.server) {
        (false, _) => t!("The tester says {quote}.", quote),
        (true, None) => t!("The program stopped with {quote}.", quote),
        (true, Some(server)) => t!("{server} stopped with {quote}.", server = trace.name_of(server), quote),
    }
}

/// States that a test failed or did not end, with its messages and, if its trace does not explain that, what was
/// checked. Returns `None` for any other test.
pub fn ending(trace: &Trace, test: &Test, judgement: &Judgement) -> Option<String> {
    let ending = if test.failed == Some(true) {
        t!("the test failed.")
    } else if test.unfinished {
        t!("the test did not end: it panicked, timed out, was stopped or is still running.")
    } else {
        return None;
    };
    let mut sentences = vec![ending.to_owned()];
    sentences.extend(test.failure_messages.iter().map(|message| failure_message(trace, message)));
    if let Some(failure) = test.report.as_ref().and_then(|report| report.failure.as_ref()) {
        sentences.push(t!("The lab says “{failure}”.", failure = truncated(failure, MAX_MESSAGE_CHARS)));
    }
    let is_unexplained = matches!(test.outcome(judgement), TestOutcome::Failed | TestOutcome::Unfinished);
    if is_unexplained && let Some(reply) = test.suspect_reply(judgement) {
        sentences.push(t!(
            "The outdated term of the reply in line {line} may be the reason: its receiver may have ignored that \
             reply.",
            line = test.events.get(reply)?.line
        ));
    } else if is_unexplained && judgement.first.is_some() {
        sentences.push(t!("The harmless error is unlikely to be the reason.").to_owned());
    } else if is_unexplained && !test.is_inconclusive(judgement) {
        sentences.push(t!(
            "None of its {events} events breaks Figure 2.",
            events = grouped(test.events.len() as u64)
        ));
        sentences.extend((judgement.unsure > 0).then(|| unsure(judgement.unsure)));
    }
    if is_unexplained && !test.is_inconclusive(judgement) {
        sentences.extend(unchecked(judgement));
    }
    Some(sentences.join(" "))
}

/// Returns the note on a trace that was read only in part, or `None` for any other.
pub fn read_up_to(trace: &Trace) -> Option<String> {
    let line = trace.truncated_at?;
    Some(match trace.damage {
        Some(GzipDamage::Incomplete) => t!(
            "the gzip file is cut off or followed by other data, so it is read only in part, up to line {line}",
            line
        ),
        Some(GzipDamage::Corrupt) => t!(
            "the gzip file is damaged, so it is read only in part, up to line {line}. Those lines may be altered too, so \
             confirm any error with an intact copy",
            line
        ),
        None => over_limit(line),
    })
}

/// Returns the note on a trace that exceeds a limit after this number of `lines`.
fn over_limit(lines: usize) -> String {
    let limit = if lines >= MAX_TRACE_LINES {
        t!("the trace exceeds the limit of {lines} lines", lines = grouped(MAX_TRACE_LINES as u64))
    } else {
        t!(
            "the trace exceeds the limit of {megabytes} MiB, or {expanded} MiB with repeated entries written out",
            megabytes = MAX_TRACE_BYTES >> 20,
            expanded = MAX_EXPANDED_BYTES >> 20
        )
    };
    t!("{limit}, so it is judged only up to line {line}", limit, line = lines)
}
