//! Tests that a connected majority must make progress, and that a stall says who waits for what.

use super::raft_with_bugs::{Bug, Style};
use super::{servers, shrunk};
use crate::lab::node_servers::NodeServers;
use crate::lab::timeouts_and_disk_models::{Disk, Options};
use raftglass_lab::schedules::{self, Action, Stall, Wait};
use raftglass_lab::{Failure, Setup};

fn stall(bug: Bug) -> Stall {
    let run = shrunk(bug);
    let Some(Failure::Stall(stall)) = run.failure else { panic!("{:?}", run.failure) };
    assert_eq!(run.schedule.steps.last().map(|step| step.action), Some(Action::Connect(stall.servers)));
    assert!(run.schedule.steps.len() <= 15 && stall.duration.0 >= 60_000_000, "{}{stall:?}", run.schedule);
    *stall
}

#[test]
fn a_stall_names_the_server_without_a_timer() {
    let stall = stall(Bug::NoTimerAfterStepDown);
    assert!(matches!(stall.waits[0], Wait::NoTimer(server) if stall.servers.contains(server)), "{stall:?}");
}

#[test]
fn a_stall_names_the_request_that_is_repeated() {
    let stall = stall(Bug::NextIndexNotLowered);
    let [Wait::Repeated { from, to, rpc, reply: Some(reply), .. }] = &stall.waits[..] else {
        panic!("{stall:?}")
    };
    assert!(Some(*from) == stall.leader && stall.waiting.contains(*to), "{stall:?}");
    assert!(rpc == "AppendEntries" && reply.contains(r#""success":false"#), "{stall:?}");
}

#[test]
fn a_stall_names_the_entry_that_is_never_sent() {
    let stall = stall(Bug::OneRequestInFlight);
    let Wait::NeverSent(from, to, _) = &stall.waits[0] else { panic!("{stall:?}") };
    assert!(Some(*from) == stall.leader && stall.waiting.contains(*to), "{stall:?}");
}

#[test]
fn a_cluster_of_one_must_elect_itself() {
    // This Raft counts votes only when a reply arrives.
    let run = schedules::explore_with_size(1, 0, true, Some(1), &mut servers(Style::default()));
    assert!(
        matches!(&run.failure, Some(Failure::Stall(stall)) if stall.leader.is_none()),
        "{:?}",
        run.failure
    );
    let run = schedules::explore_with_size(1, 0, true, Some(1), &mut |seed, servers| {
        let setup = Setup { seed, servers, reliable: true, recorded: false };
        Box::new(NodeServers::new(setup, Options::new(Disk::Slow)))
    });
    assert!(!run.has_failed() && run.had_leader(), "{:?}", run.failure);
}
