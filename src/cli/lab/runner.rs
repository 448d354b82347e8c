//! Runs the selected tests against the program.

use super::determinism::Conversation;
use super::processes::{Processes, answers_differently, stop_spares};
use super::program_errors::program_failure_details;
use super::reporter::Reporter;
use super::results::{TRACE_FILE, TestResult};
use super::{TestArgs, interrupt, report_error, report_error_at, safety, scenarios, start_error};
use crate::cli::error_formatting::fail;
use crate::cli::host::Host;
use crate::cli::outcome::Outcome;
use raftglass_lab::{Failure, ProgramFault, Programs, schedules};
use raftglass_text::cli::NO_PAGE;
use raftglass_text::lab as text;

/// Runs the selected tests and prints the results.
pub(super) fn run(args: &TestArgs, host: &mut dyn Host) -> Outcome {
    let schedule = match args.replay.as_deref().map(|file| safety::read_schedule(file, host)).transpose() {
        Ok(schedule) => schedule,
        Err((location, error)) => return report_error_at(&location, &error, args.json, host),
    };
    // Discard what an earlier command in this process has left.
    start_error::take();
    Conversation::take_largest();
    let has_disk = match handshake(args) {
        Ok(has_disk) => has_disk,
        Err(lines) => return report_error(&lines, args.json, host),
    };
    let mut results = scenarios::plan(args, has_disk);
    results.tests.extend(args.safety.then(|| TestResult::new(None, schedules::NAME)));
    let mut reporter = Reporter::new(args, results, host);
    interrupt::defer_exit(true);
    scenarios::run(args, &mut reporter);
    if args.safety && reporter.results.early_stop.is_none() {
        let test = match &schedule {
            Some(schedule) => safety::replay(args, schedule, has_disk),
            None => safety::run(args, has_disk, reporter.host),
        };
        if let Some(last) = reporter.results.tests.last_mut().filter(|_| !interrupt::is_stopping()) {
            *last = TestResult { is_finished: true, ..test };
        }
    }
    let is_too_slow = reporter.results.tests.iter().any(|test| test.timed_out > 0);
    if !is_too_slow && answers_differently(&args.command()) {
        reporter.results.notes.push(text::NOT_DETERMINISTIC.to_string());
    }
    stop_spares();
    interrupt::defer_exit(false);
    if interrupt::has_occurred() {
        reporter.finish();
        std::process::exit(interrupt::EXIT_STATUS);
    }
    if let Some(error) = start_error::take() {
        return report_error(&[text::not_started(&error)], args.json, host);
    }
    let outcome = reporter.finish();
    let Some(trace) = reporter.trace.filter(|_| args.open) else { return outcome };
    host.show(TRACE_FILE, trace.into_bytes(), false).unwrap_or_else(|| fail(&NO_PAGE, host))
}

/// Starts the program once to check that it responds. Returns whether it supports persistence, or the lines
/// of an error message.
fn handshake(args: &TestArgs) -> Result<bool, Vec<String>> {
    match Programs::new(Processes::new(&args.command()), 1, 3).probe() {
        Ok(has_disk) => Ok(has_disk),
        // An invalid answer is still a response, so the tests run and report it.
        Err(Failure::Program(failure)) if matches!(failure.fault, ProgramFault::Mistake(..)) => Ok(true),
        Err(failure) => Err([vec![text::failure(&failure)], program_failure_details(&failure)].concat()),
    }
}
