//! Statistics for a range of seeds, and the description of a failing run.

use super::plan::{FaultModel, Plan};
use super::run::{self, Failure};
use super::shrink;
use raftglass_script::script;
use raftglass_sim::ENGINE;
use std::ops::Range;

/// Statistics of one run.
#[derive(Clone, Copy, Default, Debug)]
pub struct Counts {
    pub elections: u64,
    pub committed: u64,
    pub answered: u64,
    pub crashes: u64,
    pub torn: u64,
    pub lost: u64,
}

/// Aggregated results of a range of seeds.
#[derive(Default)]
pub struct Report {
    seeds: Range<u64>,
    kind: &'static str,
    pub runs: u64,
    pub events: u64,
    pub elections: u64,
    pub committed: u64,
    pub answered: u64,
    pub crashes: u64,
    pub torn: u64,
    pub lost: u64,
    /// Number of runs that violated an invariant.
    pub runs_with_violations: u64,
    /// Number of runs with diverging state machines or a non-linearizable history.
    pub runs_with_wrong_results: u64,
    slowest_recovery_ms: u64,
    pub failures: Vec<(u64, Failure)>,
}

/// Runs all seeds of a range.
#[allow(dead_code, reason = "the example `swarm` uses it")]
pub fn run_seeds(kind: FaultModel, seeds: Range<u64>) -> Report {
    let mut report = Report::new(kind, seeds.clone());
    for seed in seeds {
        report.run(&Plan::of(kind, seed));
    }
    report
}

impl Report {
    /// Creates an empty report for a range of seeds.
    pub fn new(kind: FaultModel, seeds: Range<u64>) -> Report {
        let kind = match kind {
            FaultModel::Tolerated => "promised",
            FaultModel::Lying => "lying",
        };
        Report { seeds, kind, ..Report::default() }
    }

    /// Runs a plan, adds its results, and returns its failure.
    pub fn run(&mut self, plan: &Plan) -> Option<Failure> {
        let outcome = run::run(plan);
        let Counts { elections, committed, answered, crashes, torn, lost } = outcome.observer.counts();
        self.runs += 1;
        self.events += outcome.world.events();
        self.elections += elections;
        self.committed += committed;
        self.answered += answered;
        self.crashes += crashes;
        self.torn += torn;
        self.lost += lost;
        self.runs_with_violations += u64::from(!outcome.world.violations().is_empty());
        self.runs_with_wrong_results +=
            u64::from(outcome.observer.disagreement || !outcome.observer.linearizable());
        self.slowest_recovery_ms = self.slowest_recovery_ms.max(outcome.recovery.0 / 1000);
        self.failures.extend(outcome.failure.map(|failure| (plan.seed, failure)));
        outcome.failure
    }

    /// Returns the report as one line of JSON.
    pub fn json(&self) -> String {
        let failures: Vec<String> = self
            .failures
            .iter()
            .map(|(seed, failure)| format!(r#"{{"seed":{seed},"failure":"{failure:?}"}}"#))
            .collect();
        let Report { seeds: Range { start, end }, kind, runs, events, .. } = self;
        let Report { elections, committed, answered, crashes, torn, lost, .. } = self;
        let (runs_with_violations, runs_with_wrong_results, slowest) =
            (self.runs_with_violations, self.runs_with_wrong_results, self.slowest_recovery_ms);
        format!(
            r#"{{"engine":{ENGINE},"swarm":"{kind}","seeds":"{start}..{end}","runs":{runs},"events":{events},"elections":{elections},"committed":{committed},"answered":{answered},"crashes":{crashes},"torn":{torn},"lost":{lost},"runs_with_violations":{runs_with_violations},"runs_with_wrong_results":{runs_with_wrong_results},"slowest_recovery_ms":{slowest},"failures":[{}]}}"#,
            failures.join(",")
        )
    }
}

/// Shrinks a failing run, and returns a description with its seed, a command to repeat it and its record.
pub fn explain(plan: &Plan, failure: &Failure) -> String {
    let shrunk = shrink::shrink(plan, *failure);
    let test_filter = match plan.kind {
        FaultModel::Tolerated => "raft_keeps",
        FaultModel::Lying => "servers_that_forget",
    };
    format!(
        "seed {}: {failure:?}\nto repeat it: RAFTGLASS_SEED={} cargo test swarm::{test_filter}\n\
         {} actions do it, of {}. The record, for `cargo run --example replay -- @{} '#{}'`:\n\n{}",
        plan.seed,
        plan.seed,
        shrunk.fault_actions,
        shrunk.original_actions,
        shrunk.end.at.0,
        shrunk.end.events,
        script::print(&shrunk.record),
    )
}
