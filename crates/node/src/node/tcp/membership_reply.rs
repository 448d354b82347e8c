//! The exchange in which a *newcomer*, a server with an empty data directory, asks a peer for its state.
//!
//! The newcomer sends one line and receives two:
//!
//! ```text
//! raftglass newcomer S2 to S1 of S1 S2 S3 in a new cluster
//! term 7 met S3 | S1 to S2 of S1 S2 S3 in cluster 52b0c6a1f3d94e77
//! catching-up generation=2 admitted=5
//! ```
//!
//! The second line of the reply lists optional details, and unknown ones are ignored. It is sent even if it is
//! empty.

use super::frames::{invalid_data, read_line};
use super::identity::{Handshake, Identity, MAX_HANDSHAKE_BYTES};
use super::reply::parse_server_id;
use super::wrapped_stream::{Stream, Wrapper};
use crate::runtime::format_servers;
use raftglass_raft::{ServerId, ServerSet, Term};
use std::io::{self, BufRead, BufReader};
use std::time::Duration;

/// Timeout for connecting to a peer, and for its reply.
pub(super) const IO_TIMEOUT: Duration = Duration::from_secs(1);

/// Prefix of the handshake line with which a newcomer asks whether it may join.
pub(super) const NEWCOMER_PREFIX: &str = "raftglass newcomer ";

/// Separator between the state and the handshake in the first line of a reply.
const SEPARATOR: &str = " | ";

const NEWCOMER: &str = "newcomer";
const REPLACE: &str = "replace";
const HAS_RUN: &str = "has-run";
const CATCHING_UP: &str = "catching-up";
const CONNECTED: &str = "connected";
const GENERATION_PREFIX: &str = "generation=";
const ADMITTED_PREFIX: &str = "admitted=";

/// A peer's reply to a newcomer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct MembershipReply {
    pub(super) state: PeerState,
    /// The [generation](super::Settings::generation) of a member's log, or of a newcomer's state.
    pub(super) generation: Option<u64>,
    /// The [admission term](super::admission_terms) of a member. A peer of 0.10.0 reports none.
    pub(super) admitted: Option<Term>,
    /// Whether the peer has an open connection from another server with the newcomer's ID.
    pub(super) is_connected: bool,
}

/// The membership of the server that replies to a newcomer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum PeerState {
    /// The server also has an empty data directory and has not joined the cluster yet.
    Newcomer {
        /// Whether its directory was created as a [replacement](super::Settings::create_replacement).
        replace: bool,
        /// Whether a peer has reported that it worked with the server before.
        has_run: bool,
    },
    /// The server has joined the cluster.
    Member {
        /// Its current term, or the newcomer's last admission term if that is later.
        term: Term,
        /// The peers from which it has ever accepted a connection, and thus possibly votes or entries.
        met: ServerSet,
        /// Whether it replaces a lost disk and may still lack committed entries.
        is_catching_up: bool,
    },
}

impl MembershipReply {
    /// Asks `peer`, which listens at `address`, for its state. `identity` adopts the cluster's name from a member.
    ///
    /// # Errors
    /// Returns any I/O error, or an error if the reply is invalid or from another server or cluster.
    pub(super) fn request(
        identity: &Identity,
        peer: ServerId,
        address: &str,
        wrapper: Option<&Wrapper>,
    ) -> io::Result<MembershipReply> {
        let mut stream = Stream::connect(address, IO_TIMEOUT, wrapper)?;
        stream.write_line(format_args!("{NEWCOMER_PREFIX}{}", identity.handshake(peer).text()))?;
        let (reply, handshake) = MembershipReply::read(&mut BufReader::new(stream))?;
        identity.check(&handshake).map_err(invalid_data)?;
        if matches!(reply.state, PeerState::Member { .. }) {
            identity.adopt(handshake.cluster);
        }
        Ok(reply)
    }

    /// Formats both lines of the reply, without the last newline. `handshake` identifies the replying server.
    pub(super) fn format(self, handshake: &Handshake) -> String {
        let (state, mut flags) = match self.state {
            PeerState::Newcomer { replace, has_run } => {
                (NEWCOMER.to_owned(), vec![(REPLACE, replace), (HAS_RUN, has_run)])
            }
            PeerState::Member { term, met, is_catching_up } => {
                (format!("term {term} met {}", format_servers(met)), vec![(CATCHING_UP, is_catching_up)])
            }
        };
        flags.push((CONNECTED, self.is_connected));
        let flags = flags.into_iter().filter(|(_, is_set)| *is_set).map(|(flag, _)| flag.to_owned());
        let generation = self.generation.map(|generation| format!("{GENERATION_PREFIX}{generation}"));
        let admitted = self.admitted.map(|term| format!("{ADMITTED_PREFIX}{term}"));
        let details: Vec<String> = flags.chain(generation).chain(admitted).collect();
        format!("{state}{SEPARATOR}{}\n{}", handshake.text(), details.join(" "))
    }

    /// Reads a reply, and returns it with the handshake of the replying server.
    ///
    /// # Errors
    /// Returns any I/O error, or an error with the peer's text if that is not a reply.
    fn read(reader: &mut impl BufRead) -> io::Result<(MembershipReply, Handshake)> {
        let first = read_line(reader, MAX_HANDSHAKE_BYTES * 2)?
            .ok_or_else(|| invalid_data("connection closed without a reply"))?;
        // A refusal has only one line.
        let reply = read_line(reader, MAX_HANDSHAKE_BYTES)?
            .and_then(|details| MembershipReply::parse(&first, &details));
        reply.ok_or_else(|| invalid_data(first))
    }

    fn parse(first: &str, details: &str) -> Option<(MembershipReply, Handshake)> {
        let (state, handshake) = first.split_once(SEPARATOR)?;
        let words = || details.split(' ');
        let has = |flag| words().any(|word| word == flag);
        let value = |prefix| words().find_map(|word| word.strip_prefix(prefix));
        let state = if state == NEWCOMER {
            PeerState::Newcomer { replace: has(REPLACE), has_run: has(HAS_RUN) }
        } else {
            let (term, met) = state.strip_prefix("term ")?.split_once(" met ")?;
            let met = met.split(' ').filter(|name| !name.is_empty()).map(parse_server_id);
            let (term, met) = (Term(term.parse().ok()?), met.collect::<Option<_>>()?);
            PeerState::Member { term, met, is_catching_up: has(CATCHING_UP) }
        };
        let generation = value(GENERATION_PREFIX).map(str::parse).transpose().ok()?;
        let admitted = value(ADMITTED_PREFIX).map(str::parse).transpose().ok()?.map(Term);
        let reply = MembershipReply { state, generation, admitted, is_connected: has(CONNECTED) };
        Some((reply, Handshake::parse(handshake)?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HANDSHAKE: &str = "S1 to S2 of S1 S2 S3 in cluster 52b0c6a1f3d94e77";

    fn read(text: &str) -> MembershipReply {
        MembershipReply::read(&mut text.as_bytes()).unwrap().0
    }

    #[test]
    fn reply_round_trips() {
        let handshake = Handshake::parse(HANDSHAKE).unwrap();
        for (flag, generation) in [(false, None), (true, Some(0)), (false, Some(u64::MAX))] {
            for state in [
                PeerState::Newcomer { replace: flag, has_run: false },
                PeerState::Newcomer { replace: true, has_run: flag },
                PeerState::Member { term: Term(0), met: ServerSet::EMPTY, is_catching_up: flag },
                PeerState::Member { term: Term(7), met: ServerSet::up_to(63), is_catching_up: flag },
            ] {
                let reply =
                    MembershipReply { state, generation, admitted: generation.map(Term), is_connected: flag };
                assert_eq!(read(&format!("{}\n", reply.format(&handshake))), reply);
            }
        }
    }

    #[test]
    fn second_line_is_required_and_may_have_unknown_details() {
        let handshake = Handshake::parse(HANDSHAKE).unwrap();
        let member = PeerState::Member { term: Term(7), met: ServerSet::up_to(2), is_catching_up: false };
        let newcomer = PeerState::Newcomer { replace: false, has_run: false };
        for (text, state) in [("term 7 met S1 S2", member), ("newcomer", newcomer)] {
            let line = format!("{text} | {HANDSHAKE}\n");
            assert!(MembershipReply::read(&mut line.as_bytes()).is_err());
            let reply = MembershipReply { state, generation: None, admitted: None, is_connected: false };
            assert_eq!(reply.format(&handshake), line, "an empty second line follows");
            assert_eq!(read(&format!("{line}unknown=6\n")), reply);
        }
    }
}
