//! Fuzzes the wire format: messages must round-trip, and only canonical encodings may be accepted.

use super::engine::check;
use super::message_generators::{BodySpec, Number};
use super::mutation::Mutations;
use bolero::TypeGenerator;
use raftglass::raft::*;
use raftglass::wire;

#[derive(Clone, Debug, TypeGenerator)]
struct Sent {
    #[generator(1..=ServerId::MAX)]
    from: u8,
    #[generator(1..=ServerId::MAX)]
    to: u8,
    term: Number,
    spec: BodySpec,
    mutations: Mutations,
}

#[test]
fn a_damaged_message_is_refused_or_another_message() {
    let id = |number| ServerId::new(number).expect("a server's number");
    let receiver = Raft::start(
        id(1),
        ServerSet::up_to(3),
        Options::default(),
        Rules::default(),
        &Durable::recovered(
            Term(3),
            None,
            [1, 1, 3].map(|term| Entry::noop(Term(term))).into_iter().collect(),
        ),
        &mut Output::default(),
    );
    check!(60_000, Sent, |sent| {
        let term = Term(sent.term.resolve(3));
        let message = Message { from: id(sent.from), to: id(sent.to), term, body: sent.spec.body(&receiver) };
        let bytes = wire::encode(&message);
        assert_eq!(wire::decode(&bytes), Ok(message));
        assert_canonical_or_rejected(&sent.mutations.to_bytes(bytes));
    });
}

#[test]
fn any_bytes_are_refused_or_a_message() {
    check!(100_000, Vec<u8>, |bytes| assert_canonical_or_rejected(bytes));
}

/// Asserts that `bytes` are either the canonical encoding of a message, or rejected with a valid offset.
fn assert_canonical_or_rejected(bytes: &[u8]) {
    match wire::decode(bytes) {
        Ok(message) => assert_eq!(wire::encode(&message), bytes),
        Err(error) => {
            assert!(error.offset <= bytes.len(), "{error} within {} bytes", bytes.len());
            assert!(error.to_string().starts_with(&format!("byte {}: found ", error.offset)));
        }
    }
}
