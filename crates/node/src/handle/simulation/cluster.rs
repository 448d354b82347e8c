//! Real handles, drivers and nodes on virtual time. Only the threads, the network and the disks are simulated.

use super::host::{Links, RUN_TIME, Recorder, VirtualHost, command, now, set_now};
use super::other_clients::OtherClients;
use crate::handle::driver::Driver;
use crate::handle::server::{Event, Server};
use crate::handle::shared::Shared;
use crate::handle::{Config, Error, Handle, Pending, Running, Status};
use crate::node::{Packet, merge_writes};
use crate::runtime::{MAX_EVENTS_PER_TURN, lock};
use raftglass_raft::{Durable, Index, Write};
use raftglass_test_support::history::{Operation, Outcome, assert_linearizable};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::{Rng as _, SeedableRng as _};
use std::collections::{BTreeMap, VecDeque};
use std::mem;
use std::pin::Pin;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Wake, Waker};
use std::time::Duration;

/// A running server.
struct Process {
    server: Server<VirtualHost, Recorder>,
    driver: Driver<Recorder>,
    handle: Handle<Recorder>,
    events: VecDeque<Event>,
    /// Set by the handle.
    is_woken: Arc<AtomicBool>,
    /// The end of the last turn, which takes time if it runs commands.
    busy_until: Duration,
    next_turn: Duration,
    /// The write in progress, with the time at which it is durable.
    flush: Option<(Duration, Write)>,
}

impl Process {
    /// Returns the time of the next turn.
    fn due(&self) -> Duration {
        if self.events.is_empty() && !self.is_woken.load(Relaxed) { self.next_turn } else { self.busy_until }
    }
}

/// Notes the number of an operation and the time when it completes.
struct Completion(usize, Arc<Mutex<Vec<(usize, Duration)>>>);

impl Wake for Completion {
    fn wake(self: Arc<Self>) {
        lock(&self.1).push((self.0, now()));
    }
}

/// A cluster with its clients. Servers are named by their position, from 0.
pub(super) struct Cluster {
    /// The configuration of servers that start from now on, apart from their ID.
    pub(super) config: Config,
    pub(super) links: Links,
    pub(super) flush_time: Duration,
    /// Time that a flush needs in addition for each entry.
    pub(super) flush_time_per_entry: Duration,
    /// Time that a flush needs in addition for each byte of a command.
    pub(super) flush_time_per_byte: Duration,
    /// Time that the state machine takes for a command.
    pub(super) run_time: Duration,
    pub(super) command_bytes: usize,
    pub(super) other_clients: Option<OtherClients>,
    pub(super) now: Duration,
    pub(super) history: Vec<Operation>,
    /// The error of each operation that has failed.
    pub(super) errors: Vec<Error>,
    /// The longest time for which no server's commit index has grown beyond all earlier ones.
    pub(super) longest_stall: Duration,
    random: Pcg32,
    disks: Vec<Durable>,
    processes: Vec<Option<Process>>,
    /// The operations without a result, by their position in `history`, each with its server.
    pending: BTreeMap<usize, (usize, Pending<usize>)>,
    completed: Arc<Mutex<Vec<(usize, Duration)>>>,
    commit_index: Index,
    last_commit: Duration,
}

impl Cluster {
    /// Creates a cluster whose servers have not started yet.
    pub(super) fn new(seed: u64, size: u8) -> Cluster {
        Cluster {
            config: Config::new(1, 1..=size),
            links: Links::new(seed),
            flush_time: Duration::from_millis(1),
            flush_time_per_entry: Duration::ZERO,
            flush_time_per_byte: Duration::ZERO,
            run_time: Duration::ZERO,
            command_bytes: 100,
            other_clients: None,
            now: Duration::ZERO,
            history: Vec::new(),
            errors: Vec::new(),
            longest_stall: Duration::ZERO,
            random: Pcg32::new(seed, 1),
            disks: vec![Durable::default(); size.into()],
            processes: (0..size).map(|_| None).collect(),
            pending: BTreeMap::new(),
            completed: Arc::default(),
            commit_index: Index::ZERO,
            last_commit: Duration::ZERO,
        }
    }

    pub(super) fn random_below(&mut self, bound: usize) -> usize {
        self.random.next_u32() as usize % bound
    }

    pub(super) fn start(&mut self, at: usize) {
        set_now(self.now);
        self.config.id = at as u8 + 1;
        let (id, members) = self.config.validate().unwrap();
        let durable = self.disks[at].clone();
        let is_woken = Arc::new(AtomicBool::new(true));
        let flag = is_woken.clone();
        let wake = move || flag.store(true, Relaxed);
        let shared = Arc::new(Shared::new(Status::recovered(id, &durable), self.config.clone(), now, wake));
        let host = VirtualHost::new(&self.config, Pcg32::seed_from_u64(self.random.next_u64()));
        let machine = Recorder::default();
        self.processes[at] = Some(Process {
            server: Server::start(&self.config, id, members, durable, host, machine),
            driver: Driver::new(shared.clone()),
            handle: Handle(Arc::new(Running { shared })),
            events: VecDeque::new(),
            is_woken,
            busy_until: self.now,
            next_turn: self.now,
            flush: None,
        });
    }

    /// Starts every server that is not running, and returns the leader once there is one.
    pub(super) fn start_all(&mut self) -> usize {
        for at in 0..self.processes.len() {
            if !self.is_running(at) {
                self.start(at);
            }
        }
        self.await_leader()
    }

    /// Ends a server. Its unfinished writes are lost.
    pub(super) fn crash(&mut self, at: usize) {
        if let Some(process) = self.processes[at].take() {
            set_now(process.busy_until.max(self.now));
            process.driver.finish(&Ok(()));
        }
    }

    pub(super) fn is_running(&self, at: usize) -> bool {
        self.processes[at].is_some()
    }

    pub(super) fn handle(&self, at: usize) -> &Handle<Recorder> {
        &self.processes[at].as_ref().expect("the server runs").handle
    }

    /// Returns the leader with the highest term.
    pub(super) fn leader(&self) -> Option<usize> {
        let statuses = self.processes.iter().flatten().map(|process| process.handle.status());
        let leader = statuses.filter(Status::is_leader).max_by_key(|status| status.term)?;
        Some(leader.id.position())
    }

    pub(super) fn await_leader(&mut self) -> usize {
        self.run_until(|cluster| cluster.leader().is_some());
        self.leader().unwrap()
    }

    pub(super) fn propose(&mut self, at: usize, count: usize) {
        self.propose_commands(at, count, None);
    }

    /// Proposes commands for which the state machine needs no time.
    pub(super) fn propose_cheap(&mut self, at: usize, count: usize) {
        self.propose_timed(at, count, Duration::ZERO);
    }

    /// Proposes commands for each of which the state machine needs `run_time`.
    pub(super) fn propose_timed(&mut self, at: usize, count: usize, run_time: Duration) {
        self.propose_commands(at, count, Some(run_time));
    }

    fn propose_commands(&mut self, at: usize, count: usize, run_time: Option<Duration>) {
        set_now(self.now);
        for _ in 0..count {
            let value = self.history.len() as u64;
            let command = command(value, self.command_bytes, run_time);
            self.track(at, Some(value), self.handle(at).propose(&command));
        }
    }

    pub(super) fn read(&mut self, at: usize) {
        set_now(self.now);
        self.track(at, None, self.handle(at).read(|machine| machine.values.len()));
    }

    fn track(&mut self, at: usize, command: Option<u64>, pending: Pending<usize>) {
        let invoked = self.now.as_micros() as u64;
        self.history.push(Operation { command, invoked, returned: u64::MAX, outcome: Outcome::Unknown });
        self.poll(self.history.len() - 1, at, pending, self.now);
    }

    fn poll(&mut self, number: usize, at: usize, mut pending: Pending<usize>, time: Duration) {
        let waker = Waker::from(Arc::new(Completion(number, self.completed.clone())));
        let Poll::Ready(result) = Pin::new(&mut pending).poll(&mut Context::from_waker(&waker)) else {
            self.pending.insert(number, (at, pending));
            return;
        };
        self.history[number].returned = time.as_micros() as u64;
        self.history[number].outcome = match result {
            Ok(length) => Outcome::Answered(length),
            Err(Error::OutcomeUnknown(_)) => Outcome::Unknown,
            Err(_) => Outcome::Refused,
        };
        self.errors.extend(result.err());
    }

    /// Returns the size of the commands that a server holds outside its log.
    pub(super) fn queued_bytes(&self, at: usize) -> usize {
        let logged = self.handle(at).shared().lock().requests.logged_count();
        let open = self
            .pending
            .iter()
            .filter(|(number, (server, _))| *server == at && self.history[**number].command.is_some());
        (open.count() - logged) * self.command_bytes
    }

    /// Returns the number of commands that were answered at `start` or later.
    pub(super) fn answers_since(&self, start: Duration) -> usize {
        let commands = self.history.iter().filter(|operation| operation.command.is_some());
        let answered = commands.filter(|command| matches!(command.outcome, Outcome::Answered(_)));
        answered.filter(|command| command.returned >= start.as_micros() as u64).count()
    }

    /// Restarts the measurements of traffic and stalls.
    pub(super) fn begin_measurement(&mut self) {
        self.links.bytes_sent = 0;
        self.longest_stall = Duration::ZERO;
        self.last_commit = self.now;
    }

    /// Runs until `condition` holds, and returns the time that this took.
    #[track_caller]
    pub(super) fn run_until(&mut self, condition: impl Fn(&Cluster) -> bool) -> Duration {
        let start = self.now;
        while !condition(self) {
            assert!(self.now - start < Duration::from_secs(600), "the condition never holds");
            self.run(Duration::from_millis(1));
        }
        self.now - start
    }

    /// Runs until every request has a result.
    #[track_caller]
    pub(super) fn settle(&mut self) -> Duration {
        self.run_until(|cluster| cluster.pending.is_empty())
    }

    pub(super) fn run(&mut self, duration: Duration) {
        let end = self.now + duration;
        RUN_TIME.set(self.run_time);
        while self.now < end {
            while let Some(packet) = self.links.pop_arrived(self.now) {
                self.deliver(packet);
            }
            for at in 0..self.processes.len() {
                self.step(at);
            }
            let completed = mem::take(&mut *lock(&self.completed));
            for (number, time) in completed {
                let (at, pending) = self.pending.remove(&number).unwrap();
                self.poll(number, at, pending, time);
            }
            self.now = self.next_event().clamp(self.now, end);
            self.longest_stall = self.longest_stall.max(self.now - self.last_commit);
        }
    }

    fn next_event(&self) -> Duration {
        let turns = self.processes.iter().flatten().map(Process::due);
        let flushes = self.processes.iter().flatten().flat_map(|process| &process.flush).map(|(end, _)| *end);
        turns.chain(flushes).chain(self.links.next_arrival()).min().unwrap_or(Duration::MAX)
    }

    fn deliver(&mut self, packet: Packet) {
        if let Some(process) = &mut self.processes[packet.to().position()] {
            process.events.push_back(Event::Packet(packet));
        }
    }

    /// Does what the threads of a server's disk and event loop would do at this moment.
    fn step(&mut self, at: usize) {
        let Some(process) = &mut self.processes[at] else { return };
        if let Some((_, write)) = process.flush.take_if(|(end, _)| *end <= self.now) {
            self.disks[at].complete(&write);
            process.events.push_back(Event::Written(Ok(self.disks[at].clone())));
        }
        let mut has_stopped = false;
        if process.due() <= self.now {
            set_now(self.now);
            process.is_woken.store(false, Relaxed);
            let count = process.events.len().min(MAX_EVENTS_PER_TURN);
            process.server.receive(process.events.drain(..count)).unwrap();
            has_stopped = process.server.turn(&mut process.driver).unwrap().is_break();
            if let Some(clients) = &mut self.other_clients {
                clients.propose(&mut process.server);
            }
            process.busy_until = now();
            process.next_turn = now() + process.server.sleep_duration(&process.driver);
        }
        let host = process.server.node.host();
        for (time, packet) in host.sent.drain(..) {
            self.links.send(time, packet);
        }
        if process.flush.is_none() {
            merge_writes(&mut host.writes);
            process.flush = host.writes.pop().map(|write| {
                let mut end = self.now + self.flush_time;
                for (_, entry) in write.log.iter_from(write.changed_from) {
                    end +=
                        self.flush_time_per_entry + self.flush_time_per_byte * entry.command_bytes() as u32;
                }
                (end, write)
            });
        }
        let commit_index = process.server.node.raft().commit_index();
        if commit_index > self.commit_index {
            self.commit_index = commit_index;
            self.last_commit = self.now;
        }
        if has_stopped {
            self.crash(at);
        }
    }

    /// Repairs all faults, and asserts that the servers agree on a list that explains the history, including each
    /// "not executed". No request may still be counted afterwards.
    pub(super) fn assert_linearizable(&mut self) {
        self.links.heal();
        self.start_all();
        self.settle();
        // A last command settles the unknown outcomes.
        let start = self.now;
        while self.answers_since(start + Duration::from_secs(1)) == 0 {
            let leader = self.await_leader();
            self.run(Duration::from_secs(1));
            self.propose(leader, 1);
            self.settle();
        }
        self.run(Duration::from_secs(1));
        self.run_until(|cluster| (0..cluster.disks.len()).all(|at| cluster.handle(at).status().backlog == 0));
        let servers = self.processes.iter().flatten().map(|process| process.server.node.service());
        let lists: Vec<&[u64]> = servers.map(|guard| &guard.service.machine().values[..]).collect();
        assert!(lists.iter().all(|list| *list == lists[0]), "the replicas differ");
        assert_linearizable(&self.history, lists[0]);
        for process in self.processes.iter().flatten() {
            let requests = &process.handle.shared().lock().requests;
            assert_eq!([requests.commands.bytes(), requests.read_bytes(), requests.logged_count()], [0; 3]);
            assert!(!requests.has_begun_any());
        }
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        // A handle's drop waits for its server.
        (0..self.processes.len()).for_each(|at| self.crash(at));
    }
}
