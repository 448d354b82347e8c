//! Text and icon buttons, each with an accessible name and an optional tooltip. A button whose message the
//! host page has disabled (see [`exits`]) is omitted.

use super::icons::{self, icon};
use super::memoized_component::on_click;
use crate::page::common::message::{Msg, Selection, exits};
use raftglass_raft::ServerId;
use raftglass_text::{self as text, Label};
use raftglass_view::common::keys::Command;
use raftglass_view::stage::actions::{Group, Offer};
use yew::{AttrValue, Callback, Html, html};

/// A text button. `name` is its accessible name, for screen readers.
pub struct Button {
    pub label: AttrValue,
    pub name: AttrValue,
    pub tooltip: &'static str,
    pub class: &'static str,
    pub enabled: bool,
    /// The keyboard shortcut; empty if there is none.
    pub key: &'static str,
    pub msg: Msg,
    /// The button's place in a series that sends one message, such as hints. A double click presses only one of them.
    pub number: usize,
}

impl Button {
    /// Creates an enabled button whose label is also its accessible name.
    pub fn new(label: impl Into<AttrValue>, msg: Msg) -> Button {
        let label = label.into();
        Button { name: label.clone(), label, tooltip: "", class: "", enabled: true, key: "", msg, number: 0 }
    }

    /// Creates the button for an action. If that is disabled, the button says why.
    pub fn of_action(offer: &Offer) -> Button {
        Button {
            name: offer.name.clone().into(),
            tooltip: offer.refusal.unwrap_or(offer.text.tooltip).as_str(),
            enabled: offer.refusal.is_none(),
            key: offer.key.and_then(Command::letter).unwrap_or_default(),
            ..Button::new(offer.text.label, offer.into())
        }
    }

    /// Styles the button as the primary one.
    pub fn primary(self) -> Button {
        Button { class: "main", ..self }
    }

    pub fn view(self, on: &Callback<Msg>) -> Html {
        let Button { label, name, tooltip, class, enabled, msg, number, .. } = self;
        if exits::is_disabled(&msg) {
            return Html::default();
        }
        // A button that says why it is disabled has to take clicks and the focus.
        let has_reason = matches!(msg, Msg::BriefNotice(_));
        let action = format!("{}{number}", msg.action());
        html! {
            <button type="button" {class} aria-label={name} title={tooltip} disabled={!enabled && !has_reason}
                aria-disabled={has_reason.then_some("true")} data-action={action} onclick={on_click(on, msg)}>
                { label }
            </button>
        }
    }
}

/// Returns the buttons of those `offers` that are in one of `groups`, unless a challenge forbids them.
pub fn action_buttons(offers: &[Offer], groups: &[Group]) -> Vec<Button> {
    let is_shown = |offer: &&Offer| groups.contains(&offer.group) && !offer.is_forbidden();
    offers.iter().filter(is_shown).map(Button::of_action).collect()
}

pub fn action_row(offers: &[Offer], groups: &[Group], on: &Callback<Msg>) -> Html {
    button_row("action-row", action_buttons(offers, groups), on)
}

pub fn button_row(class: &'static str, buttons: Vec<Button>, on: &Callback<Msg>) -> Html {
    html! { <div {class}>{ for buttons.into_iter().map(|button| button.view(on)) }</div> }
}

/// Renders an icon button, with an optional label beside the icon.
pub fn icon_button(
    class: &'static str,
    name: Label,
    icon_path: &'static str,
    label: Option<Label>,
    on: &Callback<Msg>,
    msg: Msg,
) -> Html {
    if exits::is_disabled(&msg) {
        return Html::default();
    }
    html! {
        <button type="button" {class} aria-label={name} title={name} data-action={msg.action()} onclick={on_click(on, msg)}>
            { icon(icon_path) }
            if let Some(label) = label {
                <span>{ label }</span>
            }
        </button>
    }
}

pub fn close_button(on: &Callback<Msg>, msg: Msg) -> Html {
    icon_button("quiet bare", text::CLOSE, icons::CLOSE, None, on, msg)
}

/// Renders a server's name as a button that selects the server.
pub fn server_button(server: ServerId, on: &Callback<Msg>) -> Html {
    let select = on_click(on, Msg::Select(Selection::Server(server)));
    html! { <button type="button" class="quiet" onclick={select}>{ server.to_string() }</button> }
}
