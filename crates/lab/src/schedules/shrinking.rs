//! Shrinks a failed run by delta debugging: first the adversary's moves, which adapt to what is left, and then
//! single steps.

use super::cluster::SteppedCluster;
use super::moves::{Adversary, Move};
use super::step::{Schedule, Step};
use super::{NewServers, Run, replay};
use crate::model::failure::Failure;
use crate::model::program_failure::{NoAnswer, ProgramFault};
use raftglass_sim::Removal;

/// Maximum number of runs for each of the two levels. Each run starts several processes.
const MAX_RUNS: usize = 120;
/// Maximum total size of the traces of those runs. It limits the time for long runs, with the same result on
/// every machine.
const MAX_TRACE_BYTES: usize = 32 << 20;

/// Returns a short run that also fails, with its steps numbered from 1. It is the last run for which
/// `new_servers` is called. A run that has only a warning is cut after that step.
///
/// Returns `None` if the servers do not repeat the finding, or if a program hung or exceeded a limit, because
/// each further run would take seconds.
pub fn shrink(run: &Run, new_servers: NewServers<'_>) -> Option<Run> {
    if !run.has_failed() {
        let lead = |run: &Run| run.steps_until(run.review.as_ref()?.first_lead()?);
        return confirm(run, lead(run)?, new_servers, |short| !short.has_failed() && lead(short).is_some());
    }
    // The report says whether the failure needs a duplicate, which MIT's tests never cause.
    let is_single = |next: &Move| !matches!(next, Move::Duplicate(..));
    let single = run
        .has_duplicates()
        .then(|| play(run, moves(run).into_iter().filter(is_single).collect(), false, new_servers));
    let single = single.filter(|single| fails_like(single, run));
    if let Some(Failure::Program(failure)) = &run.failure
        && matches!(&failure.fault, ProgramFault::Silence(reason) if !matches!(reason, NoAnswer::Ended(_)))
    {
        return single;
    }
    let run = single.as_ref().unwrap_or(run);
    // Trial runs save most of the wait for a stall, but can mistake a slow cluster for one.
    shorten(run, run.has_stalled(), new_servers)
        .or_else(|| shorten(run.has_stalled().then_some(run)?, false, new_servers))
}

fn moves(run: &Run) -> Vec<Move> {
    // The moves after a failure have no effect.
    let effective = run.moves.iter().take_while(|(before, _)| *before < run.records.len());
    effective.map(|(_, next)| *next).collect()
}

/// Returns the number of steps up to and including the unsafe one, or of all steps if there is none.
fn steps_to_failure(run: &Run) -> usize {
    run.unsafe_step().and_then(|step| run.steps_until(step)).unwrap_or(run.records.len())
}

/// Creates a cluster like that of `run`.
fn new_cluster(run: &Run, is_trial: bool, new_servers: NewServers<'_>) -> SteppedCluster {
    let mut cluster = SteppedCluster::new(run.schedule.seed, run.schedule.servers, new_servers);
    cluster.is_trial = is_trial;
    cluster
}

fn play(run: &Run, moves: Vec<Move>, is_trial: bool, new_servers: NewServers<'_>) -> Run {
    let mut adversary = Adversary::new(new_cluster(run, is_trial, new_servers));
    moves.into_iter().for_each(|next| adversary.make(next));
    adversary.finish()
}

fn shorten(run: &Run, is_trial: bool, new_servers: NewServers<'_>) -> Option<Run> {
    let fewer_moves = minimize(run, moves, |moves| play(run, moves, is_trial, new_servers));
    let run = fewer_moves.as_ref().unwrap_or(run);
    let steps = |run: &Run| run.schedule.steps[..steps_to_failure(run)].to_vec();
    let fewer_steps = minimize(run, steps, |steps: Vec<Step>| {
        let mut cluster = new_cluster(run, is_trial, new_servers);
        steps.into_iter().for_each(|step| _ = cluster.execute(step));
        Run::new(cluster, Vec::new())
    });
    let run = fewer_steps.as_ref().unwrap_or(run);
    confirm(run, steps_to_failure(run), new_servers, |short| fails_like(short, run))
}

/// Replays the first `steps` steps of `run`, numbered from 1, and returns the result if it is `accepted`.
fn confirm(
    run: &Run,
    steps: usize,
    new_servers: NewServers<'_>,
    accepted: impl Fn(&Run) -> bool,
) -> Option<Run> {
    // Later steps can be needed to show that an earlier one was wrong.
    [steps, run.records.len()].into_iter().find_map(|count| {
        let mut schedule = Schedule { steps: run.schedule.steps[..count].to_vec(), ..run.schedule };
        schedule.renumber();
        Some(replay(&schedule, new_servers)).filter(&accepted)
    })
}

/// Removes `items` of a failed run until none can be removed, or a limit is reached. Returns the last run that
/// failed, if any did.
fn minimize<T: Clone>(
    original: &Run,
    items: impl Fn(&Run) -> Vec<T>,
    mut execute: impl FnMut(Vec<T>) -> Run,
) -> Option<Run> {
    let (mut smallest, mut current, mut runs, mut bytes) = (None, items(original), 0, 0);
    loop {
        let (before, mut next) = (current.len(), Some(Removal::first(current.len())));
        while let Some(removal) = next.filter(|_| runs < MAX_RUNS && bytes < MAX_TRACE_BYTES) {
            let mut left = None;
            next = removal.advance(&current, 0, |rest| {
                runs += 1;
                let candidate = execute(rest);
                bytes += candidate.trace.len();
                let candidate = fails_like(&candidate, original).then_some(candidate)?;
                Some(left.insert(items(smallest.insert(candidate))).len())
            });
            current = left.unwrap_or(current);
        }
        if current.len() >= before {
            return smallest;
        }
    }
}

/// Returns whether `candidate` fails like `run`, or for a reason of safety. Neither a stall nor the crash of a program
/// replaces another kind of failure.
fn fails_like(candidate: &Run, run: &Run) -> bool {
    match (&candidate.failure, &run.failure) {
        _ if candidate.unsafe_step().is_some() => true,
        (Some(Failure::Program(_)), Some(Failure::Program(_)))
        | (Some(Failure::Stall(_)), Some(Failure::Stall(_))) => run.unsafe_step().is_none(),
        (None | Some(Failure::Program(_) | Failure::Stall(_)), _) => false,
        _ => true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::step_log::StepLog;

    fn passed_run(trace_bytes: usize) -> Run {
        Run {
            schedule: Schedule { seed: 1, servers: 3, steps: Vec::new() },
            records: Vec::new(),
            failure: None,
            trace: " ".repeat(trace_bytes),
            steps: StepLog::default(),
            review: None,
            has_reached_limit: false,
            harm: None,
            straggler: None,
            moves: Vec::new(),
            steps_to_lead: None,
            is_progress_unchecked: false,
        }
    }

    /// Returns the number of attempts to remove any of 1,000 items that are all needed.
    fn attempts(trace_bytes: usize) -> usize {
        let mut count = 0;
        let execute = |_| {
            count += 1;
            passed_run(trace_bytes)
        };
        assert!(minimize(&passed_run(0), |_| vec![(); 1000], execute).is_none());
        count
    }

    #[test]
    fn long_runs_get_fewer_attempts() {
        assert_eq!(attempts(100), MAX_RUNS);
        assert_eq!(attempts(MAX_TRACE_BYTES / 4), 4);
    }
}
