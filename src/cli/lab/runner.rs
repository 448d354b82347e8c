//! Runs the selected tests, prints their results and writes the trace of one run.

use super::processes::{Processes, stop_spares};
use super::program_errors::program_failure_details;
use super::results::TRACE_FILE;
use super::{
    TestArgs, json_output, report_error, report_error_at, safety, scenarios, shell, start_error, text_output,
};
use crate::cli::error_formatting::fail;
use crate::cli::host::Host;
use crate::cli::outcome::Outcome;
use raftglass_lab::{Failure, ProgramFault, Programs};
use raftglass_text::cli::{NO_PAGE, not_written};
use raftglass_text::lab as text;

/// Runs the selected tests and prints the results.
pub(super) fn run(args: &TestArgs, host: &mut dyn Host) -> Outcome {
    let schedule = match args.replay.as_deref().map(|file| safety::read_schedule(file, host)).transpose() {
        Ok(schedule) => schedule,
        Err((location, error)) => return report_error_at(&location, &error, args.json, host),
    };
    // Discard the error of an earlier command in this process.
    start_error::take();
    let has_disk = match handshake(args) {
        Ok(has_disk) => has_disk,
        Err(lines) => return report_error(&lines, args.json, host),
    };
    let mut results = scenarios::run(args, has_disk, host);
    match &schedule {
        Some(schedule) => results.tests.push(safety::replay(args, schedule, has_disk)),
        None if args.safety => results.tests.push(safety::run(args, has_disk, host)),
        None => {}
    }
    stop_spares();
    if let Some(error) = start_error::take() {
        return report_error(&[text::not_started(&error)], args.json, host);
    }
    let debugging = results.traced().and_then(|run| run.debugging.as_ref());
    match debugging
        .map(|debugging| debugging.write(&shell::direct_command(&args.command()), host))
        .transpose()
    {
        Ok(files) => results.files = files,
        Err(message) => {
            fail(&message, host);
        }
    }
    let trace = results.traced().and_then(|run| run.trace.as_ref());
    let trace = trace.map(|(trace, steps)| steps.appended_to(trace));
    if let Some(Err(message)) = trace.as_ref().map(|text| host.write(TRACE_FILE, text.as_bytes())) {
        fail(&not_written(TRACE_FILE, &message), host);
    }
    if args.json {
        host.print(&json_output::format(&results));
    } else {
        text_output::print(&results, host);
    }
    let Some(trace) = trace.filter(|_| args.open) else {
        return if results.has_failed() { Outcome::Failed } else { Outcome::Passed };
    };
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
