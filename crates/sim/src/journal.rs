//! What has happened in a run, by number, for all who show it or tell it.
//!
//! In an hour a run has a million happenings, so only some are in memory: the last ones, and those around what somebody has
//! asked for. Any other is made again from the record, a little at a time, from the nearest copy of the world before it.

use super::happening::Happening;
use super::history::{BranchId, History};
use super::record::Placed;
use super::world::World;
use std::collections::BTreeMap;

/// A branch of a simulated run, for a [`Journal`] to read.
#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    /// The copies that are kept of its worlds; without one the way begins with the run.
    pub history: Option<&'a History>,
    /// The branch.
    pub branch: BranchId,
    /// As far as it has come.
    pub head: &'a World,
}

/// How far somebody has got who reads what is not in memory.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Progress {
    /// There is more to read.
    NotYet,
    /// It is in memory.
    There,
    /// The record does not lead there: the run began before all that is kept of it, or was made by another engine.
    Lost,
}

/// The happenings of one branch at a time. Who has looked at them up to a number asks for what came [`since`](Journal::since);
/// where that is not in memory, for it to be [`read`](Journal::read).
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
    kept: BTreeMap<u64, Happening>,
    /// How many happenings the branch has.
    last: u64,
    /// How many of the first ones nobody can make again.
    lost: u64,
    /// Worlds that go the way again, the one that was needed last at the end.
    scouts: Vec<World>,
}

impl Journal {
    /// How many happenings are in memory at most: more than lie between two copies of a world in a run of an hour.
    pub const MOST: usize = 16_384;
    /// How many readers are followed at once without each losing its way to the others.
    const SCOUTS: usize = 3;

    /// The number of the last happening.
    #[must_use]
    pub fn last(&self) -> u64 {
        self.last
    }

    /// The number of the first happening that can be known: 1 but for a run of which only the end is left.
    #[must_use]
    pub fn first(&self) -> u64 {
        self.lost + 1
    }

    /// What has happened after this one, in order, as far as it is in memory without a gap.
    pub fn since(&self, number: u64) -> impl Iterator<Item = &Happening> {
        let next = number.saturating_add(1);
        let all = self.kept.range(next..).zip(next..);
        all.take_while(|((number, _), expected)| *number == expected).map(|((_, happening), _)| happening)
    }

    /// What has happened before this one, the latest first, as far as it is in memory without a gap.
    pub fn before(&self, number: u64) -> impl Iterator<Item = &Happening> {
        let all = self.kept.range(..number).rev().zip((1..number).rev());
        all.take_while(|((number, _), expected)| *number == expected).map(|((_, happening), _)| happening)
    }

    /// Takes up what a branch remembers of itself, and forgets what another one had not in common with it. To be called
    /// whenever time has passed.
    pub fn follow(&mut self, source: Source<'_>) {
        if self.branch != Some(source.branch) {
            self.turn_to(source);
        }
        let heard = self.last;
        self.last = source.head.happened();
        self.keep(source.head.since(heard));
    }

    /// Takes up what a world of the branch remembers that somebody looks at.
    pub fn recall(&mut self, world: &World) {
        if !self.kept.contains_key(&world.happened()) {
            self.keep(world.recent().iter());
        }
    }

    fn turn_to(&mut self, Source { history, branch, head }: Source<'_>) {
        let before = self.branch.replace(branch);
        self.scouts.clear();
        (self.last, self.lost) = (0, 0);
        let shared = || {
            let (history, before) = (history?, before?);
            let other = history.branch(before)?.head().events();
            let apart = history.first_difference(before, branch).map(|place| place.events);
            Some(apart.unwrap_or(u64::MAX).min(other).min(head.events()))
        };
        let shared = shared().unwrap_or(0);
        self.kept.retain(|_, happening| happening.event < shared);
    }

    /// Makes a happening of the branch again that is not in memory, and what comes after it, in at most so many steps.
    pub fn read(&mut self, source: Source<'_>, number: u64, steps: u64) -> Progress {
        if self.kept.contains_key(&number) {
            return Progress::There;
        }
        if !(self.first()..=self.last).contains(&number) {
            return Progress::Lost;
        }
        let progress = self.go_there(source, number, steps);
        if progress == Progress::Lost {
            self.lost = self.before(self.last + 1).last().map_or(self.last, |first| first.number - 1);
        }
        progress
    }

    fn go_there(&mut self, source: Source<'_>, number: u64, steps: u64) -> Progress {
        let Some(mut world) = self.set_out(source, number) else { return Progress::Lost };
        for _ in 0..steps {
            let before = world.happened();
            let next_is_known = before >= self.last || self.kept.contains_key(&(before + 1));
            if before >= number + Journal::MOST as u64 / 2 || before >= number && next_is_known {
                break;
            }
            match step(&mut world, source.head) {
                Progress::NotYet => self.keep(world.since(before)),
                Progress::There => break,
                Progress::Lost => return Progress::Lost,
            }
        }
        let past = world.happened() >= number;
        self.scouts.push(world);
        match self.kept.contains_key(&number) {
            true => Progress::There,
            false if past => Progress::Lost,
            false => Progress::NotYet,
        }
    }

    /// After how many events the world is that was needed last to read something.
    #[must_use]
    pub fn reading(&self) -> Option<u64> {
        self.scouts.last().map(World::events)
    }

    /// A world from before a happening, and near it.
    fn set_out(&mut self, Source { history, branch, head }: Source<'_>, number: u64) -> Option<World> {
        let kept = history.and_then(|history| history.before_happening(branch, number));
        let nearest = kept.map_or(0, World::happened);
        let on_its_way = |world: &World| (nearest..number).contains(&world.happened());
        if let Some(place) = self.scouts.iter().rposition(on_its_way) {
            return Some(self.scouts.remove(place));
        }
        let mut world = match kept {
            Some(kept) => kept.clone(),
            None => World::new(head.setup().clone()).ok()?,
        };
        // The one that it follows has them checked, and written.
        world.watch_disks(false);
        world.disregard_invariants();
        if self.scouts.len() >= Journal::SCOUTS {
            self.scouts.remove(0);
        }
        self.keep(world.recent().iter());
        Some(world)
    }

    /// Keeps happenings that follow each other. What is farthest from them goes if there are too many.
    fn keep<'a>(&mut self, happenings: impl Iterator<Item = &'a Happening>) {
        for happening in happenings {
            let number = happening.number;
            self.kept.entry(number).or_insert_with(|| happening.clone());
            if self.kept.len() > Journal::MOST {
                let ends = self.kept.first_key_value().zip(self.kept.last_key_value());
                let oldest = ends.is_some_and(|((first, _), (last, _))| number - first > last - number);
                drop(if oldest { self.kept.pop_first() } else { self.kept.pop_last() });
            }
        }
    }
}

/// One event or one action further along the record of a world that is ahead.
fn step(world: &mut World, ahead: &World) -> Progress {
    let events = world.events();
    let next = ahead.record().actions().get(world.record().actions().len());
    let went = match next {
        Some(Placed { at, after, action }) if *after == events => {
            world.wait_until(*at) && world.act(action.clone()).is_ok()
        }
        Some(placed) if placed.after < events => false,
        None if events >= ahead.events() => return Progress::There,
        _ => world.step().is_some_and(|at| at <= ahead.now()),
    };
    if went { Progress::NotYet } else { Progress::Lost }
}

#[cfg(test)]
mod tests;
