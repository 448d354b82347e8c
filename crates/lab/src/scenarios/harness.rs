//! The test harness: the equivalent of MIT's `config.go`, on virtual time.

use super::tasks::{self, Handle, Tasks};
use crate::model::failure::Figures;
use crate::model::failure::{Failure, Verdict};
use crate::model::servers::Servers;
use crate::network::cluster::{Cluster, Scheduled, Setup};
use crate::network::event_log::EventLog;
use raftglass_raft::{EntryId, ServerId, Term};
use raftglass_sim::{Generator, Micros};
use std::cell::{Cell, Ref, RefCell, RefMut};
use std::collections::{BTreeMap, BTreeSet};
use std::future::{Future, poll_fn};
use std::rc::Rc;
use std::task::Poll;

/// Time that the tests allow for an election, in milliseconds (MIT's `RaftElectionTimeout`).
pub const ELECTION_TIMEOUT: u64 = 1000;
/// Maximum virtual duration of a test.
const MAX_TEST_DURATION: Micros = Micros::from_millis(120_000);

/// A handle to one run of a test scenario. Clones refer to the same run, for use in spawned tasks.
#[derive(Clone)]
pub struct Lab(Rc<Run>);

struct Run {
    cluster: RefCell<Cluster>,
    tasks: Tasks,
    rng: RefCell<Generator>,
    command_count: Cell<u64>,
    warning: RefCell<Option<Failure>>,
}

impl Lab {
    /// Creates a run and starts its servers, which must not have run before.
    #[must_use]
    pub fn new(setup: Setup, servers: Box<dyn Servers>) -> Lab {
        Lab(Rc::new(Run {
            rng: RefCell::new(Generator::new(setup.seed, b"lab", 0)),
            cluster: RefCell::new(Cluster::new(setup, servers)),
            tasks: Tasks::default(),
            command_count: Cell::new(0),
            warning: RefCell::default(),
        }))
    }

    pub(crate) fn cluster_mut(&self) -> RefMut<'_, Cluster> {
        self.0.cluster.borrow_mut()
    }

    fn cluster_ref(&self) -> Ref<'_, Cluster> {
        self.0.cluster.borrow()
    }

    pub(super) fn tasks(&self) -> &Tasks {
        &self.0.tasks
    }

    /// Returns the virtual time since the start of the run.
    #[must_use]
    pub fn now(&self) -> Micros {
        self.cluster_ref().now()
    }

    /// Returns the IDs of all servers.
    #[must_use]
    pub fn servers(&self) -> Vec<ServerId> {
        self.cluster_ref().members().iter().collect()
    }

    /// Returns the server `offset` positions after `server`, wrapping around.
    pub fn after(&self, server: ServerId, offset: usize) -> ServerId {
        let all = self.servers();
        all[(server.position() + offset) % all.len()]
    }

    /// Returns a random number in `0..bound`.
    pub fn random(&self, bound: u64) -> u64 {
        self.0.rng.borrow_mut().below(bound)
    }

    /// Returns a random server.
    #[must_use]
    pub fn random_server(&self) -> ServerId {
        let all = self.servers();
        all[self.random(all.len() as u64) as usize]
    }

    /// Returns a new command string that is unique in this run, such as `command 7`. Used where MIT's tests
    /// draw a random one.
    pub fn command(&self) -> String {
        self.0.command_count.set(self.0.command_count.get() + 1);
        format!("command {}", self.0.command_count.get())
    }

    /// Runs a test scenario to completion, advancing virtual time, and returns its result. Spawned tasks that
    /// are unfinished at its end are dropped.
    ///
    /// # Errors
    /// Returns the scenario's failure, or `Failure::TooLong` if it waits while no event is scheduled.
    pub fn run<T>(&self, scenario: impl Future<Output = Verdict<T>>) -> Verdict<T> {
        tasks::run(self, scenario)
    }

    /// Ends the run and returns its event log, if it was recorded.
    pub(crate) fn finish(&self) -> Option<EventLog> {
        self.cluster_mut().finish()
    }

    /// Returns the statistics of the run so far: time, requests, bytes and commits.
    #[must_use]
    pub fn figures(&self) -> Figures {
        let cluster = self.cluster_ref();
        let (network, commits) = (&cluster.network, cluster.safety.highest_index());
        let (sent, rpcs, bytes) = (network.sent, Some(network.rpcs), network.bytes);
        Figures { time: cluster.now(), sent, rpcs, bytes, commits }
    }

    /// Spawns a concurrent task, the equivalent of a goroutine in MIT's tests.
    pub fn spawn<T: 'static>(&self, task: impl Future<Output = T> + 'static) -> Handle<T> {
        self.tasks().spawn(task)
    }

    /// Sleeps for `millis` milliseconds of virtual time. Fails if the run has recorded a failure, such as a
    /// safety violation, or exceeds two minutes.
    pub async fn sleep(&self, millis: u64) -> Verdict {
        let duration = Micros::from_millis(millis);
        let end = self.now().plus(duration);
        if millis > 0 {
            self.cluster_mut().queue.schedule(duration, Scheduled::Wake(self.tasks().running()));
            poll_fn(|_| if self.now() < end { Poll::Pending } else { Poll::Ready(()) }).await;
        }
        if end > MAX_TEST_DURATION {
            return Err(Failure::TooLong);
        }
        self.verdict()
    }

    /// Records a warning that does not fail the test. Only the first is kept.
    pub(crate) fn warn(&self, warning: Failure) {
        self.0.warning.borrow_mut().get_or_insert(warning);
    }

    /// Returns the first warning, if any.
    pub(crate) fn warning(&self) -> Option<Failure> {
        self.0.warning.borrow().clone()
    }

    /// Returns the first failure recorded so far, such as a safety violation or a server's error, or `Ok` if
    /// there is none.
    pub fn verdict(&self) -> Verdict {
        self.cluster_ref().safety.verdict()
    }

    // ---- Servers and their links --------------------------------------------------------------------------

    /// Returns whether a server is connected to the network.
    #[must_use]
    pub fn is_connected(&self, server: ServerId) -> bool {
        self.cluster_ref().is_connected(server)
    }

    /// Returns whether a server is running.
    #[must_use]
    pub fn is_running(&self, server: ServerId) -> bool {
        self.cluster_ref().is_running(server)
    }

    /// Disconnects a server from all others, in both directions.
    pub fn disconnect(&self, server: ServerId) {
        self.cluster_mut().set_connected(server, false);
    }

    /// Disconnects each of `servers`.
    pub fn disconnect_all(&self, servers: &[ServerId]) {
        servers.iter().for_each(|server| self.disconnect(*server));
    }

    /// Connects a server to all other connected servers.
    pub fn connect(&self, server: ServerId) {
        self.cluster_mut().set_connected(server, true);
    }

    /// Connects each of `servers`.
    pub fn connect_all(&self, servers: &[ServerId]) {
        servers.iter().for_each(|server| self.connect(*server));
    }

    /// Disconnects and stops a server (MIT's `crash1`).
    pub fn crash(&self, server: ServerId) {
        self.disconnect(server);
        self.cluster_mut().stop(server);
    }

    /// Starts a server from its disk, crashing it first if it is running (MIT's `start1`). The server is left
    /// disconnected.
    pub fn start(&self, server: ServerId) {
        self.crash(server);
        self.cluster_mut().start(server);
    }

    /// Restarts a server from its disk and connects it.
    pub fn restart(&self, server: ServerId) {
        self.start(server);
        self.connect(server);
    }

    /// Turns random message loss and request delays on or off (MIT's `setunreliable`).
    pub fn set_unreliable(&self, unreliable: bool) {
        self.cluster_mut().network.reliable = !unreliable;
    }

    /// Turns long reordering on or off: two thirds of the replies are delayed by 200 ms to 2.2 s (MIT's
    /// `setlongreordering`).
    pub fn set_long_reordering(&self, on: bool) {
        self.cluster_mut().network.long_reordering = on;
    }

    /// Returns the number of requests delivered to all servers (the sum of MIT's `rpcCount`).
    pub fn rpcs(&self) -> u64 {
        self.cluster_ref().network.rpcs
    }

    /// Returns the total size in bytes of all requests sent and replies delivered (MIT's `bytesTotal`).
    pub fn bytes(&self) -> u64 {
        self.cluster_ref().network.bytes
    }

    // ---- Terms and leaders --------------------------------------------------------------------------------

    /// Returns the ID, term and leader flag of each running, connected server.
    fn states(&self) -> Vec<(ServerId, Term, bool)> {
        let cluster = self.cluster_ref();
        let connected = cluster.members().iter().filter(|server| cluster.is_connected(*server));
        connected
            .filter_map(|server| cluster.state(server).map(|(term, leads)| (server, term, leads)))
            .collect()
    }

    /// Returns a server's current term, or 0 if it is stopped.
    pub fn term(&self, server: ServerId) -> Term {
        self.cluster_ref().state(server).map_or(Term::ZERO, |(term, _)| term)
    }

    /// Returns whether a server is running and in the leader state.
    pub fn leads(&self, server: ServerId) -> bool {
        self.cluster_ref().state(server).is_some_and(|(_, leads)| leads)
    }

    /// Returns whether all servers are in `term`.
    pub fn all_in(&self, term: Term) -> bool {
        self.servers().iter().all(|server| self.term(*server) == term)
    }

    fn leaders(&self) -> Verdict<BTreeMap<Term, ServerId>> {
        let mut leaders = BTreeMap::new();
        for (server, term, _) in self.states().into_iter().filter(|(.., leads)| *leads) {
            if let Some(other) = leaders.insert(term, server) {
                return Err(Failure::TwoLeaders(other, server, term));
            }
        }
        Ok(leaders)
    }

    /// Waits for a leader among the connected servers, and returns the one with the highest term (MIT's
    /// `checkOneLeader`). Fails if a term has two leaders, or if there is none after ten polls about 500 ms
    /// apart.
    pub async fn check_one_leader(&self) -> Verdict<ServerId> {
        for _ in 0..10 {
            self.sleep(450 + self.random(100)).await?;
            if let Some((_, leader)) = self.leaders()?.last_key_value() {
                return Ok(*leader);
            }
        }
        Err(Failure::NoLeader)
    }

    /// Checks that no connected server is leader (MIT's `checkNoLeader`).
    pub fn check_no_leader(&self) -> Verdict {
        match self.leaders()?.values().next() {
            None => Ok(()),
            Some(leader) => Err(Failure::LeaderWithoutMajority(*leader)),
        }
    }

    /// Checks that all connected servers are in the same term, and returns it (MIT's `checkTerms`).
    pub fn check_terms(&self) -> Verdict<Term> {
        let terms: BTreeSet<Term> = self.states().into_iter().map(|(_, term, _)| term).collect();
        match (terms.first(), terms.len()) {
            (Some(term), 1) => Ok(*term),
            _ => Err(Failure::TermsDiffer(terms.into_iter().collect())),
        }
    }

    // ---- Commands -----------------------------------------------------------------------------------------

    /// Proposes a command to a server (MIT's `Start`). Returns the new entry's index and term, or `None`
    /// unless the server is a running leader.
    pub fn propose(&self, server: ServerId, command: &str) -> Option<EntryId> {
        self.cluster_mut().propose(server, command)
    }

    /// Proposes a command to a server and returns its log index. Fails if the server does not accept it.
    pub fn must_propose(&self, server: ServerId, command: &str) -> Verdict<u64> {
        let entry = self.propose(server, command);
        entry.map(|entry| entry.index.0).ok_or_else(|| Failure::Refused(server, command.to_owned()))
    }

    /// Proposes a command to every running server, calling `command` once per server to create it. Returns
    /// the servers that accepted, each with its new log entry.
    pub fn propose_everywhere(&self, command: impl Fn() -> String) -> Vec<(ServerId, EntryId)> {
        let all = self.servers();
        all.into_iter().filter_map(|server| Some((server, self.propose(server, &command())?))).collect()
    }

    /// Returns the number of servers that have applied the log index `index` since their last start (MIT's
    /// `nCommitted`).
    pub fn committed(&self, index: u64) -> usize {
        self.cluster_ref().safety.applied_count(index)
    }

    /// Returns whether any server applied `command` at the log index `index`.
    pub fn is_at(&self, index: u64, command: &str) -> bool {
        self.cluster_ref().safety.command_at(index) == Some(command.as_bytes())
    }

    /// Waits until at least `servers` servers have applied the log index `index`, and returns `true` (MIT's
    /// `wait`).
    ///
    /// Returns `false` as soon as any server is past `term`, if given. Fails after 30 polls, about 30 virtual
    /// seconds.
    pub async fn wait(&self, index: u64, servers: usize, term: Option<Term>) -> Verdict<bool> {
        let mut pause = 10;
        for _ in 0..30 {
            if self.committed(index) >= servers {
                break;
            }
            self.sleep(pause).await?;
            if pause < 1000 {
                pause *= 2;
            }
            if term.is_some_and(|term| self.servers().iter().any(|server| self.term(*server) > term)) {
                return Ok(false);
            }
        }
        match self.committed(index) {
            committed if committed >= servers => Ok(true),
            committed => Err(Failure::TooFewApplied { index, servers: committed, wanted: servers }),
        }
    }

    /// Proposes a command, waits until at least `servers` servers have applied it, and returns its index
    /// (MIT's `one`).
    ///
    /// With `retry`, the command is proposed again after two seconds without agreement, for up to ten seconds
    /// in total.
    pub async fn one(&self, command: &str, servers: usize, retry: bool) -> Verdict<u64> {
        let end = self.now().plus(Micros::from_millis(10_000));
        let mut cursor = 0;
        while self.now() < end {
            match self.propose_round_robin(command, &mut cursor) {
                None => self.sleep(50).await?,
                Some(index) if self.await_agreement(index, command, servers).await? => return Ok(index),
                Some(_) if retry => {}
                Some(_) => break,
            }
        }
        Err(Failure::NoAgreement(command.to_owned()))
    }

    /// Proposes a command to each connected server in turn, starting after the server index `cursor`, until
    /// one accepts it. Returns the log index, or `None` if none does.
    fn propose_round_robin(&self, command: &str, cursor: &mut usize) -> Option<u64> {
        let all = self.servers();
        all.iter()
            .find_map(|_| {
                *cursor = (*cursor + 1) % all.len();
                let server = all[*cursor];
                if self.is_connected(server) { self.propose(server, command) } else { None }
            })
            .map(|entry| entry.index.0)
    }

    async fn await_agreement(&self, index: u64, command: &str, servers: usize) -> Verdict<bool> {
        let end = self.now().plus(Micros::from_millis(2_000));
        while self.now() < end {
            if self.committed(index) >= servers.max(1) && self.is_at(index, command) {
                return Ok(true);
            }
            self.sleep(20).await?;
        }
        Ok(false)
    }
}
