//! Results of key-value commands.

use super::parse::ParseError;
use std::fmt;

/// The result of applying a key-value command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Answer {
    /// The `set`, `del` or `cas` command succeeded.
    Ok,
    /// The value read by `get`, or the new value after `incr`.
    Value(String),
    /// The key does not exist. The store is unchanged.
    NotFound,
    /// `cas` failed because the key's value differs from the expected one. The store is unchanged.
    Differs {
        /// The key's current value.
        found: String,
    },
    /// `incr` failed because the value is not a signed 64-bit integer. The store is unchanged.
    NotANumber {
        /// The key's current value.
        found: String,
    },
    /// `incr` failed because the value is `i64::MAX`. The store is unchanged.
    Overflow,
    /// A newer request of the same client was already applied, so this request was either executed earlier or
    /// never will be. The store is unchanged.
    Stale {
        /// Serial number of the client's latest request.
        newest: u64,
    },
    /// The log entry does not parse as a command. The store is unchanged.
    Invalid(ParseError),
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Ok => f.write_str("ok"),
            Answer::Value(value) => f.write_str(value),
            Answer::NotFound => f.write_str("not found"),
            Answer::Differs { found } => write!(f, "not changed: it is {found}"),
            Answer::NotANumber { found } => write!(f, "not a number: {found}"),
            Answer::Overflow => write!(f, "not changed: {} is the largest number", i64::MAX),
            Answer::Stale { newest } => write!(f, "stale: this client has gone on to #{newest}"),
            Answer::Invalid(error) => write!(f, "not a command: {error}"),
        }
    }
}
