//! Prints the results of the lab's tests as text.

use super::results::{Results, RunResult, TRACE_FILE, TestResult};
use super::selection;
use crate::cli::error_formatting::escape_control;
use crate::cli::host::Host;
use crate::cli::verdict::print_verdict;
use raftglass_text::lab::{self as text, Status};
use raftglass_text::seconds;
use std::collections::BTreeSet;

/// Prints each test, and a summary.
pub(super) fn print(results: &Results, host: &mut dyn Host) {
    let mut printer = Printer { host, printed: BTreeSet::new() };
    for test in &results.tests {
        let name = match test.part {
            Some(part) => format!("{} {}", selection::label(part), test.name),
            None => test.name.to_owned(),
        };
        match &test.reported {
            None => print_verdict(None, "failed", &format!("{name}: {}", text::NEEDS_DISK), printer.host),
            Some(run) => {
                let verdict = if run.findings.status == Status::Failed { "failed" } else { "ok" };
                print_verdict(None, verdict, &headline(&name, test, run), printer.host);
                printer.print_run(test, run, results.is_traced(run));
                if let Some(files) = results.files.as_ref().filter(|_| results.is_traced(run)) {
                    printer.print_indented(files);
                }
            }
        }
    }
    let count = |has: fn(&TestResult) -> bool| results.passed().filter(|test| has(test)).count();
    printer.print(&text::summary(
        (results.passed().count(), results.total()),
        count(|test| test.warned > 0),
        count(|test| test.unjudged > 0),
        results.skipped.len(),
    ));
    if !results.skipped.is_empty() {
        printer.print(&text::left_out(results.skipped.len()));
    }
}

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

struct Printer<'a> {
    host: &'a mut dyn Host,
    /// The explanations printed so far. A broken program usually fails every test in the same way, so each is
    /// printed only once.
    printed: BTreeSet<String>,
}

impl Printer<'_> {
    fn print(&mut self, line: &str) {
        self.host.print(&escape_control(line));
    }

    fn print_indented(&mut self, line: &str) {
        self.print(&format!("  {line}"));
    }

    fn is_new(&mut self, explanation: &str) -> bool {
        self.printed.insert(explanation.to_owned())
    }

    /// Prints the lines below the headline of a test.
    fn print_run(&mut self, test: &TestResult, run: &RunResult, is_traced: bool) {
        let status = run.findings.status;
        let location = |line: usize| if is_traced { format!("{TRACE_FILE}:{line}: ") } else { String::new() };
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
        if let Some(reason) = &run.findings.not_judged {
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
            || !run.findings.steps.is_empty()
            || status != Status::Passed && test.runs > 1
        {
            self.print_indented(&text::repeat(&run.repeat));
        } else if status == Status::Passed && is_traced {
            self.print_indented(&text::questions_about(TRACE_FILE));
        }
    }
}
