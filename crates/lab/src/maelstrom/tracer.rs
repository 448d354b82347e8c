//! Pairs the messages between Maelstrom nodes into requests and replies, and writes them as a trace.

use super::name;
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_trace::{Json, quoted};
use std::collections::{BTreeMap, VecDeque};

/// Start time of a trace, in microseconds since the Unix epoch. With epoch times, the trace reader need not
/// guess the unit.
const TRACE_EPOCH: u64 = 1_600_000_000_000_000;
/// Suffixes of Maelstrom message types that identify a message as a reply when it has no `in_reply_to` field.
const REPLY_SUFFIXES: [&str; 6] = ["_ok", "_res", "_resp", "_reply", "_response", "_result"];

/// Types of client messages that nodes forward. These are not Raft RPCs.
const CLIENT_MESSAGE_TYPES: [&str; 7] = ["read", "write", "cas", "read_ok", "write_ok", "cas_ok", "error"];

/// Maximum number of unanswered requests tracked for each pair of nodes.
const MAX_UNANSWERED: usize = 1_000;

#[derive(Default)]
pub(super) struct Tracer {
    trace: String,
    /// All requests, in sending order.
    calls: Vec<Call>,
    /// Indexes of delivered requests without a reply, by sender and recipient, in delivery order.
    unanswered: BTreeMap<(ServerId, ServerId), VecDeque<usize>>,
    last_time: u64,
    has_ambiguous_replies: bool,
}

struct Call {
    from: ServerId,
    to: ServerId,
    name: String,
    /// The request's Maelstrom message ID (its `msg_id` field), if any.
    id: Option<i64>,
    args: String,
    sent_at: u64,
    delivered_at: Option<u64>,
    is_done: bool,
}

impl Tracer {
    pub(super) fn new(nodes: u8) -> Tracer {
        let mut tracer = Tracer::default();
        for node in (1..=nodes).filter_map(ServerId::new) {
            let time = tracer.next_timestamp(Micros::ZERO);
            tracer.write_line(
                time,
                &format!("\"event\":\"start\",\"at\":{},\"records\":[\"groups\"]", quoted(&name(node))),
            );
        }
        let time = tracer.next_timestamp(Micros::ZERO);
        tracer.write_line(time, "\"event\":\"test\",\"name\":\"lin-kv\"");
        tracer
    }

    /// Returns a strictly increasing timestamp in microseconds, at least `now`.
    fn next_timestamp(&mut self, now: Micros) -> u64 {
        self.last_time = now.0.max(self.last_time + 1);
        self.last_time
    }

    fn write_line(&mut self, time: u64, fields: &str) {
        self.trace.push_str(&format!("{{\"t\":{},{fields}}}\n", TRACE_EPOCH + time));
    }

    /// Records a message between two nodes that arrives after `delay`, or is lost if that is `None`. Returns
    /// its sequence number, starting at 1, if it is a request that will be delivered.
    pub(super) fn on_send(
        &mut self,
        now: Micros,
        (from, to): (ServerId, ServerId),
        body: &Json<'_>,
        delay: Option<Micros>,
    ) -> Option<u64> {
        let kind = body.get("type").and_then(Json::as_str).unwrap_or_default();
        if CLIENT_MESSAGE_TYPES.contains(&kind) {
            return None;
        }
        let time = self.next_timestamp(now);
        let payload =
            body.fields().iter().filter(|field| !["type", "msg_id", "in_reply_to"].contains(&&*field.name));
        let payload: Vec<String> =
            payload.map(|field| format!("{}:{}", quoted(&field.name), field.raw)).collect();
        let args = format!("{{{}}}", payload.join(","));
        if let Some(index) = self.take_request(from, to, kind, body.get("in_reply_to").and_then(Json::as_i64))
        {
            self.write_reply(index, time, &args, delay);
            return None;
        }
        let id = body.get("msg_id").and_then(Json::as_i64);
        self.calls.push(Call {
            from,
            to,
            name: kind.to_owned(),
            id,
            args,
            sent_at: time,
            delivered_at: None,
            is_done: delay.is_none(),
        });
        if delay.is_none() {
            self.write_lost(self.calls.len() - 1, time, "request");
        }
        delay.map(|_| self.calls.len() as u64)
    }

    /// Records the delivery of the request with this sequence number.
    pub(super) fn on_deliver(&mut self, number: u64, now: Micros) {
        let time = self.next_timestamp(now);
        if let Some(call) = self.calls.get_mut(number as usize - 1) {
            call.delivered_at = Some(time);
            let unanswered = self.unanswered.entry((call.from, call.to)).or_default();
            unanswered.push_back(number as usize - 1);
            unanswered.drain(..unanswered.len().saturating_sub(MAX_UNANSWERED));
        }
    }

    /// Removes the unanswered request that a message of type `kind` replies to, and returns its index, or
    /// `None` if there is none. Matches by the message ID `id` if given, or else takes the earliest delivered
    /// request of the corresponding type.
    fn take_request(&mut self, from: ServerId, to: ServerId, kind: &str, id: Option<i64>) -> Option<usize> {
        let base = REPLY_SUFFIXES.iter().find_map(|end| kind.strip_suffix(end));
        // `append_reply` answers `append_entries`.
        let is_match = |call: &Call| match id {
            Some(id) => call.id == Some(id),
            None => base.is_some_and(|base| call.name.starts_with(base)),
        };
        let unanswered = self.unanswered.get_mut(&(to, from))?;
        let mut candidates = unanswered.iter().map(|index| self.calls.get(*index).is_some_and(is_match));
        let index = candidates.position(|is_match| is_match)?;
        self.has_ambiguous_replies |= candidates.any(|is_match| is_match);
        unanswered.remove(index)
    }

    /// Returns whether a reply has matched several requests, and so may be paired with the wrong one.
    pub(super) fn has_ambiguous_replies(&self) -> bool {
        self.has_ambiguous_replies
    }

    fn write_reply(&mut self, index: usize, time: u64, reply: &str, after: Option<Micros>) {
        let Some(call) = self.calls.get_mut(index) else { return };
        call.is_done = true;
        let delivered_at = call.delivered_at.unwrap_or(time);
        let (way, us) = (delivered_at.saturating_sub(call.sent_at), time.saturating_sub(delivered_at));
        let (from, at, rpc) = (quoted(&name(call.from)), quoted(&name(call.to)), quoted(&call.name));
        let numbers = format!("\"n\":{},\"way\":{way},\"us\":{us},\"from\":{from},\"at\":{at}", index + 1);
        let fields = format!("{numbers},\"rpc\":{rpc},\"args\":{},\"reply\":{reply}", call.args);
        self.write_line(delivered_at, &fields);
        match after {
            Some(after) => self.write_line(time, &format!("\"n\":{},\"late\":{}", index + 1, after.0)),
            None => self.write_lost(index, time, "reply"),
        }
    }

    fn write_lost(&mut self, index: usize, time: u64, direction: &str) {
        let Some(call) = self.calls.get(index) else { return };
        let (from, to, rpc) = (quoted(&name(call.from)), quoted(&name(call.to)), quoted(&call.name));
        let numbers = format!(
            "\"n\":{},\"sent\":{},\"from\":{from},\"to\":{to}",
            index + 1,
            TRACE_EPOCH + call.sent_at
        );
        let fields = format!("{numbers},\"lost\":\"{direction}\",\"rpc\":{rpc},\"args\":{}", call.args);
        self.write_line(time, &fields);
    }

    /// Returns the finished trace. Requests without a reply are written as lost replies, because their effect
    /// is unknown.
    pub(super) fn finish(mut self) -> String {
        for index in 0..self.calls.len() {
            if self.calls.get(index).is_some_and(|call| !call.is_done) {
                let time = self.last_time;
                self.write_lost(index, time, "reply");
            }
        }
        let end = self.last_time + 1;
        self.write_line(end, "\"event\":\"end\"");
        self.trace
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reply_without_id_matches_first_delivered_request() {
        let mut tracer = Tracer::new(2);
        let [one, two] = [1, 2].map(|number| ServerId::new(number).expect("a server"));
        let mut send = |time, between, message: &str| {
            let (body, _) = Json::read(message).expect("JSON");
            tracer.on_send(Micros(time), between, &body, Some(Micros(10)))
        };
        let first = send(10, (one, two), r#"{"type":"append_entries","term":1}"#).expect("a request");
        let second = send(20, (one, two), r#"{"type":"append_entries","term":2}"#).expect("a request");
        tracer.on_deliver(second, Micros(30));
        tracer.on_deliver(first, Micros(40));
        let (reply, _) = Json::read(r#"{"type":"append_reply","success":true}"#).expect("JSON");
        assert_eq!(tracer.on_send(Micros(50), (two, one), &reply, Some(Micros(10))), None);
        assert!(tracer.has_ambiguous_replies());
        let trace = tracer.finish();
        let replied = trace.lines().find(|line| line.contains("success")).expect("a reply");
        assert!(replied.contains(r#""args":{"term":2}"#), "{trace}");
    }
}
