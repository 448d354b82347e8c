//! View models: small values that describe what the page shows, so that a component renders only when its value changes.

mod disk_view;
mod kv_view;
mod link_view;
pub(crate) mod log_view;
mod server_view;

pub use disk_view::DiskView;
pub use kv_view::KvView;
pub use link_view::{LinkState, LinkView, SLOW};
pub(crate) use log_view::first_attempt;
pub use log_view::{EntryState, LogView, Marks, common_prefix, term_colour};
pub use server_view::{RoleView, ServerView};

use raftglass_raft::{Role, ServerId, ServerSet, Term};
use raftglass_sim::{Server, World};

/// Returns the running leader with the latest term, and that term, or `None` if there is no leader. A leader
/// of an earlier term has been replaced but has not stepped down yet.
#[must_use]
pub fn leader(world: &World) -> Option<(ServerId, Term)> {
    let leaders = world.servers().filter_map(|server| {
        let raft = server.raft()?;
        matches!(raft.role(), Role::Leader(_)).then(|| (server.id(), raft.term()))
    });
    leaders.max_by_key(|(_, term)| *term)
}

/// Returns the views of all servers for the ring (the drawing of the cluster). A server is shown as following
/// its leader only while that leader's messages can reach it.
pub fn on_the_ring(world: &World) -> impl Iterator<Item = ServerView> {
    let (members, disconnected, cut_off) = (world.members(), world.disconnected(), cut_off(world));
    world.servers().map(move |server| {
        let view = ServerView::new(server, members, !disconnected.contains(server.id()));
        ServerView {
            follows: view.follows.filter(|leader| hears(world, view.id, *leader)),
            cut_off: cut_off.contains(view.id),
            outdated: view.standing == RoleView::Leader && is_outdated(world, view.term),
            ..view
        }
    })
}

/// Returns whether a majority of the servers have a later term than `term`.
fn is_outdated(world: &World, term: Term) -> bool {
    let term_of = |server: &Server| server.raft().map_or(server.disk().durable().term(), |raft| raft.term());
    world.servers().filter(|server| term_of(server) > term).count() >= world.members().majority()
}

/// Returns whether `from` is running and its messages can reach `server`.
#[must_use]
pub fn hears(world: &World, server: ServerId, from: ServerId) -> bool {
    let disconnected = world.disconnected();
    let is_running = world.server(from).is_some_and(|from| from.raft().is_some());
    is_running && !world.cut(from, server) && !disconnected.contains(from) && !disconnected.contains(server)
}

/// Returns the servers that are isolated from all others in both directions.
#[must_use]
pub fn cut_off(world: &World) -> ServerSet {
    let (members, disconnected) = (world.members(), world.disconnected());
    let separated = |one: ServerId, other: ServerId| {
        disconnected.contains(other) || world.cut(one, other) && world.cut(other, one)
    };
    let separated_from_all =
        |server: ServerId| members.iter().all(|other| other == server || separated(server, other));
    let isolated = |server: &ServerId| {
        disconnected.contains(*server) || members.len() > 1 && separated_from_all(*server)
    };
    members.iter().filter(isolated).collect()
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

/// Returns the latest term of any running server.
#[must_use]
pub fn latest_term(world: &World) -> Term {
    world.servers().filter_map(Server::raft).map(|raft| raft.term()).max().unwrap_or_default()
}
