//! The code editor: a `<textarea>` that `write/editor.js` upgrades once it is loaded.

use crate::page::common::dom::{fetch, module_script};
use raftglass_text::{self as text, Language, write_raft};
use std::cell::Cell;
use yew::{Callback, Html, InputEvent, NodeRef, html};

const SCRIPT: &str = "write/editor.js";
/// The selector of the elements of which the last visible one gets the focus on Escape. Tab cannot leave the
/// editor, because it indents.
const ESCAPE_TARGETS: &str = ".workbench > .tabs [aria-pressed=true], .workbench-pane .main";

thread_local! {
    static IS_SCRIPT_REQUESTED: Cell<bool> = const { Cell::new(false) };
}

/// Loads the editor's script, once.
pub fn load_script() {
    if !IS_SCRIPT_REQUESTED.replace(true) {
        _ = module_script::load(SCRIPT);
    }
}

/// Fetches the starter program in the page's language.
pub async fn fetch_template() -> Option<String> {
    let folder = if text::language() == Language::English { "" } else { "zh/" };
    fetch::text(&format!("write/{folder}my_raft.js")).await
}

/// A place in the program that the editor marks.
#[derive(Clone, PartialEq, Eq)]
pub enum Mark {
    /// The line at which the program failed, and the error message.
    Error(u32, String),
    /// The handler of the event with this name, which took the wrong step.
    Handler(&'static str),
}

/// Renders the editor, whose text is the value of `field`.
pub fn view(field: &NodeRef, mark: Option<&Mark>, on_input: Callback<InputEvent>) -> Html {
    let (line, handler) = match mark {
        Some(Mark::Error(line, message)) => (Some(format!("{line} {message}")), None),
        Some(Mark::Handler(event)) => (None, Some(format!("{event} {}", write_raft::WRONG_HANDLER))),
        None => (None, None),
    };
    html! {
        <code-editor {line} {handler} words={write_raft::editor_words()} label={write_raft::PROGRAM} leads-to={ESCAPE_TARGETS}>
            <textarea ref={field.clone()} aria-label={write_raft::PROGRAM} spellcheck="false" autocapitalize="off" oninput={on_input} />
        </code-editor>
    }
}
