//! Decides whether the script that a host page gives a figure is a task, which the reader cannot remove.

use crate::page::common::dom::url::options;
use crate::page::common::message::exits;
use crate::page::common::message::script_start::{ScriptStart, has_questions};
use raftglass_run::share::has_narration;
use raftglass_sim::Micros;

/// Returns whether a figure shows this script as a lesson, challenge or question.
pub fn is_task(start: &ScriptStart) -> bool {
    let shows_notes = options().panels.is_none() && start.at == Micros::ZERO && has_narration(&start.script);
    start.task.is_some() || has_questions(&start.script) || shows_notes
}

/// Makes a script the figure's task, or removes the task if the script is none.
pub fn set(start: &ScriptStart) {
    let restart = || ScriptStart { autoplay: true, previous_run: None, ..start.clone() }.into_request();
    exits::set_figure_task(is_task(start).then(restart));
}
