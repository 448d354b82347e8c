//! The findings of one run of the lab as sentences, for both the CLI and the page.

use super::departures::departure;
use super::{
    COMMANDS_ENCODED, JUDGED_BY_ANSWERS, NO_MESSAGES, PROGRESS_NOT_CHECKED, STRICT_NOT_JUDGED,
    STRICT_WARNING, UNSAFE_SCHEDULE, UNSAFE_STEP, describe_hint, failure, schedules_not_judged, stalls,
    story_ending, story_heading,
};
use crate::{Sentence, traces};
use raftglass_lab::schedules::Run;
use raftglass_lab::{Assessment, Failure, Gap, Hint, JudgedRun, Policy, Review};

pub use raftglass_lab::Status;

/// Maximum number of steps in a story. Of a longer run, only the last ones are shown.
const MAX_STORY_STEPS: usize = 50;

/// The findings of one run, as translated text.
#[derive(Default)]
pub struct Findings {
    pub status: Status,
    /// The reason why the run failed.
    pub failure: Option<String>,
    /// The steps that violate Figure 2, in the order of the trace. They are warnings unless the run failed.
    pub steps: Vec<FaultyStep>,
    /// Line number and description of the probable cause of the main wrong step.
    pub cause: Option<(usize, String)>,
    /// The reason why the run could not be checked against Figure 2.
    pub not_judged: Option<String>,
    /// Observations that may explain a failure or a warning.
    pub hints: Vec<String>,
    /// A remark that never fails the run.
    pub note: Option<String>,
    /// The steps that lead to the wrong one: a heading, and one numbered line for each.
    pub story: Vec<String>,
}

/// A step of a run that violates Figure 2.
pub struct FaultyStep {
    /// Line of the step in the trace, from 1.
    pub line: usize,
    /// Section of the paper, such as `§5.2`. `None` if the step violates no rule, but ends the program.
    pub section: Option<&'static str>,
    pub text: String,
    /// Whether this is the step to fix first.
    pub is_main: bool,
    /// Whether the step may be harmless, so that it remains a warning in a failed run.
    pub is_lead: bool,
}

impl FaultyStep {
    /// Returns the description, followed by the section in parentheses.
    pub fn with_section(&self) -> String {
        self.section.map_or_else(|| self.text.clone(), |section| format!("{} ({section})", self.text))
    }
}

impl Findings {
    /// Describes the `assessment` of a run of one of MIT's scenarios.
    pub fn of_scenario(run: &JudgedRun, assessment: &Assessment<'_>, policy: Policy) -> Findings {
        let mut findings = Findings::new(assessment, policy, &UNSAFE_STEP);
        findings.note = findings.note.or_else(|| run.report.warning.as_ref().map(failure));
        for hint in &run.hints {
            match (hint, findings.steps.iter_mut().find(|step| step.is_main)) {
                // The trace suggests a timer that is reset too often, but the answers show that there is none.
                (Hint::RefusedWithoutTimer(..), Some(step)) => step.text = describe_hint(hint),
                _ => findings.hints.push(describe_hint(hint)),
            }
        }
        findings
    }

    /// Describes the `assessment` of the `safety` part, which reports `run`.
    pub fn of_schedule(run: &Run, assessment: &Assessment<'_>, policy: Policy) -> Findings {
        let mut findings = Findings::new(assessment, policy, &UNSAFE_SCHEDULE);
        if let Some(Failure::Stall(stall)) = assessment.failure {
            findings.hints.extend(stall.waits.iter().filter_map(stalls::wait));
        }
        if let Some(error) = assessment.failure.filter(|_| !assessment.has_unsafe_step()) {
            let section = match error {
                Failure::TermDecreased(..) => Some("§5.1"),
                Failure::TwoLeaders(..) => Some("§5.2"),
                Failure::OtherCommand { .. } => Some("§5.4.3"),
                _ => None,
            };
            // No message explains the failure, so the end of the run is its wrong step.
            if section.is_some() || findings.status == Status::Warning {
                let line = run.trace.lines().count();
                findings.steps =
                    vec![FaultyStep { line, section, text: failure(error), is_main: true, is_lead: false }];
            }
        }
        if run.has_failed() {
            findings.story = story_ending(run, MAX_STORY_STEPS);
            findings.story.insert(0, story_heading(run));
        }
        findings
    }

    /// Returns the report line for `steps[position]`, which is described as `text`.
    pub fn step_line(&self, position: usize, text: &str) -> String {
        let mut is_wrong = self.steps.iter().take(position + 1).map(|step| !step.is_lead);
        if self.status != Status::Failed || is_wrong.next_back() == Some(false) {
            super::warning(text)
        } else if is_wrong.any(|is_wrong| is_wrong) {
            super::next_wrong_step(text)
        } else {
            super::wrong_step(text)
        }
    }

    /// Adds a remark to `note`.
    pub fn add_note(&mut self, note: Option<String>) {
        self.note =
            self.note.take().into_iter().chain(note).reduce(|first, second| format!("{first}; {second}"));
    }

    /// Returns the main wrong step, if any.
    pub fn main_step(&self) -> Option<&FaultyStep> {
        self.steps.iter().find(|step| step.is_main)
    }

    /// Describes what scenarios and schedules have in common. `unsafe_step` is the failure for such a step.
    fn new(assessment: &Assessment<'_>, policy: Policy, unsafe_step: &str) -> Findings {
        let (status, review) = (assessment.status(policy), assessment.review);
        let reason = || match assessment.failure {
            Some(error) => failure(error),
            None if assessment.has_unsafe_step() => unsafe_step.to_owned(),
            None if assessment.gap.is_some() => STRICT_NOT_JUDGED.to_string(),
            None => STRICT_WARNING.to_string(),
        };
        let mut findings = Findings {
            status,
            failure: (status == Status::Failed).then(reason),
            not_judged: assessment.gap.and_then(|gap| describe_gap(gap, review)),
            note: describe_gap(Gap::Messages, review.filter(|review| review.is_only_truncated())),
            ..Findings::default()
        };
        if assessment.is_gap_covered && status != Status::Failed && findings.not_judged.take().is_some() {
            findings.note = Some(JUDGED_BY_ANSWERS.to_string());
        }
        let Some(review) = review else { return findings };
        let first = assessment.steps.iter().find(|(step, _)| review.judgement.first == Some(step.event));
        let main = first.or(assessment.steps.last()).map(|(step, _)| step.event);
        for (step, severity) in &assessment.steps {
            let Sentence { sentence: text, section } = departure(&review.trace, step.fault, *severity);
            let (is_main, is_lead) = (main == Some(step.event), severity.is_lead());
            findings.steps.push(FaultyStep {
                line: step.line,
                section: Some(section),
                text,
                is_main,
                is_lead,
            });
        }
        if let Some(test) = review.test().filter(|_| first.is_some_and(|(_, severity)| !severity.is_lead())) {
            findings.cause = traces::cause(&review.trace, test, &review.judgement);
        }
        findings
    }
}

fn describe_gap(gap: Gap, review: Option<&Review>) -> Option<String> {
    Some(match gap {
        Gap::NoMessages => NO_MESSAGES.to_string(),
        Gap::Messages => traces::not_judged(&review?.trace, review?.test()?, &review?.judgement)?,
        Gap::Schedules(schedules) => schedules_not_judged(schedules),
        Gap::EncodedCommands => COMMANDS_ENCODED.to_string(),
        Gap::Progress => PROGRESS_NOT_CHECKED.to_string(),
    })
}

// Names from earlier releases.
#[doc(hidden)]
pub type PassedSchedules = raftglass_lab::schedules::Search<()>;
