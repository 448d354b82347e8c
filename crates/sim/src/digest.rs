//! Platform-independent hashes of the state and the event history of a simulated cluster.

use super::links::Direction;
use super::time::{Micros, Span};
use raftglass_node::store::Change;
use raftglass_raft::{AppendReply, Body, DurableId, Entry, EntryId, Index, Message, Payload, ServerId, Term};
use std::fmt;
use xxhash_rust::xxh64::xxh64;

/// Hash (xxh64) of the state or the event history of a simulated cluster. Identical on every target.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Digest(pub u64);

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// Buffer of bytes to hash. Every part has a fixed length or a length prefix, so that the encoding is
/// unambiguous.
#[derive(Clone, Debug, Default)]
pub(super) struct DigestInput(Vec<u8>);

impl DigestInput {
    pub(super) fn tag(&mut self, tag: u8) -> &mut DigestInput {
        self.0.push(tag);
        self
    }

    pub(super) fn number(&mut self, number: u64) -> &mut DigestInput {
        self.0.extend(number.to_le_bytes());
        self
    }

    pub(super) fn time(&mut self, time: Micros) -> &mut DigestInput {
        self.number(time.0)
    }

    pub(super) fn span(&mut self, span: Span) -> &mut DigestInput {
        self.time(span.min).time(span.max)
    }

    pub(super) fn direction(&mut self, (from, to): Direction) -> &mut DigestInput {
        self.server(from).server(to)
    }

    pub(super) fn server(&mut self, server: ServerId) -> &mut DigestInput {
        self.tag(server.number())
    }

    /// Appends the number of the server voted for to the hash input, or 0 for `None`.
    pub(super) fn vote(&mut self, vote: Option<ServerId>) -> &mut DigestInput {
        self.tag(vote.map_or(0, ServerId::number))
    }

    pub(super) fn index(&mut self, index: Index) -> &mut DigestInput {
        self.number(index.0)
    }

    pub(super) fn term(&mut self, term: Term) -> &mut DigestInput {
        self.number(term.0)
    }

    pub(super) fn entry(&mut self, entry: EntryId) -> &mut DigestInput {
        self.term(entry.term).index(entry.index)
    }

    pub(super) fn durable_id(&mut self, id: DurableId) -> &mut DigestInput {
        self.term(id.term).vote(id.vote).entry(id.last)
    }

    pub(super) fn bytes(&mut self, bytes: &[u8]) -> &mut DigestInput {
        self.number(bytes.len() as u64);
        self.0.extend_from_slice(bytes);
        self
    }

    pub(super) fn change(&mut self, change: &Change) -> &mut DigestInput {
        match change {
            Change::Set { key, value } => self.tag(1).bytes(key.as_bytes()).bytes(value.as_bytes()),
            Change::Remove { key } => self.tag(0).bytes(key.as_bytes()),
        }
    }

    /// Appends a message in a self-delimiting encoding, which stored digests depend on. It must not follow changes
    /// of the wire format. The patterns have no `..`: hash a new field and raise `ENGINE`, or skip it with `field: _`.
    pub(super) fn message(&mut self, Message { from, to, term, body }: &Message) -> &mut DigestInput {
        let mut start = |tag: u8, numbers: &[u64]| {
            self.0.extend([tag, from.number(), to.number()]);
            self.varints(&[term.0]);
            self.varints(numbers);
        };
        match *body {
            Body::RequestVote { last_log: EntryId { index, term } } => start(1, &[index.0, term.0]),
            Body::RequestVoteReply { vote_granted } => start(2 + u8::from(vote_granted), &[]),
            Body::AppendEntries { prev_log: EntryId { index, term }, ref entries, leader_commit } => {
                start(4, &[index.0, term.0, leader_commit.0, entries.len() as u64]);
                entries.iter().for_each(|entry| self.sent_entry(entry));
            }
            Body::AppendEntriesReply(reply) => match reply {
                AppendReply::Matched { match_index } => start(5, &[match_index.0]),
                AppendReply::Mismatch { prev_log_index, conflict_term, first_index } => match conflict_term {
                    None => start(6, &[prev_log_index.0, first_index.0]),
                    Some(term) => start(7, &[prev_log_index.0, term.0, first_index.0]),
                },
                AppendReply::StaleTerm => start(8, &[]),
            },
            Body::PreVote { last_log: EntryId { index, term } } => start(9, &[index.0, term.0]),
            Body::PreVoteReply { vote_granted } => start(10 + u8::from(vote_granted), &[]),
            Body::TimeoutNow => start(12, &[]),
            Body::ConfirmTerm { read } => start(13, &[read.0]),
            Body::ConfirmTermReply { read } => start(14, &[read.0]),
        }
        self
    }

    fn sent_entry(&mut self, Entry { term, payload }: &Entry) {
        match payload {
            Payload::Noop => self.varints(&[term.0, 0]),
            Payload::Command(command) => {
                self.varints(&[term.0, command.len() as u64 + 1]);
                self.0.extend_from_slice(command);
            }
        }
    }

    /// Appends numbers as LEB128.
    fn varints(&mut self, numbers: &[u64]) {
        for mut number in numbers.iter().copied() {
            while number >= 0x80 {
                self.0.push(number as u8 | 0x80);
                number >>= 7;
            }
            self.0.push(number as u8);
        }
    }

    pub(super) fn digest(&self, seed: u64) -> Digest {
        Digest(xxh64(&self.0, seed))
    }
}

/// Incremental hash of every event and action with its effects. Equal digests imply equal event histories.
#[derive(Clone, Debug)]
pub(super) struct RunningDigest {
    digest: Digest,
    input: DigestInput,
}

impl RunningDigest {
    pub(super) fn new() -> RunningDigest {
        RunningDigest { digest: Digest(0), input: DigestInput::default() }
    }

    pub(super) fn input(&mut self) -> &mut DigestInput {
        &mut self.input
    }

    /// Folds the buffered bytes into the digest, at the end of an event or action.
    pub(super) fn finish_step(&mut self) {
        self.digest = self.input.digest(self.digest.0);
        self.input.0.clear();
    }

    pub(super) fn digest(&self) -> Digest {
        self.digest
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_raft::ReadId;

    #[test]
    fn the_encoding_of_messages_is_frozen() {
        let (id, read) = (EntryId { index: Index(300), term: Term(3) }, ReadId(9));
        let entries =
            vec![Entry { term: Term(3), payload: Payload::Noop }, Entry::command(Term(4), *b"x")].into();
        let reply = Body::AppendEntriesReply;
        let mismatch = |conflict_term| AppendReply::Mismatch {
            prev_log_index: Index(8),
            conflict_term,
            first_index: Index(6),
        };
        // In the order of their tags, each with the bytes after the term.
        let bodies: [(Body, &[u8]); _] = [
            (Body::RequestVote { last_log: id }, &[172, 2, 3]),
            (Body::RequestVoteReply { vote_granted: false }, &[]),
            (Body::RequestVoteReply { vote_granted: true }, &[]),
            (
                Body::AppendEntries { prev_log: id, entries, leader_commit: Index(7) },
                &[172, 2, 3, 7, 2, 3, 0, 4, 2, b'x'],
            ),
            (reply(AppendReply::Matched { match_index: Index(8) }), &[8]),
            (reply(mismatch(None)), &[8, 6]),
            (reply(mismatch(Some(Term(3)))), &[8, 3, 6]),
            (reply(AppendReply::StaleTerm), &[]),
            (Body::PreVote { last_log: id }, &[172, 2, 3]),
            (Body::PreVoteReply { vote_granted: false }, &[]),
            (Body::PreVoteReply { vote_granted: true }, &[]),
            (Body::TimeoutNow, &[]),
            (Body::ConfirmTerm { read }, &[9]),
            (Body::ConfirmTermReply { read }, &[9]),
        ];
        let [from, to] = [1, 2].map(|number| ServerId::new(number).expect("a server"));
        for (tag, (body, fields)) in (1..).zip(bodies) {
            let message = Message { from, to, term: Term(4), body };
            assert_eq!(DigestInput::default().message(&message).0, [&[tag, 1, 2, 4], fields].concat());
        }
    }
}
