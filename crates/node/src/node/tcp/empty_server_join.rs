//! Decides whether a *newcomer*, a server with a newly created data directory, is *admitted*: allowed to join the
//! cluster. A server that has run before has cast votes and stored entries on which the cluster relies, so it
//! must not silently restart with empty state.
//!
//! Before a server counts a vote or an acknowledgement, or stores entries from a leader, it durably records
//! that it has *met* the sender. A newcomer that no peer has met is new, provided that no other newcomer was
//! met either: that one would have lost its records. So every peer must confirm, also in a new
//! cluster: the one that does not reply may hold acknowledged entries. A newcomer that learns that it was met records
//! that, too, because the peer may be unreachable at the next start.

use super::event::Event;
use super::failure::Failure;
use super::frames::invalid_data;
use super::identity::Identity;
use super::member_file::Admission;
use super::membership_reply::{MembershipReply, PeerState};
use super::server_log::Level;
use super::settings::Settings;
use crate::runtime::format_servers;
use crate::runtime::time::instant_now;
use raftglass_raft::{ServerId, ServerSet, Term};
use std::collections::BTreeMap;
use std::io;
use std::sync::mpsc::SyncSender;
use std::sync::{Arc, Weak};
use std::thread;
use std::time::Duration;

/// Delay between two rounds in which a newcomer asks its peers whether it may join.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Time that a newcomer waits to join the cluster before it logs the reason.
const WARNING_DELAY: Duration = Duration::from_secs(3);

/// The decision, derived from the peers' replies, whether a newcomer may join the cluster.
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

/// Returns a peer that has met `server`.
fn met_by(server: ServerId, states: &BTreeMap<ServerId, PeerState>) -> Option<ServerId> {
    let has_met = |state: &PeerState| matches!(state, PeerState::Member { met, .. } if met.contains(server));
    states.iter().find(|(_, state)| has_met(state)).map(|(peer, _)| *peer)
}

/// Decides from the states of the reachable peers whether a newcomer may join the cluster. `known_to` is a
/// peer that has met it, and `replace` declares that its disk is permanently lost.
///
/// A replaced disk has no entries and no record of its votes. Any server that requested its vote is in that
/// term or a later one, so it resumes in a term after the latest reported. Every later leader is elected
/// without it by a majority of all members, and for each entry committed with its help, one of those voters
/// has that entry. So it may vote again once its log has an entry of such a leader, and thus all earlier
/// entries.
fn decide(
    known_to: Option<ServerId>,
    peers: ServerSet,
    states: &BTreeMap<ServerId, PeerState>,
    replace: bool,
) -> Verdict {
    let (mut lost, mut latest_term) = (ServerSet::EMPTY, None);
    let mut intact_count = 0;
    for (peer, state) in states {
        match *state {
            PeerState::Newcomer { replace, has_run } => {
                if replace || has_run || met_by(*peer, states).is_some() {
                    lost.insert(*peer);
                }
            }
            PeerState::Member { term, is_catching_up, .. } => {
                latest_term = latest_term.max(Some(term));
                intact_count += usize::from(!is_catching_up);
            }
        }
    }
    let unreachable: ServerSet = peers.iter().filter(|peer| !states.contains_key(peer)).collect();
    let majority = peers.len().div_ceil(2) + 1;
    // A replacement belongs to an existing cluster, so it never helps to form a new one.
    let may_be_new = !replace || latest_term.is_some();
    match known_to {
        Some(peer) if !replace => Verdict::DiskLost(peer),
        _ if !unreachable.is_empty() => {
            Verdict::Undecided(format!("is waiting for {}, because all servers must confirm", format_servers(unreachable)))
        }
        None if lost.is_empty() && may_be_new => Verdict::Admitted(None),
        None if !replace => {
            Verdict::Undecided(format!(
                "is waiting for {}, whose data is lost. In a new cluster, run `create_directory` there instead of `create_replacement`",
                format_servers(lost)
            ))
        }
        // In a cluster of two, the other server has all committed entries, and no voter can have more.
        _ if intact_count < majority.min(peers.len()).max(1) => Verdict::Undecided(
            "cannot replace its disk: too few of the other servers have all their data. If they do not catch up, begin a new log \
             from the servers that have theirs, as `kv_server copy` does"
                .into(),
        ),
        _ => Verdict::Admitted(latest_term.map(Term::next)),
    }
}

/// Returns the generation with which the log began, if it is known. If no peer has joined yet, the log begins
/// with `own`, the generation of this server's state, or else with 0.
///
/// # Errors
/// Returns [`Failure::Generation`] if a member's log began with another generation than `own`.
fn log_generation(
    own: Option<u64>,
    replies: &BTreeMap<ServerId, MembershipReply>,
) -> Result<Option<u64>, Failure> {
    let is_member = |reply: &&MembershipReply| matches!(reply.state, PeerState::Member { .. });
    let recorded: Vec<Option<u64>> =
        replies.values().filter(is_member).map(|reply| reply.generation).collect();
    let state = own.unwrap_or_default();
    match recorded.iter().flatten().find(|log| **log != state) {
        Some(&log) => Err(Failure::Generation { state, log }),
        None => Ok(recorded.into_iter().max().unwrap_or(Some(state))),
    }
}

/// The state of the thread that asks the peers whether this server may join.
pub(super) struct Newcomer {
    pub(super) identity: Arc<Identity>,
    pub(super) settings: Settings,
    /// A peer that has met this server.
    pub(super) known_to: Option<ServerId>,
    pub(super) is_replacement: bool,
    pub(super) events: SyncSender<Event>,
    /// Dropping the `Arc` behind this cancels the request.
    pub(super) waiter: Weak<()>,
}

impl Newcomer {
    /// Polls all peers until it is decided whether this server may join, and sends [`Event::Admission`].
    pub(super) fn request_admission(mut self) {
        if let Some(result) = self.poll_peers().transpose() {
            let _ = self.events.send(Event::Admission(result));
        }
    }

    /// Returns `Ok(None)` if the request was cancelled.
    fn poll_peers(&mut self) -> Result<Option<Admission>, Failure> {
        let (peers, started) = (self.settings.peers.keys().copied().collect(), instant_now());
        let (mut previous, mut last_logged) = (None, String::new());
        while self.waiter.strong_count() > 0 {
            let (replies, errors) = self.query_peers();
            let states = replies.iter().map(|(peer, reply)| (*peer, reply.state)).collect();
            if let (None, Some(peer)) = (self.known_to, met_by(self.settings.id, &states)) {
                self.known_to = Some(peer);
                let _ = self.events.send(Event::KnownTo(peer));
            }
            let generation = log_generation(self.settings.generation, &replies);
            let reason = match decide(self.known_to, peers, &states, self.is_replacement) {
                Verdict::DiskLost(peer) => return Err(Failure::Lost(self.settings.data.clone(), peer)),
                Verdict::Admitted(abstain_until) => {
                    let admission = Some(Admission { abstain_until, generation: generation? });
                    // Require the same verdict twice in a row, because a member may have met a server since
                    // it replied.
                    if previous == admission {
                        return Ok(admission);
                    }
                    previous = admission;
                    continue;
                }
                Verdict::Undecided(reason) => reason,
            };
            previous = None;
            let id = self.settings.id;
            let line = format!("not joined yet: {id} {reason}. {}", errors.join("; "));
            if instant_now() > started + WARNING_DELAY && last_logged != line {
                self.settings.journal.log(Level::Warn, id, line.trim_end());
                last_logged = line;
            }
            thread::park_timeout(POLL_INTERVAL);
        }
        Ok(None)
    }

    /// Returns the replies of the peers, and an error message for each peer without a usable reply.
    fn query_peers(&self) -> (BTreeMap<ServerId, MembershipReply>, Vec<String>) {
        let (mut replies, mut errors) = (BTreeMap::new(), Vec::new());
        for (peer, address) in &self.settings.peers {
            match self.query_peer(*peer, address) {
                Ok(reply) => _ = replies.insert(*peer, reply),
                Err(reason) => errors.push(format!("{peer} at {address}: {reason}")),
            }
        }
        (replies, errors)
    }

    fn query_peer(&self, peer: ServerId, address: &str) -> io::Result<MembershipReply> {
        let reply = MembershipReply::request(&self.identity, peer, address, self.settings.wrapper.as_ref())?;
        // Only servers with the same state may start a cluster together.
        let [ours, theirs] = [self.settings.generation, reply.generation].map(Option::unwrap_or_default);
        if matches!(reply.state, PeerState::Newcomer { .. }) && ours != theirs {
            return Err(invalid_data(format!(
                "its state is of generation {theirs}, and this server's of {ours}"
            )));
        }
        Ok(reply)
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

    /// Returns the verdict for S1, given the states of S2, S3, and so on. `None` is a missing reply.
    fn verdict(replies: &[Option<PeerState>], replace: bool) -> Verdict {
        let peers: Vec<ServerId> = (2..).map(id).take(replies.len()).collect();
        let states = peers.iter().zip(replies).filter_map(|(peer, reply)| Some((*peer, (*reply)?))).collect();
        decide(met_by(id(1), &states), peers.iter().copied().collect(), &states, replace)
    }

    fn member(term: u64, met: &[u8]) -> Option<PeerState> {
        Some(PeerState::Member { term: Term(term), met: set(met), is_catching_up: false })
    }

    const NEW: Option<PeerState> = Some(PeerState::Newcomer { replace: false, has_run: false });

    #[test]
    fn peer_that_has_run_before_does_not_help_to_start_a_cluster() {
        for (replace, has_run) in [(true, false), (true, true)] {
            let peer = Some(PeerState::Newcomer { replace, has_run });
            assert!(matches!(verdict(&[peer, NEW], false), Verdict::Undecided(_)), "{peer:?}");
        }
        let lost = Some(PeerState::Newcomer { replace: true, has_run: true });
        assert!(matches!(verdict(&[lost, NEW], true), Verdict::Undecided(_)));
    }

    #[test]
    fn replaced_peer_counts_only_once_it_has_caught_up() {
        let behind = Some(PeerState::Member { term: Term(9), met: set(&[1]), is_catching_up: true });
        let intact = member(4, &[1]);
        for replies in [&[behind][..], &[intact, behind], &[intact, intact, behind, behind]] {
            let verdict = verdict(replies, true);
            assert!(
                matches!(&verdict, Verdict::Undecided(why) if why.contains("cannot replace")),
                "{verdict:?}"
            );
        }
        assert_eq!(verdict(&[intact, intact, intact, behind], true), Verdict::Admitted(Some(Term(10))));
    }

    #[test]
    fn log_generation_comes_from_members_or_else_from_the_state() {
        let generation = |own, state: Option<PeerState>, generation| {
            let reply = MembershipReply { state: state.unwrap(), generation };
            let replies = [(id(2), reply)].into();
            log_generation(own, &replies).ok()
        };
        assert_eq!(generation(Some(1), NEW, Some(1)), Some(Some(1)));
        assert_eq!(generation(None, NEW, None), Some(Some(0)));
        assert_eq!(generation(Some(1), member(1, &[]), Some(1)), Some(Some(1)));
        assert_eq!(generation(Some(1), member(1, &[]), None), Some(None), "the log cannot confirm it");
        assert_eq!(generation(None, member(1, &[]), Some(1)), None);
    }

    #[test]
    fn admits_a_server_that_no_peer_has_met() {
        for replies in [[member(4, &[3]), member(4, &[2])], [member(0, &[]), NEW]] {
            for replace in [false, true] {
                assert_eq!(verdict(&replies, replace), Verdict::Admitted(None), "{replies:?}");
            }
        }
        for undecided in [&[member(4, &[3]), None][..], &[None, None]] {
            assert!(matches!(verdict(undecided, false), Verdict::Undecided(_)), "{undecided:?}");
        }
    }

    #[test]
    fn new_cluster_needs_all_members_and_no_replacement() {
        for all in [&[NEW, NEW][..], &[NEW], &[]] {
            assert_eq!(verdict(all, false), Verdict::Admitted(None), "{all:?}");
            assert!(matches!(verdict(all, true), Verdict::Undecided(why) if why.contains("cannot replace")));
        }
        for majority in [&[NEW, None][..], &[member(4, &[]), None], &[NEW, None, member(4, &[]), NEW]] {
            let verdict = verdict(majority, false);
            assert!(
                matches!(&verdict, Verdict::Undecided(why) if why.contains("waiting for S3,")),
                "{verdict:?}"
            );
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
