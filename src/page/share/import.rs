//! Imports runs and traces from links in the URL and from files.

use crate::page::common::browser;
use crate::page::common::dom::url::shows_exits;
use crate::page::common::message::Msg;
use crate::page::common::message::imports::ImportMsg;
use crate::page::common::message::open_request::RunSource;
use raftglass_run::share::names_run;
use raftglass_text::Label;
use web_sys::{HtmlInputElement, window};
use yew::{Callback, Event, Html, TargetCast as _, html};

/// Returns the URL's fragment if it has the form of a shared run.
pub fn run_fragment() -> Option<String> {
    window()?.location().hash().ok().filter(|fragment| names_run(fragment))
}

/// Returns what to open at startup: a file that was dropped before the application started, or else a shared
/// run in the URL. Returns `None` if there is neither.
pub fn startup_source() -> Option<RunSource> {
    let file = browser::early_file().is_some() && shows_exits();
    file.then_some(RunSource::File).or_else(|| run_fragment().map(|_| RunSource::Link))
}

/// Renders a file picker for runs, scripts and traces. It accepts any file, since a trace may have any name.
pub fn file_picker(label: Label, on: &Callback<Msg>) -> Html {
    let on = on.clone();
    let onchange = Callback::from(move |event: Event| {
        if let Some(file) =
            event.target_dyn_into::<HtmlInputElement>().and_then(|field| field.files()?.get(0))
        {
            on.emit(Msg::Dialog(None));
            on.emit(ImportMsg::File(file).into());
        }
    });
    html! { <label class="button">{ label }<input type="file" {onchange} /></label> }
}
