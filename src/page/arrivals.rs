//! Incoming runs and traces: links in the address, and files.

mod history;
pub mod inbox;
mod notes_view;
mod served;
mod trace_view;
pub mod traces;

use crate::page::browser;
use crate::page::message::Msg;
use crate::page::message::arrivals::ArrivalMsg;
use crate::page::message::order::RunSource;
use raftglass_run::share::names_run;
use raftglass_text::Label;
use web_sys::{HtmlInputElement, window};
use yew::{Callback, Event, Html, TargetCast as _, html};

/// The fragment of the page's address, if it is meant to hold a run.
pub fn link() -> Option<String> {
    window()?.location().hash().ok().filter(|fragment| names_run(fragment))
}

/// The file or link that was there before the program started.
pub fn arrived() -> Option<RunSource> {
    let file = browser::early_file().is_some();
    file.then_some(RunSource::File).or_else(|| link().map(|_| RunSource::Link))
}

/// A file picker for runs, scripts and traces. It accepts any file, since a trace may have any name.
pub fn choose_file(word: Label, on: &Callback<Msg>) -> Html {
    let on = on.clone();
    let onchange = Callback::from(move |event: Event| {
        if let Some(file) =
            event.target_dyn_into::<HtmlInputElement>().and_then(|field| field.files()?.get(0))
        {
            on.emit(Msg::Dialog(None));
            on.emit(ArrivalMsg::File(file).into());
        }
    });
    html! { <label class="button">{ word }<input type="file" {onchange} /></label> }
}
