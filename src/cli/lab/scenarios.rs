//! Runs MIT's scenarios against the program, and judges each run.

use super::TestArgs;
use super::debugging::Debugging;
use super::early_stop::{self, Symptom};
use super::processes::Processes;
use super::program_errors::program_failure_details;
use super::reporter::Reporter;
use super::results::{Results, RunResult, TestResult};
use super::seeds;
use raftglass_lab::{ALL, Failure, Gap, Programs, Test};
use raftglass_text::lab::{self as text, Findings, Status};
use raftglass_text::traces::Locator;
use std::ops::ControlFlow;

/// Returns the selected scenarios, without runs. Those with restarts are skipped unless `has_disk` is set.
pub(super) fn plan(args: &TestArgs, has_disk: bool) -> Results {
    let mut results = Results { next_command: args.next_command(has_disk), ..Results::default() };
    for test in args.tests.iter().filter_map(|index| ALL.get(*index)) {
        let result = TestResult::new(Some(test.part), test.name);
        if has_disk || !test.restarts {
            results.tests.push(result);
        } else {
            results.skipped.push(test.name);
            results.tests.extend((args.strict || args.is_selection).then_some(TestResult {
                failed: 1,
                is_finished: true,
                ..result
            }));
        }
    }
    results
}

/// Runs the unfinished scenarios of `reporter`.
pub(super) fn run(args: &TestArgs, reporter: &mut Reporter<'_>) {
    let planned = reporter.results.tests.iter().enumerate().filter(|(_, result)| !result.is_finished);
    let tests: Vec<(usize, &Test)> = planned
        .filter_map(|(position, result)| Some((position, ALL.iter().find(|test| test.name == result.name)?)))
        .collect();
    let total = args.seeds.1.saturating_mul(tests.len() as u64);
    let keeps_trace = |index, seed| total == 1 || (args.open && (index, seed) == (0, args.seeds.0));
    let (mut done, mut failed) = (0, 0);
    seeds::run(
        args,
        tests.len(),
        |index, seed| run_once(args, tests[index].1, seed, keeps_trace(index, seed)),
        |index, run| {
            (done, failed) = (done + 1, failed + u64::from(run.findings.status == Status::Failed));
            let result = &mut reporter.results.tests[tests[index].0];
            result.add(run);
            result.is_finished = result.runs == args.seeds.1;
            if args.may_stop_early() {
                early_stop::remove_later_tests(&mut reporter.results);
            }
            reporter.print_finished();
            reporter.host.progress(&text::progress(done, total, failed));
            if reporter.results.early_stop.is_some() {
                ControlFlow::Break(())
            } else {
                ControlFlow::Continue(())
            }
        },
    );
    reporter.host.progress("");
}

/// Runs and judges one scenario. The trace of a run without findings is kept only if `keeps_trace` is set.
fn run_once(args: &TestArgs, test: &Test, seed: u64, keeps_trace: bool) -> RunResult {
    let processes = Processes::new(&args.command());
    let transcript = processes.transcript();
    let programs = Programs::new(processes, seed, test.servers);
    let judged = test.run_and_judge(seed, Box::new(programs));
    let (figures, failure) = (judged.report.figures, judged.report.verdict.as_ref().err());
    let assessment = judged.assess(transcript.has_unchecked_command());
    let mut run = RunResult {
        seed,
        time: if let Some(Failure::Program(failure)) = failure { failure.time } else { figures.time },
        requests: figures.sent,
        findings: Findings::of_scenario(&judged, &assessment, args.policy(), Locator::Line),
        symptoms: Symptom::of(&assessment, &judged.hints),
        is_timed_out: assessment.gap.is_some_and(Gap::is_timeout),
        details: assessment.failure.map(program_failure_details).unwrap_or_default(),
        repeat: args.repeat_command(test.name, seed),
        ..RunResult::default()
    };
    if keeps_trace || run.findings.status != Status::Passed {
        run.debugging = Some(Debugging::new(transcript, judged.review.as_ref(), failure, run.time));
        run.trace = Some((judged.trace, judged.steps));
    }
    run
}
