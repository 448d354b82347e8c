//! Copies the text of a field to the clipboard.

use js_sys::{Function, Reflect};
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlElement, HtmlInputElement, HtmlTextAreaElement, window};
use yew::NodeRef;

/// The result of copying text to the clipboard.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CopyResult {
    Copied,
    /// The browser denied the copy. The text is selected, so that the user can copy it manually.
    Selected,
}

/// Copies `text` to the clipboard and calls `done` with the result. `field` must hold the same text, for the
/// fallback.
pub fn copy(text: &str, field: &NodeRef, done: impl Fn(CopyResult) + 'static) {
    let (text, field) = (text.to_owned(), field.clone());
    spawn_local(async move {
        let copied = to_clipboard(&text).await.is_some() || copy_selected(&field).is_some();
        done(if copied { CopyResult::Copied } else { CopyResult::Selected });
    });
}

/// Writes text with the Clipboard API. Returns `None` if the API is missing, as outside a secure context, or
/// is denied, as in an iframe.
async fn to_clipboard(text: &str) -> Option<()> {
    let navigator = window()?.navigator();
    let clipboard = Reflect::get(&navigator, &"clipboard".into()).ok()?;
    if clipboard.is_undefined() {
        return None;
    }
    JsFuture::from(navigator.clipboard().write_text(text)).await.ok().map(drop)
}

/// Selects a field's text and copies it with `execCommand`. The text stays selected. Returns `None` if
/// copying fails.
fn copy_selected(field: &NodeRef) -> Option<()> {
    field.cast::<HtmlElement>()?.focus().ok()?;
    match field.cast::<HtmlInputElement>() {
        Some(input) => input.select(),
        None => field.cast::<HtmlTextAreaElement>()?.select(),
    }
    let document = window()?.document()?;
    let copy = Reflect::get(&document, &"execCommand".into()).ok()?.dyn_into::<Function>().ok()?;
    let copied = copy.call1(&document, &"copy".into()).ok()?;
    copied.is_truthy().then_some(())
}
