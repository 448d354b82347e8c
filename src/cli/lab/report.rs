//! What is said of the tests: what each has seen, the first step that breaks Figure 2, and the command that repeats the run.

use super::Order;
pub(super) use super::runs::judged;
use super::runs::{self, Failed, JudgedTrace, Runs};
use crate::cli::host::Host;
use crate::cli::messages::plain;
use crate::cli::outcome::Outcome;
use raftglass_lab::{ALL, Failure, NoAnswer, ProgramFailure, ProgramFault, Test};
use raftglass_text::cli::{NO_PAGE, not_written};
use raftglass_text::{Sentence, lab as words, seconds, traces};
use raftglass_trace::{Judgement, quoted};
use std::collections::BTreeSet;

/// The trace of the first test that fails, or of the only run.
pub(super) const TRACE: &str = "lab.trace";
/// No more of a line is shown that the program was given, or has answered.
const LONGEST: usize = 500;

/// Runs the tests, and says what has come of them.
pub(super) fn run(order: &Order, host: &mut dyn Host) -> Outcome {
    let has_disk = match runs::greet(&order.program) {
        Ok(has_disk) => has_disk,
        Err(failure) => {
            host.complain(&plain(&words::failure(&failure)));
            details(&failure).iter().for_each(|line| host.complain(line));
            return Outcome::Mistaken;
        }
    };
    let is_possible = |place: &usize| has_disk || ALL.get(*place).is_some_and(|test| !test.restarts);
    let (tests, left_out): (Vec<usize>, Vec<usize>) =
        order.tests.iter().partition(|place| is_possible(place));
    let all = order.seeds.1.saturating_mul(tests.len() as u64);
    let results = runs::run(order, &tests, |done, failed| host.progress(&words::progress(done, all, failed)));
    host.progress("");
    let told: Vec<(&Test, &Runs)> = tests.iter().filter_map(|place| ALL.get(*place)).zip(&results).collect();
    // Only one run has a trace: the others are repeated when it is their turn.
    let traced = results.iter().find_map(|runs| runs.failure.as_deref());
    let trace = traced.map(|failed| &failed.text).or_else(|| results.first()?.passed.as_ref());
    if let Some(Err(why)) = trace.map(|text| host.write(TRACE, text.as_bytes())) {
        host.complain(&not_written(TRACE, &why));
    }
    let is_traced = |failed: &Failed| traced.is_some_and(|traced| std::ptr::eq(traced, failed));
    if order.json {
        let tests = told.iter().map(|(test, runs)| as_json(order, test, runs, is_traced));
        let tests = tests.collect::<Vec<_>>().join(",");
        let left_out = left_out.iter().filter_map(|place| ALL.get(*place)).map(|test| quoted(test.name));
        host.say(&format!(
            "{{\"tests\":[{tests}],\"leftOut\":[{}]}}",
            left_out.collect::<Vec<_>>().join(",")
        ));
    } else {
        // Most programs that fail in one test do so in all.
        let mut shown = BTreeSet::new();
        told.iter().for_each(|(test, runs)| tell(order, test, runs, is_traced, &mut shown, host));
        let passed = results.iter().filter(|runs| runs.failed == 0).count();
        host.say(&words::passed(passed, results.len()));
        if !left_out.is_empty() {
            host.say(&words::left_out(left_out.len()));
        }
    }
    let Some(trace) = trace.filter(|_| order.open) else {
        return if traced.is_some() { Outcome::Failed } else { Outcome::Passed };
    };
    host.show(TRACE, trace.clone().into_bytes(), false).unwrap_or_else(|| {
        host.complain(&NO_PAGE);
        Outcome::Mistaken
    })
}

fn tell(
    order: &Order,
    test: &Test,
    runs: &Runs,
    is_traced: impl Fn(&Failed) -> bool,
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
        if runs.passed.is_some() {
            host.say(&format!("  {}", words::questions_about(TRACE)));
        }
        return;
    };
    let Err(failure) = &failed.report.verdict else { return };
    let often = if runs.done > 1 {
        format!("{}, ", words::failed_runs(runs.failed, runs.done))
    } else {
        String::new()
    };
    let time =
        if let Failure::Program(failure) = failure { failure.time } else { failed.report.figures.time };
    let when = words::seed_and_time(failed.seed, &seconds(time.0));
    host.say(&plain(&format!("failed: {name}: {often}{when}: {}", words::failure(failure))));
    let printed =
        if let Failure::Program(failure) = failure { failure.printed.clone() } else { String::new() };
    if printed.is_empty() || shown.insert(printed) {
        details(failure).iter().for_each(|line| host.say(line));
    }
    let place = |line: usize| if is_traced(failed) { format!("{TRACE}:{line}: ") } else { String::new() };
    // A program that has ended needs no other reason.
    let is_judged = |(_, judgement): &(_, Judgement)| judgement.first.is_some();
    let needs_reason =
        !matches!(failure, Failure::Program(_)) || failed.judged.as_ref().is_some_and(is_judged);
    for line in steps(failed.judged.as_ref(), place).into_iter().filter(|_| needs_reason) {
        host.say(&plain(&format!("  {line}")));
    }
    host.say(&plain(&format!("  {}", words::repeat(&command(order, test, failed.seed)))));
}

/// What the judge says of a run: the steps that break Figure 2, or why there is none.
pub(super) fn steps(judged: Option<&JudgedTrace>, place: impl Fn(usize) -> String) -> Vec<String> {
    let Some((trace, judgement)) = judged else { return vec![words::NO_MESSAGES.to_string()] };
    let Some(test) = trace.tests.first() else { return Vec::new() };
    let told = judgement.faults().enumerate().map(|(place_in_list, (event, fault))| {
        let Sentence { sentence, section } = traces::fault(trace, fault);
        let line = test.events.get(event).map_or(0, |event| event.line);
        let step = format!("{}{sentence} ({section})", place(line));
        if place_in_list == 0 { words::wrong_step(&step) } else { words::next_wrong_step(&step) }
    });
    let told: Vec<String> = told.collect();
    if !told.is_empty() {
        return told;
    }
    vec![traces::not_judged(trace, test, judgement).unwrap_or_else(|| words::NOTHING_WRONG.to_string())]
}

/// What a program was given, what it has answered, and what it has printed besides.
fn details(failure: &Failure) -> Vec<String> {
    let Failure::Program(failure) = failure else { return Vec::new() };
    let ProgramFailure { time, given, fault, printed, .. } = &**failure;
    let answer = match fault {
        ProgramFault::Mistake(answer, _)
        | ProgramFault::Silence(NoAnswer::HalfALine(answer, _) | NoAnswer::Unasked(answer)) => {
            Some(words::answer(&cut(answer)))
        }
        ProgramFault::Silence(_) => None,
    };
    let given = (!matches!(fault, ProgramFault::Silence(NoAnswer::NotStarted(_))))
        .then(|| words::given(&seconds(time.0), &cut(given)));
    let lines = given.into_iter().chain(answer);
    let mut lines: Vec<String> = lines.map(|line| format!("  {}", plain(&line))).collect();
    lines.extend(last_lines(printed));
    lines
}

/// The last lines that a program has printed on standard error, if any.
pub(super) fn last_lines(printed: &str) -> Vec<String> {
    let (mut calls, mut is_in_goroutine, mut last) = (0, false, Vec::new());
    for line in printed.lines().filter(|line| !line.trim().is_empty()) {
        // Many languages name the error first, and then all calls that have led to it.
        let is_call = ["at ", "from "].iter().any(|begin| line.trim_start().starts_with(begin));
        // In Go the calls are all lines after this one.
        is_in_goroutine |= line.starts_with("goroutine ") && line.ends_with("]:");
        calls = if is_call || is_in_goroutine { calls + 1 } else { 0 };
        if calls <= 2 + usize::from(is_in_goroutine) {
            last.push(line);
        }
    }
    last.drain(..last.len().saturating_sub(8));
    let told = last.iter().map(|line| format!("    {}", plain(&cut(&line.replace('\t', "    ")))));
    let head = (!last.is_empty()).then(|| format!("  {}", words::PRINTED));
    head.into_iter().chain(told).collect()
}

fn cut(line: &str) -> String {
    if line.chars().count() <= LONGEST {
        line.to_owned()
    } else {
        line.chars().take(LONGEST).chain(['…']).collect()
    }
}

/// The command that repeats a run.
fn command(order: &Order, test: &Test, seed: u64) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "-_./=:,+@%".contains(letter);
    let word = |word: &String| match word.chars().all(is_plain) && !word.is_empty() {
        true => word.clone(),
        false => format!("'{}'", word.replace('\'', r"'\''")),
    };
    let program = order.program.iter().map(word).collect::<Vec<_>>().join(" ");
    format!("raftglass lab {} --seed {seed} -- {program}", test.name)
}

fn as_json(order: &Order, test: &Test, runs: &Runs, is_traced: impl Fn(&Failed) -> bool) -> String {
    let (part, name) = (quoted(test.part.label()), quoted(test.name));
    let counts = format!("\"part\":{part},\"name\":{name},\"runs\":{},\"failed\":{}", runs.done, runs.failed);
    let Some((failed, Err(failure))) = runs.failure.as_ref().map(|failed| (failed, &failed.report.verdict))
    else {
        return format!("{{{counts}}}");
    };
    let (seed, time) = (failed.seed, failed.report.figures.time.0);
    let why = quoted(&words::failure(failure));
    let first = failed.judged.as_ref().and_then(|(trace, judgement)| {
        let (event, fault) = judgement.fault()?;
        let Sentence { sentence, section } = traces::fault(trace, fault);
        let line = trace.tests.first()?.events.get(event)?.line;
        Some(format!("{{\"line\":{line},\"section\":{},\"text\":{}}}", quoted(section), quoted(&sentence)))
    });
    let (first, repeat) = (first.unwrap_or("null".to_owned()), quoted(&command(order, test, seed)));
    let trace = if is_traced(failed) { quoted(TRACE) } else { "null".to_owned() };
    format!(
        "{{{counts},\"seed\":{seed},\"time\":{time},\"failure\":{why},\"first\":{first},\"trace\":{trace},\"repeat\":{repeat}}}"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_error_is_shown_before_the_calls_that_have_led_to_it() {
        let calls: String = (0..20).map(|line| format!("\tat run (raft.js:{line})\n")).collect();
        let lines = last_lines(&format!("ReferenceError: term is not defined\n{calls}\nNode.js v20\n"));
        let expected = [
            "    ReferenceError: term is not defined",
            "        at run (raft.js:0)",
            "        at run (raft.js:1)",
            "    Node.js v20",
        ];
        assert_eq!(lines.get(1..), Some(&expected.map(str::to_owned)[..]));
        let calls = "main.run()\n\traft.go:7 +0x1d\n".repeat(10);
        let lines = last_lines(&format!("panic: index out of range\n\ngoroutine 1 [running]:\n{calls}"));
        assert_eq!((lines[1].trim(), lines[4].trim()), ("panic: index out of range", "raft.go:7 +0x1d"));
    }
}
