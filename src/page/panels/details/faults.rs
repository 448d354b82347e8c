//! The inspector's controls for a server: crash, pause, disconnect, disk faults, timer, leadership transfer, read.

use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::message::Msg;
use crate::page::common::widgets::buttons::{Button, button_row};
use crate::page::common::widgets::memoized_component::on_event;
use raftglass_raft::ServerId;
use raftglass_sim::{Action, Micros};
use raftglass_text as text;
use raftglass_text::stage::actions;
use raftglass_text::stage::actions::ActionText;
use raftglass_view::panels::details::ServerDetail;
use raftglass_view::panels::network::knobs::Knob;
use raftglass_view::stage::actions::{ActionButton, Group};
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement, HtmlInputElement, HtmlSelectElement};
use yew::{Callback, Html, InputEvent, KeyboardEvent, MouseEvent, TargetCast as _, html};

/// The placeholder and default of the field that sets a server's timer, in milliseconds.
const DEFAULT_TIMEOUT: &str = "20";

/// The placeholder and default of the field with the key to read from a server.
const DEFAULT_KEY: &str = "x";

/// Returns the buttons of those actions in `all` that belong to one of `groups`.
pub fn buttons(server: ServerId, all: &[ActionButton], groups: &[Group]) -> Vec<Button> {
    let in_groups = all.iter().filter(|(_, row)| groups.contains(&row.group));
    in_groups.map(|button| Button::of_action(button, button.1.text.name(server))).collect()
}

/// Returns a server's main action buttons, preceded by a button that focuses the input field for client
/// commands. That one is enabled only if the server is `running`.
pub fn main_buttons(server: ServerId, running: bool, all: &[ActionButton]) -> Vec<Button> {
    let send = Button {
        name: actions::PROPOSE.name(server).into(),
        tooltip: actions::PROPOSE.tooltip.as_str(),
        enabled: running,
        ..Button::new(actions::PROPOSE.label, Msg::FocusCommandLine(server))
    };
    [send].into_iter().chain(buttons(server, all, &[Group::Main])).collect()
}

/// Renders a row with the server's action buttons of one group.
pub fn action_row(detail: &ServerDetail, group: Group, on: &Callback<Msg>) -> Html {
    button_row("action-row", buttons(detail.view.id, &detail.buttons, &[group]), on)
}

/// Renders the collapsed section with pauses, the timer, leadership transfer and reads.
pub fn more_actions(detail: &ServerDetail, on: &Callback<Msg>) -> Html {
    let (server, running) = (detail.view.id, detail.running());
    let is_leader = running && !detail.view.paused && detail.leads();
    html! {
        <details class="more">
            <summary>{ text::MORE }</summary>
            { action_row(detail, Group::More, on) }
            { timer_form(server, running, on) }
            { transfer_form(detail, is_leader, on) }
            { read_form(detail, is_leader, on) }
        </details>
    }
}

fn timer_form(server: ServerId, enabled: bool, on: &Callback<Msg>) -> Html {
    let on = on.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        let Some(field) = sibling_field::<HtmlInputElement>(&event) else { return };
        let after = value_or(&field, DEFAULT_TIMEOUT);
        // The same units and limits as a latency.
        match Knob::Latency.typed(&after, Knob::Latency.most()) {
            Ok(after) => on.emit(Msg::Act(Action::SetTimer { server, after: Micros(after) })),
            Err(error) => {
                field.set_custom_validity(&error.message(Knob::Latency, &after));
                field.report_validity();
            }
        }
    });
    let clear_error = Callback::from(|event: InputEvent| {
        if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
            field.set_custom_validity("");
        }
    });
    html! {
        <div class="action-line">
            <label>{ text::RUNS_OUT_IN }<input type="text" role="spinbutton" inputmode="decimal" autocomplete="off" placeholder={DEFAULT_TIMEOUT}
                onkeydown={click_on_enter()} oninput={clear_error} aria-label={text::timer_field(server)} />{ text::MS }</label>
            { action_button(actions::SET_TIMER, server, enabled, onclick) }
        </div>
    }
}

fn transfer_form(detail: &ServerDetail, enabled: bool, on: &Callback<Msg>) -> Html {
    let server = detail.view.id;
    let onclick = on_event(on, move |event: MouseEvent| {
        let to = ServerId::new(sibling_field::<HtmlSelectElement>(&event)?.value().parse().ok()?)?;
        Some(Msg::Act(Action::Transfer { server, to }))
    });
    html! {
        <div class="action-line">
            <label>{ text::HAND_OVER_TO }<select aria-label={text::transfer_field(server)}>
                { for detail.others.iter().map(|other| html! {
                    <option value={other.number().to_string()}>{ other.to_string() }</option>
                }) }
            </select></label>
            { action_button(actions::TRANSFER, server, enabled, onclick) }
        </div>
    }
}

/// Renders the field and the button that read a key from a leader.
pub fn read_form(detail: &ServerDetail, enabled: bool, on: &Callback<Msg>) -> Html {
    let server = detail.view.id;
    let onclick = on_event(on, move |event: MouseEvent| {
        let key = value_or(&sibling_field::<HtmlInputElement>(&event)?, DEFAULT_KEY);
        Some(Msg::Act(Action::Read { server, key }))
    });
    html! {
        <>
            <div class="action-line">
                <label>{ text::READ_KEY }<input type="text" placeholder={DEFAULT_KEY} maxlength="40" spellcheck="false"
                    autocapitalize="off" autocorrect="off" onkeydown={click_on_enter()} autocomplete="off" aria-label={text::read_field(server)} /></label>
                { action_button(actions::READ, server, enabled, onclick) }
            </div>
            if let Some(answer) = &detail.read {
                <p class="hint" role="status">{ answer }</p>
            }
        </>
    }
}

fn action_button(text: ActionText, server: ServerId, enabled: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" aria-label={text.name(server)} title={text.tooltip}
            disabled={!enabled} {onclick}>{ text.label }</button>
    }
}

/// Returns a key handler that clicks the button in the field's row when Enter is pressed.
fn click_on_enter() -> Callback<KeyboardEvent> {
    Callback::from(|event: KeyboardEvent| {
        let enter = KeyPress::without_control(&event).filter(|press| press.key == "Enter" && !press.repeat);
        let line = enter.and_then(|_| event.target_dyn_into::<Element>()?.closest(".action-line").ok()?);
        let button = line.and_then(|line| line.query_selector("button").ok()?);
        if let Some(button) = button.and_then(|button| button.dyn_into::<HtmlElement>().ok()) {
            button.click();
        }
    })
}

/// Returns the trimmed text of `field`, or `default` if it is blank. The field is uncontrolled, because the
/// inspector renders several times a second.
fn value_or(field: &HtmlInputElement, default: &str) -> String {
    let typed = field.value();
    if typed.trim().is_empty() { default.to_owned() } else { typed.trim().to_owned() }
}

/// Returns the input field in the same row as the clicked button.
fn sibling_field<T: wasm_bindgen::JsCast>(event: &MouseEvent) -> Option<T> {
    let line = event.target_dyn_into::<Element>()?.closest(".action-line").ok()??;
    line.query_selector("input, select").ok()??.dyn_into().ok()
}
