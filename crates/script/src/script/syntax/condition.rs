//! Types for the conditions of `wait until`, `expect`, `goal` and `answer` lines.

use super::comparison::Comparison;
use super::entries::LogEntry;
use super::message::Pattern;
use crate::script::execution::client_results::{Asker, ClientOutcome};
use raftglass_raft::ServerId;
use raftglass_sim::Invariant;

/// A predicate on the state of a simulated cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Condition {
    /// `S1 leader`, `all commit >= 3`: the selected servers satisfy the fact.
    Servers(ServerSelector, Fact),
    /// `leader` (`true`), `no leader` (`false`): whether a running server is the leader in the highest term
    /// of any running server.
    Leader(bool),
    /// `messages RequestVote S1 any <= 4`: compares the number of matching messages sent since the last
    /// `mark` or `goal` line.
    Messages(Box<Pattern>, Comparison),
    /// `c1 answered 2`, `read waits`: the most recent client request has this outcome.
    Asked(Asker, ClientOutcome),
    /// `invariants hold`: no invariant has been violated.
    InvariantsHold,
    /// `violated ElectionSafety S1`: the invariant has been violated, by the given server if there is one.
    Violated(Invariant, Option<ServerId>),
    /// `S1 leader and S5 leader`: two or more conditions hold at the same time.
    And(Vec<Condition>),
    /// `history linearizable`: the check of the answers to clients has this result.
    History(HistoryStatus),
    /// `stopped >= 2`: compares the number of stopped servers.
    Stopped(Comparison),
    /// `leaders 2`: compares the number of leaders of any term.
    Leaders(Comparison),
    /// `split-vote` (`true`), `no split-vote` (`false`): whether the highest term has several candidates, none of
    /// which can win although a majority runs.
    SplitVote(bool),
    /// `write commits` (`true`), `no write commits` (`false`): whether a proposal since the previous goal or `mark`
    /// is in this state.
    Write(WriteState, bool),
    /// `no leader then leader`: the stages of a goal, which must hold one after another. Outside of a goal, only
    /// the last one counts.
    Then(Vec<Condition>),
}

/// The state of a proposed write.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum WriteState {
    /// `commits`: its server confirms it at this very moment.
    Commits,
    /// `blocked`: it waits, and its server can bring it to no majority.
    Blocked,
    /// `erased`: it was confirmed, but no log has it any more.
    Erased,
}

/// The result of [checking the answers to clients](raftglass_sim::World::check_client_history).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum HistoryStatus {
    /// `linearizable`: all answers were checked, and none is wrong.
    Linearizable,
    /// `not-linearizable`: an answer is wrong.
    NotLinearizable,
    /// `not-checked`: no wrong answer was found, but some were not checked.
    NotChecked,
}

/// Selects the servers that must satisfy a [`Fact`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ServerSelector {
    /// The given server.
    One(ServerId),
    /// Every server.
    All,
    /// Every running server, of which there must be at least one.
    Running,
    /// More than half of all servers.
    Majority,
    /// At least one server.
    Any,
    /// No server.
    None,
}

/// A predicate on the state of one server.
///
/// For a stopped server, persistent state is read from its disk, and predicates on volatile state are false.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Fact {
    /// `leader`, `stopped`: the server has this role or status.
    Is(ServerStatus),
    /// `commit >= 3`: compares a numeric state variable.
    Number(Number, Comparison),
    /// `vote S2`, `vote none`: votedFor has this value.
    Vote(Option<ServerId>),
    /// `follows S2`, `follows none`: the leader that the server knows for its current term.
    Follows(Option<ServerId>),
    /// `log 1:a 2:"set x 5" 2:noop`, `log empty`: the log consists of exactly these entries.
    Log(Vec<LogEntry>),
    /// `has 2:b`: the log contains this entry at any index.
    Has(LogEntry),
    /// `key x 5`, `key x none`: a key has this value in the server's key-value store.
    Key {
        /// The key to look up.
        key: String,
        /// The expected value, or `None` if the key must be absent.
        value: Option<String>,
    },
    /// `match S2 = 3`, `next S2 = 4`: compares the leader's matchIndex or nextIndex for a follower.
    Peer(PeerNumber, ServerId, Comparison),
}

/// A server's Raft role, or whether it is running, as tested by a condition.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ServerStatus {
    /// The server is a follower (§5.1).
    Follower,
    /// The server is a candidate.
    Candidate,
    /// The server is a leader.
    Leader,
    /// The server is running, in any role.
    Running,
    /// The server is stopped.
    Stopped,
}

/// A numeric state variable of a server (Figure 2).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Number {
    /// currentTerm.
    Term,
    /// commitIndex.
    Commit,
    /// lastApplied.
    Applied,
    /// The index of the log's last entry.
    Last,
    /// The index of the last entry that is durable.
    Durable,
}

/// An index that a leader maintains for each follower (Figure 2, Volatile state on leaders).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum PeerNumber {
    /// matchIndex\[\].
    Match,
    /// nextIndex\[\].
    Next,
}
