//! Plans a schedule, and gives its attacks random choices and sequences of moves.

use super::attacks::ATTACKS;
use super::disruptions::{DISRUPTIONS, long_prefix, long_tail, missed_commit};
use super::moves::Agreements::{self, Deliver, Hold};
use super::moves::{Adversary, Move};
use super::{MAX_SERVERS, SCHEDULES};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::Generator;

/// The cluster sizes of consecutive schedules.
const SIZES: [u8; 8] = [3, 5, 4, 3, 5, 2, 5, 4];
/// Number of schedules at the end that duplicate messages.
const WITH_DUPLICATES: u64 = 8;
/// Number of disruptions after the attacks. More would make a default run noticeably slower.
const DISRUPTIONS_PER_SCHEDULE: usize = 4;

/// The parameters of one schedule.
pub(super) struct Plan {
    pub(super) seed: u64,
    pub(super) servers: u8,
    index: u64,
    restarts: bool,
    rng: Generator,
}

impl Plan {
    pub(super) fn new(seed: u64, index: u64, restarts: bool, servers: Option<u8>) -> Plan {
        let mut rng = Generator::new(seed, b"safety", index);
        let servers = servers.unwrap_or(SIZES[(index % SIZES.len() as u64) as usize]).clamp(1, MAX_SERVERS);
        Plan { seed: rng.below(1_000_000), servers, index, restarts, rng }
    }

    pub(super) fn play(self, adversary: &mut Adversary) {
        let servers: Vec<ServerId> = adversary.cluster.members().iter().collect();
        let mut attacker = Attacker {
            needed: servers.len() / 2,
            servers,
            adversary,
            rng: self.rng,
            restarts: self.restarts,
            duplicates: self.index + WITH_DUPLICATES >= SCHEDULES,
            noise: 0,
            moves_left: usize::MAX,
        };
        if let [server] = attacker.servers[..] {
            for _ in 0..3 {
                attacker.propose(server, 0, 2);
                attacker.restart(50, server);
                attacker.connect_any();
            }
            return;
        }
        let mut attacks = ATTACKS;
        attacker.rng.shuffle(&mut attacks);
        for (position, attack) in attacks.iter().enumerate() {
            if position > 0 && attacker.chance(85) {
                attacker.adversary.make(Move::Heal);
            }
            attacker.noise = if attacker.chance(25) { 20 } else { 0 };
            attacker.assign_roles();
            attack(&mut attacker);
            if attacker.chance(30) {
                // A RequestVote shows where its sender's log ends.
                attacker.servers.clone().into_iter().for_each(|server| attacker.make(Move::Timer(server)));
            }
        }
        attacker.noise = 0;
        attacker.adversary.show_logs();
        attacker.connect_any();
        let mut disruptions = DISRUPTIONS;
        attacker.rng.shuffle(&mut disruptions);
        for disruption in &disruptions[..DISRUPTIONS_PER_SCHEDULE] {
            attacker.connect(&attacker.servers.clone(), 100);
            attacker.assign_roles();
            disruption(&mut attacker);
        }
        // The period is coprime to that of the sizes. A long prefix makes a long story, so shorter ones come first.
        let endings =
            &[long_tail, missed_commit, long_prefix][..if self.index < SCHEDULES / 2 { 2 } else { 3 }];
        if let Some(last) = endings.get((self.index % 3) as usize) {
            attacker.connect(&attacker.servers.clone(), 100);
            attacker.assign_roles();
            last(&mut attacker);
        }
    }
}

/// The state of a schedule's current attack.
pub(super) struct Attacker<'a> {
    adversary: &'a mut Adversary,
    rng: Generator,
    /// All servers, in the order of their roles in the current attack.
    pub(super) servers: Vec<ServerId>,
    /// Number of other servers that make a majority with one.
    pub(super) needed: usize,
    restarts: bool,
    duplicates: bool,
    /// The chance of a random move before each planned one, in percent.
    noise: u64,
    /// The number of planned moves after which the others are skipped.
    pub(super) moves_left: usize,
}

impl Attacker<'_> {
    pub(super) fn chance(&mut self, percent: u64) -> bool {
        self.rng.below(100) < percent
    }

    pub(super) fn between(&mut self, min: usize, max: usize) -> usize {
        min + self.rng.below((max - min + 1) as u64) as usize
    }

    pub(super) fn pick(&mut self, servers: &[ServerId]) -> ServerId {
        servers[self.between(0, servers.len() - 1)]
    }

    /// Shuffles the roles. The current leader gets the last one, so that the first ones can start elections.
    fn assign_roles(&mut self) {
        self.rng.shuffle(&mut self.servers);
        let leader = self.adversary.leader();
        if let Some(position) = self.servers.iter().position(|server| Some(*server) == leader) {
            self.servers[position..].rotate_left(1);
        }
    }

    /// Returns the two main roles, and the other servers.
    pub(super) fn roles(&self) -> (ServerId, ServerId, Vec<ServerId>) {
        (self.servers[0], self.servers[1], self.servers[2..].to_vec())
    }

    /// Returns the current leader, or any server if there is none, and the other servers.
    pub(super) fn leader_and_others(&self) -> (ServerId, Vec<ServerId>) {
        let last = self.servers.len() - 1;
        (self.servers[last], self.servers[..last].to_vec())
    }

    /// Connects all of `servers` with a chance of `percent`, and otherwise the first ones that make a majority.
    pub(super) fn connect(&mut self, servers: &[ServerId], percent: u64) {
        let count = if self.chance(percent) { servers.len() } else { self.needed + 1 };
        self.adversary.make(Move::Connect(servers.iter().copied().take(count).collect()));
    }

    /// Lets the first of `servers` that make a majority catch up, and then checks that they make progress.
    pub(super) fn catch_up_and_connect(&mut self, servers: &[ServerId]) {
        let majority = servers.iter().copied().take(self.needed + 1).collect();
        self.adversary.make(Move::CatchUp(majority));
        self.adversary.make(Move::Connect(majority));
    }

    /// Connects a random majority.
    pub(super) fn connect_any(&mut self) {
        self.rng.shuffle(&mut self.servers);
        self.connect(&self.servers.clone(), 25);
    }

    pub(super) fn counts_ticks(&self, follower: ServerId) -> bool {
        self.adversary.cluster.has_short_timer(follower)
    }

    pub(super) fn restart_at_commit(&mut self, leader: ServerId) {
        if self.restarts {
            self.adversary.make(Move::RestartAtCommit(leader));
        }
    }

    pub(super) fn make(&mut self, planned: Move) {
        let Some(moves_left) = self.moves_left.checked_sub(1) else { return };
        self.moves_left = moves_left;
        if self.chance(self.noise) {
            self.random_move();
        }
        self.adversary.make(planned);
    }

    pub(super) fn restart(&mut self, percent: u64, server: ServerId) {
        if self.chance(percent) && self.restarts && self.moves_left > 0 {
            self.adversary.make(Move::Restart(server));
        }
    }

    pub(super) fn duplicate(&mut self, from: ServerId, to: ServerId, skipped: usize) {
        if self.duplicates {
            self.adversary.make(Move::Duplicate(from, to, skipped));
        }
    }

    pub(super) fn elect(&mut self, candidate: ServerId, voters: &[ServerId]) {
        self.make(Move::Elect(candidate, voters.iter().copied().collect::<ServerSet>()));
    }

    pub(super) fn elect_by_all(&mut self, candidate: ServerId) {
        self.elect(candidate, &self.servers.clone());
    }

    /// Gives a leader between `min` and `max` commands. A heartbeat after some of them makes a leader that batches
    /// send them separately.
    pub(super) fn propose(&mut self, leader: ServerId, min: usize, max: usize) {
        for _ in 0..self.between(min, max) {
            self.make(Move::Propose(leader));
            if self.chance(30) && self.adversary.cluster.leads(leader) {
                self.make(Move::Timer(leader));
            }
        }
    }

    pub(super) fn replicate(&mut self, leader: ServerId, followers: &[ServerId], agreements: Agreements) {
        for follower in followers {
            self.make(Move::Replicate(leader, *follower, agreements));
        }
    }

    pub(super) fn agreements(&mut self) -> Agreements {
        if self.chance(50) { Hold } else { Deliver }
    }

    /// Lets a server try to become leader and to commit an entry, which may replace a committed one.
    pub(super) fn take_over(&mut self, server: ServerId) {
        self.elect_by_all(server);
        self.propose(server, 1, 1);
        self.replicate(server, &self.servers.clone(), Deliver);
    }

    pub(super) fn random_move(&mut self) {
        let servers = self.servers.clone();
        let any = self.pick(&servers);
        let from = self.adversary.leader().filter(|_| self.chance(60)).unwrap_or(any);
        let others: Vec<ServerId> = servers.iter().copied().filter(|server| *server != from).collect();
        let (to, skipped, agreements) = (self.pick(&others), self.between(0, 3), self.agreements());
        let chosen = match self.between(0, 15) {
            0 => Move::Timer(any),
            1 | 2 => Move::Elect(any, servers.into_iter().filter(|_| self.chance(70)).collect()),
            3..=5 => Move::Propose(from),
            6 | 7 => Move::Ask(from, to, agreements),
            8 | 9 => Move::Replicate(from, to, agreements),
            10 => Move::Oldest(from, to),
            11 => Move::Backlog(from, to),
            12 | 13 => Move::Stale(from, to, skipped),
            14 => Move::Release(from),
            _ => return self.duplicate(from, to, skipped),
        };
        let steps = self.adversary.cluster.records().len();
        self.adversary.make(chosen);
        let records = self.adversary.cluster.records().iter().skip(steps);
        if let Some(server) = records.rev().find(|record| record.saved).map(|record| record.server) {
            self.restart(8, server);
        }
    }
}
