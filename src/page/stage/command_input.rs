//! The page's input field for client commands (its "command line"), which proposes them to the leader or to a
//! chosen server.

use crate::page::common::cached_view_models::CommandStatus;
use crate::page::common::message::Msg;
use crate::page::common::widgets::memoized_component::{Part, on_enter};
use raftglass_raft::ServerId;
use raftglass_text::{self as text, CommandState};
use wasm_bindgen::JsCast as _;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{Callback, Event, Html, MouseEvent, NodeRef, TargetCast as _, html};

/// The input field for client commands, with its target selector and status line.
#[derive(PartialEq)]
pub struct CommandLine {
    pub servers: u8,
    /// The server that gets the command; `None` for the leader.
    pub target: Option<ServerId>,
    pub status: Option<CommandStatus>,
    pub field: NodeRef,
    pub on: Callback<Msg>,
}

impl Part for CommandLine {
    fn view(&self) -> Html {
        let CommandLine { servers, target, status, field, on } = self;
        let propose = propose_callback(field, on);
        // Enter selects the text that was sent, so that the next command replaces it.
        let (input, enter) = (field.clone(), propose.clone());
        let enter = Callback::from(move |()| {
            enter.emit(());
            if let Some(field) = input.cast::<HtmlInputElement>() {
                field.select();
            }
        });
        let choose_target = on.reform(|event: Event| {
            let number =
                event.target_dyn_into::<HtmlSelectElement>().and_then(|list| list.value().parse().ok());
            Msg::SetTarget(number.and_then(ServerId::new))
        });
        html! {
            <div class="command">
                <label for="command">{ text::COMMAND }</label>
                <input id="command" ref={field} type="text" placeholder={text::COMMAND_HINT} maxlength="200"
                    autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" onkeydown={on_enter(&enter)} />
                <select aria-label={text::COMMAND_TARGET} onchange={choose_target}>
                    <option value="0" selected={target.is_none()}>{ text::THE_LEADER }</option>
                    { for (1..=*servers).filter_map(ServerId::new).map(|id| html! {
                        <option value={id.number().to_string()} selected={*target == Some(id)}>{ id.to_string() }</option>
                    }) }
                </select>
                <button class="main" type="button" aria-label={text::propose_to(*target)}
                    onclick={propose.reform(|_: MouseEvent| ())}>{ text::PROPOSE }</button>
                <output class={status.as_ref().map_or("answer", status_class)} for="command" aria-live="polite">
                    { status.as_ref().map(|status| status.message.clone()) }
                </output>
            </div>
        }
    }
}

/// Moves the keyboard focus to the input field for client commands.
pub fn focus() {
    let document = web_sys::window().and_then(|window| window.document());
    let field = document.and_then(|document| document.get_element_by_id("command"));
    if let Some(field) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) {
        field.focus().ok();
    }
}

fn propose_callback(field: &NodeRef, on: &Callback<Msg>) -> Callback<()> {
    let (field, on) = (field.clone(), on.clone());
    Callback::from(move |()| {
        let Some(field) = field.cast::<HtmlInputElement>() else { return };
        // An empty field proposes its placeholder.
        let text = field.value();
        let command = if text.trim().is_empty() { text::COMMAND_HINT.as_str() } else { text.trim() };
        on.emit(Msg::Propose(command.into()));
    })
}

fn status_class(status: &CommandStatus) -> &'static str {
    match status.state {
        CommandState::Waiting => "answer waiting",
        CommandState::Done => "answer done",
        CommandState::Failed => "answer failed",
        CommandState::Unknown => "answer unknown",
    }
}
