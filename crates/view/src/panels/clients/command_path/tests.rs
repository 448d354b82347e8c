//! Tests of client command histories, on scripted runs.

use super::*;
use crate::common::test_fixture::id;
use raftglass_script::script::{Script, run};

/// Runs a script and returns the resulting cluster.
fn world(script: &str) -> World {
    let script = Script::parse(script).map_err(|errors| errors[0].to_string()).expect("a script");
    run(&script).expect("a run")
}

const ONCE: &str = include_str!("../../../../../../tests/fixtures/scripts/retried_command_counts_once.raft");
const TWICE: &str =
    include_str!("../../../../../../tests/fixtures/scripts/retried_command_counts_twice.raft");
const REDIRECTED: &str =
    include_str!("../../../../../../tests/fixtures/scripts/client_finds_the_leader.raft");

fn paths(world: &World) -> Vec<CommandPath> {
    let entries = CommandEntries::of(world);
    world.journeys().map(|journey| entries.path(journey)).collect()
}

/// A delivery's server and reason, and the index and fate of its entry.
type Summary = (u8, DeliveryReason, Option<(u64, EntryOutcome)>);

fn summary(path: &CommandPath) -> Vec<Summary> {
    let entry = |one: &Delivery| one.entry.map(|entry| (entry.id.index.0, entry.fate));
    path.deliveries.iter().map(|one| (one.server.number(), one.reason, entry(one))).collect()
}

#[test]
fn duplicate_entry_is_executed_once() {
    let paths = paths(&world(ONCE));
    let [path] = &paths[..] else { panic!("{paths:?}") };
    let known = |number: u8, reason, index, fate| (number, reason, Some((index, fate)));
    let with_entry: Vec<_> = summary(path).into_iter().filter(|(.., entry)| entry.is_some()).collect();
    let second = path.deliveries.last().expect("the command was delivered");
    assert_eq!(with_entry.first(), Some(&known(1, DeliveryReason::Redirect, 2, EntryOutcome::Executed)));
    assert_eq!(with_entry.last(), Some(&known(2, second.reason, 4, EntryOutcome::Suppressed)));
    assert_eq!(path.state, CommandState::Done);
    assert!(path.outcome.ends_with(": 1"), "{}", path.outcome);
    assert!(path.repeated.as_ref().is_some_and(|text| text.contains("2 times in the log, executed once")));
    let first = path.deliveries.iter().find(|one| one.entry.is_some()).expect("S1 appended the command");
    assert!(matches!(first.fate, LegOutcome::Taken { .. }), "S1 crashed before it replied");
    assert_eq!(first.entry.and_then(|entry| entry.holder), Some(id(1)), "its disk has it");
    assert_eq!(second.reply_received, Some(true));
}

#[test]
fn duplicate_entry_is_executed_twice_without_duplicate_table() {
    let paths = paths(&world(TWICE));
    let [path] = &paths[..] else { panic!("{paths:?}") };
    let fates: Vec<EntryOutcome> = path.deliveries.iter().filter_map(|one| Some(one.entry?.fate)).collect();
    assert_eq!(fates, [EntryOutcome::Executed, EntryOutcome::ExecutedAgain]);
    assert!(path.repeated.as_ref().is_some_and(|text| text.contains("executed 2 times")));
}

#[test]
fn follower_redirects_to_the_leader() {
    let paths = paths(&world(REDIRECTED));
    let [_, second] = &paths[..] else { panic!("{paths:?}") };
    assert_eq!(
        summary(second),
        [
            (1, DeliveryReason::FirstGuess, None),
            (2, DeliveryReason::Redirect, Some((4, EntryOutcome::Executed)))
        ],
        "S1 ↪ S2 ✓"
    );
    let Delivery { fate, reply_received, .. } = second.deliveries[0];
    assert_eq!((fate, reply_received), (LegOutcome::Redirected { leader: Some(id(2)) }, Some(true)));
    assert_eq!(second.repeated, None);
}

#[test]
fn reports_in_flight_lost_and_replaced_commands() {
    let prelude = "raftglass servers=3\nelect S1\nwait until all commit 1\n";
    let fresh = paths(&world(&format!("{prelude}ask c1 \"incr x\"")));
    assert_eq!(
        (fresh[0].deliveries[0].fate, fresh[0].deliveries[0].reply_received),
        (LegOutcome::Asked, None)
    );
    assert_eq!(fresh[0].state, CommandState::Waiting);

    let crashed =
        paths(&world(&format!("{prelude}crash S1\ncrash S2\ncrash S3\nask c1 \"incr x\"\nwait 12s")));
    let path = &crashed[0];
    assert!(
        path.deliveries.iter().all(|one| (one.fate, one.reply_received) == (LegOutcome::Lost, Some(false)))
    );
    assert_eq!((path.state, path.deliveries.len()), (CommandState::Unknown, 20));
    assert!(path.deliveries[1..].iter().all(|one| one.reason == DeliveryReason::Retry));

    // Only S1 has the entry, and another entry is then committed at its index.
    let cut = format!("{prelude}partition S1 | S2 S3\nask c1 \"incr x\"\nwait until S1 durable 2\n");
    let waiting = world(&cut);
    let entry = |world: &World| {
        paths(world)[0].deliveries.iter().find_map(|one| one.entry).expect("S1 appended the command")
    };
    assert_eq!((entry(&waiting).fate, entry(&waiting).holder), (EntryOutcome::Uncommitted, Some(id(1))));
    let replaced = world(&format!("{cut}elect S2\nwait until S2 commit 2\nheal-all\nwait 1s"));
    assert_eq!(entry(&replaced).fate, EntryOutcome::Lost);
}

#[test]
fn manually_tagged_commands_are_deduplicated() {
    let prelude = "raftglass servers=3\nelect S1\nwait until all commit 1\n";
    let line = "propose S1 \"c7#1 incr x\"\nwait 100ms\n";
    let world = world(&format!("{prelude}{line}{line}propose S1 \"incr x\"\nwait 100ms"));
    let entries = CommandEntries::of(&world);
    let fates: Vec<EntryOutcome> =
        world.requests().iter().map(|request| entries.of_request(request).fate).collect();
    assert_eq!(fates, [EntryOutcome::Executed, EntryOutcome::Suppressed, EntryOutcome::Executed]);
}
