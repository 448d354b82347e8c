//! Detection of states that block the next goal of a challenge.

use super::permanent_entries::is_permanent;
use crate::script::execution::client_results::{Asker, ClientOutcome};
use crate::script::execution::condition_eval::{RunStats, voted_for};
use crate::script::syntax::condition::{Condition, Fact, Number, ServerSelector};
use crate::script::syntax::message::Pattern;
use raftglass_node::kv::Command;
use raftglass_raft::{Body, Index, Role, ServerId, Term};
use raftglass_sim::{InFlight, Invariant, World};

/// A reason why waiting will not reach the next goal of a challenge.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Blocker {
    /// A server's term is already higher than the goal allows.
    LaterTerm {
        /// The server whose term is too high.
        server: ServerId,
        /// The server's current term.
        term: Term,
    },
    /// A server has already voted for another candidate in the term that the goal requires.
    VoteSpent {
        /// The server that voted.
        server: ServerId,
        /// The candidate that received the vote.
        candidate: ServerId,
        /// The term of the vote.
        term: Term,
    },
    /// More messages were sent than the goal allows.
    TooMany {
        /// The pattern of the counted messages.
        messages: Pattern,
        /// Number of matching messages sent.
        sent: u64,
        /// Maximum number of messages that the goal allows.
        most: u64,
    },
    /// The last proposal ended with an outcome other than the required one, and the challenge forbids
    /// `propose`.
    Settled(ClientOutcome),
    /// The goal requires a `read` action, but the key was read with a `get` command through the log.
    ReadThroughLog {
        /// The server to which the user proposed a `get` command through the log, although the goal requires
        /// a `read` action.
        server: ServerId,
        /// The key that was read.
        key: String,
    },
    /// A goal requires that no log has the entry at this index, but every future leader will have it.
    EntryStays(Index),
    /// A goal requires a reply to the last proposal, but every future leader will have another entry at its
    /// index.
    EntryDisplaced(Index),
    /// The goal is two leaders in one term, and the vote that was held at the start has been released or lost.
    HeldVoteGone {
        /// The server to which the vote was addressed.
        candidate: ServerId,
        /// The term that it leads now, if any.
        leads: Option<Term>,
    },
}

impl Blocker {
    /// Returns whether the goal can be reached only by rewinding the run.
    #[must_use]
    pub fn is_final(&self) -> bool {
        !matches!(self, Blocker::ReadThroughLog { .. } | Blocker::HeldVoteGone { .. })
    }
}

impl Condition {
    /// Returns a proof from the logs that this condition will never hold, if there is one.
    pub(crate) fn log_blocker(&self, world: &World, forbidden: &[&str]) -> Option<Blocker> {
        match self {
            _ if !forbidden.contains(&"disk") => None,
            Condition::And(all) => all.iter().find_map(|part| part.log_blocker(world, forbidden)),
            Condition::Servers(ServerSelector::None, Fact::Has(entry)) => {
                world.servers().find_map(|server| {
                    let (index, _) =
                        server.log().iter_from(Index(1)).find(|(_, found)| entry.matches(found))?;
                    is_permanent(world, server.log(), index).then_some(Blocker::EntryStays(index))
                })
            }
            Condition::Asked(Asker::Request, ClientOutcome::Answered(_) | ClientOutcome::AnyAnswer)
                if forbidden.contains(&"propose")
                    && Asker::Request.last_outcome(world)? == ClientOutcome::Waits =>
            {
                let entry = world.requests().last()?.entry;
                let mut others = world.servers().filter(|server| !server.log().contains(entry));
                others
                    .any(|server| is_permanent(world, server.log(), entry.index))
                    .then_some(Blocker::EntryDisplaced(entry.index))
            }
            _ => None,
        }
    }

    /// Detects that this condition asks for two leaders, and that no vote is held any more as it was in `start`.
    pub(crate) fn held_vote_blocker(&self, start: &World, world: &World) -> Option<Blocker> {
        let is_held_vote = |flight: &&InFlight| {
            flight.held.is_some() && flight.message.body == Body::RequestVoteReply { vote_granted: true }
        };
        let Condition::Violated(Invariant::ElectionSafety, _) = self else { return None };
        let candidate = start.in_flight().find(is_held_vote)?.message.to;
        let leader = world.server(candidate)?.raft().filter(|raft| matches!(raft.role(), Role::Leader(_)));
        let is_gone = world.in_flight().find(is_held_vote).is_none();
        is_gone.then(|| Blocker::HeldVoteGone { candidate, leads: leader.map(|raft| raft.term()) })
    }

    /// Returns the reason why waiting will not make this condition true, if one is known. `forbidden` lists
    /// the action keywords that the challenge does not allow.
    pub(crate) fn blocker(&self, world: &World, stats: &RunStats, forbidden: &[&str]) -> Option<Blocker> {
        match self {
            Condition::And(all) => {
                let parts = || all.iter().find_map(|part| part.blocker(world, stats, forbidden));
                spent_vote(all, world).or_else(parts)
            }
            Condition::Servers(
                selector @ (ServerSelector::One(_) | ServerSelector::All),
                Fact::Number(Number::Term, wanted),
            ) => {
                let max_term = wanted.upper_bound()?;
                let terms = world.servers().filter(|server| selector.includes(server.id()));
                let terms = terms.filter_map(|server| Some((server.id(), Number::Term.of(server)?)));
                let (server, term) = terms.into_iter().find(|(_, term)| *term > max_term)?;
                Some(Blocker::LaterTerm { server, term: Term(term) })
            }
            Condition::Messages(messages, wanted) => {
                let (sent, most) = (stats.count(messages), wanted.upper_bound()?);
                (sent > most).then_some(Blocker::TooMany { messages: **messages, sent, most })
            }
            Condition::Asked(Asker::Request, wanted) if forbidden.contains(&"propose") => {
                let found = Asker::Request.last_outcome(world)?;
                (found != ClientOutcome::Waits && !wanted.is_met_by(&found))
                    .then_some(Blocker::Settled(found))
            }
            Condition::Asked(Asker::Read, _) if world.reads().is_empty() => {
                let last = world.requests().last()?;
                match last.command.parse() {
                    Ok(Command::Get { key }) => Some(Blocker::ReadThroughLog { server: last.server, key }),
                    _ => None,
                }
            }
            _ => None,
        }
    }
}

/// Detects a conjunction that requires a vote in a server's current term, in which that server has already
/// voted for another candidate.
fn spent_vote(all: &[Condition], world: &World) -> Option<Blocker> {
    all.iter().find_map(|part| {
        let Condition::Servers(ServerSelector::One(server), Fact::Vote(Some(wanted))) = part else { return None };
        let voter = world.server(*server)?;
        let (term, candidate) = (Number::Term.of(voter)?, voted_for(voter)?);
        let limits_term = |other: &Condition| {
            matches!(other, Condition::Servers(selector @ (ServerSelector::One(_) | ServerSelector::All), Fact::Number(Number::Term, comparison))
                if selector.includes(*server) && comparison.upper_bound() == Some(term))
        };
        (candidate != *wanted && all.iter().any(limits_term)).then_some(Blocker::VoteSpent {
            server: *server,
            candidate,
            term: Term(term),
        })
    })
}
