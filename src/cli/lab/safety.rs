//! Runs the `safety` part against the program, and reports a failed schedule as a short story.

use super::debugging::Debugging;
use super::processes::Processes;
use super::program_errors::program_failure_details;
use super::results::{RunResult, TestResult};
use super::saved_files::{is_schedule, save};
use super::transcript::Transcript;
use super::{TestArgs, interrupt, parallel, selection};
use crate::cli::error_formatting::read_error_message;
use crate::cli::host::{Host, MAX_SCRIPT_BYTES};
use raftglass_input::NotText;
use raftglass_lab::schedules::{
    self, Action, InvalidLine, NAME, NewServers, Recorded, Run, SCHEDULES, Schedule, Search,
};
use raftglass_lab::{Assessment, Gap, Programs};
use raftglass_text::cli::too_long;
use raftglass_text::lab::{self as text, Findings};
use raftglass_text::traces::Locator;
use std::sync::atomic::{AtomicU64, Ordering};

/// Name of the file to which the reported schedule is written.
const SCHEDULE_FILE: &str = "lab.schedule";

/// Runs the schedules of each seed, and writes the one that is reported to [`SCHEDULE_FILE`].
pub(super) fn run(args: &TestArgs, has_disk: bool, host: &mut dyn Host) -> TestResult {
    let mut test = TestResult::new(None, NAME);
    let (first_seed, seeds) = args.seeds;
    let selection = args.nodes.map_or_else(|| NAME.to_owned(), |nodes| format!("{NAME} --nodes {nodes}"));
    for position in 0..seeds {
        let seed = first_seed.wrapping_add(position);
        let progress =
            |done| text::progress(position * SCHEDULES + done, seeds.saturating_mul(SCHEDULES), test.failed);
        let mut search = search(args, seed, has_disk, |done| host.progress(&progress(done)));
        if interrupt::is_stopping() {
            break;
        }
        let mut note = (!has_disk && search.failed().is_none()).then(|| text::NO_RESTARTS.to_string());
        // Only one failure is reported.
        if let Some(run) = search.finding().filter(|_| test.failed == 0) {
            host.progress(&text::SHRINKING);
            match record(args, |new_servers| schedules::shrink(run, new_servers)) {
                Some(short) => search.reported = Some(short),
                None => note = Some(text::NOT_SHRUNK.to_string()),
            }
        }
        let Some(reported) = &search.reported else { break };
        let assessment = search.assess();
        let mut result = describe(args, reported, &assessment, has_disk);
        result.findings.add_note(note);
        result.findings.add_note(text::straggler_note(search.straggler.map(|(_, straggler)| straggler)));
        result.schedule = search.finding().map(|run| run.schedule.to_string());
        if search.failed().is_none() {
            result.extent = Some(text::schedules_run(SCHEDULES, search.steps));
            if assessment.steps.is_empty() {
                (result.trace, result.debugging) = (None, None);
            }
        }
        result.seed = seed;
        result.repeat = args.repeat_command(&selection, seed);
        test.add(result);
    }
    host.progress("");
    if let Some(run) = test.reported.as_mut().filter(|_| !interrupt::is_stopping())
        && run.schedule.as_ref().is_some_and(|schedule| save(SCHEDULE_FILE, schedule, is_schedule, host))
    {
        run.repeat = args.command_with(&["--replay", SCHEDULE_FILE]);
    }
    test
}

/// Reads the file of a schedule, or returns the location and message of an error.
pub(super) fn read_schedule(file: &str, host: &mut dyn Host) -> Result<Schedule, (String, String)> {
    let invalid = |InvalidLine(line)| (format!("{file}:{line}"), text::NOT_A_SCHEDULE.to_string());
    let unreadable = |error| (file.to_owned(), read_error_message(&error, too_long(MAX_SCRIPT_BYTES)));
    let bytes = host.read(file).map_err(unreadable)?;
    let undecodable = |error: NotText| (file.to_owned(), raftglass_text::share_error(&error.into()));
    let text = raftglass_input::decode(&bytes).map_err(undecodable)?;
    raftglass_input::normalize_line_endings(&text).parse().map_err(invalid)
}

/// Runs one schedule, and continues it after a suspicious step.
pub(super) fn replay(args: &TestArgs, schedule: &Schedule, has_disk: bool) -> TestResult {
    let mut test = TestResult::new(None, NAME);
    let mut possible = schedule.clone();
    possible.steps.retain(|step| has_disk || !matches!(step.action, Action::Restart(_)));
    let omits_restarts = possible.steps.len() < schedule.steps.len();
    let schedule = &possible;
    let Some(recorded) = record(args, |new_servers| Some(schedules::replay(schedule, new_servers))) else {
        return test;
    };
    let continued = record(args, |new_servers| schedules::pursue(&recorded.run, has_disk, new_servers));
    let short = record(args, |new_servers| schedules::shrink(&continued.as_ref()?.run, new_servers));
    let recorded = short.or(continued).unwrap_or(recorded);
    let (mut result, run) = (describe(args, &recorded, &recorded.assess_replay(), has_disk), &recorded.run);
    let (steps, skipped) = (schedule.steps.len(), schedule.steps.len().saturating_sub(run.records.len()));
    let note = if run.has_reached_limit { text::steps_beyond_limit } else { text::steps_skipped };
    result.findings.add_note((skipped > 0 && !run.has_failed()).then(|| note(skipped, steps)));
    result.findings.add_note(omits_restarts.then(|| text::NO_RESTARTS.to_string()));
    result.findings.add_note(text::straggler_note(run.straggler));
    result.extent = Some(text::steps_run(run.records.len()));
    result.repeat = args.command_with(&["--replay", args.replay.as_deref().unwrap_or_default()]);
    test.add(result);
    test
}

/// Calls `work` with a function that starts the program as new servers. Returns its run with the transcript of the
/// last of them.
fn record(args: &TestArgs, work: impl FnOnce(NewServers<'_>) -> Option<Run>) -> Option<Recorded<Transcript>> {
    let mut recording = Transcript::default();
    let run = work(&mut |seed, servers| {
        let processes = Processes::new(&args.command());
        recording = processes.transcript();
        Box::new(Programs::new(processes, seed, servers))
    })?;
    Some(Recorded { run, has_encoded_commands: recording.has_unchecked_command(), recording })
}

/// Runs the schedules of one seed in parallel, up to the first that fails. Calls `on_progress` with the number of
/// finished schedules.
fn search(
    args: &TestArgs,
    seed: u64,
    restarts: bool,
    mut on_progress: impl FnMut(u64),
) -> Search<Transcript> {
    let size = args.nodes.and_then(|nodes| u8::try_from(nodes).ok());
    let first_failed = AtomicU64::new(SCHEDULES);
    let work = |index| {
        if index > first_failed.load(Ordering::Relaxed) || interrupt::is_stopping() {
            return None;
        }
        let recorded = record(args, |new_servers| {
            Some(schedules::explore_with_size(seed, index, restarts, size, new_servers))
        })?;
        if recorded.run.has_failed() {
            first_failed.fetch_min(index, Ordering::Relaxed);
        }
        Some((index, recorded))
    };
    let mut search = Search::default();
    parallel::for_each(SCHEDULES, args.threads(), work, |done, (index, recorded)| {
        search.add(index, recorded);
        on_progress(done);
    });
    search
}

/// Describes a run.
fn describe(
    args: &TestArgs,
    recorded: &Recorded<Transcript>,
    assessment: &Assessment<'_>,
    has_disk: bool,
) -> RunResult {
    let Recorded { run, recording, .. } = recorded;
    let time = run.records.last().map(|record| record.time).unwrap_or_default();
    let mut findings = Findings::of_schedule(run, assessment, args.policy(), Locator::Line);
    if assessment.needs_duplicate {
        findings
            .hints
            .push(text::needs_duplicate(&args.command_with(&selection::supported_scenarios(has_disk))));
    }
    RunResult {
        seed: run.schedule.seed,
        time,
        findings,
        debugging: Some(Debugging::new(recording.clone(), run.review.as_ref(), run.failure.as_ref(), time)),
        all_steps: if args.json && run.has_failed() { text::story(run) } else { Vec::new() },
        is_timed_out: assessment.gap.is_some_and(Gap::is_timeout),
        details: assessment.failure.map(program_failure_details).unwrap_or_default(),
        trace: Some((run.trace.clone(), run.steps.clone())),
        ..RunResult::default()
    }
}
