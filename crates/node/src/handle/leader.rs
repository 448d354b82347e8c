//! Proposes a command at the leader of a cluster in one process.

use super::{Error, Handle, RETRY_DELAY, ServerRole, StateMachine};
use crate::runtime::time::now;
use std::ptr;
use std::thread;

/// Proposes a command at whichever of `servers` is the leader, and blocks until it is answered. Waits for an
/// election if necessary, and skips servers that have stopped. This is meant for a cluster in one process, as in a
/// test. With one server in each process, pass [`Error::NotLeader`] on to your client instead.
///
/// If the leader is replaced, the command moves on only if it can no longer be executed there. One that a cut-off
/// leader has logged waits for that server to reconnect, or ends with [`Error::OutcomeUnknown`].
///
/// # Errors
/// Returns [`Error::Unavailable`] or [`Error::NotLeader`] if none of them leads within
/// [`Config::request_timeout`](super::Config::request_timeout), and [`Error::Stopped`] if none is running.
/// For other errors, see [`Handle::propose`].
pub fn propose_to_leader<M>(servers: &[Handle<M>], command: impl AsRef<[u8]>) -> Result<M::Answer, Error>
where
    M: StateMachine<Answer: Send> + Send + 'static,
{
    let start = now();
    while let Some(running) = servers.iter().find(|server| server.status().role != ServerRole::Stopped) {
        if let Some(leader) = newest_leader(servers) {
            match propose_until_replaced(leader, servers, command.as_ref()) {
                Err(Error::NotLeader(_) | Error::Stopped | Error::Failed(_)) => {}
                result => return result,
            }
        }
        if now() - start >= running.shared().config.request_timeout {
            return match running.status().leader {
                Some(leader) => Err(Error::NotLeader(Some(leader))),
                None => Err(Error::Unavailable),
            };
        }
        thread::park_timeout(RETRY_DELAY);
    }
    let mut errors = servers.iter().filter_map(|server| server.shared().lock().closed.clone());
    Err(errors.find(|error| *error != Error::Stopped).unwrap_or(Error::Stopped))
}

fn newest_leader<M: StateMachine>(servers: &[Handle<M>]) -> Option<&Handle<M>> {
    servers.iter().filter(|server| server.status().is_leader()).max_by_key(|server| server.status().term)
}

/// Proposes a command at `leader`, and withdraws it if another of `servers` takes over while it is still queued.
fn propose_until_replaced<M>(
    leader: &Handle<M>,
    servers: &[Handle<M>],
    command: &[u8],
) -> Result<M::Answer, Error>
where
    M: StateMachine<Answer: Send> + Send + 'static,
{
    let (ticket, mut pending) = leader.submit(command);
    loop {
        pending = match pending.wait_timeout(RETRY_DELAY) {
            Ok(result) => return result,
            Err(pending) => pending,
        };
        if let Some(ticket) = ticket
            && newest_leader(servers).is_some_and(|newest| !ptr::eq(newest.shared(), leader.shared()))
            && leader.shared().withdraw(ticket)
        {
            return Err(Error::NotLeader(None));
        }
    }
}
