//! Seeking, stepping and advancing time in a run's history. Storage is only updated when the run passes the
//! head of a branch.

use super::{BranchSwitch, Travel};
use crate::session::Session;
use raftglass_node::store::Storage;
use raftglass_sim::{BranchId, Micros, Place, ReplayEnd, World};

/// The size of a step forwards or backwards.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stride {
    /// One event, or one action if that comes first.
    Event,
    /// To the adjacent action: just after it when stepping forwards, just before it when stepping backwards.
    Action,
}

/// The result of advancing time or stepping forwards.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct StepResult {
    /// Number of events processed.
    pub events: u64,
    /// The branch switch, if the run passed the end of an inactive branch or had diverged from the viewed
    /// branch.
    pub turn: Option<BranchSwitch>,
}

impl Travel {
    /// Number of replayed events between two chances to store a keyframe (a snapshot of the cluster) while
    /// seeking.
    const KEYFRAME_INTERVAL_EVENTS: u64 = 1_000;

    /// Moves the session to position `until` of `branch`, or to its head (latest state) if that comes first.
    /// At the head of the active branch, the run becomes live. Returns `false` if the branch does not exist.
    pub fn seek<S: Storage>(&mut self, session: &mut Session<S>, branch: BranchId, until: ReplayEnd) -> bool {
        self.sync_head(session);
        let Some(world) = self.replay_with_keyframes(branch, until) else { return false };
        self.show_past(session, branch, world);
        self.go_live_if_at_head(session);
        true
    }

    /// Returns the simulated cluster at position `until` of `branch`, or `None` if the branch does not exist.
    /// Stores keyframes (snapshots of the cluster) during a long replay, to speed up later seeks.
    fn replay_with_keyframes(&mut self, branch: BranchId, until: ReplayEnd) -> Option<World> {
        let mut replay = self.history.seek(branch, until)?;
        while !replay.advance(Travel::KEYFRAME_INTERVAL_EVENTS).ok()? {
            self.history.note_replayed(branch, replay.world());
        }
        Some(replay.into_world())
    }

    /// Returns the simulated cluster at position `until` of `branch`, or at its head (latest state) if that
    /// comes first. Returns `None` if the branch does not exist.
    ///
    /// For the active branch, the head is the one in [`Travel::history`], which may lag behind the live run.
    #[must_use]
    pub fn world_at(&self, branch: BranchId, until: ReplayEnd) -> Option<World> {
        let mut replay = self.history.seek(branch, until)?;
        // A branch's record comes from its head, so the replay cannot fail.
        while !replay.advance(u64::MAX).ok()? {}
        Some(replay.into_world())
    }

    /// Returns the world of `branch` just before the action with the zero-based index `number`, or `None` if
    /// there is no such action.
    pub(super) fn world_before(&self, branch: BranchId, number: usize) -> Option<World> {
        let place = self.history.branch(branch)?.record().actions().get(number)?.place();
        self.history.world_at_place(branch, place, number)
    }

    /// Returns the session to the latest state of the active branch, where the run is live.
    pub fn to_head<S: Storage>(&mut self, session: &mut Session<S>) {
        if session.past {
            self.go_live(session);
            self.jumps += 1;
        }
    }

    /// Advances by `wall_ms` milliseconds of wall time, at a speed given in millionths of real time. In the
    /// past, replays the viewed branch up to its latest state and then continues live.
    pub fn advance<S: Storage>(
        &mut self,
        session: &mut Session<S>,
        wall_ms: f64,
        speed_millionths: u32,
    ) -> StepResult {
        let elapsed = session.pace.pass(wall_ms, speed_millionths);
        self.pass(session, elapsed)
    }

    /// Advances by `wall_ms` milliseconds of wall time, at a speed given in millionths of real time. Unlike
    /// [`Travel::advance`], a replay of the active branch stops exactly at its head (latest state), so that a
    /// script can continue from there.
    pub fn advance_to_head<S: Storage>(
        &mut self,
        session: &mut Session<S>,
        wall_ms: f64,
        speed_millionths: u32,
    ) -> StepResult {
        if !session.past || self.viewed != self.history.active() {
            return self.advance(session, wall_ms, speed_millionths);
        }
        let before = session.world.events();
        let elapsed = session.pace.pass(wall_ms, speed_millionths);
        if !self.replay_until(session, ReplayEnd::Time(session.now().plus(elapsed))) {
            self.go_live_if_at_head(session);
        }
        StepResult { events: session.world.events().saturating_sub(before), turn: None }
    }

    /// Advances by `time` of virtual time. In the past, replays the viewed branch up to its latest state and
    /// then continues live.
    pub fn pass<S: Storage>(&mut self, session: &mut Session<S>, time: Micros) -> StepResult {
        let mut switch = self.follow(session);
        let before = session.world.events();
        let end = session.now().plus(time);
        if session.past && !self.replay_until(session, ReplayEnd::Time(end)) {
            switch = self.continue_from_head(session).or(switch);
        }
        if !session.past {
            session.pass(end.since(session.now()));
            self.track_live_world(session);
        }
        StepResult { events: session.world.events().saturating_sub(before), turn: switch }
    }

    /// Moves forwards by one event or action, as `stride` selects. At the end of a branch, continues the run
    /// live by one event, regardless of `stride`.
    pub fn forward<S: Storage>(&mut self, session: &mut Session<S>, stride: Stride) -> StepResult {
        let mut switch = self.follow(session);
        let before = session.world.events();
        if session.past
            && let Some(until) = self.next_step_target(&session.world, stride)
        {
            self.replay_until(session, until);
            self.go_live_if_at_head(session);
        } else {
            if session.past {
                switch = self.continue_from_head(session).or(switch);
            }
            session.step();
            self.track_live_world(session);
        }
        StepResult { events: session.world.events().saturating_sub(before), turn: switch }
    }

    /// Moves backwards by one event or action, as `stride` selects. Returns `false` if there is no earlier
    /// one.
    pub fn back<S: Storage>(&mut self, session: &mut Session<S>, stride: Stride) -> bool {
        self.sync_head(session);
        self.follow(session);
        let (events, actions) = (session.world.events(), session.world.record().actions());
        let last = actions.last();
        let world = match (stride, last) {
            (Stride::Action, None) => None,
            (Stride::Action, Some(_)) => self.world_before(self.viewed, actions.len() - 1),
            (Stride::Event, Some(last)) if last.after == events => self
                .replay_with_keyframes(self.viewed, ReplayEnd::Steps { events, actions: actions.len() - 1 }),
            (Stride::Event, _) if events == 0 && session.now() == Micros::ZERO => None,
            (Stride::Event, _) => {
                let events = events.saturating_sub(1);
                self.replay_with_keyframes(self.viewed, ReplayEnd::Steps { events, actions: actions.len() })
            }
        };
        world.map(|world| self.show_past(session, self.viewed, world)).is_some()
    }

    /// Returns the target of a forward step in the past, or `None` if the viewed branch has no more steps.
    fn next_step_target(&self, world: &World, stride: Stride) -> Option<ReplayEnd> {
        let branch = self.history.branch(self.viewed)?;
        let (events, actions) = (world.events(), world.record().actions().len());
        match (branch.record().actions().get(actions), stride) {
            (Some(next), _) if next.after == events => {
                Some(ReplayEnd::Steps { events, actions: actions + 1 })
            }
            (Some(next), Stride::Action) => {
                Some(ReplayEnd::Steps { events: next.after, actions: actions + 1 })
            }
            (None, Stride::Action) if Place::of(world) < Place::of(branch.head()) => {
                Some(ReplayEnd::Place(Place::of(branch.head())))
            }
            (_, Stride::Event) if events < branch.head().events() => {
                Some(ReplayEnd::Steps { events: events + 1, actions })
            }
            _ => None,
        }
    }

    /// Replays the viewed branch up to `until`, pausing at a new invariant violation. Returns `false` if
    /// `until` is a time at or after the end of the branch and the replay reached that end.
    fn replay_until<S: Storage>(&mut self, session: &mut Session<S>, until: ReplayEnd) -> bool {
        let Some(branch) = self.history.branch(self.viewed) else { return false };
        let head = Place::of(branch.head());
        let beyond = matches!(until, ReplayEnd::Time(end) if end >= head.at);
        let until = if beyond { ReplayEnd::Place(head) } else { until };
        let violations = session.world.violations().len();
        let slice = if branch.head().violations().len() > violations { 1 } else { u64::MAX };
        // The world belongs to this branch, so the replay cannot fail.
        while let Some(Ok(false)) = self.history.advance_world(self.viewed, &mut session.world, until, slice)
        {
            if session.world.violations().len() > violations {
                return true;
            }
        }
        !beyond
    }

    /// Continues the run live from the latest state of the viewed branch. Returns the switch if that branch
    /// had to be activated.
    fn continue_from_head<S: Storage>(&mut self, session: &mut Session<S>) -> Option<BranchSwitch> {
        if self.viewed == self.history.active() {
            self.go_live(session);
            return None;
        }
        self.activate(session, self.viewed)
    }

    /// Makes the session live if it is at the head (latest state) of the active branch.
    pub(super) fn go_live_if_at_head<S: Storage>(&mut self, session: &mut Session<S>) {
        let Some(branch) = self.history.branch(self.viewed) else { return };
        let (here, head) = (&session.world, branch.head());
        let actions = |world: &World| world.record().actions().len();
        if self.viewed == self.history.active()
            && Place::of(here) == Place::of(head)
            && actions(here) == actions(head)
        {
            self.go_live(session);
        }
    }
}
