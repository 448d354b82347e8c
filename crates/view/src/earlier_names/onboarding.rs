//! The checklist of three things for a new user to try. The page does not show it, but its paths are released.

use crate::common::views;
use crate::stage::quick_actions::stopped_servers;
pub use crate::stage::quick_actions::two_groups;
use raftglass_raft::ServerId;
use raftglass_sim::{Action, World};

/// A task on the onboarding checklist.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FirstThing {
    SendACommand,
    CrashTheLeader,
    CutTheNetwork,
}

impl FirstThing {
    /// All tasks, in the order in which they are offered.
    pub const ALL: [FirstThing; 3] =
        [FirstThing::SendACommand, FirstThing::CrashTheLeader, FirstThing::CutTheNetwork];
}

/// The user's progress through the onboarding checklist.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Checklist {
    done: [bool; FirstThing::ALL.len()],
    /// The last known leader.
    leader: Option<ServerId>,
    /// Number of recorded actions checked so far.
    checked_actions: usize,
    /// The most recently completed task, while its explanation is shown.
    last_completed: Option<FirstThing>,
}

impl Checklist {
    /// Returns whether the task has been completed.
    #[must_use]
    pub fn has(&self, task: FirstThing) -> bool {
        self.done[task as usize]
    }

    /// Returns the most recently completed task, whose outcome is being explained, and the next task to try.
    #[must_use]
    pub fn to_watch(&self) -> [Option<FirstThing>; 2] {
        [self.last_completed, FirstThing::ALL.into_iter().find(|task| !self.has(*task))]
    }

    /// Returns whether all tasks have been completed.
    #[must_use]
    pub fn all(&self) -> bool {
        self.done.iter().all(|done| *done)
    }

    /// Dismisses the explanation of the most recently completed task.
    pub fn watched(&mut self) {
        self.last_completed = None;
    }

    /// Marks as completed the tasks that the run's actions since the last call fulfil.
    pub fn refresh(&mut self, world: &World) {
        let actions = world.record().actions();
        // After seeking back there are no new actions.
        let unchecked = (self.checked_actions.min(actions.len())..actions.len())
            .filter_map(|position| actions.get(position));
        for placed in unchecked {
            if let Some(task) = self.classify(&placed.action) {
                self.done[task as usize] = true;
                self.last_completed = Some(task);
            }
        }
        self.checked_actions = actions.len();
        self.leader = views::newest_leader(world).map(|(leader, _)| leader).or(self.leader);
    }

    fn classify(&self, action: &Action) -> Option<FirstThing> {
        match action {
            Action::Crash { server } if Some(*server) == self.leader => Some(FirstThing::CrashTheLeader),
            Action::Propose { .. } => Some(FirstThing::SendACommand),
            Action::Partition { groups } if groups.len() > 1 => Some(FirstThing::CutTheNetwork),
            _ => None,
        }
    }
}

/// Returns the actions that cut the leader off from the majority: restarts of the majority's stopped servers,
/// so that it can elect a leader, and then the partition of [`two_groups`]. Empty if there is no such
/// partition.
#[must_use]
pub fn partition(world: &World) -> Vec<Action> {
    let Some(Action::Partition { groups }) = two_groups(world) else { return Vec::new() };
    let needed = stopped_servers(world)
        .filter(|server| groups.last().is_some_and(|majority| majority.contains(*server)));
    let restarts = needed.map(|server| Action::Restart { server }).collect::<Vec<_>>();
    restarts.into_iter().chain([Action::Partition { groups }]).collect()
}
