//! The modal `<dialog>`: opening, closing, and its header.

use super::buttons::close_button;
use super::part::on_event;
use crate::page::message::Msg;
use raftglass_text::Label;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlDialogElement};
use yew::{Callback, Event, Html, TargetCast as _, html};

/// Marks a dialog that was opened. Somebody may have closed it since: the browser tells that only with the next frame, and
/// the page may be drawn again before.
const SEEN: &str = "data-seen";

/// Closes the dialog that is open, so that the browser gives the focus back to where it was. The same one can be opened then.
pub fn close() {
    let document = web_sys::window().and_then(|window| window.document());
    let next = || document.as_ref()?.query_selector("dialog[open], dialog[data-seen]").ok().flatten();
    while let Some(dialog) = next().and_then(|dialog| dialog.dyn_into::<HtmlDialogElement>().ok()) {
        dialog.close();
        dialog.remove_attribute(SEEN).ok();
    }
}

/// Opens the dialog that has just been drawn; it is not drawn any more once it is closed.
pub fn open(root: &Element) {
    let new = root.query_selector("dialog:not([open], [data-seen])").ok().flatten();
    if let Some(dialog) = new.and_then(|dialog| dialog.dyn_into::<HtmlDialogElement>().ok()) {
        dialog.show_modal().ok();
        dialog.set_attribute(SEEN, "").ok();
    }
}

/// Whether the browser has closed a dialog, for Escape, and the page has shown no other one since.
pub fn is_dismissed() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    document.is_some_and(|it| matches!(it.query_selector("dialog[data-seen]:not([open])"), Ok(Some(_))))
}

/// The `close` handler. Browsers fire it a frame late: if the dialog is open again by then, it stays.
pub fn on_close(on: &Callback<Msg>, closed: impl Fn() -> Msg + 'static) -> Callback<Event> {
    on_event(on, move |event: Event| {
        let open = event.target_dyn_into::<HtmlDialogElement>().is_some_and(|dialog| dialog.open());
        (!open).then(&closed)
    })
}

pub fn dialog_header(title: Label, on: &Callback<Msg>) -> Html {
    html! { <header><h2 id="dialog-title">{ title }</h2>{ close_button(on, Msg::Dialog(None)) }</header> }
}
