//! The ways in which an external program can fail to answer an event.

use raftglass_raft::ServerId;
use raftglass_sim::Micros;

/// The reason why a program gave no usable answer to an event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NoAnswer {
    /// The program could not be started. Holds the system's error message.
    NotStarted(String),
    /// The program printed nothing for this many seconds.
    Slow(u64),
    /// The program answered earlier events, but printed nothing for this many seconds after this one.
    Stuck(u64),
    /// The program printed this partial line and did not finish it within this many seconds.
    HalfALine(String, u64),
    /// The program printed this extra output after its answer.
    Unasked(String),
    /// The program exited. Holds a description of how, such as its exit status.
    Ended(String),
    /// The program used more than this many megabytes of memory.
    Memory(u64),
    /// The answer is longer than this many megabytes.
    Length(u64),
    /// All answers together took longer than this many seconds.
    Patience(u64),
    /// A new process printed nothing for this many seconds, although others of the same program have answered.
    LateStart(u64),
}

/// A failure of a server's program, with the context in which it occurred.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProgramFailure {
    /// The server whose program failed.
    pub server: ServerId,
    /// Virtual time of the failure.
    pub time: Micros,
    /// The event that was sent to the program, as a line of JSON.
    pub given: String,
    /// The cause of the failure.
    pub fault: ProgramFault,
    /// The program's latest output other than its protocol answers, such as an error message.
    pub printed: String,
}

/// The cause of a program's failure: a missing or an invalid answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ProgramFault {
    /// The program gave no usable answer.
    Silence(NoAnswer),
    /// The answer violates the protocol. Holds the answer and the error.
    Mistake(String, AnswerError),
}

/// A protocol error in an answer: the line of JSON with which an external Raft program responds to an event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum AnswerError {
    /// The line does not start with a JSON object.
    NoObject,
    /// The JSON object is followed by more text.
    More,
    /// The answer contains a field that the protocol does not define.
    UnknownField(String),
    /// A required field is missing. Holds the name of the enclosing field, then that of the missing one.
    Lacks(&'static str, &'static str),
    /// A field has an invalid value. Holds the field's name and the expected kind of value.
    Not(&'static str, ValueKind),
    /// A message is addressed to this server number, which does not exist or is the sender's own.
    NoServer(u64),
    /// The answer contains this many messages, which exceeds [`MAX_MESSAGES`](crate::MAX_MESSAGES).
    TooManyMessages(usize),
    /// The answer to a request has no `reply` field.
    NoReply,
    /// The answer contains a reply although the event was not a request.
    ReplyToNobody,
    /// A leader's answer to a command has no `index` field.
    NoIndex,
    /// The answer applies this command, which did not reach the process through an event or its disk.
    NotReceived(String),
}

/// The kind of JSON value that a field of an answer must have.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ValueKind {
    /// A non-negative integer.
    Number,
    /// A log index: an integer of at least 1.
    Index,
    /// A duration in milliseconds.
    Millis,
    /// `true` or `false`.
    YesOrNo,
    /// A string.
    Text,
    /// A JSON object.
    Object,
    /// A JSON array.
    List,
}
