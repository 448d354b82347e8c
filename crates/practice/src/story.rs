//! Stories of cuts and crashes: what happens to some servers, step by step, as it can be told.

use super::scenario::{Scenario, act, one, step, wait};
use raftglass_raft::{Durable, Index, Options, Rules, ServerId, ServerSet, Term};
use raftglass_script::script::{DiskState, LogEntry, Step};
use raftglass_sim::{Action, Generator, Micros};

/// A step of a story.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Happens {
    /// A server wins an election.
    Elected {
        /// The server.
        server: ServerId,
        /// The term that it leads.
        term: Term,
    },
    /// A leader gets a command from a client.
    Takes {
        /// The leader.
        leader: ServerId,
        /// Its term.
        term: Term,
        /// The command.
        command: String,
    },
    /// The network splits in two.
    Splits {
        /// These hear each other.
        one: ServerSet,
        /// And these.
        other: ServerSet,
    },
    /// The network is whole again.
    Heals,
    /// A server crashes.
    Crashes(ServerId),
    /// It restarts from its disk.
    Restarts(ServerId),
    /// It restarts, but something is lost.
    Forgets(ServerId, Forgotten),
}

/// What a server can lack after a crash.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Forgotten {
    /// votedFor.
    Vote,
    /// The last entry of its log.
    LastEntry,
    /// commitIndex and lastApplied, which no server keeps.
    CommitIndex,
}

/// A scenario whose steps the question lists. Leaders send heartbeats all the time.
#[derive(Clone, Debug)]
pub(super) struct Story {
    pub(super) scenario: Scenario,
    pub(super) events: Vec<Happens>,
}

impl Story {
    /// Between two steps: some heartbeats.
    const REST: Micros = Micros::from_millis(100);

    pub(super) fn new(servers: u8) -> Story {
        Story::changed(servers, Options::default(), Rules::default())
    }

    /// Of servers that follow other rules than the paper's.
    pub(super) fn changed(servers: u8, options: Options, rules: Rules) -> Story {
        Story {
            scenario: Scenario::with_heartbeats(servers, Story::REST, options, rules),
            events: Vec::new(),
        }
    }

    /// `false` if it does not win; that is no story.
    pub(super) fn elect(&mut self, server: ServerId) -> bool {
        let won = self.scenario.campaign(server).won;
        let term = self.scenario.term(server);
        self.tell(Happens::Elected { server, term });
        won
    }

    pub(super) fn take(&mut self, leader: ServerId) {
        let command = self.scenario.next_command();
        self.scenario.propose(leader);
        let term = self.scenario.term(leader);
        self.tell(Happens::Takes { leader, term, command });
    }

    /// `false` if the network is split in this way already.
    pub(super) fn split(&mut self, one: ServerSet) -> bool {
        let other = self.scenario.cluster.members().iter().filter(|server| !one.contains(*server)).collect();
        let changed = self.scenario.connect(one);
        self.scenario.lines.push(wait(Story::REST));
        self.tell(Happens::Splits { one, other });
        changed
    }

    pub(super) fn heal(&mut self) {
        self.scenario.connect(self.scenario.cluster.members());
        self.scenario.lines.push(wait(Story::REST));
        self.tell(Happens::Heals);
    }

    pub(super) fn crash(&mut self, server: ServerId) {
        self.scenario.cluster.crash(server);
        self.scenario.lines.extend([act(Action::Crash { server }), wait(Story::REST)]);
        self.tell(Happens::Crashes(server));
    }

    pub(super) fn restart(&mut self, server: ServerId) {
        self.scenario.cluster.restart(server);
        self.scenario.lines.extend([act(Action::Restart { server }), wait(Story::REST)]);
        self.tell(Happens::Restarts(server));
    }

    /// A server crashes and restarts, and lacks something then; `None` if it has none of that.
    pub(super) fn forget(&mut self, server: ServerId, what: Forgotten) -> Option<()> {
        let disk = self.scenario.cluster.disk(server)?.clone();
        let has_it = match what {
            Forgotten::Vote => disk.vote().is_some(),
            Forgotten::LastEntry => disk.log().last_index() > Index::ZERO,
            Forgotten::CommitIndex => true,
        };
        if !has_it {
            return None;
        }
        let (vote, mut log) = (disk.vote().filter(|_| what != Forgotten::Vote), disk.log().clone());
        if what == Forgotten::LastEntry {
            log.truncate_from(log.last_index());
        }
        let entries = log.iter_from(Index(1)).map(|(_, entry)| LogEntry::of(entry)).collect();
        let state = DiskState { term: disk.term(), vote, log: entries };
        self.scenario.cluster.crash(server);
        self.scenario.cluster.set_disk(server, Durable::recovered(disk.term(), vote, log));
        self.scenario.cluster.restart(server);
        let holds = (what != Forgotten::CommitIndex).then(|| step(Step::Holds(server, state)));
        let lines = [act(Action::Crash { server })].into_iter().chain(holds);
        self.scenario.lines.extend(lines.chain([act(Action::Restart { server }), wait(Story::REST)]));
        self.tell(Happens::Forgets(server, what));
        Some(())
    }

    fn tell(&mut self, event: Happens) {
        self.scenario.cluster.send_heartbeats();
        self.events.push(event);
    }

    /// A random one of the leaders.
    pub(super) fn leader(&self, rng: &mut Generator) -> Option<ServerId> {
        let members = self.scenario.cluster.members();
        one(members.iter().filter(|server| self.scenario.cluster.leads(*server)).collect(), rng)
    }

    pub(super) fn down(&self) -> ServerSet {
        let members = self.scenario.cluster.members();
        members.iter().filter(|server| self.scenario.cluster.raft(*server).is_none()).collect()
    }

    /// Some servers, but neither none nor all.
    pub(super) fn some(&self, rng: &mut Generator) -> Option<ServerSet> {
        let members = self.scenario.cluster.members();
        let some: ServerSet = members.iter().filter(|_| rng.below(2) == 0).collect();
        (!some.is_empty() && some != members).then_some(some)
    }
}
