//! The meanings of an RPC's fields, and the fields that were guessed or not understood.

use std::sync::Arc;

/// The meaning of a field in an RPC's arguments, reply or log entries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FieldMeaning {
    /// The sender's current term.
    Term,
    /// The term of an entry.
    EntryTerm,
    /// A log index.
    Index,
    /// The sender's ID.
    Server,
    /// The commit index.
    Commit,
    Entries,
    Command,
    /// `voteGranted` or `success`, possibly negated.
    Agreed,
}

/// A field whose name does not show which field of Figure 2 it is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GuessedField {
    /// The field's name in the trace.
    pub name: Arc<str>,
    /// The name of the field of Figure 2 that it may be.
    pub paper_name: &'static str,
    pub(crate) meaning: FieldMeaning,
}

/// A field of Figure 2 that an RPC lacks, or has in a form that is not understood.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UnclearField {
    /// The field's name in the trace or, if it is missing, in Figure 2.
    pub name: String,
    /// Whether no call has the field.
    pub is_missing: bool,
    /// Whether the field belongs to the reply, and not to the arguments.
    pub in_reply: bool,
    /// The form that the value must have.
    pub form: FieldForm,
}

/// The form of a value in a trace line, outside the arguments and the reply.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ValueForm {
    /// A non-negative integer.
    Number,
    /// A server's number or name.
    Server,
    /// A string.
    Text,
    /// A Unix time or a date.
    Time,
    /// A number of microseconds.
    Duration,
    /// An object with the fields of a message.
    Message,
    /// An object with a source location in `at`.
    Location,
    /// Any JSON value.
    Any,
}

/// The form of a field's value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FieldForm {
    /// An integer.
    Number,
    /// A server's number or name.
    Server,
    /// True or false.
    Boolean,
    /// A list of entries, each with a term and a command.
    Entries,
}
