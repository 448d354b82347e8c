//! Limits a server's logged commands by the time that its state machine needs for them.
//!
//! A logged command can no longer be refused, and every later read and handover waits until it is applied. So
//! the commands that the state machine cannot run soon stay in the queue instead.

use super::Config;
use std::collections::VecDeque;
use std::time::Duration;

/// The limit for the slowest state machine, and before the first answer: one command runs while the next one
/// is replicated.
const MIN_LOGGED: usize = 2;

/// The limit for the fastest state machine: all commands that may be uncommitted, and as many committed ones.
const MAX_LOGGED: usize = 2048;

/// A number of commands, and the time that they took.
#[derive(Clone, Copy, Default)]
struct Sample {
    commands: usize,
    time: Duration,
}

/// Estimates from the latest commands how many the state machine runs within a time budget.
pub(super) struct Admission {
    budget: Duration,
    /// The latest turns that answered commands, as far as they fit into the budget and `MAX_LOGGED`.
    samples: VecDeque<Sample>,
    total: Sample,
}

impl Admission {
    pub(super) fn new(config: &Config) -> Admission {
        // A commit takes less than an election timeout, so the state machine has work while it waits for one.
        let longest_wait = config.request_timeout.min(config.max_queue_time.unwrap_or(Duration::MAX));
        let budget = (*config.election_timeout.start()).min(longest_wait / 2);
        Admission { budget, samples: VecDeque::new(), total: Sample::default() }
    }

    /// Records a turn that took `time` to answer a number of commands.
    pub(super) fn record(&mut self, commands: usize, time: Duration) {
        self.total.commands += commands;
        self.total.time += time;
        while (self.total.time > self.budget || self.total.commands > MAX_LOGGED)
            && let Some(oldest) = self.samples.pop_front()
        {
            self.total.commands -= oldest.commands;
            self.total.time -= oldest.time;
        }
        self.samples.push_back(Sample { commands, time });
    }

    /// Returns how many commands may be logged but unanswered.
    pub(super) fn limit(&self) -> usize {
        let nanos = self.total.time.as_nanos().max(1);
        let commands = self.budget.as_nanos() * self.total.commands as u128 / nanos;
        commands.clamp(MIN_LOGGED as u128, MAX_LOGGED as u128) as usize
    }
}
