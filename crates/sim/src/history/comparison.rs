//! Incremental search for the point at which two branches diverge.

use super::{BranchId, Difference, History};
use crate::place::Place;
use crate::replay::{Replay, ReplayEnd, ReplayError};
use crate::replay_record::Record;
use crate::world::World;

/// An incremental search for the point at which two branches diverge. Replays both up to their first
/// differing action, then compares them event by event.
#[derive(Debug)]
pub struct Comparison {
    difference: Option<Difference>,
    stage: Stage,
}

#[derive(Debug)]
enum Stage {
    /// Replaying both branches up to just before the first action in which they differ.
    CommonPrefix(Box<[BranchEnd; 2]>, Box<[Replay; 2]>),
    /// Comparing the branches event by event.
    Lockstep(Box<[BranchEnd; 2]>, Box<[World; 2]>),
    Finished(Box<Compared>),
}

/// The recorded actions of a branch, and the position at which it ends.
#[derive(Clone, Debug)]
struct BranchEnd {
    record: Record,
    head: Place,
}

/// Result of a [`Comparison`] of two branches.
#[derive(Clone, Debug)]
pub struct Compared {
    /// Position of the first action in which the branches differ. `None` if their actions are identical, in
    /// which case their events are identical up to the end of the shorter branch.
    pub done: Option<Place>,
    /// Number of the first event that differs, starting at 1, or `None` if a branch ends before any does.
    pub event: Option<u64>,
    /// State of each branch right after the first differing event, or at the end of the shorter branch. The
    /// comparison resets their running digests, so those are not valid.
    pub worlds: [World; 2],
    /// For each of the two branches, the end point of a replay that reproduces its state in `worlds`.
    pub until: [ReplayEnd; 2],
}

impl History {
    /// Starts a comparison of two branches. Returns `None` if either does not exist.
    #[must_use]
    pub fn compare(&self, one: BranchId, other: BranchId) -> Option<Comparison> {
        let branches = [self.branch(one)?, self.branch(other)?];
        let ends = branches
            .map(|branch| BranchEnd { record: branch.record().clone(), head: Place::of(branch.head()) });
        let difference = Difference::of(&ends[0].record, &ends[1].record);
        // The branches are identical up to the first differing action, or the end of the shorter one.
        let shortest = ends.iter().map(|end| end.head.events).min().unwrap_or(0);
        let before = difference.map_or(ReplayEnd::Steps { events: shortest, actions: usize::MAX }, |first| {
            ReplayEnd::Steps { events: first.place.events.min(shortest), actions: first.index }
        });
        let replays = [self.seek(one, before)?, self.seek(other, before)?];
        Some(Comparison { difference, stage: Stage::CommonPrefix(Box::new(ends), Box::new(replays)) })
    }
}

impl Comparison {
    /// Continues the comparison of two branches for about `max_events` events. Returns the result, or `None`
    /// if the comparison is not finished.
    ///
    /// # Errors
    /// Returns [`ReplayError`] if a record cannot be replayed, which does not happen for branches of a
    /// [`History`].
    pub fn advance(&mut self, max_events: u64) -> Result<Option<Compared>, ReplayError> {
        match &mut self.stage {
            Stage::Finished(compared) => return Ok(Some((**compared).clone())),
            Stage::CommonPrefix(ends, replays) => {
                for replay in replays.iter_mut() {
                    if !replay.advance(max_events)? {
                        return Ok(None);
                    }
                }
                self.stage = Stage::Lockstep(ends.clone(), Box::new(replays.clone().map(Replay::into_world)));
            }
            Stage::Lockstep(ends, worlds) => {
                for _ in 0..max_events {
                    if let Some(event) = step_both(ends, worlds)? {
                        let compared = build_result(self.difference, event, (**worlds).clone());
                        self.stage = Stage::Finished(Box::new(compared.clone()));
                        return Ok(Some(compared));
                    }
                }
            }
        }
        Ok(None)
    }

    /// Runs the comparison to completion and returns the result.
    ///
    /// # Errors
    /// Returns the errors of [`Comparison::advance`].
    pub fn finish(mut self) -> Result<Compared, ReplayError> {
        loop {
            if let Some(compared) = self.advance(u64::MAX)? {
                return Ok(compared);
            }
        }
    }
}

fn build_result(difference: Option<Difference>, event: Option<u64>, worlds: [World; 2]) -> Compared {
    let until = worlds
        .each_ref()
        .map(|world| ReplayEnd::Steps { events: world.events(), actions: world.record().actions().len() });
    Compared { done: difference.map(|first| first.place), event, worlds, until }
}

/// Applies the due actions and processes one event in both branches. Returns `None` to continue, `Some(None)`
/// if a branch has ended, or `Some(Some(n))` if event `n` differs.
fn step_both(ends: &[BranchEnd; 2], worlds: &mut [World; 2]) -> Result<Option<Option<u64>>, ReplayError> {
    for (end, world) in ends.iter().zip(worlds.iter_mut()) {
        let due = ReplayEnd::Steps { events: world.events(), actions: usize::MAX };
        end.record.advance_world(world, due, u64::MAX)?;
    }
    if ends.iter().zip(worlds.iter()).any(|(end, world)| world.events() >= end.head.events) {
        return Ok(Some(None));
    }
    let [one, other] = worlds.each_mut().map(World::step_and_digest);
    Ok((one != other).then(|| Some(worlds[0].events())))
}
