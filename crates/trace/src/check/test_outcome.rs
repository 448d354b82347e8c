//! Decides the overall outcome of a test, from its faults, its hangs and the way in which it ended.

use crate::model::{Event, EventKind, Hang, Judgement, Test};
use raftglass_raft::ServerId;
use std::collections::BTreeMap;
use std::slice;

/// The overall outcome of a test. If several apply, it is the first in this list.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TestOutcome {
    /// An event violates Figure 2, and is not [harmless](crate::Fault::is_harmless).
    Wrong,
    /// A server hangs and never continues.
    Hangs,
    /// The test harness reported a failure.
    Failed,
    /// The test has no end, although the trace records ends ([`Test::unfinished`]).
    Unfinished,
    /// The check is inconclusive, or covers only a part of the test.
    NotJudged,
    /// The only faults are harmless.
    Harmless,
    /// Nothing is wrong, or the test [needed no message](Test::passed_without_messages).
    Ok,
}

impl TestOutcome {
    /// Returns the name in camel case, such as `notJudged`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            TestOutcome::Wrong => "wrong",
            TestOutcome::Hangs => "hangs",
            TestOutcome::Failed => "failed",
            TestOutcome::Unfinished => "unfinished",
            TestOutcome::NotJudged => "notJudged",
            TestOutcome::Harmless => "harmless",
            TestOutcome::Ok => "ok",
        }
    }
}

impl Test {
    /// Returns the overall outcome, given the result of [`Test::judge`].
    #[must_use]
    pub fn outcome(&self, judgement: &Judgement) -> TestOutcome {
        if has_harmful_fault(judgement) {
            TestOutcome::Wrong
        } else if self.has_lasting_hang() {
            TestOutcome::Hangs
        } else if self.failed == Some(true) {
            TestOutcome::Failed
        } else if self.unfinished {
            TestOutcome::Unfinished
        } else if self.is_inconclusive(judgement) {
            TestOutcome::NotJudged
        } else if judgement.first.is_some() {
            TestOutcome::Harmless
        } else {
            TestOutcome::Ok
        }
    }

    /// Returns whether the check found neither a harmful fault nor a lasting hang, but cannot rule out a
    /// fault.
    #[must_use]
    pub fn is_inconclusive(&self, judgement: &Judgement) -> bool {
        let is_open = self.unread.is_some()
            || self.unreadable_line.is_some()
            || self.ambiguity.inferred_start.is_some()
            || self.truncated
            || self.is_in_damaged_file
            || self.has_too_many_servers
            || judgement.judged == 0
            || judgement.doubt.is_some();
        is_open
            && !self.passed_without_messages()
            && !has_harmful_fault(judgement)
            && !self.has_lasting_hang()
    }

    /// Returns whether `hang` lasts until the server is stopped, the test ends or the trace ends: the server
    /// does not reply, save or apply before that.
    #[must_use]
    pub fn is_lasting(&self, hang: &Hang) -> bool {
        self.are_lasting(slice::from_ref(hang)) == [true]
    }

    /// Returns each of [`Test::hangs`] with whether it [is lasting](Test::is_lasting), in one pass over the
    /// events.
    #[doc(hidden)]
    pub fn judged_hangs(&self) -> impl Iterator<Item = (&Hang, bool)> {
        self.hangs.iter().zip(self.are_lasting(&self.hangs))
    }

    fn has_lasting_hang(&self) -> bool {
        self.judged_hangs().any(|(_, is_lasting)| is_lasting)
    }

    fn are_lasting(&self, hangs: &[Hang]) -> Vec<bool> {
        let mut hangs: Vec<(usize, &Hang)> = hangs.iter().enumerate().collect();
        hangs.sort_unstable_by_key(|(_, hang)| hang.line);
        let mut are_lasting = vec![true; hangs.len()];
        // Time of each server's latest activity between the current line and its next crash or start.
        let mut active_until: BTreeMap<ServerId, u64> = BTreeMap::new();
        let mut events = self.events.iter().rev().peekable();
        for (position, hang) in hangs.into_iter().rev() {
            while let Some(event) = events.next_if(|event| event.line > hang.line) {
                if let EventKind::Crash(server) | EventKind::Start(server) = event.what {
                    active_until.remove(&server);
                }
                for (server, time) in self.activity(event).into_iter().flatten() {
                    let latest = active_until.entry(server).or_default();
                    *latest = time.max(*latest);
                }
            }
            are_lasting[position] = active_until.get(&hang.server).is_none_or(|time| *time < hang.time);
        }
        are_lasting
    }

    /// Returns the servers that `event` shows to be active during the test, each with the latest time of a
    /// hang, in microseconds, from which it has thus recovered.
    fn activity(&self, event: &Event) -> [Option<(ServerId, u64)>; 2] {
        let end = event.end();
        match &event.what {
            _ if end >= self.end.unwrap_or(u64::MAX) => [None, None],
            EventKind::Save(server) | EventKind::Apply { server, .. } => [Some((*server, end)), None],
            EventKind::Call(call) => call.parties().map_or([None, None], |(from, to, _)| {
                // A deadlocked server may still repeat requests, so these count only if the test passed.
                let before_sending = call.sent.checked_sub(1).filter(|_| self.failed == Some(false));
                [call.handled().map(|_| (to, end)), before_sending.map(|time| (from, time.min(end)))]
            }),
            _ => [None, None],
        }
    }
}

fn has_harmful_fault(judgement: &Judgement) -> bool {
    judgement.faults().any(|(_, fault)| !fault.is_harmless())
}
