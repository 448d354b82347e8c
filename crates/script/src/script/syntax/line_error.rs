//! Structured syntax errors for a single script line.

use crate::script::corrections::remedies::Remedy;
use crate::script::tasks::figure::FigureRule;
use std::fmt;

/// A syntax error in one script line.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LineError {
    /// One-based column of the error, in characters.
    pub column: usize,
    /// The input found at that column.
    pub found: FoundText,
    /// The input that the parser expected.
    pub expected: Expected,
}

/// The input found at the position of a syntax error.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum FoundText {
    /// The end of the line.
    End,
    /// The offending text, truncated to [`FoundText::MAX_CHARS`] characters.
    Text(String),
}

impl FoundText {
    /// Maximum number of characters quoted in an error.
    pub const MAX_CHARS: usize = 40;

    pub(crate) fn text(text: &str) -> FoundText {
        if text.is_empty() {
            FoundText::End
        } else {
            FoundText::Text(text.chars().take(FoundText::MAX_CHARS).collect())
        }
    }
}

/// The input that the parser expects at a position in a line.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Expected {
    /// Any keyword from this list.
    OneOf(&'static [&'static str]),
    /// A number from `min` to `max`, with the prefix `before`.
    Number {
        /// The prefix directly before the digits, for example `@`.
        before: &'static str,
        /// The smallest allowed value.
        min: u64,
        /// The largest allowed value.
        max: u64,
    },
    /// A duration, such as `50ms`.
    Duration,
    /// A range of durations, such as `150..300ms`.
    Range,
    /// A server: S1 to S63.
    Server,
    /// A string in double quotes.
    Quoted,
    /// The closing quote of a string.
    ClosingQuote,
    /// A valid escape sequence in a quoted string.
    Escape,
    /// A plain word, or a string in double quotes.
    Text,
    /// Exactly this keyword.
    Word(&'static str),
    /// A log entry: its term, a colon, its command.
    Entry,
    /// A log entry whose term is at least `min`, because terms never decrease along a log.
    EntryOfTerm {
        /// The term of the previous entry.
        min: u64,
    },
    /// The argument of `wait`: a duration, an event count, `until …` or `for …`.
    Wait,
    /// A number, optionally preceded by a comparison operator.
    Comparison,
    /// Text without control characters.
    PlainText,
    /// Any line other than a setup, which may appear only once and only before all steps.
    SetupFirst,
    /// A question or another answer on the line before this answer.
    Question,
    /// A step: an action, a wait or an expectation.
    Step,
    /// A setting: `name=value`.
    Setting,
    /// Exactly one occurrence of this setting, which is missing or duplicated.
    Once(&'static str),
    /// A space before the next token.
    Space,
    /// The end of the line.
    End,
    /// An answer on the line before this reason.
    Answer,
    /// An action or a wait on the line after this `!` line.
    PromptedStep,
    /// `\"` in place of a quotation mark inside a string.
    EscapedQuote,
    /// A line that follows this rule of playable figures.
    Figure(FigureRule),
    /// The input that repairs a common mistake.
    Remedy(Remedy),
}

impl fmt::Display for LineError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "column {}: found {}, expected {}", self.column, self.found, self.expected)
    }
}

impl fmt::Display for FoundText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FoundText::End => f.write_str("the end of the line"),
            FoundText::Text(text) => write!(f, "`{text}`"),
        }
    }
}

impl fmt::Display for Expected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Expected::OneOf(words) => f.write_str(&words.join(", ")),
            Expected::Number { before, min, max } => write!(f, "{before}NUMBER from {min} to {max}"),
            Expected::Duration => f.write_str("a duration like 50ms, 2s or 300us"),
            Expected::Range => f.write_str("two durations like 150..300ms"),
            Expected::Server => f.write_str("a server like S1"),
            Expected::Quoted => f.write_str("a text in double quotes"),
            Expected::ClosingQuote => f.write_str("a closing double quote"),
            Expected::Escape => f.write_str(r#"one of \\ \" \n \r \t \u{HEX}"#),
            Expected::Text => f.write_str("a word, or a text in double quotes"),
            Expected::Word(word) => f.write_str(word),
            Expected::Entry => f.write_str("an entry like 1:a, 2:\"set x 5\" or 2:noop"),
            Expected::EntryOfTerm { min } => write!(f, "an entry of term {min} or later"),
            Expected::Wait => f.write_str("a duration like 50ms, 3 events, until CONDITION or for EVENT"),
            Expected::Comparison => f.write_str("a number, or one of =, !=, <, <=, >, >= and a number"),
            Expected::PlainText => f.write_str("text without control characters"),
            Expected::SetupFirst => f.write_str("another command: this line can only be the first"),
            Expected::Answer => f.write_str("an answer in the line before"),
            Expected::PromptedStep => f.write_str("an action or a wait in the next line"),
            Expected::Question => f.write_str("a question (`? …`) in the line before"),
            Expected::Step => f.write_str("a question such as `wait until leader within 300ms`"),
            Expected::Setting => f.write_str("a setting like seed=7"),
            Expected::Once(name) => write!(f, "{name}=… once"),
            Expected::EscapedQuote => f.write_str(r#"\" inside a text, because this quotation mark ends it"#),
            Expected::Figure(rule) => f.write_str(rule.expected()),
            Expected::Remedy(remedy) => f.write_str(remedy.expected()),
            Expected::Space => f.write_str("a space"),
            Expected::End => f.write_str("the end of the line"),
        }
    }
}

impl std::error::Error for LineError {}
