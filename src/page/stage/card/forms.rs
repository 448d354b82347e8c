//! The actions on a server that need a value: setting its timer, transferring its leadership, and reading a key.

use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::message::Msg;
use crate::page::common::widgets::memoized_component::{on_click, on_event};
use raftglass_raft::ServerId;
use raftglass_sim::{Action, Micros};
use raftglass_text as text;
use raftglass_text::stage::actions;
use raftglass_text::stage::actions::ActionText;
use raftglass_view::panels::details::ServerDetail;
use raftglass_view::panels::network::knobs::Knob;
use raftglass_view::stage::actions::Offer;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement, HtmlInputElement, HtmlSelectElement};
use yew::{Callback, Html, InputEvent, KeyboardEvent, MouseEvent, TargetCast as _, html};

/// The placeholder and default of the field that sets a server's timer, in milliseconds.
const DEFAULT_TIMEOUT: &str = "20";

/// The placeholder and default of the field with the key to read from a server.
const DEFAULT_KEY: &str = "x";

pub fn timer(detail: &ServerDetail, offers: &[Offer], on: &Callback<Msg>) -> Html {
    let (server, emitter) = (detail.view.id, on.clone());
    let onclick = Callback::from(move |event: MouseEvent| {
        let Some(field) = sibling_field::<HtmlInputElement>(&event) else { return };
        let after = value_or(&field, DEFAULT_TIMEOUT);
        // The same units and limits as a latency.
        match Knob::Latency.typed(&after, Knob::Latency.most()) {
            Ok(after) => emitter.emit(Msg::Act(Action::SetTimer { server, after: Micros(after) })),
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
    let field = html! {
        <label>{ text::RUNS_OUT_IN }<input type="text" role="spinbutton" inputmode="decimal" autocomplete="off" placeholder={DEFAULT_TIMEOUT}
            onkeydown={click_on_enter()} oninput={clear_error} aria-label={text::timer_field(server)} />{ text::MS }</label>
    };
    form(offers, actions::SET_TIMER, onclick, on, field)
}

pub fn transfer(detail: &ServerDetail, offers: &[Offer], on: &Callback<Msg>) -> Html {
    let server = detail.view.id;
    let onclick = on_event(on, move |event: MouseEvent| {
        let to = ServerId::new(sibling_field::<HtmlSelectElement>(&event)?.value().parse().ok()?)?;
        Some(Msg::Act(Action::Transfer { server, to }))
    });
    let field = html! {
        <label>{ text::HAND_OVER_TO }<select aria-label={text::transfer_field(server)}>
            { for detail.others.iter().map(|other| html! {
                <option value={other.number().to_string()}>{ other.to_string() }</option>
            }) }
        </select></label>
    };
    form(offers, actions::TRANSFER, onclick, on, field)
}

/// Renders the field and the button that read a key from a leader.
pub fn read(detail: &ServerDetail, offers: &[Offer], on: &Callback<Msg>) -> Html {
    let server = detail.view.id;
    let onclick = on_event(on, move |event: MouseEvent| {
        let key = value_or(&sibling_field::<HtmlInputElement>(&event)?, DEFAULT_KEY);
        Some(Msg::Act(Action::Read { server, key }))
    });
    html! {
        <>
            { form(offers, actions::READ, onclick, on, html! {
                <label>{ text::READ_KEY }<input type="text" placeholder={DEFAULT_KEY} maxlength="40" spellcheck="false"
                    autocapitalize="off" autocorrect="off" onkeydown={click_on_enter()} autocomplete="off" aria-label={text::read_field(server)} /></label>
            }) }
            if let Some(answer) = &detail.read {
                <p class="hint" role="status">{ answer }</p>
            }
        </>
    }
}

/// Renders a `field` and the button of the action with this `text`, unless a challenge forbids it.
fn form(
    offers: &[Offer],
    text: ActionText,
    submit: Callback<MouseEvent>,
    on: &Callback<Msg>,
    field: Html,
) -> Html {
    let Some(offer) = offers.iter().find(|offer| offer.text == text && !offer.is_forbidden()) else {
        return Html::default();
    };
    let onclick = if offer.refusal.is_some() { on_click(on, Msg::from(offer)) } else { submit };
    html! {
        <div class="action-line">
            { field }
            <button type="button" aria-label={offer.name.clone()} title={offer.refusal.unwrap_or(text.tooltip)}
                aria-disabled={offer.refusal.map(|_| "true")} {onclick}>{ text.label }</button>
        </div>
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
