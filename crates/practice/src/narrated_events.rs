//! Stories: sequences of elections, commands, partitions and crashes that a question lists step by step.

use super::scenario::{Scenario, act, random_server, step, wait};
use raftglass_raft::{Durable, Index, Options, Rules, ServerId, ServerSet, Term};
use raftglass_script::script::{DiskState, LogEntry, Step};
use raftglass_sim::{Action, Generator, Micros};

/// An event in a story, the sequence of events that a question narrates.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StoryEvent {
    /// A server wins an election.
    Elected {
        /// Winner of the election.
        server: ServerId,
        /// Term in which the server is elected.
        term: Term,
    },
    /// A leader accepts a command from a client.
    Takes {
        /// Leader that accepts the command.
        leader: ServerId,
        /// The leader's current term.
        term: Term,
        /// Text of the command.
        command: String,
    },
    /// The network is partitioned into two sides.
    Splits {
        /// Servers on the first side.
        one: ServerSet,
        /// Servers on the second side.
        other: ServerSet,
    },
    /// The network partition heals.
    Heals,
    /// A server crashes.
    Crashes(ServerId),
    /// A server restarts from its disk.
    Restarts(ServerId),
    /// A server crashes and restarts without part of its state.
    Forgets(ServerId, Forgotten),
}

/// State that a server loses in a crash.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Forgotten {
    /// The server's votedFor.
    Vote,
    /// The last entry of the server's log.
    LastEntry,
    /// commitIndex and lastApplied, which are volatile on every server.
    CommitIndex,
}

/// A cluster that is driven step by step, with its script and the list of events that a question narrates.
/// Leaders send periodic heartbeats.
#[derive(Clone, Debug)]
pub(super) struct Story {
    pub(super) scenario: Scenario,
    pub(super) events: Vec<StoryEvent>,
}

impl Story {
    /// Virtual time between two steps, enough for several heartbeats.
    const STEP_DELAY: Micros = Micros::from_millis(100);

    pub(super) fn new(servers: u8) -> Story {
        Story::with_rules(servers, Options::default(), Rules::default())
    }

    /// Creates a story whose servers follow `rules` instead of the paper's.
    pub(super) fn with_rules(servers: u8, options: Options, rules: Rules) -> Story {
        Story {
            scenario: Scenario::with_heartbeats(servers, Story::STEP_DELAY, options, rules),
            events: Vec::new(),
        }
    }

    /// Starts elections on `server` until it wins or cannot win. Returns `false` if it loses, in which case
    /// the story must be discarded.
    pub(super) fn elect(&mut self, server: ServerId) -> bool {
        let won = self.scenario.campaign(server).won;
        let term = self.scenario.term(server);
        self.record(StoryEvent::Elected { server, term });
        won
    }

    pub(super) fn propose(&mut self, leader: ServerId) {
        let command = self.scenario.next_command();
        self.scenario.propose(leader);
        let term = self.scenario.term(leader);
        self.record(StoryEvent::Takes { leader, term, command });
    }

    /// Proposes an earlier command again, as a client does that has received no reply.
    pub(super) fn retry(&mut self, leader: ServerId, command: String) {
        self.scenario.submit(leader, command.clone());
        let term = self.scenario.term(leader);
        self.record(StoryEvent::Takes { leader, term, command });
    }

    /// Partitions the network into `side` and the rest. Returns `false` if nothing changes.
    pub(super) fn partition(&mut self, side: ServerSet) -> bool {
        let other = self.scenario.cluster.members().iter().filter(|server| !side.contains(*server)).collect();
        let changed = self.scenario.connect(side);
        self.scenario.lines.push(wait(Story::STEP_DELAY));
        self.record(StoryEvent::Splits { one: side, other });
        changed
    }

    pub(super) fn heal(&mut self) {
        self.scenario.connect(self.scenario.cluster.members());
        self.scenario.lines.push(wait(Story::STEP_DELAY));
        self.record(StoryEvent::Heals);
    }

    pub(super) fn crash(&mut self, server: ServerId) {
        self.scenario.cluster.crash(server);
        self.scenario.lines.extend([act(Action::Crash { server }), wait(Story::STEP_DELAY)]);
        self.record(StoryEvent::Crashes(server));
    }

    pub(super) fn restart(&mut self, server: ServerId) {
        self.scenario.cluster.restart(server);
        self.scenario.lines.extend([act(Action::Restart { server }), wait(Story::STEP_DELAY)]);
        self.record(StoryEvent::Restarts(server));
    }

    /// Crashes and restarts a server without `lost_state`. Returns `None` if the server has no such state to
    /// lose.
    pub(super) fn lose_state(&mut self, server: ServerId, lost_state: Forgotten) -> Option<()> {
        let disk = self.scenario.cluster.disk(server)?.clone();
        let has_state = match lost_state {
            Forgotten::Vote => disk.vote().is_some(),
            Forgotten::LastEntry => disk.log().last_index() > Index::ZERO,
            Forgotten::CommitIndex => true,
        };
        if !has_state {
            return None;
        }
        let (vote, mut log) = (disk.vote().filter(|_| lost_state != Forgotten::Vote), disk.log().clone());
        if lost_state == Forgotten::LastEntry {
            log.truncate_from(log.last_index());
        }
        let entries = log.iter_from(Index(1)).map(|(_, entry)| LogEntry::of(entry)).collect();
        let state = DiskState { term: disk.term(), vote, log: entries };
        self.scenario.cluster.crash(server);
        self.scenario.cluster.set_disk(server, Durable::recovered(disk.term(), vote, log));
        self.scenario.cluster.restart(server);
        let set_disk = (lost_state != Forgotten::CommitIndex).then(|| step(Step::Holds(server, state)));
        let lines = [act(Action::Crash { server })].into_iter().chain(set_disk);
        self.scenario.lines.extend(lines.chain([act(Action::Restart { server }), wait(Story::STEP_DELAY)]));
        self.record(StoryEvent::Forgets(server, lost_state));
        Some(())
    }

    /// Runs heartbeats until the cluster settles, then appends `event` to the story.
    fn record(&mut self, event: StoryEvent) {
        self.scenario.cluster.send_heartbeats();
        self.events.push(event);
    }

    /// Picks a random leader, if there is one.
    pub(super) fn random_leader(&self, rng: &mut Generator) -> Option<ServerId> {
        let members = self.scenario.cluster.members();
        random_server(members.iter().filter(|server| self.scenario.cluster.is_leader(*server)).collect(), rng)
    }

    pub(super) fn crashed_servers(&self) -> ServerSet {
        let members = self.scenario.cluster.members();
        members.iter().filter(|server| self.scenario.cluster.raft(*server).is_none()).collect()
    }

    /// Picks a random subset of the servers. Returns `None` if it is empty or contains all servers.
    pub(super) fn random_subset(&self, rng: &mut Generator) -> Option<ServerSet> {
        let members = self.scenario.cluster.members();
        let subset: ServerSet = members.iter().filter(|_| rng.below(2) == 0).collect();
        (!subset.is_empty() && subset != members).then_some(subset)
    }
}
