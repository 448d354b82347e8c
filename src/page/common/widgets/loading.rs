//! The placeholder of a lazily loaded view: a progress bar, or an error with a retry button.

use crate::page::common::message::{Dialog, Msg};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::dialog::dialog_header;
use raftglass_text::learn::lessons;
use raftglass_text::search::palette;
use raftglass_text::{self as text, Label};
use yew::{Callback, Html, html};

/// The loading state of the lazily loaded code of the panels and dialogs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Loading {
    /// The code has not been requested yet.
    #[default]
    NotRequested,
    Fetching,
    /// The code could not be fetched.
    Failed {
        /// Whether the cause is a newer version on the web server.
        outdated: bool,
    },
}

impl Loading {
    /// Renders a progress bar, or the error with a retry button.
    pub fn view(self, on: &Callback<Msg>) -> Html {
        let Loading::Failed { outdated } = self else { return progress_bar(text::FETCHING, (0, 0)) };
        html! { <><p role="alert">{ failure_text(outdated) }</p>{ retry_button(outdated, Msg::LoadViews, on) }</> }
    }

    /// Renders the placeholder for a panel.
    pub fn panel(self, on: &Callback<Msg>) -> Html {
        html! { <div class="panel hint">{ self.view(on) }</div> }
    }

    /// Renders the placeholder for a dialog, with its title.
    pub fn dialog(self, kind: Dialog, on: &Callback<Msg>) -> Html {
        let title = match kind {
            Dialog::Learn => lessons::LEARN,
            Dialog::NewRun => text::NEW_RUN,
            Dialog::Share => text::SHARE_TITLE,
            Dialog::Palette => palette::PALETTE,
            Dialog::Panels => text::PANELS,
            Dialog::Legend => text::LEGEND,
            Dialog::Help => text::KEYS_TITLE,
            Dialog::Picture
            | Dialog::Storyboard
            | Dialog::Grades
            | Dialog::File
            | Dialog::Embed
            | Dialog::Debug => text::NAME,
        };
        html! {
            <div class="coming">
                { dialog_header(title, on) }
                { self.view(on) }
            </div>
        }
    }
}

/// Renders a progress bar, which is indeterminate if `total` is 0.
pub fn progress_bar(label: Label, (done, total): (u64, u64)) -> Html {
    let (max, value) =
        if total > 0 { (Some(total.to_string()), Some(done.to_string())) } else { (None, None) };
    html! { <><p role="status">{ label }</p><progress {max} {value} aria-label={label}></progress></> }
}

/// Renders the retry button. For an outdated page, the button reloads the page instead.
pub fn retry_button(outdated: bool, retry: Msg, on: &Callback<Msg>) -> Html {
    let (label, msg) = if outdated { (text::RELOAD, Msg::Reload) } else { (text::TRY_AGAIN, retry) };
    html! { <p class="choices">{ Button { class: "main", ..Button::new(label, msg) }.view(on) }</p> }
}

pub fn failure_text(outdated: bool) -> Label {
    if outdated { text::OUTDATED } else { text::LATER_NOT_FETCHED }
}
