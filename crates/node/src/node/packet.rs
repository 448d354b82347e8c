//! What nodes send each other: the algorithm's messages, and what a follower needs to answer reads.

use crate::wire::{self, WireError};
use raftglass_raft::{Index, Message, ReadId, ServerId};

/// Something that one node sends to another.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Packet {
    /// A message of the algorithm.
    Raft(Message),
    /// For a read at a follower.
    ReadIndex(FollowerRead),
}

/// A follower asks its leader how much of the log a read has to see, or the leader answers (Ongaro's thesis, §6.4).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FollowerRead {
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// The read, and all that the follower was asked for before it.
    pub read: ReadId,
    /// Which way it goes.
    pub body: FollowerReadBody,
}

/// The question, or its answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FollowerReadBody {
    /// How much has to be applied before the read?
    Request,
    /// All up to this index.
    Reply(Index),
    /// The receiver does not lead.
    NotLeader,
}

/// The first byte of a [`FollowerRead`]; messages of the algorithm begin with others.
const READ_INDEX: u8 = 0;

impl Packet {
    /// The sender.
    #[must_use]
    pub fn from(&self) -> ServerId {
        match self {
            Packet::Raft(message) => message.from,
            Packet::ReadIndex(message) => message.from,
        }
    }

    /// The receiver.
    #[must_use]
    pub fn to(&self) -> ServerId {
        match self {
            Packet::Raft(message) => message.to,
            Packet::ReadIndex(message) => message.to,
        }
    }

    /// Adds the packet's bytes: those of [`wire`] for a message of the algorithm.
    pub fn encode_into(&self, bytes: &mut Vec<u8>) {
        let FollowerRead { from, to, read, body } = match self {
            Packet::Raft(message) => return wire::encode_into(message, bytes),
            Packet::ReadIndex(message) => message,
        };
        let (kind, index) = match body {
            FollowerReadBody::Request => (0, Index::ZERO),
            FollowerReadBody::Reply(index) => (1, *index),
            FollowerReadBody::NotLeader => (2, Index::ZERO),
        };
        bytes.extend([READ_INDEX, kind, from.number(), to.number()]);
        bytes.extend(read.0.to_be_bytes());
        bytes.extend(index.0.to_be_bytes());
    }

    /// Reads a packet back.
    ///
    /// # Errors
    /// [`WireError`] for bytes that are none.
    pub fn decode(bytes: &[u8]) -> Result<Packet, WireError> {
        read_index(bytes)
            .map_or_else(|| wire::decode(bytes).map(Packet::Raft), |read| Ok(Packet::ReadIndex(read)))
    }
}

fn read_index(bytes: &[u8]) -> Option<FollowerRead> {
    let (head, rest) = bytes.split_first_chunk::<4>()?;
    let (read, index) = rest.split_first_chunk::<8>()?;
    let index = Index(u64::from_be_bytes(index.try_into().ok()?));
    let [READ_INDEX, kind, from, to] = *head else { return None };
    let body = match (kind, index) {
        (0, Index::ZERO) => FollowerReadBody::Request,
        (1, _) => FollowerReadBody::Reply(index),
        (2, Index::ZERO) => FollowerReadBody::NotLeader,
        _ => return None,
    };
    let read = ReadId(u64::from_be_bytes(*read));
    Some(FollowerRead { from: ServerId::new(from)?, to: ServerId::new(to)?, read, body })
}
