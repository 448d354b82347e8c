//! Reports the events of a run to a host page, each once and in order, even across time travel and branches.
//!
//! Events that are replayed in the past are not reported again. For a new branch, only the events after its
//! fork are reported.

use raftglass_sim::{
    BranchId, History, Journal, Notification, Progress, ReplayEnd, Source, Violation, World,
};
use std::collections::BTreeMap;

/// A notification or a safety violation, as reported to the host page that embeds Raftglass.
#[derive(Clone, Copy, Debug)]
pub enum FollowedEvent<'a> {
    Happened(&'a Notification),
    Broken(&'a Violation),
}

/// The point up to which a branch's events have been reported to the host page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Position {
    /// Sequence number of the last reported notification.
    number: u64,
    violations: usize,
}

/// Tracks which events of each branch have been reported to the host page. The default starts at the beginning.
#[derive(Clone, Debug, Default)]
pub struct EventFollower {
    reported: BTreeMap<BranchId, Position>,
    /// The branch passed to the last call of `listen`; `None` before the first call.
    branch: Option<BranchId>,
    /// The position at which the first call of `listen` starts reporting.
    start: Position,
    branches_registered: bool,
}

impl EventFollower {
    /// Creates a follower that skips all events that have already occurred.
    #[must_use]
    pub fn from_now_on(world: &World) -> EventFollower {
        EventFollower { start: Position::end_of(world), ..EventFollower::default() }
    }

    /// Also reports the last `count` violations before the start.
    #[must_use]
    pub fn with_latest_violations(mut self, count: usize) -> EventFollower {
        self.start.violations = self.start.violations.saturating_sub(count);
        self
    }

    /// Calls `report` for each new event. Call this after each change of the run, but not while its past is
    /// shown.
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
        let mut violations_left = head.violations().iter().skip(violations).peekable();
        while number < journal.last() {
            for notification in journal.since(number) {
                while let Some(violation) =
                    violations_left.next_if(|violation| violation.event < notification.event)
                {
                    report(FollowedEvent::Broken(violation));
                }
                number = notification.number;
                report(FollowedEvent::Happened(notification));
            }
            if number < journal.last() && journal.read(source, number + 1, u64::MAX) == Progress::Lost {
                // These events cannot be replayed: skip them.
                number = number.max(journal.first() - 1);
            }
        }
        violations_left.for_each(|violation| report(FollowedEvent::Broken(violation)));
    }

    /// Registers the run's branches when its history first becomes available. The events of all but the
    /// current branch count as already reported.
    fn register_branches(&mut self, history: Option<&History>, branch: BranchId) {
        if self.branch.is_none() {
            self.reported.insert(branch, self.start);
        }
        let Some(history) = history.filter(|_| !self.branches_registered) else { return };
        self.branches_registered = true;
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
        Position { number: world.notification_count(), violations: world.violations().len() }
    }
}

/// Returns the position at which a branch forks from its parent, or the end of `live` if the parent is
/// unknown.
fn fork_position(history: Option<&History>, branch: BranchId, live: &World) -> Position {
    let shared = || {
        let history = history?;
        let (parent, fork) = history.branch(branch)?.parent()?;
        let actions = history.branch(parent)?.record().actions();
        let live_actions = live.record().actions();
        let number = actions.first_difference(live_actions).unwrap_or(actions.len().min(live_actions.len()));
        let until = ReplayEnd::Steps { events: fork.events, actions: number };
        let mut replay = history.seek(parent, until)?;
        while !replay.advance(u64::MAX).ok()? {}
        Some(Position::end_of(replay.world()))
    };
    // If the parent is unknown, report only future events.
    shared().unwrap_or_else(|| Position::end_of(live))
}

#[cfg(test)]
mod tests;
