//! Tests of duplicated and held messages.

use super::{act, assert_replays, expect_rejected};
use crate::sim::helpers::{advance_ms, cluster_with_leader};
use raftglass_sim::{
    Action, ActionError, DialValue, InFlight, MessageId, Micros, NotificationKind, Setup, World,
};

fn first_in_flight(world: &mut World) -> InFlight {
    while world.in_flight().next().is_none() {
        world.step();
    }
    world.in_flight().next().unwrap().clone()
}

fn arrival_time(world: &World, id: MessageId) -> Option<Micros> {
    let is_match =
        |kind: &NotificationKind| matches!(kind, NotificationKind::Delivered(trip) if trip.id == id);
    world.since(0).find(|notification| is_match(&notification.what)).map(|notification| notification.at)
}

#[test]
fn duplicated_message_is_delivered_twice() {
    let (mut world, _) = cluster_with_leader(1, 3);
    let first = first_in_flight(&mut world);
    act(&mut world, Action::Duplicate { message: first.id });
    let copy = world.in_flight().last().unwrap().clone();
    assert!(copy.copy && copy.message == first.message && copy.sent == world.now());
    advance_ms(&mut world, 20);
    assert_eq!(arrival_time(&world, first.id), Some(first.arrives));
    assert_eq!(arrival_time(&world, copy.id), Some(copy.arrives));
    let gone = Action::Duplicate { message: first.id };
    assert_eq!(expect_rejected(&mut world, gone), ActionError::NoSuchMessage { message: first.id });
    assert_replays(&world);
}

#[test]
fn released_message_arrives_after_its_remaining_latency() {
    let (mut world, _) = cluster_with_leader(1, 3);
    let before = first_in_flight(&mut world);
    let remaining = before.arrives.since(world.now());
    act(&mut world, Action::Hold { message: before.id });
    assert_eq!(expect_rejected(&mut world, Action::Hold { message: before.id }), ActionError::AsBefore);
    advance_ms(&mut world, 500);
    assert!(world.in_flight().any(|flight| flight.id == before.id && flight.held.is_some()));
    act(&mut world, Action::Release { message: before.id });
    assert_eq!(expect_rejected(&mut world, Action::Release { message: before.id }), ActionError::AsBefore);
    let due = world.now().plus(remaining);
    advance_ms(&mut world, 20);
    assert_eq!(arrival_time(&world, before.id), Some(due));
    assert_replays(&world);
}

#[test]
fn held_message_can_be_dropped_and_duplicated() {
    let (mut world, _) = cluster_with_leader(1, 3);
    let message = first_in_flight(&mut world).id;
    act(&mut world, Action::Hold { message });
    act(&mut world, Action::Duplicate { message });
    act(&mut world, Action::Drop { message });
    assert_eq!(
        expect_rejected(&mut world, Action::Release { message }),
        ActionError::NoSuchMessage { message }
    );
    advance_ms(&mut world, 1000);
    assert_replays(&world);
}

#[test]
fn network_duplicates_at_the_configured_rate() {
    let mut setup = Setup::new(1, 5);
    setup.dials.duplicate_ppm = 250_000;
    setup.dials.loss_ppm = 50_000;
    let mut world = World::new(setup).unwrap();
    let (mut sent, mut copies, mut seen) = (0, 0, MessageId(0));
    while world.now() < Micros::from_millis(20_000) {
        world.step();
        for flight in world.in_flight().filter(|flight| flight.id > seen) {
            sent += 1;
            copies += u64::from(flight.copy);
        }
        seen = world.in_flight().last().map_or(seen, |flight| flight.id.max(seen));
    }
    let share = copies * 100 / (sent - copies);
    assert!((23..=27).contains(&share), "{copies} copies of {sent}");
    let all = Action::Turn { dial: DialValue::Duplication(950_001) };
    assert!(matches!(expect_rejected(&mut world, all), ActionError::OutOfBounds(_)));
    assert_replays(&world);
}
