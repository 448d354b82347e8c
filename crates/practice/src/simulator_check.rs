//! Checks that the simulator, in which messages and disk writes take time, reproduces a question's state and
//! answer.

use super::question::Question;
use super::scene::ServerInScene;
use raftglass_raft::{Index, Raft, Role};
use raftglass_script::script::{self, Script};
use raftglass_sim::Server;

impl Question {
    /// Returns whether a simulated cluster reaches the question's state and then demonstrates the correct
    /// answer.
    pub(super) fn is_reproducible(&self) -> bool {
        let Ok(world) = script::run(&Script { lines: self.before.clone() }) else { return false };
        let mut servers = self.scene.servers.iter();
        servers.all(|shown| world.server(shown.id).is_some_and(|server| shown.matches(server)))
            && script::run(&self.watch(&self.right())).is_ok()
    }
}

impl ServerInScene {
    fn matches(&self, server: &Server) -> bool {
        let disk = server.disk().durable();
        let log = disk.log().iter_from(Index(1)).map(|(_, entry)| entry.term);
        let leads = server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
        (self.up, self.leads, self.term) == (server.raft().is_some(), leads, disk.term())
            && self.log.iter().copied().eq(log)
            && (self.commit.is_none() || self.commit == server.raft().map(Raft::commit_index))
    }
}
