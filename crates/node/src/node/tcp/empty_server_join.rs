//! Decides whether a *newcomer*, a server with a newly created data directory, is *admitted*: allowed to join the
//! cluster. A server that has run before has cast votes and stored entries on which the cluster relies, so it
//! must not silently restart with empty state.
//!
//! Before a server counts a vote or an acknowledgement, or stores entries from a leader, it durably records
//! that it has *met* the sender. A newcomer that no peer has met is new, provided that no other newcomer was
//! met either: that one would have lost its records. So every peer must confirm, also in a new
//! cluster: the one that does not reply may hold acknowledged entries. A newcomer that learns that it was met records
//! that, too, because the peer may be unreachable at the next start.

use super::announcement::announce_replacement;
use super::event::Event;
use super::failure::Failure;
use super::frames::invalid_data;
use super::identity::Identity;
use super::member_file::{Admission, Member};
use super::membership_reply::{IO_TIMEOUT, MembershipReply, PeerState};
use super::server_log::Level;
use super::settings::Settings;
use super::wrapped_stream::Stream;
use crate::runtime::format_servers;
use crate::runtime::time::instant_now;
use raftglass_raft::{Index, ServerId, ServerSet, Term};
use std::collections::BTreeMap;
use std::io;
use std::mem;
use std::sync::mpsc::SyncSender;
use std::sync::{Arc, Weak};
use std::thread;
use std::time::Duration;

/// Delay between two rounds in which a newcomer asks its peers whether it may join.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Time that a newcomer waits for a peer's reply before it logs that.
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
    /// No decision is possible yet, because of the given peers. The string has the reason and the advice.
    Undecided(ServerSet, String),
}

/// Advice for a server that was declared lost in a cluster that has no member.
const NEW_CLUSTER_ADVICE: &str =
    "empty its directory, and run `create_directory`. Otherwise check the disks: are they mounted?";

/// Returns the reason for which a newcomer waits for `peers` that have given no usable reply.
fn unreachable_reason(peers: ServerSet) -> String {
    format!(
        "is waiting for {}, because all servers must confirm. Start them, or correct their addresses.",
        format_servers(peers)
    )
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
    let mut intact = ServerSet::EMPTY;
    for (peer, state) in states {
        match *state {
            PeerState::Newcomer { replace, has_run } => {
                if replace || has_run || met_by(*peer, states).is_some() {
                    lost.insert(*peer);
                }
            }
            PeerState::Member { term, is_catching_up, .. } => {
                latest_term = latest_term.max(Some(term));
                if !is_catching_up {
                    intact.insert(*peer);
                }
            }
        }
    }
    let unreachable: ServerSet = peers.iter().filter(|peer| !states.contains_key(peer)).collect();
    let majority = peers.len().div_ceil(2) + 1;
    // A replacement belongs to an existing cluster, so it never helps to form a new one.
    let has_members = latest_term.is_some();
    let may_be_new = !replace || has_members;
    let lost_names = format_servers(lost);
    match known_to {
        Some(peer) if !replace => Verdict::DiskLost(peer),
        _ if !unreachable.is_empty() => Verdict::Undecided(unreachable, unreachable_reason(unreachable)),
        None if lost.is_empty() && may_be_new => Verdict::Admitted(None),
        None if !replace && has_members => {
            Verdict::Undecided(lost, format!("is waiting for {lost_names}, whose data is lost. Follow the advice in the log there."))
        }
        None if !replace => Verdict::Undecided(
            lost,
            format!(
                "is waiting for {lost_names}, whose data is declared lost, but no server has joined a cluster. If the cluster is new, \
                 stop each such server, {NEW_CLUSTER_ADVICE}"
            ),
        ),
        _ if peers.is_empty() => Verdict::Undecided(
            peers,
            "cannot replace its disk: it has no peers. Stop it, and repeat `create_replacement` with its peers. A cluster of one \
             can only start again without its data: run `create_directory`."
                .into(),
        ),
        _ if !has_members => Verdict::Undecided(
            peers,
            format!(
                "cannot replace its disk: no server has joined a cluster. If the cluster is new, stop this server, {NEW_CLUSTER_ADVICE}"
            ),
        ),
        // In a cluster of two, the other server has all committed entries, and no voter can have more.
        _ if intact.len() < majority.min(peers.len()) => Verdict::Undecided(
            peers.iter().filter(|peer| !intact.contains(*peer)).collect(),
            "cannot replace its disk: too few of the other servers have all their data. If they do not catch up, stop all servers, \
             and start a new log from those that have theirs, with `newest_log`."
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

/// Checks that the log to which this server is admitted can continue or rebuild the service's state.
fn check_state(settings: &Settings, admission: &Admission) -> Result<(), Failure> {
    let (term, applied) = (admission.abstain_until, settings.applied);
    // The service would skip the first `applied` entries of the new log.
    if let Some(applied) = applied.filter(|applied| term.is_none() && *applied > Index::ZERO) {
        return Err(Failure::NoLog(settings.data.clone(), applied));
    }
    // The log rebuilds the state only if both began with the same one.
    if term.is_some() && applied == Some(Index::ZERO) && admission.generation.is_none() {
        return Err(Failure::UnverifiedState);
    }
    Ok(())
}

/// A peer, and the reason why an exchange with it failed.
type PeerError = (ServerId, io::Error);

/// The state of the thread that asks the peers whether this server may join.
pub(super) struct Newcomer {
    pub(super) settings: Settings,
    /// Knows the peers that have connected to this server.
    pub(super) member: Arc<Member>,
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
        let (mut previous, mut last_logged, mut last_awaited) = (None, String::new(), peers);
        while self.waiter.strong_count() > 0 {
            // A cluster's name holds for one round only, because the next may reach other servers.
            let identity = Identity::new(self.settings.id, self.settings.members(), None);
            let (replies, mut errors) = self.query_peers(&identity);
            let states = replies.iter().map(|(peer, reply)| (*peer, reply.state)).collect();
            if let (None, Some(peer)) = (self.known_to, met_by(self.settings.id, &states)) {
                self.known_to = Some(peer);
                let _ = self.events.send(Event::KnownTo(peer));
            }
            let generation = log_generation(self.settings.generation, &replies);
            let (awaited, reason) = match decide(self.known_to, peers, &states, self.is_replacement) {
                Verdict::DiskLost(peer) => return Err(Failure::Lost(self.settings.data.clone(), peer)),
                Verdict::Admitted(abstain_until) => {
                    let admission = Admission {
                        abstain_until,
                        generation: generation?,
                        cluster: identity.effective_name(),
                        peer_terms: replies
                            .iter()
                            .filter_map(|(peer, reply)| Some((*peer, reply.admitted?)))
                            .collect(),
                    };
                    // Require the same verdict twice in a row, because a member may have met a server since
                    // it replied.
                    if previous.as_ref() != Some(&admission) {
                        previous = Some(admission);
                        continue;
                    }
                    // A refused start must leave the old directory valid, so this precedes the announcement.
                    check_state(&self.settings, &admission)?;
                    let Err((peer, error)) = self.announce(&identity, &admission) else {
                        return Ok(Some(admission));
                    };
                    errors.push((peer, error));
                    let awaited = ServerSet::from_iter([peer]);
                    (awaited, unreachable_reason(awaited))
                }
                Verdict::Undecided(awaited, reason) => (awaited, reason),
            };
            previous = None;
            if mem::replace(&mut last_awaited, awaited) != awaited {
                let _ = self.events.send(Event::Awaited(awaited));
            }
            let id = self.settings.id;
            let line = format!("not joined yet: {id} {reason} {}", self.describe(&errors));
            // A peer that cannot be reached may still be starting. An objection does not pass by itself.
            let is_objection = |(_, error): &PeerError| error.kind() == io::ErrorKind::InvalidData;
            let is_due = errors.iter().all(is_objection) || instant_now() > started + WARNING_DELAY;
            if is_due && last_logged != line {
                self.settings.journal.log(Level::Warn, id, line.trim_end());
                last_logged = line;
            }
            thread::park_timeout(POLL_INTERVAL);
        }
        Ok(None)
    }

    /// Has each member that stores admission terms store that of a replacement. Returns the first that fails.
    fn announce(&self, identity: &Identity, admission: &Admission) -> Result<(), PeerError> {
        let Some(term) = admission.abstain_until else { return Ok(()) };
        // A server at the wrong address could never catch up, but would expel the one at the right address.
        if let Some(&peer) = self.settings.peers.keys().next()
            && self.member.met().is_empty()
        {
            let advice = "it has not connected to this server. Give it this server's address, or stop this server if the one \
                          that it replaces is still in use";
            return Err((peer, io::Error::other(advice)));
        }
        for &peer in admission.peer_terms.keys() {
            if self.waiter.strong_count() == 0 {
                return Err((peer, io::Error::other("this server has stopped")));
            }
            Stream::connect(&self.settings.peers[&peer], IO_TIMEOUT, self.settings.wrapper.as_ref())
                .and_then(|stream| announce_replacement(stream, &identity.handshake(peer), term))
                .map_err(|error| (peer, error))?;
        }
        Ok(())
    }

    fn describe(&self, errors: &[PeerError]) -> String {
        let describe =
            |(peer, error): &PeerError| format!("{peer} at {}: {error}", self.settings.peers[peer]);
        errors.iter().map(describe).collect::<Vec<_>>().join("; ")
    }

    /// Returns the replies of the peers, and an error for each peer without a usable reply.
    fn query_peers(&self, identity: &Identity) -> (BTreeMap<ServerId, MembershipReply>, Vec<PeerError>) {
        let (mut replies, mut errors) = (BTreeMap::new(), Vec::new());
        for (peer, address) in &self.settings.peers {
            match self.query_peer(identity, *peer, address) {
                Ok(reply) => _ = replies.insert(*peer, reply),
                Err(error) => errors.push((*peer, error)),
            }
        }
        (replies, errors)
    }

    fn query_peer(&self, identity: &Identity, peer: ServerId, address: &str) -> io::Result<MembershipReply> {
        let reply = MembershipReply::request(identity, peer, address, self.settings.wrapper.as_ref())?;
        // A replacement with the addresses of another cluster would expel a healthy server there.
        if reply.is_connected {
            return Err(invalid_data(format!(
                "another {} is connected to it. Correct this address if it belongs to another cluster, or else stop that server",
                self.settings.id
            )));
        }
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
            assert!(matches!(verdict(&[peer, NEW], false), Verdict::Undecided(..)), "{peer:?}");
        }
        let lost = Some(PeerState::Newcomer { replace: true, has_run: true });
        assert!(matches!(verdict(&[lost, NEW], true), Verdict::Undecided(..)));
    }

    #[test]
    fn replaced_peer_counts_only_once_it_has_caught_up() {
        let behind = Some(PeerState::Member { term: Term(9), met: set(&[1]), is_catching_up: true });
        let intact = member(4, &[1]);
        for replies in [&[behind][..], &[intact, behind], &[intact, intact, behind, behind]] {
            let verdict = verdict(replies, true);
            assert!(
                matches!(&verdict, Verdict::Undecided(_, why) if why.contains("cannot replace")),
                "{verdict:?}"
            );
        }
        assert_eq!(verdict(&[intact, intact, intact, behind], true), Verdict::Admitted(Some(Term(10))));
    }

    #[test]
    fn log_generation_comes_from_members_or_else_from_the_state() {
        let generation = |own, state: Option<PeerState>, generation| {
            let reply =
                MembershipReply { state: state.unwrap(), generation, admitted: None, is_connected: false };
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
            assert!(matches!(verdict(undecided, false), Verdict::Undecided(..)), "{undecided:?}");
        }
    }

    #[test]
    fn new_cluster_needs_all_members_and_no_replacement() {
        for all in [&[NEW, NEW][..], &[NEW], &[]] {
            assert_eq!(verdict(all, false), Verdict::Admitted(None), "{all:?}");
            assert!(
                matches!(verdict(all, true), Verdict::Undecided(_, why) if why.contains("cannot replace"))
            );
        }
        for majority in [&[NEW, None][..], &[member(4, &[]), None], &[NEW, None, member(4, &[]), NEW]] {
            let verdict = verdict(majority, false);
            assert!(
                matches!(&verdict, Verdict::Undecided(_, why) if why.contains("waiting for S3,")),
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
        assert!(matches!(verdict(&replies, false), Verdict::Undecided(..)));
        assert_eq!(verdict(&replies, true), Verdict::Admitted(Some(Term(5))));
    }

    #[test]
    fn replaced_disk_resumes_after_the_highest_term() {
        assert_eq!(verdict(&[member(4, &[1]), member(9, &[1, 2])], true), Verdict::Admitted(Some(Term(10))));
        assert_eq!(verdict(&[member(4, &[1])], true), Verdict::Admitted(Some(Term(5))), "a cluster of two");
        for undecided in [[member(4, &[1]), None], [member(4, &[1]), NEW]] {
            assert!(matches!(verdict(&undecided, true), Verdict::Undecided(..)), "{undecided:?}");
        }
    }
}
