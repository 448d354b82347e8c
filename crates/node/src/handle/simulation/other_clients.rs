//! Clients that share the log with a handle but bypass its admission, as those of a TCP server do.

use super::host::{Recorder, VirtualHost, command};
use crate::handle::queue::Ticket;
use crate::handle::server::Server;
use crate::node::{ClientId, REGISTER, RequestTag};
use raftglass_raft::Index;
use std::collections::VecDeque;
use std::time::Duration;

/// A ticket that no handle uses, so that the driver passes its replies to nobody.
const TICKET: Ticket = Ticket(u64::MAX);

const COMMAND_BYTES: usize = 16;

/// Clients that each send one small command at a time to a leader that stays in office.
pub(super) struct OtherClients {
    count: usize,
    run_time: Duration,
    /// The tag of the last command, once the clients' shared session is registered.
    tag: Option<RequestTag>,
    /// The log index of each unanswered command.
    open: VecDeque<Index>,
}

impl OtherClients {
    /// Creates `count` clients, each of whose commands takes `run_time`.
    pub(super) fn new(count: usize, run_time: Duration) -> OtherClients {
        OtherClients { count, run_time, tag: None, open: VecDeque::new() }
    }

    /// Proposes a command for each client that is not waiting, if `server` accepts commands.
    pub(super) fn propose(&mut self, server: &mut Server<VirtualHost, Recorder>) {
        let node = &mut server.node;
        self.open.retain(|index| *index > node.raft().last_applied());
        while self.open.len() < self.count && node.can_propose() {
            let Some(tag) = &mut self.tag else {
                let registration = node.propose(REGISTER, TICKET).unwrap();
                self.tag = Some(RequestTag { client: ClientId(registration.index.0), serial: 0 });
                continue;
            };
            tag.serial += 1;
            // The handles' commands are numbered from zero upwards.
            let command = tag.tag(&command(u64::MAX - tag.serial, COMMAND_BYTES, Some(self.run_time)));
            self.open.push_back(node.propose(command.as_slice(), TICKET).unwrap().index);
        }
    }
}
