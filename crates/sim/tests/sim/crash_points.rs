//! Tests that crash servers at every point of a run: after each requested write, completed write and sent
//! message. The servers then restart, the run continues, and every invariant must hold.

use super::helpers::{advance_ms, leader, outcome, propose};
use raftglass_raft::{DurableId, Rules, ServerId};
use raftglass_sim::chaos::{self, Chaos};
use raftglass_sim::{
    Action, Invariant, MessageId, Micros, NotificationKind, RequestOutcome, Setup, Violation, World,
};
use raftglass_test_support::seeds;

/// Observer that tries crashes on clones of a run after each event.
#[derive(Default)]
struct Sweep {
    last_notification: u64,
    /// Last pending write on each disk.
    last_writes: Vec<(ServerId, Option<(Micros, DurableId)>)>,
    /// Numbers of crash points by kind: requested writes, completed writes and sent messages.
    writes_requested: u64,
    durable: u64,
    sent: u64,
    /// Numbers of crashes tried, and of writes that they interrupted.
    crashes: u64,
    torn: u64,
    /// Whether the cluster must serve a command after each crash, which is expected without message loss.
    expects_reply: bool,
    /// Violations found, each with the crashed servers and the event number of the crash.
    violations: Vec<(Violation, Vec<ServerId>, u64)>,
}

/// The servers that wrote or sent something in one event, and the messages that they sent.
#[derive(Default)]
struct CrashPoint {
    servers: Vec<ServerId>,
    sent: Vec<MessageId>,
}

impl Sweep {
    fn observe(&mut self, world: &World) {
        let point = self.crash_point(world);
        for server in &point.servers {
            // Crash after all messages were sent, after none, and after only the first.
            self.crash(world, &[*server], &[]);
            if !point.sent.is_empty() {
                self.crash(world, &[*server], &point.sent);
            }
            if point.sent.len() > 1 {
                self.crash(world, &[*server], &point.sent[1..]);
            }
        }
        if !point.servers.is_empty() {
            // Simulate a power failure of the whole cluster.
            let all: Vec<ServerId> = world.members().iter().collect();
            self.crash(world, &all, &[]);
            self.crash(world, &all, &point.sent);
        }
    }

    /// Returns the servers that requested or completed a write or sent a message since the last call.
    fn crash_point(&mut self, world: &World) -> CrashPoint {
        let mut point = CrashPoint::default();
        for notification in world.since(self.last_notification) {
            self.last_notification = notification.number;
            match notification.what {
                NotificationKind::Sent(trip) => {
                    self.sent += 1;
                    point.servers.push(trip.from);
                    point.sent.push(trip.id);
                }
                NotificationKind::Durable { server, .. } => {
                    self.durable += 1;
                    point.servers.push(server);
                }
                _ => {}
            }
        }
        let last_writes: Vec<_> = world
            .servers()
            .map(|server| {
                (server.id(), server.disk().pending().last().map(|last| (last.done, last.write.id())))
            })
            .collect();
        for (server, last) in &last_writes {
            if last.is_some() && !self.last_writes.contains(&(*server, *last)) {
                self.writes_requested += 1;
                point.servers.push(*server);
            }
        }
        self.last_writes = last_writes;
        point.servers.sort();
        point.servers.dedup();
        point
    }

    /// On a clone of `world`, drops `unsent`, crashes `servers`, restarts them, and collects the violations.
    fn crash(&mut self, world: &World, servers: &[ServerId], unsent: &[MessageId]) {
        let event = world.events();
        let mut world = world.clone();
        let before = world.recent().back().map_or(0, |last| last.number);
        for message in unsent {
            world.act(Action::Drop { message: *message }).unwrap();
        }
        for server in servers {
            // The server may already be stopped.
            self.crashes += u64::from(world.act(Action::Crash { server: *server }).is_ok());
        }
        let torn = |kind: &NotificationKind| matches!(kind, NotificationKind::Torn { .. });
        self.torn += world.since(before).filter(|notification| torn(&notification.what)).count() as u64;
        // Alternate between restarting immediately and after 400 ms.
        advance_ms(&mut world, if self.crashes.is_multiple_of(2) { 0 } else { 400 });
        chaos::heal(&mut world);
        advance_ms(&mut world, 600);
        self.violations
            .extend(world.violations().iter().map(|violation| (*violation, servers.to_vec(), event)));
        if self.expects_reply {
            assert!(serves_a_command(&mut world), "{servers:?} crash after event {event}");
        }
    }
}

/// Returns whether the cluster replies to a command within ten attempts.
fn serves_a_command(world: &mut World) -> bool {
    (0..10).any(|_| {
        let Some(leader) = leader(world) else {
            advance_ms(world, 300);
            return false;
        };
        let request = propose(world, leader, "set done yes");
        advance_ms(world, 200);
        matches!(outcome(world, request), RequestOutcome::Answered { .. })
    })
}

/// Sweeps a run in which votes and logs change on every disk: a leader is disconnected with an uncommitted
/// entry, is replaced, and reconnects.
fn sweep_leader_change(setup: Setup, sweep: &mut Sweep) {
    let mut world = World::new(setup).unwrap();
    (sweep.last_notification, sweep.last_writes) = (0, Vec::new());
    let mut advance = |world: &mut World, millis| {
        let end = world.now().plus(Micros::from_millis(millis));
        sweep.observe(world);
        chaos::run_until(world, end, |world| sweep.observe(world));
    };
    advance(&mut world, 500);
    let first = leader(&world).unwrap();
    propose(&mut world, first, "set x 1");
    advance(&mut world, 50);
    world.act(Action::Disconnect { server: first }).unwrap();
    propose(&mut world, first, "set x 2");
    // The old leader keeps its role until it is reconnected.
    while leader(&world) == Some(first) {
        advance(&mut world, 50);
    }
    let second = leader(&world).unwrap();
    propose(&mut world, second, "set x 3");
    advance(&mut world, 50);
    world.act(Action::Connect { server: first }).unwrap();
    advance(&mut world, 200);
}

#[test]
fn crash_at_any_point_of_a_leader_change_is_safe() {
    let mut sweep = Sweep { expects_reply: true, ..Sweep::default() };
    for seed in 1..=6 {
        sweep_leader_change(Setup::new(seed, 3), &mut sweep);
    }
    assert_eq!(sweep.violations, []);
    let Sweep { writes_requested, durable, sent, crashes, torn, .. } = sweep;
    assert!(
        writes_requested > 80 && durable > 80 && sent > 400,
        "{writes_requested} requested, {durable} durable, {sent} sent"
    );
    assert!(crashes > 4000 && torn > 400, "{crashes} crashes, {torn} torn");
}

#[test]
fn crash_at_any_point_of_a_run_with_faults_is_safe() {
    let mut crashes = 0;
    for seed in seeds::sample(1..21) {
        let mut sweep = Sweep::default();
        let mut world = World::new(chaos::setup(seed)).unwrap();
        Chaos::new(seed).run(&mut world, Micros::from_millis(1200), |world| sweep.observe(world));
        assert_eq!(sweep.violations, [], "seed {seed}");
        crashes += sweep.crashes;
    }
    assert!(seeds::is_sample() || crashes > 10_000, "only {crashes}");
}

/// Verifies that the sweep can detect violations.
#[test]
fn sweep_detects_lost_state_without_the_persistence_rules() {
    let on = Rules::default();
    for rules in
        [Rules { persist_vote_before_answer: false, ..on }, Rules { persist_entries_before_ack: false, ..on }]
    {
        let mut sweep = Sweep::default();
        sweep_leader_change(Setup { rules, ..Setup::new(1, 3) }, &mut sweep);
        let lost_state = |violation: &Violation| violation.invariant == Invariant::SurvivesRestart;
        assert!(sweep.violations.iter().any(|(violation, ..)| lost_state(violation)), "{rules:?}");
    }
}
