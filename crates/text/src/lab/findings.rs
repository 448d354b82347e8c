//! The findings of one run of the lab as sentences, for both the CLI and the page.

use super::{
    COMMANDS_ENCODED, NO_LEADER_IN_SCHEDULES, NO_MESSAGES, STRICT_NOT_JUDGED, STRICT_WARNING,
    UNSAFE_SCHEDULE, UNSAFE_STEP, describe_hint, failure, schedules_not_judged, story_ending, story_heading,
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
        findings.steps.iter_mut().for_each(|step| step.is_main = true);
        if let Some(error) = assessment.failure.filter(|_| findings.steps.is_empty()) {
            let section = match error {
                Failure::TermDecreased(..) => Some("§5.1"),
                Failure::TwoLeaders(..) => Some("§5.2"),
                Failure::OtherCommand { .. } => Some("§5.4.3"),
                _ => None,
            };
            // No message explains the failure, so the end of the run is its wrong step.
            if section.is_some() || findings.status == Status::Warning {
                let line = run.trace.lines().count();
                findings.steps.push(FaultyStep { line, section, text: failure(error), is_main: true });
            }
        }
        if run.has_failed() {
            findings.story = story_ending(run, MAX_STORY_STEPS);
            findings.story.insert(0, story_heading(run));
        }
        findings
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
            None if assessment.has_unsafe_step => unsafe_step.to_owned(),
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
        let Some(review) = review else { return findings };
        for step in &assessment.steps {
            let Sentence { sentence: text, section } = traces::fault(&review.trace, step.fault);
            let is_main = review.judgement.first == Some(step.event);
            findings.steps.push(FaultyStep { line: step.line, section: Some(section), text, is_main });
        }
        if let Some(test) = review.test().filter(|_| findings.main_step().is_some()) {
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
        Gap::NoLeader => NO_LEADER_IN_SCHEDULES.to_string(),
    })
}

// Names from earlier releases.
#[doc(hidden)]
pub type PassedSchedules = raftglass_lab::schedules::Search<()>;
