//! Lists the differences between two simulated clusters, server by server.

use raftglass_raft::{Index, Log, Raft, Role, ServerId, Term};
use raftglass_sim::{Server, World};

/// The differences in one server's state between two simulated clusters.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Contrast {
    /// The server being compared.
    pub server: ServerId,
    /// The differences, most important first. Never empty.
    pub differs: Vec<Difference>,
}

/// One aspect in which a server differs between two simulated clusters. Pairs hold the value in the first and
/// in the second cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Difference {
    /// The server is running in one cluster and stopped in the other.
    Runs(bool, bool),
    /// The server is running in both clusters, with different roles.
    Role(RoleKind, RoleKind),
    /// `currentTerm` differs.
    Term(Term, Term),
    /// `votedFor` differs.
    Vote(Option<ServerId>, Option<ServerId>),
    /// The in-memory logs differ.
    Log {
        /// First index at which the entries differ or only one log has an entry.
        from: Index,
        /// Last index of each log.
        last: (Index, Index),
    },
    /// `commitIndex` differs.
    CommitIndex(Index, Index),
    /// `lastApplied` differs.
    LastApplied(Index, Index),
    /// The disk contents differ.
    Disk,
    /// The state of the key-value store differs.
    Service,
    /// The role is the same but its state differs, such as a leader's `nextIndex` and `matchIndex` or a
    /// candidate's votes.
    Standing,
}

/// A server's Raft role, without the role's state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoleKind {
    /// A follower.
    Follower,
    /// A candidate.
    Candidate,
    /// A leader.
    Leader,
}

/// Compares two simulated clusters, and returns the differences of each server that differs, in server order.
/// Ignores timers, messages in flight, and servers that exist in only one cluster.
#[must_use]
pub fn contrast(one: &World, other: &World) -> Vec<Contrast> {
    let pairs = one.servers().filter_map(|server| Some((server, other.server(server.id())?)));
    let contrasts =
        pairs.map(|(one, other)| Contrast { server: one.id(), differs: diff_servers(one, other) });
    contrasts.filter(|contrast| !contrast.differs.is_empty()).collect()
}

fn diff_servers(one: &Server, other: &Server) -> Vec<Difference> {
    let mut differs = match (one.raft(), other.raft()) {
        (Some(one), Some(other)) => diff_raft_states(one, other),
        (None, None) => Vec::new(),
        (one, other) => vec![Difference::Runs(one.is_some(), other.is_some())],
    };
    if one.disk().cells() != other.disk().cells() {
        differs.push(Difference::Disk);
    }
    if let (Some(one), Some(other)) = (one.kv(), other.kv())
        && one != other
    {
        differs.push(Difference::Service);
    }
    differs
}

fn diff_raft_states(one: &Raft, other: &Raft) -> Vec<Difference> {
    let role_state =
        (role_kind(one) == role_kind(other) && one.role() != other.role()).then_some(Difference::Standing);
    let all = [
        if_different(Difference::Role, role_kind(one), role_kind(other)),
        if_different(Difference::Term, one.term(), other.term()),
        if_different(Difference::Vote, one.voted_for(), other.voted_for()),
        diff_logs(one.log(), other.log()),
        if_different(Difference::CommitIndex, one.commit_index(), other.commit_index()),
        if_different(Difference::LastApplied, one.last_applied(), other.last_applied()),
        role_state,
    ];
    all.into_iter().flatten().collect()
}

fn diff_logs(one: &Log, other: &Log) -> Option<Difference> {
    let last = (one.last_index(), other.last_index());
    let shared = Index(last.0.0.min(last.1.0));
    let mut entries = one.iter_from(Index(1)).zip(other.iter_from(Index(1)));
    let different = entries.find(|((_, one), (_, other))| one != other).map(|((index, _), _)| index);
    let from = different.or_else(|| (last.0 != last.1).then(|| shared.next()))?;
    Some(Difference::Log { from, last })
}

fn if_different<T: PartialEq>(difference: fn(T, T) -> Difference, one: T, other: T) -> Option<Difference> {
    (one != other).then(|| difference(one, other))
}

fn role_kind(raft: &Raft) -> RoleKind {
    match raft.role() {
        Role::Follower(_) => RoleKind::Follower,
        Role::Candidate(_) => RoleKind::Candidate,
        Role::Leader(_) => RoleKind::Leader,
    }
}
