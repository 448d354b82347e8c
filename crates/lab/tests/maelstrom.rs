//! Tests of the Maelstrom workload on virtual time, with nodes that share one store.

use raftglass_lab::maelstrom::{Maelstrom, MalformedReply, NodeFailure, Outcome, name};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_trace::Json;
use std::collections::BTreeMap;

const N0: ServerId = ServerId::new(1).unwrap();

/// Runs the workload on a correct store. `change` gets the type of each request and the fields of the correct
/// reply, and returns the fields to send.
fn run(mut change: impl FnMut(&str, String) -> String) -> Outcome {
    let (mut run, mut now, mut store) = (Maelstrom::new(1, 3), Micros::ZERO, BTreeMap::new());
    while !run.is_over(now) {
        for (node, line) in run.due(now) {
            let (message, _) = Json::read(&line).unwrap();
            let (client, body) = (message.field("src").unwrap().raw, message.get("body").unwrap());
            let kind = body.get("type").and_then(Json::as_str).unwrap();
            let number = |field| body.get(field).and_then(Json::as_i64);
            let reply = match (kind, store.get(&number("key"))) {
                ("read" | "cas", None) => error(20),
                ("read", Some(Some(value))) => format!(r#""type":"read_ok","value":{value}"#),
                ("cas", Some(value)) if *value != number("from") => error(22),
                _ => {
                    store.insert(number("key"), number("value").or(number("to")));
                    format!(r#""type":"{kind}_ok""#)
                }
            };
            let reply = change(kind, format!(r#"{reply},"in_reply_to":{}"#, number("msg_id").unwrap()));
            run.handle_output(
                now,
                node,
                &format!(r#"{{"src":"{}","dest":{client},"body":{{{reply}}}}}"#, name(node)),
            );
        }
        now = now.plus(Micros::from_millis(100));
    }
    run.finish(now)
}

fn error(code: i64) -> String {
    format!(r#""type":"error","code":{code}"#)
}

/// Returns the failure that a line from the first node causes.
fn failure_after(line: &str) -> Option<NodeFailure> {
    let mut run = Maelstrom::new(1, 3);
    run.handle_output(Micros::ZERO, N0, line);
    run.finish(Micros::ZERO).failure
}

#[test]
fn correct_store_passes() {
    let mut requests = 0;
    let outcome = run(|kind, reply| {
        requests += usize::from(kind != "init");
        reply
    });
    assert_eq!((outcome.failure, outcome.evidence, outcome.undecided_key), (None, None, None));
    assert_eq!((outcome.never_succeeded, outcome.ignored_reply, outcome.has_started), (None, None, true));
    assert_eq!((outcome.answered.0 + outcome.errors, outcome.unanswered), (requests, 0));
    assert_eq!((outcome.malformed_reply, outcome.empty_line), (None, None));
}

#[test]
fn empty_line_is_noted() {
    for line in ["", " \t"] {
        let mut run = Maelstrom::new(1, 3);
        run.handle_output(Micros::ZERO, N0, line);
        let outcome = run.finish(Micros::ZERO);
        assert_eq!((outcome.failure, outcome.empty_line), (None, Some(N0)));
    }
}

#[test]
fn node_names_begin_with_n0() {
    let lines = Maelstrom::new(1, 2).due(Micros::ZERO);
    assert!(lines[0].1.ends_with(r#""node_id":"n0","node_ids":["n0","n1"]}}"#), "{lines:?}");
}

#[test]
fn applied_write_may_get_only_an_indefinite_error() {
    let definite = [1, 10, 11, 12, 14, 20, 21, 22, 30];
    for code in definite.into_iter().chain([0, 13, 1000]) {
        let outcome = run(|_, reply| reply.replace(r#""type":"write_ok""#, &error(code)));
        let is_definite = definite.contains(&code);
        assert_eq!((outcome.evidence.is_some(), outcome.undecided_key), (is_definite, None), "{code}");
        assert_eq!(outcome.never_succeeded, Some("write"));
        let refused = outcome.refused_write.map(|(_, code)| code);
        assert_eq!(refused, is_definite.then_some(code));
    }
}

#[test]
fn read_of_another_type_fails() {
    for value in [r#""5""#, r#""wrong""#, "5.0", "[5]", "true"] {
        let outcome = run(|_, reply| reply.replace(r#""value":"#, &format!(r#""value":{value},"right":"#)));
        let failure = outcome.failure.expect(value);
        assert_eq!(failure, NodeFailure::WrongValueType(failure.node(), value.to_owned()));
    }
}

#[test]
fn reply_of_another_type_fails() {
    for request in ["init", "read", "write", "cas"] {
        let failure = run(|_, reply| reply.replace(&format!("{request}_ok"), "ok")).failure.expect(request);
        assert_eq!(failure, NodeFailure::WrongReplyType(failure.node(), request, r#""ok""#.to_owned()));
    }
}

#[test]
fn clients_ignore_replies_without_in_reply_to() {
    let outcome = run(|kind, reply| if kind == "init" { reply } else { reply.replace("in_reply_to", "id") });
    assert_eq!((outcome.failure, outcome.answered, outcome.errors), (None, (0, 0), 0));
    assert!(outcome.ignored_reply.is_some() && outcome.unanswered > 0);
    let outcome = run(|_, reply| reply.replace("in_reply_to", "id"));
    assert_eq!((outcome.failure, outcome.ignored_reply), (Some(NodeFailure::NotThere(N0)), Some(N0)));
}

#[test]
fn unknown_destination_fails() {
    let send_to = |to: &str| failure_after(&format!(r#"{{"src":"n0","dest":"{to}","body":{{"type":"x"}}}}"#));
    for unknown in ["n3", "lin-kv", "c99", "c01", ""] {
        assert_eq!(send_to(unknown), Some(NodeFailure::UnknownDestination(N0, unknown.to_owned())));
    }
    assert_eq!(["n0", "n2", "c0", "c8"].map(send_to), [None, None, None, None]);
}

#[test]
fn message_needs_source_destination_and_body() {
    for line in
        [r#"{"dest":"n1","body":{}}"#, r#"{"src":"n0","dest":null,"body":{}}"#, r#"{"src":"n0","dest":"n1"}"#]
    {
        assert_eq!(failure_after(line), Some(NodeFailure::NoMessage(N0, line.to_owned())));
    }
}

#[test]
fn source_must_be_a_node_or_a_client() {
    let send_from = |src: &str| failure_after(&format!(r#"{{"src":"{src}","dest":"n1","body":{{}}}}"#));
    for unknown in ["n3", "c99", "0", ""] {
        assert_eq!(send_from(unknown), Some(NodeFailure::UnknownSource(N0, unknown.to_owned())));
    }
    // A node may forward a message with its original source.
    assert_eq!(["n0", "n2", "c0", "c8"].map(send_from), [None, None, None, None]);
}

#[test]
fn only_an_integer_id_may_be_added_to_a_message() {
    let with = |field: &str| failure_after(&format!(r#"{{"src":"n0","dest":"n1","body":{{}},{field}}}"#));
    for field in [r#""term":1"#, r#""id":null"#, r#""id":"1""#, r#""id":1.5"#] {
        assert_eq!(with(field), Some(NodeFailure::InvalidField(N0, field.to_owned())));
    }
    assert_eq!([r#""id":-1"#, r#""id":18446744073709551615"#].map(with), [None, None]);
}

#[test]
fn messages_wait_for_a_node_that_is_starting_and_have_their_own_ids() {
    let (mut run, n1) = (Maelstrom::new(1, 3), ServerId::new(2).unwrap());
    let inits = run.due(Micros::ZERO);
    assert!((0..3).all(|id| inits[id].1.starts_with(&format!(r#"{{"id":{id},"#))), "{inits:?}");
    for number in [1, 2] {
        run.handle_output(
            Micros::ZERO,
            N0,
            &format!(r#"{{"id":0,"src":"n0","dest":"n1","body":{{"a": {number}}}}}"#),
        );
    }
    let now = Micros::from_millis(1_000);
    assert_eq!(run.due(now), []);
    run.handle_output(now, n1, r#"{"src":"n1","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}"#);
    let delivered =
        |id, number| (n1, format!(r#"{{"id":{id},"src":"n0","dest":"n1","body":{{"a": {number}}}}}"#));
    assert_eq!(run.due(now), [delivered(3, 1), delivered(4, 2)]);
}

#[test]
fn reply_with_another_field_is_no_success() {
    let add = |reply: String, to: &str, field: &str| {
        if reply.contains(to) { format!("{reply},{field}") } else { reply }
    };
    for (request, field) in [("read", r#""key":1"#), ("write", r#""value":1"#), ("cas", r#""msg_id":null"#)] {
        let outcome = run(|_, reply| add(reply, &format!("{request}_ok"), field));
        assert_eq!((outcome.failure, outcome.evidence, outcome.never_succeeded), (None, None, Some(request)));
        let malformed = outcome.malformed_reply.expect(request);
        assert_eq!((malformed.request, malformed.field.as_deref()), (request, Some(field)));
    }
    for (to, field) in [("_ok", r#""msg_id":7"#), ("init_ok", r#""key":1"#), ("error", r#""key":1"#)] {
        let outcome = run(|_, reply| add(reply, to, field));
        assert_eq!((outcome.failure, outcome.never_succeeded, outcome.malformed_reply), (None, None, None));
    }
}

#[test]
fn read_of_a_missing_key_without_a_value_is_reported_but_passes() {
    for (fields, is_malformed) in [(r#""type":"read_ok""#, true), (r#""type":"read_ok","value":null"#, false)]
    {
        let outcome =
            run(|kind, reply| if kind == "read" { reply.replace(&error(20), fields) } else { reply });
        assert_eq!((outcome.failure, outcome.evidence, outcome.never_succeeded), (None, None, None));
        let malformed = outcome.malformed_reply.map(|MalformedReply { request, field, .. }| (request, field));
        assert_eq!(malformed, is_malformed.then_some(("read", None)));
    }
}

#[test]
fn history_is_not_checked_after_a_node_failed() {
    let mut requests = 0;
    let outcome = run(|_, reply| {
        requests += 1;
        if requests < 200 { reply.replace(r#""value":"#, r#""value":-"#) } else { "broken".to_owned() }
    });
    assert!(matches!(outcome.failure, Some(NodeFailure::NoMessage(..))));
    assert_eq!(outcome.evidence, None);
}
