//! Copies the text of a field to the clipboard.

use super::js;
use wasm_bindgen_futures::spawn_local;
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
    let clipboard = js::property(&window()?.navigator(), "clipboard")?;
    js::call_async(&clipboard, "writeText", &[&text.into()]).await.map(drop)
}

/// Selects a field's text and copies it with `execCommand`. The text stays selected. Returns `None` if
/// copying fails.
fn copy_selected(field: &NodeRef) -> Option<()> {
    field.cast::<HtmlElement>()?.focus().ok()?;
    match field.cast::<HtmlInputElement>() {
        Some(input) => input.select(),
        None => field.cast::<HtmlTextAreaElement>()?.select(),
    }
    let copied = js::call(&window()?.document()?.into(), "execCommand", &[&"copy".into()])?;
    copied.is_truthy().then_some(())
}
