//! The status line of earlier releases, which ignores the network. Only their programs use it.

use crate::common::views::{RoleView, ServerView};
use raftglass_raft::{ServerId, Term};
use raftglass_text as text;
use raftglass_text::stage::narration;

/// The leadership status of the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Leadership {
    /// Too few servers are running to elect a leader or commit an entry.
    NoMajority {
        running: usize,
        servers: usize,
    },
    /// The latest term has a leader, and there is no other leader.
    Leads(ServerId, Term),
    /// The latest term has a leader, but the leader of an earlier term has not stepped down yet. If
    /// the two terms are equal, Election Safety is violated.
    TwoLeaders {
        new: (ServerId, Term),
        old: (ServerId, Term),
    },
    /// None of the candidates can win.
    SplitVote {
        majority: usize,
        servers: usize,
    },
    Election(Term),
    /// The latest term has no leader, but the leader of an earlier term has not stepped down yet.
    NoLeaderIn(Term),
    NoLeader,
}

/// Returns the leader with the later term, or `one` if the terms are equal.
fn later(one: (ServerId, Term), other: (ServerId, Term)) -> (ServerId, Term) {
    if other.1 > one.1 { other } else { one }
}

impl Leadership {
    #[must_use]
    pub fn of(servers: &[ServerView]) -> Leadership {
        let running = || servers.iter().filter(|server| server.standing != RoleView::Stopped);
        let majority = servers.first().map_or(0, |server| server.majority);
        let (count, term) =
            (running().count(), running().map(|server| server.term).max().unwrap_or_default());
        let leaders = || {
            running()
                .filter(|server| server.standing == RoleView::Leader)
                .map(|server| (server.id, server.term))
        };
        let rivals = |old: (ServerId, Term)| {
            let new = leaders().find(|new| new.0 > old.0 && new.1 == old.1)?;
            Some(Leadership::TwoLeaders { new, old })
        };
        if let Some(violation) = leaders().find_map(rivals) {
            return violation;
        }
        let newest = leaders().reduce(later);
        let previous = leaders().filter(|leader| Some(*leader) != newest).reduce(later);
        match (newest, previous) {
            _ if count < majority => Leadership::NoMajority { running: count, servers: servers.len() },
            (Some(new), Some(old)) if new.1 == term => Leadership::TwoLeaders { new, old },
            (Some((leader, leader_term)), None) if leader_term == term => Leadership::Leads(leader, term),
            _ if is_split_vote(servers, term) => Leadership::SplitVote { majority, servers: servers.len() },
            _ if servers.iter().any(|server| server.is_candidate_in(term)) => Leadership::Election(term),
            (None, _) => Leadership::NoLeader,
            _ => Leadership::NoLeaderIn(term),
        }
    }

    /// Returns whether two servers lead the same term, which violates Election Safety (Figure 3).
    #[must_use]
    pub fn is_violation(&self) -> bool {
        matches!(self, Leadership::TwoLeaders { new, old } if new.1 == old.1)
    }

    /// Returns the text of the status line.
    #[must_use]
    pub fn name(self) -> String {
        match self {
            Leadership::NoMajority { running, servers } => narration::no_majority(running, servers),
            Leadership::Leads(leader, term) => text::leads(leader, term),
            Leadership::TwoLeaders { new, old } => narration::two_leaders(new, old),
            Leadership::SplitVote { majority, servers } => narration::split_vote(majority, servers),
            Leadership::Election(term) => text::election(term),
            Leadership::NoLeaderIn(term) => text::no_leader_in(term),
            Leadership::NoLeader => text::NO_LEADER.to_string(),
        }
    }
}

/// Returns whether several candidates of a term have split the votes so that none can win (§5.2).
#[must_use]
pub fn is_split_vote(servers: &[ServerView], term: Term) -> bool {
    let votes = |candidate: ServerId| {
        servers.iter().filter(|server| server.term == term && server.vote == Some(candidate)).count()
    };
    let undecided = |server: &&ServerView| {
        server.standing != RoleView::Stopped
            && (server.term < term || server.term == term && server.vote.is_none())
    };
    let undecided = servers.iter().filter(undecided).count();
    let mut candidates = servers.iter().filter(|server| server.is_candidate_in(term));
    candidates.clone().count() > 1
        && candidates.all(|candidate| votes(candidate.id) + undecided < candidate.majority)
}
