//! The model: the state of servers, disks, network and budgets, and its transitions.

use crate::raft::harness::Server;
use crate::raft::safety::SafetyProperty;
use crate::raft::scripted_cluster::Run;
use raftglass_node::wire;
use raftglass_raft::*;
use stateright::{Model, Property};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The remaining number of events of each kind, per server, starting with S1.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Budgets {
    /// Election timeouts.
    pub elections: Vec<u8>,
    /// Heartbeat timeouts.
    pub heartbeats: Vec<u8>,
    /// Commands proposed.
    pub proposals: Vec<u8>,
    /// Crashes, each of which loses memory and pending writes and restarts the server from its disk.
    pub crashes: Vec<u8>,
    /// Whether writes may complete at any later moment instead of immediately.
    pub late_disks: bool,
}

impl Budgets {
    fn take(budget: &mut [u8], position: usize) -> Option<()> {
        let left = budget.get_mut(position)?;
        *left = left.checked_sub(1)?;
        Some(())
    }
}

/// A server with its disk, pending writes and gated messages.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Node {
    raft: Raft,
    disk: Durable,
    writes: Vec<Write>,
    waiting: Vec<Gated>,
}

/// An encoded message, which is ordered and cheap to clone.
type Bytes = Arc<[u8]>;

/// The complete state of the model. Messages are never removed from the network, so each may arrive any
/// number of times, which models loss, duplication and reordering.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct State {
    nodes: Vec<Arc<Node>>,
    network: Arc<BTreeSet<Bytes>>,
    left: Budgets,
    /// The committed entries, each with the term in which it was committed.
    committed: Vec<(Entry, Term)>,
    leaders: Vec<(Term, ServerId)>,
    restarts: u8,
    pub violated: Option<SafetyProperty>,
}

/// A transition of the model.
#[derive(Clone, PartialEq, Debug)]
pub enum Step {
    Deliver(Bytes),
    TimeOut(ServerId, Timer),
    Propose(ServerId),
    FinishWrite(ServerId),
    CrashAndRestart(ServerId),
}

/// The model to check: an initial state and the servers' configuration.
pub struct Cluster {
    pub start: State,
    pub options: Options,
    pub rules: Rules,
}

impl Cluster {
    /// Creates a model that starts from the current state of `run`, including its messages in flight.
    pub fn after(run: Run, options: Options, rules: Rules, budgets: Budgets) -> Cluster {
        let (servers, in_flight) = run.into_parts();
        let nodes = servers.into_iter().map(|Server { raft, disk, output }| {
            Arc::new(Node { raft, disk, writes: output.writes, waiting: output.messages })
        });
        let mut start = State {
            nodes: nodes.collect(),
            network: Arc::new(in_flight.iter().map(bytes).collect()),
            left: budgets,
            committed: Vec::new(),
            leaders: Vec::new(),
            restarts: 0,
            violated: None,
        };
        for position in 0..start.nodes.len() {
            start.observe(position);
        }
        assert_eq!(start.violated, None, "the initial state must be safe");
        Cluster { start, options, rules }
    }

    fn apply(&self, state: &State, step: &Step) -> Option<State> {
        let mut next = state.clone();
        let (position, mut node) = match step {
            Step::Deliver(bytes) => {
                // Decoding cannot fail here; see crates/node/tests/wire.rs.
                let message = wire::decode(bytes).ok()?;
                let position = message.to.position();
                (position, state.handle(position, |raft, output| raft.receive(message, output))?)
            }
            Step::TimeOut(server, timer) => {
                let position = server.position();
                let budget = match timer {
                    Timer::Election => &mut next.left.elections,
                    Timer::Heartbeat => &mut next.left.heartbeats,
                };
                Budgets::take(budget, position)?;
                (position, state.handle(position, |raft, output| raft.timeout(*timer, output))?)
            }
            Step::Propose(server) => {
                let position = server.position();
                Budgets::take(&mut next.left.proposals, position)?;
                let command = [b'a' + next.left.proposals[position]];
                let propose = |raft: &mut Raft, output: &mut Output| {
                    // A server that is not the leader refuses and stays unchanged.
                    let _ = raft.propose(command.as_slice(), output);
                };
                (position, state.handle(position, propose)?)
            }
            Step::FinishWrite(server) => {
                let position = server.position();
                let mut node = Node::clone(&state.nodes[position]);
                node.finish_write()?;
                (position, node)
            }
            Step::CrashAndRestart(server) => {
                let position = server.position();
                Budgets::take(&mut next.left.crashes, position)?;
                next.restarts += 1;
                (position, state.nodes[position].restarted(self.options, self.rules, state.nodes.len()))
            }
        };
        if !next.left.late_disks {
            while node.finish_write().is_some() {}
        }
        let sent = node.release();
        if sent.iter().any(|message| !next.network.contains(message)) {
            Arc::make_mut(&mut next.network).extend(sent);
        }
        next.nodes[position] = Arc::new(node);
        next.observe(position);
        // Many deliveries are repeats that change nothing. Comparing is cheaper than hashing the state.
        if next == *state {
            return None;
        }
        Some(next)
    }
}

impl Node {
    /// Queues the writes and messages of `output`.
    fn enqueue(&mut self, output: Output) {
        self.writes.extend(output.writes);
        for gated in output.messages {
            if !self.waiting.contains(&gated) {
                self.waiting.push(gated);
            }
        }
    }

    fn finish_write(&mut self) -> Option<()> {
        if self.writes.is_empty() {
            return None;
        }
        let write = self.writes.remove(0);
        self.disk.complete(&write);
        let mut output = Output::default();
        self.raft.written(&self.disk, &mut output);
        self.enqueue(output);
        Some(())
    }

    /// Takes the messages that may be sent now. Those that wait for a write remain.
    fn release(&mut self) -> Vec<Bytes> {
        let mut sent = Vec::new();
        for gated in std::mem::take(&mut self.waiting) {
            match gated.release(&self.disk) {
                Ok(message) => sent.push(bytes(&message)),
                Err((Passage::Never, _)) => {}
                Err((_, gated)) => self.waiting.push(gated),
            }
        }
        sent
    }

    fn restarted(&self, options: Options, rules: Rules, size: usize) -> Node {
        let mut output = Output::default();
        let members = ServerSet::up_to(size as u8);
        let raft = Raft::start(self.raft.id(), members, options, rules, &self.disk, &mut output);
        let mut node = Node { raft, disk: self.disk.clone(), writes: Vec::new(), waiting: Vec::new() };
        node.enqueue(output);
        node
    }
}

impl State {
    /// Returns the node after `call`, or `None` if the call changed nothing.
    fn handle(&self, position: usize, call: impl FnOnce(&mut Raft, &mut Output)) -> Option<Node> {
        let before = &*self.nodes[position];
        let mut raft = before.raft.clone();
        let mut output = Output::default();
        call(&mut raft, &mut output);
        if raft == before.raft && output.writes.is_empty() && output.messages.is_empty() {
            return None;
        }
        let mut node = Node { raft, ..before.clone() };
        node.enqueue(output);
        Some(node)
    }

    fn has_commit_crash_and_second_leader(&self) -> bool {
        !self.committed.is_empty() && self.restarts > 0 && self.leaders.len() > 1
    }

    /// Checks the properties of Figure 3 for the server that has just made a step.
    fn observe(&mut self, position: usize) {
        let node = self.nodes[position].clone();
        self.violated = self.check_leader(&node);
        if self.violated.is_none() && self.violates_log_matching(&node) {
            self.violated = Some(SafetyProperty::LogMatching);
        }
        self.violated = self.violated.or_else(|| self.check_commits(&node));
    }

    fn check_leader(&mut self, node: &Node) -> Option<SafetyProperty> {
        let raft = &node.raft;
        let term = node.raft.term();
        if !matches!(raft.role(), Role::Leader(_)) {
            return None;
        }
        match self.leaders.iter().find(|(led, _)| *led == term) {
            Some((_, leader)) if *leader != raft.id() => return Some(SafetyProperty::ElectionSafety),
            Some(_) => {}
            None => {
                self.leaders.push((term, raft.id()));
                self.leaders.sort_unstable();
            }
        }
        let lacks = |(index, (entry, then)): (u64, &(Entry, Term))| {
            *then < term && raft.log().get(Index(index)) != Some(entry)
        };
        (1..).zip(&self.committed).any(lacks).then_some(SafetyProperty::LeaderCompleteness)
    }

    fn check_commits(&mut self, node: &Node) -> Option<SafetyProperty> {
        let raft = &node.raft;
        for index in 1..=raft.commit_index().0 {
            let Some(entry) = raft.log().get(Index(index)) else {
                return Some(SafetyProperty::StateMachineSafety);
            };
            match self.committed.get(index as usize - 1) {
                Some((committed, _)) if committed != entry => {
                    return Some(SafetyProperty::StateMachineSafety);
                }
                Some(_) => {}
                None => self.committed.push((entry.clone(), raft.term())),
            }
        }
        None
    }

    /// Returns whether Log Matching is violated: two logs share an index and term, but differ at or before
    /// it.
    fn violates_log_matching(&self, node: &Node) -> bool {
        let log = node.raft.log();
        self.nodes.iter().any(|other| {
            let other = other.raft.log();
            let last = log.last_index().0.min(other.last_index().0);
            let equal = |index: u64| log.get(Index(index)) == other.get(Index(index));
            let same_term = |index: &u64| log.term_at(Index(*index)) == other.term_at(Index(*index));
            (1..=last).rev().find(same_term).is_some_and(|agreed| !(1..=agreed).all(equal))
        })
    }
}

fn bytes(message: &Message) -> Bytes {
    wire::encode(message).into()
}

/// Name of the property that all safety properties of Figure 3 hold in every state.
pub const SAFETY: &str = "Figure 3";
/// Name of the property that some run has a commit, a crash, and leaders in two terms.
pub const COVERAGE: &str = "a commit, a crash and a second leader";
const UNREACHABLE: &str = "beyond every state";

impl Model for Cluster {
    type State = State;
    type Action = Step;

    fn init_states(&self) -> Vec<State> {
        vec![self.start.clone()]
    }

    fn actions(&self, state: &State, steps: &mut Vec<Step>) {
        if state.violated.is_some() {
            return;
        }
        steps.extend(state.network.iter().cloned().map(Step::Deliver));
        for node in &state.nodes {
            let id = node.raft.id();
            let position = node.raft.id().position();
            let left = |budget: &[u8]| budget.get(position).is_some_and(|left| *left > 0);
            let leads = matches!(node.raft.role(), Role::Leader(_));
            if left(&state.left.elections) && !leads {
                steps.push(Step::TimeOut(id, Timer::Election));
            }
            if left(&state.left.heartbeats) && leads {
                steps.push(Step::TimeOut(id, Timer::Heartbeat));
            }
            if left(&state.left.proposals) && leads {
                steps.push(Step::Propose(id));
            }
            if left(&state.left.crashes) {
                steps.push(Step::CrashAndRestart(id));
            }
            if !node.writes.is_empty() {
                steps.push(Step::FinishWrite(id));
            }
        }
    }

    fn next_state(&self, state: &State, step: Step) -> Option<State> {
        self.apply(state, &step)
    }

    fn properties(&self) -> Vec<Property<Cluster>> {
        vec![
            Property::always(SAFETY, |_, state: &State| state.violated.is_none()),
            Property::sometimes(COVERAGE, |_, state: &State| state.has_commit_crash_and_second_leader()),
            // Never true, which makes the checker explore all states.
            Property::sometimes(UNREACHABLE, |_, _| false),
        ]
    }
}
