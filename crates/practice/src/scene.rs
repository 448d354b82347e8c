//! The snapshot of the servers that a question shows.

use super::instant_delivery_cluster::Cluster;
use raftglass_raft::{Durable, Entry, EntryId, Index, Log, Options, ServerId, ServerSet, Term};
use raftglass_script::script::{DiskState, Header, Line, LogEntry, Step};
use raftglass_sim::{Action, Micros, Setup, Span};
use std::collections::BTreeMap;

/// A snapshot of the servers of a cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Scene {
    /// Servers in the snapshot, ordered by ID.
    pub servers: Vec<ServerInScene>,
}

/// State of one server in a [`Scene`], the cluster snapshot that a question shows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ServerInScene {
    /// ID of the server.
    pub id: ServerId,
    /// Whether the server is running.
    pub up: bool,
    /// Whether the server is a leader.
    pub leads: bool,
    /// The server's currentTerm.
    pub term: Term,
    /// The server's votedFor in its current term.
    pub vote: Option<ServerId>,
    /// Terms of the server's log entries, starting at index 1.
    pub log: Vec<Term>,
    /// The server's commitIndex, or `None` if the question does not show it.
    pub commit: Option<Index>,
}

impl ServerInScene {
    /// Returns the index and term of the last log entry, both 0 for an empty log.
    #[must_use]
    pub fn last(&self) -> EntryId {
        let term = self.log.last().copied().unwrap_or_default();
        EntryId { term, index: Index(self.log.len() as u64) }
    }

    /// Returns whether the log contains `entry`. By Log Matching, it then also contains all preceding
    /// entries.
    #[must_use]
    pub fn has(&self, entry: EntryId) -> bool {
        let position = entry.index.previous().0 as usize;
        entry.index > Index::ZERO && self.log.get(position) == Some(&entry.term)
    }

    /// Returns the index and term of each log entry.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = EntryId> {
        let entry =
            |(position, term): (usize, &Term)| EntryId { term: *term, index: Index(position as u64 + 1) };
        self.log.iter().enumerate().map(entry)
    }
}

impl Scene {
    /// Maximum number of entries in a log, so that it fits on a phone screen and a printed sheet.
    const MAX_LOG_LEN: usize = 7;

    /// Returns the server with the given ID, if it is in this snapshot.
    #[must_use]
    pub fn server(&self, id: ServerId) -> Option<&ServerInScene> {
        self.servers.iter().find(|server| server.id == id)
    }

    /// Returns the running servers.
    pub fn running(&self) -> impl Iterator<Item = &ServerInScene> {
        self.servers.iter().filter(|server| server.up)
    }

    /// Returns the number of servers that form a majority.
    #[must_use]
    pub fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }

    /// Returns the servers whose term or log differs from the leader's.
    #[must_use]
    pub fn behind(&self, leader: &ServerInScene) -> ServerSet {
        self.servers_where(|server| (server.term, &server.log) != (leader.term, &leader.log))
    }

    /// Returns the servers that satisfy `predicate`.
    pub(super) fn servers_where(&self, predicate: impl Fn(&ServerInScene) -> bool) -> ServerSet {
        self.servers.iter().filter(|server| predicate(server)).map(|server| server.id).collect()
    }

    /// Returns whether every log has 2 to `MAX_LOG_LEN` entries.
    pub(super) fn fits(&self) -> bool {
        self.servers.iter().all(|server| (2..=Scene::MAX_LOG_LEN).contains(&server.log.len()))
    }

    /// Returns whether this snapshot suits a question: it [fits](Scene::fits), and not all logs end in the same
    /// term.
    pub(super) fn is_varied(&self) -> bool {
        let mut last_terms: Vec<Term> = self.servers.iter().map(|server| server.last().term).collect();
        last_terms.sort_unstable();
        last_terms.dedup();
        last_terms.len() > 1 && self.fits()
    }

    /// Assigns a unique command to each distinct entry. Entries with the same index and term share a command.
    pub(super) fn commands(&self) -> BTreeMap<EntryId, String> {
        let entries = self.servers.iter().flat_map(ServerInScene::entries);
        let mut commands: BTreeMap<EntryId, String> = entries.map(|entry| (entry, String::new())).collect();
        commands.values_mut().enumerate().for_each(|(number, command)| *command = command_name(number));
        commands
    }

    /// Creates a cluster whose running servers have just started from the terms, votes and logs in this
    /// snapshot.
    pub(super) fn cluster(&self) -> Cluster {
        let commands = self.commands();
        let disk = |server: &ServerInScene| {
            let mut log = Log::default();
            for entry in server.entries() {
                let command = commands.get(&entry).map_or("", String::as_str);
                log.append(Entry::command(entry.term, command.as_bytes()));
            }
            Durable::recovered(server.term, server.vote, log)
        };
        let mut cluster = Cluster::new(self.servers.iter().map(disk), Options::default());
        self.servers.iter().filter(|server| !server.up).for_each(|server| cluster.crash(server.id));
        cluster
    }

    /// Returns script lines that set up the servers of this snapshot under their own IDs. Servers with lower
    /// IDs that it omits are down.
    pub(super) fn partial_lines(&self) -> Vec<Line> {
        let Some(last) = self.servers.iter().map(|server| server.id.number()).max() else {
            return Vec::new();
        };
        let server = |id: ServerId| {
            let unknown = ServerInScene {
                id,
                up: false,
                leads: false,
                term: Term(0),
                vote: None,
                log: Vec::new(),
                commit: None,
            };
            self.server(id).cloned().unwrap_or(unknown)
        };
        Scene { servers: ServerSet::up_to(last).iter().map(server).collect() }.lines()
    }

    /// Returns script lines that set up each server's term, vote and log, and crash the servers that are
    /// down.
    pub(super) fn lines(&self) -> Vec<Line> {
        let commands = self.commands();
        let disk = |server: &ServerInScene| {
            let entry = |id: EntryId| LogEntry::new(id.term, commands.get(&id).cloned());
            let log = server.entries().map(entry).collect();
            Step::Holds(server.id, DiskState { term: server.term, vote: server.vote, log })
        };
        let down = self.servers.iter().filter(|server| !server.up);
        let crashes = down.map(|server| Step::Act(Action::Crash { server: server.id }));
        let steps = self.servers.iter().map(disk).chain(crashes).map(|step| Line::Step { place: None, step });
        // A scene has at most nine servers.
        [header(self.servers.len() as u8, Options::default(), Setup::MAX_DURATION)]
            .into_iter()
            .chain(steps)
            .collect()
    }
}

/// Returns the command name for a zero-based number: `a`, `b`, …, `z`, `aa`, …
pub(super) fn command_name(number: usize) -> String {
    let last = char::from(b'a' + (number % 26) as u8);
    let before = number / 26;
    if before == 0 { last.into() } else { command_name(before - 1) + &last.to_string() }
}

/// Returns the setup line of a script with maximal election timeouts and constant latencies, so that the
/// simulator reaches the same state as `Cluster`.
pub(super) fn header(servers: u8, options: Options, heartbeat: Micros) -> Line {
    let mut setup = Setup { options, ..Setup::new(1, servers) };
    setup.dials.election_timeout = Span::always(Setup::MAX_DURATION);
    setup.dials.heartbeat = heartbeat;
    setup.dials.latency = Span::always(Micros::from_millis(10));
    setup.dials.disk = Span::always(Micros::from_millis(2));
    Line::Setup(Header { setup, for_engine: false })
}
