//! Platform-independent hashes of the state and the event history of a simulated cluster.

use super::links::Direction;
use super::time::{Micros, Span};
use raftglass_node::store::Change;
use raftglass_node::wire;
use raftglass_raft::{DurableId, EntryId, Index, Message, ServerId, Term};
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

    /// Appends a message to the hash input in its wire format, which is self-delimiting.
    pub(super) fn message(&mut self, message: &Message) -> &mut DigestInput {
        wire::encode_into(message, &mut self.0);
        self
    }

    /// Returns the number of buffered bytes.
    pub(super) fn len(&self) -> usize {
        self.0.len()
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
