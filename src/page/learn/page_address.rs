//! The page's URL while a lesson or a challenge is open: a bookmark opens it again, and *Back* leads to the run before.

use crate::page::browser;
use crate::page::context::RunState;
use crate::page::message::order::{Order, RunSource};
use gloo_events::EventListener;
use wasm_bindgen::JsValue;
use web_sys::window;

/// The query parameters that say what is open. The others say how the page looks, and stay.
const CONTENT_PARAMETERS: [&str; 11] = [
    "lesson",
    "challenge",
    "practice",
    "learn",
    "script",
    "script-url",
    "servers",
    "seed",
    "at",
    "paused",
    "autoplay",
];

/// Puts `parameter=name` into the URL; with `push`, as a new entry of the tab's history.
pub fn show(parameter: &str, name: &str, push: bool) {
    _ = change(&CONTENT_PARAMETERS, Some(format!("{parameter}={name}")), push);
}

/// Removes the lesson, challenge or question from the URL.
pub fn forget() {
    _ = change(&CONTENT_PARAMETERS[..3], None, false);
}

/// Removes some parameters, and adds one. Does nothing in an iframe, whose address belongs to the host page.
fn change(without: &[&str], with: Option<String>, push: bool) -> Option<()> {
    let window = window().filter(|window| window.parent().ok().flatten().as_ref() == Some(window))?;
    let (location, history) = (window.location(), window.history().ok()?);
    let (path, query) = (location.pathname().ok()?, location.search().ok()?);
    let stays =
        |pair: &&str| !pair.is_empty() && !without.contains(&pair.split('=').next().unwrap_or_default());
    let before = query.trim_start_matches('?').split('&').filter(stays).map(str::to_owned);
    let query = with.into_iter().chain(before).collect::<Vec<_>>().join("&");
    let address = if query.is_empty() { path } else { format!("{path}?{query}") };
    // Where that is not allowed, the address stays.
    if push {
        history.push_state_with_url(&JsValue::NULL, "", Some(&address)).ok()
    } else {
        history.replace_state_with_url(&history.state().ok()?, "", Some(&address)).ok()
    }
}

/// Opens the run of a history entry when the browser's *Back* or *Forward* leads there.
pub fn listen(run: &RunState) -> Option<EventListener> {
    let (window, run, on) = (window()?, run.session.run().cloned(), run.on.clone());
    Some(EventListener::new(&window, "popstate", move |_| match browser::last_here() {
        Some(there) if Some(&there) != run.as_ref() => on.emit(Order::of(RunSource::Saved(there)).into()),
        _ => {}
    }))
}
