//! Change highlighting in the server inspector: the values that have just changed, and their previous values.

use super::server_detail::{FollowerLine, MemoryAndDisk, ServerDetail};
use raftglass_raft::ServerId;
use raftglass_sim::{Actions, World};
use raftglass_text::Label;

/// The previous values of a server's recently changed state variables.
#[derive(Clone, Debug)]
pub struct Changes {
    /// For each changed variable: its name in the paper, and its previous values in memory and on disk.
    lines: Vec<(Label, Option<String>, Option<String>)>,
    followers: Vec<(ServerId, Option<u64>, Option<u64>)>,
    /// Position in the run at the last refresh: the numbers of events and of actions.
    position: (u64, usize),
    /// The run's actions at the last refresh, to detect a switch to another branch.
    actions: Actions,
    /// Number of view refreshes for which the changes have been highlighted.
    age: u32,
}

impl PartialEq for Changes {
    /// Compares only the displayed values.
    fn eq(&self, other: &Changes) -> bool {
        (&self.lines, &self.followers) == (&other.lines, &other.followers)
    }
}

/// Number of refreshes for which a change stays highlighted during playback. There are about eight per
/// second.
const MAX_AGE: u32 = 10;

impl Changes {
    #[must_use]
    pub fn new(world: &World) -> Changes {
        let actions = world.record().actions().clone();
        Changes { lines: Vec::new(), followers: Vec::new(), position: position(world), actions, age: 0 }
    }

    /// Returns the changes to highlight after a refresh from `before` to `now`: those of the last step when
    /// stepping, the most recent ones during playback, and none if `world` is earlier or has other actions.
    #[must_use]
    pub fn followed(&self, before: &ServerDetail, now: &ServerDetail, world: &World) -> Changes {
        let actions = world.record().actions();
        let common = actions.len().min(self.actions.len());
        let position = position(world);
        if position < self.position
            || actions.first_difference(&self.actions).is_some_and(|index| index < common)
        {
            return Changes::new(world);
        }
        if position == self.position {
            return self.clone();
        }
        let lines: Vec<_> =
            before.lines.iter().zip(&now.lines).filter_map(|(old, new)| line_change(old, new)).collect();
        let followers: Vec<_> = before
            .followers
            .iter()
            .zip(&now.followers)
            .filter_map(|(old, new)| follower_change(old, new))
            .collect();
        let single_step =
            position.0.abs_diff(self.position.0) + position.1.abs_diff(self.position.1) as u64 <= 1;
        if single_step || !lines.is_empty() || !followers.is_empty() || self.age >= MAX_AGE {
            return Changes { lines, followers, position, actions: actions.clone(), age: 0 };
        }
        Changes { position, actions: actions.clone(), age: self.age + 1, ..self.clone() }
    }

    /// Returns the previous in-memory value of a state variable, if it has changed.
    #[must_use]
    pub fn memory(&self, name: Label) -> Option<&str> {
        self.lines.iter().find(|(changed, ..)| *changed == name)?.1.as_deref()
    }

    /// Returns the previous on-disk value of a state variable, if it has changed.
    #[must_use]
    pub fn disk(&self, name: Label) -> Option<&str> {
        self.lines.iter().find(|(changed, ..)| *changed == name)?.2.as_deref()
    }

    /// Returns a follower's previous nextIndex and matchIndex, each if it has changed.
    #[must_use]
    pub fn follower(&self, id: ServerId) -> (Option<u64>, Option<u64>) {
        let found = self.followers.iter().find(|(changed, ..)| *changed == id);
        found.map_or((None, None), |(_, next, matched)| (*next, *matched))
    }
}

fn position(world: &World) -> (u64, usize) {
    (world.events(), world.record().actions().len())
}

fn line_change(old: &MemoryAndDisk, new: &MemoryAndDisk) -> Option<(Label, Option<String>, Option<String>)> {
    let changed =
        |old: &Option<String>, new: &Option<String>| old.clone().filter(|_| new.is_some() && old != new);
    let (memory, disk) = (changed(&old.memory, &new.memory), changed(&old.disk, &new.disk));
    (memory.is_some() || disk.is_some()).then_some((new.name, memory, disk))
}

fn follower_change(old: &FollowerLine, new: &FollowerLine) -> Option<(ServerId, Option<u64>, Option<u64>)> {
    let changed = |old: u64, new: u64| (old != new).then_some(old);
    let (next, matched) = (changed(old.next, new.next), changed(old.matched, new.matched));
    (old.id == new.id && (next.is_some() || matched.is_some())).then_some((new.id, next, matched))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::views::{self, KvView, ServerView};
    use raftglass_sim::{Action, Micros, Setup};

    fn detail(world: &World, id: ServerId) -> ServerDetail {
        let server = world.server(id).expect("a server");
        let view = ServerView::new(server, world.members(), true);
        ServerDetail::new(server, world, view, KvView::new(1, server.kv()))
    }

    #[test]
    fn step_highlights_exactly_the_changed_values() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let (leader, _) = views::newest_leader(&world).expect("a leader");
        let mut before = detail(&world, leader);
        let mut changes = Changes::new(&world);
        world.act(Action::Propose { server: leader, command: "set x 5".into() }).expect("it leads");
        let mut seen = Vec::new();
        for _ in 0..60 {
            let now = detail(&world, leader);
            changes = changes.followed(&before, &now, &world);
            for line in &now.lines {
                let old =
                    before.lines.iter().find(|before| before.name == line.name).expect("the same lines");
                let changed = (old.memory != line.memory).then_some(old.memory.as_deref()).flatten();
                assert_eq!(changes.memory(line.name), changed, "{} at {:?}", line.name, world.now());
                if changed.is_some() {
                    seen.push(line.name.to_string());
                }
            }
            before = now;
            world.step();
        }
        assert_eq!(seen, ["log[] ends at", "commitIndex", "lastApplied"]);
        // A refresh without progress keeps the highlights.
        let again = changes.followed(&before, &before, &world);
        assert_eq!(again.followed(&before, &before, &world), again);
    }
}
