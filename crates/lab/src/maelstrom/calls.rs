//! The messages between nodes, as a trace has them: requests, each with its reply.

use super::name;
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_trace::{Json, quoted};
use std::collections::{BTreeMap, VecDeque};

/// When runs begin in their traces: there, times since 1970 need no guess at their unit.
const BEGIN: u64 = 1_600_000_000_000_000;
/// How names of replies end that do not say to which message they reply.
const REPLIES: [&str; 6] = ["_ok", "_res", "_resp", "_reply", "_response", "_result"];

/// What nodes pass on for clients, which is none of Raft's.
const FOR_CLIENTS: [&str; 7] = ["read", "write", "cas", "read_ok", "write_ok", "cas_ok", "error"];

/// So many requests between two nodes may wait for their replies.
const MOST_OPEN: usize = 1_000;

#[derive(Default)]
pub(super) struct Calls {
    trace: String,
    /// In the order of sending.
    calls: Vec<Call>,
    /// Those without a reply that have come from one node to another, in that order.
    open: BTreeMap<(ServerId, ServerId), VecDeque<usize>>,
    last: u64,
}

struct Call {
    from: ServerId,
    to: ServerId,
    name: String,
    /// What the sender calls it, if anything.
    id: Option<i64>,
    args: String,
    sent: u64,
    came: Option<u64>,
    is_done: bool,
}

impl Calls {
    pub(super) fn new(nodes: u8) -> Calls {
        let mut calls = Calls::default();
        for node in (1..=nodes).filter_map(ServerId::new) {
            let time = calls.time(Micros::ZERO);
            calls.line(time, &format!("\"event\":\"start\",\"at\":{}", quoted(&name(node))));
        }
        let time = calls.time(Micros::ZERO);
        calls.line(time, "\"event\":\"test\",\"name\":\"lin-kv\"");
        calls
    }

    /// A time after all others.
    fn time(&mut self, now: Micros) -> u64 {
        self.last = now.0.max(self.last + 1);
        self.last
    }

    fn line(&mut self, time: u64, fields: &str) {
        self.trace.push_str(&format!("{{\"t\":{},{fields}}}\n", BEGIN + time));
    }

    /// A node has sent a message, which is so long on its way, or lost. Returns the number of a request that arrives.
    pub(super) fn sent(
        &mut self,
        now: Micros,
        (from, to): (ServerId, ServerId),
        body: &Json<'_>,
        way: Option<Micros>,
    ) -> Option<u64> {
        let kind = body.get("type").and_then(Json::as_str).unwrap_or_default();
        if FOR_CLIENTS.contains(&kind) {
            return None;
        }
        let time = self.time(now);
        let inside =
            body.fields().iter().filter(|field| !["type", "msg_id", "in_reply_to"].contains(&&*field.name));
        let inside: Vec<String> =
            inside.map(|field| format!("{}:{}", quoted(&field.name), field.raw)).collect();
        let args = format!("{{{}}}", inside.join(","));
        if let Some(place) = self.answered(from, to, kind, body.get("in_reply_to").and_then(Json::as_i64)) {
            self.replied(place, time, &args, way);
            return None;
        }
        let id = body.get("msg_id").and_then(Json::as_i64);
        self.calls.push(Call {
            from,
            to,
            name: kind.to_owned(),
            id,
            args,
            sent: time,
            came: None,
            is_done: way.is_none(),
        });
        if way.is_none() {
            self.lost(self.calls.len() - 1, time, "request");
        }
        way.map(|_| self.calls.len() as u64)
    }

    /// A request has come to its node.
    pub(super) fn came(&mut self, number: u64, now: Micros) {
        let time = self.time(now);
        if let Some(call) = self.calls.get_mut(number as usize - 1) {
            call.came = Some(time);
            let open = self.open.entry((call.from, call.to)).or_default();
            open.push_back(number as usize - 1);
            open.drain(..open.len().saturating_sub(MOST_OPEN));
        }
    }

    /// Takes the request to which a message replies: the one that it names, or else the first of that kind that has come.
    fn answered(&mut self, from: ServerId, to: ServerId, kind: &str, id: Option<i64>) -> Option<usize> {
        let base = REPLIES.iter().find_map(|end| kind.strip_suffix(end));
        // `append_reply` answers `append_entries`.
        let is_meant = |call: &Call| match id {
            Some(id) => call.id == Some(id),
            None => base.is_some_and(|base| call.name.starts_with(base)),
        };
        let open = self.open.get_mut(&(to, from))?;
        let place = open.iter().position(|place| self.calls.get(*place).is_some_and(is_meant))?;
        open.remove(place)
    }

    fn replied(&mut self, place: usize, time: u64, reply: &str, after: Option<Micros>) {
        let Some(call) = self.calls.get_mut(place) else { return };
        call.is_done = true;
        let came = call.came.unwrap_or(time);
        let (way, us) = (came.saturating_sub(call.sent), time.saturating_sub(came));
        let (from, at, rpc) = (quoted(&name(call.from)), quoted(&name(call.to)), quoted(&call.name));
        let numbers = format!("\"n\":{},\"way\":{way},\"us\":{us},\"from\":{from},\"at\":{at}", place + 1);
        let fields = format!("{numbers},\"rpc\":{rpc},\"args\":{},\"reply\":{reply}", call.args);
        self.line(came, &fields);
        match after {
            Some(after) => self.line(time, &format!("\"n\":{},\"late\":{}", place + 1, after.0)),
            None => self.lost(place, time, "reply"),
        }
    }

    fn lost(&mut self, place: usize, time: u64, what: &str) {
        let Some(call) = self.calls.get(place) else { return };
        let (from, to, rpc) = (quoted(&name(call.from)), quoted(&name(call.to)), quoted(&call.name));
        let numbers =
            format!("\"n\":{},\"sent\":{},\"from\":{from},\"to\":{to}", place + 1, BEGIN + call.sent);
        let fields = format!("{numbers},\"lost\":\"{what}\",\"rpc\":{rpc},\"args\":{}", call.args);
        self.line(time, &fields);
    }

    /// All lines. Nobody knows what was done with requests that have no reply.
    pub(super) fn trace(mut self) -> String {
        for place in 0..self.calls.len() {
            if self.calls.get(place).is_some_and(|call| !call.is_done) {
                let time = self.last;
                self.lost(place, time, "reply");
            }
        }
        let end = self.last + 1;
        self.line(end, "\"event\":\"end\"");
        self.trace
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reply_that_names_no_request_is_to_the_first_that_has_come() {
        let mut calls = Calls::new(2);
        let [one, two] = [1, 2].map(|number| ServerId::new(number).expect("a server"));
        let mut send = |time, between, message: &str| {
            let (body, _) = Json::read(message).expect("JSON");
            calls.sent(Micros(time), between, &body, Some(Micros(10)))
        };
        let first = send(10, (one, two), r#"{"type":"append_entries","term":1}"#).expect("a request");
        let second = send(20, (one, two), r#"{"type":"append_entries","term":2}"#).expect("a request");
        calls.came(second, Micros(30));
        calls.came(first, Micros(40));
        let (reply, _) = Json::read(r#"{"type":"append_reply","success":true}"#).expect("JSON");
        assert_eq!(calls.sent(Micros(50), (two, one), &reply, Some(Micros(10))), None);
        let trace = calls.trace();
        let replied = trace.lines().find(|line| line.contains("success")).expect("a reply");
        assert!(replied.contains(r#""args":{"term":2}"#), "{trace}");
    }
}
