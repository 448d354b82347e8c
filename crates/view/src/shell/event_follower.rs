//! Follows the events of a run for a host page: each once and in order, also across time travel and branches.
//!
//! Events that are replayed in the past are not reported again. Of a branch, only the events after its fork
//! are reported.

use raftglass_sim::{BranchId, Happening, History, Journal, Progress, ReplayEnd, Source, Violation, World};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug)]
pub enum FollowedEvent<'a> {
    Happened(&'a Happening),
    Broken(&'a Violation),
}

/// How much of a branch has been reported.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Position {
    /// The number of the last happening.
    number: u64,
    violations: usize,
}

#[derive(Clone, Debug)]
pub struct EventFollower {
    reported: BTreeMap<BranchId, Position>,
    /// The branch of the last `listen`; `None` before the first.
    branch: Option<BranchId>,
    /// Where the first `listen` begins.
    start: Position,
    knows_branches: bool,
}

impl EventFollower {
    /// Skips everything that has happened so far.
    #[must_use]
    pub fn from_now_on(world: &World) -> EventFollower {
        EventFollower { start: Position::end_of(world), ..EventFollower::from_the_beginning() }
    }

    #[must_use]
    pub fn from_the_beginning() -> EventFollower {
        EventFollower {
            reported: BTreeMap::new(),
            branch: None,
            start: Position::default(),
            knows_branches: false,
        }
    }

    /// Reports the new events. Call it after each change of the run, but not while its past is shown.
    pub fn listen(
        &mut self,
        journal: &mut Journal,
        source: Source<'_>,
        report: &mut dyn FnMut(FollowedEvent<'_>),
    ) {
        let Source { history, branch, head } = source;
        journal.follow(source);
        self.register_branches(history, branch);
        let known = self.reported.get(&branch).copied();
        let Position { mut number, violations } =
            known.unwrap_or_else(|| fork_position(history, branch, head));
        self.reported.insert(branch, Position::end_of(head));
        self.branch = Some(branch);
        let mut broken = head.violations().iter().skip(violations).peekable();
        while number < journal.last() {
            for happening in journal.since(number) {
                while let Some(violation) = broken.next_if(|violation| violation.event < happening.event) {
                    report(FollowedEvent::Broken(violation));
                }
                number = happening.number;
                report(FollowedEvent::Happened(happening));
            }
            if number < journal.last() && journal.read(source, number + 1, u64::MAX) == Progress::Lost {
                // These events cannot be replayed: skip them.
                number = number.max(journal.first() - 1);
            }
        }
        broken.for_each(|violation| report(FollowedEvent::Broken(violation)));
    }

    /// When the history first appears, its other branches count as reported.
    fn register_branches(&mut self, history: Option<&History>, branch: BranchId) {
        if self.branch.is_none() {
            self.reported.insert(branch, self.start);
        }
        let Some(history) = history.filter(|_| !self.knows_branches) else { return };
        self.knows_branches = true;
        if let Some(before) = self.branch.filter(|before| *before != branch) {
            let reported = self.reported.remove(&before).unwrap_or_default();
            self.reported.insert(branch, reported);
        }
        for other in history.branches().filter(|other| other.id() != branch) {
            self.reported.insert(other.id(), Position::end_of(other.head()));
        }
    }
}

impl Position {
    fn end_of(world: &World) -> Position {
        Position { number: world.happening_count(), violations: world.violations().len() }
    }
}

/// The end of what a branch shares with its parent.
fn fork_position(history: Option<&History>, branch: BranchId, live: &World) -> Position {
    let shared = || {
        let history = history?;
        let (parent, leaves) = history.branch(branch)?.parent()?;
        let actions = history.branch(parent)?.record().actions();
        let done = live.record().actions();
        let number = actions.first_difference(done).unwrap_or(actions.len().min(done.len()));
        let until = ReplayEnd::Steps { events: leaves.events, actions: number };
        let mut replay = history.seek(parent, until)?;
        while !replay.advance(u64::MAX).ok()? {}
        Some(Position::end_of(replay.world()))
    };
    // Without a known parent, only its future events are reported.
    shared().unwrap_or_else(|| Position::end_of(live))
}

#[cfg(test)]
mod tests;
