//! The `expectation` event: each `expect` line of a script, and whether it was met.

use super::channel::{Channel, Failure};
use raftglass_script::script::{Line, PlayerState, ScriptPlayer, Step};
use raftglass_text::scripts as words;
use serde::Serialize;
use std::sync::Arc;

/// Remembers which were sent, so that each is sent once.
#[derive(Default)]
pub struct Expectations {
    /// The script that was seen last.
    lines: Option<Arc<[Line]>>,
    /// How many of its expectations were met.
    met: usize,
    /// Whether its failure was sent.
    failed: bool,
}

#[derive(Serialize)]
struct ExpectationEvent {
    /// The line, from 1 on.
    line: usize,
    /// The condition, as it stands there.
    expected: String,
    met: bool,
    /// What is so instead, in a sentence.
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
}

impl Expectations {
    pub fn see(&mut self, performance: &ScriptPlayer, channel: &Channel) {
        let lines = performance.lines();
        if !self.lines.as_ref().is_some_and(|known| Arc::ptr_eq(known, lines)) {
            *self = Expectations { lines: Some(lines.clone()), met: 0, failed: false };
        }
        let (met, _) = performance.expectations();
        for (line, expected) in expectations(lines).take(met).skip(self.met) {
            channel
                .emit("expectation", &ExpectationEvent { line: line + 1, expected, met: true, text: None });
        }
        self.met = met;
        if let PlayerState::Failed(failure) = performance.state()
            && !std::mem::replace(&mut self.failed, true)
        {
            let text = words::failure(failure);
            match expectations(lines).find(|(line, _)| line + 1 == failure.line) {
                Some((line, expected)) => {
                    let verdict = ExpectationEvent { line: line + 1, expected, met: false, text: Some(text) };
                    channel.emit("expectation", &verdict);
                }
                None => {
                    channel.emit("error", &Failure { message: text, line: Some(failure.line), column: None })
                }
            }
        }
    }
}

/// The lines that expect something, from 0 on.
fn expectations(lines: &[Line]) -> impl Iterator<Item = (usize, String)> {
    lines.iter().enumerate().filter_map(|(number, line)| match line {
        Line::Step { step: Step::Expect(condition), .. } => Some((number, condition.to_string())),
        _ => None,
    })
}
