//! Tests of cut links, slow links and partitions.

use super::{act, assert_replays, count_delivered, expect_rejected};
use crate::sim::helpers::{advance_ms, cluster_with_leader, follower, leader, outcome, propose, server};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{Action, ActionError, LossReason, Micros, NotificationKind, RequestOutcome, Span};

#[test]
fn cut_link_loses_messages_in_one_direction_only() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    let receiver = follower(&world, leader);
    while !world.in_flight().any(|flight| (flight.message.from, flight.message.to) == (leader, receiver)) {
        world.step();
    }
    act(&mut world, Action::Cut { from: leader, to: receiver });
    assert!(world.cut(leader, receiver) && !world.cut(receiver, leader));
    let lost = |kind: &NotificationKind| matches!(kind, NotificationKind::Lost { why: LossReason::Cut, .. });
    assert!(world.since(0).any(|notification| lost(&notification.what)), "messages in flight are lost");
    assert_eq!(
        expect_rejected(&mut world, Action::Cut { from: leader, to: receiver }),
        ActionError::AsBefore
    );
    // Without heartbeats the follower requests votes, and those requests are delivered.
    assert_eq!(count_delivered(&mut world, leader, receiver, 600), 0);
    assert!(count_delivered(&mut world, receiver, leader, 600) > 0);
    act(&mut world, Action::Heal { from: leader, to: receiver });
    assert!(count_delivered(&mut world, leader, receiver, 2000) > 0);
    assert_eq!(
        expect_rejected(&mut world, Action::Heal { from: leader, to: receiver }),
        ActionError::AsBefore
    );
    let itself = Action::Cut { from: receiver, to: receiver };
    assert_eq!(expect_rejected(&mut world, itself), ActionError::NotAPeer { server: receiver });
    assert_replays(&world);
}

fn group(numbers: &[u8]) -> ServerSet {
    numbers.iter().map(|number| server(*number)).collect()
}

fn are_connected(world: &raftglass_sim::World, one: ServerId, other: ServerId) -> bool {
    !world.cut(one, other) && !world.cut(other, one)
}

#[test]
fn partition_connects_only_servers_that_share_a_group() {
    let (mut world, _) = cluster_with_leader(1, 5);
    act(&mut world, Action::Partition { groups: vec![group(&[1, 2]), group(&[2, 3])] });
    let cut_pairs = |world: &raftglass_sim::World| {
        let pairs =
            world.members().iter().flat_map(|one| world.members().iter().map(move |other| (one, other)));
        let cut_pairs = pairs.filter(|(one, other)| one < other && !are_connected(world, *one, *other));
        cut_pairs.map(|(one, other)| format!("{one}{other}")).collect::<Vec<_>>().join(" ")
    };
    // S4 and S5 are not listed, so they form a group of their own.
    assert_eq!(cut_pairs(&world), "S1S3 S1S4 S1S5 S2S4 S2S5 S3S4 S3S5");
    act(&mut world, Action::Partition { groups: vec![group(&[1, 2])] });
    assert_eq!(cut_pairs(&world), "S1S3 S1S4 S1S5 S2S3 S2S4 S2S5");
    let again = Action::Partition { groups: vec![group(&[3, 4, 5]), group(&[1, 2])] };
    assert_eq!(expect_rejected(&mut world, again), ActionError::AsBefore);
    // The majority group makes progress.
    advance_ms(&mut world, 1500);
    let new_leader = leader(&world).unwrap();
    assert!(group(&[3, 4, 5]).contains(new_leader));
    let request = propose(&mut world, new_leader, "set x 1");
    advance_ms(&mut world, 200);
    assert!(matches!(outcome(&world, request), RequestOutcome::Answered { .. }));
    act(&mut world, Action::HealAll);
    assert_eq!(cut_pairs(&world), "");
    advance_ms(&mut world, 1000);
    assert!(world.servers().all(|server| server.kv().unwrap().get("x") == Some("1")));
    assert_replays(&world);
}

#[test]
fn slow_link_adds_latency_in_one_direction_only() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    let receiver = follower(&world, leader);
    let extra = Span::millis(100, 200);
    act(&mut world, Action::SlowLink { from: leader, to: receiver, extra });
    assert_eq!(
        (world.extra_latency(leader, receiver), world.extra_latency(receiver, leader)),
        (extra, Span::NONE)
    );
    let since = world.now();
    advance_ms(&mut world, 60);
    let latency = world.dials().latency;
    let mut slow = 0;
    for flight in world.in_flight().filter(|flight| flight.sent >= since) {
        let slowed = (flight.message.from, flight.message.to) == (leader, receiver);
        let span = if slowed { latency.plus(extra) } else { latency };
        assert!((span.min..=span.max).contains(&flight.arrives.since(flight.sent)));
        slow += u64::from(slowed);
    }
    assert!(slow > 0);
    let same = Action::SlowLink { from: leader, to: receiver, extra };
    assert_eq!(expect_rejected(&mut world, same), ActionError::AsBefore);
    let endless = Span::always(Micros::from_millis(60_001));
    let endless =
        expect_rejected(&mut world, Action::SlowLink { from: leader, to: receiver, extra: endless });
    assert!(matches!(endless, ActionError::OutOfBounds(_)));
    act(&mut world, Action::HealAll);
    assert_eq!(world.extra_latency(leader, receiver), Span::NONE);
    assert_eq!(expect_rejected(&mut world, Action::HealAll), ActionError::AsBefore);
    assert_replays(&world);
}

#[test]
fn heal_all_reconnects_disconnected_servers() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    act(&mut world, Action::Disconnect { server: leader });
    act(&mut world, Action::HealAll);
    assert!(world.disconnected().is_empty());
    let other = follower(&world, leader);
    assert!(count_delivered(&mut world, leader, other, 200) > 0);
    assert_replays(&world);
}
