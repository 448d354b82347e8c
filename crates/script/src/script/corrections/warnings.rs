//! Finds valid lines that probably do not do what their author means.

use crate::script::{Expected, FoundText, Line, LineError, ScriptError, Step, strip_paste_artifacts};
use raftglass_node::kv::Proposal;
use raftglass_sim::Action;

/// The store's verbs, and those of similar stores.
const VERBS: Expected =
    Expected::OneOf(&["set", "get", "del", "incr", "cas", "put", "write", "read", "delete"]);

/// Returns each line's first text that is nearly a command of the store.
#[doc(hidden)]
#[must_use]
pub fn warnings(text: &str) -> Vec<ScriptError> {
    let mut warnings = Vec::new();
    for (line, number) in strip_paste_artifacts(text).lines().zip(1..) {
        let commands = match Line::parse(line) {
            Ok(Line::Step { step, .. }) => commands_of(step),
            Ok(Line::Button(button)) => button.steps().cloned().flat_map(commands_of).collect(),
            _ => continue,
        };
        if let Some(command) = commands.iter().find(|command| is_near_miss(command)) {
            let column = line[..line.find(command).unwrap_or(0)].chars().count() + 1;
            let error = LineError { column, found: FoundText::text(command), expected: VERBS };
            warnings.push(ScriptError { line: number, error });
        }
    }
    warnings
}

fn commands_of(step: Step) -> Vec<String> {
    match step {
        Step::Act(Action::Propose { command, .. }) => vec![command],
        Step::Act(Action::Ask { command, .. } | Action::AskAny { command, .. }) => vec![command],
        Step::Holds(_, disk) => disk.log.into_iter().filter_map(|entry| entry.command).collect(),
        Step::ByRole(action) => commands_of(action.example),
        _ => Vec::new(),
    }
}

/// Returns whether the store rejects `text`, although it resembles a command or its short form, unlike a label.
fn is_near_miss(text: &str) -> bool {
    let has_verb = text.trim().split_once(char::is_whitespace).is_some_and(|(word, rest)| {
        let verb = LineError { column: 1, found: FoundText::text(word), expected: VERBS }.nearest();
        // Many words are a letter away from a verb, as in "cat food". So a key such as x, or a number, must follow.
        let is_operand =
            |word: &str| word.len() == 1 || word.contains(|letter: char| letter.is_ascii_digit());
        verb.is_some_and(|verb| {
            verb.starts_with(&word.to_lowercase()) || rest.split_whitespace().any(is_operand)
        })
    });
    (has_verb || text.contains(['=', '＝', '+', '?', '−', '→', '←'])) && text.parse::<Proposal>().is_err()
}
