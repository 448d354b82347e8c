//! Limits a server's logged commands to those that it can answer soon.
//!
//! A logged command can no longer be refused, and every later read and handover waits until it is applied. So
//! the commands that would wait in the log for longer than a time budget stay in the queue instead. The least of
//! three limits applies:
//!
//! * An estimate of how many commands the state machine runs within the budget.
//! * A window, because the latest commands may say little about the next ones. It doubles in each round trip
//!   whose answers show room for more, grows faster only if the round trips are long, and shrinks while it is not used.
//! * With `max_queue_time`, once answers are late: the measured throughput. This covers the disks and the network.
//!
//! No limit can foresee a command's cost. Where aims conflict, their order is: no unknown outcome at a stop, few late
//! answers, few refusals, and a fast burst.

mod latency;

use super::Config;
use latency::Latency;
use std::collections::VecDeque;
use std::time::Duration;

/// The limit for the slowest state machine, and before the first answer: one command runs while the next one
/// is replicated.
const MIN_LOGGED: usize = 2;

/// The limit for the fastest state machine: all commands that may be uncommitted, and as many committed ones.
const MAX_LOGGED: usize = 2048;

/// The window of an idle server. A burst of this size needs one round trip.
const MIN_WINDOW: usize = 16;

/// The largest factor by which the window grows in a round trip. It is the least with which the third one can take
/// all 1,024 commands that may be uncommitted. A larger one would log more commands that only seemed cheap.
const MAX_GROWTH: usize = 8;

/// A number of commands, and the time that they took.
#[derive(Clone, Copy, Default)]
struct Sample {
    commands: usize,
    time: Duration,
}

impl Sample {
    /// Returns how many such commands take `time`, up to `MAX_LOGGED`.
    fn commands_within(self, time: Duration) -> usize {
        let commands = time.as_nanos() * self.commands as u128 / self.time.as_nanos().max(1);
        commands.min(MAX_LOGGED as u128) as usize
    }
}

/// The commands of a server that have no result yet.
#[derive(Clone, Copy)]
pub(super) struct OpenCommands {
    pub(super) logged: usize,
    pub(super) queued: usize,
}

impl OpenCommands {
    pub(super) fn total(self) -> usize {
        self.logged + self.queued
    }
}

/// Decides from the latest answers how many commands may be logged.
pub(super) struct Admission {
    budget: Duration,
    has_max_queue_time: bool,
    /// The latest turns that answered commands, as far as they fit into the budget and `MAX_LOGGED`.
    samples: VecDeque<Sample>,
    total: Sample,
    window: usize,
    /// The most commands that were logged at once since `period_start`.
    peak: usize,
    period_start: Duration,
    /// The time after which an unused window shrinks.
    period: Duration,
    latency: Latency,
    /// The limit from the measured throughput. It applies from a late answer until the queue is empty.
    overload_limit: Option<usize>,
    /// The time until which a stop logs commands, once it has begun.
    drain_end: Option<Duration>,
}

impl Admission {
    pub(super) fn new(config: &Config) -> Admission {
        let longest_wait = config.request_timeout.min(config.max_queue_time.unwrap_or(Duration::MAX));
        // A commit takes less than an election timeout, so the state machine has work while it waits for one.
        let period = *config.election_timeout.start();
        Admission {
            budget: period.min(longest_wait / 2),
            has_max_queue_time: config.max_queue_time.is_some(),
            samples: VecDeque::new(),
            total: Sample::default(),
            window: MIN_WINDOW,
            peak: 0,
            period_start: Duration::ZERO,
            period,
            latency: Latency::new(),
            overload_limit: None,
            drain_end: None,
        }
    }

    /// Returns how many commands may be logged but unanswered.
    pub(super) fn limit(&self) -> usize {
        let estimate = self.total.commands_within(self.budget);
        estimate.min(self.window).min(self.overload_limit.unwrap_or(MAX_LOGGED)).max(MIN_LOGGED)
    }

    /// Like `limit`, if all commands must be answered within `time`. Returns zero if no further one can be, while
    /// `logged` are unanswered.
    pub(super) fn limit_within(&self, time: Duration, logged: usize) -> usize {
        let Some(answer) = self.latency.latest() else {
            return if time.is_zero() { 0 } else { self.limit() };
        };
        let estimate = self.total.commands_within(time);
        if time <= answer.time || estimate <= logged {
            return 0;
        }
        // Other clients' entries may be cheaper than the handles' commands, so a stop does not count them.
        let measured = Sample { commands: answer.commands, time: answer.time };
        self.limit().min(estimate).min(measured.commands_within(time))
    }

    /// Notes that a stop logs commands until `drain_end`.
    pub(super) fn begin_stop(&mut self, drain_end: Duration) {
        self.drain_end = Some(drain_end);
    }

    /// Notes how many commands were logged but unanswered in a turn.
    pub(super) fn observe(&mut self, logged: usize, now: Duration) {
        self.peak = self.peak.max(logged);
        if now.saturating_sub(self.period_start) >= self.period {
            self.window = self.window.min(2 * self.peak).max(MIN_WINDOW);
            self.peak = logged;
            self.period_start = now;
        }
    }

    /// Notes that a number of commands were logged, after which `logged` are unanswered, and `unapplied` entries of
    /// any client are in the log.
    pub(super) fn record_batch(&mut self, commands: usize, logged: usize, unapplied: usize, now: Duration) {
        self.latency.record_batch(commands, logged, unapplied, now);
    }

    /// Records a turn that took `time` to answer a number of commands, and left others `open`.
    pub(super) fn record_answers(
        &mut self,
        commands: usize,
        time: Duration,
        open: OpenCommands,
        now: Duration,
    ) {
        let turn = Sample { commands, time };
        self.update_estimate(turn);
        self.latency.record_answer(open.logged, now);
        let Some(answer) = self.latency.latest() else { return };
        // Logging fewer commands does not shorten the wait for other clients' entries, so those count as throughput.
        let throughput = Sample { commands: answer.entries, time: answer.time };
        // Distance delays each command equally, so only the rest of the latency is a reason to log fewer.
        let distance = self.latency.shortest();
        let wait = Sample { time: answer.time - distance, ..throughput };

        let affordable = turn.commands_within(self.budget).min(wait.commands_within(self.budget));
        let wanted = self.wanted_window(commands, answer.time, open, now);
        self.window = self.window.max(wanted.min(affordable));

        let measured = throughput.commands_within(distance.saturating_add(self.budget));
        self.overload_limit = match self.overload_limit {
            // A command that was logged near the end of a long flush makes the disk look faster than it is.
            Some(limit) if open.queued > 0 => Some(measured.min(limit + commands)),
            _ if self.has_max_queue_time && wait.time > self.budget => Some(measured),
            _ => None,
        };
    }

    /// Returns the size to which the window should grow after a number of answers that took `latency`.
    fn wanted_window(&self, answers: usize, latency: Duration, open: OpenCommands, now: Duration) -> usize {
        let doubled = self.window + answers;
        let Some(drain_end) = self.drain_end else {
            // The next commands may be slower than the answered ones. So the window more than doubles only as far as
            // the round trips of the open commands would otherwise exceed the budget.
            let pace = Sample { commands: open.total(), time: self.budget };
            let per_round_trip = pace.commands_within(self.latency.shortest());
            let for_distance = per_round_trip.min(self.window + (MAX_GROWTH - 1) * answers);
            return doubled.min(2 * self.peak).max(for_distance);
        };
        // A stop cannot wait for commands that only seemed cheap. So its window at most doubles, and only as far as
        // the open commands need to finish with as much time to spare.
        let pace = Sample { commands: open.total(), time: drain_end.saturating_sub(now) / 2 };
        pace.commands_within(latency).min(doubled)
    }

    /// Notes that no command is open. A late answer then no longer limits the next burst, except by the window.
    pub(super) fn record_idle(&mut self) {
        if let Some(limit) = self.overload_limit.take() {
            self.window = self.window.min(limit).max(MIN_WINDOW);
        }
    }

    fn update_estimate(&mut self, turn: Sample) {
        self.total.commands += turn.commands;
        self.total.time += turn.time;
        while (self.total.time > self.budget || self.total.commands > MAX_LOGGED)
            && let Some(oldest) = self.samples.pop_front()
        {
            self.total.commands -= oldest.commands;
            self.total.time -= oldest.time;
        }
        self.samples.push_back(turn);
    }
}
