//! The button that opens a file.

use crate::page::common::message::imports::ImportMsg;
use crate::page::common::message::{Msg, exits};
use raftglass_text::Label;
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, TargetCast as _, html};

/// Renders a file picker for runs, scripts and traces. It accepts any file, since a trace may have any name.
pub fn file_picker(label: Label, on: &Callback<Msg>) -> Html {
    if !exits::accepts_files() {
        return Html::default();
    }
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
