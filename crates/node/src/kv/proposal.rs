//! A key-value command with an optional request tag.

use super::command::Command;
use super::parse::ParseError;
use super::tokenizer::words;
use crate::node::{BadTag, RequestTag};
use std::fmt;
use std::str::FromStr;

/// A key-value command, `incr x`, optionally prefixed with a request tag (client ID and serial number):
/// `c1#3 incr x`.
///
/// A command without a tag is executed each time it is committed. The [`Display`](fmt::Display) output parses
/// back to the same proposal.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Proposal {
    /// The client ID and serial number, if present.
    pub tag: Option<RequestTag>,
    /// The command to execute.
    pub command: Command,
}

impl FromStr for Proposal {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<Proposal, ParseError> {
        let mut words = words(text)?.into_iter().peekable();
        // Every tag contains `#`, and no verb does.
        let tag = words.next_if(|word| word.text.contains('#')).map(|word| {
            word.text.parse().map_err(|bad: BadTag| BadTag { column: bad.column + word.column - 1, ..bad })
        });
        Ok(Proposal { tag: tag.transpose()?, command: Command::from_words(words)? })
    }
}

impl From<Command> for Proposal {
    fn from(command: Command) -> Proposal {
        Proposal { tag: None, command }
    }
}

impl fmt::Display for Proposal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.tag {
            Some(tag) => write!(f, "{tag} {}", self.command),
            None => self.command.fmt(f),
        }
    }
}
