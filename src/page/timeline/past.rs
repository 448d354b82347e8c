//! Access to the past: the journal (a cache of the viewed branch's events) for panels, and time travel once
//! the run's actions have been replayed.

use super::Timeline;
use crate::page::common::browser::PageSession;
use raftglass_run::Refused;
use raftglass_run::travel::{BranchSwitch, HistoryRebuild, Stride, Travel};
use raftglass_sim::{Action, BranchId, Journal, Outcome, Source, World};

/// Number of events and actions replayed in one slice of loading past events for a panel: a few milliseconds'
/// worth.
const JOURNAL_STEPS_PER_SLICE: u64 = 1_000;

/// Read-only view of the branch that the timeline shows: its cached events, its ID, and its latest cluster
/// state.
#[derive(Clone, Copy)]
pub struct Past<'a> {
    pub journal: &'a Journal,
    pub branch: BranchId,
    pub head: &'a World,
}

impl Timeline {
    /// Returns the viewed branch. Until the history is ready, its latest state is the session's current one.
    pub fn past<'a>(&'a self, session: &'a PageSession) -> Past<'a> {
        Past { journal: &self.journal, branch: self.access.viewed(), head: self.access.head(session) }
    }

    /// Calls `read` with the viewed branch's journal (its cache of events) and the source from which missing
    /// events are replayed.
    pub fn with_journal<T>(
        &mut self,
        session: &PageSession,
        read: impl FnOnce(&mut Journal, Source<'_>) -> T,
    ) -> T {
        let history = self.access.travel().map(Travel::history);
        let source = Source { history, branch: self.access.viewed(), head: self.access.head(session) };
        read(&mut self.journal, source)
    }

    /// Adds the newest notifications to the journal that caches them, and in the past those around the
    /// playhead.
    pub fn update_journal(&mut self, session: &PageSession) {
        self.with_journal(session, |journal, source| {
            journal.follow(source);
            if session.is_past() {
                journal.recall(session.world());
            }
        });
    }

    /// Replays for one time slice to load the notification with this number, and those after it, into the
    /// journal. Does nothing until the history is ready.
    pub fn load_journal_slice(&mut self, session: &PageSession, number: u64) {
        if self.access.travel().is_some() {
            self.with_journal(session, |journal, source| {
                journal.read(source, number, JOURNAL_STEPS_PER_SLICE)
            });
            self.work_requested = true;
        }
    }

    /// Requests another slice of background work.
    pub fn request_work(&mut self) {
        self.work_requested = true;
    }
}

/// Access to time travel, which is ready once the run's actions have been replayed. Until then the session
/// runs without it.
pub enum PastAccess {
    /// The history is being rebuilt by replaying the run's actions.
    Rebuilding(Box<HistoryRebuild>),
    /// The history is ready.
    Ready(Box<Travel>),
}

impl PastAccess {
    /// Number of events replayed in one slice of rebuilding the history: a few milliseconds' worth.
    const EVENTS_PER_SLICE: u64 = 2_000;

    /// Starts rebuilding the history. If that is not possible, the history starts at the current state.
    pub fn begin(session: &PageSession) -> PastAccess {
        match HistoryRebuild::begin(session) {
            Ok(rebuild) => PastAccess::Rebuilding(Box::new(rebuild)),
            Err(_) => PastAccess::Ready(Box::new(Travel::from_here(session))),
        }
    }

    /// Runs one slice of rebuilding the history, unless it is ready.
    pub fn advance_rebuild(&mut self, session: &mut PageSession) {
        let PastAccess::Rebuilding(rebuild) = self else { return };
        match rebuild.advance(session, PastAccess::EVENTS_PER_SLICE) {
            Ok(None) => {}
            Ok(Some(travel)) => *self = PastAccess::Ready(Box::new(travel)),
            // The record cannot be replayed, for example because it is from another engine version: start the
            // history here.
            Err(_) => *self = PastAccess::Ready(Box::new(Travel::from_here(session))),
        }
    }

    /// Returns the time travel state, or `None` while the history is being rebuilt.
    pub fn travel(&self) -> Option<&Travel> {
        if let PastAccess::Ready(travel) = self { Some(travel) } else { None }
    }

    pub fn travel_mut(&mut self) -> Option<&mut Travel> {
        if let PastAccess::Ready(travel) = self { Some(travel) } else { None }
    }

    pub fn viewed(&self) -> BranchId {
        self.travel().map_or(BranchId(1), Travel::viewed)
    }

    /// Returns the simulated cluster at the end of the viewed branch.
    pub fn head<'a>(&'a self, session: &'a PageSession) -> &'a World {
        let head = self.travel().and_then(|travel| travel.head(session, travel.viewed()));
        head.unwrap_or_else(|| session.world())
    }

    /// Plays one frame of `elapsed_ms` real time at `speed`, in millionths of real time, and returns the
    /// resulting branch switch, if any. If `scripted`, replaying the past stops at the position that the
    /// script has reached.
    pub fn advance(
        &mut self,
        session: &mut PageSession,
        elapsed_ms: f64,
        speed: u32,
        scripted: bool,
    ) -> Option<BranchSwitch> {
        match self {
            PastAccess::Rebuilding(_) => {
                session.advance(elapsed_ms, speed);
                None
            }
            PastAccess::Ready(travel) if scripted => travel.advance_to_head(session, elapsed_ms, speed).turn,
            PastAccess::Ready(travel) => travel.advance(session, elapsed_ms, speed).turn,
        }
    }

    pub fn forward(&mut self, session: &mut PageSession, stride: Stride) -> Option<BranchSwitch> {
        match self {
            PastAccess::Rebuilding(_) => {
                session.step();
                None
            }
            PastAccess::Ready(travel) => travel.forward(session, stride).turn,
        }
    }

    pub fn act(
        &mut self,
        session: &mut PageSession,
        action: Action,
    ) -> Result<(Outcome, Option<BranchSwitch>), Refused> {
        match self {
            PastAccess::Rebuilding(_) => session.act_on_stored_disks(action).map(|outcome| (outcome, None)),
            PastAccess::Ready(travel) => travel.act(session, action),
        }
    }
}
