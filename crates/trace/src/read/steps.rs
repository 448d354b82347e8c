//! Reads the lab's `step` lines, which record the events that servers were given and their answers, and its `report`.
//!
//! Both are only for display. They are kept apart from all other state of the reader, so that they cannot
//! change a verdict.

use crate::file_formats::json::Json;
use crate::model::{LabReport, Step, Test};
use raftglass_raft::{ServerId, Term};

/// The lines about steps in one run, in line order.
#[derive(Default)]
pub(crate) struct StepLines {
    lines: Vec<StepLine>,
    /// The reports, each with its line number.
    reports: Vec<(usize, LabReport)>,
    /// Number of `step` lines, including unreadable ones.
    pub(crate) count: usize,
}

enum StepLine {
    Step(Step),
    /// A `steps-end` line or an unreadable step: its line number, and its time in microseconds if it has one.
    End(usize, Option<u64>),
}

impl StepLines {
    /// Adds `object` if it is a line about steps, and returns whether it is. `place` returns its time in
    /// microseconds and its server.
    pub(crate) fn add(
        &mut self,
        object: &Json<'_>,
        line: usize,
        place: impl FnOnce() -> (Option<u64>, Option<ServerId>),
    ) -> bool {
        let Some(event @ ("step" | "steps-end")) = object.get("event").and_then(Json::as_str) else {
            return false;
        };
        let (time, server) = place();
        let step = time.zip(server).filter(|_| event == "step");
        let step = step.and_then(|(time, server)| parse_step(object, line, time, server));
        self.lines.push(step.map_or(StepLine::End(line, time), StepLine::Step));
        self.count += usize::from(event == "step");
        true
    }

    /// Keeps the `report` of the `end` event `object`, if it has one.
    pub(crate) fn add_report(&mut self, object: &Json<'_>, line: usize) {
        self.reports.extend(object.get("report").map(|report| (line, parse_report(report))));
    }

    /// Adds the torn line `text` if it is an incomplete step and nothing else, and returns whether it is.
    pub(crate) fn add_torn(&mut self, text: &str, line: usize) -> bool {
        let is_step = text.contains("\"event\":\"step") && text.matches("\"t\":").count() == 1;
        if is_step {
            self.lines.push(StepLine::End(line, None));
            self.count += 1;
        }
        is_step
    }

    /// Moves each step to the last test that begins before its line. The steps of a test end at the first one
    /// that is unreadable, out of order or of an unknown server, because later states would be guesses.
    pub(crate) fn distribute(self, tests: &mut [Test]) {
        for (line, report) in self.reports {
            let begun =
                tests.partition_point(|test| test.events.first().is_none_or(|first| first.line < line));
            if let Some(test) = begun.checked_sub(1).map(|index| &mut tests[index]) {
                test.report = Some(report);
            }
        }
        let mut lines = self.lines.into_iter().peekable();
        for index in 0..tests.len() {
            let next_test = tests.get(index + 1).and_then(|test| test.events.first());
            let next_test = next_test.map_or(usize::MAX, |event| event.line);
            let (test, mut members) = (&mut tests[index], None);
            while let Some(line) = lines.next_if(|line| line.number() < next_test) {
                let members = *members.get_or_insert_with(|| test.members());
                let last = test.steps.last().map_or(0, |step| step.time);
                match line {
                    _ if test.steps_end.is_some() => {}
                    StepLine::Step(step) if step.time >= last && members.contains(step.server) => {
                        test.steps.push(step);
                    }
                    StepLine::Step(_) => test.steps_end = Some(last),
                    StepLine::End(_, time) => test.steps_end = Some(last.max(time.unwrap_or(0))),
                }
            }
        }
    }
}

impl StepLine {
    fn number(&self) -> usize {
        match self {
            StepLine::Step(Step { line, .. }) | StepLine::End(line, _) => *line,
        }
    }
}

/// Returns `None` if a field has the wrong type.
fn parse_step(object: &Json<'_>, line: usize, time: u64, server: ServerId) -> Option<Step> {
    let text = |name| object.get(name).map_or(Some(""), Json::as_str).map(str::to_owned);
    let (given, answer, printed) = (text("given")?, text("answer")?, text("printed")?);
    let mut step = Step { line, time, server, given, answer, printed, term: None, leader: None, timer: None };
    for field in object.fields() {
        match (&*field.name, &field.value) {
            ("timer", Json::Null) => step.timer = Some(None),
            (_, Json::Null) => {}
            ("timer", value) => step.timer = Some(Some(value.as_u64()?)),
            ("term", value) => step.term = Some(Term(value.as_u64()?)),
            ("leader", value) => step.leader = Some(value.as_bool()?),
            _ => {}
        }
    }
    Some(step)
}

/// Omits the fields that have the wrong type.
fn parse_report(object: &Json<'_>) -> LabReport {
    let text = |value: &Json<'_>| value.as_str().map(str::to_owned);
    let items = |name| object.get(name).map(Json::items).unwrap_or_default().iter();
    let step = |pair: &Json<'_>| pair.items().first()?.as_u64().zip(pair.items().get(1)?.as_u64());
    LabReport {
        failure: object.get("failure").and_then(text),
        remarks: items("remarks").filter_map(text).collect(),
        story: items("story").filter_map(text).collect(),
        steps: items("steps").filter_map(step).collect(),
        first: object.get("first").and_then(Json::as_u64).and_then(|line| line.try_into().ok()),
        deciding: object.get("deciding").and_then(Json::as_u64),
        handler: object.get("handler").and_then(text),
        lesson: object.get("lesson").and_then(text),
    }
}
