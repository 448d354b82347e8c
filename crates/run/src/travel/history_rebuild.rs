//! Rebuilds a session's history by replaying its record from the start.

use super::Travel;
use super::branch_loader::BranchLoader;
use crate::session::Session;
use raftglass_node::store::Storage;
use raftglass_sim::{Digest, History, Place, ReplayEnd, ReplayError, SetupError, World};
use std::fmt;

/// An incremental replay of a session's recorded actions that builds its [`Travel`] (the history for time
/// travel). The session may keep running between steps.
///
/// On completion the replayed world replaces the session's world, because its invariants were checked from
/// the start and the history holds its keyframes (snapshots of the cluster).
pub struct HistoryRebuild {
    world: World,
    history: History,
    /// Restores the inactive branches from storage.
    branch_loader: BranchLoader,
}

/// An error from rebuilding a session's history. The session is unchanged; use [`Travel::from_here`] as a
/// fallback.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RebuildError {
    /// The record cannot be replayed.
    Replay(ReplayError),
    /// The replay produced a different state than the session's.
    Differs {
        /// Hash of the state of the session's world.
        session: Digest,
        /// Hash of the state of the replayed world.
        replayed: Digest,
    },
}

impl HistoryRebuild {
    /// Number of replayed events between two chances to store a keyframe (a snapshot of the cluster).
    const KEYFRAME_INTERVAL_EVENTS: u64 = 2_000;

    /// Starts replaying the session's record.
    ///
    /// # Errors
    /// Returns [`SetupError`] if the session's setup is invalid.
    pub fn begin<S: Storage>(session: &Session<S>) -> Result<HistoryRebuild, SetupError> {
        let world = World::new(session.world.setup().clone())?;
        let history = History::new(&world);
        Ok(HistoryRebuild { world, history, branch_loader: BranchLoader::from_session(session) })
    }

    /// Returns the number of events replayed and the session's current total.
    #[must_use]
    pub fn progress<S>(&self, session: &Session<S>) -> (u64, u64) {
        (self.world.events(), session.world.events())
    }

    /// Replays about `max_events` events. Returns the [`Travel`] when finished, otherwise `None`. Between
    /// calls, the session may only advance in time and apply actions.
    ///
    /// # Errors
    /// Returns [`RebuildError`] if the replay fails or diverges. The session is unchanged.
    pub fn advance<S: Storage>(
        &mut self,
        session: &mut Session<S>,
        max_events: u64,
    ) -> Result<Option<Travel>, RebuildError> {
        // Flush first, because the replayed world that replaces the session's has no pending disk changes.
        session.flush();
        let record = session.world.record().clone();
        let until = ReplayEnd::Place(Place::of(&session.world));
        let mut remaining = max_events;
        loop {
            let slice = remaining.min(HistoryRebuild::KEYFRAME_INTERVAL_EVENTS);
            let caught_up =
                record.advance_world(&mut self.world, until, slice).map_err(RebuildError::Replay)?;
            self.history.note(&self.world);
            if caught_up && self.branch_loader.advance(record.actions(), &self.history, slice) {
                return self.complete(session).map(Some);
            }
            remaining -= slice;
            if remaining == 0 {
                return Ok(None);
            }
        }
    }

    fn complete<S: Storage>(&mut self, session: &mut Session<S>) -> Result<Travel, RebuildError> {
        let (live, replayed) = (session.world.digest(), self.world.digest());
        if live != replayed {
            return Err(RebuildError::Differs { session: live, replayed });
        }
        let was_checked = session.world.checks_invariants();
        session.world = self.world.clone();
        if !was_checked {
            // Do not pause for violations that occurred while invariants were not being checked.
            session.ignore_past_violations();
        }
        session.world.watch_disks(session.mirror.is_ok());
        self.history.set_head(&session.world);
        let mut travel = Travel::new(self.history.clone());
        self.branch_loader.add_to(&mut travel, session);
        Ok(travel)
    }

    /// Replays all remaining events and returns the [`Travel`].
    ///
    /// # Errors
    /// Returns [`RebuildError`] if the replay fails or diverges. The session is unchanged.
    pub fn finish<S: Storage>(mut self, session: &mut Session<S>) -> Result<Travel, RebuildError> {
        loop {
            if let Some(travel) = self.advance(session, u64::MAX)? {
                return Ok(travel);
            }
        }
    }
}

impl Travel {
    /// Creates a history that starts at the session's current state, without its past.
    #[must_use]
    pub fn from_here<S>(session: &Session<S>) -> Travel {
        Travel::new(History::new(&session.world))
    }
}

impl fmt::Display for RebuildError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RebuildError::Replay(error) => error.fmt(f),
            RebuildError::Differs { session, replayed } => {
                write!(f, "the replay ends at {replayed}, but the run is at {session}")
            }
        }
    }
}

impl std::error::Error for RebuildError {}
