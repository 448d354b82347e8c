//! Announcements for screen readers: what has changed in the run since the last one.

use super::servers::server_list;
use raftglass_raft::{Index, ServerId, ServerSet, Term};

/// `count` elections were won.
pub fn elections(count: u32, leader: ServerId, term: Term) -> String {
    if count == 1 {
        t!("{leader} is the leader of term {term}.", leader, term)
    } else {
        t!("After {count} elections {leader} is the leader of term {term}.", count, leader, term)
    }
}

/// `count` elections began, and none was won.
pub fn candidacies(count: u32, term: Term) -> String {
    if count == 1 {
        t!("An election begins in term {term}.", term)
    } else {
        t!("{count} elections without a winner, now in term {term}.", count, term)
    }
}

pub fn stopped(servers: ServerSet) -> String {
    t!("Stopped: {servers}.", servers = server_list(servers))
}

pub fn started(servers: ServerSet) -> String {
    t!("Restarted: {servers}.", servers = server_list(servers))
}

pub fn cut(servers: ServerSet) -> String {
    t!("Disconnected: {servers}.", servers = server_list(servers))
}

pub fn connected(servers: ServerSet) -> String {
    t!("Connected again: {servers}.", servers = server_list(servers))
}

pub fn committed(index: Index) -> String {
    t!("Committed up to index {index}.", index)
}
