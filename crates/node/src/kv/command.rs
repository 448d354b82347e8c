//! Commands of the key-value service.

use super::tokenizer::Quoted;
use std::fmt;

/// A command of the key-value service. Keys and values are strings. The [`Display`](fmt::Display) output
/// parses back to the same command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// `set x 5`: sets the value of a key.
    Set {
        /// The key to set.
        key: String,
        /// The new value.
        value: String,
    },
    /// `get x`: reads the value of a key. It goes through the log like every other command, so the result is
    /// never stale (§8).
    Get {
        /// The key to read.
        key: String,
    },
    /// `del x`: deletes a key.
    Del {
        /// The key to delete.
        key: String,
    },
    /// `incr x`: increments the value of a key. A missing key counts as 0.
    Incr {
        /// The key to increment.
        key: String,
    },
    /// `cas x 5 6`: compare-and-set. Sets `x` to 6 if its value is 5.
    Cas {
        /// The key to update.
        key: String,
        /// The expected current value.
        old: String,
        /// The new value.
        new: String,
    },
}

/// The kind of a [`Command`], given by its first word.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Verb {
    /// Sets the value of a key: `set KEY VALUE`.
    Set,
    /// Reads the value of a key: `get KEY`.
    Get,
    /// Deletes a key: `del KEY`.
    Del,
    /// Adds 1 to the value of a key: `incr KEY`.
    Incr,
    /// Compare-and-set: `cas KEY OLD NEW` sets the key to `NEW` if its value is `OLD`.
    Cas,
}

impl Verb {
    /// All verbs, in the order in which error messages list them.
    pub const ALL: [Verb; 5] = [Verb::Set, Verb::Get, Verb::Del, Verb::Incr, Verb::Cas];

    /// Returns the verb as written in a command, such as `set`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Verb::Set => "set",
            Verb::Get => "get",
            Verb::Del => "del",
            Verb::Incr => "incr",
            Verb::Cas => "cas",
        }
    }
}

impl Command {
    /// Returns the command's verb.
    #[must_use]
    pub fn verb(&self) -> Verb {
        match self {
            Command::Set { .. } => Verb::Set,
            Command::Get { .. } => Verb::Get,
            Command::Del { .. } => Verb::Del,
            Command::Incr { .. } => Verb::Incr,
            Command::Cas { .. } => Verb::Cas,
        }
    }

    /// Returns the key that the command operates on.
    #[must_use]
    pub fn key(&self) -> &str {
        match self {
            Command::Set { key, .. }
            | Command::Get { key }
            | Command::Del { key }
            | Command::Incr { key }
            | Command::Cas { key, .. } => key,
        }
    }
}

impl fmt::Display for Verb {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl fmt::Display for Command {
    /// Formats the command as `set x 5`. A key or value that is not a single plain word is put in double
    /// quotes.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.verb(), Quoted(self.key()))?;
        match self {
            Command::Set { value, .. } => write!(f, " {}", Quoted(value)),
            Command::Cas { old, new, .. } => write!(f, " {} {}", Quoted(old), Quoted(new)),
            Command::Get { .. } | Command::Del { .. } | Command::Incr { .. } => Ok(()),
        }
    }
}
