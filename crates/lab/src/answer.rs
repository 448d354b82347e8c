//! Parses a program's answer to an event. Parsing is strict, because a misspelled field would otherwise count
//! as omitted.

use super::servers::Applied;
use raftglass_raft::{Command, Index, Term};
use raftglass_sim::Micros;
use raftglass_trace::{Field, Json};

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
    /// The answer contains this many messages, which exceeds [`MAX_MESSAGES`].
    TooManyMessages(usize),
    /// The answer to a request has no `reply` field.
    NoReply,
    /// The answer contains a reply although the event was not a request.
    ReplyToNobody,
    /// A leader's answer to a command has no `index` field.
    NoIndex,
}

/// The kind of JSON value that a field of an answer must have.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ValueKind {
    /// A non-negative integer.
    Number,
    /// A log index: an integer of at least 1.
    Index,
    /// A duration in milliseconds, at least 1.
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

/// Maximum number of messages that an external Raft program may send in response to one event.
pub const MAX_MESSAGES: usize = 1000;

/// The parsed line of JSON with which an external Raft program responds to an event.
#[derive(Default)]
pub(super) struct Answer<'a> {
    /// Outgoing requests: the recipient's server number, and the RPC's name and arguments as the JSON fields
    /// `"rpc":…,"args":…`.
    pub(super) send: Vec<(u64, String)>,
    /// The raw JSON of the reply to a request, or `None` if the field is omitted. `null` means that no reply
    /// is sent.
    pub(super) reply: Option<&'a str>,
    /// Keys and raw JSON values to write to the server's disk. The value `null` removes a key.
    pub(super) save: Vec<(String, &'a str)>,
    pub(super) apply: Vec<Applied>,
    /// The new timer duration. `Some(None)` cancels the timer, and `None` leaves it unchanged.
    pub(super) timer: Option<Option<Micros>>,
    pub(super) term: Option<Term>,
    pub(super) leader: Option<bool>,
    pub(super) index: Option<Index>,
    /// Whether the program can restart from its saved state, or `None` if the field is omitted.
    pub(super) disk: Option<bool>,
}

impl<'a> Answer<'a> {
    pub(super) fn parse(line: &'a str) -> Result<Answer<'a>, AnswerError> {
        let (object, length) = Json::read(line).ok_or(AnswerError::NoObject)?;
        if !matches!(object, Json::Object(_)) {
            return Err(AnswerError::NoObject);
        }
        if !line.get(length..).unwrap_or_default().trim().is_empty() {
            return Err(AnswerError::More);
        }
        let mut answer = Answer::default();
        for field in object.fields() {
            let value = &field.value;
            match &*field.name {
                "send" => answer.send = parse_messages(value)?,
                "reply" => answer.reply = Some(field.raw),
                "save" => {
                    let entries = as_object("save", value)?.iter();
                    answer.save = entries.map(|field| (field.name.clone().into_owned(), field.raw)).collect();
                }
                "apply" => {
                    answer.apply =
                        as_array("apply", value)?.iter().map(parse_applied).collect::<Result<_, _>>()?
                }
                "timer" => answer.timer = Some(parse_timer(value)?),
                "term" => {
                    answer.term =
                        Some(Term(value.as_u64().ok_or(AnswerError::Not("term", ValueKind::Number))?))
                }
                "leader" => answer.leader = Some(parse_bool("leader", value)?),
                "index" => answer.index = Some(parse_index(value)?),
                "disk" => answer.disk = Some(parse_bool("disk", value)?),
                other => return Err(AnswerError::UnknownField(other.to_owned())),
            }
        }
        Ok(answer)
    }
}

fn parse_messages(value: &Json<'_>) -> Result<Vec<(u64, String)>, AnswerError> {
    let messages = as_array("send", value)?;
    if messages.len() > MAX_MESSAGES {
        return Err(AnswerError::TooManyMessages(messages.len()));
    }
    let message = |message: &Json<'_>| {
        let required = |name| message.field(name).ok_or(AnswerError::Lacks("send", name));
        if let Some(other) =
            as_object("send", message)?.iter().find(|field| !["to", "rpc", "args"].contains(&&*field.name))
        {
            return Err(AnswerError::UnknownField(other.name.clone().into_owned()));
        }
        let to = required("to")?.value.as_u64().ok_or(AnswerError::Not("to", ValueKind::Number))?;
        let (rpc, args) = (required("rpc")?, required("args")?);
        rpc.value.as_str().ok_or(AnswerError::Not("rpc", ValueKind::Text))?;
        as_object("args", &args.value)?;
        Ok((to, format!("\"rpc\":{},\"args\":{}", rpc.raw, args.raw)))
    };
    messages.iter().map(message).collect()
}

fn parse_applied(value: &Json<'_>) -> Result<Applied, AnswerError> {
    let required = |name| value.field(name).ok_or(AnswerError::Lacks("apply", name));
    let (at, command) = (parse_index(&required("index")?.value)?, required("command")?);
    let command = match &command.value {
        Json::Null => None,
        Json::Text(text) => Some(Command::from(text.as_bytes())),
        _ => Some(Command::from(command.raw.as_bytes())),
    };
    Ok(Applied { index: at, command })
}

fn parse_timer(value: &Json<'_>) -> Result<Option<Micros>, AnswerError> {
    let Json::Number(digits) = value else {
        return if *value == Json::Null {
            Ok(None)
        } else {
            Err(AnswerError::Not("timer", ValueKind::Millis))
        };
    };
    let millis = digits.parse::<f64>().ok().filter(|millis| (1.0..1e9).contains(millis));
    millis
        .map(|millis| Some(Micros((millis * 1000.0) as u64)))
        .ok_or(AnswerError::Not("timer", ValueKind::Millis))
}

fn parse_index(value: &Json<'_>) -> Result<Index, AnswerError> {
    value.as_u64().filter(|index| *index > 0).map(Index).ok_or(AnswerError::Not("index", ValueKind::Index))
}

fn parse_bool(name: &'static str, value: &Json<'_>) -> Result<bool, AnswerError> {
    if let Json::Bool(flag) = value { Ok(*flag) } else { Err(AnswerError::Not(name, ValueKind::YesOrNo)) }
}

fn as_object<'f, 'a>(name: &'static str, value: &'f Json<'a>) -> Result<&'f [Field<'a>], AnswerError> {
    if let Json::Object(fields) = value { Ok(fields) } else { Err(AnswerError::Not(name, ValueKind::Object)) }
}

fn as_array<'f, 'a>(name: &'static str, value: &'f Json<'a>) -> Result<&'f [Json<'a>], AnswerError> {
    if let Json::List(items) = value { Ok(items) } else { Err(AnswerError::Not(name, ValueKind::List)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_error(line: &str) -> Option<AnswerError> {
        Answer::parse(line).err()
    }

    #[test]
    fn omitted_fields_parse_as_none() {
        let answer = Answer::parse("{}").expect("an answer");
        assert_eq!((answer.timer, answer.term, answer.leader), (None, None, None));
        let answer = Answer::parse(r#"{"timer":150.5,"term":2,"leader":true,"save":{"log":[1, 2]}}"#).ok();
        let answer = answer.expect("an answer");
        assert_eq!(answer.timer, Some(Some(Micros(150_500))));
        assert_eq!((answer.term, answer.leader), (Some(Term(2)), Some(true)));
        assert_eq!(answer.save, [("log".to_owned(), "[1, 2]")]);
    }

    #[test]
    fn message_json_is_forwarded_verbatim() {
        let answer = Answer::parse(r#"{"send":[{"args":{"Term": 1.0},"to":2,"rpc":"RequestVote"}]}"#).ok();
        let message = r#""rpc":"RequestVote","args":{"Term": 1.0}"#.to_owned();
        assert_eq!(answer.expect("an answer").send, [(2, message)]);
    }

    #[test]
    fn invalid_answers_return_specific_errors() {
        for (line, expected) in [
            ("got 3 votes", AnswerError::NoObject),
            ("[1]", AnswerError::NoObject),
            (r#"{"term":1"#, AnswerError::NoObject),
            ("{} {}", AnswerError::More),
            (r#"{"timeout":150}"#, AnswerError::UnknownField("timeout".to_owned())),
            (r#"{"send":[{"to":2,"args":{}}]}"#, AnswerError::Lacks("send", "rpc")),
            (r#"{"send":[{"to":"S2","rpc":"A","args":{}}]}"#, AnswerError::Not("to", ValueKind::Number)),
            (r#"{"send":{"to":2}}"#, AnswerError::Not("send", ValueKind::List)),
            (r#"{"apply":[{"index":0,"command":"x"}]}"#, AnswerError::Not("index", ValueKind::Index)),
            (r#"{"timer":0}"#, AnswerError::Not("timer", ValueKind::Millis)),
            (r#"{"leader":1}"#, AnswerError::Not("leader", ValueKind::YesOrNo)),
            (r#"{"term":-1}"#, AnswerError::Not("term", ValueKind::Number)),
        ] {
            assert_eq!(parse_error(line), Some(expected), "{line}");
        }
        let many = vec![r#"{"to":2,"rpc":"A","args":{}}"#; MAX_MESSAGES + 1].join(",");
        assert_eq!(
            parse_error(&format!("{{\"send\":[{many}]}}")),
            Some(AnswerError::TooManyMessages(MAX_MESSAGES + 1))
        );
    }
}
