//! Parses a program's answer to an event. Unknown fields are rejected, because a misspelled field would
//! otherwise count as omitted. What JSON libraries print by default is accepted: names in any letter case,
//! `null` for an unused field, and a byte order mark.

use crate::model::program_failure::{AnswerError, ValueKind};
use crate::model::servers::Applied;
use raftglass_raft::{Command, Index, Term};
use raftglass_sim::Micros;
use raftglass_trace::{Field, Json};

/// Maximum number of messages that an external Raft program may send in response to one event.
pub const MAX_MESSAGES: usize = 1000;
/// Maximum duration of a timer in milliseconds, which is far longer than any test.
const MAX_TIMER_MILLIS: f64 = 1e9;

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
    /// The log index of a proposed command. An invalid value is an error only where the index is needed.
    pub(super) index: Option<Result<Index, AnswerError>>,
    /// Whether the program can restart from its saved state, or `None` if the field is omitted.
    pub(super) disk: Option<bool>,
}

impl<'a> Answer<'a> {
    pub(super) fn parse(line: &'a str) -> Result<Answer<'a>, AnswerError> {
        let line = line.trim_start_matches('\u{feff}');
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
            match &*field.name.to_ascii_lowercase() {
                "send" | "save" | "apply" | "term" | "leader" | "index" | "disk" if *value == Json::Null => {}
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
                "index" => answer.index = Some(parse_index(value)),
                "disk" => answer.disk = Some(parse_bool("disk", value)?),
                _ => return Err(AnswerError::UnknownField(field.name.clone().into_owned())),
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
        let required = |name| required_field(message, "send", name);
        let is_known = |field: &Field<'_>| {
            ["to", "rpc", "args"].iter().any(|name| field.name.eq_ignore_ascii_case(name))
        };
        if let Some(other) = as_object("send", message)?.iter().find(|field| !is_known(field)) {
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
    let required = |name| required_field(value, "apply", name);
    let (at, command) = (parse_index(&required("index")?.value)?, required("command")?);
    let command = match &command.value {
        Json::Null => None,
        Json::Text(text) => Some(Command::from(text.as_bytes())),
        _ => Some(Command::from(command.raw.as_bytes())),
    };
    Ok(Applied { index: at, command })
}

/// Returns the field `name`, in any letter case, of an item of the list `list`.
fn required_field<'f, 'a>(
    item: &'f Json<'a>,
    list: &'static str,
    name: &'static str,
) -> Result<&'f Field<'a>, AnswerError> {
    let field = item.fields().iter().find(|field| field.name.eq_ignore_ascii_case(name));
    field.ok_or(AnswerError::Lacks(list, name))
}

/// Parses a timer and rounds it up to whole milliseconds, at least one. Events have their `time` in whole
/// milliseconds, so a fraction would wake the server with a `time` before its deadline.
fn parse_timer(value: &Json<'_>) -> Result<Option<Micros>, AnswerError> {
    let millis = match value {
        Json::Null => return Ok(None),
        Json::Number(digits) => digits.parse::<f64>().ok().filter(|millis| !millis.is_nan()),
        _ => None,
    };
    let millis = millis.ok_or(AnswerError::Not("timer", ValueKind::Millis))?;
    Ok(Some(Micros::from_millis(millis.clamp(1.0, MAX_TIMER_MILLIS).ceil() as u64)))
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
        assert_eq!(answer.timer, Some(Some(Micros(151_000))));
        assert_eq!((answer.term, answer.leader), (Some(Term(2)), Some(true)));
        assert_eq!(answer.save, [("log".to_owned(), "[1, 2]")]);
    }

    #[test]
    fn null_omits_a_field_except_for_timer_and_reply() {
        let fields = ["send", "save", "apply", "term", "leader", "index", "disk", "timer", "reply"];
        let line = format!("{{{}}}", fields.map(|name| format!("\"{name}\":null")).join(","));
        let answer = Answer::parse(&line).expect("an answer");
        assert!(answer.send.is_empty() && answer.save.is_empty() && answer.apply.is_empty());
        assert_eq!((answer.term, answer.leader, answer.index, answer.disk), (None, None, None, None));
        assert_eq!((answer.timer, answer.reply), (Some(None), Some("null")));
    }

    #[test]
    fn accepts_any_letter_case_and_a_byte_order_mark() {
        let line = r#"{"TERM":2,"Send":[{"To":2,"RPC":"A","Args":{"X":1}}],"Save":{"Log":1},
            "Apply":[{"Index":1,"Command":"x"}]}"#;
        let line = format!("\u{feff}{line}");
        let answer = Answer::parse(&line).expect("an answer");
        assert_eq!(answer.send, [(2, r#""rpc":"A","args":{"X":1}"#.to_owned())]);
        assert_eq!((answer.term, answer.save), (Some(Term(2)), vec![("Log".to_owned(), "1")]));
        assert_eq!(answer.apply, [Applied { index: Index(1), command: Some(Command::from(&b"x"[..])) }]);
    }

    #[test]
    fn timers_are_rounded_up_to_at_least_one_millisecond() {
        for (asked, millis) in
            [("-3", 1), ("0", 1), ("0.32", 1), ("7", 7), ("7.0001", 8), ("1e99", 1_000_000_000)]
        {
            let timer = Answer::parse(&format!("{{\"timer\":{asked}}}")).map(|answer| answer.timer);
            assert_eq!(timer, Ok(Some(Some(Micros::from_millis(millis)))), "{asked}");
        }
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
            (r#"{"timer":"soon"}"#, AnswerError::Not("timer", ValueKind::Millis)),
            (r#"{"timer":NaN}"#, AnswerError::Not("timer", ValueKind::Millis)),
            (r#"{"TimeOut":null}"#, AnswerError::UnknownField("TimeOut".to_owned())),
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
