//! The modal `<dialog>`: opening, closing, and its header.

use super::buttons::close_button;
use super::memoized_component::on_event;
use crate::page::common::dom::query::{find, host_has_focus};
use crate::page::common::message::Msg;
use raftglass_text::Label;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlDialogElement};
use yew::{Callback, Event, Html, TargetCast as _, html};

/// Attribute that marks a dialog as opened by the page. The user may have closed it since: the browser
/// reports that only in the next frame, and the page may be re-rendered before then.
const OPENED_ATTRIBUTE: &str = "data-seen";

/// Closes all open dialogs, so that the browser restores the previous focus and the same dialog can be opened
/// again.
pub fn close() {
    while let Some(dialog) = find("dialog[open], dialog[data-seen]") {
        dialog.unchecked_ref::<HtmlDialogElement>().close();
        dialog.remove_attribute(OPENED_ATTRIBUTE).ok();
    }
}

/// Shows a newly rendered dialog below `root` as a modal. A closed dialog is no longer rendered.
pub fn open(root: &Element) {
    let new = root.query_selector("dialog:not([open], [data-seen])").ok().flatten();
    if let Some(dialog) = new.and_then(|dialog| dialog.dyn_into::<HtmlDialogElement>().ok()) {
        // A dialog that a figure opens by itself must not take the focus, which would scroll the host page.
        dialog.toggle_attribute_with_force("inert", host_has_focus()).ok();
        dialog.show_modal().ok();
        dialog.remove_attribute("inert").ok();
        dialog.set_attribute(OPENED_ATTRIBUTE, "").ok();
    }
}

/// Returns whether a dialog is open. Only the browser knows that, because it reports Escape a frame late.
pub fn is_open() -> bool {
    find("dialog[open]").is_some()
}

/// Returns whether the browser has closed a dialog, for example on Escape, and the page has not shown another
/// one since.
pub fn is_dismissed() -> bool {
    find("dialog[data-seen]:not([open])").is_some()
}

/// Returns the handler of a dialog's `close` event, which sends the message that `closed` returns. Browsers
/// fire the event a frame late, so it is ignored if the dialog is open again by then.
pub fn on_close(on: &Callback<Msg>, closed: impl Fn() -> Msg + 'static) -> Callback<Event> {
    on_event(on, move |event: Event| {
        let open = event.target_dyn_into::<HtmlDialogElement>().is_some_and(|dialog| dialog.open());
        (!open).then(&closed)
    })
}

pub fn dialog_header(title: Label, on: &Callback<Msg>) -> Html {
    html! { <header><h2 id="dialog-title">{ title }</h2>{ close_button(on, Msg::Dialog(None)) }</header> }
}
