//! Evaluation of conditions against a simulated cluster, and reporting of the actual state.

use super::client_results::{Asker, ClientOutcome};
use super::cluster_conditions::{WriteScope, has_split_vote};
use crate::script::syntax::comparison::Comparison;
use crate::script::syntax::condition::{
    Condition, Fact, HistoryStatus, Number, PeerNumber, ServerSelector, ServerStatus,
};
use crate::script::syntax::entries::LogEntry;
use crate::script::syntax::message::Pattern;
use raftglass_node::kv::ClientId;
use raftglass_raft::{Index, Kind, Log, Role, ServerId, Term};
use raftglass_sim::{ClientStep, MessageSummary, Server, World, facts};
use std::collections::BTreeMap;

/// Data about the past of a run that conditions need: message counts and client outcomes.
#[derive(Clone, Debug, Default)]
pub(crate) struct RunStats {
    /// Number of messages sent since the last `mark` or `goal` line, by kind, sender and receiver.
    sent: BTreeMap<(Kind, ServerId, ServerId), MessageCount>,
    /// The outcome of each client's last command.
    clients: BTreeMap<ClientId, ClientOutcome>,
    pub(crate) writes: WriteScope,
}

#[derive(Clone, Debug, Default)]
struct MessageCount {
    total: u64,
    /// Number of messages by term and prevLogIndex.
    by_fields: BTreeMap<(Term, Option<Index>), u64>,
}

impl MessageCount {
    fn matching(&self, pattern: &Pattern) -> u64 {
        if pattern.term.is_none() && pattern.prev.is_none() {
            return self.total;
        }
        let matching = self.by_fields.iter().filter(|((term, prev), _)| pattern.fits_fields(*term, *prev));
        matching.map(|(_, count)| count).sum()
    }
}

impl RunStats {
    /// Counts a sent message.
    pub(crate) fn record_sent(&mut self, summary: MessageSummary) {
        let counted = self.sent.entry((summary.kind, summary.from, summary.to)).or_default();
        counted.total += 1;
        *counted.by_fields.entry((summary.term, summary.prev_log_index)).or_default() += 1;
    }

    /// Updates the outcome of a client's last command after `step`.
    pub(crate) fn record_client_step(&mut self, client: ClientId, step: &ClientStep) {
        if let Some(outcome) = ClientOutcome::from_step(step) {
            self.clients.insert(client, outcome);
        }
    }

    /// Starts to count messages and writes again, as a `mark` or `goal` line does.
    pub(crate) fn mark(&mut self, world: &World) {
        self.sent.clear();
        self.writes = WriteScope::after(world);
    }

    fn outcome(&self, asker: Asker, world: &World) -> Option<ClientOutcome> {
        match asker {
            Asker::Client(client) => self.clients.get(&client).cloned(),
            asker => asker.last_outcome(world),
        }
    }

    pub(crate) fn count(&self, pattern: &Pattern) -> u64 {
        let routes = self.sent.iter().filter(|((kind, from, to), _)| pattern.fits_route(*kind, *from, *to));
        routes.map(|(_, counted)| counted.matching(pattern)).sum()
    }
}

impl Condition {
    /// Returns whether the condition is true.
    pub(crate) fn holds(&self, world: &World, stats: &RunStats) -> bool {
        match self {
            Condition::Servers(selector, fact) => selector.satisfy(world, |server| fact.holds(server)),
            Condition::Leader(expected) => facts::has_leader_in_latest_term(world) == *expected,
            Condition::Messages(pattern, comparison) => comparison.holds(stats.count(pattern)),
            Condition::Asked(asker, outcome) => {
                stats.outcome(*asker, world).is_some_and(|actual| outcome.is_met_by(&actual))
            }
            Condition::History(status) => HistoryStatus::of(world) == *status,
            Condition::Stopped(comparison) => comparison.holds(ServerStatus::Stopped.count(world)),
            Condition::Leaders(comparison) => comparison.holds(ServerStatus::Leader.count(world)),
            Condition::SplitVote(expected) => has_split_vote(world) == *expected,
            Condition::Write(state, expected) => stats.writes.has(*state, world) == *expected,
            Condition::Then(stages) => stages.last().is_none_or(|last| last.holds(world, stats)),
            Condition::InvariantsHold => world.violations().is_empty(),
            Condition::Violated(invariant, server) => world.violations().iter().any(|violation| {
                violation.invariant == *invariant && server.is_none_or(|server| server == violation.server)
            }),
            Condition::And(all) => all.iter().all(|condition| condition.holds(world, stats)),
        }
    }

    /// Returns the first false part of a conjunction, or the condition itself.
    pub(crate) fn unmet(&self, world: &World, stats: &RunStats) -> &Condition {
        match self {
            Condition::And(all) => {
                let unmet = all.iter().find(|condition| !condition.holds(world, stats));
                unmet.map_or(self, |condition| condition.unmet(world, stats))
            }
            condition => condition,
        }
    }

    /// Returns the actual state, expressed as conditions: one for each server that contradicts this
    /// condition.
    pub(crate) fn counterexamples(&self, world: &World, stats: &RunStats) -> Vec<Condition> {
        let Condition::Servers(selector, fact) = self else { return self.observed(world, stats) };
        let selected = world.servers().filter(|server| selector.selects(server));
        let contradicting =
            selected.filter(|server| fact.holds(server) == (*selector == ServerSelector::None));
        contradicting
            .map(|server| Condition::Servers(ServerSelector::One(server.id()), fact.observed(server)))
            .collect()
    }

    /// Returns the actual state, expressed as conditions of the same kind: one for each selected server.
    pub(crate) fn observed(&self, world: &World, stats: &RunStats) -> Vec<Condition> {
        match self {
            Condition::Servers(selector, fact) => {
                let selected = world.servers().filter(|server| selector.includes(server.id()));
                selected
                    .map(|server| Condition::Servers(ServerSelector::One(server.id()), fact.observed(server)))
                    .collect()
            }
            Condition::History(_) => vec![Condition::History(HistoryStatus::of(world))],
            Condition::Leader(_) => vec![Condition::Leader(facts::has_leader_in_latest_term(world))],
            Condition::Stopped(_) => {
                vec![Condition::Stopped(Comparison::exactly(ServerStatus::Stopped.count(world)))]
            }
            Condition::Leaders(_) => {
                vec![Condition::Leaders(Comparison::exactly(ServerStatus::Leader.count(world)))]
            }
            Condition::SplitVote(_) => vec![Condition::SplitVote(has_split_vote(world))],
            Condition::Write(state, expected) => vec![Condition::Write(*state, !expected)],
            Condition::Then(stages) => {
                stages.last().map(|last| last.observed(world, stats)).unwrap_or_default()
            }
            Condition::Messages(pattern, _) => {
                vec![Condition::Messages(pattern.clone(), Comparison::exactly(stats.count(pattern)))]
            }
            Condition::Asked(asker, _) => stats
                .outcome(*asker, world)
                .map(|outcome| Condition::Asked(*asker, outcome))
                .into_iter()
                .collect(),
            Condition::And(all) => {
                let unmet = all.iter().filter(|condition| !condition.holds(world, stats));
                unmet.flat_map(|condition| condition.observed(world, stats)).collect()
            }
            Condition::InvariantsHold | Condition::Violated(..) if world.violations().is_empty() => {
                vec![Condition::InvariantsHold]
            }
            Condition::InvariantsHold | Condition::Violated(..) => {
                let violations = world.violations().iter();
                violations.map(|found| Condition::Violated(found.invariant, Some(found.server))).collect()
            }
        }
    }
}

impl HistoryStatus {
    fn of(world: &World) -> HistoryStatus {
        let verdict = world.check_client_history();
        match (verdict.wrong, verdict.unchecked) {
            ([], None) => HistoryStatus::Linearizable,
            ([], Some(_)) => HistoryStatus::NotChecked,
            _ => HistoryStatus::NotLinearizable,
        }
    }
}

impl ServerSelector {
    fn satisfy(self, world: &World, predicate: impl Fn(&Server) -> bool) -> bool {
        let count = || world.servers().filter(|server| predicate(server)).count();
        match self {
            ServerSelector::One(id) => world.server(id).is_some_and(predicate),
            ServerSelector::All => count() == world.servers().len(),
            ServerSelector::Running => {
                let running = || world.servers().filter(|server| server.running().is_some());
                running().next().is_some() && running().all(predicate)
            }
            ServerSelector::Majority => count() >= world.members().majority(),
            ServerSelector::Any => count() > 0,
            ServerSelector::None => count() == 0,
        }
    }

    pub(crate) fn includes(self, server: ServerId) -> bool {
        match self {
            ServerSelector::One(one) => one == server,
            _ => true,
        }
    }

    fn selects(self, server: &Server) -> bool {
        self.includes(server.id()) && (self != ServerSelector::Running || server.running().is_some())
    }
}

impl Fact {
    fn holds(&self, server: &Server) -> bool {
        match self {
            Fact::Is(status) => status.matches(server),
            Fact::Number(number, comparison) => {
                number.of(server).is_some_and(|found| comparison.holds(found))
            }
            Fact::Peer(number, peer, comparison) => {
                number.of(server, *peer).is_some_and(|found| comparison.holds(found))
            }
            Fact::Vote(vote) => voted_for(server) == *vote,
            Fact::Follows(leader) => server.raft().is_some_and(|raft| raft.leader() == *leader),
            Fact::Log(entries) => log_equals(server.log(), entries),
            Fact::Has(entry) => server.log().iter_from(Index(1)).any(|(_, found)| entry.matches(found)),
            Fact::Key { key, value } => server.kv().is_some_and(|kv| kv.get(key) == value.as_deref()),
        }
    }

    /// Returns the server's actual value as a fact of the same kind, or its status if it has no such value.
    fn observed(&self, server: &Server) -> Fact {
        let observed = match self {
            Fact::Is(_) => None,
            Fact::Number(number, _) => {
                number.of(server).map(|found| Fact::Number(*number, Comparison::exactly(found)))
            }
            Fact::Peer(number, peer, _) => {
                number.of(server, *peer).map(|found| Fact::Peer(*number, *peer, Comparison::exactly(found)))
            }
            Fact::Vote(_) => Some(Fact::Vote(voted_for(server))),
            Fact::Follows(_) => server.raft().map(|raft| Fact::Follows(raft.leader())),
            Fact::Log(_) | Fact::Has(_) => Some(Fact::Log(entries(server.log()))),
            Fact::Key { key, .. } => {
                server.kv().map(|kv| Fact::Key { key: key.clone(), value: kv.get(key).map(str::to_owned) })
            }
        };
        observed.unwrap_or(Fact::Is(ServerStatus::of(server)))
    }
}

impl ServerStatus {
    fn of(server: &Server) -> ServerStatus {
        match server.raft().map(raftglass_raft::Raft::role) {
            None => ServerStatus::Stopped,
            Some(Role::Follower(_)) => ServerStatus::Follower,
            Some(Role::Candidate(_)) => ServerStatus::Candidate,
            Some(Role::Leader(_)) => ServerStatus::Leader,
        }
    }

    fn count(self, world: &World) -> u64 {
        world.servers().filter(|server| self.matches(server)).count() as u64
    }

    fn matches(self, server: &Server) -> bool {
        match self {
            ServerStatus::Running => server.running().is_some(),
            status => ServerStatus::of(server) == status,
        }
    }
}

impl Number {
    pub(crate) fn of(self, server: &Server) -> Option<u64> {
        let durable = server.disk().durable();
        let raft = server.raft();
        match self {
            Number::Term => Some(raft.map_or(durable.term(), |raft| raft.term()).0),
            Number::Commit => raft.map(|raft| raft.commit_index().0),
            Number::Applied => raft.map(|raft| raft.last_applied().0),
            Number::Last => Some(server.log().last_index().0),
            Number::Durable => Some(durable.log().last_index().0),
        }
    }
}

impl PeerNumber {
    fn of(self, server: &Server, peer: ServerId) -> Option<u64> {
        let Role::Leader(leader) = server.raft()?.role() else { return None };
        let progress = leader.progress(peer)?;
        Some(match self {
            PeerNumber::Match => progress.match_index().0,
            PeerNumber::Next => progress.next_index().0,
        })
    }
}

pub(crate) fn voted_for(server: &Server) -> Option<ServerId> {
    server.raft().map_or(server.disk().durable().vote(), |raft| raft.voted_for())
}

fn log_equals(log: &Log, entries: &[LogEntry]) -> bool {
    let mut pairs = entries.iter().zip(log.iter_from(Index(1)));
    log.last_index().0 == entries.len() as u64 && pairs.all(|(wanted, (_, found))| wanted.matches(found))
}

fn entries(log: &Log) -> Vec<LogEntry> {
    log.iter_from(Index(1)).map(|(_, entry)| LogEntry::of(entry)).collect()
}
