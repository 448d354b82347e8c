//! Limits a server's logged commands by the time that its state machine needs for them.
//!
//! A logged command can no longer be refused, and every later read and handover waits until it is applied. So
//! the commands that the state machine cannot run soon stay in the queue instead.
//!
//! The latest commands may say little about the next ones. So the estimate is capped by a window, which at most
//! doubles with each window of answers, and shrinks while it is not used.

use super::Config;
use std::collections::VecDeque;
use std::time::Duration;

/// The limit for the slowest state machine, and before the first answer: one command runs while the next one
/// is replicated.
const MIN_LOGGED: usize = 2;

/// The limit for the fastest state machine: all commands that may be uncommitted, and as many committed ones.
const MAX_LOGGED: usize = 2048;

/// The window of an idle server. A burst of this size needs one round trip.
const MIN_WINDOW: usize = 16;

/// A number of commands, and the time that they took.
#[derive(Clone, Copy, Default)]
struct Sample {
    commands: usize,
    time: Duration,
}

impl Sample {
    /// Returns how many such commands run within `budget`.
    fn commands_within(self, budget: Duration) -> usize {
        let commands = budget.as_nanos() * self.commands as u128 / self.time.as_nanos().max(1);
        commands.clamp(MIN_LOGGED as u128, MAX_LOGGED as u128) as usize
    }
}

/// Estimates from the latest commands how many the state machine runs within a time budget.
pub(super) struct Admission {
    budget: Duration,
    /// The latest turns that answered commands, as far as they fit into the budget and `MAX_LOGGED`.
    samples: VecDeque<Sample>,
    total: Sample,
    window: usize,
    /// The most commands that were logged at once since `period_start`.
    peak: usize,
    period_start: Duration,
    /// The time after which an unused window shrinks.
    period: Duration,
}

impl Admission {
    pub(super) fn new(config: &Config) -> Admission {
        let longest_wait = config.request_timeout.min(config.max_queue_time.unwrap_or(Duration::MAX));
        // A commit takes less than an election timeout, so the state machine has work while it waits for one.
        let period = *config.election_timeout.start();
        Admission {
            budget: period.min(longest_wait / 2),
            samples: VecDeque::new(),
            total: Sample::default(),
            window: MIN_WINDOW,
            peak: 0,
            period_start: Duration::ZERO,
            period,
        }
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

    /// Records a turn that took `time` to answer a number of commands.
    pub(super) fn record(&mut self, commands: usize, time: Duration) {
        let sample = Sample { commands, time };
        let grown = (self.window + commands).min(2 * self.peak).min(sample.commands_within(self.budget));
        self.window = self.window.max(grown);

        self.total.commands += commands;
        self.total.time += time;
        while (self.total.time > self.budget || self.total.commands > MAX_LOGGED)
            && let Some(oldest) = self.samples.pop_front()
        {
            self.total.commands -= oldest.commands;
            self.total.time -= oldest.time;
        }
        self.samples.push_back(sample);
    }

    /// Returns how many commands may be logged but unanswered.
    pub(super) fn limit(&self) -> usize {
        self.total.commands_within(self.budget).min(self.window)
    }
}
