//! Exports a run incrementally for sharing.

use super::replay_checksums::CheckedReplay;
use super::shared_run::{SharedBranch, SharedRun};
use super::view_settings::View;
use raftglass_sim::{Place, ReplayError, World};

/// An export in progress, which builds a [`SharedRun`]. It replays the active branch incrementally to compute
/// its intermediate checksums.
#[derive(Debug)]
pub struct Export {
    run: SharedRun,
    replay: CheckedReplay,
}

impl Export {
    /// Starts exporting a run. `active` and `others` give the name and latest state of each branch. `shown`
    /// is the position being viewed, or `None` for the end of the active branch.
    ///
    /// # Errors
    /// Returns [`ReplayError`] if the active world's record cannot be replayed, which does not happen for a
    /// valid world.
    pub fn new<'a>(
        active: (&str, &World),
        others: impl IntoIterator<Item = (&'a str, &'a World)>,
        shown: Option<Place>,
        view: View,
    ) -> Result<Export, ReplayError> {
        let setup = active.1.setup().clone();
        let branch = |name: &str, world: &World| SharedBranch {
            digest: Some(world.digest()),
            ..SharedBranch::up_to(name, world)
        };
        let first = branch(active.0, active.1);
        let replay = CheckedReplay::new(&first, CheckedReplay::check_count(first.end.events))?;
        let others = others.into_iter().map(|(name, world)| branch(name, world));
        let branches = [first].into_iter().chain(others).collect();
        Ok(Export { run: SharedRun { setup, branches, shown, view }, replay })
    }

    /// Replays at most `max_events` events. Returns `true` when the export is complete.
    ///
    /// # Errors
    /// Returns [`ReplayError`] if the active branch cannot be replayed, which does not happen for a valid
    /// world.
    pub fn advance(&mut self, max_events: u64) -> Result<bool, ReplayError> {
        self.replay.advance(max_events)
    }

    /// Returns the number of events replayed and the total.
    #[must_use]
    pub fn progress(&self) -> (u64, u64) {
        self.replay.progress()
    }

    /// Returns the shared run, with the checksums computed so far.
    #[must_use]
    pub fn into_run(self) -> SharedRun {
        let mut run = self.run;
        if let Some(active) = run.branches.first_mut() {
            active.checks = self.replay.samples().iter().map(|(check, _)| *check).collect();
        }
        run
    }
}
