//! Carries the position in an unsaved lesson across the reload after an update of the site. It is appended to
//! the window's name, which works even in a frame without storage.

use js_sys::{decode_uri_component, encode_uri_component};
use raftglass_view::learn::task::TaskNote;
use web_sys::window;

const MARKER: &str = "&reload-position=";

/// Stores the position for the next load of the page.
pub fn save(position: &TaskNote) -> Option<()> {
    let (window, position) = (window()?, String::from(encode_uri_component(&position.to_string())));
    window.set_name(&format!("{}{MARKER}{position}", window.name().ok()?)).ok()
}

/// Removes and returns the stored position.
pub fn take() -> Option<TaskNote> {
    let window = window()?;
    let name = window.name().ok()?;
    let (original, _) = name.split_once(MARKER)?;
    window.set_name(original).ok()?;
    TaskNote::read(&String::from(decode_uri_component(name.rsplit(MARKER).next()?).ok()?))
}
