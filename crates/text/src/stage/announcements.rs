//! Announcements for screen readers about changes in the run.

use crate::common::servers::server_list;
use raftglass_raft::{Index, ServerId, ServerSet, Term};

/// Announces the current leader after `count` successful elections.
pub fn elections(count: u32, leader: ServerId, term: Term) -> String {
    if count == 1 {
        t!("{leader} is the leader of term {term}.", leader, term)
    } else {
        t!("After {count} elections {leader} is the leader of term {term}.", count, leader, term)
    }
}

/// Announces that `count` elections have begun without a winner so far, the latest in `term`.
pub fn candidacies(count: u32, term: Term) -> String {
    if count == 1 {
        t!("An election begins in term {term}.", term)
    } else {
        t!("{count} elections without a winner, now in term {term}.", count, term)
    }
}

/// Announces that servers have stopped.
pub fn stopped(servers: ServerSet) -> String {
    t!("Stopped: {servers}.", servers = server_list(servers))
}

/// Announces that servers have restarted.
pub fn started(servers: ServerSet) -> String {
    t!("Restarted: {servers}.", servers = server_list(servers))
}

/// Announces that servers were disconnected.
pub fn cut(servers: ServerSet) -> String {
    t!("Disconnected: {servers}.", servers = server_list(servers))
}

/// Announces that servers were reconnected.
pub fn connected(servers: ServerSet) -> String {
    t!("Connected again: {servers}.", servers = server_list(servers))
}

/// Announces the highest committed index.
pub fn committed(index: Index) -> String {
    t!("Committed up to index {index}.", index)
}
