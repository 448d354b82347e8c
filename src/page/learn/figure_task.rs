//! Pins a script that the host page gives a figure, so that the reader can start it again but not close it.

use crate::page::common::dom::url::options;
use crate::page::common::message::exits;
use raftglass_view::learn::script_start::ScriptStart;

/// Makes a script the figure's task, or removes the task if the script is none.
pub fn set(start: &ScriptStart) {
    let restart = || ScriptStart { autoplay: true, previous_run: None, ..start.clone() }.into();
    exits::set_figure_task(start.mode(&options()).is_pinned.then(restart));
}
