//! Writes a run as a trace in the format of `docs/reference/trace-format.md`, for the checker in [`trace`](raftglass_trace).

use super::event_log::{EventLog, TraceEvent};
use crate::model::servers::{Applied, Call};
use raftglass_trace::quoted;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt::{self, Write as _};

/// Start time of a trace, in microseconds since the Unix epoch. With epoch times, the trace reader need not
/// guess the unit.
pub const TRACE_EPOCH: u64 = 1_600_000_000_000_000;
/// Reply delay in microseconds above which a reply is marked as late in the trace.
const LATE_THRESHOLD_MICROS: u64 = 500;

/// Formats the event log of the test `name` as a trace. The messages must be JSON.
pub(crate) fn format_trace(event_log: &EventLog, name: &str, failed: bool) -> String {
    let mut writer = Writer::default();
    let events = event_log.events();
    let starts = events.iter().take_while(|(_, event)| matches!(event, TraceEvent::Started(_))).count();
    for (index, (time, trace_event)) in events.iter().enumerate() {
        if index == starts {
            writer.write_line(*time, format_args!("\"event\":\"test\",\"name\":{}", quoted(name)));
        }
        match trace_event {
            // With empty disks, the checker can tell a bootstrap entry from one of an earlier run.
            // `records` declares one cluster, even if some servers never exchange a call.
            TraceEvent::Started(server) if index < starts => {
                writer.write_line(
                    *time,
                    format_args!(
                        "\"event\":\"start\",\"at\":{},\"records\":[\"groups\"],\"state\":[]",
                        server.number()
                    ),
                );
            }
            _ => writer.write_event(*time, trace_event),
        }
    }
    // Requests without a reply are written as lost replies, with the time until their delivery.
    for call in std::mem::take(&mut writer.unanswered).into_values() {
        let way = writer.times.get(&call.0.number).map_or(0, |time| time.saturating_sub(call.0.sent));
        writer.write_lost(call.0.sent, call, "reply", &format!(",\"delivered\":{way}"));
    }
    let end = events.last().map_or(0, |(time, _)| time + 1);
    writer.write_line(end, format_args!("\"event\":\"end\",\"failed\":{failed}"));
    writer.trace
}

#[derive(Default)]
struct Writer<'a> {
    trace: String,
    /// For each request's sequence number, the time in microseconds at which it was delivered, later replaced
    /// by the time of its reply.
    times: BTreeMap<u64, u64>,
    /// Delivered requests without a reply, by sequence number.
    unanswered: BTreeMap<u64, &'a Call>,
}

impl<'a> Writer<'a> {
    fn write_line(&mut self, time: u64, fields: fmt::Arguments<'_>) {
        // Writing into a string cannot fail.
        let _ = writeln!(self.trace, "{{\"t\":{},{fields}}}", TRACE_EPOCH + time);
    }

    fn write_event(&mut self, time: u64, trace_event: &'a TraceEvent) {
        let (event, server) = match trace_event {
            TraceEvent::Started(server) => ("start", server),
            TraceEvent::Stopped(server) => ("crash", server),
            TraceEvent::Connected(server) => ("connect", server),
            TraceEvent::Disconnected(server) => ("disconnect", server),
            TraceEvent::Saved(server) => ("save", server),
            TraceEvent::Applied(server, Applied { index, command }) => {
                let command = command.as_ref().map(|command| quoted(&as_text(command)));
                let (at, command) = (server.number(), command.unwrap_or_else(|| "null".to_owned()));
                return self.write_line(
                    time,
                    format_args!("\"event\":\"apply\",\"at\":{at},\"index\":{index},\"command\":{command}"),
                );
            }
            TraceEvent::RequestDelivered(call) => {
                self.times.insert(call.0.number, time);
                self.unanswered.insert(call.0.number, call);
                return;
            }
            TraceEvent::Replied(call, reply) => return self.write_reply(time, call, reply),
            TraceEvent::ReplyDelivered(call) => {
                let after = time.saturating_sub(self.times.remove(&call.0.number).unwrap_or(time));
                if after > LATE_THRESHOLD_MICROS {
                    self.write_line(time, format_args!("\"n\":{},\"late\":{after}", call.0.number));
                }
                return;
            }
            TraceEvent::LostRequest(call) => return self.write_lost(time, call, "request", ""),
            TraceEvent::LostReply(call) => return self.write_lost(time, call, "reply", ""),
        };
        self.write_line(time, format_args!("\"event\":\"{event}\",\"at\":{}", server.number()));
    }

    fn write_reply(&mut self, time: u64, call: &Call, reply: &[u8]) {
        self.unanswered.remove(&call.0.number);
        let delivered_at = self.times.insert(call.0.number, time).unwrap_or(time);
        let (number, way, us) =
            (call.0.number, delivered_at.saturating_sub(call.0.sent), time - delivered_at);
        let (from, at) = (call.from().number(), call.to().number());
        let [request, reply] = [call.message(), reply].map(as_text);
        let numbers = format!("\"n\":{number},\"way\":{way},\"us\":{us},\"from\":{from},\"at\":{at}");
        self.write_line(delivered_at, format_args!("{numbers},{request},{reply}"));
    }

    fn write_lost(&mut self, time: u64, call: &Call, direction: &str, more_fields: &str) {
        let (number, sent) = (call.0.number, TRACE_EPOCH + call.0.sent);
        let (from, to) = (call.from().number(), call.to().number());
        let request = as_text(call.message());
        let numbers = format!("\"n\":{number},\"sent\":{sent},\"from\":{from},\"to\":\"{to}\"");
        self.write_line(time, format_args!("{numbers},\"lost\":\"{direction}\",{request}{more_fields}"));
    }
}

/// Equals [`String::from_utf8_lossy`], but is faster for valid text.
fn as_text(bytes: &[u8]) -> Cow<'_, str> {
    std::str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::Borrowed)
}
