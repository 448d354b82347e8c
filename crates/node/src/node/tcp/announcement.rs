//! The two ways in which a server announces its [admission term](super::admission_terms) to a peer.
//!
//! Each connection between peers begins with an [`Announcement`]. And before a replacement joins, it has each peer
//! store its term, so that the old directory is refused even by a peer that stops right afterwards:
//!
//! ```text
//! raftglass replacement 5 S3 to S1 of S1 S2 S3 in cluster 52b0c6a1f3d94e77
//! welcome
//! ```
//!
//! A peer of 0.10.0 announces nothing, and is accepted.

use super::frames::{invalid_data, read_line};
use super::identity::{Handshake, MAX_HANDSHAKE_BYTES, WELCOME};
use super::wrapped_stream::Stream;
use crate::node::Packet;
use raftglass_raft::{AppendReply, Body, Index, Message, ServerId, Term};
use std::io::{self, BufReader};

/// Prefix of the handshake line with which a replacement announces its term.
pub(super) const REPLACEMENT_PREFIX: &str = "raftglass replacement ";

/// The admission terms of both ends of a connection, as its sender knows them.
///
/// It is encoded as a reply to AppendEntries in term 0. That term has no leader, so Raft never sends such a reply, and
/// 0.10.0 ignores it. That release would close the connection at any new kind of handshake or frame.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Announcement {
    pub(super) sender: Term,
    pub(super) receiver: Term,
}

impl Announcement {
    pub(super) fn to_packet(self, from: ServerId, to: ServerId) -> Packet {
        let reply = AppendReply::Mismatch {
            prev_log_index: Index(self.sender.0),
            conflict_term: None,
            first_index: Index(self.receiver.0),
        };
        Packet::Raft(Message { from, to, term: Term::ZERO, body: Body::AppendEntriesReply(reply) })
    }

    /// Returns `None` for any other packet.
    pub(super) fn from_packet(packet: &Packet) -> Option<Announcement> {
        let Packet::Raft(Message { term: Term::ZERO, body: Body::AppendEntriesReply(reply), .. }) = packet
        else {
            return None;
        };
        let AppendReply::Mismatch { prev_log_index, first_index, .. } = reply else { return None };
        Some(Announcement { sender: Term(prev_log_index.0), receiver: Term(first_index.0) })
    }
}

/// Announces on a new connection that this server is admitted as a replacement in `term`.
///
/// # Errors
/// Returns an error unless the peer confirms that it has stored the term.
pub(super) fn announce_replacement(mut stream: Stream, handshake: &Handshake, term: Term) -> io::Result<()> {
    stream.write_line(format_args!("{REPLACEMENT_PREFIX}{term} {}", handshake.text()))?;
    match read_line(&mut BufReader::new(stream), MAX_HANDSHAKE_BYTES * 2)? {
        Some(reply) if reply == WELCOME => Ok(()),
        Some(reason) => Err(invalid_data(reason)),
        None => Err(invalid_data("connection closed without a reply")),
    }
}

/// Splits the text after [`REPLACEMENT_PREFIX`] into the term and the handshake.
pub(super) fn parse_replacement(text: &str) -> Option<(Term, &str)> {
    let (term, handshake) = text.split_once(' ')?;
    Some((Term(term.parse().ok()?), handshake))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn announcement_survives_the_wire_and_differs_from_a_real_reply() {
        let [from, to] = [1, 2].map(|number| ServerId::new(number).unwrap());
        for (sender, receiver) in [(0, 0), (5, 0), (0, u64::MAX)] {
            let announcement = Announcement { sender: Term(sender), receiver: Term(receiver) };
            let mut bytes = Vec::new();
            announcement.to_packet(from, to).encode_into(&mut bytes);
            let packet = Packet::decode(&bytes).unwrap();
            assert_eq!(Announcement::from_packet(&packet), Some(announcement));
            let Packet::Raft(message) = packet else { panic!("0.10.0 knows no other kind") };
            assert_eq!(Announcement::from_packet(&Packet::Raft(Message { term: Term(1), ..message })), None);
        }
    }
}
