//! *Write Raft*: an editor for a student's program, and the lab's tests for it. Loaded lazily when its page
//! opens; `app/write_page.rs` navigates there.

mod editor;
mod program;
mod program_error;
mod recorded_program;
mod reference;
mod remarks;
mod result_storage;
mod results;
mod source;
mod source_controls;
mod source_events;
pub mod testing;
mod tests_panel;
mod versions;
mod workbench;
mod worker_pool;

pub use program::is_test_worker;

use crate::page::common::message::Msg;
use crate::page::common::widgets::buttons::icon_button;
use crate::page::common::widgets::icons;
use raftglass_text::{self as text, Language};
use yew::{Callback, Html, Properties, html};

/// A function that renders *Write Raft*.
pub type Draw = fn(Props) -> Html;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// Whether the page is in front of the cluster. It stays mounted while it is not.
    pub shown: bool,
    /// Whether a host page has embedded *Write Raft* alone, without a cluster to return to.
    pub standalone: bool,
    pub dark: bool,
    pub language: Language,
    /// The app's notices.
    pub notices: Html,
    pub on: Callback<Msg>,
}

/// Renders *Write Raft*. This is the entry point of the lazily loaded `write` chunk.
pub fn draw(props: Props) -> Html {
    html! { <workbench::Workbench ..props /> }
}

/// Renders the button that leads back to the cluster.
pub fn back_button(on: &Callback<Msg>) -> Html {
    icon_button("back", text::traces::BACK, icons::BACK, Some(text::traces::BACK), on, Msg::WriteRaft(false))
}
