//! Scenarios that bring a cluster into a state worth a question: leaders change, and each reaches only some servers.

use super::cluster::{Cluster, Election};
use super::scene::{Scene, ServerInScene, header, letters};
use raftglass_raft::{Durable, EntryId, Options, Raft, Rules, ServerId, ServerSet, Term};
use raftglass_script::script::{Condition, Fact, Line, ServerSelector, ServerStatus, Step, Wait};
use raftglass_sim::{Action, Generator, Micros, Setup};

/// A cluster that is driven step by step, and the script lines that do the same to a simulated one.
#[derive(Clone, Debug)]
pub(super) struct Scenario {
    pub(super) cluster: Cluster,
    pub(super) lines: Vec<Line>,
    commands: usize,
    /// How long it waits after each step.
    rest: Micros,
    /// Each entry that a leader has made, with its command.
    proposed: Vec<(EntryId, String)>,
}

/// From an election's beginning to its last vote: two messages and two writes.
pub(super) const ELECTION: Micros = Micros::from_millis(30);

/// Until nothing is on its way any more, after whatever was done: a follower's log may be gone back in several times.
const REST: Micros = Micros::from_millis(300);

pub(super) fn step(step: Step) -> Line {
    Line::Step { place: None, step }
}

pub(super) fn act(action: Action) -> Line {
    step(Step::Act(action))
}

pub(super) fn wait(length: Micros) -> Line {
    step(Step::Wait(Wait::Time(length)))
}

pub(super) fn expect(server: ServerId, fact: Fact) -> Line {
    step(Step::Expect(Condition::Servers(ServerSelector::One(server), fact)))
}

/// A random one of these servers.
pub(super) fn one(of: ServerSet, rng: &mut Generator) -> Option<ServerId> {
    of.iter().nth(rng.below(of.len() as u64) as usize)
}

/// A server's timer runs out as often as it takes, and then it leads or not.
pub(super) fn stands(candidate: ServerId, election: Election) -> Vec<Line> {
    let being = if election.won { ServerStatus::Leader } else { ServerStatus::Candidate };
    tries(candidate, election.tries).chain([expect(candidate, Fact::Is(being))]).collect()
}

/// A server's timer runs out so often.
pub(super) fn tries(candidate: ServerId, tries: usize) -> impl Iterator<Item = Line> {
    (0..tries).flat_map(move |_| [act(Action::Timeout { server: candidate }), wait(ELECTION)])
}

impl Scenario {
    /// New servers, none of which leads.
    pub(super) fn new(servers: u8) -> Scenario {
        Scenario::with(servers, Options::default())
    }

    pub(super) fn with(servers: u8, options: Options) -> Scenario {
        let disks = (0..servers).map(|_| Durable::default());
        let cluster = Cluster::of(disks, options);
        let lines = vec![header(servers, options, Setup::MAX_DURATION)];
        Scenario { cluster, lines, commands: 0, rest: REST, proposed: Vec::new() }
    }

    /// Servers that have just started with what a scene shows.
    pub(super) fn from_disks(scene: &Scene) -> Scenario {
        let commands = scene.commands().len();
        Scenario {
            cluster: scene.cluster(),
            lines: scene.lines(),
            commands,
            rest: REST,
            proposed: Vec::new(),
        }
    }

    /// The same with leaders that send heartbeats all the time, and as much time between the steps.
    pub(super) fn with_heartbeats(servers: u8, rest: Micros, options: Options, rules: Rules) -> Scenario {
        let mut first = header(servers, options, Micros::from_millis(20));
        if let Line::Setup(header) = &mut first {
            header.setup.rules = rules;
        }
        let disks = (0..servers).map(|_| Durable::default());
        let cluster = Cluster::changed(disks, options, rules);
        Scenario { cluster, lines: vec![first], rest, ..Scenario::new(servers) }
    }

    /// The same for somebody who watches: with less time between the steps.
    pub(super) fn paced(self, rest: Micros) -> Scenario {
        Scenario { rest, ..self }
    }

    /// Runs elections in random partitions; each winner appends one or two entries.
    pub(super) fn run_elections(&mut self, elections: u64, rng: &mut Generator) {
        for _ in 0..elections {
            let Some(candidate) = one(self.cluster.members(), rng) else { return };
            self.partition(candidate, 700_000, rng);
            if !self.campaign(candidate).won {
                continue;
            }
            if rng.below(2) == 0 {
                self.partition(candidate, 400_000, rng);
            }
            for _ in 0..=rng.below(2) {
                self.propose(candidate);
            }
        }
    }

    /// Partitions the network: each other server is on this one's side with this probability, in parts per million.
    pub(super) fn partition(&mut self, server: ServerId, ppm: u32, rng: &mut Generator) {
        let members = self.cluster.members();
        let hears = |other: &ServerId| rng.chance(ppm) || *other == server;
        self.connect(members.iter().filter(hears).collect());
    }

    /// Partitions the network into these servers and the rest; `false` if nothing changes.
    pub(super) fn connect(&mut self, side: ServerSet) -> bool {
        let changed = self.cluster.partition(side);
        if changed {
            let whole = self.cluster.is_whole();
            self.lines.push(act(if whole {
                Action::HealAll
            } else {
                Action::Partition { groups: vec![side] }
            }));
        }
        changed
    }

    /// A server stands for election as often as that can help.
    pub(super) fn campaign(&mut self, candidate: ServerId) -> Election {
        let election = self.cluster.campaign(candidate);
        for _ in 0..election.tries {
            self.lines.extend([act(Action::Timeout { server: candidate }), wait(self.rest)]);
        }
        election
    }

    /// A server becomes the leader of exactly this term, which is newer than its own, and is heard by these; `false` if it
    /// does not. It starts as many elections as there are terms between, alone.
    pub(super) fn lead(&mut self, server: ServerId, term: Term, heard: ServerSet) -> bool {
        if self.cluster.leads(server) {
            self.cluster.crash(server);
            self.cluster.restart(server);
            self.lines.push(act(Action::Reload { server }));
        }
        let now = self.term(server);
        for skipped in now.0 + 1..=term.0 {
            self.connect(if skipped < term.0 { [server].into_iter().collect() } else { heard });
            self.time_out(server);
        }
        self.cluster.leads(server) && self.term(server) == term
    }

    /// A leader takes a command that no other entry has.
    pub(super) fn propose(&mut self, leader: ServerId) {
        let command = self.next_command();
        if self.cluster.propose(leader, &command) {
            self.commands += 1;
            let entry = self.cluster.disk(leader).map(|disk| disk.log().last()).unwrap_or_default();
            self.proposed.push((entry, command.clone()));
            self.lines.extend([act(Action::Propose { server: leader, command }), wait(self.rest)]);
        }
    }

    /// A server's timer runs out once.
    pub(super) fn time_out(&mut self, server: ServerId) {
        self.cluster.time_out(server);
        self.lines.extend([act(Action::Timeout { server }), wait(self.rest)]);
    }

    /// currentTerm of a server.
    pub(super) fn term(&self, server: ServerId) -> Term {
        self.cluster.disk(server).map(Durable::term).unwrap_or_default()
    }

    /// Each entry that a leader has made, with its command.
    pub(super) fn proposed(&self) -> &[(EntryId, String)] {
        &self.proposed
    }

    /// A command that nothing else has.
    pub(super) fn take_command(&mut self) -> String {
        self.commands += 1;
        letters(self.commands - 1)
    }

    /// What the next command will be.
    pub(super) fn next_command(&self) -> String {
        letters(self.commands)
    }

    /// A snapshot of the servers; for one that is down, of its disk.
    pub(super) fn scene(&self) -> Scene {
        let seen = |id: ServerId| {
            let (raft, disk) = (self.cluster.raft(id), self.cluster.disk(id)?);
            let entries = disk.log().iter_from(raftglass_raft::Index(1));
            Some(ServerInScene {
                id,
                up: raft.is_some(),
                leads: self.cluster.leads(id),
                term: disk.term(),
                vote: disk.vote(),
                log: entries.map(|(_, entry)| entry.term).collect(),
                commit: raft.map(Raft::commit_index),
            })
        };
        Scene { servers: self.cluster.members().iter().filter_map(seen).collect() }
    }

    /// The command of an entry that a server has.
    pub(super) fn command(
        &self,
        server: ServerId,
        entry: EntryId,
    ) -> Option<raftglass_script::script::LogEntry> {
        let entry = self.cluster.disk(server)?.log().get(entry.index)?;
        Some(raftglass_script::script::LogEntry::of(entry))
    }
}
