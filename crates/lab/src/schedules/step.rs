//! The steps of a schedule, and the record of their effects.

use crate::model::servers::Applied;
use crate::network::trace::TRACE_EPOCH;
use raftglass_raft::{ServerId, ServerSet, Term};
use raftglass_sim::Micros;
use std::collections::BTreeMap;

/// A list of steps for a new cluster. `Display` and `FromStr` give the format of its file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Schedule {
    /// The seed of the random numbers that the servers are given.
    pub seed: u64,
    /// Number of servers.
    pub servers: u8,
    /// The steps, in order.
    pub steps: Vec<Step>,
}

/// One step of a schedule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Step {
    /// The number by which later steps refer to the messages of this one.
    pub number: u32,
    /// The action to execute.
    pub action: Action,
}

/// The action of a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    /// Waits for the server's timer and fires it, repeatedly until the server does something.
    Timer(ServerId),
    /// Gives a new command to the server, if it is leader.
    Command(ServerId),
    /// Crashes the server, and starts it from its disk at once.
    Restart(ServerId),
    /// Delivers a message. A request that was delivered before arrives as a duplicate.
    Deliver(Address),
    /// Connects a majority, cuts off the other servers, and fires timers on time. Each leader gets a command, and
    /// all connected servers must apply one. Earlier messages stay in flight.
    Connect(ServerSet),
    /// Like [`Action::Connect`], but gives no command. It ends once the connected servers have applied what their leader
    /// has, and never fails for a stall.
    CatchUp(ServerSet),
}

/// Identifies a message by the step that caused it, so that other steps can be removed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Address {
    /// A request.
    Request {
        /// The step in which it was sent.
        step: u32,
        /// Its recipient.
        to: ServerId,
        /// How many requests that step sent to the same recipient before it.
        position: u32,
    },
    /// The reply to the request that this step delivered.
    Reply(u32),
}

/// The effects of an executed step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepRecord {
    /// The server that was given the event.
    pub server: ServerId,
    /// The virtual time at the end of the step.
    pub time: Micros,
    /// The request that the step delivered.
    pub request: Option<Delivery>,
    /// The command that the step proposed.
    pub command: Option<String>,
    /// The server's term after the step, if the step changed it.
    pub new_term: Option<Term>,
    /// Whether the server became leader.
    pub became_leader: bool,
    /// Whether the server wrote to its disk.
    pub saved: bool,
    /// The entries that the server applied.
    pub applied: Vec<Applied>,
    /// For [`Action::Connect`] and [`Action::CatchUp`], the events in which a server became leader, got a command or applied entries.
    pub parts: Vec<StepRecord>,
    /// A lower bound of the step's timestamps in the event log.
    pub(super) timestamp: u64,
}

/// The delivery of a request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Delivery {
    /// The sender.
    pub from: ServerId,
    /// The name of the RPC; empty if the message is not JSON.
    pub rpc: String,
    /// The number of the call in the trace.
    pub call: u64,
    /// Whether the request had been delivered before.
    pub is_duplicate: bool,
    /// The beginning of the arguments, as JSON.
    pub args: String,
    /// The beginning of the reply, if the step sent one.
    pub reply: Option<String>,
}

impl StepRecord {
    /// Returns the time at which the step begins in the run's trace, in microseconds.
    #[must_use]
    pub fn trace_time(&self) -> u64 {
        TRACE_EPOCH + self.timestamp
    }
}

impl Schedule {
    /// Numbers the steps from 1 on, and updates the references to them.
    pub(super) fn renumber(&mut self) {
        let numbers: BTreeMap<u32, u32> = self.steps.iter().map(|step| step.number).zip(1..).collect();
        let update = |number: &mut u32| *number = numbers.get(number).copied().unwrap_or(0);
        for Step { number, action } in &mut self.steps {
            update(number);
            if let Action::Deliver(Address::Request { step, .. } | Address::Reply(step)) = action {
                update(step);
            }
        }
    }
}
