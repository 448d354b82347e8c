//! Parser for key-value commands, and its errors.

use super::command::{Command, Verb};
use super::tokenizer::{BadQuote, Word, words};
use crate::node::BadTag;
use std::fmt;
use std::str::FromStr;

/// An error from parsing a key-value command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ParseError {
    /// The input contains no command.
    Empty,
    /// The bytes of the log entry are not valid UTF-8.
    NotText,
    /// The first word is not one of [`Verb::ALL`].
    UnknownVerb {
        /// The unrecognized word.
        found: String,
    },
    /// The first word contains `#` but is not a valid request tag (client ID and serial number, such as
    /// `c1#3`).
    Tag(BadTag),
    /// An argument is missing.
    Missing {
        /// The command's verb.
        verb: Verb,
        /// The first missing argument.
        argument: Argument,
    },
    /// The command has too many arguments. A key or value with spaces needs double quotes.
    Extra {
        /// The command's verb.
        verb: Verb,
        /// The first extra word.
        found: String,
        /// Column of the extra word, in characters from 1.
        column: usize,
    },
    /// A double-quoted string has no closing quote.
    OpenQuote {
        /// Column of the opening quote, in characters from 1.
        column: usize,
    },
    /// White space is missing before an opening double quote or after a closing one.
    MisplacedQuote {
        /// Column at which white space was expected, in characters from 1.
        column: usize,
    },
}

/// An argument of a key-value command.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Argument {
    /// The key that the command operates on.
    Key,
    /// The value stored by `set`.
    Value,
    /// The current value expected by `cas`.
    Old,
    /// The new value stored by `cas`.
    New,
}

impl Verb {
    /// Returns the arguments that the verb requires, in order.
    #[must_use]
    pub fn arguments(self) -> &'static [Argument] {
        match self {
            Verb::Set => &[Argument::Key, Argument::Value],
            Verb::Get | Verb::Del | Verb::Incr => &[Argument::Key],
            Verb::Cas => &[Argument::Key, Argument::Old, Argument::New],
        }
    }
}

impl FromStr for Command {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<Command, ParseError> {
        Command::from_words(words(text)?.into_iter())
    }
}

impl Command {
    pub(super) fn from_words(mut words: impl Iterator<Item = Word>) -> Result<Command, ParseError> {
        let first = words.next().ok_or(ParseError::Empty)?;
        let verb = Verb::ALL.into_iter().find(|verb| verb.name() == first.text);
        let verb = verb.ok_or(ParseError::UnknownVerb { found: first.text })?;
        let mut arguments = Arguments { verb, words };
        let key = arguments.take(Argument::Key)?;
        let command = match verb {
            Verb::Set => Command::Set { key, value: arguments.take(Argument::Value)? },
            Verb::Get => Command::Get { key },
            Verb::Del => Command::Del { key },
            Verb::Incr => Command::Incr { key },
            Verb::Cas => {
                let old = arguments.take(Argument::Old)?;
                Command::Cas { key, old, new: arguments.take(Argument::New)? }
            }
        };
        arguments.end()?;
        Ok(command)
    }
}

struct Arguments<W> {
    verb: Verb,
    words: W,
}

impl<W: Iterator<Item = Word>> Arguments<W> {
    fn take(&mut self, argument: Argument) -> Result<String, ParseError> {
        let word = self.words.next().ok_or(ParseError::Missing { verb: self.verb, argument })?;
        Ok(word.text)
    }

    fn end(mut self) -> Result<(), ParseError> {
        match self.words.next() {
            None => Ok(()),
            Some(Word { text, column }) => Err(ParseError::Extra { verb: self.verb, found: text, column }),
        }
    }
}

impl From<BadQuote> for ParseError {
    fn from(quote: BadQuote) -> ParseError {
        match quote {
            BadQuote::Open(column) => ParseError::OpenQuote { column },
            BadQuote::Misplaced(column) => ParseError::MisplacedQuote { column },
        }
    }
}

impl From<BadTag> for ParseError {
    fn from(bad: BadTag) -> ParseError {
        ParseError::Tag(bad)
    }
}

impl Argument {
    /// Returns the argument's placeholder in usage messages, such as `KEY`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Argument::Key => "KEY",
            Argument::Value => "VALUE",
            Argument::Old => "OLD",
            Argument::New => "NEW",
        }
    }
}

/// Displays the usage of a verb, such as `set KEY VALUE`.
struct Usage(Verb);

impl fmt::Display for Usage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0.name())?;
        self.0.arguments().iter().try_for_each(|argument| write!(f, " {}", argument.name()))
    }
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ParseError::Empty => {
                f.write_str("found nothing, expected one of")?;
                Verb::ALL.into_iter().try_for_each(|verb| write!(f, " `{}`", Usage(verb)))
            }
            ParseError::NotText => f.write_str("found bytes that are not text, expected a command"),
            ParseError::UnknownVerb { found } => {
                write!(f, "found `{found}`, expected")?;
                Verb::ALL.into_iter().try_for_each(|verb| write!(f, " {verb}"))
            }
            ParseError::Tag(bad) => bad.fmt(f),
            ParseError::Missing { verb, argument } => {
                write!(f, "found the end, expected {} of `{}`", argument.name(), Usage(*verb))
            }
            ParseError::Extra { verb, found, column } => {
                let usage = Usage(*verb);
                write!(f, "column {column}: found `{found}`, expected the end after `{usage}`")
            }
            ParseError::OpenQuote { column } => write!(f, "column {column}: this \" has no closing one"),
            ParseError::MisplacedQuote { column } => {
                write!(f, "column {column}: expected white space between words and quoted texts")
            }
        }
    }
}

impl std::error::Error for ParseError {}
