//! Packets exchanged between nodes: Raft messages, and read index messages for reads at followers.

use crate::wire::{self, WireError};
use raftglass_raft::{Index, Message, ReadId, ServerId};

/// A packet sent from one node to another.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Packet {
    /// A message of the Raft algorithm.
    Raft(Message),
    /// A read index request or reply, for a read at a follower.
    ReadIndex(FollowerRead),
}

/// A follower's request for a read index, or the leader's reply (Ongaro's thesis, §6.4). The read index is
/// the index up to which the follower must apply the log before it serves a read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FollowerRead {
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// The follower's ID for the read. The message also covers all earlier reads of that follower.
    pub read: ReadId,
    /// The request or reply.
    pub body: FollowerReadBody,
}

/// The body of a [`FollowerRead`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FollowerReadBody {
    /// The follower requests a read index.
    Request,
    /// The leader's reply: the log must be applied up to this index before the read is served.
    Reply(Index),
    /// The request was rejected because its receiver is not the leader.
    NotLeader,
}

/// First byte of an encoded [`FollowerRead`], which distinguishes it from a Raft message.
const FOLLOWER_READ_TAG: u8 = 0;

impl Packet {
    /// Returns the sender.
    #[must_use]
    pub fn from(&self) -> ServerId {
        match self {
            Packet::Raft(message) => message.from,
            Packet::ReadIndex(message) => message.from,
        }
    }

    /// Returns the receiver.
    #[must_use]
    pub fn to(&self) -> ServerId {
        match self {
            Packet::Raft(message) => message.to,
            Packet::ReadIndex(message) => message.to,
        }
    }

    /// Appends the encoded packet to `bytes`. Raft messages use the [`wire`] format.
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
        bytes.extend([FOLLOWER_READ_TAG, kind, from.number(), to.number()]);
        bytes.extend(read.0.to_be_bytes());
        bytes.extend(index.0.to_be_bytes());
    }

    /// Decodes a packet written by [`encode_into`](Packet::encode_into).
    ///
    /// # Errors
    /// Returns a [`WireError`] if `bytes` is not a valid packet.
    pub fn decode(bytes: &[u8]) -> Result<Packet, WireError> {
        decode_follower_read(bytes)
            .map_or_else(|| wire::decode(bytes).map(Packet::Raft), |read| Ok(Packet::ReadIndex(read)))
    }
}

fn decode_follower_read(bytes: &[u8]) -> Option<FollowerRead> {
    let (head, rest) = bytes.split_first_chunk::<4>()?;
    let (read, index) = rest.split_first_chunk::<8>()?;
    let index = Index(u64::from_be_bytes(index.try_into().ok()?));
    let [FOLLOWER_READ_TAG, kind, from, to] = *head else { return None };
    let body = match (kind, index) {
        (0, Index::ZERO) => FollowerReadBody::Request,
        (1, _) => FollowerReadBody::Reply(index),
        (2, Index::ZERO) => FollowerReadBody::NotLeader,
        _ => return None,
    };
    let read = ReadId(u64::from_be_bytes(*read));
    Some(FollowerRead { from: ServerId::new(from)?, to: ServerId::new(to)?, read, body })
}
