//! The sentences that are about more than one event of the simulator.

use crate::Sentence;
use crate::common::servers::server_list;
use raftglass_raft::{ServerId, ServerSet};

/// What keeps the cluster from committing, or a server from learning what is committed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Obstacle {
    StoppedServers,
    SuspendedServers,
    Partition,
    CutOff(ServerId),
    /// This leader has no entry of its own term (§5.4.2).
    NoOwnEntry(ServerId),
}

impl Obstacle {
    /// Says what is missing, and what would help.
    fn text(self) -> String {
        match self {
            Obstacle::StoppedServers => t!("it needs a majority. Restart a server.").to_owned(),
            Obstacle::SuspendedServers => t!("it needs a majority. Resume a server.").to_owned(),
            Obstacle::Partition => t!("no majority is connected. Reconnect the servers.").to_owned(),
            Obstacle::CutOff(server) => t!("{server} is cut off from the leader. Reconnect it.", server),
            Obstacle::NoOwnEntry(leader) => {
                t!("{leader} must first commit an entry of its own term. Send a command.", leader)
            }
        }
    }
}

/// The facts of a sentence. A `server` of `None` stands for all servers after a reload.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Statement {
    MemoryLost {
        server: Option<ServerId>,
    },
    DiskRead {
        server: Option<ServerId>,
    },
    AwaitsLeader {
        key: String,
    },
    Replays {
        server: ServerId,
        key: String,
    },
    /// These servers have the `value` that was committed before they stopped.
    ValueIsBack {
        servers: ServerSet,
        key: String,
        value: String,
    },
    CaughtUp {
        servers: ServerSet,
    },
    CannotRebuild {
        key: String,
        obstacle: Obstacle,
    },
}

impl Statement {
    pub fn sentence(&self) -> Sentence {
        let sentence = match self {
            Statement::MemoryLost { server: None } => {
                t!("Power cut: every server loses its memory. The disks remain.").to_owned()
            }
            Statement::MemoryLost { server: Some(server) } => {
                t!("{server} lost its memory. Its disk remains.", server)
            }
            Statement::DiskRead { server: None } => {
                t!("The servers restart with term, vote and log from disk. None knows what is committed.")
                    .to_owned()
            }
            Statement::DiskRead { server: Some(server) } => t!(
                "{server} restarts with term, vote and log from disk. It does not know what is committed.",
                server
            ),
            Statement::AwaitsLeader { key } => {
                t!("{key} has to wait for a new leader, whose first commit covers all earlier entries.", key)
            }
            Statement::Replays { server, key } => {
                t!("{server} now knows what is committed, and replays its log to rebuild {key}.", server, key)
            }
            Statement::ValueIsBack { servers, key, value } => t!(
                "{key} is {value} again on {servers}: the log on disk kept it.",
                key,
                value,
                servers = server_list(*servers)
            ),
            Statement::CaughtUp { servers } if servers.len() == 1 => {
                t!("{server} has caught up.", server = server_list(*servers))
            }
            Statement::CaughtUp { servers } => {
                t!("{servers} have caught up.", servers = server_list(*servers))
            }
            Statement::CannotRebuild { key, obstacle } => {
                t!("{key} cannot return yet: {obstacle}", key, obstacle = obstacle.text())
            }
        };
        Sentence::new(self.section(), sentence)
    }

    fn section(&self) -> &'static str {
        match self {
            Statement::DiskRead { .. } => t!("Figure 2"),
            _ => "",
        }
    }
}
