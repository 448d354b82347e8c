//! Tests of the fault actions on links, messages, servers, timers and disks: their effects and their errors.

mod disks;
mod links;
mod messages;
mod pauses;
mod timers;
mod transfers_and_reads;

use super::helpers::cluster_with_leader;
use raftglass_raft::ServerId;
use raftglass_script::script;
use raftglass_sim::{Action, ActionError, Micros, NotificationKind, Place, World};

/// Applies an action, and asserts that its line in the record round-trips through text.
#[track_caller]
fn act(world: &mut World, action: Action) {
    world.act(action.clone()).unwrap_or_else(|error| panic!("{action:?}: {error}"));
    let placed = world.record().actions().last().unwrap().clone();
    assert_eq!(script::parse_line(&script::print_line(&placed)), Ok(placed));
}

/// Asserts that an action is rejected without changing the cluster or its record, and returns the error.
#[track_caller]
fn expect_rejected(world: &mut World, action: Action) -> ActionError {
    let before = (world.digest(), world.record().clone());
    let error = world.act(action).expect_err("the action is rejected");
    assert_eq!((world.digest(), world.record().clone()), before);
    error
}

/// Asserts that the record, printed and parsed, reproduces `world`, and that no invariant was violated.
#[track_caller]
fn assert_replays(world: &World) {
    let record = script::parse(&script::print(world.record())).unwrap();
    let replayed = record.replay(Place::of(world)).unwrap();
    assert_eq!((replayed.digest(), replayed.running_digest()), (world.digest(), world.running_digest()));
    assert_eq!(world.violations(), []);
}

/// Advances by `millis` milliseconds, and returns the number of messages delivered from `from` to `to`.
fn count_delivered(world: &mut World, from: ServerId, to: ServerId, millis: u64) -> usize {
    let end = world.now().plus(Micros::from_millis(millis));
    let mut count = 0;
    raftglass_sim::chaos::run_until(world, end, |world| {
        let is_current = |event: u64| event == world.events();
        let is_match = |kind: &NotificationKind| matches!(kind, NotificationKind::Delivered(trip) if (trip.from, trip.to) == (from, to));
        count += world
            .since(0)
            .filter(|notification| is_current(notification.event) && is_match(&notification.what))
            .count();
    });
    count
}

#[test]
fn actions_reject_an_unknown_server() {
    let (mut world, leader) = cluster_with_leader(1, 3);
    let unknown = ServerId::new(4).unwrap();
    let actions = "cut S1 S4; cut S4 S1; heal S4 S1; partition S1 | S4; slow S1 S4 1..2; pause S4; resume S4; \
                   freeze S4; thaw S4; timer S4 100; disk S4 fail; disk S4 lie; disk S4 sync; disk S4 slow 1..2; \
                   transfer S4 S1; read S4 \"x\"";
    for action in actions.split("; ") {
        let action = script::parse_line(&format!("@0 #0 {action}")).unwrap().action;
        assert_eq!(expect_rejected(&mut world, action), ActionError::NoSuchServer { server: unknown });
    }
    let transfer = Action::Transfer { server: leader, to: unknown };
    assert_eq!(expect_rejected(&mut world, transfer), ActionError::NotAPeer { server: unknown });
}
