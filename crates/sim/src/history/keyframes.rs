//! Keyframes: periodic snapshots of the simulated cluster, from which replays start.

use crate::place::Place;
use crate::replay::ReplayEnd;
use crate::world::World;
use std::sync::Arc;

/// Keyframes (snapshots of the simulated cluster) of one branch, oldest first. The states between them are
/// reproduced by replay.
///
/// When there are more than [`Keyframes::MAX_KEYFRAMES`], every second one is dropped and the spacing
/// doubles. Memory is therefore bounded, while seek time grows with the length of the run.
#[derive(Clone, Debug)]
pub(super) struct Keyframes {
    /// The snapshots, oldest first. Never empty; the first is the start of the history.
    worlds: Vec<Arc<World>>,
    /// Minimum number of events between two snapshots.
    spacing: u64,
}

impl Keyframes {
    /// Initial number of events between two snapshots of the cluster, which a browser replays without
    /// noticeable delay.
    const INITIAL_SPACING: u64 = 5_000;
    const MAX_KEYFRAMES: usize = 192;

    pub(super) fn new(world: &World) -> Keyframes {
        Keyframes { worlds: vec![Arc::new(world.clone())], spacing: Keyframes::INITIAL_SPACING }
    }

    pub(super) fn len(&self) -> usize {
        self.worlds.len()
    }

    /// Stores a snapshot of `world`, unless a stored one is fewer than `self.spacing` events away.
    pub(super) fn insert_if_due(&mut self, world: &World) {
        let index = self.worlds.partition_point(|keyframe| keyframe.events() <= world.events());
        let before = index.checked_sub(1).and_then(|before| self.worlds.get(before));
        let far = |one: u64, other: u64| other >= one.saturating_add(self.spacing);
        let is_due = before.is_none_or(|before| far(before.events(), world.events()))
            && self.worlds.get(index).is_none_or(|after| far(world.events(), after.events()));
        if !is_due {
            return;
        }
        self.worlds.insert(index, Arc::new(world.clone()));
        if self.worlds.len() > Keyframes::MAX_KEYFRAMES {
            let mut number = 0;
            self.worlds.retain(|_| {
                number += 1;
                number % 2 == 1
            });
            self.spacing = self.spacing.saturating_mul(2);
        }
    }

    /// Returns the last snapshot that is not past `until`, or the first if all are.
    pub(super) fn before(&self, until: ReplayEnd) -> &World {
        self.last_where(|world| until.is_at_or_after(world))
    }

    /// Returns the last snapshot that precedes the notification with this sequence number, or the first if
    /// none does.
    pub(super) fn before_notification(&self, number: u64) -> &World {
        self.last_where(|world| world.notification_count() < number)
    }

    /// Returns the last of the leading snapshots that satisfy `is_early`, or the first if none does.
    pub(super) fn last_where(&self, is_early: impl Fn(&World) -> bool) -> &World {
        let after = self.worlds.partition_point(|world| is_early(world));
        // `worlds` is never empty, and `after` is at most its length.
        &self.worlds[after.saturating_sub(1)]
    }

    /// Returns the snapshots that a new branch inherits: those no later than the fork point `place` (a
    /// virtual time and event count) that include at most `actions` actions. If there are none, `world`
    /// becomes the only snapshot.
    pub(super) fn up_to(&self, place: Place, actions: usize, world: &World) -> Keyframes {
        let shared = |keyframe: &&Arc<World>| {
            Place::of(keyframe) <= place && keyframe.record().actions().len() <= actions
        };
        let mut worlds: Vec<Arc<World>> = self.worlds.iter().take_while(shared).cloned().collect();
        if worlds.is_empty() {
            worlds.push(Arc::new(world.clone()));
        }
        Keyframes { worlds, spacing: self.spacing }
    }
}
