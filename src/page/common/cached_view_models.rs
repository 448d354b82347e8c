//! The view models of the ring and the logs, recomputed only when the simulated cluster has changed.

use raftglass_raft::{ServerId, Term};
use raftglass_sim::{Digest, World};
use raftglass_text::CommandState;
use raftglass_view::common::views::{self, LogView, ServerView};
use std::rc::Rc;
use yew::AttrValue;

/// The cached view models of the ring of servers and the logs.
#[derive(Default)]
pub struct Snapshot {
    /// The cache key: the hash of the cluster's state, and the number of actions.
    cache_key: Option<(Digest, usize)>,
    pub servers: Rc<[ServerView]>,
    pub logs: Rc<[LogView]>,
    pub leader: Option<(ServerId, Term)>,
    pub term: Term,
    /// The status of the last client command that the user entered.
    pub command_status: Option<CommandStatus>,
}

impl Snapshot {
    pub fn new(world: &World) -> Snapshot {
        let mut snapshot = Snapshot::default();
        snapshot.refresh(world);
        snapshot
    }

    /// Updates the view models, and returns whether one has changed. In most frames messages only move, and
    /// nothing is rendered.
    pub fn refresh(&mut self, world: &World) -> bool {
        let cache_key = Some((world.running_digest(), world.record().actions().len()));
        if self.cache_key == cache_key {
            return false;
        }
        self.cache_key = cache_key;
        let leader = views::newest_leader(world);
        let mut changed = update(&mut self.servers, views::on_the_ring(world));
        let leader_id = leader.map(|(leader, _)| leader);
        changed |=
            update(&mut self.logs, world.servers().map(|server| LogView::new(server, world, leader_id)));
        (self.leader, self.term) = (leader, views::latest_term(world));
        changed
    }
}

/// Replaces `old` with the new values. Returns `true` if they differ.
fn update<T: PartialEq>(old: &mut Rc<[T]>, new: impl Iterator<Item = T>) -> bool {
    let before = std::mem::replace(old, new.collect());
    **old != *before
}

/// The status of the last client command that was entered, shown below the input field.
#[derive(Clone, PartialEq)]
pub struct CommandStatus {
    pub state: CommandState,
    pub message: AttrValue,
}
