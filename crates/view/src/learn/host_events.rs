//! The events with which a task reports to the host page.

use super::score::Score;
use raftglass_script::script::{Line, PlayerState, ScriptPlayer, Step};
use raftglass_text::panels::scripts as text;
use std::borrow::Cow;
use std::sync::Arc;

/// An event for the host page.
#[derive(Debug)]
pub enum HostEvent {
    Answer(Answer),
    Result(ResultEvent),
    Expectation(ExpectationEvent),
    /// A line other than `expect` has failed. Its number starts at 1.
    Error {
        line: usize,
        message: String,
    },
}

/// The payload of the host page's `answer` event.
#[derive(Clone, PartialEq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Answer {
    pub kind: &'static str,
    /// The question's line in the script, starting at 1.
    pub line: usize,
    pub question: String,
    pub answer: String,
    /// The number of the chosen answer, starting at 1.
    pub choice: usize,
    pub correct: bool,
}

/// Payload of the `result` event for the host page: the score in a lesson, a challenge or exam questions.
#[derive(Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ResultEvent {
    /// The kind of activity: `lesson`, `challenge` or `practice`.
    pub kind: &'static str,
    /// Name of the built-in lesson or challenge, or the question filter; `null` for an external one or for
    /// unfiltered questions.
    pub name: Option<Cow<'static, str>>,
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub marks: Score,
}

/// Sends the outcome of each `expect` line of a script to the host page, exactly once.
#[derive(Default)]
pub struct ExpectationReporter {
    /// Lines of the script that was last reported on.
    lines: Option<Arc<[Line]>>,
    /// Number of met expectations that have been sent.
    met: usize,
    /// Whether the script's failure has been sent.
    failed: bool,
}

#[derive(Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ExpectationEvent {
    /// Line number (1-based).
    pub line: usize,
    /// The condition, in script syntax.
    pub expected: String,
    pub met: bool,
    /// Description of the actual state, if the expectation failed.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub text: Option<String>,
}

impl ExpectationReporter {
    /// Sends the outcomes that are new since the last call, and starts over if the script has changed.
    pub fn report(&mut self, player: &ScriptPlayer, emit: &mut dyn FnMut(HostEvent)) {
        let lines = player.lines();
        if !self.lines.as_ref().is_some_and(|known| Arc::ptr_eq(known, lines)) {
            *self = ExpectationReporter { lines: Some(lines.clone()), met: 0, failed: false };
        }
        let (met, _) = player.expectations();
        for (line, expected) in expectations(lines).take(met).skip(self.met) {
            emit(HostEvent::Expectation(ExpectationEvent {
                line: line + 1,
                expected,
                met: true,
                text: None,
            }));
        }
        self.met = met;
        if let PlayerState::Failed(failure) = player.state()
            && !std::mem::replace(&mut self.failed, true)
        {
            let text = text::failure(failure);
            match expectations(lines).find(|(line, _)| line + 1 == failure.line) {
                Some((line, expected)) => {
                    let event = ExpectationEvent { line: line + 1, expected, met: false, text: Some(text) };
                    emit(HostEvent::Expectation(event));
                }
                None => emit(HostEvent::Error { line: failure.line, message: text }),
            }
        }
    }
}

/// Returns the 0-based index and the condition of each `expect` line.
fn expectations(lines: &[Line]) -> impl Iterator<Item = (usize, String)> {
    lines.iter().enumerate().filter_map(|(number, line)| match line {
        Line::Step { step: Step::Expect(condition), .. } => Some((number, condition.to_string())),
        _ => None,
    })
}
