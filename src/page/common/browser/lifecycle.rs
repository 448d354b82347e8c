//! The page's lifecycle: detecting a new version, reloading, and the last chance to save before unload.

use crate::page::common::dom::js;
use gloo_events::EventListener;
use js_sys::global;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;

/// Returns whether the web server has a newer version of the page, in which case this version's chunks may be
/// gone. The check is done by `www/boot.js`.
pub async fn is_outdated() -> bool {
    js::call_async(&global(), "raftglassIsOutdated", &[]).await.is_some_and(|answer| answer == true)
}

/// Rejects the host page's pending call with an error message, because the code that handles calls could not
/// be loaded. The host page may call again.
pub fn reject_host_call(message: &str) {
    // The host page may be gone.
    js::call(&global(), "raftglassCannotAnswer", &[&message.into(), &"next".into()]);
}

/// Reloads the page, after setting the URL's fragment if one is given.
pub fn reload(fragment: Option<&str>) {
    let Some(window) = web_sys::window() else { return };
    if let (Some(fragment), Ok(history)) = (fragment, window.history()) {
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&format!("#{fragment}")));
    }
    // There is nowhere to report a failure.
    let _ = window.location().reload();
}

/// A listener that calls a function on `pagehide` and when the tab is hidden, after which phones may close
/// the tab without an event. Dropping it removes the listeners.
pub struct PageHideListener {
    _listeners: [EventListener; 2],
}

impl PageHideListener {
    /// Registers `on_leave`. Returns `None` if there is no window.
    #[must_use]
    pub fn new(on_leave: impl FnMut() + 'static) -> Option<PageHideListener> {
        let window = web_sys::window()?;
        let document = window.document()?;
        let page = document.clone();
        let on_leave = Rc::new(RefCell::new(on_leave));
        let on_hide = Rc::clone(&on_leave);
        Some(PageHideListener {
            _listeners: [
                EventListener::new(&window, "pagehide", move |_| on_leave.borrow_mut()()),
                EventListener::new(&document, "visibilitychange", move |_| {
                    if page.hidden() {
                        on_hide.borrow_mut()();
                    }
                }),
            ],
        })
    }
}
