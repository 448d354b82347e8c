//! Random access by number to the happenings of a run, for display.
//!
//! An hour-long run has about a million happenings, so only the latest ones and those near a requested number
//! are cached. Others are regenerated incrementally, by replaying the record from the nearest earlier
//! keyframe.

use super::happening::Happening;
use super::history::{BranchId, History};
use super::record::Placed;
use super::world::World;
use std::collections::BTreeMap;

/// A branch of a simulated run, from which a [`Journal`] reads happenings.
#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    /// History that provides keyframes. Without one, replays start at the beginning of the run.
    pub history: Option<&'a History>,
    /// ID of the branch.
    pub branch: BranchId,
    /// Latest state of the branch.
    pub head: &'a World,
}

/// Status of a [`Journal::read`] request for a happening.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Progress {
    /// The replay has not reached the happening yet. Call [`Journal::read`] again.
    NotYet,
    /// The happening is in the cache.
    There,
    /// The happening cannot be regenerated: its number is out of range, it precedes the retained part of the
    /// run, or the run was recorded by another engine version.
    Lost,
}

/// Bounded cache of the happenings of one branch, indexed by number. [`since`](Journal::since) iterates over
/// cached happenings, and [`read`](Journal::read) regenerates missing ones by replay.
///
/// ```
/// # mod raftglass { pub use raftglass_sim as sim; }
/// use raftglass::sim::{BranchId, Journal, Micros, Progress, Setup, Source, World};
///
/// let mut world = World::new(Setup::new(7, 3))?;
/// world.advance_to(Micros::from_millis(5_000));
/// let source = Source { history: None, branch: BranchId(1), head: &world };
/// let mut journal = Journal::default();
/// journal.follow(source);
/// assert_eq!(journal.since(0).count(), 0, "that is long ago");
/// while journal.read(source, 1, 1_000) == Progress::NotYet {}
/// assert_eq!(journal.since(0).next().map(|first| first.number), Some(1));
/// # Ok::<(), raftglass::sim::SetupError>(())
/// ```
#[derive(Clone, Debug, Default)]
pub struct Journal {
    branch: Option<BranchId>,
    cache: BTreeMap<u64, Happening>,
    /// Total number of happenings in the branch.
    last: u64,
    /// Number of initial happenings that cannot be regenerated.
    unavailable: u64,
    /// Simulated clusters of the replays in progress, most recently used last.
    cursors: Vec<World>,
}

impl Journal {
    /// Maximum number of cached happenings. It exceeds the number between two keyframes in an hour-long run.
    pub const CAPACITY: usize = 16_384;
    /// Maximum number of replays in progress, so that concurrent readers do not reset each other's progress.
    const MAX_CURSORS: usize = 3;

    /// Returns the number of the latest happening in the branch.
    #[must_use]
    pub fn last(&self) -> u64 {
        self.last
    }

    /// Returns the number of the first available happening: 1, unless the start of the run cannot be
    /// regenerated.
    #[must_use]
    pub fn first(&self) -> u64 {
        self.unavailable + 1
    }

    /// Returns the cached happenings after `number` in ascending order, up to the first gap.
    pub fn since(&self, number: u64) -> impl Iterator<Item = &Happening> {
        let next = number.saturating_add(1);
        let all = self.cache.range(next..).zip(next..);
        all.take_while(|((number, _), expected)| *number == expected).map(|((_, happening), _)| happening)
    }

    /// Returns the cached happenings before `number` in descending order, up to the first gap.
    pub fn before(&self, number: u64) -> impl Iterator<Item = &Happening> {
        let all = self.cache.range(..number).rev().zip((1..number).rev());
        all.take_while(|((number, _), expected)| *number == expected).map(|((_, happening), _)| happening)
    }

    /// Caches the new happenings of the source's head. If the branch changed, first evicts those that the two
    /// branches do not share. Call this whenever the run has advanced.
    pub fn follow(&mut self, source: Source<'_>) {
        if self.branch != Some(source.branch) {
            self.switch_branch(source);
        }
        let previous_last = self.last;
        self.last = source.head.happening_count();
        self.insert(source.head.since(previous_last));
    }

    /// Caches the recent happenings of `world`, which must be a state of the current branch.
    pub fn recall(&mut self, world: &World) {
        if !self.cache.contains_key(&world.happening_count()) {
            self.insert(world.recent().iter());
        }
    }

    fn switch_branch(&mut self, Source { history, branch, head }: Source<'_>) {
        let before = self.branch.replace(branch);
        self.cursors.clear();
        (self.last, self.unavailable) = (0, 0);
        let shared = || {
            let (history, before) = (history?, before?);
            let other = history.branch(before)?.head().events();
            let divergence = history.first_difference(before, branch).map(|index| index.events);
            Some(divergence.unwrap_or(u64::MAX).min(other).min(head.events()))
        };
        let shared = shared().unwrap_or(0);
        self.cache.retain(|_, happening| happening.event < shared);
    }

    /// Regenerates and caches the happening `number` and those after it, replaying at most `steps` events and
    /// actions. Does nothing if it is already cached.
    pub fn read(&mut self, source: Source<'_>, number: u64, steps: u64) -> Progress {
        if self.cache.contains_key(&number) {
            return Progress::There;
        }
        if !(self.first()..=self.last).contains(&number) {
            return Progress::Lost;
        }
        let progress = self.replay_to(source, number, steps);
        if progress == Progress::Lost {
            self.unavailable = self.before(self.last + 1).last().map_or(self.last, |first| first.number - 1);
        }
        progress
    }

    fn replay_to(&mut self, source: Source<'_>, number: u64, steps: u64) -> Progress {
        let Some(mut world) = self.take_cursor(source, number) else { return Progress::Lost };
        for _ in 0..steps {
            let before = world.happening_count();
            let next_is_known = before >= self.last || self.cache.contains_key(&(before + 1));
            if before >= number + Journal::CAPACITY as u64 / 2 || before >= number && next_is_known {
                break;
            }
            match step(&mut world, source.head) {
                Progress::NotYet => self.insert(world.since(before)),
                Progress::There => break,
                Progress::Lost => return Progress::Lost,
            }
        }
        let past = world.happening_count() >= number;
        self.cursors.push(world);
        match self.cache.contains_key(&number) {
            true => Progress::There,
            false if past => Progress::Lost,
            false => Progress::NotYet,
        }
    }

    /// Returns the event count reached by the most recently used replay, or `None` if there is none.
    #[must_use]
    pub fn replay_position(&self) -> Option<u64> {
        self.cursors.last().map(World::events)
    }

    /// Returns a state shortly before the happening `number`: a replay in progress, a keyframe or the start
    /// of the run.
    fn take_cursor(&mut self, Source { history, branch, head }: Source<'_>, number: u64) -> Option<World> {
        let keyframe = history.and_then(|history| history.snapshot_before_happening(branch, number));
        let nearest = keyframe.map_or(0, World::happening_count);
        let is_usable = |world: &World| (nearest..number).contains(&world.happening_count());
        if let Some(index) = self.cursors.iter().rposition(is_usable) {
            return Some(self.cursors.remove(index));
        }
        let mut world = match keyframe {
            Some(keyframe) => keyframe.clone(),
            None => World::new(head.setup().clone()).ok()?,
        };
        // The original run already checked invariants and reported disk changes.
        world.watch_disks(false);
        world.disregard_invariants();
        if self.cursors.len() >= Journal::MAX_CURSORS {
            self.cursors.remove(0);
        }
        self.insert(world.recent().iter());
        Some(world)
    }

    /// Caches consecutive happenings. When the cache is full, evicts from the end that is farther from them.
    fn insert<'a>(&mut self, happenings: impl Iterator<Item = &'a Happening>) {
        for happening in happenings {
            let number = happening.number;
            self.cache.entry(number).or_insert_with(|| happening.clone());
            if self.cache.len() > Journal::CAPACITY {
                let ends = self.cache.first_key_value().zip(self.cache.last_key_value());
                let oldest = ends.is_some_and(|((first, _), (last, _))| number - first > last - number);
                drop(if oldest { self.cache.pop_first() } else { self.cache.pop_last() });
            }
        }
    }
}

/// Advances `world` by one event or action along the record of `head`.
fn step(world: &mut World, head: &World) -> Progress {
    let events = world.events();
    let next = head.record().actions().get(world.record().actions().len());
    let succeeded = match next {
        Some(Placed { at, after, action }) if *after == events => {
            world.wait_until(*at) && world.act(action.clone()).is_ok()
        }
        Some(placed) if placed.after < events => false,
        None if events >= head.events() => return Progress::There,
        _ => world.step().is_some_and(|at| at <= head.now()),
    };
    if succeeded { Progress::NotYet } else { Progress::Lost }
}

#[cfg(test)]
mod tests;

// Names from earlier releases.
impl Journal {
    #[doc(hidden)]
    pub const MOST: usize = Self::CAPACITY;

    #[doc(hidden)]
    pub fn reading(&self) -> Option<u64> {
        self.replay_position()
    }
}
