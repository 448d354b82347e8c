//! What makes a cluster usable again after a lesson that has stopped servers, cut links or set timers to a minute.

use super::random::Generator;
use super::setup::{DialValue, Dials};
use super::time::{Micros, Span};
use super::{Action, Server, World};
use raftglass_raft::{Role, ServerId};

impl World {
    /// The actions after which all servers run and hear each other, and elect a leader within the usual time. None if
    /// that is so already.
    #[must_use]
    pub fn recovery(&self) -> Vec<Action> {
        let timers = self.usual_timers();
        let rearms = !timers.is_empty();
        let mut actions = timers;
        actions.extend(self.usual_speed());
        if !self.disconnected().is_empty() || self.directions().any(|(from, to)| self.is_faulty(from, to)) {
            actions.push(Action::HealAll);
        }
        self.servers().for_each(|server| actions.extend(repair(server)));
        if rearms {
            actions.extend(self.armed_again());
        }
        actions
    }

    fn directions(&self) -> impl Iterator<Item = (ServerId, ServerId)> {
        let members = self.members();
        members.iter().flat_map(move |from| members.iter().map(move |to| (from, to)))
    }

    fn is_faulty(&self, from: ServerId, to: ServerId) -> bool {
        self.cut(from, to) || self.extra_latency(from, to) != Span::default()
    }

    fn usual_timers(&self) -> Vec<Action> {
        let (dials, usual) = (self.dials(), Dials::default());
        let timeout = (dials.election_timeout != usual.election_timeout)
            .then_some(DialValue::ElectionTimeout(usual.election_timeout));
        let heartbeat = (dials.heartbeat != usual.heartbeat).then_some(DialValue::Heartbeat(usual.heartbeat));
        timeout.into_iter().chain(heartbeat).map(|dial| Action::Turn { dial }).collect()
    }

    /// Network and disks that are slower than usual, or lose messages, could keep a candidate from winning.
    fn usual_speed(&self) -> impl Iterator<Item = Action> {
        let (dials, usual) = (self.dials(), Dials::default());
        let latency = (dials.latency.max > usual.latency.max).then_some(DialValue::Latency(usual.latency));
        let disk = (dials.disk.max > usual.disk.max).then_some(DialValue::Disk(usual.disk));
        let loss = (dials.loss_ppm > usual.loss_ppm).then_some(DialValue::Loss(usual.loss_ppm));
        [latency, disk, loss].into_iter().flatten().map(|dial| Action::Turn { dial })
    }

    /// Timers that run keep the length with which they were started, so each is set: to another length, or all servers
    /// would start an election at once.
    fn armed_again(&self) -> impl Iterator<Item = Action> {
        let usual = Dials::default();
        let mut chance = Generator::new(self.setup().seed, b"recovery", self.events());
        self.servers().filter_map(move |server| {
            let leads = matches!(server.raft()?.role(), Role::Leader(_));
            let heartbeat = Span { min: Micros::ZERO, max: usual.heartbeat };
            let after = chance.within(if leads { heartbeat } else { usual.election_timeout });
            Some(Action::SetTimer { server: server.id(), after })
        })
    }
}

/// Makes a server run, with its timers and an honest disk.
fn repair(server: &Server) -> impl Iterator<Item = Action> {
    let (id, disk) = (server.id(), server.disk());
    let faults = [
        (disk.full() || disk.failing(), Action::FreeDisk { server: id }),
        (disk.truth().is_some(), Action::Sync { server: id }),
        (disk.extra() != Span::default(), Action::SlowDisk { server: id, extra: Span::default() }),
        (server.frozen().is_some(), Action::Thaw { server: id }),
        (server.paused(), Action::Resume { server: id }),
        (server.running().is_none(), Action::Restart { server: id }),
    ];
    faults.into_iter().filter(|(is, _)| *is).map(|(_, action)| action)
}
