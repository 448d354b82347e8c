//! Fuzzes the readers of what programs print in `raftglass lab`: answers and Maelstrom messages. Any line must
//! be handled without a panic, and an error must name the server that printed it.

use super::engine::check;
use super::mutation::Mutations;
use bolero::TypeGenerator;
use raftglass::lab::maelstrom::{Maelstrom, name};
use raftglass::lab::{Actions, Event, Failure, Lines, NoAnswer, ProgramFault, Programs, Servers as _};
use raftglass::raft::ServerId;
use raftglass::sim::Micros;
use serde_json::{Value, json};

/// A leader's answer to the command `set x`, with every field.
const ANSWER: &str = r#"{"term":1,"Leader":true,"index":1,"timer":100.5,"reply":null,"disk":true,"save":{"log":"[[1,\"set x\"]]","old":null},"send":[{"to":2,"rpc":"AppendEntries","args":{"term":1,"entries":[[1,"set x"]]}}],"apply":[{"index":1,"command":"set x"}]}"#;

/// A mutation of a valid line, or arbitrary bytes.
#[derive(Clone, Debug, TypeGenerator)]
enum Line {
    Damaged(Mutations),
    Any(#[generator(bolero::produce::<Vec<u8>>().with().len(0..64_usize))] Vec<u8>),
}

impl Line {
    fn to_text(&self, valid: &str) -> String {
        match self {
            Line::Damaged(mutations) => mutations.to_text(valid),
            Line::Any(bytes) => String::from_utf8_lossy(bytes).into_owned(),
        }
    }
}

/// A program that gives the same answer to every event.
struct Fixed<'a>(&'a str);

impl Lines for Fixed<'_> {
    fn start(&mut self, _: ServerId) -> Result<(), NoAnswer> {
        Ok(())
    }

    fn ask(&mut self, _: ServerId, _: &str) -> Result<String, NoAnswer> {
        Ok(self.0.to_owned())
    }

    fn stop(&mut self, _: ServerId) {}
}

fn server(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

/// Passes a command to a leader and restarts it with what it has saved. Returns whether `answer` is accepted.
fn is_accepted(answer: &str) -> bool {
    let mut programs = Programs::new(Fixed(answer), 1, 3);
    [Event::Command("set x"), Event::Start].into_iter().all(|event| {
        let mut actions = Actions { leads: true, ..Actions::default() };
        match programs.handle(server(1), Micros::ZERO, event, &mut actions) {
            Ok(()) => {
                assert!(actions.requests.iter().all(|(to, _)| [server(2), server(3)].contains(to)));
                assert!(actions.wake.iter().all(|(after, _)| after.0 >= 1000 && after.0 % 1000 == 0));
                assert!(actions.applied.iter().all(|applied| applied.index.0 > 0));
                true
            }
            Err(Failure::Program(failure)) => {
                assert_eq!(failure.server, server(1));
                assert!(matches!(failure.fault, ProgramFault::Mistake(line, _) if line == answer));
                false
            }
            Err(other) => panic!("{other:?}"),
        }
    })
}

#[test]
fn an_answer_is_accepted_or_reported() {
    assert!(is_accepted(ANSWER));
    check!(10_000, Line, |line| _ = is_accepted(&line.to_text(ANSWER)));
}

/// Runs a cluster in which the first node prints each of its valid messages as `change` rewrites it. Returns
/// the node that failed, if any, and the number of answered commands.
fn run_maelstrom(change: impl Fn(&str) -> String) -> (Option<ServerId>, usize) {
    let mut run = Maelstrom::new(1, 3);
    let [first, second] = [1, 2].map(|number| name(server(number)));
    let mut now = Micros::ZERO;
    let print = |run: &mut Maelstrom, now, node: ServerId, to: &Value, body: Value| {
        let line = json!({"src": name(node), "dest": to, "body": body}).to_string();
        let is_changed = name(node) == first && body["type"] != "init_ok";
        run.handle_output(now, node, &if is_changed { change(&line) } else { line });
    };
    for step in 0..12 {
        if step == 1 {
            let body = json!({"type": "append_entries", "msg_id": 1, "term": 1, "leader_id": first, "prev_log_index": 0,
                "prev_log_term": 0, "entries": [{"term": 1, "op": "x"}], "leader_commit": 0});
            print(&mut run, now, server(1), &json!(second), body);
        }
        for (node, line) in run.due(now) {
            let Ok(message) = serde_json::from_str::<Value>(&line) else { continue };
            let id = &message["body"]["msg_id"];
            let body = match message["body"]["type"].as_str().unwrap_or_default() {
                "append_entries" => {
                    json!({"type": "append_entries_res", "in_reply_to": id, "term": 1, "success": true})
                }
                "read" => json!({"type": "read_ok", "in_reply_to": id, "value": 1}),
                "cas" => json!({"type": "error", "in_reply_to": id, "code": 22}),
                kind @ ("init" | "write") => json!({"type": format!("{kind}_ok"), "in_reply_to": id}),
                _ => continue,
            };
            print(&mut run, now, node, &message["src"], body);
        }
        now = run.next().unwrap_or(now).max(now);
    }
    let outcome = run.finish(now);
    (outcome.failure.map(|failure| failure.node()), outcome.answered.0)
}

#[test]
fn a_maelstrom_message_is_routed_or_reported() {
    assert!(matches!(run_maelstrom(str::to_owned), (None, 1..)));
    check!(1_000, Line, |line| {
        let (failed, _) = run_maelstrom(|valid| line.to_text(valid));
        // A damaged `src` can make the second node reply to an unknown destination.
        assert!(failed.is_none_or(|node| node != server(3)), "{failed:?}");
    });
}
