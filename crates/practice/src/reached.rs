//! Checks that the simulator reaches a question's state and answer, although messages and disks take time there.

use super::question::Question;
use super::scene::ServerInScene;
use raftglass_raft::{Index, Raft, Role};
use raftglass_script::script::{self, Script};
use raftglass_sim::Server;

impl Question {
    /// Whether a simulated cluster comes to the state that it shows, and goes on from there to its right answer.
    pub(super) fn is_reached(&self) -> bool {
        let Ok(world) = script::run(&Script { lines: self.before.clone() }) else { return false };
        let mut servers = self.scene.servers.iter();
        servers.all(|shown| world.server(shown.id).is_some_and(|server| shown.is_like(server)))
            && script::run(&self.watch(&self.right())).is_ok()
    }
}

impl ServerInScene {
    fn is_like(&self, server: &Server) -> bool {
        let disk = server.disk().durable();
        let log = disk.log().iter_from(Index(1)).map(|(_, entry)| entry.term);
        let leads = server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
        (self.up, self.leads, self.term) == (server.raft().is_some(), leads, disk.term())
            && self.log.iter().copied().eq(log)
            && (self.commit.is_none() || self.commit == server.raft().map(Raft::commit_index))
    }
}
