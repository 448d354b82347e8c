//! Describes what the checks of a trace did not cover.

use super::outcomes::passed;
use crate::Label;
use raftglass_trace::{Check, Judgement, SkipReason, Test, Unchecked};

/// Returns the verdict on a test without harmful errors, with what was not checked.
pub fn ok_verdict(test: &Test, judgement: &Judgement) -> String {
    if test.passed_without_messages() {
        return t!("the test passed without any message between the servers, so nothing was checked")
            .to_owned();
    }
    let verdict = passed(test, judgement);
    match unchecked(judgement) {
        Some(unchecked) => t!("{verdict}. {unchecked}", verdict, unchecked),
        None => verdict,
    }
}

/// Names the checks that did not cover a whole test; `None` if there are none. Replies that cannot be judged
/// are left to [`unsure`](super::unsure).
pub fn unchecked(judgement: &Judgement) -> Option<String> {
    let coverage = &judgement.coverage;
    let describe = |check: &Check| {
        let is_counted =
            |item: &Unchecked| (item.check, item.reason) == (Check::Replies, SkipReason::UncertainState);
        let reasons: Vec<String> =
            coverage.unchecked_by(*check).filter(|item| !is_counted(item)).map(skip_reason).collect();
        (!reasons.is_empty())
            .then(|| t!("{check} ({reasons})", check = check_name(*check), reasons = reasons.join("; ")))
    };
    let list = |ran: bool| {
        let checks = Check::ALL.iter().filter(|check| coverage.ran(**check) == ran);
        Some(checks.filter_map(describe).collect::<Vec<_>>().join(", ")).filter(|list| !list.is_empty())
    };
    let skipped = list(false).map(|checks| t!("Not checked: {checks}.", checks));
    let partial = list(true).map(|checks| t!("Partly checked: {checks}.", checks));
    skipped.into_iter().chain(partial).reduce(|skipped, partial| [skipped, partial].join(" "))
}

/// Names a check with the reason why it left something unchecked, but without a line.
pub(crate) fn check_with_reason(item: &Unchecked) -> String {
    t!("{check} ({reasons})", check = check_name(item.check), reasons = reason(item.reason))
}

fn check_name(check: Check) -> Label {
    match check {
        Check::Replies => label!("replies"),
        Check::Elections => label!("elections"),
        Check::Logs => label!("logs"),
        Check::Commits => label!("commits"),
        Check::Persistence => label!("persistence"),
        Check::Applies => label!("applies"),
        Check::Liveness => label!("liveness"),
    }
}

/// Explains why something was not checked, and from which line on.
pub fn skip_reason(item: &Unchecked) -> String {
    let reason = reason(item.reason);
    item.line.map_or_else(|| reason.to_owned(), |line| t!("from line {line}, {reason}", line, reason))
}

fn reason(reason: SkipReason) -> &'static str {
    match reason {
        SkipReason::NotUnderstood => t!("calls are absent or not understood"),
        SkipReason::GuessedField => t!("a field's meaning is guessed from its values"),
        SkipReason::MissingCall => t!("a call is missing"),
        SkipReason::Unnumbered => t!("calls have no numbers"),
        SkipReason::NoStart => t!("the initial state is unknown"),
        SkipReason::TornLine => t!("a line is unreadable"),
        SkipReason::Truncated => t!("the trace is read only in part"),
        SkipReason::TooManyServers => t!("the trace exceeds a limit"),
        SkipReason::UncertainState => t!("a server's state is uncertain"),
        SkipReason::Snapshot => t!("a snapshot may be involved"),
        SkipReason::Restart => t!("a restarted server may have kept what it applied"),
        SkipReason::NoCrash => t!("a crash is not recorded"),
        SkipReason::PossibleLoss => {
            t!("a reply contradicts what its server had before a restart, but may not have saved")
        }
        SkipReason::TimeUnit => {
            t!("a step is wrong if the times have another unit; write Unix times to settle that")
        }
        SkipReason::EqualTimes => t!("equal times leave the order open; write microseconds to settle that"),
        SkipReason::ClockStep => {
            t!("times run backwards; use a monotonic clock with one origin to settle that")
        }
        SkipReason::SeveralCounters => {
            t!("call numbers are ignored, because they do not come from one counter")
        }
        SkipReason::SeveralClocks => t!("the servers' clocks may differ"),
        SkipReason::InferredStart => {
            t!("a new test is assumed, which may hide lost state or a second leader")
        }
        SkipReason::PossibleStart => t!("another run may have begun"),
        SkipReason::PossibleSnapshot => t!(
            "only a snapshot would excuse a rejection; to rule that out, see “records” in docs/reference/trace-format.md"
        ),
        SkipReason::NoEntries => t!("entries are not recorded"),
        SkipReason::NoSaves => t!("no save is recorded"),
        SkipReason::NoSavedState => t!("what is saved is not recorded"),
        SkipReason::UnreadableState => t!("the hook cannot decode what is saved"),
        SkipReason::UnknownLayout => t!("the saved term, vote or log cannot be identified"),
        SkipReason::NoApplies => t!("no apply is recorded"),
        SkipReason::PossibleNoOp => t!("a skipped entry may be a no-op"),
        SkipReason::OtherFault => t!("another error was found"),
    }
}
