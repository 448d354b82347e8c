//! What keeps a run from the next goal of a challenge.

use super::client_results::{Asker, Fate};
use super::condition::{Condition, Fact, Number, ServerSelector};
use super::judge::{Tally, voted_for};
use super::message::Pattern;
use raftglass_node::kv::Command;
use raftglass_raft::{ServerId, Term};
use raftglass_sim::World;

/// Something that is said to somebody who waits for a goal in vain.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Hindrance {
    /// A server is past the term that the goal asks for.
    LaterTerm {
        /// Which server.
        server: ServerId,
        /// The term that it is in.
        term: Term,
    },
    /// A server has given its vote to another one than the goal asks for, in that term.
    VoteSpent {
        /// Which server.
        server: ServerId,
        /// Who has its vote.
        candidate: ServerId,
        /// The term.
        term: Term,
    },
    /// More messages were sent than the goal allows.
    TooMany {
        /// Which messages.
        messages: Pattern,
        /// How many were sent.
        sent: u64,
        /// How many are allowed.
        most: u64,
    },
    /// The client knows what has become of its command, and the challenge allows no other.
    Settled(Fate),
    /// The goal speaks of a read, and the key was read by a command in the log.
    ReadThroughLog {
        /// The server that has the command.
        server: ServerId,
        /// The key.
        key: String,
    },
}

impl Hindrance {
    /// Whether only going back in time helps.
    #[must_use]
    pub fn is_final(&self) -> bool {
        !matches!(self, Hindrance::ReadThroughLog { .. })
    }
}

impl Condition {
    /// What keeps this from becoming true, where these actions are not allowed.
    pub(super) fn hindrance(&self, world: &World, tally: &Tally, forbidden: &[&str]) -> Option<Hindrance> {
        match self {
            Condition::And(all) => {
                let parts = || all.iter().find_map(|part| part.hindrance(world, tally, forbidden));
                spent_vote(all, world).or_else(parts)
            }
            Condition::Servers(
                who @ (ServerSelector::One(_) | ServerSelector::All),
                Fact::Number(Number::Term, wanted),
            ) => {
                let most = wanted.most()?;
                let terms = world.servers().filter(|server| who.may_be(server.id()));
                let terms = terms.filter_map(|server| Some((server.id(), Number::Term.of(server)?)));
                let (server, term) = terms.into_iter().find(|(_, term)| *term > most)?;
                Some(Hindrance::LaterTerm { server, term: Term(term) })
            }
            Condition::Messages(messages, wanted) => {
                let (sent, most) = (tally.count(messages), wanted.most()?);
                (sent > most).then_some(Hindrance::TooMany { messages: *messages, sent, most })
            }
            Condition::Asked(Asker::Request, wanted) if forbidden.contains(&"propose") => {
                let found = Asker::Request.found(world)?;
                (found != Fate::Waits && found != *wanted).then_some(Hindrance::Settled(found))
            }
            Condition::Asked(Asker::Read, _) if world.reads().is_empty() => {
                let last = world.requests().last()?;
                match last.command.parse() {
                    Ok(Command::Get { key }) => Some(Hindrance::ReadThroughLog { server: last.server, key }),
                    _ => None,
                }
            }
            _ => None,
        }
    }
}

/// A vote that these conditions, which hold together, ask for in the term that a server is in, and that it has given already.
fn spent_vote(all: &[Condition], world: &World) -> Option<Hindrance> {
    all.iter().find_map(|part| {
        let Condition::Servers(ServerSelector::One(server), Fact::Vote(Some(wanted))) = part else { return None };
        let there = world.server(*server)?;
        let (term, candidate) = (Number::Term.of(there)?, voted_for(there)?);
        let stays = |other: &Condition| {
            matches!(other, Condition::Servers(who @ (ServerSelector::One(_) | ServerSelector::All), Fact::Number(Number::Term, most))
                if who.may_be(*server) && most.most() == Some(term))
        };
        (candidate != *wanted && all.iter().any(stays)).then_some(Hindrance::VoteSpent {
            server: *server,
            candidate,
            term: Term(term),
        })
    })
}
