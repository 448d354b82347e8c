//! The combined progress of the workers that search for a run with a safety violation.

use raftglass_script::script::Script;
use raftglass_script::search::SearchProgress;

/// The combined progress of the workers that search for a violating run.
#[derive(Clone, PartialEq, Debug)]
pub struct Progress {
    /// For each worker: the number of runs searched, and whether it has finished.
    workers: Vec<(u64, bool)>,
    found: Option<Script>,
}

impl Progress {
    #[must_use]
    pub fn new(workers: usize) -> Progress {
        Progress { workers: vec![(0, false); workers], found: None }
    }

    /// Applies a worker's progress report. The first violating run found is kept, since each worker has
    /// already shortened its own.
    pub fn update(&mut self, worker: usize, report: &SearchProgress) {
        let Some(state) = self.workers.get_mut(worker).filter(|_| self.found.is_none()) else { return };
        *state = match report {
            SearchProgress::Searched(runs) => (*runs, false),
            SearchProgress::InVain(runs) => (*runs, true),
            SearchProgress::Found(runs, script) => {
                self.found = Some(script.clone());
                (*runs, true)
            }
            SearchProgress::Asked(_) | SearchProgress::AskedAll(_) => return,
        };
    }

    /// Returns the total number of runs searched.
    #[must_use]
    pub fn runs(&self) -> u64 {
        self.workers.iter().map(|(runs, _)| runs).sum()
    }

    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.found.is_some() || self.workers.iter().all(|(_, finished)| *finished)
    }

    #[must_use]
    pub fn found(&self) -> Option<&Script> {
        self.found.as_ref()
    }
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests {
    use super::*;

    #[test]
    fn first_found_run_ends_the_search() {
        let mut progress = Progress::new(2);
        progress.update(0, &SearchProgress::Searched(50));
        progress.update(1, &SearchProgress::InVain(70));
        assert_eq!((progress.runs(), progress.is_finished()), (120, false));
        let script = Script::parse("elect S1").expect("a script");
        progress.update(0, &SearchProgress::Found(80, script.clone()));
        progress.update(1, &SearchProgress::Searched(1000));
        assert_eq!((progress.runs(), progress.is_finished(), progress.found()), (150, true, Some(&script)));
    }

    #[test]
    fn finishes_when_all_workers_found_nothing() {
        let mut progress = Progress::new(2);
        progress.update(0, &SearchProgress::InVain(10));
        assert!(!progress.is_finished());
        progress.update(1, &SearchProgress::InVain(10));
        assert!(progress.is_finished() && progress.found().is_none());
    }
}
