//! Access to the past: the journal of the viewed branch for panels, and time travel once the record is replayed.

use super::Timeline;
use crate::page::browser::PageSession;
use raftglass_run::Refused;
use raftglass_run::travel::{BranchSwitch, HistoryRebuild, Stride, Travel};
use raftglass_sim::{Action, BranchId, Journal, Outcome, Source, World};

/// Events and actions replayed in one slice for a panel: a few milliseconds' worth.
const SLICE: u64 = 1_000;

/// The viewed branch.
#[derive(Clone, Copy)]
pub struct Past<'a> {
    pub journal: &'a Journal,
    pub branch: BranchId,
    pub head: &'a World,
}

impl Timeline {
    /// The viewed branch; before the past is open, the session's world.
    pub fn past<'a>(&'a self, session: &'a PageSession) -> Past<'a> {
        Past { journal: &self.journal, branch: self.access.viewed(), head: self.access.head(session) }
    }

    /// Lends out the viewed branch's journal, with the source to replay it from.
    pub fn with_journal<T>(
        &mut self,
        session: &PageSession,
        read: impl FnOnce(&mut Journal, Source<'_>) -> T,
    ) -> T {
        let history = self.access.open().map(Travel::history);
        let source = Source { history, branch: self.access.viewed(), head: self.access.head(session) };
        read(&mut self.journal, source)
    }

    /// Adds the newest happenings to the journal, and in the past those around the playhead.
    pub fn keep_journal(&mut self, session: &PageSession) {
        self.with_journal(session, |journal, source| {
            journal.follow(source);
            if session.is_past() {
                journal.recall(session.world());
            }
        });
    }

    /// Replays one slice, for a happening that is not in memory and those after it.
    pub fn read(&mut self, session: &PageSession, number: u64) {
        if self.access.open().is_some() {
            self.with_journal(session, |journal, source| journal.read(source, number, SLICE));
            self.reading = true;
        }
    }

    /// Requests another slice of background work.
    pub fn request_work(&mut self) {
        self.reading = true;
    }
}

/// Time travel, which is ready (open) once the record is replayed. Until then the session runs without it.
pub enum PastAccess {
    Boarding(Box<HistoryRebuild>),
    Open(Box<Travel>),
}

impl PastAccess {
    /// Events replayed in one slice: a few milliseconds' worth.
    const SLICE: u64 = 2_000;

    pub fn begin(session: &PageSession) -> PastAccess {
        match HistoryRebuild::begin(session) {
            Ok(boarding) => PastAccess::Boarding(Box::new(boarding)),
            Err(_) => PastAccess::Open(Box::new(Travel::from_here(session))),
        }
    }

    pub fn work(&mut self, session: &mut PageSession) {
        let PastAccess::Boarding(boarding) = self else { return };
        match boarding.advance(session, PastAccess::SLICE) {
            Ok(None) => {}
            Ok(Some(travel)) => *self = PastAccess::Open(Box::new(travel)),
            // The record is of another engine, say: the past begins here.
            Err(_) => *self = PastAccess::Open(Box::new(Travel::from_here(session))),
        }
    }

    pub fn open(&self) -> Option<&Travel> {
        if let PastAccess::Open(travel) = self { Some(travel) } else { None }
    }

    pub fn open_mut(&mut self) -> Option<&mut Travel> {
        if let PastAccess::Open(travel) = self { Some(travel) } else { None }
    }

    pub fn viewed(&self) -> BranchId {
        self.open().map_or(BranchId(1), Travel::viewed)
    }

    /// The world at the end of the viewed branch.
    pub fn head<'a>(&'a self, session: &'a PageSession) -> &'a World {
        let head = self.open().and_then(|travel| travel.head(session, travel.viewed()));
        head.unwrap_or_else(|| session.world())
    }

    /// A `scripted` run stops replaying the past where the script has come to.
    pub fn advance(
        &mut self,
        session: &mut PageSession,
        passed: f64,
        speed: u32,
        scripted: bool,
    ) -> Option<BranchSwitch> {
        match self {
            PastAccess::Boarding(_) => {
                session.advance(passed, speed);
                None
            }
            PastAccess::Open(travel) if scripted => travel.advance_to_head(session, passed, speed).turn,
            PastAccess::Open(travel) => travel.advance(session, passed, speed).turn,
        }
    }

    pub fn forward(&mut self, session: &mut PageSession, stride: Stride) -> Option<BranchSwitch> {
        match self {
            PastAccess::Boarding(_) => {
                session.step();
                None
            }
            PastAccess::Open(travel) => travel.forward(session, stride).turn,
        }
    }

    pub fn act(
        &mut self,
        session: &mut PageSession,
        action: Action,
    ) -> Result<(Outcome, Option<BranchSwitch>), Refused> {
        match self {
            PastAccess::Boarding(_) => session.act(action).map(|outcome| (outcome, None)),
            PastAccess::Open(travel) => travel.act(session, action),
        }
    }
}
