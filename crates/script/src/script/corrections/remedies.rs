//! Syntax errors that name what to write instead, for mistakes whose plain error would not.

use crate::script::syntax::keyword::{Keyword, StepWord, TextArgument, Verb};
use crate::script::syntax::line_error::{Expected, FoundText, LineError};
use crate::script::syntax::quote;
use crate::script::syntax::reader::{Reader, Word};

/// The input that repairs a common mistake.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Remedy {
    /// The key of a `key` condition.
    Key,
    /// The value of a `key` condition.
    Value,
    /// The key that a client reads, in quotes.
    KeyToRead,
    /// A client's command, in quotes.
    Command,
    /// The key, and for `set` also the value, of a `disk` line.
    DiskKey,
    /// The text of a goal, a hint, an answer, a reason or a mark.
    Sentence,
    /// A rate of loss or duplication, per million.
    PerMillion,
    /// A number without a unit or a fraction.
    WholeNumber,
    /// The unit of a duration.
    Unit,
    /// This verb, in place of one with a similar meaning.
    Verb(&'static str),
    /// An action, in place of a wait or an expectation in a button.
    ButtonAction,
    /// A condition without `or`.
    NoOr,
    /// A condition without `then`, outside of a goal.
    NoThen,
    /// A comment on its own line.
    CommentLine,
    /// A disk's term that is not older than its last entry.
    TermOfLastEntry,
}

/// Verbs that are unknown, or not allowed everywhere, each with the verb that is nearest in meaning.
const SIMILAR_VERBS: [(&str, &str); 8] = [
    (StepWord::Elect.word(), Verb::Timeout.word()),
    ("write", Verb::Propose.word()),
    ("kill", Verb::Crash.word()),
    ("stop", Verb::Crash.word()),
    ("reboot", Verb::Reload.word()),
    ("isolate", Verb::Disconnect.word()),
    ("split", Verb::Partition.word()),
    ("sleep", StepWord::Wait.word()),
];

impl Remedy {
    /// Describes the input that repairs the mistake.
    pub(crate) fn expected(self) -> &'static str {
        match self {
            Self::Key => "a key and its value, as in `key x 5`",
            Self::Value => "the key's value, or none, as in `key x 5`",
            Self::KeyToRead => "a key in double quotes, like \"x\"",
            Self::Command => "a command in double quotes, like \"set x 5\"",
            Self::DiskKey => "a stored key in double quotes, like \"log/2\", and after set also its value",
            Self::Sentence => "the text to show, in double quotes",
            Self::PerMillion => "a rate per million, like 200000 for 20%",
            Self::WholeNumber => "a whole number without a unit",
            Self::Unit => "a unit: ms, or us to keep the run as it was",
            Self::Verb(verb) => verb,
            Self::ButtonAction => "an action: a button cannot wait or expect",
            Self::NoOr => "the end of the line: there is no `or`, but `any` can replace a server",
            Self::NoThen => "a new line for each stage: only a goal has `then`",
            Self::CommentLine => "a comment on a line of its own, starting with //",
            Self::TermOfLastEntry => {
                "at least the last entry's term: no server has an entry from a later term than its own"
            }
        }
    }
}

/// Returns an error that names the remedy for `error` in `line`, if one is known. `is_valid` tests a repaired line.
pub(crate) fn error_with_remedy(
    line: &str,
    error: &LineError,
    is_valid: &dyn Fn(&str) -> bool,
) -> Option<LineError> {
    let comment = words(line).into_iter().find(|word| word.text.starts_with("//") || word.text == "#");
    if let Some(comment) = comment.filter(|comment| is_valid(&line[..comment.at])) {
        return Some(Reader::new(line).error(comment, Expected::Remedy(Remedy::CommentLine)));
    }
    let at = line.char_indices().nth(error.column - 1).map_or(line.len(), |(at, _)| at);
    let (before, rest) = line.split_at(at);
    let before_lowercase = before.to_ascii_lowercase();
    let previous: Vec<&str> = words(&before_lowercase).iter().map(|word| word.text).collect();
    let word = Reader::new(rest).word().text;
    let remedy = match (error.expected, word.to_ascii_lowercase().as_str()) {
        (Expected::Text | Expected::Quoted, _) => missing_text(&previous)?,
        (Expected::Number { before: "", .. }, _) => wrong_unit(&previous, word)?,
        (Expected::OneOf(allowed), verb) => wrong_verb(verb, allowed)?,
        (Expected::End, "or") if is_valid(&format!("{before} and leader")) => Remedy::NoOr,
        (Expected::End, "then") if is_valid(&format!("{before} and {}", &rest[word.len()..])) => {
            Remedy::NoThen
        }
        (Expected::End, _) => {
            let is_missing = |keyword: &&str| is_valid(&format!("{before} {keyword} {rest}"));
            let keyword = ["and", "within"].into_iter().find(is_missing)?;
            return Some(LineError { expected: Expected::Word(keyword), ..error.clone() });
        }
        _ => return None,
    };
    let found = if error.expected == Expected::End { FoundText::text(word) } else { error.found.clone() };
    Some(LineError { column: error.column, found, expected: Expected::Remedy(remedy) })
}

/// Splits `line` into words. A quoted string counts as one word, and only its start is returned.
fn words(line: &str) -> Vec<Word<'_>> {
    let mut reader = Reader::new(line);
    let mut words = Vec::new();
    while !reader.at_end() {
        let word = reader.peek();
        words.push(word);
        if !word.text.starts_with(quote::is_opening) {
            reader.word();
        } else if reader.quoted().is_err() {
            break;
        }
    }
    words
}

fn missing_text(previous: &[&str]) -> Option<Remedy> {
    let takes = |word: &str, text| Keyword::text_argument(word) == text;
    Some(match previous {
        [.., "key"] => Remedy::Key,
        [.., "key", _] => Remedy::Value,
        [.., verb, asked] if takes(verb, TextArgument::Key) && *asked != "answered" => Remedy::KeyToRead,
        [.., verb, _] if takes(verb, TextArgument::Command) => Remedy::Command,
        [.., "set" | "remove"] | [.., "set", _] => Remedy::DiskKey,
        [keyword] if takes(keyword, TextArgument::Sentence) => Remedy::Sentence,
        _ => return None,
    })
}

fn wrong_unit(previous: &[&str], word: &str) -> Option<Remedy> {
    if ["loss", "duplication"].contains(&previous.last()?.trim_end_matches('=')) {
        return Some(Remedy::PerMillion);
    }
    let suffix = word.trim_start_matches(|digit: char| digit.is_ascii_digit());
    (!suffix.is_empty() && suffix != word).then_some(Remedy::WholeNumber)
}

fn wrong_verb(verb: &str, allowed: &[&str]) -> Option<Remedy> {
    // Only a button allows actions, but no waits.
    let is_wait_or_check = matches!(StepWord::of(verb), Some(StepWord::Wait | StepWord::Expect));
    if is_wait_or_check && allowed.contains(&Verb::Crash.word()) && !allowed.contains(&verb) {
        return Some(Remedy::ButtonAction);
    }
    let (_, similar) =
        SIMILAR_VERBS.iter().find(|(other, similar)| *other == verb && allowed.contains(similar))?;
    Some(Remedy::Verb(similar))
}
