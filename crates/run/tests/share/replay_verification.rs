//! Tests of replaying a shared run and detecting divergence.

use super::support::{export_with, export_world, random_run, reopen_via_link};
use raftglass_run::share::{Agreement, MAX_EVENTS, Reopening, Selected, ShareError, SharedBranch, View};
use raftglass_sim::{Digest, ENGINE, Micros, Place, Record, ReplayError, Setup};

#[test]
fn reopening_restores_branches_position_and_view() {
    for seed in 1..=5 {
        let (world, other) = (random_run(seed, 40), random_run(seed, 25));
        let place = world.record().actions().get(10).unwrap().place();
        let selected = world.servers().next().map(|server| Selected::Server(server.id()));
        let view = View {
            selected,
            tab: None,
            panels: Some("details,network*;logs".into()),
            speed: Some(50_000),
            playing: true,
            done: Some(11),
        };
        let run = export_with(&world, &[("the other", &other)], Some(place), view.clone());
        let reopened = reopen_via_link(&run);
        assert_eq!((reopened.shown, reopened.view), (Some(place), view));
        assert_eq!(reopened.branches[1].name, "the other");
        for (branch, world) in reopened.branches.iter().zip([&world, &other]) {
            assert_eq!(branch.agreement, Agreement::Same);
            assert_eq!(branch.world.digest(), world.digest());
            assert_eq!(branch.world.record(), world.record());
        }
    }
}

/// Labels a record with an older engine version, and alters its checksums from some point on to simulate a
/// divergence.
#[test]
fn older_engine_run_reports_first_divergence() {
    let mut run = export_world(&random_run(7, 60));
    let setup = Setup { engine: ENGINE - 1, ..run.setup.clone() };
    run.setup = setup.clone();
    let branch = &mut run.branches[0];
    branch.record = Record::new(setup, branch.record.actions().iter().cloned().collect());
    assert_eq!(
        reopen_via_link(&run).branches[0].agreement,
        Agreement::Same,
        "an older engine may give the same outcome"
    );

    let checks = run.branches[0].checks.len();
    assert_eq!(checks, 15);
    let end = run.branches[0].end;
    run.branches[0].digest = Some(Digest(1));
    for first in [0, 1, 8, checks] {
        let mut run = run.clone();
        run.branches[0].checks[first..].iter_mut().for_each(|check| *check ^= 1);
        let Agreement::Other { engine, same_until, other_from, stopped } =
            reopen_via_link(&run).branches[0].agreement
        else {
            panic!("the replay should diverge");
        };
        assert_eq!((engine, stopped), (Some(ENGINE - 1), None));
        assert_eq!(same_until.events, end.events * first as u64 / 16);
        assert_eq!(other_from.events, end.events * (first as u64 + 1) / 16);
        assert!(same_until.at <= other_from.at && other_from.at <= end.at);
    }
}

#[test]
fn older_engine_run_is_replayed_as_far_as_possible() {
    let mut run = export_world(&random_run(7, 60));
    let setup = Setup { engine: ENGINE - 1, ..run.setup.clone() };
    let SharedBranch { record, .. } = &run.branches[0];
    let mut actions: Vec<_> = record.actions().iter().cloned().collect();
    actions[30].after += 1_000;
    run.setup = setup.clone();
    run.branches[0].record = Record::new(setup, actions);
    let branch = reopen_via_link(&run).branches.remove(0);
    assert_eq!(branch.world.record().actions().len(), 30);
    assert!(matches!(
        branch.agreement,
        Agreement::Other { engine: Some(_), stopped: Some(ReplayError::Misplaced { number: 30, .. }), .. }
    ));
}

#[test]
fn detects_edited_run_of_current_engine() {
    let run = export_world(&random_run(8, 30));
    let mut other = run.clone();
    other.branches[0].digest = Some(Digest(7));
    let agreement = reopen_via_link(&other).branches[0].agreement;
    assert!(matches!(agreement, Agreement::Other { engine: None, stopped: None, .. }));

    let mut impossible = run.clone();
    let mut actions: Vec<_> = run.branches[0].record.actions().iter().cloned().collect();
    actions[20].at = Micros(actions[20].at.0 + 3_600_000_000);
    impossible.branches[0].record = Record::new(run.setup.clone(), actions);
    let error = Reopening::new(impossible).unwrap().finish().unwrap_err();
    assert!(matches!(error, ShareError::Impossible(ReplayError::Misplaced { .. })), "{error:?}");

    let mut endless = run;
    endless.branches[0].end = Place { at: Micros(u64::MAX), events: MAX_EVENTS + 1 };
    assert!(matches!(Reopening::new(endless), Err(ShareError::TooLarge)));
}

/// The replay terminates for any number of checksums.
#[test]
fn more_checks_than_events_do_no_harm() {
    let mut run = export_world(&random_run(9, 5));
    run.branches[0].checks = vec![0; 5_000];
    assert_eq!(reopen_via_link(&run).branches[0].agreement, Agreement::Same);
}
