//! Tests of the network: message latency, loss and disconnection.

use super::helpers::{advance_ms, cluster_with_leader, follower, leader, outcome, propose};
use raftglass_sim::{Action, LossReason, MessageId, Micros, NotificationKind, RequestOutcome, Setup, World};
use std::collections::BTreeMap;

#[test]
fn messages_arrive_or_are_lost_as_scheduled() {
    let mut setup = Setup::new(1, 5);
    setup.dials.loss_ppm = 100_000;
    let span = setup.dials.latency;
    let mut world = World::new(setup).unwrap();
    let mut scheduled = BTreeMap::new();
    let (mut delivered, mut lost) = (0, 0);
    while world.now() < Micros::from_millis(60_000) {
        world.step();
        for notification in world.since(0).filter(|notification| notification.event == world.events()) {
            match notification.what {
                NotificationKind::Delivered(trip) => {
                    assert_eq!(scheduled.remove(&trip.id), Some((notification.at, false)));
                    delivered += 1;
                }
                NotificationKind::Lost { trip, why: LossReason::Chance } => {
                    assert_eq!(scheduled.remove(&trip.id), Some((notification.at, true)));
                    lost += 1;
                }
                _ => {}
            }
        }
        for flight in world.in_flight() {
            let latency = flight.arrives.since(flight.sent);
            assert!((span.min..=span.max).contains(&latency));
            assert_eq!(flight.bytes as usize, raftglass_node::wire::encode(&flight.message).len());
            let end = flight.doomed.map_or((flight.arrives, false), |loss| (loss.at, true));
            assert!(end.0 >= world.now() && end.0 <= flight.arrives);
            assert_eq!(
                *scheduled.entry(flight.id).or_insert(end),
                end,
                "the scheduled arrival or loss never changes"
            );
        }
    }
    let share = lost * 100 / (delivered + lost);
    assert!((8..=12).contains(&share), "{lost} lost, {delivered} delivered");
}

#[test]
fn a_dropped_message_does_not_arrive() {
    let (mut world, _) = cluster_with_leader(1, 3);
    while world.in_flight().next().is_none() {
        world.step();
    }
    let message = world.in_flight().next().unwrap().id;
    world.act(Action::Drop { message }).unwrap();
    assert!(world.in_flight().all(|flight| flight.id != message));
    let seen = world.recent().back().unwrap().number;
    assert!(
        matches!(world.recent().back().unwrap().what, NotificationKind::Lost { trip, why: LossReason::Dropped } if trip.id == message)
    );
    let arrived = |id: MessageId| move |kind: &NotificationKind| matches!(kind, NotificationKind::Delivered(trip) if trip.id == id);
    for _ in 0..50 {
        world.step();
        assert!(!world.since(seen).any(|notification| arrived(message)(&notification.what)));
    }
}

#[test]
fn disconnected_leader_is_replaced_and_rejoins_as_follower() {
    let (mut world, old) = cluster_with_leader(1, 5);
    world.act(Action::Disconnect { server: old }).unwrap();
    assert!(world.disconnected().contains(old));
    assert!(world.in_flight().all(|flight| flight.message.from != old && flight.message.to != old));
    let isolated = propose(&mut world, old, "set x lonely");
    advance_ms(&mut world, 2000);
    let new = leader(&world).unwrap();
    assert_ne!(new, old);
    let seen = propose(&mut world, new, "set x seen");
    advance_ms(&mut world, 1000);
    assert!(matches!(outcome(&world, seen), RequestOutcome::Answered { .. }));
    assert_eq!(outcome(&world, isolated), RequestOutcome::Pending);
    assert_eq!(world.server(old).unwrap().kv().unwrap().get("x"), None);
    world.act(Action::Connect { server: old }).unwrap();
    advance_ms(&mut world, 1000);
    assert_eq!(world.server(old).unwrap().kv().unwrap().get("x"), Some("seen"));
}

#[test]
fn messages_to_a_stopped_server_are_lost() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    let stopped = follower(&world, leader);
    world.act(Action::Crash { server: stopped }).unwrap();
    let mut lost = 0;
    for _ in 0..200 {
        world.step();
        let now = world.events();
        for notification in world.since(0).filter(|notification| notification.event == now) {
            match notification.what {
                NotificationKind::Delivered(trip) => assert_ne!(trip.to, stopped),
                NotificationKind::Lost { trip, why } => {
                    assert_eq!((trip.to, why), (stopped, LossReason::ReceiverStopped));
                    lost += 1;
                }
                _ => {}
            }
        }
    }
    assert!(lost > 5);
}
