//! The cluster's status line: who leads, or why no leader can commit.

use super::views::{RoleView, ServerView, is_split_vote};
use raftglass_raft::{ServerId, Term};
use raftglass_text::{self as text, hints};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Leadership {
    /// Too few servers run to elect a leader or to commit anything.
    NoMajority {
        running: usize,
        servers: usize,
    },
    /// A leader leads the latest term.
    Leads(ServerId, Term),
    /// The leader of an earlier term has not yet heard of the new one.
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
    /// The latest term has no leader, but an earlier one has.
    NoLeaderIn(Term),
    NoLeader,
}

/// The leader of the later term, the first of two that lead the same.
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
        let newest = leaders().reduce(later);
        let before = leaders().filter(|leader| Some(*leader) != newest).reduce(later);
        match (newest, before) {
            _ if count < majority => Leadership::NoMajority { running: count, servers: servers.len() },
            (Some(new), Some(old)) if new.1 == term => Leadership::TwoLeaders { new, old },
            (Some((leader, led)), None) if led == term => Leadership::Leads(leader, term),
            _ if is_split_vote(servers, term) => Leadership::SplitVote { majority, servers: servers.len() },
            _ if servers.iter().any(|server| server.is_candidate_in(term)) => Leadership::Election(term),
            (None, _) => Leadership::NoLeader,
            _ => Leadership::NoLeaderIn(term),
        }
    }

    #[must_use]
    pub fn name(self) -> String {
        match self {
            Leadership::NoMajority { running, servers } => hints::no_majority(running, servers),
            Leadership::Leads(leader, term) => text::leads(leader, term),
            Leadership::TwoLeaders { new, old } => hints::two_leaders(new, old),
            Leadership::SplitVote { majority, servers } => hints::split_vote(majority, servers),
            Leadership::Election(term) => text::election(term),
            Leadership::NoLeaderIn(term) => text::no_leader_in(term),
            Leadership::NoLeader => text::NO_LEADER.to_string(),
        }
    }
}
