//! The line with which a program answers an event: read strictly, since a field that is misspelled would be one that is missing.

use super::servers::Applied;
use raftglass_raft::{Command, Index, Term};
use raftglass_sim::Micros;
use raftglass_trace::{Field, Json};

/// What is wrong with an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Mistake {
    /// It is no object of JSON.
    NoObject,
    /// Something follows the object.
    More,
    /// There is no field of this name.
    UnknownField(String),
    /// A field is missing: the first is that of which it is a part.
    Lacks(&'static str, &'static str),
    /// The value of a field is not of its kind.
    Not(&'static str, Kind),
    /// A message to a server that there is not, or to the sender itself.
    NoServer(u64),
    /// More messages than [`MOST_MESSAGES`].
    TooManyMessages(usize),
    /// A request has to have a reply.
    NoReply,
    /// A reply, though nobody has asked.
    ReplyToNobody,
    /// A leader was given a command, and does not say where it stands.
    NoIndex,
}

/// What the value of a field has to be.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// A whole number that is not negative.
    Number,
    /// A whole number from 1 on.
    Index,
    /// Milliseconds, 1 at least.
    Millis,
    /// `true` or `false`.
    YesOrNo,
    /// A text.
    Text,
    /// An object.
    Object,
    /// A list.
    List,
}

/// No answer may have more messages.
pub const MOST_MESSAGES: usize = 1000;

/// What a program answers to an event.
#[derive(Default)]
pub(super) struct Answer<'a> {
    /// The number of a server, and the message as it goes on.
    pub(super) send: Vec<(u64, String)>,
    /// The value; `null` for none.
    pub(super) reply: Option<&'a str>,
    /// Names and values.
    pub(super) save: Vec<(String, &'a str)>,
    pub(super) apply: Vec<Applied>,
    /// How long it wants to sleep, or that nobody wakes it.
    pub(super) timer: Option<Option<Micros>>,
    pub(super) term: Option<Term>,
    pub(super) leader: Option<bool>,
    pub(super) index: Option<Index>,
    /// Whether it can be given back what it has saved.
    pub(super) disk: Option<bool>,
}

impl<'a> Answer<'a> {
    pub(super) fn read(line: &'a str) -> Result<Answer<'a>, Mistake> {
        let (object, length) = Json::read(line).ok_or(Mistake::NoObject)?;
        if !matches!(object, Json::Object(_)) {
            return Err(Mistake::NoObject);
        }
        if !line.get(length..).unwrap_or_default().trim().is_empty() {
            return Err(Mistake::More);
        }
        let mut answer = Answer::default();
        for field in object.fields() {
            let value = &field.value;
            match &*field.name {
                "send" => answer.send = messages(value)?,
                "reply" => answer.reply = Some(field.raw),
                "save" => {
                    let kept = fields("save", value)?.iter();
                    answer.save = kept.map(|field| (field.name.clone().into_owned(), field.raw)).collect();
                }
                "apply" => {
                    answer.apply = items("apply", value)?.iter().map(applied).collect::<Result<_, _>>()?
                }
                "timer" => answer.timer = Some(timer(value)?),
                "term" => answer.term = Some(Term(value.as_u64().ok_or(Mistake::Not("term", Kind::Number))?)),
                "leader" => answer.leader = Some(yes("leader", value)?),
                "index" => answer.index = Some(index(value)?),
                "disk" => answer.disk = Some(yes("disk", value)?),
                other => return Err(Mistake::UnknownField(other.to_owned())),
            }
        }
        Ok(answer)
    }
}

fn messages(value: &Json<'_>) -> Result<Vec<(u64, String)>, Mistake> {
    let messages = items("send", value)?;
    if messages.len() > MOST_MESSAGES {
        return Err(Mistake::TooManyMessages(messages.len()));
    }
    let message = |message: &Json<'_>| {
        let part = |name| message.field(name).ok_or(Mistake::Lacks("send", name));
        if let Some(other) =
            fields("send", message)?.iter().find(|field| !["to", "rpc", "args"].contains(&&*field.name))
        {
            return Err(Mistake::UnknownField(other.name.clone().into_owned()));
        }
        let to = part("to")?.value.as_u64().ok_or(Mistake::Not("to", Kind::Number))?;
        let (rpc, args) = (part("rpc")?, part("args")?);
        rpc.value.as_str().ok_or(Mistake::Not("rpc", Kind::Text))?;
        fields("args", &args.value)?;
        Ok((to, format!("\"rpc\":{},\"args\":{}", rpc.raw, args.raw)))
    };
    messages.iter().map(message).collect()
}

fn applied(value: &Json<'_>) -> Result<Applied, Mistake> {
    let part = |name| value.field(name).ok_or(Mistake::Lacks("apply", name));
    let (at, command) = (index(&part("index")?.value)?, part("command")?);
    let command = match &command.value {
        Json::Null => None,
        Json::Text(text) => Some(Command::from(text.as_bytes())),
        _ => Some(Command::from(command.raw.as_bytes())),
    };
    Ok(Applied { index: at, command })
}

fn timer(value: &Json<'_>) -> Result<Option<Micros>, Mistake> {
    let Json::Number(digits) = value else {
        return if *value == Json::Null { Ok(None) } else { Err(Mistake::Not("timer", Kind::Millis)) };
    };
    let millis = digits.parse::<f64>().ok().filter(|millis| (1.0..1e9).contains(millis));
    millis.map(|millis| Some(Micros((millis * 1000.0) as u64))).ok_or(Mistake::Not("timer", Kind::Millis))
}

fn index(value: &Json<'_>) -> Result<Index, Mistake> {
    value.as_u64().filter(|index| *index > 0).map(Index).ok_or(Mistake::Not("index", Kind::Index))
}

fn yes(name: &'static str, value: &Json<'_>) -> Result<bool, Mistake> {
    if let Json::Bool(yes) = value { Ok(*yes) } else { Err(Mistake::Not(name, Kind::YesOrNo)) }
}

fn fields<'f, 'a>(name: &'static str, value: &'f Json<'a>) -> Result<&'f [Field<'a>], Mistake> {
    if let Json::Object(fields) = value { Ok(fields) } else { Err(Mistake::Not(name, Kind::Object)) }
}

fn items<'f, 'a>(name: &'static str, value: &'f Json<'a>) -> Result<&'f [Json<'a>], Mistake> {
    if let Json::List(items) = value { Ok(items) } else { Err(Mistake::Not(name, Kind::List)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mistake(line: &str) -> Option<Mistake> {
        Answer::read(line).err()
    }

    #[test]
    fn what_is_left_out_stays_as_it_was() {
        let answer = Answer::read("{}").expect("an answer");
        assert_eq!((answer.timer, answer.term, answer.leader), (None, None, None));
        let answer = Answer::read(r#"{"timer":150.5,"term":2,"leader":true,"save":{"log":[1, 2]}}"#).ok();
        let answer = answer.expect("an answer");
        assert_eq!(answer.timer, Some(Some(Micros(150_500))));
        assert_eq!((answer.term, answer.leader), (Some(Term(2)), Some(true)));
        assert_eq!(answer.save, [("log".to_owned(), "[1, 2]")]);
    }

    #[test]
    fn a_message_goes_on_as_it_is_written() {
        let answer = Answer::read(r#"{"send":[{"args":{"Term": 1.0},"to":2,"rpc":"RequestVote"}]}"#).ok();
        let message = r#""rpc":"RequestVote","args":{"Term": 1.0}"#.to_owned();
        assert_eq!(answer.expect("an answer").send, [(2, message)]);
    }

    #[test]
    fn each_mistake_is_told_by_its_name() {
        for (line, expected) in [
            ("got 3 votes", Mistake::NoObject),
            ("[1]", Mistake::NoObject),
            (r#"{"term":1"#, Mistake::NoObject),
            ("{} {}", Mistake::More),
            (r#"{"timeout":150}"#, Mistake::UnknownField("timeout".to_owned())),
            (r#"{"send":[{"to":2,"args":{}}]}"#, Mistake::Lacks("send", "rpc")),
            (r#"{"send":[{"to":"S2","rpc":"A","args":{}}]}"#, Mistake::Not("to", Kind::Number)),
            (r#"{"send":{"to":2}}"#, Mistake::Not("send", Kind::List)),
            (r#"{"apply":[{"index":0,"command":"x"}]}"#, Mistake::Not("index", Kind::Index)),
            (r#"{"timer":0}"#, Mistake::Not("timer", Kind::Millis)),
            (r#"{"leader":1}"#, Mistake::Not("leader", Kind::YesOrNo)),
            (r#"{"term":-1}"#, Mistake::Not("term", Kind::Number)),
        ] {
            assert_eq!(mistake(line), Some(expected), "{line}");
        }
        let many = vec![r#"{"to":2,"rpc":"A","args":{}}"#; MOST_MESSAGES + 1].join(",");
        assert_eq!(
            mistake(&format!("{{\"send\":[{many}]}}")),
            Some(Mistake::TooManyMessages(MOST_MESSAGES + 1))
        );
    }
}
