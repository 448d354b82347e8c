//! Decides whether a *newcomer*, a server with an empty data directory, is *admitted*: allowed to join the
//! cluster. A server that has run before has cast votes and stored entries on which the cluster relies, so it
//! must not silently restart with empty state.
//!
//! The newcomer sends one line to each peer and receives one line in reply:
//!
//! ```text
//! raftglass newcomer S2 to S1 of S1 S2 S3 in a new cluster
//! term 7 met S3 | S1 to S2 of S1 S2 S3 in cluster 52b0c6a1f3d94e77
//! ```
//!
//! Before a server counts a vote or an acknowledgement, or stores entries from a leader, it durably records
//! that it has *met* the sender. A newcomer that no peer has met is new, provided that no other newcomer was
//! met either: that one would have lost its records. If a majority has met no peer, nothing has been
//! committed yet, and a new cluster starts without waiting for the rest. Older versions do not support the
//! request and close the connection, in which case the newcomer waits.

use super::failure::Failure;
use super::frames::{invalid_data, read_line};
use super::identity::{Handshake, Identity, MAX_HANDSHAKE_BYTES};
use super::member_file::format_servers;
use super::reply::parse_server_id;
use super::server_log::Level;
use super::settings::Settings;
use super::time::instant_now;
use super::wrapped_stream::{Stream, Wrapper};
use raftglass_raft::{ServerId, ServerSet, Term};
use std::collections::BTreeMap;
use std::fmt;
use std::io::{self, BufReader};
use std::str::FromStr;
use std::sync::Weak;
use std::thread;
use std::time::Duration;

/// Prefix of the handshake line with which a newcomer (a server with an empty data directory) asks whether it
/// may join.
pub(super) const NEWCOMER_PREFIX: &str = "raftglass newcomer ";

/// Timeout for connecting to a peer, and for its reply.
const IO_TIMEOUT: Duration = Duration::from_secs(1);

/// Delay between two rounds in which a server with an empty data directory asks its peers whether it may
/// join.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Time that a server with an empty data directory waits to join the cluster before it logs the reason.
const WARNING_DELAY: Duration = Duration::from_secs(3);

/// A peer's reply to a newcomer (a server with an empty data directory) that asks whether it may join the
/// cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum MembershipReply {
    /// The replying server also has an empty data directory and has not joined the cluster yet.
    Newcomer,
    /// The replying server has already joined the cluster. `term` is its current term, and `met` holds the
    /// peers from which it has ever accepted a connection, and thus possibly votes or entries.
    Member { term: Term, met: ServerSet },
}

/// The decision, derived from the peers' replies, whether a server with an empty data directory may join the
/// cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Verdict {
    /// The server may join. If it replaces a lost disk, it must not vote until its log has an entry of the
    /// given term.
    Admitted(Option<Term>),
    /// The given peer has worked with this server before, so the empty data directory means that the disk was
    /// lost.
    DiskLost(ServerId),
    /// No decision is possible yet, for the given reason.
    Undecided(String),
}

/// Decides from the peers' replies whether the server `me`, whose data directory is empty, may join the
/// cluster. `replace` declares that its disk is permanently lost.
///
/// A replaced disk has no entries and no record of its votes. Any server that requested its vote is in that
/// term or a later one, so it resumes in a term after the latest reported. Every later leader is elected
/// without it by a majority of all members, and for each entry committed with its help, one of those voters
/// has that entry. So it may vote again once its log has an entry of such a leader, and thus all earlier
/// entries.
fn decide(
    me: ServerId,
    peers: ServerSet,
    replies: &BTreeMap<ServerId, MembershipReply>,
    replace: bool,
) -> Verdict {
    let met_by = |lost: ServerId| {
        let has_met = |reply: &MembershipReply| matches!(reply, MembershipReply::Member { met, .. } if met.contains(lost));
        replies.iter().find(|(_, reply)| has_met(reply)).map(|(peer, _)| *peer)
    };
    let terms: Vec<Term> = replies.values().filter_map(|reply| reply.term()).collect();
    let unreachable: ServerSet = peers.iter().filter(|peer| !replies.contains_key(peer)).collect();
    let lost = |peer: &ServerId| replies[peer] == MembershipReply::Newcomer && met_by(*peer).is_some();
    let lost: ServerSet = replies.keys().copied().filter(lost).collect();
    let fresh_count = 1 + replies.values().filter(|reply| reply.has_met_nobody()).count();
    let is_first_start = lost.is_empty() && fresh_count > peers.len().div_ceil(2);
    match met_by(me) {
        Some(peer) if !replace => Verdict::DiskLost(peer),
        None if !replace && is_first_start => Verdict::Admitted(None),
        _ if !unreachable.is_empty() => Verdict::Undecided(format!(
            "is waiting for {} to confirm that it is new",
            format_servers(unreachable)
        )),
        None if lost.is_empty() => Verdict::Admitted(None),
        None if !replace => {
            Verdict::Undecided(format!("is waiting for {}, whose data is lost", format_servers(lost)))
        }
        // In a cluster of two, the other server has all committed entries, and no voter can have more.
        _ if peers.len() > 1 && terms.len() <= peers.len().div_ceil(2) => Verdict::Undecided(
            "cannot be replaced: a majority of the servers must still have their data".into(),
        ),
        _ => Verdict::Admitted(terms.into_iter().max().map(Term::next)),
    }
}

/// Polls all peers until it is decided whether this server, whose data directory is empty, may join the
/// cluster.
///
/// Returns `Ok(None)` for a new server, `Ok(Some(term))` for one that replaces a lost disk and must not vote
/// until its log reaches `term`, and an error if its disk was lost but not declared replaced. The outer
/// `None` means that the caller has cancelled by dropping the `Arc` behind `waiter`.
pub(super) fn await_admission(
    identity: &Identity,
    settings: &Settings,
    waiter: &Weak<()>,
) -> Option<Result<Option<Term>, Failure>> {
    let (peers, started) = (settings.peers.keys().copied().collect(), instant_now());
    let (mut previous_verdict, mut last_logged) = (None, String::new());
    while waiter.strong_count() > 0 {
        let mut errors = Vec::new();
        let mut replies = BTreeMap::new();
        for (peer, address) in &settings.peers {
            match query_peer(identity, *peer, address, settings.wrapper.as_ref()) {
                Ok(reply) => _ = replies.insert(*peer, reply),
                Err(reason) => errors.push(format!("{peer} at {address}: {reason}")),
            }
        }
        let reason = match decide(settings.id, peers, &replies, settings.replace) {
            Verdict::DiskLost(peer) => return Some(Err(Failure::Lost(settings.data.clone(), peer))),
            // Require the same verdict twice in a row, because a member may have met a server since it
            // replied.
            Verdict::Admitted(term) if previous_verdict == Some(term) => return Some(Ok(term)),
            Verdict::Admitted(term) => {
                previous_verdict = Some(term);
                continue;
            }
            Verdict::Undecided(reason) => reason,
        };
        previous_verdict = None;
        let (id, data) = (settings.id, settings.data.display());
        let line = format!("{data} contains no Raft state, and {id} {reason}. {}", errors.join("; "));
        if instant_now() > started + WARNING_DELAY && last_logged != line {
            settings.journal.log(Level::Warn, id, line.trim_end());
            last_logged = line;
        }
        thread::park_timeout(POLL_INTERVAL);
    }
    None
}

fn query_peer(
    identity: &Identity,
    peer: ServerId,
    address: &str,
    wrapper: Option<&Wrapper>,
) -> io::Result<MembershipReply> {
    let mut stream = Stream::connect(address, IO_TIMEOUT, wrapper)?;
    stream.write_line(format_args!("{NEWCOMER_PREFIX}{}", identity.handshake(peer).text()))?;
    let line = read_line(&mut BufReader::new(stream), MAX_HANDSHAKE_BYTES * 2)?.ok_or_else(|| {
        invalid_data("connection closed without a reply; the peer may run an older version")
    })?;
    let parsed = line
        .split_once(SEPARATOR)
        .and_then(|(reply, handshake)| Some((reply.parse().ok()?, Handshake::parse(handshake)?)));
    let (reply, handshake) = parsed.ok_or_else(|| invalid_data(line))?;
    identity.check(&handshake).map_err(invalid_data)?;
    Ok(reply)
}

/// Separator between the membership reply and the handshake in a reply line.
const SEPARATOR: &str = " | ";

/// Formats the line that answers a server which asks to join: `reply`, then ` | `, then the replying server's
/// handshake.
pub(super) fn format_reply(reply: MembershipReply, handshake: &Handshake) -> String {
    format!("{reply}{SEPARATOR}{}", handshake.text())
}

impl MembershipReply {
    fn has_met_nobody(self) -> bool {
        match self {
            MembershipReply::Newcomer => true,
            MembershipReply::Member { met, .. } => met.is_empty(),
        }
    }

    fn term(self) -> Option<Term> {
        match self {
            MembershipReply::Newcomer => None,
            MembershipReply::Member { term, .. } => Some(term),
        }
    }
}

impl fmt::Display for MembershipReply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            MembershipReply::Newcomer => f.write_str("newcomer"),
            MembershipReply::Member { term, met } => write!(f, "term {term} met {}", format_servers(*met)),
        }
    }
}

impl FromStr for MembershipReply {
    type Err = ();

    fn from_str(text: &str) -> Result<MembershipReply, ()> {
        if text == "newcomer" {
            return Ok(MembershipReply::Newcomer);
        }
        let (term, met) = text.strip_prefix("term ").and_then(|rest| rest.split_once(" met ")).ok_or(())?;
        let met = met.split(' ').filter(|name| !name.is_empty()).map(|name| parse_server_id(name).ok_or(()));
        Ok(MembershipReply::Member {
            term: Term(term.parse().map_err(|_| ())?),
            met: met.collect::<Result<_, _>>()?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(number: u8) -> ServerId {
        ServerId::new(number).unwrap()
    }

    fn set(numbers: &[u8]) -> ServerSet {
        numbers.iter().copied().map(id).collect()
    }

    /// Returns the verdict for S1, given the replies of S2, S3, and so on. `None` is a missing reply.
    fn verdict(replies: &[Option<MembershipReply>], replace: bool) -> Verdict {
        let peers: Vec<ServerId> = (2..).map(id).take(replies.len()).collect();
        let replies = peers.iter().zip(replies).filter_map(|(peer, reply)| Some((*peer, (*reply)?)));
        decide(id(1), peers.iter().copied().collect(), &replies.collect(), replace)
    }

    fn member(term: u64, met: &[u8]) -> Option<MembershipReply> {
        Some(MembershipReply::Member { term: Term(term), met: set(met) })
    }

    const NEW: Option<MembershipReply> = Some(MembershipReply::Newcomer);

    #[test]
    fn membership_reply_round_trips() {
        for reply in [NEW, member(0, &[]), member(7, &[1, 63])].into_iter().flatten() {
            assert_eq!(reply.to_string().parse(), Ok(reply));
        }
    }

    #[test]
    fn admits_a_server_that_no_peer_has_met() {
        for replies in [&[NEW, NEW][..], &[member(4, &[3]), member(4, &[2])], &[member(0, &[]), NEW], &[]] {
            for replace in [false, true] {
                assert_eq!(verdict(replies, replace), Verdict::Admitted(None), "{replies:?}");
            }
        }
        for undecided in [&[member(4, &[3]), None][..], &[None, None]] {
            assert!(matches!(verdict(undecided, false), Verdict::Undecided(_)), "{undecided:?}");
        }
    }

    #[test]
    fn new_cluster_starts_with_a_majority() {
        for majority in [&[NEW, None][..], &[member(4, &[]), None], &[NEW, None, member(4, &[]), None]] {
            assert_eq!(verdict(majority, false), Verdict::Admitted(None), "{majority:?}");
            assert!(matches!(verdict(majority, true), Verdict::Undecided(_)), "{majority:?}");
        }
        for minority in
            [&[NEW, None, None][..], &[NEW, None, None, None], &[NEW, None, member(4, &[4]), None]]
        {
            assert!(matches!(verdict(minority, false), Verdict::Undecided(_)), "{minority:?}");
        }
    }

    #[test]
    fn detects_a_lost_disk_if_a_peer_has_met_the_server() {
        for replies in [[None, member(4, &[1])], [NEW, member(4, &[1, 2])]] {
            assert_eq!(verdict(&replies, false), Verdict::DiskLost(id(3)));
        }
    }

    /// S2 may have been the leader that counted S1's acknowledgements, and has lost its record of that.
    #[test]
    fn undecided_while_a_peer_has_lost_its_disk() {
        let replies = [NEW, member(4, &[2]), member(3, &[]), member(3, &[])];
        assert!(matches!(verdict(&replies, false), Verdict::Undecided(_)));
        assert_eq!(verdict(&replies, true), Verdict::Admitted(Some(Term(5))));
    }

    #[test]
    fn replaced_disk_resumes_after_the_highest_term() {
        assert_eq!(verdict(&[member(4, &[1]), member(9, &[1, 2])], true), Verdict::Admitted(Some(Term(10))));
        assert_eq!(verdict(&[member(4, &[1])], true), Verdict::Admitted(Some(Term(5))), "a cluster of two");
        for undecided in [[member(4, &[1]), None], [member(4, &[1]), NEW]] {
            assert!(matches!(verdict(&undecided, true), Verdict::Undecided(_)), "{undecided:?}");
        }
    }
}
