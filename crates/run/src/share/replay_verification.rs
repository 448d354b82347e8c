//! Replays the branches of a shared run and verifies their digests.

use super::error::ShareError;
use super::limits::MAX_EVENTS;
use super::replay_checksums::CheckedReplay;
use super::shared_run::{SharedBranch, SharedRun};
use super::view_settings::View;
use raftglass_sim::{ENGINE, Place, ReplayError, World};
use std::{mem, vec};

/// An incremental replay of all branches of a [`SharedRun`], which verifies that each reaches its original
/// state.
#[derive(Debug)]
pub struct Reopening {
    done: Vec<ReopenedBranch>,
    /// The branch being replayed.
    branch: SharedBranch,
    replay: CheckedReplay,
    remaining: vec::IntoIter<SharedBranch>,
    shown: Option<Place>,
    view: View,
    /// Total number of events in all branches.
    events: u64,
}

/// A shared run whose branches have been replayed.
#[derive(Clone, Debug)]
pub struct Reopened {
    /// The replayed branches, the active one first. Never empty.
    pub branches: Vec<ReopenedBranch>,
    /// Position in the active branch (virtual time and event count) that the sender was viewing, or `None`
    /// for its end.
    pub shown: Option<Place>,
    /// The sender's view settings.
    pub view: View,
}

/// A replayed branch of a shared run.
#[derive(Clone, Debug)]
pub struct ReopenedBranch {
    /// Display name, or empty if the branch has none.
    pub name: String,
    /// The simulated cluster at the end of the branch, or where the replay failed.
    pub world: World,
    /// Whether the replay reproduced the original outcome.
    pub agreement: Agreement,
}

/// The result of comparing a replayed branch with the digest (hash of the final state) stored in its link or
/// file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Agreement {
    /// The digests match.
    Same,
    /// The link or file has no digest to compare with.
    NotStated,
    /// The replay diverged from the original.
    Other {
        /// Engine version that created the run, if it is not the current one. `None` means that the run was
        /// edited.
        engine: Option<u32>,
        /// Last position known to match, or the start of the run.
        same_until: Place,
        /// First position known to differ.
        other_from: Place,
        /// The error that ended the replay early, if any.
        stopped: Option<ReplayError>,
    },
}

impl Reopening {
    /// Starts replaying a shared run.
    ///
    /// # Errors
    /// Returns [`ShareError::TooLarge`] if the run has too many events, [`ShareError::NoSetup`] if it has no
    /// branches, and [`ShareError::Impossible`] if the replay cannot start.
    pub fn new(run: SharedRun) -> Result<Reopening, ShareError> {
        let events = run.events();
        if events > MAX_EVENTS {
            return Err(ShareError::TooLarge);
        }
        let SharedRun { branches, shown, view, .. } = run;
        let mut remaining = branches.into_iter();
        let branch = remaining.next().ok_or(ShareError::NoSetup)?;
        let replay = start_replay(&branch)?;
        Ok(Reopening { done: Vec::new(), branch, replay, remaining, shown, view, events })
    }

    /// Replays at most `max_events` events. Returns the replayed run, or `self` as the inner `Err` if it is
    /// unfinished.
    ///
    /// # Errors
    /// Returns [`ShareError::Impossible`] if a run from the current engine version cannot be replayed. A run
    /// from an older version is replayed as far as possible instead.
    pub fn advance(mut self, max_events: u64) -> Result<Result<Reopened, Reopening>, ShareError> {
        let older = self.branch.record.setup().engine != ENGINE;
        let stopped = match self.replay.advance(max_events) {
            Ok(false) => return Ok(Err(self)),
            Ok(true) => None,
            Err(error) if older => Some(error),
            Err(error) => return Err(ShareError::Impossible(error)),
        };
        let agreement = agreement(&self.branch, &self.replay, stopped);
        let Some(next) = self.remaining.next() else {
            let Reopening { mut done, branch, replay, shown, view, .. } = self;
            done.push(ReopenedBranch { name: branch.name, world: replay.into_world(), agreement });
            return Ok(Ok(Reopened { branches: done, shown, view }));
        };
        let world = mem::replace(&mut self.replay, start_replay(&next)?).into_world();
        let name = mem::replace(&mut self.branch, next).name;
        self.done.push(ReopenedBranch { name, world, agreement });
        Ok(Err(self))
    }

    /// Replays all remaining events and returns the replayed run.
    ///
    /// # Errors
    /// Returns [`ShareError::Impossible`] if a run from the current engine version cannot be replayed.
    pub fn finish(mut self) -> Result<Reopened, ShareError> {
        loop {
            match self.advance(u64::MAX)? {
                Ok(reopened) => return Ok(reopened),
                Err(unfinished) => self = unfinished,
            }
        }
    }

    /// Returns the number of events replayed and the total over all branches.
    #[must_use]
    pub fn progress(&self) -> (u64, u64) {
        let before: u64 = self.done.iter().map(|branch| branch.world.events()).sum();
        (before + self.replay.progress().0, self.events)
    }
}

fn start_replay(branch: &SharedBranch) -> Result<CheckedReplay, ShareError> {
    CheckedReplay::new(branch, branch.checks.len()).map_err(ShareError::Impossible)
}

fn agreement(branch: &SharedBranch, replay: &CheckedReplay, stopped: Option<ReplayError>) -> Agreement {
    let world = replay.world();
    if stopped.is_none() {
        match branch.digest {
            None => return Agreement::NotStated,
            Some(digest) if digest == world.digest() => return Agreement::Same,
            Some(_) => {}
        }
    }
    let samples = replay.samples();
    let same = samples.iter().zip(&branch.checks).take_while(|((sample, _), check)| sample == *check).count();
    let sample_place = |number: usize| samples.get(number).map(|(_, place)| *place);
    Agreement::Other {
        engine: Some(branch.record.setup().engine).filter(|engine| *engine != ENGINE),
        same_until: same.checked_sub(1).and_then(sample_place).unwrap_or_default(),
        other_from: sample_place(same).unwrap_or_else(|| Place::of(world)),
        stopped,
    }
}
