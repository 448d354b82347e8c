//! A run as a trace, in the form of `docs/trace.md`, for the judge of [`trace`](raftglass_trace).

use super::record::{Happened, Record};
use super::servers::{Applied, Call};
use raftglass_trace::quoted;
use std::collections::BTreeMap;

/// When runs begin in their traces: there, times since 1970 need no guess at their unit.
const BEGIN: u64 = 1_600_000_000_000_000;
/// A reply that takes no longer is as good as there at once.
const AT_ONCE: u64 = 500;

/// The lines of a run whose messages are JSON; `name` is that of the test.
pub(super) fn written(record: &Record, name: &str, failed: bool) -> String {
    let mut writer = Writer::default();
    let events = record.events();
    let starts = events.iter().take_while(|(_, event)| matches!(event, Happened::Started(_))).count();
    for (place, (time, happened)) in events.iter().enumerate() {
        if place == starts {
            writer.line(*time, &format!("\"event\":\"test\",\"name\":{}", quoted(name)));
        }
        writer.event(*time, happened);
    }
    // Nobody knows what was done with requests that have no reply.
    for call in std::mem::take(&mut writer.open).into_values() {
        writer.lost(call.0.sent, call, "reply");
    }
    let end = events.last().map_or(0, |(time, _)| time + 1);
    writer.line(end, &format!("\"event\":\"end\",\"failed\":{failed}"));
    writer.trace
}

#[derive(Default)]
struct Writer<'a> {
    trace: String,
    /// When each request came, and then when it was replied to, by its number.
    times: BTreeMap<u64, u64>,
    /// Those that have come, and have no reply.
    open: BTreeMap<u64, &'a Call>,
}

impl<'a> Writer<'a> {
    fn line(&mut self, time: u64, fields: &str) {
        self.trace.push_str(&format!("{{\"t\":{},{fields}}}\n", BEGIN + time));
    }

    fn event(&mut self, time: u64, happened: &'a Happened) {
        let (event, server) = match happened {
            Happened::Started(server) => ("start", server),
            Happened::Stopped(server) => ("crash", server),
            Happened::Connected(server) => ("connect", server),
            Happened::Disconnected(server) => ("disconnect", server),
            Happened::Saved(server) => ("save", server),
            Happened::Applied(server, Applied { index, command }) => {
                let command = command.as_ref().map(|command| quoted(&String::from_utf8_lossy(command)));
                let (at, command) = (server.number(), command.unwrap_or_else(|| "null".to_owned()));
                let fields =
                    format!("\"event\":\"apply\",\"at\":{at},\"index\":{index},\"command\":{command}");
                return self.line(time, &fields);
            }
            Happened::Came(call) => {
                self.times.insert(call.0.number, time);
                self.open.insert(call.0.number, call);
                return;
            }
            Happened::Replied(call, reply) => return self.handled(time, call, reply),
            Happened::Heard(call) => {
                let after = time.saturating_sub(self.times.remove(&call.0.number).unwrap_or(time));
                if after > AT_ONCE {
                    self.line(time, &format!("\"n\":{},\"late\":{after}", call.0.number));
                }
                return;
            }
            Happened::LostRequest(call) => return self.lost(time, call, "request"),
            Happened::LostReply(call) => return self.lost(time, call, "reply"),
        };
        self.line(time, &format!("\"event\":\"{event}\",\"at\":{}", server.number()));
    }

    fn handled(&mut self, time: u64, call: &Call, reply: &[u8]) {
        self.open.remove(&call.0.number);
        let came = self.times.insert(call.0.number, time).unwrap_or(time);
        let (number, way, us) = (call.0.number, came.saturating_sub(call.0.sent), time - came);
        let (from, at) = (call.from().number(), call.to().number());
        let [asked, reply] = [call.message(), reply].map(String::from_utf8_lossy);
        let numbers = format!("\"n\":{number},\"way\":{way},\"us\":{us},\"from\":{from},\"at\":{at}");
        self.line(came, &format!("{numbers},{asked},{reply}"));
    }

    fn lost(&mut self, time: u64, call: &Call, what: &str) {
        let (number, sent) = (call.0.number, BEGIN + call.0.sent);
        let (from, to) = (call.from().number(), call.to().number());
        let asked = String::from_utf8_lossy(call.message());
        let numbers = format!("\"n\":{number},\"sent\":{sent},\"from\":{from},\"to\":\"{to}\"");
        self.line(time, &format!("{numbers},\"lost\":\"{what}\",{asked}"));
    }
}
