//! Narrows a failing run down to one wrong line of Figure 2.
//!
//! Correcting any rule shifts the events of a seeded run, so a failure may vanish although that rule did not cause
//! it. A line is therefore blamed only for a run in which it is the only wrong one. If a run needs several, each
//! is searched again alone.

use super::figure::Figure;
use super::search_progress::Progress;
use raftglass_script::script::Script;
use raftglass_script::search::{Breach, SearchProgress};
use raftglass_sim::Setup;
use std::mem::discriminant;

/// A series of searches: one with all chosen lines, and then, if necessary, one for each suspected line.
#[derive(Clone, PartialEq, Debug)]
pub struct Diagnosis {
    /// The setup of the first search.
    setup: Setup,
    workers: usize,
    current: Progress,
    /// Number of runs in the searches before the current one.
    earlier_runs: u64,
    /// The first failing run, or a later one that fails in the same way with a single wrong line.
    failing: Option<Script>,
    /// The setups that remain to be searched, each with one wrong line of `failing`.
    suspects: Vec<Setup>,
}

impl Diagnosis {
    /// Creates the state for a search of `setup` that this many workers share.
    #[must_use]
    pub fn new(setup: Setup, workers: usize) -> Diagnosis {
        let current = Progress::new(workers);
        Diagnosis { setup, workers, current, earlier_runs: 0, failing: None, suspects: Vec::new() }
    }

    /// Applies a worker's report. Returns the setup of the next search, if the workers have to start one.
    pub fn update(&mut self, worker: usize, report: &SearchProgress) -> Option<Setup> {
        self.current.update(worker, report);
        if !self.current.is_finished() {
            return None;
        }
        match (self.current.found(), &self.failing) {
            (Some(found), None) => {
                self.suspects = suspects(found, &self.setup);
                self.failing = Some(found.clone());
            }
            (Some(found), Some(first)) if is_same_kind(found, first) => {
                self.suspects.clear();
                self.failing = Some(found.clone());
            }
            _ => {}
        }
        // The last lines are about logs. Their failures are found faster than a missing leader.
        let next = self.suspects.pop()?;
        self.earlier_runs = self.runs();
        self.current = Progress::new(self.workers);
        Some(next)
    }

    /// Returns the total number of runs searched.
    #[must_use]
    pub fn runs(&self) -> u64 {
        self.earlier_runs + self.current.runs()
    }

    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.current.is_finished()
    }

    /// Returns the failing run, once all searches have finished. It has several wrong lines only if none of them
    /// failed in the same way alone.
    #[must_use]
    pub fn found(&self) -> Option<&Script> {
        self.failing.as_ref().filter(|_| self.is_finished())
    }
}

/// Returns a copy of `setup` for each wrong line of `found`, with only that line. Returns none if there is
/// only one such line.
fn suspects(found: &Script, setup: &Setup) -> Vec<Setup> {
    let lines = Figure::of(&found.setup()).settings();
    let alone = |line: &String| {
        let rules = Script::parse(&format!("raftglass {line}")).ok()?.setup().rules;
        Some(Setup { rules, ..setup.clone() })
    };
    if lines.len() > 1 { lines.iter().filter_map(alone).collect() } else { Vec::new() }
}

/// Returns whether both runs violate safety, or both elect no leader.
fn is_same_kind(one: &Script, other: &Script) -> bool {
    discriminant(&Breach::expected_by(one)) == discriminant(&Breach::expected_by(other))
}
