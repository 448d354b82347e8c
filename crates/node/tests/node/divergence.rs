//! Tests that a node stops if, and only if, its leader contradicts a committed entry.

use super::{Recorder, id};
use raftglass_node::node::{ManualHost, Node, Packet};
use raftglass_raft::{Body, Durable, Entry, EntryId, Index, Log, Message, Options, ServerSet, Term};
use std::time::Duration;

type Server = Node<ManualHost<Durable>, Recorder, ()>;

fn entry(term: u64) -> Entry {
    Entry::command(Term(term), *b"x")
}

/// Returns an AppendEntries from S2 to S1, with the index and term of the previous entry.
fn append(term: u64, prev_log: (u64, u64), entries: &[Entry], leader_commit: u64) -> Message {
    let prev_log = EntryId { index: Index(prev_log.0), term: Term(prev_log.1) };
    let body = Body::AppendEntries {
        prev_log,
        entries: entries.to_vec().into(),
        leader_commit: Index(leader_commit),
    };
    Message { from: id(2), to: id(1), term: Term(term), body }
}

/// Starts S1 in term 5, with entries of the terms 1, 3 and 3.
fn restarted() -> Server {
    let durable = Durable::recovered(Term(5), None, [1, 3, 3].map(entry).into_iter().collect::<Log>());
    let host = ManualHost::new(durable.clone(), Duration::from_millis(150));
    Node::start(id(1), ServerSet::up_to(3), Options::for_service(), durable, host, Recorder::default())
}

/// Returns that server once it has learned that the first two entries are committed.
fn follower() -> Server {
    let mut node = restarted();
    node.receive(Packet::Raft(append(5, (3, 3), &[], 2)));
    node.turn().unwrap();
    node.host().sent.clear();
    node
}

#[test]
fn node_stops_without_a_reply_or_a_write() {
    for (case, message) in [
        ("an entry of a later term", append(6, (1, 1), &[entry(6)], 2)),
        ("an entry of an earlier term", append(5, (0, 0), &[entry(1), entry(2)], 0)),
        ("another command", append(6, (1, 1), &[Entry::command(Term(3), *b"y")], 0)),
        ("a heartbeat", append(6, (2, 6), &[], 2)),
    ] {
        let mut node = follower();
        let disk = node.host().disk.clone();
        node.receive(Packet::Raft(message.clone()));
        let divergence = node.divergence().expect(case);
        assert_eq!(
            (divergence.leader, divergence.term, divergence.index),
            (id(2), message.term, Index(2)),
            "{case}"
        );
        node.receive(Packet::Raft(append(7, (3, 3), &[entry(7)], 4)));
        for _ in 0..2 {
            assert!(node.turn().unwrap_err().to_string().contains("Another server has lost data"), "{case}");
        }
        assert!(node.host().sent.is_empty() && node.host().disk == disk, "{case}");
        assert_eq!(node.service().0.len(), 2, "{case}");
    }
}

#[test]
fn node_continues_after_messages_that_prove_nothing() {
    let contradiction = || append(6, (1, 1), &[entry(6)], 2);
    for (case, message) in [
        ("a stale leader", append(4, (1, 1), &[entry(4)], 1)),
        ("an uncommitted entry", append(6, (1, 1), &[entry(3), entry(6)], 3)),
        ("an uncommitted previous entry", append(6, (3, 6), &[], 3)),
        ("a repeated prefix", append(6, (0, 0), &[entry(1)], 9)),
        ("decreasing terms", append(6, (1, 1), &[entry(6), entry(4)], 2)),
        ("a term after the leader's", append(6, (1, 1), &[entry(7)], 2)),
        ("an entry of term 0", append(6, (0, 0), &[entry(0)], 2)),
        ("a previous entry of term 0", append(6, (2, 0), &[], 2)),
        ("a term at index 0", append(6, (0, 1), &[], 2)),
        ("no member", Message { from: id(4), ..contradiction() }),
        ("the server itself", Message { from: id(1), ..contradiction() }),
        ("another receiver", Message { to: id(3), ..contradiction() }),
    ] {
        let mut node = follower();
        node.receive(Packet::Raft(message));
        assert_eq!((node.divergence(), node.turn()), (None, Ok(Vec::new())), "{case}");
    }
}

/// A database that was copied from another server may be ahead of entries that were never committed.
#[test]
fn applied_index_of_a_database_commits_nothing() {
    let mut node = restarted();
    node.resume(Index(3));
    node.receive(Packet::Raft(append(6, (1, 1), &[entry(6), entry(6)], 3)));
    assert_eq!((node.divergence(), node.turn()), (None, Ok(Vec::new())));
    assert_eq!(node.raft().log().last(), EntryId { index: Index(3), term: Term(6) });
}
