//! The `safety` part of the lab: short adversarial schedules that look for harm and stalls.
//!
//! A *schedule* is a list of steps, each of which gives one event to one server. Messages wait until a step
//! delivers them, so they can be lost, reordered, duplicated and delayed across terms. Timers can fire late,
//! but never early.
//!
//! [`explore`] generates a schedule while it runs, from what the servers answer. After a suspicious step,
//! [`pursue`] tries to reach harm. If the run fails, [`shrink`] makes it short, and [`replay`] repeats it.

mod attacker;
mod attacks;
mod cluster;
mod disruptions;
mod file;
mod moves;
mod pursuit;
mod search;
mod shrinking;
mod stall;
mod step;

pub use crate::model::stall::{Stall, Straggler, Wait};
pub use file::InvalidLine;
pub use pursuit::pursue;
pub use search::{Recorded, Search};
pub use shrinking::shrink;
pub use step::{Action, Address, Delivery, Schedule, Step, StepRecord};

use crate::model::failure::Failure;
use crate::model::servers::Servers;
use crate::network::step_log::StepLog;
use crate::network::trace::format_trace;
use crate::verdicts::harm::Harm;
use crate::verdicts::review::{Review, WrongStep};
use cluster::SteppedCluster;
use moves::{Adversary, Move};
use raftglass_trace::Fault;

/// The name of the part, which is also the name of the test in its traces.
pub const NAME: &str = "safety";
/// Number of schedules for each seed. Those without duplicated messages come first.
pub const SCHEDULES: u64 = 40;
/// Number of events and requests after which a schedule only checks progress. Timers without effect do not count.
pub const MAX_TRAFFIC: u64 = 20_000;
/// Maximum number of servers in a schedule.
pub const MAX_SERVERS: u8 = 7;

/// Creates servers that have not run before, given a seed and their number.
pub type NewServers<'a> = &'a mut dyn FnMut(u64, u8) -> Box<dyn Servers>;

/// A finished run of a schedule.
pub struct Run {
    /// The steps that took effect, which [`replay`] repeats.
    pub schedule: Schedule,
    /// The effects of each step of `schedule`.
    pub records: Vec<StepRecord>,
    /// The violation of Figure 3, the stall or the error of a program, that ended the run.
    pub failure: Option<Failure>,
    /// The run in the format of `docs/reference/trace-format.md`.
    pub trace: String,
    /// The events that the servers were given, with their answers and prints. One step of the schedule can have
    /// several, such as a server's start and its timers.
    pub steps: StepLog,
    /// The check of the trace against Figure 2, or `None` if the servers sent no messages.
    pub review: Option<Review>,
    /// Whether the run exceeded [`MAX_TRAFFIC`], so that any further steps were skipped.
    pub has_reached_limit: bool,
    /// The history of the commands that the failure concerns.
    pub harm: Option<Harm>,
    /// The first follower that caught up only after a new command, if at all.
    pub straggler: Option<Straggler>,
    /// The adversary's moves, each with the number of steps before it. Empty after a replay.
    moves: Vec<(usize, Move)>,
    /// The number of steps after which the servers' answers first looked suspicious.
    steps_to_lead: Option<usize>,
    /// Whether a check of progress was cut short.
    is_progress_unchecked: bool,
}

/// Generates and runs schedule number `index` of `seed`, where `index` is below [`SCHEDULES`]. Servers are
/// restarted only if `restarts` is set. The run is [continued](pursue) after a suspicious step.
pub fn explore(seed: u64, index: u64, restarts: bool, new_servers: NewServers<'_>) -> Run {
    explore_with_size(seed, index, restarts, None, new_servers)
}

/// Like [`explore`], but with `servers` servers, from 1 to [`MAX_SERVERS`]. With `None`, there are 2 to 5.
pub fn explore_with_size(
    seed: u64,
    index: u64,
    restarts: bool,
    servers: Option<u8>,
    new_servers: NewServers<'_>,
) -> Run {
    let plan = attacker::Plan::new(seed, index, restarts, servers);
    let mut adversary = Adversary::new(SteppedCluster::new(plan.seed, plan.servers, new_servers));
    plan.play(&mut adversary);
    let run = adversary.finish();
    pursue(&run, restarts, new_servers).unwrap_or(run)
}

/// Runs a schedule. Steps that cannot take effect, such as the delivery of a message that these servers do not
/// send, are skipped.
pub fn replay(schedule: &Schedule, new_servers: NewServers<'_>) -> Run {
    let mut cluster = SteppedCluster::new(schedule.seed, schedule.servers, new_servers);
    for step in &schedule.steps {
        cluster.execute(*step);
    }
    Run::new(cluster, Vec::new())
}

impl Run {
    fn new(cluster: SteppedCluster, moves: Vec<(usize, Move)>) -> Run {
        let (steps_to_lead, is_progress_unchecked) = (cluster.steps_to_lead, cluster.is_progress_unchecked);
        let has_reached_limit = cluster.has_reached_limit();
        let (harm, straggler) = (cluster.harm(), cluster.straggler);
        let (schedule, records, failure, event_log) = cluster.finish();
        let trace =
            format_trace(&event_log, NAME, failure.as_ref().is_some_and(|it| it.time_limit().is_none()));
        Run {
            schedule,
            records,
            failure,
            review: Review::of(&trace),
            trace,
            steps: event_log.into_steps(),
            has_reached_limit,
            harm,
            straggler,
            moves,
            steps_to_lead,
            is_progress_unchecked,
        }
    }

    /// Returns `trace` followed by the lines of `steps`. The other lines keep their numbers and verdicts.
    #[must_use]
    pub fn trace_with_steps(&self) -> String {
        self.steps.appended_to(&self.trace)
    }

    /// Returns whether the run has a failure or a step that can break safety.
    #[must_use]
    pub fn has_failed(&self) -> bool {
        self.failure.as_ref().is_some_and(|failure| failure.time_limit().is_none())
            || self.unsafe_step().is_some()
    }

    /// Returns the first step that can break safety.
    #[must_use]
    pub fn unsafe_step(&self) -> Option<WrongStep<'_>> {
        self.review.as_ref()?.unsafe_step()
    }

    /// Returns whether a request was delivered more than once.
    #[must_use]
    pub fn has_duplicates(&self) -> bool {
        self.records.iter().any(|record| record.request.as_ref().is_some_and(|request| request.is_duplicate))
    }

    /// Returns whether any server became leader. A run without a leader shows little.
    #[must_use]
    pub fn had_leader(&self) -> bool {
        self.records
            .iter()
            .flat_map(|record| record.parts.iter().chain([record]))
            .any(|record| record.became_leader)
    }

    /// Returns the index in `records` of the step in which a server took the decision that `step` shows. A leader's
    /// election or commit shows only in its next request.
    #[must_use]
    pub fn deciding_record(&self, step: WrongStep<'_>) -> Option<usize> {
        let time = self.review.as_ref()?.deciding_time(step)?;
        let shown = self.records.iter().rposition(|record| record.timestamp <= time.0)?;
        let decides = |record: &StepRecord| match step.fault {
            Fault::NotCommitted { .. } => !record.applied.is_empty(),
            Fault::NotElected { .. } => record.became_leader,
            _ => false,
        };
        let (record, earlier) = self.records[..=shown].split_last()?;
        let previous = earlier.iter().rposition(|other| other.server == record.server);
        let is_late = matches!(self.schedule.steps[shown].action, Action::Timer(_) | Action::Command(_));
        Some(previous.filter(|index| is_late && decides(&earlier[*index])).unwrap_or(shown))
    }

    /// Returns whether the run fails for a stall, and for nothing else.
    fn has_stalled(&self) -> bool {
        matches!(self.failure, Some(Failure::Stall(_))) && self.unsafe_step().is_none()
    }

    /// Returns the number of steps up to and including `step`.
    fn steps_until(&self, step: WrongStep<'_>) -> Option<usize> {
        let (_, time) = self.review.as_ref()?.server_and_time(step)?;
        Some(self.records.partition_point(|record| record.timestamp <= time.0))
    }

    /// Returns the moves that repeat the first `steps` steps.
    fn moves_until(&self, steps: usize) -> Vec<Move> {
        let begun = &self.moves[..self.moves.partition_point(|(before, _)| *before < steps)];
        let Some(((before, last), earlier)) = begun.split_last() else {
            return self.schedule.steps.iter().take(steps).map(|step| Move::Step(*step)).collect();
        };
        earlier.iter().map(|(_, next)| *next).chain([Move::Limit(steps - before), *last]).collect()
    }
}
