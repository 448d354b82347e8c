//! Validation of the calls that a host page sends to the embedded frame.
//!
//! The host page is untrusted. Each field of a message is read as a plain [`Value`], and the message becomes
//! a [`Call`], becomes an [`InvalidCall`] that is reported to the host, or is ignored. `docs/reference/embedding-api.md`
//! describes the whole protocol, including replies and events.
//!
//! ```
//! # mod raftglass { pub use raftglass_embed as embed; }
//! use raftglass::embed::{Method, Value, read_call};
//!
//! let seek = |name: &str| match name {
//!     "raftglass" | "call" => Value::Number(1.0),
//!     "method" => Value::Text("seek".to_string()),
//!     "at" => Value::Number(1_500.0),
//!     _ => Value::Missing,
//! };
//! let call = read_call(seek).expect("the message is a call").expect("the call is valid");
//! assert_eq!(call.number, 1);
//! assert!(matches!(call.method, Method::Seek { at } if at.0 == 1_500_000));
//! assert!(read_call(|_| Value::Missing).is_none());
//! ```

use super::options::MAX_SEED;
use raftglass_sim::Micros;
use std::fmt;

/// The version of the message protocol. Adding a field does not change it, because receivers ignore unknown
/// fields.
pub const VERSION: u32 = 1;

/// Maximum length of a string field in a call, in bytes.
pub const MAX_TEXT_BYTES: usize = 100_000;

/// Maximum virtual time that a call can seek to: one hour.
pub const MAX_SEEK_TIME: Micros = Micros::from_millis(3_600_000);

/// The JavaScript value of one message field, reduced to the types that the protocol uses.
#[derive(Clone, PartialEq, Debug)]
pub enum Value {
    /// The field is absent or `undefined`.
    Missing,
    /// A number.
    Number(f64),
    /// A string.
    Text(String),
    /// A value of any other type.
    Other,
}

/// A validated call from a host page.
#[derive(Clone, PartialEq, Debug)]
pub struct Call {
    /// The call ID, chosen by the host and echoed in the reply.
    pub number: u64,
    /// The method and its arguments.
    pub method: Method,
}

/// A method that a host page can call, with its arguments.
#[derive(Clone, PartialEq, Debug)]
pub enum Method {
    /// `hello`: requests the data that the frame sent in its `ready` event, for hosts that start listening
    /// late.
    Hello,
    /// `play`: starts playback.
    Play,
    /// `pause`: pauses playback.
    Pause,
    /// `step`: advances to the next event.
    Step,
    /// `seek`: moves to an earlier or later time in the run.
    Seek {
        /// The target virtual time.
        at: Micros,
    },
    /// `run`: executes script lines at the current position in the run.
    Run {
        /// The script text.
        lines: String,
    },
    /// `cancel`: cancels a pending call.
    Cancel {
        /// The ID of the call to cancel.
        which: u64,
    },
    /// `state`: requests a snapshot of the cluster.
    State,
    /// `reset`: restarts the run, or replaces it with a new one.
    Reset {
        /// The script of the new run, or `None` to restart the current run.
        script: Option<String>,
    },
    /// `set`: changes a URL parameter during the run.
    Set {
        /// The parameter's name.
        name: String,
        /// The new value, in the same syntax as in the URL.
        value: String,
    },
}

/// A malformed call from a host page, with the ID needed for the error reply.
#[derive(Clone, PartialEq, Debug)]
pub struct InvalidCall {
    /// The call ID.
    pub number: u64,
    /// The reason why the call is invalid.
    pub why: CallError,
}

/// The reason why a call is invalid. The messages are for developers of host pages, so they are always in
/// English.
#[derive(Clone, PartialEq, Debug)]
pub enum CallError {
    /// The call uses an unsupported protocol version.
    Version,
    /// The method name is unknown.
    Method(String),
    /// The `method` field is missing or is not a string.
    NoMethod,
    /// A field is missing, or has the wrong type or an invalid value.
    Field {
        /// The field's name.
        name: &'static str,
        /// A description of the valid values.
        wanted: &'static str,
    },
    /// The named string field is longer than [`MAX_TEXT_BYTES`].
    TooLong(&'static str),
}

/// The methods that a host page can call, as a comma-separated list for the error message about an unknown or
/// missing method.
const METHODS: &str = "hello, play, pause, step, seek, run, cancel, state, reset, set";

/// Maximum number of characters of an unknown method name that an error quotes.
const MAX_QUOTED_CHARS: usize = 40;

impl fmt::Display for CallError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CallError::Version => write!(f, "unsupported protocol version, expected {VERSION}"),
            CallError::Method(name) => {
                let quoted: String = name.chars().take(MAX_QUOTED_CHARS).collect();
                write!(f, "unknown method {quoted:?}, expected one of {METHODS}")
            }
            CallError::NoMethod => write!(f, "method must be one of {METHODS}"),
            CallError::Field { name, wanted } => write!(f, "{name} must be {wanted}"),
            CallError::TooLong(name) => write!(f, "{name} is longer than {MAX_TEXT_BYTES} bytes"),
        }
    }
}

/// Parses a message from a host page, using `field` to look up its fields by name. Unknown fields are
/// ignored.
///
/// Returns `None` if the message has no numeric `raftglass` field or no valid call ID. Such a message gets no
/// reply.
///
/// # Errors
/// Returns an [`InvalidCall`] if the message has a call ID but is otherwise invalid.
pub fn read_call(field: impl Fn(&str) -> Value) -> Option<Result<Call, InvalidCall>> {
    let version = match field("raftglass") {
        Value::Number(version) => version,
        _ => return None,
    };
    let number = match field("call") {
        Value::Number(number) => to_safe_integer(number)?,
        _ => return None,
    };
    let method = if version == f64::from(VERSION) { read_method(&field) } else { Err(CallError::Version) };
    Some(match method {
        Ok(method) => Ok(Call { number, method }),
        Err(why) => Err(InvalidCall { number, why }),
    })
}

fn read_method(field: &impl Fn(&str) -> Value) -> Result<Method, CallError> {
    let Value::Text(name) = field("method") else { return Err(CallError::NoMethod) };
    Ok(match name.as_str() {
        "hello" => Method::Hello,
        "play" => Method::Play,
        "pause" => Method::Pause,
        "step" => Method::Step,
        "seek" => Method::Seek { at: read_time(field, "at")? },
        "run" => Method::Run { lines: read_text(field, "lines")? },
        "cancel" => {
            let error = CallError::Field { name: "which", wanted: "the ID of a call" };
            let Value::Number(which) = field("which") else { return Err(error) };
            Method::Cancel { which: to_safe_integer(which).ok_or(error)? }
        }
        "state" => Method::State,
        "reset" => Method::Reset {
            script: match field("script") {
                Value::Missing => None,
                _ => Some(read_text(field, "script")?),
            },
        },
        "set" => Method::Set { name: read_text(field, "name")?, value: read_text(field, "value")? },
        _ => return Err(CallError::Method(name)),
    })
}

/// Converts `number` to an integer if it is a whole number from 0 to 2^53 − 1.
fn to_safe_integer(number: f64) -> Option<u64> {
    // Conversions between `f64` and `u64` are exact below 2^53.
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, clippy::cast_precision_loss)]
    let fits = number.fract() == 0.0 && (0.0..=MAX_SEED as f64).contains(&number);
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
    fits.then_some(number as u64)
}

/// Reads the message field `name` as a virtual time in milliseconds. Fails unless it is a number from 0 to
/// one hour.
fn read_time(field: &impl Fn(&str) -> Value, name: &'static str) -> Result<Micros, CallError> {
    let error =
        CallError::Field { name, wanted: "a number of milliseconds of virtual time, from 0 to 3600000" };
    let Value::Number(millis) = field(name) else { return Err(error) };
    // Round to microseconds. An hour has far fewer than 2^53 of them.
    to_safe_integer((millis * 1e3).round()).map(Micros).filter(|at| *at <= MAX_SEEK_TIME).ok_or(error)
}

fn read_text(field: &impl Fn(&str) -> Value, name: &'static str) -> Result<String, CallError> {
    match field(name) {
        Value::Text(text) if text.len() <= MAX_TEXT_BYTES => Ok(text),
        Value::Text(_) => Err(CallError::TooLong(name)),
        _ => Err(CallError::Field { name, wanted: "a string" }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(fields: &[(&str, Value)]) -> Option<Result<Call, InvalidCall>> {
        let find =
            |name: &str| fields.iter().find(|(known, _)| *known == name).map(|(_, value)| value.clone());
        read_call(|name| find(name).unwrap_or(Value::Missing))
    }

    fn call(method: &str, more: &[(&'static str, Value)]) -> Result<Method, CallError> {
        let first = [
            ("raftglass", Value::Number(1.0)),
            ("call", Value::Number(7.0)),
            ("method", Value::Text(method.to_string())),
        ];
        match read(&[&first[..], more].concat()).expect("the message is a call") {
            Ok(Call { number, method }) => {
                assert_eq!(number, 7);
                Ok(method)
            }
            Err(InvalidCall { number, why }) => {
                assert_eq!(number, 7);
                Err(why)
            }
        }
    }

    fn string(text: &str) -> Value {
        Value::Text(text.to_string())
    }

    #[test]
    fn parses_every_method() {
        let plain = [
            ("hello", Method::Hello),
            ("play", Method::Play),
            ("pause", Method::Pause),
            ("step", Method::Step),
        ];
        for (name, method) in plain {
            assert_eq!(call(name, &[]), Ok(method));
        }
        assert_eq!(call("state", &[]), Ok(Method::State));
        assert_eq!(call("cancel", &[("which", Value::Number(6.0))]), Ok(Method::Cancel { which: 6 }));
        assert_eq!(call("seek", &[("at", Value::Number(0.25))]), Ok(Method::Seek { at: Micros(250) }));
        let lines = "crash S1".to_string();
        assert_eq!(call("run", &[("lines", string(&lines))]), Ok(Method::Run { lines }));
        assert_eq!(call("reset", &[]), Ok(Method::Reset { script: None }));
        let script = "raftglass".to_string();
        assert_eq!(call("reset", &[("script", string(&script))]), Ok(Method::Reset { script: Some(script) }));
        let (name, value) = ("speed".to_string(), "1/50".to_string());
        assert_eq!(
            call("set", &[("name", string(&name)), ("value", string(&value))]),
            Ok(Method::Set { name, value })
        );
    }

    #[test]
    fn ignores_unrelated_messages() {
        for (version, number) in [
            (Value::Missing, Value::Number(1.0)),
            (string("1"), Value::Number(1.0)),
            (Value::Number(1.0), Value::Missing),
            (Value::Number(1.0), string("7")),
            (Value::Number(1.0), Value::Number(-1.0)),
            (Value::Number(1.0), Value::Number(0.5)),
            (Value::Number(1.0), Value::Number(f64::NAN)),
            (Value::Number(1.0), Value::Number(1e300)),
        ] {
            let method = ("method", string("play"));
            assert_eq!(read(&[("raftglass", version), ("call", number), method]), None);
        }
    }

    #[test]
    fn reports_invalid_calls() {
        assert_eq!(call("explode", &[]), Err(CallError::Method("explode".to_string())));
        for at in [-1.0, f64::INFINITY, f64::NAN, 3_600_001.0] {
            assert!(
                matches!(
                    call("seek", &[("at", Value::Number(at))]),
                    Err(CallError::Field { name: "at", .. })
                ),
                "{at}"
            );
        }
        assert!(matches!(call("seek", &[("at", string("5"))]), Err(CallError::Field { .. })));
        assert!(matches!(call("run", &[]), Err(CallError::Field { name: "lines", .. })));
        assert!(matches!(call("cancel", &[]), Err(CallError::Field { name: "which", .. })));
        assert!(matches!(call("reset", &[("script", Value::Other)]), Err(CallError::Field { .. })));
        let long = string(&"x".repeat(MAX_TEXT_BYTES + 1));
        assert_eq!(call("run", &[("lines", long)]), Err(CallError::TooLong("lines")));
        let other =
            [("raftglass", Value::Number(2.0)), ("call", Value::Number(3.0)), ("method", string("play"))];
        assert_eq!(read(&other), Some(Err(InvalidCall { number: 3, why: CallError::Version })));
        let none = [("raftglass", Value::Number(1.0)), ("call", Value::Number(3.0))];
        assert_eq!(read(&none), Some(Err(InvalidCall { number: 3, why: CallError::NoMethod })));
    }

    #[test]
    fn error_truncates_unknown_method_name() {
        let message = CallError::Method("<img src=x>".repeat(1_000)).to_string();
        assert!(message.len() < 200 && message.contains("hello, play"), "{message}");
    }
}
