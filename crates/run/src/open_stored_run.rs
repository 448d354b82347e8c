//! Opens a stored run incrementally and produces a session.

use super::catalog::{self, RunId};
use super::disk_diff::DiskDiff;
use super::mirror::Mirror;
use super::record_blocks::RecordBlocks;
use super::recovery::{RecordMatch, RecoverySearch};
use super::saved_run::{FoundCells, Saved, Unreadable};
use super::session::{AlwaysPermit, MemoryOnlyReason, OpenResult, Permit, Session, all_cells_as_changes};
use super::share::MAX_EVENTS;
use raftglass_node::store::{STATE, Storage};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{Action, DiskChange, ENGINE, Record, Replay, ReplayError, Setup, SetupError, World};
use std::mem;
use std::sync::Arc;

/// A stored run that is being opened. Call [`Opening::advance`] repeatedly to replay it without blocking the
/// page.
pub struct Opening<S> {
    saved: Box<Saved>,
    stage: Stage<S>,
}

enum Stage<S> {
    /// Replaying the recorded actions up to the run's last saved position.
    Replay(Replay, Target<S>),
    /// Continuing from the last saved position until the simulated disks match the stored ones.
    Search(Box<RecoverySearch>, Target<S>),
    /// Replaying up to the last saved position, to create a stored copy or, if the target is `None`, an
    /// in-memory view. The text holds the original's inactive branches.
    Copy(Replay, Option<Target<S>>, Option<Arc<str>>),
}

/// The storage, name and write permit of the run being opened.
struct Target<S> {
    storage: S,
    run: RunId,
    permit: Box<dyn Permit>,
}

/// The state of an [`Opening`] after a step: in progress or finished.
#[allow(clippy::large_enum_variant, reason = "each value is matched at once, and never stored")]
pub enum Progress<S> {
    /// More replay is needed.
    Replaying(Opening<S>),
    /// The run is open. Changes made while opening it are not written before [`Session::flush`].
    Open(Session<S>),
}

/// An error from opening a run. The storage is unchanged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OpenError {
    /// The setup for a new run is invalid.
    Setup(SetupError),
    /// The stored run's header or record is missing or corrupt.
    Unreadable(Unreadable),
}

impl<S: Storage> Opening<S> {
    /// Starts opening `run` from `storage`. If the run does not exist, immediately creates it from `setup`.
    ///
    /// # Errors
    /// Returns [`OpenError`] if the stored run is unreadable or `setup` is invalid. The storage is unchanged.
    pub fn begin(
        storage: S,
        run: RunId,
        setup: Setup,
        permit: Box<dyn Permit>,
    ) -> Result<Progress<S>, OpenError> {
        match Saved::read(&storage, &run).map_err(OpenError::Unreadable)? {
            Some(saved) => {
                start_replay(saved, |replay| Stage::Replay(replay, Target { storage, run, permit }))
            }
            None => {
                let session = Session::fresh(storage, run, setup, permit).map_err(OpenError::Setup)?;
                Ok(Progress::Open(session))
            }
        }
    }

    /// Starts copying the run `from` in `source` to the new run `run` in `storage`, by replaying its actions
    /// up to its last saved position.
    ///
    /// # Errors
    /// Returns [`OpenError::Unreadable`] if the source run is missing or corrupt. The storage is unchanged.
    pub fn copy(
        source: &impl Storage,
        from: &RunId,
        storage: S,
        run: RunId,
        permit: Box<dyn Permit>,
    ) -> Result<Progress<S>, OpenError> {
        let target = Target { storage, run, permit };
        let branches = source.get(&from.branches_key());
        start_replay(read_saved(source, from)?, |replay| Stage::Copy(replay, Some(target), branches))
    }

    /// Starts opening an in-memory copy of the run `from` in `source`, by replaying its actions up to its
    /// last saved position.
    ///
    /// # Errors
    /// Returns [`OpenError::Unreadable`] if the run is missing or corrupt.
    pub fn view(source: &impl Storage, from: &RunId) -> Result<Progress<S>, OpenError> {
        let branches = source.get(&from.branches_key());
        start_replay(read_saved(source, from)?, |replay| Stage::Copy(replay, None, branches))
    }

    /// Creates a new run from the disks of another run, for recovery when that run's header or record is
    /// unreadable.
    ///
    /// The other run is unchanged. The number of servers in `setup` is raised to cover all disks, up to
    /// `Setup::MAX_SERVERS`.
    ///
    /// # Errors
    /// Returns [`OpenError::Setup`] if `setup` is invalid.
    pub fn from_disks(
        disks: &FoundCells,
        mut setup: Setup,
        storage: S,
        run: RunId,
        permit: Box<dyn Permit>,
    ) -> Result<Session<S>, OpenError> {
        let found = disks.keys().map(|(server, _)| server.number()).max().unwrap_or(0);
        setup.servers = setup.servers.max(found.min(Setup::MAX_SERVERS));
        let mut world = World::new(setup).map_err(OpenError::Setup)?;
        world.watch_disks(true);
        restore_cells(
            &mut world,
            disks.iter().map(|((server, key), value)| (*server, &**key, Some(&**value))),
        );
        reload(&mut world);
        let unwritten = world.take_disk_changes();
        let target = Target { storage, run, permit };
        Ok(target.open(world, OpenResult::FromDisks, RecordBlocks::default(), unwritten))
    }

    /// Returns the number of events replayed and the total up to the run's last saved position. The short
    /// recovery search after that position is not counted.
    #[must_use]
    pub fn progress(&self) -> (u64, u64) {
        let total = self.saved.header.place.events;
        match &self.stage {
            Stage::Replay(replay, _) | Stage::Copy(replay, ..) => (replay.progress().0, total),
            Stage::Search(..) => (total, total),
        }
    }

    /// Checks that the replay stays within [`MAX_EVENTS`]. A longer run can still be opened, but its position
    /// is more likely to be damaged than real.
    ///
    /// # Errors
    /// Returns [`Unreadable::TooLong`] if it does not.
    pub fn check_length(&self) -> Result<(), Unreadable> {
        let positions = self.saved.actions.iter().map(|placed| placed.after);
        let events = positions.fold(self.saved.header.place.events, u64::max);
        if events > MAX_EVENTS { Err(Unreadable::TooLong { events }) } else { Ok(()) }
    }

    /// Replays about `max_events` more events. Returns the session if the run is now open, and otherwise the
    /// unfinished opening.
    ///
    /// # Errors
    /// Returns [`OpenError::Unreadable`] if the record cannot be replayed. The storage is unchanged.
    pub fn advance(self, max_events: u64) -> Result<Progress<S>, OpenError> {
        let Opening { mut saved, stage } = self;
        let stage = match stage {
            Stage::Copy(mut replay, target, branches) => {
                if replay.advance(max_events).map_err(replay_error)? {
                    let mut session = open_copy(replay.into_world(), target);
                    session.copied_branches = branches;
                    return Ok(Progress::Open(session));
                }
                Stage::Copy(replay, target, branches)
            }
            Stage::Replay(mut replay, target) => {
                if replay.advance(max_events).map_err(replay_error)? {
                    let world = replay.into_world();
                    if saved.unfinished {
                        return Ok(Progress::Open(target.finish_switch(world, &mut saved)));
                    }
                    let search = start_recovery(world, &mut saved);
                    Stage::Search(Box::new(search), target)
                } else {
                    Stage::Replay(replay, target)
                }
            }
            Stage::Search(search, target) => match search.advance(max_events).map_err(replay_error)? {
                Ok(found) => return Ok(Progress::Open(target.resume(found, &saved))),
                Err(search) => Stage::Search(search, target),
            },
        };
        Ok(Progress::Replaying(Opening { saved, stage }))
    }

    /// Replays all remaining events and returns the session.
    ///
    /// # Errors
    /// Returns [`OpenError::Unreadable`] if the record cannot be replayed.
    pub fn finish(mut self) -> Result<Session<S>, OpenError> {
        loop {
            match self.advance(u64::MAX)? {
                Progress::Replaying(opening) => self = opening,
                Progress::Open(session) => return Ok(session),
            }
        }
    }
}

impl<S: Storage> Progress<S> {
    /// Replays all remaining events, if any, and returns the session.
    ///
    /// # Errors
    /// Returns [`OpenError::Unreadable`] if the record cannot be replayed.
    pub fn finish(self) -> Result<Session<S>, OpenError> {
        match self {
            Progress::Replaying(opening) => opening.finish(),
            Progress::Open(session) => Ok(session),
        }
    }
}

fn read_saved(source: &impl Storage, from: &RunId) -> Result<Saved, OpenError> {
    let saved = Saved::read(source, from).map_err(OpenError::Unreadable)?;
    saved.ok_or(OpenError::Unreadable(Unreadable::NoHeader))
}

/// Starts replaying a stored run up to its last saved position. `stage` wraps the replay in the first state
/// of the `Opening`.
fn start_replay<S>(saved: Saved, stage: impl FnOnce(Replay) -> Stage<S>) -> Result<Progress<S>, OpenError> {
    // Replay records of other engine versions with the current one. The comparison of the disks detects a
    // divergence.
    let setup = Setup { engine: ENGINE, ..saved.header.setup.clone() };
    let place = saved.header.place;
    let (before, _) = saved.divided();
    let record = Record::new(setup, before.to_vec());
    let replay = Replay::new(record, place).map_err(replay_error)?;
    Ok(Progress::Replaying(Opening { saved: Box::new(saved), stage: stage(replay) }))
}

fn start_recovery(world: World, saved: &mut Saved) -> RecoverySearch {
    let found = mem::take(&mut saved.cells);
    let (before, after) = saved.divided();
    RecoverySearch::new(world, after.to_vec().into(), before.len(), found)
}

fn replay_error(error: ReplayError) -> OpenError {
    OpenError::Unreadable(Unreadable::Impossible(error))
}

/// Creates the session for a copy, with all its disks queued for writing, or an in-memory view if `target` is
/// `None`.
fn open_copy<S: Storage>(world: World, target: Option<Target<S>>) -> Session<S> {
    let Some(target) = target else {
        return Session::new(world, OpenResult::Copied, Err(MemoryOnlyReason::View), Box::new(AlwaysPermit));
    };
    let unwritten = all_cells_as_changes(&world);
    target.open(world, OpenResult::Copied, RecordBlocks::default(), unwritten)
}

impl<S: Storage> Target<S> {
    fn resume(mut self, found: RecordMatch, saved: &Saved) -> Session<S> {
        let record = self.stored_record(saved);
        let (RecordMatch::Matched { world, .. } | RecordMatch::Mismatched { world, .. }) = &found;
        let violations = world.violations().len();
        let mut session = match found {
            RecordMatch::Matched { mut world, unwritten } => {
                reload(&mut world);
                self.open(world, OpenResult::Resumed, record, unwritten)
            }
            RecordMatch::Mismatched { mut world, found } => {
                let diff = DiskDiff::new(found, &world);
                let cells = diff.iter().map(|(server, key, _)| (server, key.to_owned())).collect();
                // A disk without cells would count as new. An empty `state` cell marks it as lost, so that
                // the server refuses to start.
                let lost = diff.lost_disks(&world);
                let empty = lost.iter().map(|server| (server, STATE, Some("")));
                // Only a stopped server's disk is decoded after each change, and so forgets its log.
                let crashed: ServerSet =
                    lost.iter().filter(|&server| world.act(Action::Crash { server }).is_ok()).collect();
                restore_cells(&mut world, diff.iter().chain(empty));
                reload(&mut world);
                for server in crashed.iter() {
                    // It is stopped, and refuses to start.
                    let _ = world.act(Action::Restart { server });
                }
                // All other cells were read from storage and need not be written back.
                let mut unwritten = world.take_disk_changes();
                unwritten.retain(|changed| lost.contains(changed.server));
                self.open(world, OpenResult::Changed { cells }, record, unwritten)
            }
        };
        session.violations_before_opening = violations;
        session
    }

    /// Completes an interrupted branch switch and opens the new branch.
    fn finish_switch(mut self, mut world: World, saved: &mut Saved) -> Session<S> {
        let record = self.stored_record(saved);
        let unwritten = DiskDiff::new(mem::take(&mut saved.cells), &world).changes_to_match(&world);
        world.watch_disks(true);
        reload(&mut world);
        self.open(world, OpenResult::Resumed, record, unwritten)
    }

    /// Returns the state for appending to the stored action list, and removes any stray blocks after its end.
    fn stored_record(&mut self, saved: &Saved) -> RecordBlocks {
        catalog::truncate_record(&mut self.storage, &self.run, saved.blocks.len());
        let (total, last) = (saved.blocks.iter().sum::<usize>(), saved.blocks.last().copied().unwrap_or(0));
        RecordBlocks::from_stored(&saved.blocks, saved.actions.iter().take(total).skip(total - last))
    }

    fn open(
        self,
        world: World,
        open_result: OpenResult,
        record: RecordBlocks,
        unwritten: Vec<DiskChange>,
    ) -> Session<S> {
        let mirror = Mirror::new(self.storage, self.run, record, unwritten);
        Session::new(world, open_result, Ok(mirror), self.permit)
    }
}

/// Writes `cells` (server, key, and value or `None` to remove the key) to the simulated disks.
fn restore_cells<'a>(world: &mut World, cells: impl Iterator<Item = (ServerId, &'a str, Option<&'a str>)>) {
    for (server, key, value) in cells {
        let action = Action::SetCell { server, key: key.to_owned(), value: value.map(str::to_owned) };
        // Fails only for a server that does not exist, when there are more disks than the maximum cluster
        // size.
        let _ = world.act(action);
    }
}

/// Restarts the running servers from their disks.
fn reload(world: &mut World) {
    // This action cannot fail.
    let _ = world.act(Action::ReloadAll);
}
