//! Tests that the chart's lanes, arrows and marks match the simulated run.

use super::super::{ChartBuilder, End, MarkKind, State};
use super::{Run, run_with_faults, server};
use raftglass_raft::{Kind, Role, Term};
use raftglass_sim::{Action, Gist, LossReason, Micros, Setup};
use std::collections::BTreeSet;

#[test]
fn each_message_is_one_arrow_from_sending_to_receipt() {
    let mut run = Run::new(Setup::new(3, 3));
    run.leader();
    run.propose("set x 1");
    run.advance(300);
    let arrows = run.arrows();
    let ids: Vec<u64> = arrows.iter().map(|arrow| arrow.trip.id.0).collect();
    assert_eq!(ids, (1..=ids.len() as u64).collect::<Vec<_>>(), "one arrow per sent message");
    let flying: Vec<_> = run.world.in_flight().map(|flight| flight.id).collect();
    let latency = Micros::from_millis(5)..=Micros::from_millis(15);
    for arrow in &arrows {
        match arrow.end {
            End::Received { at } => assert!(latency.contains(&at.since(arrow.sent)), "{arrow:?}"),
            End::Flying => {
                assert!(flying.contains(&arrow.trip.id) && arrow.arrives >= run.world.now(), "{arrow:?}")
            }
            other => panic!("nothing is lost here: {other:?}"),
        }
        assert!(arrow.event.is_some());
    }
    let kinds: BTreeSet<Kind> = arrows.iter().map(|arrow| arrow.trip.kind).collect();
    let expected = [Kind::RequestVote, Kind::RequestVoteReply, Kind::AppendEntries, Kind::AppendEntriesReply];
    assert_eq!(kinds, expected.into_iter().collect());
}

#[test]
fn only_heartbeats_and_their_replies_are_routine() {
    let mut run = Run::new(Setup::new(3, 3));
    run.leader();
    run.advance(100);
    run.propose("set x 1");
    run.advance(400);
    for arrow in run.arrows() {
        match arrow.trip.kind {
            Kind::AppendEntries => assert_eq!(arrow.routine, arrow.trip.gist == Gist::Heartbeat),
            Kind::AppendEntriesReply => {}
            _ => assert!(!arrow.routine, "{arrow:?}"),
        }
    }
    let count = |kind: Kind, routine: bool| {
        run.arrows().iter().filter(|arrow| arrow.trip.kind == kind && arrow.routine == routine).count()
    };
    // Two followers each acknowledge the no-op and the command. All other replies are to heartbeats.
    assert_eq!(count(Kind::AppendEntries, false), 4);
    assert_eq!(count(Kind::AppendEntriesReply, false), 4);
    assert!(count(Kind::AppendEntriesReply, true) >= 8);
}

#[test]
fn arrows_show_dropped_held_and_duplicated_messages() {
    let mut run = Run::new(Setup::new(5, 3));
    run.leader();
    run.advance(100);
    run.propose("set x 1");
    let flying: Vec<_> = run.world.in_flight().map(|flight| flight.id).collect();
    assert!(flying.len() >= 2);
    let before = run.arrows().len();
    run.act(Action::Duplicate { message: flying[0] });
    assert_eq!(run.arrows().len(), before + 1, "a duplicate has its own arrow");
    run.advance(3);
    run.act(Action::Drop { message: flying[0] });
    run.act(Action::Hold { message: flying[1] });
    let now = run.world.now();
    let end = |id| run.chart().arrow(id).map(|arrow| arrow.end);
    assert_eq!(end(flying[0]), Some(End::Lost { at: now, why: LossReason::Dropped }));
    assert_eq!(end(flying[1]), Some(End::Held { since: now }));
    run.advance(100);
    assert_eq!(run.chart().arrow(flying[1]).map(|arrow| arrow.end), Some(End::Held { since: now }));
    run.act(Action::Release { message: flying[1] });
    run.advance(50);
    let end = run.chart().arrow(flying[1]).map(|arrow| arrow.end);
    assert!(matches!(end, Some(End::Received { at }) if at > now.plus(Micros::from_millis(100))), "{end:?}");
}

#[test]
fn arrows_record_the_reason_for_a_loss() {
    let mut run = Run::new(Setup::new(5, 3));
    let leader = run.leader();
    run.act(Action::Partition { groups: vec![[leader].into_iter().collect()] });
    run.advance(200);
    let cut =
        run.arrows().into_iter().filter(|arrow| matches!(arrow.end, End::Lost { why: LossReason::Cut, .. }));
    assert!(cut.count() >= 4, "two heartbeats to each of two followers");
    assert_eq!(run.marks(MarkKind::Done).len(), 1);
    run.act(Action::Crash { server: leader });
    run.act(Action::HealAll);
    run.advance(100);
    let stopped = LossReason::ReceiverStopped;
    let to_stopped = |end| matches!(end, End::Lost { why, .. } if why == stopped);
    run.leader();
    run.advance(50);
    assert!(run.arrows().iter().any(|arrow| to_stopped(arrow.end) && arrow.trip.to == leader));
}

#[test]
fn lanes_match_each_servers_role_and_term() {
    let mut setup = Setup::new(11, 5);
    setup.dials.loss_ppm = 50_000;
    let mut run = Run::new(setup);
    let mut expected = Vec::new();
    for round in 0..60 {
        run.advance(50);
        match round {
            20 => run.crash_leader(),
            40 => run.restart_crashed(),
            _ => {}
        }
        for server in run.world.servers() {
            let state = match server.raft().map(|raft| raft.role()) {
                None => State::Stopped,
                Some(Role::Follower(_)) => State::Follower,
                Some(Role::Candidate(_)) => State::Candidate,
                Some(Role::Leader(_)) => State::Leader,
            };
            expected.push((run.world.now(), server.id(), state, server.raft().map(|raft| raft.term())));
        }
    }
    for (at, server, state, term) in expected {
        let stretch = run.chart().lanes[server.position()].at(at).expect("the lane covers the whole run");
        assert_eq!(stretch.state, state, "{server} at {at}");
        assert!(term.is_none_or(|term| stretch.term == term), "{server} at {at}: {stretch:?}, {term:?}");
    }
}

#[test]
fn marks_elections_votes_crashes_writes_and_commits() {
    let run = run_with_faults(7);
    let count = |kind| run.marks(kind).len();
    let leaders: BTreeSet<Term> = run
        .chart()
        .lanes
        .iter()
        .flat_map(|lane| &lane.stretches)
        .filter(|stretch| stretch.state == State::Leader)
        .map(|stretch| stretch.term)
        .collect();
    assert!(leaders.len() >= 2, "the first leader has crashed");
    assert!(count(MarkKind::TimedOut) >= leaders.len() && count(MarkKind::Granted) >= 2 * leaders.len());
    assert_eq!((count(MarkKind::Crash), count(MarkKind::Restart)), (1, 1));
    assert!(count(MarkKind::Durable) > 20 && count(MarkKind::Stored) >= 10);
    let committed = run.marks(MarkKind::Commit).iter().filter_map(|mark| mark.index).max();
    let commit_index =
        run.world.servers().filter_map(|server| server.raft()).map(|raft| raft.commit_index()).max();
    assert_eq!(committed, commit_index);
    let crash = &run.marks(MarkKind::Crash)[0];
    assert_eq!(
        run.chart().lanes[crash.server.expect("the crashed server").position()]
            .at(crash.at)
            .map(|stretch| stretch.state),
        Some(State::Stopped)
    );
}

#[test]
fn marks_each_violation() {
    let mut setup = Setup::new(1, 3);
    setup.rules.persist_vote_before_answer = false;
    let mut run = Run::new(setup);
    for number in 1..=3 {
        run.act(Action::Timeout { server: server(number) });
    }
    run.advance(1_000);
    assert!(!run.world.violations().is_empty(), "no property was violated");
    assert_eq!(run.marks(MarkKind::Violation).len(), run.world.violations().len());
    // Two violations at the same time can be selected separately.
    let marks = run.marks(MarkKind::Violation);
    assert!(
        marks.windows(2).any(|pair| pair[0].at == pair[1].at),
        "no two violations are simultaneous: {marks:?}"
    );
    for mark in &marks {
        let found = run.chart().item(super::super::Item::Mark(mark).key());
        assert_eq!(format!("{found:?}"), format!("Some(Mark({mark:?}))"));
    }
}

#[test]
fn builder_started_mid_run_includes_messages_in_flight() {
    let mut run = Run::new(Setup::new(3, 3));
    run.leader();
    run.propose("set x 1");
    let mut late = ChartBuilder::new(&run.world);
    let ids = |arrows: Vec<super::super::Arrow>| arrows.iter().map(|arrow| arrow.trip.id).collect::<Vec<_>>();
    let flying: Vec<_> = run.world.in_flight().map(|flight| flight.id).collect();
    assert_eq!(ids(super::arrows(late.chart())), flying);
    let mut world = run.world.clone();
    for _ in 0..200 {
        world.step();
        world.since(late.last_number()).for_each(|notification| late.fold(notification));
    }
    let arrived = super::arrows(late.chart());
    assert!(
        arrived.iter().filter(|arrow| flying.contains(&arrow.trip.id)).all(|arrow| arrow.end != End::Flying)
    );
}
