//! Runs MIT's scenarios against the program, and judges each run.

use super::TestArgs;
use super::debugging::Debugging;
use super::processes::Processes;
use super::program_errors::program_failure_details;
use super::results::{Results, RunResult, TestResult};
use super::seeds;
use crate::cli::host::Host;
use raftglass_lab::{ALL, Failure, Programs, Test};
use raftglass_text::lab::{self as text, Findings, Status};

/// Runs the selected scenarios. Those with restarts are skipped unless `has_disk` is set.
pub(super) fn run(args: &TestArgs, has_disk: bool, host: &mut dyn Host) -> Results {
    let selected = || args.tests.iter().filter_map(|index| ALL.get(*index));
    let (tests, skipped): (Vec<&Test>, Vec<&Test>) = selected().partition(|test| has_disk || !test.restarts);
    let empty_result = |test: &&Test| TestResult::new(Some(test.part), test.name);
    let mut results: Vec<TestResult> = tests.iter().map(empty_result).collect();
    let total = args.seeds.1.saturating_mul(tests.len() as u64);
    let keeps_trace = |index, seed| total == 1 || (args.open && (index, seed) == (0, args.seeds.0));
    seeds::run(
        args,
        &mut results,
        |index, seed| run_once(args, tests[index], seed, keeps_trace(index, seed)),
        |done, failed| host.progress(&text::progress(done, total, failed)),
    );
    host.progress("");
    if args.strict || args.is_selection {
        results.extend(skipped.iter().map(|test| TestResult { failed: 1, ..empty_result(test) }));
        results.sort_by_key(|result| selected().position(|test| test.name == result.name));
    }
    Results { tests: results, skipped: skipped.iter().map(|test| test.name).collect(), files: None }
}

/// Runs and judges one scenario. The trace of a run without findings is kept only if `keeps_trace` is set.
fn run_once(args: &TestArgs, test: &Test, seed: u64, keeps_trace: bool) -> RunResult {
    let processes = Processes::new(&args.command());
    let transcript = processes.transcript();
    let programs = Programs::new(processes, seed, test.servers);
    let judged = test.run_and_judge(seed, Box::new(programs));
    let (figures, failure) = (judged.report.figures, judged.report.verdict.as_ref().err());
    let mut run = RunResult {
        seed,
        time: if let Some(Failure::Program(failure)) = failure { failure.time } else { figures.time },
        requests: figures.sent,
        findings: Findings::of_scenario(
            &judged,
            &judged.assess(transcript.has_unchecked_command()),
            args.policy(),
        ),
        details: failure.map(program_failure_details).unwrap_or_default(),
        repeat: args.repeat_command(test.name, seed),
        ..RunResult::default()
    };
    if keeps_trace || run.findings.status != Status::Passed {
        run.debugging = Some(Debugging::new(transcript, judged.review.as_ref(), failure, run.time));
        run.trace = Some((judged.trace, judged.steps));
    }
    run
}
