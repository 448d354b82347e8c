//! Formats the result of `raftglass check` as JSON.

use super::line_of;
use raftglass_exam::JsonObject;
use raftglass_text::{Sentence, traces as text};
use raftglass_trace::{
    Check, Coverage, FailureMessage, Fault, Hang, Judgement, Skipped, Test, Trace, Unchecked,
};

/// Formats the results of all tests in a trace.
pub(super) fn format(trace: &Trace, judged: &[(&Test, Judgement)]) -> JsonObject {
    let tests = judged.iter().map(|(test, judgement)| format_test(trace, test, judgement));
    let object = JsonObject::default().with_list("tests", tests).with_some("truncatedAt", trace.truncated_at);
    if trace.torn == 0 && trace.skipped == Skipped::default() {
        return object;
    }
    let skipped = JsonObject::default()
        .with("malformed", trace.skipped.malformed)
        .with("unknownEvents", trace.skipped.unknown_events)
        .with("otherRuns", trace.skipped.other_runs)
        .with("outsideTests", trace.skipped.outside_tests)
        .with("steps", trace.skipped.steps)
        .with("emptyTests", trace.skipped.empty_tests);
    object.with("torn", trace.torn).with("otherLines", trace.other_lines).with("skipped", skipped)
}

fn format_test(trace: &Trace, test: &Test, judgement: &Judgement) -> JsonObject {
    let at = |line: usize| JsonObject::default().with("line", line);
    let fault = |(event, fault): (usize, &Fault)| {
        let Sentence { sentence, section } =
            text::finding(trace, test, &test.events[event], fault, text::Locator::Line);
        let object = at(line_of(test, event)).with("kind", fault.place().name()).with("section", section);
        object.with("text", sentence).with("harmless", test.is_harmless(judgement, fault))
    };
    let hang = |(hang, lasting): (&Hang, bool)| {
        at(hang.line).with("text", text::judged_hang(trace, hang, lasting)).with("lasting", lasting)
    };
    let hangs: Vec<_> = test.judged_hangs().map(hang).collect();
    let message =
        |message: &FailureMessage| at(message.line).with("text", text::failure_message(trace, message));
    let messages: Vec<_> = test.failure_messages.iter().map(message).collect();
    let cause = text::cause(trace, test, judgement, text::Locator::Line)
        .map(|(line, text)| at(line).with("text", text));
    JsonObject::default()
        .with("name", &test.name)
        .with("events", test.events.len())
        .with("first", judgement.fault().map(fault))
        .with("unsure", judgement.unsure)
        .with("judged", judgement.judged)
        .with_list("also", judgement.faults().filter(|(event, _)| Some(*event) != judgement.first).map(fault))
        .with("notJudged", text::not_judged(trace, test, judgement, text::Locator::Line))
        .with_some("cause", cause)
        .with_some("hangs", (!hangs.is_empty()).then_some(hangs))
        .with("outcome", test.outcome(judgement).name())
        .with("failed", test.failed)
        .with("unfinished", test.unfinished)
        .with_some("messages", (!messages.is_empty()).then_some(messages))
        .with("hints", text::hints(trace, test, judgement))
        .with_list("checks", Check::ALL.iter().map(|check| format_check(*check, &judgement.coverage)))
}

fn format_check(check: Check, coverage: &Coverage) -> JsonObject {
    let unchecked = |item: &Unchecked| {
        let object = JsonObject::default().with("reason", item.reason.name());
        object.with("line", item.line).with("text", text::skip_reason(item))
    };
    let object = JsonObject::default().with("name", check.name()).with("ran", coverage.ran(check));
    object.with_list("unchecked", coverage.unchecked_by(check).map(unchecked))
}
