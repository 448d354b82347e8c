//! Parses `hang` events, which list the blocked goroutines of a server.

use crate::file_formats::json::Json;
use crate::model::{Hang, Waiting};
use raftglass_raft::ServerId;

pub(crate) fn parse_hang(object: &Json<'_>, line: usize, time: u64, server: ServerId) -> Option<Hang> {
    let held = object.get("held").map(Json::items).unwrap_or_default();
    Some(Hang {
        line,
        time,
        server,
        waits: parse_goroutine(object.get("waits")?)?,
        held: held.iter().filter_map(parse_goroutine).collect(),
    })
}

fn parse_goroutine(object: &Json<'_>) -> Option<Waiting> {
    let text = |name| object.get(name).and_then(Json::as_str).map(str::to_owned);
    Some(Waiting {
        method: text("in").unwrap_or_default(),
        at: text("at")?,
        code: text("code").unwrap_or_default(),
        for_lock: object.get("lock").and_then(Json::as_bool).unwrap_or_default(),
        holds_since: text("since"),
    })
}
