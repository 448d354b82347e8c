//! What has gone otherwise than a script reads, in case one of its later lines fails.

use super::failure::WhyFailed;
use super::message::MessageName;
use raftglass_raft::{Role, ServerId, Timer};
use raftglass_sim::{Action, Armed, Happening, HappeningKind, Server, World};

/// Something that perhaps explains why a line failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause {
    /// A line set an election timer, and a message restarted it before it ran out.
    TimerRestarted {
        /// The line, from 1 on.
        line: usize,
        /// Whose timer.
        server: ServerId,
        /// Who sent the message.
        from: ServerId,
    },
    /// A line took a heartbeat, and entries were sent after it.
    HeartbeatTaken {
        /// The line, from 1 on.
        line: usize,
        /// The entries are in this one of the messages that the line could mean.
        nth: u32,
    },
    /// With [`pre_vote`](raftglass_raft::Options::pre_vote): a follower that hears no leader refuses all the same, because its own
    /// election timer has not run out.
    StillFollows {
        /// The follower.
        server: ServerId,
        /// Whom it follows.
        leader: ServerId,
    },
}

/// Looks for causes while a script runs.
#[derive(Clone, Debug, Default)]
pub(super) struct Causes {
    /// The timers that were set and still run, with their lines.
    timers: Vec<(usize, ServerId, Armed)>,
    /// The newest one that only the past shows.
    found: Option<Cause>,
}

impl Causes {
    /// A line has carried out its action.
    pub(super) fn done(&mut self, line: usize, action: &Action, world: &World) {
        let Action::SetTimer { server, .. } = *action else { return };
        let there = world.server(server);
        let follows =
            there.and_then(Server::raft).is_some_and(|raft| !matches!(raft.role(), Role::Leader(_)));
        self.timers.retain(|(_, other, _)| *other != server);
        let timer = there.and_then(Server::election_timer).filter(|_| follows);
        self.timers.extend(timer.map(|timer| (line, server, timer)));
    }

    /// A line is about to take a message.
    pub(super) fn take(&mut self, line: usize, name: &MessageName, world: &World) {
        if let Some(nth) = name.entries_after_heartbeat(world) {
            self.found = Some(Cause::HeartbeatTaken { line, nth });
        }
    }

    /// Something has happened, and nothing since.
    pub(super) fn see(&mut self, happening: &Happening, world: &World) {
        match happening.what {
            HappeningKind::Delivered(trip) => {
                let Some(timer) = world.server(trip.to).and_then(Server::election_timer) else { return };
                let restarted = |(_, server, set): &(usize, ServerId, Armed)| {
                    *server == trip.to && *set != timer && timer.since == happening.at
                };
                if let Some(at) = self.timers.iter().position(restarted) {
                    let (line, server, _) = self.timers.remove(at);
                    self.found = Some(Cause::TimerRestarted { line, server, from: trip.from });
                }
            }
            HappeningKind::Fired { server, timer: Timer::Election } | HappeningKind::Crashed { server } => {
                self.timers.retain(|(_, other, _)| *other != server);
            }
            _ => {}
        }
    }

    /// What perhaps explains that a line fails.
    pub(super) fn of(&self, why: &WhyFailed, world: &World) -> Option<Cause> {
        let is_untrue = matches!(why, WhyFailed::TooLate { .. } | WhyFailed::Unmet { .. });
        still_follows(world).or(self.found).filter(|_| is_untrue)
    }
}

fn still_follows(world: &World) -> Option<Cause> {
    let silence = world.dials().heartbeat.plus(world.dials().heartbeat);
    let mut servers = world.servers().filter(|_| world.setup().options.pre_vote);
    servers.find_map(|server| {
        let leader = server.raft()?.leader().filter(|leader| *leader != server.id())?;
        let is_silent = world.now().since(server.election_timer()?.since) > silence;
        is_silent.then_some(Cause::StillFollows { server: server.id(), leader })
    })
}
