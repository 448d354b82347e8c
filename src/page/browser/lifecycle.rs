//! The page's lifecycle: detecting a new version, reloading, and the last chance to save before unload.

use gloo_events::EventListener;
use js_sys::{Function, Promise, Reflect};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Whether the server has a newer version, so that parts of this one may be gone. Asks the loader, `www/boot.js`.
pub async fn is_outdated() -> bool {
    async fn ask_loader() -> Option<bool> {
        let ask = Reflect::get(&js_sys::global(), &"raftglassIsOutdated".into()).ok()?;
        let answer = ask.dyn_into::<Function>().ok()?.call0(&JsValue::UNDEFINED).ok()?;
        JsFuture::from(answer.dyn_into::<Promise>().ok()?).await.ok()?.as_bool()
    }
    ask_loader().await.unwrap_or(false)
}

/// Rejects the embedding page's pending call, because the part of the program that answers is missing. It may call again.
pub fn cannot_answer(sentence: &str) {
    let callback = Reflect::get(&js_sys::global(), &"raftglassCannotAnswer".into());
    if let Some(callback) = callback.ok().and_then(|callback| callback.dyn_into::<Function>().ok()) {
        // The embedding page may be gone.
        let _ = callback.call2(&JsValue::UNDEFINED, &sentence.into(), &"next".into());
    }
}

/// Reloads the page, with this fragment in its address if there is one.
pub fn reload(fragment: Option<&str>) {
    let Some(window) = web_sys::window() else { return };
    if let (Some(fragment), Ok(history)) = (fragment, window.history()) {
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&format!("#{fragment}")));
    }
    // A failure could not be shown anywhere.
    let _ = window.location().reload();
}

/// Calls a function on `pagehide` and when the tab is hidden, after which phones may close it without an event. Stops when
/// dropped.
pub struct Leaving {
    _listeners: [EventListener; 2],
}

impl Leaving {
    /// `None` where there is no window.
    #[must_use]
    pub fn new(leave: impl FnMut() + 'static) -> Option<Leaving> {
        let window = web_sys::window()?;
        let document = window.document()?;
        let shown = document.clone();
        let leave = Rc::new(RefCell::new(leave));
        let hidden = Rc::clone(&leave);
        Some(Leaving {
            _listeners: [
                EventListener::new(&window, "pagehide", move |_| leave.borrow_mut()()),
                EventListener::new(&document, "visibilitychange", move |_| {
                    if shown.hidden() {
                        hidden.borrow_mut()();
                    }
                }),
            ],
        })
    }
}
