//! The `expectation` event: each `expect` line of a script, and whether it was met.

use super::channel::{Channel, Failure};
use raftglass_script::script::{Line, PlayerState, ScriptPlayer, Step};
use raftglass_text::panels::scripts as text;
use serde::Serialize;
use std::sync::Arc;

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

#[derive(Serialize)]
struct ExpectationEvent {
    /// Line number (1-based).
    line: usize,
    /// The condition, in script syntax.
    expected: String,
    met: bool,
    /// Description of the actual state, if the expectation failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
}

impl ExpectationReporter {
    /// Sends the outcomes that are new since the last call, and starts over if the script has changed.
    pub fn report(&mut self, player: &ScriptPlayer, channel: &Channel) {
        let lines = player.lines();
        if !self.lines.as_ref().is_some_and(|known| Arc::ptr_eq(known, lines)) {
            *self = ExpectationReporter { lines: Some(lines.clone()), met: 0, failed: false };
        }
        let (met, _) = player.expectations();
        for (line, expected) in expectations(lines).take(met).skip(self.met) {
            channel
                .emit("expectation", &ExpectationEvent { line: line + 1, expected, met: true, text: None });
        }
        self.met = met;
        if let PlayerState::Failed(failure) = player.state()
            && !std::mem::replace(&mut self.failed, true)
        {
            let text = text::failure(failure);
            match expectations(lines).find(|(line, _)| line + 1 == failure.line) {
                Some((line, expected)) => {
                    let event = ExpectationEvent { line: line + 1, expected, met: false, text: Some(text) };
                    channel.emit("expectation", &event);
                }
                None => {
                    channel.emit("error", &Failure { message: text, line: Some(failure.line), column: None })
                }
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
