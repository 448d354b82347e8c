//! The servers' state after each step of a story, from the simulator.

use super::question::Question;
use super::scene::{Scene, ServerInScene};
use super::story::Happens;
use raftglass_raft::{Index, Raft, Role};
use raftglass_script::script::{Line, Runner, Script, Step};
use raftglass_sim::{Action, Server, World};

impl Question {
    /// The line of its run, from 0 on, at which each step of the story begins.
    #[must_use]
    pub fn steps(&self) -> Vec<usize> {
        let mut begins: Vec<usize> = Vec::new();
        for (place, line) in self.before.iter().chain(self.next()).enumerate() {
            let Line::Step { step: Step::Act(action), .. } = line else { continue };
            let step = begins.len().checked_sub(1).and_then(|step| self.story.get(step));
            // An election may take several tries, and a server that forgets something crashes and restarts.
            let goes_on = match (step, action) {
                (Some(Happens::Elected { server, .. }), Action::Timeout { server: other })
                | (Some(Happens::Forgets(server, _)), Action::Restart { server: other }) => server == other,
                _ => false,
            };
            if !goes_on && begins.len() < self.story.len() {
                begins.push(place);
            }
        }
        begins
    }

    /// The servers after each step of the story; none without a story.
    #[must_use]
    pub fn course(&self) -> Vec<Scene> {
        let begins = self.steps();
        let script = Script { lines: self.before.iter().chain(self.next()).cloned().collect() };
        let Some(mut world) = script.world().ok().filter(|_| !begins.is_empty()) else { return Vec::new() };
        let (mut runner, mut course) = (Runner::new(&script), Vec::new());
        loop {
            if begins.get(course.len() + 1).is_some_and(|next| runner.line() >= *next) {
                course.push(Scene::of(&world));
            }
            if !runner.advance(&mut world).unwrap_or(false) {
                course.push(Scene::of(&world));
                return course;
            }
        }
    }
}

impl Scene {
    fn of(world: &World) -> Scene {
        Scene { servers: world.servers().map(ServerInScene::of).collect() }
    }
}

impl ServerInScene {
    fn of(server: &Server) -> ServerInScene {
        let (disk, raft) = (server.disk().durable(), server.raft());
        ServerInScene {
            id: server.id(),
            up: raft.is_some(),
            leads: raft.is_some_and(|raft| matches!(raft.role(), Role::Leader(_))),
            term: disk.term(),
            vote: disk.vote(),
            log: disk.log().iter_from(Index(1)).map(|(_, entry)| entry.term).collect(),
            commit: raft.map(Raft::commit_index),
        }
    }
}
