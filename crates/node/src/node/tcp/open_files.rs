//! Keeps client connections within the process's limit of open files, so that peers can still connect.

use super::listener::RESERVED_CONNECTIONS;
use super::server_log::Level;
use super::settings::Settings;

/// Open files apart from connections: standard streams, the listener, the data directory, and a few of the program's own.
const RESERVED_FILES: usize = 32;

/// Returns [`Settings::clients`], or a lower number if the open files do not suffice. Logs the latter.
pub(super) fn max_clients(settings: &Settings) -> usize {
    let Some(limit) = limit() else { return settings.clients };
    let fitting = fitting_clients(limit, settings);
    if fitting >= settings.clients {
        return settings.clients;
    }
    let line = format!(
        "serves at most {fitting} clients instead of {}, because the process may open only {limit} files. `ulimit -n` raises that",
        settings.clients
    );
    settings.journal.log(Level::Warn, settings.id, line);
    fitting
}

/// Returns the number of clients that `limit` files leave room for. It is at least 1, so that the status can be read.
fn fitting_clients(limit: usize, settings: &Settings) -> usize {
    // A wrapper gets a duplicate of the socket.
    let files_per_connection = if settings.wrapper.is_some() { 2 } else { 1 };
    let connections = limit.saturating_sub(RESERVED_FILES) / files_per_connection;
    connections.saturating_sub(RESERVED_CONNECTIONS + settings.peers.len()).max(1)
}

#[cfg(unix)]
fn limit() -> Option<usize> {
    use rustix::process::{Resource, getrlimit};
    getrlimit(Resource::Nofile).current?.try_into().ok()
}

/// Windows has no practical limit on handles.
#[cfg(not(unix))]
fn limit() -> Option<usize> {
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node::tcp::Wrapper;
    use raftglass_raft::ServerId;

    #[test]
    fn a_wrapper_halves_the_connections() {
        let mut settings = Settings::new(ServerId::new(1).unwrap(), "", [], "");
        assert_eq!([0, 256, 1024].map(|limit| fitting_clients(limit, &settings)), [1, 160, 928]);
        settings.wrapper = Some(Wrapper::new(|tcp| Ok(Box::new(tcp)), |tcp, _| Ok(Box::new(tcp))));
        assert_eq!([0, 256, 1024].map(|limit| fitting_clients(limit, &settings)), [1, 48, 432]);
    }
}
