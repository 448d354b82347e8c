//! Tests the `safety` part: it finds bugs, passes correct Rafts, and gives short runs that replay.

mod evidence;
pub mod raft_with_bugs;
mod stalls;

use crate::lab::node_servers::NodeServers;
use crate::lab::seeds::seeds;
use crate::lab::timeouts_and_disk_models::{Disk, Options};
use raft_with_bugs::{BUGS, Bug, Rafts, Style};
use raftglass_lab::schedules::{self, Action, InvalidLine, Run, SCHEDULES, Schedule};
use raftglass_lab::{Failure, Lines, NoAnswer, Programs, Servers, Setup};
use raftglass_raft::ServerId;
use std::sync::OnceLock;

fn servers(style: Style) -> impl FnMut(u64, u8) -> Box<dyn Servers> {
    move |seed, servers| Box::new(Programs::new(Rafts::new(style), seed, servers))
}

fn with_bug(bug: Bug) -> Style {
    // This bug shows only if a leader does not send all of its entries.
    Style { bug: Some(bug), is_slow: bug == Bug::CommitsToEndOfLog, ..Style::default() }
}

fn first_failure(style: Style) -> Option<Run> {
    (0..SCHEDULES).map(|index| schedules::explore(1, index, true, &mut servers(style))).find(Run::has_failed)
}

/// Returns the index of the first schedule that finds a bug. All tests share one search for each bug.
fn first_failing_schedule(bug: Bug) -> Option<u64> {
    static FOUND: [OnceLock<Option<u64>>; BUGS.len()] = [const { OnceLock::new() }; BUGS.len()];
    let fails = |index: &u64| schedules::explore(1, *index, true, &mut servers(with_bug(bug))).has_failed();
    *FOUND[bug as usize].get_or_init(|| (0..SCHEDULES).find(fails))
}

fn shrunk(bug: Bug) -> Run {
    let index = first_failing_schedule(bug).unwrap_or_else(|| panic!("{bug:?} is not found"));
    let run = schedules::explore(1, index, true, &mut servers(with_bug(bug)));
    schedules::shrink(&run, &mut servers(with_bug(bug))).expect("the failure repeats")
}

/// Returns a sample of the schedules that grows with the number of seeds, as pairs of seed and index.
fn sample() -> impl Iterator<Item = (u64, u64)> {
    seeds().into_iter().map(|seed| (seed, seed * 5 % SCHEDULES))
}

#[test]
fn each_bug_is_found() {
    let missed: Vec<&Bug> = BUGS.iter().filter(|bug| first_failing_schedule(**bug).is_none()).collect();
    assert!(missed.is_empty(), "{missed:?}");
}

#[test]
fn a_failure_is_shrunk_to_a_short_run_that_replays() {
    let mut lengths = Vec::new();
    // With few seeds, only some of the bugs.
    for bug in BUGS.iter().step_by(BUGS.len().div_ceil(seeds().len().div_ceil(2))) {
        let run = shrunk(*bug);
        assert_eq!(run.has_duplicates(), *bug == Bug::VoteCountedTwice, "{bug:?}");
        let schedule: Schedule = run.schedule.to_string().parse().expect("a schedule");
        assert_eq!(schedules::replay(&schedule, &mut servers(with_bug(*bug))).trace, run.trace, "{bug:?}");
        let correct = Style { bug: None, ..with_bug(*bug) };
        assert!(!schedules::replay(&schedule, &mut servers(correct)).has_failed(), "{bug:?}");
        lengths.push(schedule.steps.len());
    }
    lengths.sort_unstable();
    let (median, longest) = (lengths[lengths.len() / 2], lengths[lengths.len() - 1]);
    assert!(longest <= 45, "{lengths:?}");
    // The median of a few bugs depends on which ones are picked.
    assert!(median <= if lengths.len() == BUGS.len() { 15 } else { 30 }, "{lengths:?}");
}

#[test]
fn a_story_ends_with_its_wrong_step() {
    let run = shrunk(Bug::VoteNotSaved);
    let vote = run.schedule.steps.last().expect("a step");
    let step = run.unsafe_step().expect("a second vote");
    let (voter, _) = run.review.as_ref().and_then(|review| review.server_and_time(step)).expect("a server");
    assert!(run.schedule.steps.iter().any(|step| step.action == Action::Restart(voter)), "{}", run.schedule);
    assert!(matches!(vote.action, Action::Deliver(_)) && run.records.last().unwrap().server == voter);
}

/// These Rafts also assert that no timer fires early.
#[test]
fn correct_rafts_pass_and_are_judged() {
    for (seed, index) in sample() {
        let run = schedules::explore(
            seed,
            index,
            true,
            &mut servers(Style { is_slow: seed % 2 == 0, ..Style::default() }),
        );
        assert!(
            !run.has_failed(),
            "seed {seed}, schedule {index}: {:?} {:?}",
            run.failure,
            run.unsafe_step()
        );
        assert!(run.had_leader() && run.review.is_some_and(|review| review.is_conclusive()));
    }
}

#[test]
fn our_own_raft_passes_with_pre_vote_and_check_quorum() {
    for (seed, index) in sample() {
        for disk in Disk::ALL {
            let mut options = Options::new(disk);
            (options.raft.pre_vote, options.raft.check_quorum) = (true, true);
            let run = schedules::explore(seed, index, true, &mut |seed, servers| {
                Box::new(NodeServers::new(Setup { seed, servers, reliable: false, recorded: false }, options))
            });
            assert!(!run.has_failed(), "seed {seed}, schedule {index}: {:?}", run.failure);
            assert!(disk == Disk::Slow || run.records.iter().any(|record| !record.applied.is_empty()));
        }
    }
}

#[test]
fn a_program_without_a_disk_is_not_restarted() {
    let run = schedules::explore(1, 0, false, &mut servers(Style::default()));
    assert!(!run.trace.contains("\"crash\""));
    assert!(schedules::explore(1, 0, true, &mut servers(Style::default())).trace.contains("\"crash\""));
}

/// Programs that answer every event with 500 requests.
struct Talkative;

impl Lines for Talkative {
    fn start(&mut self, _: ServerId) -> Result<(), NoAnswer> {
        Ok(())
    }

    fn ask(&mut self, server: ServerId, line: &str) -> Result<String, NoAnswer> {
        let request =
            format!(r#"{{"to":{},"rpc":"Hello","args":{{}}}}"#, if server.number() == 1 { 2 } else { 1 });
        let reply = if line.contains("\"request\"") { r#""reply":{},"# } else { "" };
        Ok(format!(r#"{{{reply}"timer":1,"send":[{}]}}"#, vec![request; 500].join(",")))
    }

    fn stop(&mut self, _: ServerId) {}
}

#[test]
fn the_traffic_limit_ends_the_attacks_and_a_storm_fails() {
    let run = schedules::explore(1, 0, true, &mut |seed, servers| {
        Box::new(Programs::new(Talkative, seed, servers))
    });
    assert!(run.has_reached_limit && run.records.len() <= 42, "{}", run.records.len());
    assert!(matches!(&run.failure, Some(Failure::Stall(stall)) if stall.is_storm), "{:?}", run.failure);
}

#[test]
fn an_invalid_schedule_names_its_line() {
    let header = "schedule servers 3 seed 7\n";
    let steps = "1 timer S1\n2 request 1 S2\n3 reply 2\n4 command S1\n5 request 4 S3 1\n6 restart S3\n7 connect S1 S3\n";
    let text = format!("{header}{steps}");
    assert_eq!(text.parse::<Schedule>().map(|schedule| schedule.to_string()), Ok(text.clone()));
    assert_eq!(text.replace('\n', " \r\n\r\n").parse::<Schedule>(), text.parse());
    for line in [
        "8 timer S4",
        "8 timer S0",
        "7 timer S1",
        "8 reply",
        "timer S1",
        "8 request 1 S2 -1",
        "8 connect S1 S1",
    ] {
        assert_eq!(format!("{text}{line}").parse::<Schedule>(), Err(InvalidLine(9)), "{line}");
    }
    for text in ["", "schedule servers 200 seed 1", "{\"t\":1}"] {
        assert_eq!(text.parse::<Schedule>(), Err(InvalidLine(1)), "{text}");
    }
}
