//! The embedding API while no run can be opened: the host page gets the error, and may `reset` with another script.

use super::began_paused;
use super::channel::{Channel, Failure, to_host};
use super::pending_calls::parse_script;
use crate::page::empty_state::EmptyState;
use crate::page::message::order::{Order, RunSource};
use crate::page::message::script_start::ScriptStart;
use crate::page::message::{Msg, ScriptProblem};
use raftglass_embed::{Call, Method};
use std::rc::Rc;
use yew::Callback;

/// Sends the error, answers waiting calls, and returns the error. While a run is being opened, calls wait for it,
/// except a `reset` with a script, which replaces it.
pub fn closed(empty_state: &EmptyState, on: &Callback<Msg>) -> Option<ScriptProblem> {
    let (problem, channel) = (empty_state.problem(), to_host(on));
    if let Some(channel) = channel {
        answer_calls(&channel, problem.clone().map(Failure::from), on);
    }
    problem
}

fn answer_calls(channel: &Rc<Channel>, why: Option<Failure>, on: &Callback<Msg>) {
    let Some(why) = why else {
        channel.closed.take();
        while let Some(call) = channel.next_reset() {
            match reset(channel, &call, on) {
                Some(Err(failure)) => channel.refuse(call.number, &failure),
                _ => break,
            }
        }
        return;
    };
    if channel.closed.replace(Some(why.clone())).as_ref() != Some(&why) {
        channel.emit_closed(&why);
    }
    while let Some(call) = channel.next_call() {
        match reset(channel, &call, on) {
            // What was called after it is for the run that comes.
            Some(Ok(())) => break,
            Some(Err(failure)) => channel.refuse(call.number, &failure),
            None => channel.refuse(call.number, &why),
        }
    }
}

/// Opens a run if the call is for one; `None` for any other call.
fn reset(channel: &Rc<Channel>, call: &Call, on: &Callback<Msg>) -> Option<Result<(), Failure>> {
    let Method::Reset { script } = &call.method else { return None };
    let order = match script.as_deref().map(parse_script) {
        Some(Ok(script)) => {
            let beginning = ScriptStart::watch(Rc::new(script), None);
            ScriptStart { plays: !began_paused(), ..beginning }.order()
        }
        Some(Err(failure)) => return Some(Err(failure)),
        // What could not be fetched may be there now.
        None => Order::of(RunSource::Visit),
    };
    on.emit(channel.answered_with(call.number, order).into());
    Some(Ok(()))
}

impl From<ScriptProblem> for Failure {
    fn from(problem: ScriptProblem) -> Failure {
        let (line, column) = problem.place.unzip();
        Failure { message: problem.sentence, line, column }
    }
}
