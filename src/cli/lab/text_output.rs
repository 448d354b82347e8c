//! Prints the results of the lab's tests as text.

use super::debugging::Debugging;
use super::results::{Results, RunResult, TRACE_FILE, TestResult};
use crate::cli::error_formatting::escape_control;
use crate::cli::host::Host;
use crate::cli::verdict::print_verdict;
use raftglass_text::lab::{self as text, Status};
use raftglass_text::seconds;
use std::collections::BTreeSet;

fn headline(name: &str, test: &TestResult, run: &RunResult) -> String {
    let when = text::seed_and_time(run.seed, &seconds(run.time.0));
    match (&run.findings.failure, test.runs) {
        (None, 1) => {
            format!("{name}: {}", run.extent.clone().unwrap_or_else(|| text::took(run.time, run.requests)))
        }
        (None, runs) => format!("{name}: {}", text::passed_runs(runs, test.warned, test.unjudged)),
        (Some(failure), 1) => format!("{name}: {when}: {failure}"),
        (Some(failure), runs) => {
            format!("{name}: {}, {when}: {failure}", text::failed_runs(test.failed, runs))
        }
    }
}

pub(super) struct Printer<'a> {
    pub(super) host: &'a mut dyn Host,
    /// The explanations printed so far. A broken program usually fails every test in the same way, so each is
    /// printed only once.
    pub(super) explanations: &'a mut BTreeSet<String>,
    /// Whether [`TRACE_FILE`] holds the traced run.
    pub(super) is_trace_saved: bool,
}

impl Printer<'_> {
    fn print(&mut self, line: &str) {
        self.host.print(&escape_control(line));
    }

    pub(super) fn print_indented(&mut self, line: &str) {
        self.print(&format!("  {line}"));
    }

    fn is_new(&mut self, explanation: &str) -> bool {
        self.explanations.insert(explanation.to_owned())
    }

    /// Prints a finished test. `is_traced` is whether its run is known to be the one in [`TRACE_FILE`].
    pub(super) fn print_test(&mut self, test: &TestResult, is_traced: bool) {
        let name = test.title();
        let Some(run) = &test.reported else {
            return print_verdict(None, "failed", &format!("{name}: {}", text::NEEDS_DISK), self.host);
        };
        match (run.findings.status, &run.findings.not_judged) {
            (Status::Failed, _) => print_verdict(None, "failed", &headline(&name, test, run), self.host),
            (_, Some(reason)) if run.is_timed_out => {
                print_verdict(None, "not judged", &format!("{name}: {reason}"), self.host);
            }
            _ => print_verdict(None, "ok", &headline(&name, test, run), self.host),
        }
        self.print_run(test, run, is_traced);
    }

    /// Names the traced run, if that was not known when its test was printed. `files` is the line about its prints.
    pub(super) fn print_traced(&mut self, results: &Results, files: Option<&str>) {
        let is_traced = |test: &&TestResult| test.reported.as_ref().is_some_and(|run| results.is_traced(run));
        let Some((test, run)) = results.tests.iter().find(is_traced).zip(results.traced()) else { return };
        let line = run.findings.main_step().map(|step| format!(":{}", step.line)).unwrap_or_default();
        if self.is_trace_saved {
            self.print(&text::trace_is_of(&format!("{TRACE_FILE}{line}"), &test.title()));
        } else {
            self.print(&format!("{}:", test.title()));
        }
        let printed = run.debugging.iter().flat_map(Debugging::last_lines);
        printed.chain(files.map(str::to_owned)).for_each(|line| self.print_indented(&line));
    }

    /// Prints the next test, the notes on the whole run, and the number of passed tests.
    pub(super) fn print_summary(&mut self, results: &Results, interruption: Option<&str>) {
        if let Some(command) = results.next_command.as_ref().filter(|_| results.passed().next().is_some()) {
            self.print_indented(&text::next_test(command));
        }
        results.notes.iter().for_each(|note| self.print(&text::note(note)));
        let count = |has: fn(&TestResult) -> bool| {
            results.tests.iter().filter(|test| test.failed == 0 && has(test)).count()
        };
        self.print(&text::summary(
            (results.passed().count(), results.total()),
            count(|test| test.warned > 0),
            count(|test| test.unjudged > 0),
            results.skipped.len(),
        ));
        if !results.skipped.is_empty() {
            self.print(&text::left_out(results.skipped.len()));
        }
        results.early_stop.as_deref().into_iter().chain(interruption).for_each(|line| self.print(line));
    }

    /// Prints the lines below the headline of a test.
    fn print_run(&mut self, test: &TestResult, run: &RunResult, is_traced: bool) {
        let status = run.findings.status;
        let is_in_file = is_traced && self.is_trace_saved;
        let location =
            |line: usize| if is_in_file { format!("{TRACE_FILE}:{line}: ") } else { String::new() };
        run.findings.story.iter().for_each(|line| self.print_indented(line));
        if self.is_new(&run.details.concat()) {
            run.details.iter().for_each(|line| self.print(line));
        }
        for (position, step) in run.findings.steps.iter().enumerate() {
            let step = location(step.line) + &step.with_section();
            self.print_indented(&run.findings.step_line(position, &step));
        }
        if let Some((line, cause)) = &run.findings.cause {
            self.print_indented(&text::cause(&format!("{}{cause}", location(*line))));
        }
        if self.is_new(&run.findings.evidence.concat()) {
            run.findings.evidence.iter().for_each(|line| self.print_indented(line));
        }
        if let Some(reason) = run.findings.not_judged.as_ref().filter(|_| !run.is_timed_out) {
            if self.is_new(reason) {
                self.print_indented(&text::not_judged(reason));
            } else if status != Status::Failed {
                self.print_indented(&text::not_judged(&text::SAME_REASON));
            }
        }
        for hint in &run.findings.hints {
            // A hint that was printed for a test that passed is repeated for the first one that fails.
            if self.is_new(&format!("{status:?}{hint}")) {
                self.print_indented(&text::hint(hint));
            }
        }
        if let Some(debugging) = run.debugging.as_ref().filter(|_| is_traced) {
            debugging.last_lines().iter().for_each(|line| self.print_indented(line));
        }
        if let Some(note) = &run.findings.note {
            self.print_indented(&text::note(note));
        }
        if status == Status::Failed
            || run.is_timed_out
            || !run.findings.steps.is_empty()
            || status != Status::Passed && test.runs > 1
        {
            self.print_indented(&text::repeat(&run.repeat));
        }
    }
}
