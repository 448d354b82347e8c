//! The page itself: yew components, one loop of frames, and what is moved by hand in each frame.
//!
//! `app` holds the run and the page's own state. Everything a user does becomes a `Msg`; whatever changes the
//! world goes on as an action. After each frame the components whose values have changed are drawn again, and
//! `motion` moves messages, timers and the clock.

mod app;
mod arranging;
mod arrivals;
mod command_line;
mod controls;
mod debugging;
mod dialogs;
mod dock;
mod dock_sizes;
mod empty_state;
mod header;
mod keyboard;
mod languages;
mod lazy;
mod loading;
mod notices;
mod open_run;
mod opening;
mod remembered;
mod resize_handle;
mod runs;
mod snapshot;
mod style_sheet;
mod theme;
mod tools;
mod write_raft;

use crate::text::Language;
use app::App;

/// Draws the page into the element `#app`, and reports a panic to the page's loader. It stays there. In a worker, where
/// there is no page, it does what the worker is for.
pub fn mount() {
    let document = web_sys::window().and_then(|window| window.document());
    let Some(document) = document else {
        return wasm_bindgen_futures::spawn_local(lazy::work());
    };
    if let Some(root) = document.document_element() {
        // The loader names it when something goes wrong.
        root.set_attribute("data-engine", &crate::sim::ENGINE.to_string()).ok();
    }
    crate::browser::rescue::install();
    let Some(place) = document.get_element_by_id("app") else { return };
    match languages::wanted() {
        Language::English => {
            languages::say(None);
            mount_at(place);
        }
        other => wasm_bindgen_futures::spawn_local(async move {
            languages::say(languages::fetch(other).await.flatten());
            mount_at(place);
        }),
    }
}

/// The page, drawn somewhere. Dropping it leaves it there.
pub struct Mounted(yew::AppHandle<App>);

impl Mounted {
    /// Takes the page away, and gives its run back to other tabs.
    pub fn unmount(self) {
        self.0.destroy();
    }
}

/// Draws the page into an element, in the place of what is in there.
pub fn mount_at(place: web_sys::Element) -> Mounted {
    Mounted(yew::Renderer::<App>::with_root(place).render())
}
