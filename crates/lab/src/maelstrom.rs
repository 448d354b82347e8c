//! Programs for [Maelstrom](https://github.com/jepsen-io/maelstrom) with the workload `lin-kv`: nodes that speak its protocol, and
//! clients whose history has to be linearizable.
//!
//! Such programs read the clock themselves. So nobody here knows what time it is: whoever runs them says so with each line.

mod calls;
mod clients;
mod faults;

use super::clock::Clock;
use super::linearizability::{Evidence, Operation, check};
use calls::Calls;
use clients::Clients;
use faults::Links;
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::{Generator, Micros};
use raftglass_trace::{Json, quoted};

/// How long the faults last, and the time without any before and after them.
const FAULTS: (Micros, Micros) = (Micros::from_millis(6_000), Micros::from_millis(22_000));
/// So long the first one waits for a moment that is worse than others.
const CHOICE: Micros = Micros::from_millis(1_000);
/// When it is over.
pub const END: Micros = Micros::from_millis(32_000);
/// So long a node may take to say that it is there.
const GREETING: Micros = Micros::from_millis(15_000);

/// A run of a few nodes, with faults between them, and clients.
pub struct Maelstrom {
    nodes: ServerSet,
    chance: Generator,
    clock: Clock<Planned>,
    links: Links,
    /// When the links change next.
    change: Option<Micros>,
    clients: Clients,
    calls: Calls,
    /// The nodes that have said that they are there.
    ready: ServerSet,
    /// When the last of them has.
    begin: Option<Micros>,
    failure: Option<NodeFailure>,
}

/// What is going to happen.
enum Planned {
    /// A line comes to a node.
    Line(ServerId, String, Option<u64>),
    /// A client asks for something, or gives up what it has asked for last.
    Client(usize),
    /// The links between the nodes change.
    Links,
}

/// What is wrong with a node, but for its answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NodeFailure {
    /// It does not answer `init`.
    NotThere(ServerId),
    /// It has printed a line that is no message.
    NoMessage(ServerId, String),
    /// It has ended.
    Ended(ServerId),
}

impl NodeFailure {
    /// Which node it is.
    #[must_use]
    pub fn node(&self) -> ServerId {
        match self {
            NodeFailure::NotThere(node) | NodeFailure::NoMessage(node, _) | NodeFailure::Ended(node) => *node,
        }
    }
}

/// What has come of a run.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// What is wrong with a node.
    pub failure: Option<NodeFailure>,
    /// Why the clients' history is not linearizable, if so.
    pub evidence: Option<Box<Evidence>>,
    /// How many commands were answered, and how many after the last fault.
    pub answered: (usize, usize),
    /// The messages between the nodes, in the form of `docs/trace.md`.
    pub trace: String,
}

impl Maelstrom {
    /// A run with so many nodes. The seed decides on the faults and the commands.
    #[must_use]
    pub fn new(seed: u64, nodes: u8) -> Maelstrom {
        let mut run = Maelstrom {
            nodes: ServerSet::up_to(nodes),
            chance: Generator::new(seed, b"maelstrom", 0),
            clock: Clock::new(),
            links: Links::new(nodes),
            change: None,
            clients: Clients::new(seed, nodes),
            calls: Calls::new(nodes),
            ready: ServerSet::EMPTY,
            begin: None,
            failure: None,
        };
        let names = run.nodes.iter().map(|id| quoted(&name(id))).collect::<Vec<_>>().join(",");
        for id in run.nodes.iter() {
            let body = format!(
                "{{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"{}\",\"node_ids\":[{names}]}}",
                name(id)
            );
            run.clock.plan(Micros::ZERO, Planned::Line(id, message("c0", id, &body), None));
        }
        run
    }

    /// When something is to be done next. Nothing is once the run is over.
    #[must_use]
    pub fn next(&self) -> Option<Micros> {
        self.clock.first()
    }

    /// The lines that nodes are given until now.
    pub fn due(&mut self, now: Micros) -> Vec<(ServerId, String)> {
        let mut lines = Vec::new();
        if self.begin.is_none() && now > GREETING {
            let missing = self.nodes.iter().find(|node| !self.ready.contains(*node));
            missing.into_iter().for_each(|node| self.fail(NodeFailure::NotThere(node)));
        }
        while self.clock.first().is_some_and(|first| first <= now) {
            match self.clock.next() {
                Some(Planned::Line(to, line, call)) => {
                    if let Some(call) = call {
                        self.calls.came(call, now);
                    }
                    lines.push((to, line));
                }
                Some(Planned::Client(client)) => {
                    let (asked, again) = self.clients.turn(client, now);
                    self.clock.plan_at(now.plus(again), Planned::Client(client));
                    lines.extend(asked);
                }
                // They may have changed early.
                Some(Planned::Links) if self.change.is_some_and(|change| change > now) => {}
                Some(Planned::Links) => self.change_links(now, false),
                None => break,
            }
        }
        lines
    }

    /// The next fault, or the end of the last one. It may be that the node that leads has to be left by itself.
    fn change_links(&mut self, now: Micros, by_itself: bool) {
        let Some(begin) = self.begin else { return };
        let (first, end) = (begin.plus(FAULTS.0), begin.plus(FAULTS.1));
        if by_itself && !(first..end).contains(&now) {
            return;
        }
        self.change = if now < end {
            Some(now.plus(self.links.disturb(by_itself, &mut self.chance)).min(end))
        } else {
            self.links.heal();
            None
        };
        self.change.into_iter().for_each(|change| self.clock.plan_at(change, Planned::Links));
    }

    /// A node has printed a line: one message, several or none.
    pub fn hear(&mut self, now: Micros, node: ServerId, line: &str) {
        let mut rest = line.trim();
        while !rest.is_empty() {
            let Some((message, length)) = Json::read(rest) else {
                return self.fail(NodeFailure::NoMessage(node, line.to_owned()));
            };
            let (to, body) = (message.get("dest").and_then(Json::as_str), message.field("body"));
            let (Some(to), Some(body)) = (to, body) else {
                return self.fail(NodeFailure::NoMessage(node, line.to_owned()));
            };
            let text = rest.get(..length).unwrap_or_default();
            match self.nodes.iter().find(|id| name(*id) == to) {
                Some(to) => self.send(now, node, to, text, &body.value),
                None if to == "c0" => self.greeted(now, node),
                None => {
                    // What is said to be written before others can know of it is lost if the node that leads is cut off now.
                    let written = self.clients.hear(node, to, &body.value, now);
                    if written.is_some_and(|asked| self.links.are_silent_since(asked)) {
                        self.change_links(now, true);
                    }
                }
            }
            rest = rest.get(length..).unwrap_or_default().trim_start();
        }
    }

    /// A node has ended, which none should.
    pub fn ended(&mut self, node: ServerId) {
        self.fail(NodeFailure::Ended(node));
    }

    fn fail(&mut self, failure: NodeFailure) {
        self.failure.get_or_insert(failure);
    }

    /// Whether nothing is to be found out any more.
    #[must_use]
    pub fn is_over(&self, now: Micros) -> bool {
        self.failure.is_some() || self.begin.is_some_and(|begin| now.since(begin) > END)
    }

    /// Nobody talks to a node that is not there yet: the clients and the faults begin with the last one.
    fn greeted(&mut self, now: Micros, node: ServerId) {
        if self.ready.insert(node) && self.ready == self.nodes {
            self.begin = Some(now);
            (0..clients::CLIENTS).for_each(|client| self.clock.plan_at(now, Planned::Client(client)));
            let first = now.plus(FAULTS.0).plus(CHOICE);
            self.change = Some(first);
            self.clock.plan_at(first, Planned::Links);
        }
    }

    fn send(&mut self, now: Micros, from: ServerId, to: ServerId, text: &str, body: &Json<'_>) {
        let way = self.links.way(from, to, &mut self.chance).filter(|_| self.begin.is_some());
        let call = self.calls.sent(now, (from, to), body, way);
        if call.is_some() {
            self.links.asks(from, now);
        }
        if let Some(way) = way {
            self.clock.plan_at(now.plus(way), Planned::Line(to, text.to_owned(), call));
        }
    }

    /// What has come of it.
    #[must_use]
    pub fn finish(self, now: Micros) -> Outcome {
        let history: Vec<Operation> = self.clients.history();
        let answered = |since: Micros| {
            let is_late =
                |operation: &&Operation| operation.answered.as_ref().is_some_and(|(at, _)| *at >= since.0);
            history.iter().filter(is_late).count()
        };
        let last_fault = self.begin.unwrap_or(now).plus(FAULTS.1);
        Outcome {
            evidence: check(&history).err().filter(|evidence| !evidence.undecided),
            answered: (answered(Micros::ZERO), answered(last_fault)),
            failure: self.failure,
            trace: self.calls.trace(),
        }
    }
}

/// What a node is called.
#[must_use]
pub fn name(node: ServerId) -> String {
    format!("n{}", node.number())
}

/// A message from a client.
fn message(from: &str, to: ServerId, body: &str) -> String {
    format!("{{\"id\":0,\"src\":\"{from}\",\"dest\":\"{}\",\"body\":{body}}}", name(to))
}
