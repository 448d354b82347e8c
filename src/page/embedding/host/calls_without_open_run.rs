//! The embedding API while no run can be opened: the host page gets the error, and may `reset` with another script.

use super::channel::{Channel, Failure, to_host};
use super::pending_calls::parse_script;
use super::starts_paused;
use crate::page::common::message::open_request::{OpenRequest, RunSource};
use crate::page::common::message::{Msg, ScriptProblem};
use crate::page::learn::figure_task;
use raftglass_embed::{Call, Method};
use raftglass_view::learn::script_start::ScriptStart;
use std::rc::Rc;
use yew::Callback;

/// Handles the host page while no run is open: sends it the error, answers queued calls, and returns the
/// error. While a run is being opened, calls wait for it, except a `reset` with a script, which replaces it.
pub fn handle_no_run(problem: Option<ScriptProblem>, on: &Callback<Msg>) -> Option<ScriptProblem> {
    if let Some(channel) = to_host(on) {
        answer_calls(&channel, problem.clone().map(Failure::from), on);
    }
    problem
}

fn answer_calls(channel: &Rc<Channel>, error: Option<Failure>, on: &Callback<Msg>) {
    let Some(error) = error else {
        channel.open_error.take();
        while let Some(call) = channel.next_reset() {
            match reset(channel, &call, on) {
                Some(Err(failure)) => channel.send_error(call.number, &failure),
                _ => break,
            }
        }
        return;
    };
    if channel.open_error.replace(Some(error.clone())).as_ref() != Some(&error) {
        channel.emit_open_error(&error);
    }
    while let Some(call) = channel.next_call() {
        match reset(channel, &call, on) {
            // Later calls are for the new run.
            Some(Ok(())) => break,
            Some(Err(failure)) => channel.send_error(call.number, &failure),
            None => channel.send_error(call.number, &error),
        }
    }
}

/// Starts opening a run if `call` is a `reset`. Returns `None` for any other call, and `Some(Err(_))` if the
/// reset's script is invalid.
fn reset(channel: &Rc<Channel>, call: &Call, on: &Callback<Msg>) -> Option<Result<(), Failure>> {
    let Method::Reset { script } = &call.method else { return None };
    let request = match script.as_deref().map(parse_script) {
        Some(Ok(script)) => {
            let start = ScriptStart::new(Rc::new(script), None);
            figure_task::set(&start);
            ScriptStart { autoplay: !starts_paused(), ..start }.into()
        }
        Some(Err(failure)) => return Some(Err(failure)),
        // Retry the URL's run: a download that failed may succeed now.
        None => OpenRequest::new(RunSource::Visit),
    };
    on.emit(channel.with_reply(call.number, request).into());
    Some(Ok(()))
}

impl From<ScriptProblem> for Failure {
    fn from(problem: ScriptProblem) -> Failure {
        let (line, column) = problem.position.unzip();
        Failure { message: problem.message, line, column }
    }
}
