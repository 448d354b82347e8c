//! A snapshot of the servers at the moment that a question is about.

use super::cluster::Cluster;
use raftglass_raft::{Durable, Entry, EntryId, Index, Log, Options, ServerId, ServerSet, Term};
use raftglass_script::script::{DiskState, Header, Line, LogEntry, Step};
use raftglass_sim::{Action, Micros, Setup, Span};
use std::collections::BTreeMap;

/// The servers at one moment, in order of their numbers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Scene {
    /// All of them.
    pub servers: Vec<ServerInScene>,
}

/// A server as the question shows it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ServerInScene {
    /// Its name.
    pub id: ServerId,
    /// Whether it runs.
    pub up: bool,
    /// Whether it leads.
    pub leads: bool,
    /// currentTerm.
    pub term: Term,
    /// votedFor in that term.
    pub vote: Option<ServerId>,
    /// The terms of its entries, from index 1 on.
    pub log: Vec<Term>,
    /// commitIndex; `None` where it is not told.
    pub commit: Option<Index>,
}

impl ServerInScene {
    /// Its last entry; `0@0` for an empty log.
    #[must_use]
    pub fn last(&self) -> EntryId {
        let term = self.log.last().copied().unwrap_or_default();
        EntryId { term, index: Index(self.log.len() as u64) }
    }

    /// Whether it has this entry. By Log Matching all before it are the same then, too.
    #[must_use]
    pub fn has(&self, entry: EntryId) -> bool {
        let place = entry.index.previous().0 as usize;
        entry.index > Index::ZERO && self.log.get(place) == Some(&entry.term)
    }

    /// Its entries, by index and term.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = EntryId> {
        let entry = |(place, term): (usize, &Term)| EntryId { term: *term, index: Index(place as u64 + 1) };
        self.log.iter().enumerate().map(entry)
    }
}

impl Scene {
    /// How long logs may be, so that they fit on a phone and a sheet.
    const LONGEST_LOG: usize = 7;

    /// One of the servers.
    #[must_use]
    pub fn server(&self, id: ServerId) -> Option<&ServerInScene> {
        self.servers.iter().find(|server| server.id == id)
    }

    /// The servers that run.
    pub fn running(&self) -> impl Iterator<Item = &ServerInScene> {
        self.servers.iter().filter(|server| server.up)
    }

    /// How many servers make a majority.
    #[must_use]
    pub fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }

    /// Whom a leader has not told all: these were cut off from it.
    #[must_use]
    pub fn behind(&self, leader: &ServerInScene) -> ServerSet {
        self.set(|server| (server.term, &server.log) != (leader.term, &leader.log))
    }

    /// Those for which something is true.
    pub(super) fn set(&self, is: impl Fn(&ServerInScene) -> bool) -> ServerSet {
        self.servers.iter().filter(|server| is(server)).map(|server| server.id).collect()
    }

    /// Whether it is worth reading: logs of two entries at least and not too long ones, and some variety.
    pub(super) fn is_varied(&self) -> bool {
        let lengths = 2..=Scene::LONGEST_LOG;
        let mut last_terms: Vec<Term> = self.servers.iter().map(|server| server.last().term).collect();
        last_terms.sort_unstable();
        last_terms.dedup();
        last_terms.len() > 1 && self.servers.iter().all(|server| lengths.contains(&server.log.len()))
    }

    /// A command for each entry: equal entries are of one leader, and have the same.
    pub(super) fn commands(&self) -> BTreeMap<EntryId, String> {
        let entries = self.servers.iter().flat_map(ServerInScene::entries);
        let mut commands: BTreeMap<EntryId, String> = entries.map(|entry| (entry, String::new())).collect();
        commands.values_mut().enumerate().for_each(|(number, command)| *command = letters(number));
        commands
    }

    /// The cluster right after all servers that run have started with these disks.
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
        let mut cluster = Cluster::of(self.servers.iter().map(disk), Options::default());
        self.servers.iter().filter(|server| !server.up).for_each(|server| cluster.crash(server.id));
        cluster
    }

    /// These servers alone, under their names, as lines of a script: the others are down.
    pub(super) fn shown_alone(&self) -> Vec<Line> {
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

    /// The same as lines of a script.
    pub(super) fn lines(&self) -> Vec<Line> {
        let commands = self.commands();
        let disk = |server: &ServerInScene| {
            let entry = |id: EntryId| LogEntry { term: id.term, command: commands.get(&id).cloned() };
            let log = server.entries().map(entry).collect();
            Step::Holds(server.id, DiskState { term: server.term, vote: server.vote, log })
        };
        let down = self.servers.iter().filter(|server| !server.up);
        let crashes = down.map(|server| Step::Act(Action::Crash { server: server.id }));
        let steps = self.servers.iter().map(disk).chain(crashes).map(|step| Line::Step { place: None, step });
        // At most nine.
        [header(self.servers.len() as u8, Options::default(), Setup::MAX_DURATION)]
            .into_iter()
            .chain(steps)
            .collect()
    }
}

/// `a`, `b`, …, `z`, `aa`, …
pub(super) fn letters(number: usize) -> String {
    let last = char::from(b'a' + (number % 26) as u8);
    let before = number / 26;
    if before == 0 { last.into() } else { letters(before - 1) + &last.to_string() }
}

/// The first line of a script whose cluster does nothing by itself, and takes equally long for all things: so it comes to
/// the same state as servers that hear each other at once.
pub(super) fn header(servers: u8, options: Options, heartbeat: Micros) -> Line {
    let mut setup = Setup { options, ..Setup::new(1, servers) };
    setup.dials.election_timeout = Span::always(Setup::MAX_DURATION);
    setup.dials.heartbeat = heartbeat;
    setup.dials.latency = Span::always(Micros::from_millis(10));
    setup.dials.disk = Span::always(Micros::from_millis(2));
    Line::Setup(Header { setup, for_engine: false })
}
