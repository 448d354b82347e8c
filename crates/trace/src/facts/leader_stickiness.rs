//! Infers whether an implementation ignores RequestVotes while it has a current leader (§6).
//!
//! Such a server neither votes nor adopts the later term, so that a server that was partitioned does not
//! disrupt the cluster.

use crate::model::{EventKind, Reply, Request, Test};
use raftglass_raft::{Body, Message, ServerId, Term};
use std::collections::BTreeMap;

/// Assumed minimum of a random election timeout, in microseconds.
const MIN_RANDOM_TIMEOUT: u64 = 50_000;
/// Assumed maximum ratio of a server's longest to its shortest election timeout.
const MAX_TIMEOUT_RATIO: u64 = 3;

/// A server's latest observed term and contact with a leader.
#[derive(Clone, Copy)]
struct LastContact {
    term: Term,
    /// Time, in microseconds, at which the server last replied to the leader of `term` or, as that leader,
    /// sent an AppendEntries.
    contact_time: Option<u64>,
    /// Whether the server is itself the leader of `term`.
    is_leader: bool,
}

/// Returns whether the rule of §6 explains every RequestVote of a later term whose receiver kept its old
/// term. Considers receivers that are leaders if `leaders` is set, and all others if not.
///
/// The timeout is unknown, so any consistent one is accepted: each ignored request must come sooner after
/// contact with a leader than every request whose term was adopted. The timeout may be random, so this bound is
/// [`MAX_TIMEOUT_RATIO`] times as high if it is long enough for an election timeout. Returns `true` if no request
/// was ignored, and `false` if one was ignored without such contact.
pub(crate) fn may_ignore_candidates(test: &Test, leaders: bool) -> bool {
    // An AppendEntries without a reply may or may not have been a contact.
    if test.calls().any(|(_, call)| call.delivered_after.is_some() && call.prev_log().is_some()) {
        return true;
    }
    let mut servers: BTreeMap<ServerId, LastContact> = BTreeMap::new();
    let (mut longest_ignored, mut shortest_adopted) = (None, u64::MAX);
    for (time, observation) in observations(test) {
        let (message, reply) = match observation {
            Observation::Reset(server) => {
                servers
                    .entry(server)
                    .and_modify(|contact| (contact.contact_time, contact.is_leader) = (None, false));
                continue;
            }
            Observation::Sent(message) => {
                let is_leader = matches!(message.body, Body::AppendEntries { .. });
                let contact =
                    LastContact { term: message.term, contact_time: is_leader.then_some(time), is_leader };
                if servers.get(&message.from).is_none_or(|before| before.term <= message.term) {
                    servers.insert(message.from, contact);
                }
                continue;
            }
            Observation::Replied(message, reply) => (message, reply),
        };
        let is_vote_request = matches!(message.body, Body::RequestVote { .. });
        let term_after = if reply.agreed { reply.term.max(message.term) } else { reply.term };
        let before = servers.get(&message.to).copied();
        if let Some(before) = before
            .filter(|before| is_vote_request && before.is_leader == leaders && before.term < message.term)
        {
            let elapsed = before.contact_time.map(|contact_time| time - contact_time);
            match elapsed {
                Some(elapsed) if term_after < message.term => {
                    longest_ignored = longest_ignored.max(Some(elapsed))
                }
                None if term_after < message.term => return false,
                elapsed => shortest_adopted = shortest_adopted.min(elapsed.unwrap_or(u64::MAX)),
            }
        }
        if !is_vote_request && term_after == message.term {
            servers.insert(
                message.to,
                LastContact { term: term_after, contact_time: Some(time), is_leader: false },
            );
        } else if before.is_none_or(|before| before.term < term_after) {
            servers
                .insert(message.to, LastContact { term: term_after, contact_time: None, is_leader: false });
        }
        // The sender's state is now unknown: this reply with a later term may or may not reach it.
        if term_after > message.term {
            servers.remove(&message.from);
        }
    }
    let ratio = if shortest_adopted >= MIN_RANDOM_TIMEOUT { MAX_TIMEOUT_RATIO } else { 1 };
    longest_ignored.is_none_or(|longest_ignored| longest_ignored / ratio < shortest_adopted)
}

/// An event that affects a server's known term or the time of its last contact with a leader.
enum Observation<'a> {
    /// The server starts or crashes.
    Reset(ServerId),
    Sent(&'a Message),
    Replied(&'a Message, Reply),
}

/// Returns the starts, crashes, sends and replies of a test, each with its time in microseconds, sorted by
/// time.
fn observations(test: &Test) -> Vec<(u64, Observation<'_>)> {
    let mut all = Vec::new();
    for event in &test.events {
        match &event.what {
            EventKind::Start(server) | EventKind::Crash(server) => {
                all.push((event.time, Observation::Reset(*server)))
            }
            EventKind::Call(call) => {
                let Request::Message(message) = &call.request else { continue };
                all.push((call.sent, Observation::Sent(message)));
                all.extend(call.handled().map(|(end, reply)| (end, Observation::Replied(message, reply))));
            }
            _ => {}
        }
    }
    all.sort_by_key(|(time, _)| *time);
    all
}
