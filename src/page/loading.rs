//! The placeholder of a lazily loaded view: a progress bar, or an error with a retry button.

use crate::page::message::{Dialog, Msg};
use crate::page::widgets::buttons::Button;
use crate::page::widgets::dialog::dialog_header;
use raftglass_text::{self as text, Label, lessons, palette, write_raft};
use yew::{Callback, Html, html};

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Loading {
    /// Not requested yet.
    #[default]
    Waits,
    Fetching,
    Missing {
        /// Whether the cause is a newer version on the web server.
        outdated: bool,
    },
}

impl Loading {
    pub fn view(self, on: &Callback<Msg>) -> Html {
        let Loading::Missing { outdated } = self else { return progress(text::FETCHING, (0, 0)) };
        let why = if outdated { text::OUTDATED } else { text::LATER_NOT_FETCHED };
        html! { <><p role="alert">{ why }</p>{ try_again(outdated, Msg::LoadViews, on) }</> }
    }

    pub fn panel(self, on: &Callback<Msg>) -> Html {
        html! { <div class="panel hint">{ self.view(on) }</div> }
    }

    pub fn dialog(self, which: Dialog, on: &Callback<Msg>) -> Html {
        let title = match which {
            Dialog::Learn => lessons::LEARN,
            Dialog::NewRun => text::NEW_RUN,
            Dialog::Share => text::SHARE_TITLE,
            Dialog::Palette => palette::PALETTE,
            Dialog::Panels => text::PANELS,
            Dialog::Help => text::KEYS_TITLE,
            Dialog::WriteRaft => write_raft::WRITE_RAFT,
            Dialog::Picture | Dialog::File | Dialog::Embed | Dialog::Debug => text::NAME,
        };
        html! {
            <div class="coming">
                { dialog_header(title, on) }
                { self.view(on) }
            </div>
        }
    }
}

/// A progress bar; indeterminate if `all` is 0.
pub fn progress(doing: Label, (done, all): (u64, u64)) -> Html {
    let (max, value) = if all > 0 { (Some(all.to_string()), Some(done.to_string())) } else { (None, None) };
    html! { <><p role="status">{ doing }</p><progress {max} {value} aria-label={doing}></progress></> }
}

/// The retry button. An outdated page has to be reloaded instead.
pub fn try_again(outdated: bool, again: Msg, on: &Callback<Msg>) -> Html {
    let (word, msg) = if outdated { (text::RELOAD, Msg::Reload) } else { (text::TRY_AGAIN, again) };
    html! { <p class="choices">{ Button { class: "main", ..Button::new(word, msg) }.view(on) }</p> }
}
