//! Tests that a failure rests on evidence: safe extensions pass, and bugs are proved by their harm.

use super::raft_with_bugs::{BUGS, Bug, Extension, Readable, Style};
use super::{first_failure, sample, servers, shrunk, with_bug};
use crate::lab::seeds::seeds;
use raftglass_lab::schedules::{self, Action, Recorded, Run, SCHEDULES};
use raftglass_lab::{Failure, Policy, Status};

/// Returns the verdicts on a run, without and with `--strict`.
fn statuses(run: Run) -> [Status; 2] {
    let recorded = Recorded { run, has_encoded_commands: false, recording: () };
    [false, true].map(|strict| recorded.assess().status(Policy { strict }))
}

#[test]
fn a_safe_extension_is_at_most_a_warning() {
    use Extension::*;
    for extension in [CommitsWhatAllStore, FollowerOfThreeCommits, FollowerRelays, VotesForLeader] {
        let style = Style { extension: Some(extension), ..Style::default() };
        let runs =
            (0..SCHEDULES).map(|index| statuses(schedules::explore(1, index, true, &mut servers(style))));
        let first = runs.into_iter().find(|[status, _]| *status != Status::Passed);
        assert_eq!(first, Some([Status::Warning, Status::Failed]), "{extension:?}");
        for (seed, index) in sample().step_by(4) {
            let run = schedules::explore(seed, index, true, &mut servers(style));
            assert!(!run.has_failed(), "{extension:?} {seed}: {:?} {:?}", run.failure, run.unsafe_step());
        }
    }
}

#[test]
fn a_correct_raft_with_unknown_messages_passes_unless_strict() {
    let style = Style { readable: Readable::Commands, ..Style::default() };
    assert_eq!(
        statuses(schedules::explore(1, 0, true, &mut servers(style))),
        [Status::Passed, Status::Failed]
    );
}

/// Returns the bugs for which no schedule reaches harm or a stall. With few seeds, tries only some of them.
fn missed(readable: Readable, bugs: &[Bug]) -> Vec<Bug> {
    let is_missed = |bug: &Bug| {
        first_failure(Style { readable, ..with_bug(*bug) }).is_none_or(|run| run.failure.is_none())
    };
    bugs.iter().copied().step_by(bugs.len().div_ceil(seeds().len())).filter(is_missed).collect()
}

#[test]
fn bugs_are_proved_without_reading_the_messages() {
    // On their own, these break only Figure 2: their votes never count, and half of the servers meet each majority.
    let harmless = [Bug::VoteForgottenOnStepDown, Bug::VoteForOldTerm, Bug::HalfCommits];
    let bugs: Vec<Bug> = BUGS.iter().copied().filter(|bug| !harmless.contains(bug)).collect();
    assert_eq!(missed(Readable::Commands, &bugs), []);
}

#[test]
fn bugs_are_proved_without_reading_the_commands() {
    let bugs =
        [Bug::VoteNotSaved, Bug::OldTermCommitted, Bug::LeaderSavesAtHeartbeat, Bug::OneRequestInFlight];
    assert_eq!(missed(Readable::Nothing, &bugs), []);
}

#[test]
fn a_leader_that_counts_its_unsaved_entry_loses_a_commit() {
    let run = shrunk(Bug::LeaderSavesAtHeartbeat);
    assert!(matches!(run.failure, Some(Failure::OtherCommand { .. })), "{:?}", run.failure);
    assert!(run.schedule.steps.iter().any(|step| matches!(step.action, Action::Restart(_))));
}

#[test]
fn a_run_is_continued_from_a_commit_that_is_on_too_few_disks() {
    let schedule = "schedule servers 3 seed 1\n1 timer S1\n2 request 1 S2\n3 reply 2\n4 command S1\n5 request 4 S2\n6 reply 5";
    let harm = |style| {
        let run = schedules::replay(&schedule.parse().unwrap(), &mut servers(style));
        assert!(!run.has_failed());
        schedules::pursue(&run, true, &mut servers(style)).and_then(|run| run.failure)
    };
    assert!(matches!(
        harm(with_bug(Bug::LeaderSavesAtHeartbeat)),
        Some(Failure::OtherCommand { index: 1, .. })
    ));
    assert_eq!(harm(Style::default()), None);
}

#[test]
fn a_failure_that_needs_a_duplicate_fails() {
    assert_eq!(statuses(shrunk(Bug::VoteCountedTwice)), [Status::Failed; 2]);
}
