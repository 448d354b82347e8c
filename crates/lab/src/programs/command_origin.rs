//! Checks that a program applies only commands that reached it through an event or its disk, and not, for
//! example, through a file that all servers share.
//!
//! Programs may encode commands as they like, so a missing text alone proves nothing.

use crate::model::servers::Event;
use raftglass_raft::ServerId;
use raftglass_trace::Json;
use std::collections::{BTreeMap, BTreeSet};

/// Minimum length in bytes of a command that counts as incompressible. The lab's long commands are random
/// letters, which no encoding shrinks to half their size. Its short commands are predictable.
const MIN_RANDOM_BYTES: usize = 1000;

/// The result of checking an applied command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Origin {
    /// The process received the command's text, or the command needs no further check.
    Valid,
    /// The process may have received the command in an encoded form.
    Unknown,
    /// The process cannot have received the command.
    NotReceived,
}

/// Tracks which commands each server's process has received.
pub(super) struct OriginChecker {
    /// The commands proposed in this run, each with a unique number.
    commands: BTreeMap<String, usize>,
    /// The distinct lengths of these commands, in bytes.
    lengths: BTreeSet<usize>,
    /// Whether a message has carried a command as a plain string.
    sends_text: bool,
    processes: Vec<Received>,
}

/// A summary of the events of one process.
#[derive(Clone, Default)]
struct Received {
    /// Numbers of the commands that occurred as text, or were already reported as unknown.
    commands: BTreeSet<usize>,
    /// Whether a value occurred that could be an encoded command: another string, or a list of numbers.
    has_opaque_value: bool,
    /// Total size of the events.
    bytes: usize,
    /// Minimum size of an encoding of the commands that were applied without occurring as text.
    needed_bytes: usize,
}

impl OriginChecker {
    pub(super) fn new(servers: u8) -> OriginChecker {
        OriginChecker {
            commands: BTreeMap::new(),
            lengths: BTreeSet::new(),
            sends_text: false,
            processes: vec![Received::default(); usize::from(servers)],
        }
    }

    /// Records an event, which was sent to the server as `line`.
    pub(super) fn record(&mut self, id: ServerId, event: &Event<'_>, line: &str) {
        if let Event::Start = event {
            self.processes[id.position()] = Received::default();
        }
        self.processes[id.position()].bytes += line.len();
        let payload = match event {
            Event::Timer(_) => return,
            Event::Command(command) => {
                let next = self.commands.len();
                let number = *self.commands.entry((*command).to_owned()).or_insert(next);
                self.lengths.insert(command.len());
                self.processes[id.position()].commands.insert(number);
                return;
            }
            Event::Start => "disk",
            Event::Request(_) => "args",
            Event::Reply(..) => "reply",
        };
        let parsed = Json::read(line);
        match parsed.as_ref().and_then(|(event, _)| event.get(payload)) {
            Some(value) => self.scan(id, value, !matches!(event, Event::Start)),
            None => self.processes[id.position()].has_opaque_value = true,
        }
    }

    /// Records the commands and the opaque values in a message or a disk.
    fn scan(&mut self, id: ServerId, value: &Json<'_>, is_message: bool) {
        let process = &mut self.processes[id.position()];
        match value {
            Json::Null | Json::Bool(_) => {}
            // Some commands are numerals, which a program may convert.
            Json::Number(digits) => process.commands.extend(self.commands.get(*digits)),
            Json::Text(text) => match self.commands.get(&**text) {
                Some(number) => {
                    process.commands.insert(*number);
                    self.sends_text |= is_message;
                }
                None => {
                    process.has_opaque_value |= !text.is_empty();
                    self.scan_text(id, text);
                }
            },
            Json::List(items) => {
                process.has_opaque_value |= matches!(items[..], [Json::Number(_), Json::Number(_), ..]);
                items.iter().for_each(|item| self.scan(id, item, is_message));
            }
            Json::Object(fields) => {
                for field in fields {
                    self.scan_text(id, &field.name);
                    self.scan(id, &field.value, is_message);
                }
            }
        }
    }

    /// Records the commands that occur as whole words in a longer string, such as JSON inside JSON.
    fn scan_text(&mut self, id: ServerId, text: &str) {
        let is_word = |at: usize| text.as_bytes().get(at).is_some_and(u8::is_ascii_alphanumeric);
        for start in (0..text.len()).filter(|start| *start == 0 || !is_word(start - 1)) {
            let ends = self.lengths.iter().map(|length| start + length).filter(|end| !is_word(*end));
            let found = ends.filter_map(|end| self.commands.get(text.get(start..end)?));
            self.processes[id.position()].commands.extend(found);
        }
    }

    /// Checks a command that a server has applied.
    pub(super) fn check(&mut self, id: ServerId, command: &str) -> Origin {
        let process = &mut self.processes[id.position()];
        // An entry that no client proposed, such as a no-op with a text, is left to the test's own checks.
        if self.commands.get(command).is_none_or(|number| !process.commands.insert(*number)) {
            return Origin::Valid;
        }
        if command.len() >= MIN_RANDOM_BYTES {
            process.needed_bytes += command.len() / 2;
        }
        // A program that sends text may still encode its disk or a snapshot.
        let is_readable = self.sends_text && !process.has_opaque_value;
        if is_readable || process.needed_bytes > process.bytes {
            Origin::NotReceived
        } else {
            Origin::Unknown
        }
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::model::servers::{Call, PendingCall};
    use std::rc::Rc;

    fn server(number: u8) -> ServerId {
        ServerId::new(number).unwrap()
    }

    /// Returns a request from S1 to S2 with these arguments.
    pub(crate) fn call(args: &str) -> Call {
        Call(Rc::new(PendingCall {
            from: server(1),
            to: server(2),
            message: format!(r#""rpc":"A","args":{args}"#).into_bytes(),
            number: 1,
            sent: 0,
            from_incarnation: 0,
            to_incarnation: 0,
        }))
    }

    fn after_proposing(commands: &[&str]) -> OriginChecker {
        let mut checker = OriginChecker::new(3);
        commands.iter().for_each(|command| checker.record(server(1), &Event::Command(command), ""));
        checker
    }

    fn receive(checker: &mut OriginChecker, args: &str) {
        checker.record(server(2), &Event::Request(&call(args)), &format!(r#"{{"args":{args}}}"#));
    }

    #[test]
    fn missing_text_fails_only_if_all_messages_are_readable() {
        for (args, expected) in [
            (r#"{"entries":[[1,"set 1"]]}"#, Origin::Valid),
            (r#"{"entries":"[[1,\"set 1\"]]"}"#, Origin::Valid),
            (r#"{"entries":{"set 1":1}}"#, Origin::Valid),
            (r#"{"entries":[[1,"set 12"]]}"#, Origin::NotReceived),
            (r#"{"entries":"1:set 12"}"#, Origin::Unknown),
            (r#"{"entries":["c2V0IDE="]}"#, Origin::Unknown),
            (r#"{"entries":["set 12"],"snapshot":"c2V0IDE="}"#, Origin::Unknown),
            (r#"{"entries":["set 12"],"snapshot":[115,101,116,32,49]}"#, Origin::Unknown),
            (r#"{"commit":1}"#, Origin::Unknown),
        ] {
            let mut checker = after_proposing(&["set 1", "set 12"]);
            receive(&mut checker, args);
            assert_eq!(checker.check(server(2), "set 1"), expected, "{args}");
            assert_eq!(checker.check(server(1), "set 1"), Origin::Valid);
        }
    }

    #[test]
    fn a_new_process_has_only_its_disk() {
        for (disk, expected) in [
            (r#"{"log":["set 1"]}"#, Origin::Valid),
            (r#"{"log":"c2V0IDE="}"#, Origin::Unknown),
            (r#"{"term":1}"#, Origin::NotReceived),
        ] {
            let mut checker = after_proposing(&["set 1"]);
            receive(&mut checker, r#"{"entries":["set 1"]}"#);
            checker.record(server(2), &Event::Start, &format!(r#"{{"disk":{disk}}}"#));
            assert_eq!(checker.check(server(2), "set 1"), expected, "{disk}");
        }
    }

    #[test]
    fn long_commands_need_enough_bytes_in_any_encoding() {
        let commands = ["a", "b"].map(|letter| letter.repeat(5000));
        let mut checker = after_proposing(&[&commands[0], &commands[1]]);
        receive(&mut checker, &format!(r#"{{"compressed":"{}"}}"#, "z".repeat(3000)));
        assert_eq!(checker.check(server(2), &commands[0]), Origin::Unknown);
        assert_eq!(checker.check(server(2), &commands[1]), Origin::NotReceived);
    }
}
