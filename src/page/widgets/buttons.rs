//! Buttons with their tooltips, all made in one place: each has a name that says what it does.

use super::icons::{self, icon};
use super::part::on_click;
use crate::page::message::{Msg, Selection};
use raftglass_raft::ServerId;
use raftglass_text::{self as text, Label};
use raftglass_view::kit::actions::ActionButton;
use raftglass_view::kit::keys::Command;
use yew::{AttrValue, Callback, Html, html};

/// A text button. `name` is its accessible name, for screen readers.
pub struct Button {
    pub word: AttrValue,
    pub name: AttrValue,
    pub tooltip: &'static str,
    pub class: &'static str,
    pub enabled: bool,
    /// Its keyboard shortcut, or empty.
    pub key: &'static str,
    pub msg: Msg,
}

impl Button {
    /// A button whose word is its name.
    pub fn new(word: impl Into<AttrValue>, msg: Msg) -> Button {
        let word = word.into();
        Button { name: word.clone(), word, tooltip: "", class: "", enabled: true, key: "", msg }
    }

    /// The button of an action, with this accessible name.
    pub fn of_action((action, row): &ActionButton, name: String) -> Button {
        Button {
            name: name.into(),
            tooltip: row.text.tooltip.say(),
            enabled: row.enabled,
            key: row.key.and_then(Command::letter).unwrap_or_default(),
            ..Button::new(row.text.label, Msg::Act(action.clone()))
        }
    }

    /// Styles it as the primary button.
    pub fn main(self) -> Button {
        Button { class: "main", ..self }
    }

    pub fn view(self, on: &Callback<Msg>) -> Html {
        let Button { word, name, tooltip, class, enabled, msg, .. } = self;
        html! {
            <button type="button" {class} aria-label={name} title={tooltip} disabled={!enabled} onclick={on_click(on, msg)}>
                { word }
            </button>
        }
    }
}

pub fn button_row(class: &'static str, buttons: Vec<Button>, on: &Callback<Msg>) -> Html {
    html! { <div {class}>{ for buttons.into_iter().map(|button| button.view(on)) }</div> }
}

/// An icon button, with an optional word beside the icon.
pub fn picture_button(
    class: &'static str,
    name: Label,
    picture: &'static str,
    word: Option<Label>,
    on: &Callback<Msg>,
    msg: Msg,
) -> Html {
    html! {
        <button type="button" {class} aria-label={name} title={name} onclick={on_click(on, msg)}>
            { icon(picture) }
            if let Some(word) = word {
                <span>{ word }</span>
            }
        </button>
    }
}

pub fn close_button(on: &Callback<Msg>, msg: Msg) -> Html {
    picture_button("quiet bare", text::CLOSE, icons::CLOSE, None, on, msg)
}

/// A server's name, which selects it.
pub fn server_button(server: ServerId, on: &Callback<Msg>) -> Html {
    let select = on_click(on, Msg::Select(Selection::Server(server)));
    html! { <button type="button" class="quiet" onclick={select}>{ server.to_string() }</button> }
}
