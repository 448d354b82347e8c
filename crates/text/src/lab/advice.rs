//! Names the handler and the lesson for a failure or a hint that no wrong step explains.

use raftglass_lab::{Failure, Hint, JudgedRun, RequestKind};

/// The event whose handler is at fault, if that is certain, and the name of a lesson.
pub type Advice = (Option<&'static str>, &'static str);

/// Returns the advice for the last hint that has any. It is the most specific one.
pub(super) fn of_hints(run: &JudgedRun) -> Option<Advice> {
    run.hints.iter().rev().find_map(|hint| {
        Some(match *hint {
            Hint::VoteKept(..) => (Some("request"), "split-vote"),
            Hint::TermNotAdopted(..) => (Some("request"), "first-election"),
            Hint::NeverLeader(elected) => (elected.map(|_| "reply"), "first-election"),
            Hint::UnusedMajority(..) => (Some("reply"), "first-election"),
            Hint::TimerNotReset { .. } => (Some("request"), "first-election"),
            Hint::NoTimer(server, _) | Hint::RefusedWithoutTimer(server, _) => {
                let event = run.steps.last_event_without_timer(server);
                let handlers = ["start", "timer", "request", "reply"];
                // If the term changes without a fault, heartbeats are missing.
                let lacks_second_election = run.report.verdict.is_err() && event != Some("start");
                let lesson = if lacks_second_election { "split-vote" } else { "first-election" };
                (handlers.into_iter().find(|handler| Some(*handler) == event), lesson)
            }
            Hint::KeptLeader(..) => (None, "minority-leader"),
            Hint::NotCommitted(..) => (Some("reply"), "one-entry"),
            Hint::WrongCommand { .. } | Hint::NeverSent { .. } => (None, "one-entry"),
            Hint::SlowBackup(..) => (Some("reply"), "figure-7"),
            Hint::Excess(RequestKind::Heartbeat, _) | Hint::LongTimer(..) | Hint::ShortTimer(..) => {
                (None, "timing")
            }
            _ => return None,
        })
    })
}

pub(super) fn of_failure(failure: &Failure) -> Option<Advice> {
    matches!(failure, Failure::OutOfOrder { .. }).then_some((None, "one-entry"))
}
