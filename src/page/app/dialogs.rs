//! The contents of each dialog. Those that belong to a run are rendered by its tools.

use crate::page::common::message::exits::can_leave;
use crate::page::common::message::{Dialog, Msg, SavedRunsStatus};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::dialog_header;
use crate::page::common::widgets::memoized_component::part;
use crate::page::learn::introduction;
use crate::page::panels::details::legend;
use crate::page::panels::dock::dialog::PanelsDialog;
use crate::page::search::palette::answer_search::AnswerSearch;
use crate::page::share::new_run::NewRunForm;
use crate::page::share::saved_runs::{SavedRun, SavedRunList};
use crate::page::traces::debug_dialog;
use raftglass_embed::Layout;
use raftglass_text::learn::introduction::AGAIN;
use raftglass_text::{self as text, Label};
use raftglass_view::common::keys;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, NodeRef, TargetCast as _, html};

/// The values that the app passes to the dialogs.
pub struct DialogProps {
    /// Whether single-key shortcuts are enabled.
    pub shortcuts_enabled: bool,
    /// The number of servers of the run that is open.
    pub servers: u8,
    /// The seed that is suggested for a new run.
    pub seed: u64,
    pub saved_runs: Rc<[SavedRun]>,
    pub saved_runs_status: SavedRunsStatus,
    /// The new run's `select` for the number of servers, and its `input` for the seed.
    pub fields: (NodeRef, NodeRef),
    pub layout: Layout,
    pub on: Callback<Msg>,
}

/// Renders the contents of a dialog.
pub fn dialog(kind: Dialog, props: &DialogProps) -> Html {
    match kind {
        Dialog::Help => help(props),
        Dialog::Legend => html! {
            <>{ dialog_header(text::LEGEND, &props.on) }{ part(legend::StageLegend) }</>
        },
        Dialog::NewRun => new_run(props),
        Dialog::Panels => part(PanelsDialog { layout: props.layout, on: props.on.clone() }),
        Dialog::Palette => html! { <AnswerSearch on={&props.on} /> },
        Dialog::Debug => debug_dialog::view(&props.on),
        Dialog::Share
        | Dialog::Picture
        | Dialog::Storyboard
        | Dialog::Grades
        | Dialog::File
        | Dialog::Embed
        | Dialog::Learn => Html::default(),
    }
}

fn new_run(
    DialogProps { servers, seed, saved_runs, saved_runs_status, fields, on, .. }: &DialogProps,
) -> Html {
    let form = NewRunForm { servers: *servers, seed: *seed, fields: fields.clone(), on: on.clone() };
    let list = SavedRunList { runs: saved_runs.clone(), status: *saved_runs_status, on: on.clone() };
    html! { <>{ part(form) }{ part(list) }</> }
}

/// Renders the list of keyboard shortcuts. Single-key shortcuts can be disabled, for users who trigger them
/// accidentally by speech input or by hand.
fn help(DialogProps { shortcuts_enabled, on, .. }: &DialogProps) -> Html {
    let onchange = on.reform(|event: Event| {
        Msg::EnableShortcuts(
            event.target_dyn_into::<HtmlInputElement>().is_none_or(|checkbox| checkbox.checked()),
        )
    });
    let is_available = |(_, description): &&(_, Label)| *description != text::KEY_NEW_RUN || can_leave();
    html! {
        <>
            { dialog_header(text::KEYS_TITLE, on) }
            <table class="keys">
                <tbody>
                    { for keys::LIST.iter().filter(is_available).map(|(keys, description)| html! {
                        <tr>
                            <th scope="row">{ for keys.iter().map(|key| html! { <kbd>{ *key }</kbd> }) }</th>
                            <td>{ *description }</td>
                        </tr>
                    }) }
                </tbody>
            </table>
            { Button { class: "introduce", ..Button::new(AGAIN, introduction::restart_msg()) }.view(on) }
            <label class="check">
                <input type="checkbox" checked={*shortcuts_enabled} {onchange} />{ text::KEYS_ON }
            </label>
        </>
    }
}
