//! Scenarios that drive a cluster into an interesting state through leader changes and partitions, and record
//! the equivalent script.

use super::instant_delivery_cluster::{Cluster, Election};
use super::scene::{Scene, ServerInScene, command_name, header};
use raftglass_raft::{Durable, EntryId, Options, Raft, Rules, ServerId, ServerSet, Term};
use raftglass_script::script::{Condition, Fact, Line, ServerSelector, ServerStatus, Step, Wait};
use raftglass_sim::{Action, Generator, Micros, Setup};

/// A cluster that is driven step by step, and the script lines that reproduce the steps in the simulator.
#[derive(Clone, Debug)]
pub(super) struct Scenario {
    pub(super) cluster: Cluster,
    pub(super) lines: Vec<Line>,
    command_count: usize,
    /// Virtual time that the script waits after each step.
    step_delay: Micros,
    /// Every proposed entry, with its command.
    proposed: Vec<(EntryId, String)>,
}

/// Time from the start of an election to its last vote: two messages and two disk writes.
pub(super) const ELECTION_DURATION: Micros = Micros::from_millis(30);

/// Time after which no message is in flight, even if a leader has to backtrack several times.
const SETTLE_TIME: Micros = Micros::from_millis(300);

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

/// Picks a random server from `servers`.
pub(super) fn random_server(servers: ServerSet, rng: &mut Generator) -> Option<ServerId> {
    servers.iter().nth(rng.below(servers.len() as u64) as usize)
}

/// Returns script lines that replay `election` and expect its result.
pub(super) fn campaign_lines(candidate: ServerId, election: Election) -> Vec<Line> {
    let role = if election.won { ServerStatus::Leader } else { ServerStatus::Candidate };
    timeouts(candidate, election.attempts).chain([expect(candidate, Fact::Is(role))]).collect()
}

/// Returns script lines that fire a candidate's election timer the given number of times.
pub(super) fn timeouts(candidate: ServerId, timeouts: usize) -> impl Iterator<Item = Line> {
    (0..timeouts).flat_map(move |_| [act(Action::Timeout { server: candidate }), wait(ELECTION_DURATION)])
}

impl Scenario {
    /// Creates a scenario with new servers and no leader.
    pub(super) fn new(servers: u8) -> Scenario {
        Scenario::with_options(servers, Options::default())
    }

    pub(super) fn with_options(servers: u8, options: Options) -> Scenario {
        let disks = (0..servers).map(|_| Durable::default());
        let cluster = Cluster::new(disks, options);
        let lines = vec![header(servers, options, Setup::MAX_DURATION)];
        Scenario { cluster, lines, command_count: 0, step_delay: SETTLE_TIME, proposed: Vec::new() }
    }

    /// Creates a scenario whose servers have just started from the terms, votes and logs in `scene`.
    pub(super) fn from_disks(scene: &Scene) -> Scenario {
        let command_count = scene.commands().len();
        Scenario {
            cluster: scene.cluster(),
            lines: scene.lines(),
            command_count,
            step_delay: SETTLE_TIME,
            proposed: Vec::new(),
        }
    }

    /// Creates a scenario whose leaders send periodic heartbeats, and that waits `step_delay` after each
    /// step.
    pub(super) fn with_heartbeats(
        servers: u8,
        step_delay: Micros,
        options: Options,
        rules: Rules,
    ) -> Scenario {
        let mut first = header(servers, options, Micros::from_millis(20));
        if let Line::Setup(header) = &mut first {
            header.setup.rules = rules;
        }
        let disks = (0..servers).map(|_| Durable::default());
        let cluster = Cluster::with_rules(disks, options, rules);
        Scenario { cluster, lines: vec![first], step_delay, ..Scenario::new(servers) }
    }

    /// Sets the virtual time to wait after each step.
    pub(super) fn with_step_delay(self, step_delay: Micros) -> Scenario {
        Scenario { step_delay, ..self }
    }

    /// Runs elections in random partitions; each winner appends one or two entries.
    pub(super) fn run_elections(&mut self, elections: u64, rng: &mut Generator) {
        for _ in 0..elections {
            let Some(candidate) = random_server(self.cluster.members(), rng) else { return };
            self.partition_randomly(candidate, 700_000, rng);
            if !self.campaign(candidate).won {
                continue;
            }
            if rng.below(2) == 0 {
                self.partition_randomly(candidate, 400_000, rng);
            }
            for _ in 0..=rng.below(2) {
                self.propose(candidate);
            }
        }
    }

    /// Partitions the network at random. Each other server is on the side of `server` with probability `ppm`,
    /// in parts per million.
    pub(super) fn partition_randomly(&mut self, server: ServerId, ppm: u32, rng: &mut Generator) {
        let members = self.cluster.members();
        let is_on_side = |other: &ServerId| rng.chance(ppm) || *other == server;
        self.connect(members.iter().filter(is_on_side).collect());
    }

    /// Partitions the network into `side` and the rest. Returns `false` if nothing changes.
    pub(super) fn connect(&mut self, side: ServerSet) -> bool {
        let changed = self.cluster.partition(side);
        if changed {
            let is_healed = self.cluster.is_fully_connected();
            self.lines.push(act(if is_healed {
                Action::HealAll
            } else {
                Action::Partition { groups: vec![side] }
            }));
        }
        changed
    }

    /// Starts elections on `candidate` until it wins or further attempts cannot help.
    pub(super) fn campaign(&mut self, candidate: ServerId) -> Election {
        let election = self.cluster.campaign(candidate);
        for _ in 0..election.attempts {
            self.lines.extend([act(Action::Timeout { server: candidate }), wait(self.step_delay)]);
        }
        election
    }

    /// Makes `server` the leader of exactly `term`, connected to `reachable`, and returns whether that
    /// succeeded. `term` must be newer than the server's; it skips the terms in between by timing out in
    /// isolation.
    pub(super) fn elect_in_term(&mut self, server: ServerId, term: Term, reachable: ServerSet) -> bool {
        if self.cluster.is_leader(server) {
            self.cluster.crash(server);
            self.cluster.restart(server);
            self.lines.push(act(Action::Reload { server }));
        }
        let now = self.term(server);
        for skipped in now.0 + 1..=term.0 {
            self.connect(if skipped < term.0 { [server].into_iter().collect() } else { reachable });
            self.time_out(server);
        }
        self.cluster.is_leader(server) && self.term(server) == term
    }

    /// Proposes a new, unique command to `leader`.
    pub(super) fn propose(&mut self, leader: ServerId) {
        let command = self.next_command();
        self.command_count += usize::from(self.submit(leader, command));
    }

    /// Proposes `command` to `leader`, and returns whether it was accepted.
    pub(super) fn submit(&mut self, leader: ServerId, command: String) -> bool {
        let is_accepted = self.cluster.propose(leader, &command);
        if is_accepted {
            let entry = self.cluster.disk(leader).map(|disk| disk.log().last()).unwrap_or_default();
            self.proposed.push((entry, command.clone()));
            self.lines.extend([act(Action::Propose { server: leader, command }), wait(self.step_delay)]);
        }
        is_accepted
    }

    /// Fires a server's timer once.
    pub(super) fn time_out(&mut self, server: ServerId) {
        self.cluster.time_out(server);
        self.lines.extend([act(Action::Timeout { server }), wait(self.step_delay)]);
    }

    /// Returns a server's currentTerm.
    pub(super) fn term(&self, server: ServerId) -> Term {
        self.cluster.disk(server).map(Durable::term).unwrap_or_default()
    }

    /// Returns every proposed entry, with its command.
    pub(super) fn proposed(&self) -> &[(EntryId, String)] {
        &self.proposed
    }

    /// Allocates a new, unique client command: `a`, `b` and so on.
    pub(super) fn take_command(&mut self) -> String {
        self.command_count += 1;
        command_name(self.command_count - 1)
    }

    /// Returns the next unused client command without allocating it.
    pub(super) fn next_command(&self) -> String {
        command_name(self.command_count)
    }

    /// Returns a snapshot of the servers. For a server that is down, it shows the durable state.
    pub(super) fn scene(&self) -> Scene {
        let snapshot = |id: ServerId| {
            let (raft, disk) = (self.cluster.raft(id), self.cluster.disk(id)?);
            let entries = disk.log().iter_from(raftglass_raft::Index(1));
            Some(ServerInScene {
                id,
                up: raft.is_some(),
                leads: self.cluster.is_leader(id),
                term: disk.term(),
                vote: disk.vote(),
                log: entries.map(|(_, entry)| entry.term).collect(),
                commit: raft.map(Raft::commit_index),
            })
        };
        Scene { servers: self.cluster.members().iter().filter_map(snapshot).collect() }
    }

    /// Returns the entry that `server` stores at the index of `entry`, including its command.
    pub(super) fn log_entry(
        &self,
        server: ServerId,
        entry: EntryId,
    ) -> Option<raftglass_script::script::LogEntry> {
        let entry = self.cluster.disk(server)?.log().get(entry.index)?;
        Some(raftglass_script::script::LogEntry::of(entry))
    }
}
