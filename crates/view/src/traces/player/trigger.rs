//! Reads the event that a program was given in a step.

use raftglass_raft::ServerId;
use raftglass_trace::{Json, Step};

/// The kind of event that a program handles in a step. A message has its sender.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Trigger {
    Start,
    Timer,
    Command,
    Request(ServerId),
    Reply(ServerId),
    Unknown,
}

impl Trigger {
    pub fn of(step: &Step) -> Trigger {
        // The IDs of a trace's servers are their numbers plus 1.
        let from = || ServerId::new(u8::try_from(field(step, "\"from\":")?.as_u64()?).ok()?.checked_add(1)?);
        match field(step, "\"event\":").as_ref().and_then(Json::as_str) {
            Some("start") => Trigger::Start,
            Some("timer") => Trigger::Timer,
            Some("command") => Trigger::Command,
            Some("request") => from().map_or(Trigger::Unknown, Trigger::Request),
            Some("reply") => from().map_or(Trigger::Unknown, Trigger::Reply),
            _ => Trigger::Unknown,
        }
    }
}

/// Returns the value after the first `key`, which includes its quotes and colon. The event is not parsed as a
/// whole, because the middle of a long one is missing. The lab writes its own fields before the program's.
pub(super) fn field<'a>(step: &'a Step, key: &str) -> Option<Json<'a>> {
    Json::read(step.given.split_once(key)?.1).map(|(value, _)| value)
}
