//! The contents of each dialog. Those that belong to a run are rendered by its tools.

use super::arranging::Arranging;
use super::debugging;
use super::open_run::introduction;
use super::runs::{NewRunDialog, SavedRun};
use super::write_raft::WriteRaft;
use crate::page::message::{Dialog, Msg};
use crate::page::widgets::buttons::Button;
use crate::page::widgets::dialog::dialog_header;
use crate::page::widgets::part::part;
use raftglass_embed::Layout;
use raftglass_text as text;
use raftglass_text::first_minute::AGAIN;
use raftglass_view::kit::keys;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, NodeRef, TargetCast as _, html};

/// What the app hands to the dialogs.
pub struct DialogProps {
    /// Whether single-key shortcuts are on.
    pub keys_on: bool,
    /// The number of servers of the run that is open.
    pub servers: u8,
    /// The seed that is suggested for a new run.
    pub seed: u64,
    pub stored: Rc<[SavedRun]>,
    /// The new run's `select` for the number of servers, and its `input` for the seed.
    pub fields: (NodeRef, NodeRef),
    pub layout: Layout,
    /// The contents of a dialog that belongs to the run.
    pub of_the_run: Html,
    pub on: Callback<Msg>,
}

pub fn dialog(which: Dialog, choices: &DialogProps) -> Html {
    match which {
        Dialog::Help => help(choices),
        Dialog::NewRun => part(NewRunDialog {
            servers: choices.servers,
            seed: choices.seed,
            stored: choices.stored.clone(),
            fields: choices.fields.clone(),
            on: choices.on.clone(),
        }),
        Dialog::Panels => part(Arranging { layout: choices.layout, on: choices.on.clone() }),
        Dialog::Debug => debugging::view(&choices.on),
        Dialog::WriteRaft => html! { <WriteRaft language={text::language()} on={choices.on.clone()} /> },
        Dialog::Share | Dialog::Picture | Dialog::File | Dialog::Embed | Dialog::Palette | Dialog::Learn => {
            choices.of_the_run.clone()
        }
    }
}

/// The list of keyboard shortcuts. Single letters can be turned off, for those whose speech or hands press them by chance.
fn help(DialogProps { keys_on, on, .. }: &DialogProps) -> Html {
    let onchange = on.reform(|event: Event| {
        Msg::KeysOn(event.target_dyn_into::<HtmlInputElement>().is_none_or(|checkbox| checkbox.checked()))
    });
    html! {
        <>
            { dialog_header(text::KEYS_TITLE, on) }
            <table class="keys">
                <tbody>
                    { for keys::LIST.iter().map(|(keys, does)| html! {
                        <tr>
                            <th scope="row">{ for keys.iter().map(|key| html! { <kbd>{ *key }</kbd> }) }</th>
                            <td>{ *does }</td>
                        </tr>
                    }) }
                </tbody>
            </table>
            { Button { class: "introduce", ..Button::new(AGAIN, introduction()) }.view(on) }
            <label class="check">
                <input type="checkbox" checked={*keys_on} {onchange} />{ text::KEYS_ON }
            </label>
        </>
    }
}
