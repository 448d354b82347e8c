//! Statements about one state of a cluster, and what decides whether they are true.

use super::scene::Scene;
use raftglass_raft::{EntryId, Index, ServerId, ServerSet};

/// Something that is true or false of a cluster at a moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Statement {
    /// A server votes for another one that starts an election in a term that is new to all.
    Votes {
        /// Who is asked.
        voter: ServerId,
        /// Who asks.
        candidate: ServerId,
    },
    /// A server can become the next leader.
    Wins {
        /// The server.
        server: ServerId,
        /// A server that crashes before.
        without: Option<ServerId>,
    },
    /// An entry is committed.
    Committed(EntryId),
    /// An entry can still be lost.
    Lost(EntryId),
}

/// A statement that was tried out.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stated {
    /// The statement.
    pub statement: Statement,
    /// Whether it is true.
    pub holds: bool,
    /// What decides that.
    pub because: Because,
}

/// What decides whether a statement is true.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Because {
    /// The votes that a server can get.
    Votes(ServerSet),
    /// commitIndex of the leader.
    CommitIndex(ServerId, Index),
    /// This server can be elected without the entry.
    CanWinWithout(ServerId),
    /// This server can be elected with the entry.
    CanWinWith(ServerId),
    /// No server can.
    NobodyWins,
    /// No server can that has the entry.
    NobodyWinsWith,
}

impl Scene {
    /// Tries a statement out; `None` if it is about a server that is not there, or nobody leads who could know what is committed.
    #[must_use]
    pub fn judge(&self, statement: Statement) -> Option<Stated> {
        let (holds, because) = match statement {
            Statement::Votes { voter, candidate } => {
                self.server(voter)?;
                let votes = self.votes_for(candidate)?;
                (votes.contains(voter), Because::Votes(votes))
            }
            Statement::Wins { server, without } => {
                let mut scene = self.clone();
                let crashed = scene.servers.iter_mut().filter(|other| Some(other.id) == without);
                crashed.for_each(|other| other.up = false);
                let votes = scene.votes_for(server).unwrap_or_default();
                (votes.len() >= scene.majority(), Because::Votes(votes))
            }
            Statement::Committed(entry) => {
                let leader =
                    self.servers.iter().filter(|server| server.leads).max_by_key(|server| server.term);
                let leader = leader?;
                let (_, commit) = self.committed(leader.id)?;
                (leader.has(entry) && commit >= entry.index, Because::CommitIndex(leader.id, commit))
            }
            Statement::Lost(entry) => match self.lost_to(entry) {
                Some(winner) => (true, Because::CanWinWithout(winner)),
                None => (false, Because::NobodyWins),
            },
        };
        Some(Stated { statement, holds, because })
    }

    fn votes_for(&self, candidate: ServerId) -> Option<ServerSet> {
        self.votes().into_iter().find(|(server, _)| *server == candidate).map(|(_, votes)| votes)
    }
}
