//! Judges what a server sends by what it is: it asks for votes only where it has voted for nobody else, and with all of its log.

use super::belief::Belief;
use super::event::last_of;
use super::facts::Facts;
use super::verdict::Fault;
use raftglass_raft::{Body, Message};

/// What is wrong with it that a server in this state sends this.
pub(super) fn fault_of(facts: &Facts<'_>, belief: &Belief, message: &Message) -> Option<Fault> {
    let Body::RequestVote { last_log } = message.body else { return None };
    let (server, term, had) = (message.from, message.term, belief.server.log().last());
    match belief.server.voted_for() {
        Some(voted_for) if belief.server.term() == term && voted_for != server => {
            Some(Fault::SecondVote { server, term, voted_for })
        }
        _ if belief.server.term() < term && last_log < had && facts.shows_elections_of(server) => {
            Some(Fault::LostLog { server, had, says: last_log })
        }
        _ => None,
    }
}

/// The state of a server that has sent this.
pub(super) fn having_sent(facts: &Facts<'_>, belief: &Belief, message: &Message) -> Belief {
    let (term, current) = (message.term, belief.server.term());
    if term < current {
        return belief.clone();
    }
    let own = if term > current { belief.candidate(facts, term) } else { belief.clone() };
    let (last, unseen) = match &message.body {
        Body::RequestVote { last_log } if term > current => {
            (*last_log, own.unseen.filter(|_| facts.may_lead(message.from, term)))
        }
        Body::AppendEntries { prev_log, entries, .. } => (last_of(*prev_log, entries), Some(term)),
        _ => return own,
    };
    let own = Belief { lacks: own.lacks.filter(|lacks| last.index < *lacks), ..own };
    if own.server.log().contains(last) && (last == own.server.log().last() || unseen == own.unseen) {
        return Belief { unseen, ..own };
    }
    match facts.log_up_to(last).filter(|_| !own.server.log().contains(last)) {
        Some(log) => own.with_log(facts, log, unseen),
        None => Belief { unseen, ..own },
    }
}
