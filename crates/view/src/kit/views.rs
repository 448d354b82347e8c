//! View models: small values that describe what the page shows, so that a component renders only when its value changes.

mod changes;
mod entry_detail;
mod expected;
mod kv_view;
mod link_view;
mod log_view;
mod message_detail;
mod server_detail;
mod server_view;

pub use changes::Changes;
pub use entry_detail::EntryDetail;
pub use expected::Expected;
pub use kv_view::KvView;
pub use link_view::{LinkState, LinkView, SLOW};
pub use log_view::{EntryState, LogView, Marks, common_prefix, term_colour};
pub use message_detail::MessageDetail;
pub use server_detail::{Cell, FollowerLine, MemoryAndDisk, ServerDetail};
pub use server_view::{RoleView, ServerView};

use raftglass_raft::{Role, ServerId, ServerSet, Term};
use raftglass_sim::{Server, World};

/// The running leader with the latest term: one with an earlier term has been replaced and does not know it yet.
#[must_use]
pub fn leader(world: &World) -> Option<(ServerId, Term)> {
    let leaders = world.servers().filter_map(|server| {
        let raft = server.raft()?;
        matches!(raft.role(), Role::Leader(_)).then(|| (server.id(), raft.term()))
    });
    leaders.max_by_key(|(_, term)| *term)
}

/// The servers as the ring shows them: each follows a leader only while that leader's messages reach it.
pub fn on_the_ring(world: &World) -> impl Iterator<Item = ServerView> {
    let (members, apart, cut_off) = (world.members(), world.disconnected(), cut_off(world));
    world.servers().map(move |server| {
        let view = ServerView::new(server, members, !apart.contains(server.id()));
        ServerView {
            follows: view.follows.filter(|leader| hears(world, view.id, *leader)),
            cut_off: cut_off.contains(view.id),
            ..view
        }
    })
}

/// Whether `from` runs and its messages reach `server`.
#[must_use]
pub fn hears(world: &World, server: ServerId, from: ServerId) -> bool {
    let apart = world.disconnected();
    let runs = world.server(from).is_some_and(|from| from.raft().is_some());
    runs && !world.cut(from, server) && !apart.contains(from) && !apart.contains(server)
}

/// The servers that are isolated from all others in both directions.
#[must_use]
pub fn cut_off(world: &World) -> ServerSet {
    let (members, apart) = (world.members(), world.disconnected());
    let parted = |one: ServerId, other: ServerId| {
        apart.contains(other) || world.cut(one, other) && world.cut(other, one)
    };
    let from_all = |server: ServerId| members.iter().all(|other| other == server || parted(server, other));
    let alone = |server: &ServerId| apart.contains(*server) || members.len() > 1 && from_all(*server);
    members.iter().filter(alone).collect()
}

/// Whether several candidates of a term have split the votes so that none can win (§5.2).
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

/// The latest term that any running server is in.
#[must_use]
pub fn latest_term(world: &World) -> Term {
    world.servers().filter_map(Server::raft).map(|raft| raft.term()).max().unwrap_or_default()
}
