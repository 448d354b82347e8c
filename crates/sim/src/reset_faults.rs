//! Actions that make a cluster usable again after a lesson has stopped servers, cut links or set very long
//! timers.

use super::random::Generator;
use super::setup::{DialValue, Dials};
use super::time::{Micros, Span};
use super::{Action, Server, World};
use raftglass_raft::Role;
use std::mem::discriminant;

impl World {
    /// Returns the actions that make all servers run, connect them, and restore default timing, so that they
    /// elect a leader promptly. The list is empty if nothing needs to change.
    #[must_use]
    pub fn recovery(&self) -> Vec<Action> {
        let timers = self.reset_timer_dials();
        let timers_changed = !timers.is_empty();
        let mut actions = timers;
        actions.extend(self.reset_speed_dials());
        if self.has_network_fault() {
            actions.push(Action::HealAll);
        }
        self.servers().for_each(|server| actions.extend(repair(server)));
        if timers_changed {
            actions.extend(self.reschedule_timers());
        }
        actions
    }

    /// Returns the actions that let all timers run with their default durations, and that leave servers, links and
    /// disks as they are. The list is empty if the timers are normal.
    #[doc(hidden)]
    #[must_use]
    pub fn normal_timers(&self) -> Vec<Action> {
        let mut actions = self.reset_timer_dials();
        if !actions.is_empty() {
            actions.extend(self.reset_speed_dials());
        }
        let frozen = self.servers().filter(|server| server.frozen().is_some());
        actions.extend(frozen.map(|server| Action::Thaw { server: server.id() }));
        let latest = self.now().plus(Dials::default().election_timeout.max);
        let mut timers =
            self.servers().flat_map(|server| [server.election_timer(), server.heartbeat_timer()]).flatten();
        if !actions.is_empty() || timers.any(|timer| timer.fires > latest) {
            actions.extend(self.reschedule_timers());
        }
        actions
    }

    /// Returns the part of [`recovery`](World::recovery) that remains after [`normal_timers`](World::normal_timers).
    #[doc(hidden)]
    #[must_use]
    pub fn recovery_after_timers(&self) -> Vec<Action> {
        let mut world = self.clone();
        for action in self.normal_timers() {
            // A paused server refuses a new timer.
            let _ = world.act(action);
        }
        world.recovery()
    }

    fn reset_timer_dials(&self) -> Vec<Action> {
        let (dials, defaults) = (self.dials(), Dials::default());
        let timeout = (dials.election_timeout != defaults.election_timeout)
            .then_some(DialValue::ElectionTimeout(defaults.election_timeout));
        let heartbeat =
            (dials.heartbeat != defaults.heartbeat).then_some(DialValue::Heartbeat(defaults.heartbeat));
        timeout.into_iter().chain(heartbeat).map(|dial| Action::Turn { dial }).collect()
    }

    /// Returns the actions that reset network latency, disk write time and loss rate where they exceed the
    /// defaults, since they could prevent an election.
    fn reset_speed_dials(&self) -> impl Iterator<Item = Action> {
        let (dials, defaults) = (self.dials(), Dials::default());
        let latency =
            (dials.latency.max > defaults.latency.max).then_some(DialValue::Latency(defaults.latency));
        let disk = (dials.disk.max > defaults.disk.max).then_some(DialValue::Disk(defaults.disk));
        let loss = (dials.loss_ppm > defaults.loss_ppm).then_some(DialValue::Loss(defaults.loss_ppm));
        [latency, disk, loss].into_iter().flatten().map(|dial| Action::Turn { dial })
    }

    /// Returns actions that reschedule the timer of each running server, since running timers keep their old
    /// duration. The times are random, so that the servers do not all start an election at once.
    fn reschedule_timers(&self) -> impl Iterator<Item = Action> {
        let defaults = Dials::default();
        let mut rng = Generator::new(self.setup().seed, b"recovery", self.events());
        self.servers().filter_map(move |server| {
            let is_leader = matches!(server.raft()?.role(), Role::Leader(_));
            let heartbeat = Span { min: Micros::ZERO, max: defaults.heartbeat };
            let after = rng.within(if is_leader { heartbeat } else { defaults.election_timeout });
            Some(Action::SetTimer { server: server.id(), after })
        })
    }
}

impl Action {
    /// Returns whether this action of a [recovery](World::recovery) replaces the setting that `earlier` has made.
    #[doc(hidden)]
    #[must_use]
    pub fn overwrites(&self, earlier: &Action) -> bool {
        match (self, earlier) {
            (Action::HealAll, _) => matches!(
                earlier,
                Action::Disconnect { .. }
                    | Action::Connect { .. }
                    | Action::Cut { .. }
                    | Action::Heal { .. }
                    | Action::HealAll
                    | Action::Partition { .. }
                    | Action::SlowLink { .. }
            ),
            (Action::Turn { dial }, Action::Turn { dial: other }) => {
                discriminant(dial) == discriminant(other)
            }
            (Action::SlowDisk { server, .. }, Action::SlowDisk { server: other, .. }) => server == other,
            _ => false,
        }
    }
}

/// Returns the actions that repair a server's disk, unfreeze its timers, and resume or restart it.
fn repair(server: &Server) -> impl Iterator<Item = Action> {
    let (id, disk) = (server.id(), server.disk());
    let faults = [
        (disk.full() || disk.failing(), Action::FreeDisk { server: id }),
        (disk.cells_after_crash().is_some(), Action::Sync { server: id }),
        (disk.extra_latency() != Span::default(), Action::SlowDisk { server: id, extra: Span::default() }),
        (server.frozen().is_some(), Action::Thaw { server: id }),
        (server.paused(), Action::Resume { server: id }),
        (server.running().is_none(), Action::Restart { server: id }),
    ];
    faults.into_iter().filter(|(needed, _)| *needed).map(|(_, action)| action)
}
