//! Runs the lab's tests and reports each failure, with the first step that violates Figure 2 and a command to
//! reproduce it.

use super::TestArgs;
pub(super) use super::runs::judge_trace;
use super::runs::{self, FailedRun, JudgedTrace, TestResults};
use crate::cli::error_formatting::escape_control;
use crate::cli::host::Host;
use crate::cli::outcome::Outcome;
use raftglass_lab::{ALL, Failure, NoAnswer, ProgramFailure, ProgramFault, Test};
use raftglass_text::cli::{NO_PAGE, not_written};
use raftglass_text::{Sentence, lab as words, seconds, traces};
use raftglass_trace::{Judgement, quoted};
use std::collections::BTreeSet;

/// Name of the file to which `raftglass lab` writes the trace of the first failed test, or of the only run.
pub(super) const TRACE_FILE: &str = "lab.trace";
/// Maximum number of characters shown of a line sent to or received from the program.
const MAX_LINE_CHARS: usize = 500;

/// Runs the selected tests and prints the results.
pub(super) fn run(args: &TestArgs, host: &mut dyn Host) -> Outcome {
    let has_disk = match runs::handshake(&args.program) {
        Ok(has_disk) => has_disk,
        Err(failure) => {
            host.complain(&escape_control(&words::failure(&failure)));
            program_failure_details(&failure).iter().for_each(|line| host.complain(line));
            return Outcome::Mistaken;
        }
    };
    let is_possible = |index: &usize| has_disk || ALL.get(*index).is_some_and(|test| !test.restarts);
    let (tests, skipped): (Vec<usize>, Vec<usize>) = args.tests.iter().partition(|index| is_possible(index));
    let total = args.seeds.1.saturating_mul(tests.len() as u64);
    let results =
        runs::run(args, &tests, |done, failed| host.progress(&words::progress(done, total, failed)));
    host.progress("");
    let reports: Vec<(&Test, &TestResults)> =
        tests.iter().filter_map(|index| ALL.get(*index)).zip(&results).collect();
    // Only one trace is written. Other failures can be reproduced with their seed.
    let traced = results.iter().find_map(|runs| runs.failure.as_deref());
    let trace = traced.map(|failed| &failed.text).or_else(|| results.first()?.passed_trace.as_ref());
    if let Some(Err(message)) = trace.map(|text| host.write(TRACE_FILE, text.as_bytes())) {
        host.complain(&not_written(TRACE_FILE, &message));
    }
    let is_traced = |failed: &FailedRun| traced.is_some_and(|traced| std::ptr::eq(traced, failed));
    if args.json {
        let tests = reports.iter().map(|(test, runs)| as_json(args, test, runs, is_traced));
        let tests = tests.collect::<Vec<_>>().join(",");
        let skipped = skipped.iter().filter_map(|index| ALL.get(*index)).map(|test| quoted(test.name));
        host.say(&format!("{{\"tests\":[{tests}],\"leftOut\":[{}]}}", skipped.collect::<Vec<_>>().join(",")));
    } else {
        // A broken program usually fails every test in the same way, so print each error output only once.
        let mut shown = BTreeSet::new();
        reports.iter().for_each(|(test, runs)| report_test(args, test, runs, is_traced, &mut shown, host));
        let passed = results.iter().filter(|runs| runs.failed == 0).count();
        host.say(&words::passed(passed, results.len()));
        if !skipped.is_empty() {
            host.say(&words::left_out(skipped.len()));
        }
    }
    let Some(trace) = trace.filter(|_| args.open) else {
        return if traced.is_some() { Outcome::Failed } else { Outcome::Passed };
    };
    host.show(TRACE_FILE, trace.clone().into_bytes(), false).unwrap_or_else(|| {
        host.complain(&NO_PAGE);
        Outcome::Mistaken
    })
}

fn report_test(
    args: &TestArgs,
    test: &Test,
    runs: &TestResults,
    is_traced: impl Fn(&FailedRun) -> bool,
    shown: &mut BTreeSet<String>,
    host: &mut dyn Host,
) {
    let name = format!("{} {}", test.part.label(), test.name);
    let Some(failed) = &runs.failure else {
        let Some((_, report)) = &runs.first else { return };
        let took = if runs.done > 1 {
            words::runs(runs.done)
        } else {
            words::took(report.figures.time, report.figures.sent)
        };
        host.say(&format!("ok: {name}: {took}"));
        if let Some(warning) = &report.warning {
            host.say(&format!("  {}", words::note(&words::failure(warning))));
        }
        if runs.passed_trace.is_some() {
            host.say(&format!("  {}", words::questions_about(TRACE_FILE)));
        }
        return;
    };
    let Err(failure) = &failed.report.verdict else { return };
    let failure_rate = if runs.done > 1 {
        format!("{}, ", words::failed_runs(runs.failed, runs.done))
    } else {
        String::new()
    };
    let time =
        if let Failure::Program(failure) = failure { failure.time } else { failed.report.figures.time };
    let when = words::seed_and_time(failed.seed, &seconds(time.0));
    host.say(&escape_control(&format!("failed: {name}: {failure_rate}{when}: {}", words::failure(failure))));
    let stderr =
        if let Failure::Program(failure) = failure { failure.printed.clone() } else { String::new() };
    if stderr.is_empty() || shown.insert(stderr) {
        program_failure_details(failure).iter().for_each(|line| host.say(line));
    }
    let location =
        |line: usize| if is_traced(failed) { format!("{TRACE_FILE}:{line}: ") } else { String::new() };
    // If the program itself failed, add the trace's verdict only if it found an error.
    let is_judged = |(_, judgement): &(_, Judgement)| judgement.first.is_some();
    let needs_reason =
        !matches!(failure, Failure::Program(_)) || failed.judged.as_ref().is_some_and(is_judged);
    for line in describe_faults(failed.judged.as_ref(), location).into_iter().filter(|_| needs_reason) {
        host.say(&escape_control(&format!("  {line}")));
    }
    host.say(&escape_control(&format!("  {}", words::repeat(&repeat_command(args, test, failed.seed)))));
}

/// Describes the steps of a trace that violate Figure 2, or explains why none was found. `location` formats a
/// line number as a prefix.
pub(super) fn describe_faults(
    judged: Option<&JudgedTrace>,
    location: impl Fn(usize) -> String,
) -> Vec<String> {
    let Some((trace, judgement)) = judged else { return vec![words::NO_MESSAGES.to_string()] };
    let Some(test) = trace.tests.first() else { return Vec::new() };
    let descriptions = judgement.faults().enumerate().map(|(position, (event, fault))| {
        let Sentence { sentence, section } = traces::fault(trace, fault);
        let line = test.events.get(event).map_or(0, |event| event.line);
        let step = format!("{}{sentence} ({section})", location(line));
        if position == 0 { words::wrong_step(&step) } else { words::next_wrong_step(&step) }
    });
    let descriptions: Vec<String> = descriptions.collect();
    if !descriptions.is_empty() {
        return descriptions;
    }
    vec![traces::not_judged(trace, test, judgement).unwrap_or_else(|| words::NOTHING_WRONG.to_string())]
}

/// Describes a failure of the program: its last input, its response and its standard error.
fn program_failure_details(failure: &Failure) -> Vec<String> {
    let Failure::Program(failure) = failure else { return Vec::new() };
    let ProgramFailure { time, given, fault, printed: stderr, .. } = &**failure;
    let answer = match fault {
        ProgramFault::Mistake(answer, _)
        | ProgramFault::Silence(NoAnswer::HalfALine(answer, _) | NoAnswer::Unasked(answer)) => {
            Some(words::answer(&truncate(answer)))
        }
        ProgramFault::Silence(_) => None,
    };
    let given = (!matches!(fault, ProgramFault::Silence(NoAnswer::NotStarted(_))))
        .then(|| words::given(&seconds(time.0), &truncate(given)));
    let lines = given.into_iter().chain(answer);
    let mut lines: Vec<String> = lines.map(|line| format!("  {}", escape_control(&line))).collect();
    lines.extend(stderr_excerpt(stderr));
    lines
}

/// Formats the last lines of a program's standard error, with stack traces shortened.
pub(super) fn stderr_excerpt(stderr: &str) -> Vec<String> {
    let (mut frames, mut is_in_goroutine, mut last) = (0, false, Vec::new());
    for line in stderr.lines().filter(|line| !line.trim().is_empty()) {
        // Many languages print the error first and the stack trace after it, so keep only the top frames.
        let is_frame = ["at ", "from "].iter().any(|prefix| line.trim_start().starts_with(prefix));
        // In Go, all lines after this header are stack frames.
        is_in_goroutine |= line.starts_with("goroutine ") && line.ends_with("]:");
        frames = if is_frame || is_in_goroutine { frames + 1 } else { 0 };
        if frames <= 2 + usize::from(is_in_goroutine) {
            last.push(line);
        }
    }
    last.drain(..last.len().saturating_sub(8));
    let lines =
        last.iter().map(|line| format!("    {}", escape_control(&truncate(&line.replace('\t', "    ")))));
    let heading = (!last.is_empty()).then(|| format!("  {}", words::PRINTED));
    heading.into_iter().chain(lines).collect()
}

fn truncate(line: &str) -> String {
    if line.chars().count() <= MAX_LINE_CHARS {
        line.to_owned()
    } else {
        line.chars().take(MAX_LINE_CHARS).chain(['…']).collect()
    }
}

/// Returns the shell command that reproduces a run.
fn repeat_command(args: &TestArgs, test: &Test, seed: u64) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "-_./=:,+@%".contains(letter);
    let word = |word: &String| match word.chars().all(is_plain) && !word.is_empty() {
        true => word.clone(),
        false => format!("'{}'", word.replace('\'', r"'\''")),
    };
    let program = args.program.iter().map(word).collect::<Vec<_>>().join(" ");
    format!("raftglass lab {} --seed {seed} -- {program}", test.name)
}

fn as_json(
    args: &TestArgs,
    test: &Test,
    runs: &TestResults,
    is_traced: impl Fn(&FailedRun) -> bool,
) -> String {
    let (part, name) = (quoted(test.part.label()), quoted(test.name));
    let counts = format!("\"part\":{part},\"name\":{name},\"runs\":{},\"failed\":{}", runs.done, runs.failed);
    let Some((failed, Err(failure))) = runs.failure.as_ref().map(|failed| (failed, &failed.report.verdict))
    else {
        return format!("{{{counts}}}");
    };
    let (seed, time) = (failed.seed, failed.report.figures.time.0);
    let message = quoted(&words::failure(failure));
    let first = failed.judged.as_ref().and_then(|(trace, judgement)| {
        let (event, fault) = judgement.fault()?;
        let Sentence { sentence, section } = traces::fault(trace, fault);
        let line = trace.tests.first()?.events.get(event)?.line;
        Some(format!("{{\"line\":{line},\"section\":{},\"text\":{}}}", quoted(section), quoted(&sentence)))
    });
    let (first, repeat) = (first.unwrap_or("null".to_owned()), quoted(&repeat_command(args, test, seed)));
    let trace = if is_traced(failed) { quoted(TRACE_FILE) } else { "null".to_owned() };
    format!(
        "{{{counts},\"seed\":{seed},\"time\":{time},\"failure\":{message},\"first\":{first},\"trace\":{trace},\"repeat\":{repeat}}}"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stderr_excerpt_keeps_error_and_shortens_stack_trace() {
        let frames: String = (0..20).map(|line| format!("\tat run (raft.js:{line})\n")).collect();
        let lines = stderr_excerpt(&format!("ReferenceError: term is not defined\n{frames}\nNode.js v20\n"));
        let expected = [
            "    ReferenceError: term is not defined",
            "        at run (raft.js:0)",
            "        at run (raft.js:1)",
            "    Node.js v20",
        ];
        assert_eq!(lines.get(1..), Some(&expected.map(str::to_owned)[..]));
        let frames = "main.run()\n\traft.go:7 +0x1d\n".repeat(10);
        let lines = stderr_excerpt(&format!("panic: index out of range\n\ngoroutine 1 [running]:\n{frames}"));
        assert_eq!((lines[1].trim(), lines[4].trim()), ("panic: index out of range", "raft.go:7 +0x1d"));
    }
}
