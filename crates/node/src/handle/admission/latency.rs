//! Measures the time from logging a command to its answer, and how much of it is only distance.

use super::MIN_LOGGED;
use std::collections::VecDeque;
use std::time::Duration;

/// Commands that were logged together.
struct Batch {
    logged_at: Duration,
    /// The number of all commands that this server has logged, up to the end of this batch.
    end: u64,
    /// The number of unanswered commands at that time, including this batch.
    depth: usize,
    /// The number of other entries that were not applied at that time, such as the commands of TCP clients.
    other_entries: usize,
}

/// The time from logging a command to its answer, and the entries that it has waited for.
#[derive(Clone, Copy)]
pub(super) struct Answer {
    pub(super) time: Duration,
    /// The handles' commands, including the answered one.
    pub(super) commands: usize,
    /// All entries, whoever proposed them.
    pub(super) entries: usize,
}

/// The latency of the latest answer, and the shortest recent one.
///
/// "Recent" is not a fixed time, because a lasting overload would then pass for distance. Instead, a new period begins
/// with each command that waited for hardly any other. Two periods count, because that command may have met a stalled
/// flush.
pub(super) struct Latency {
    /// The batches that have unanswered commands.
    batches: VecDeque<Batch>,
    total_logged: u64,
    latest: Option<Answer>,
    period_start: Duration,
    shortest_in_period: Duration,
    shortest_in_previous_period: Duration,
}

impl Latency {
    pub(super) fn new() -> Latency {
        Latency {
            batches: VecDeque::new(),
            total_logged: 0,
            latest: None,
            period_start: Duration::ZERO,
            shortest_in_period: Duration::MAX,
            shortest_in_previous_period: Duration::MAX,
        }
    }

    /// Notes that a number of commands were logged, after which `logged` are unanswered, and `unapplied` entries of
    /// any client are in the log.
    pub(super) fn record_batch(&mut self, commands: usize, logged: usize, unapplied: usize, now: Duration) {
        self.total_logged += commands as u64;
        self.forget_batches_before(self.total_logged - logged as u64);
        self.batches.push_back(Batch {
            logged_at: now,
            end: self.total_logged,
            depth: logged,
            other_entries: unapplied.saturating_sub(logged),
        });
    }

    /// Measures the latest answer, after which `logged` commands are unanswered.
    pub(super) fn record_answer(&mut self, logged: usize, now: Duration) {
        // Commands end in the order in which they were logged, except around a change of the leader.
        let answered = self.total_logged - logged as u64;
        self.forget_batches_before(answered);
        let Some(batch) = self.batches.front() else { return };
        let time = now.saturating_sub(batch.logged_at);
        let rest_of_batch = (batch.end - answered) as usize;
        let commands = batch.depth.saturating_sub(rest_of_batch);
        self.latest = Some(Answer { time, commands, entries: commands + batch.other_entries });

        if batch.depth <= MIN_LOGGED && batch.logged_at >= self.period_start {
            self.period_start = now;
            self.shortest_in_previous_period = self.shortest_in_period;
            self.shortest_in_period = time;
        }
        self.shortest_in_period = self.shortest_in_period.min(time);
    }

    fn forget_batches_before(&mut self, command: u64) {
        while self.batches.front().is_some_and(|batch| batch.end < command) {
            self.batches.pop_front();
        }
    }

    pub(super) fn latest(&self) -> Option<Answer> {
        self.latest
    }

    /// Returns the shortest recent latency, or `Duration::MAX` before the first answer.
    pub(super) fn shortest(&self) -> Duration {
        self.shortest_in_period.min(self.shortest_in_previous_period)
    }
}
