//! The player that shows a traced run on the ring. Functions that take a [`Trace`] use its server names.

use crate::Label;
use crate::common::units::truncated;
use raftglass_raft::{ServerId, Term};
use raftglass_trace::{FaultPlace, Trace};

/// Maximum number of characters shown of a command or of the name of an RPC.
const MAX_NAME_CHARS: usize = 30;

pub const PLAYER: Label = label!("Playback");
pub const BEGINS: Label = label!("The run begins.");
pub const PRINTS: Label = label!("Prints");
pub const EVENT: Label = label!("Event");
pub const ANSWER: Label = label!("Its answer");
pub const NO_ACTIVITY: Label = label!("No event yet.");
pub const NO_STEPS: Label = label!("The trace has no timers, answers or prints here.");

/// Returns the caption at the end of a run. `failed` is the tester's result, if it has reported one.
pub fn ended(failed: Option<bool>) -> Label {
    match failed {
        Some(true) => label!("The run ends: the test failed."),
        Some(false) => label!("The run ends: the test passed."),
        None => label!("The trace ends here."),
    }
}

/// Adds the number of a schedule's step to a caption.
pub fn in_step(number: u64, caption: &str) -> String {
    t!("Step {number}: {caption}", number, caption)
}

/// Announces the `step` at which the first fault shows.
pub fn next_is_wrong(step: &str, place: FaultPlace) -> String {
    match place {
        FaultPlace::Liveness => t!("After the next step, one is missing. {step}.", step),
        _ => t!("The next step is the first wrong one. {step}.", step),
    }
}

/// Introduces the `step` in which a program makes its mistake, or in which an earlier one may only show.
pub fn mistake(step: &str, is_cause: bool) -> String {
    if is_cause {
        t!("The mistake happens here. {step}", step)
    } else {
        t!("The mistake shows here. {step}", step)
    }
}

/// Joins the clauses for an event and for its effect into a sentence.
pub fn sentence(event: &str, effect: Option<&str>) -> String {
    match effect {
        Some(effect) => t!("{event}. {effect}.", event, effect),
        None => t!("{event}.", event),
    }
}

pub fn with_outcome(request: &str, outcome: Label) -> String {
    t!("{request}: {outcome}", request, outcome)
}

pub fn starts(trace: &Trace, server: ServerId) -> String {
    t!("{server} starts", server = trace.name_of(server))
}

pub fn timer_fires(trace: &Trace, server: ServerId) -> String {
    t!("{server}'s timer fires", server = trace.name_of(server))
}

pub fn gets_command(trace: &Trace, server: ServerId, command: &str) -> String {
    t!("{server} gets the command “{command}”", server = trace.name_of(server), command = short(command))
}

pub fn sends(trace: &Trace, from: ServerId, to: ServerId, rpc: &str) -> String {
    t!("{from} sends {to} {rpc}", from = trace.name_of(from), to = trace.name_of(to), rpc = short(rpc))
}

pub fn gets_reply(trace: &Trace, server: ServerId, from: ServerId, rpc: &str) -> String {
    let (server, from) = (trace.name_of(server), trace.name_of(from));
    t!("{server} gets {from}'s reply to {rpc}", server, from, rpc = short(rpc))
}

pub fn becomes_leader(trace: &Trace, server: ServerId, term: Term) -> String {
    t!("{server} becomes leader of term {term}", server = trace.name_of(server), term)
}

pub fn becomes_candidate(trace: &Trace, server: ServerId, term: Term) -> String {
    t!("{server} starts an election in term {term}", server = trace.name_of(server), term)
}

pub fn steps_down(trace: &Trace, server: ServerId, term: Term) -> String {
    t!("{server} steps down in term {term}", server = trace.name_of(server), term)
}

pub fn moves_to_term(trace: &Trace, server: ServerId, term: Term) -> String {
    t!("{server} moves to term {term}", server = trace.name_of(server), term)
}

pub fn applies(trace: &Trace, server: ServerId, index: u64) -> String {
    t!("{server} applies up to index {index}", server = trace.name_of(server), index)
}

pub fn sends_heartbeats(trace: &Trace, server: ServerId) -> String {
    t!("{server} sends heartbeats", server = trace.name_of(server))
}

pub fn sends_requests(trace: &Trace, server: ServerId, rpc: &str) -> String {
    t!("{server} sends {rpc}", server = trace.name_of(server), rpc = short(rpc))
}

/// Returns the accessible name of a request or a reply in flight.
pub fn message(
    trace: &Trace,
    rpc: &str,
    is_reply: bool,
    (from, to): (ServerId, ServerId),
    is_lost: bool,
) -> String {
    let (rpc, from, to) = (short(rpc), trace.name_of(from), trace.name_of(to));
    let name = match is_reply {
        true => t!("Reply to {rpc} from {from} to {to}", rpc, from, to),
        false => t!("{rpc} from {from} to {to}", rpc, from, to),
    };
    if is_lost { with_outcome(&name, label!("lost")) } else { name }
}

/// Returns the name of the button that steps to the next or the previous event of one server.
pub fn step_server(server: &str, forward: bool) -> String {
    if forward { t!("Next event of {server}", server) } else { t!("Previous event of {server}", server) }
}

/// Returns the heading of a list of `count` prints.
pub fn prints(count: usize) -> String {
    t!("Prints: {count}", count = crate::grouped(count as u64))
}

fn short(text: &str) -> String {
    truncated(text, MAX_NAME_CHARS)
}
