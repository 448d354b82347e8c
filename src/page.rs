//! The web page: a yew application with a single animation loop.
//!
//! `app` owns the open run and the page's state. Each user input becomes a `Msg`, and each change to the
//! simulated cluster becomes an action. After each frame, the components whose values have changed are
//! rendered again, and `motion` updates messages, timers and the clock directly in the DOM. The view models
//! that the components render are in [`raftglass_view`].
//!
//! | folder | contents |
//! |---|---|
//! | `app`, `open_run` | the root component, and the run that is open |
//! | `tools`, `imports`, `write_raft` | lazily loaded parts: palette, sharing, the host page, imported files, the editor |
//! | `stage`, `timeline`, `panels`, `learn` | the views of a run |
//! | `widgets` | small shared components |
//! | `message` | the messages that components send to the app |
//! | `dom`, `browser` | helpers for the DOM; animation frames, storage and locks |

mod app;
pub(crate) mod browser;
mod cached_view_models;
mod command_input;
mod controls;
mod debug_dialog;
mod dialogs;
mod dock_sizes;
mod dock_tabs;
mod dom;
mod embedding;
mod empty_state;
mod exits;
mod header;
mod imports;
mod keyboard;
mod languages;
mod lazy;
mod learn;
mod loading;
mod message;
mod notices;
mod open_run;
mod opening;
pub(crate) mod panels;
mod panels_dialog;
mod preferences;
mod resize_handle;
mod run_state;
mod safety_stop;
mod saved_runs;
mod stage;
mod style_sheet;
mod theme;
mod timeline;
mod tools;
mod widgets;
mod write_raft;

use app::App;
use raftglass_text::Language;

/// Installs the panic hook and mounts the application in the element `#app`. In a Web Worker, which has no
/// document, runs the worker's job instead.
pub fn mount() {
    let document = web_sys::window().and_then(|window| window.document());
    let Some(document) = document else {
        return wasm_bindgen_futures::spawn_local(lazy::run_worker());
    };
    if let Some(root) = document.document_element() {
        // The loader, `www/boot.js`, includes the engine version in its error reports.
        root.set_attribute("data-engine", &raftglass_sim::ENGINE.to_string()).ok();
    }
    crate::page::browser::rescue::install();
    let Some(element) = document.get_element_by_id("app") else { return };
    // These need the lessons at once, so the download starts before the first render.
    let options = dom::url::options();
    if options.embed || options.script.is_some() {
        lazy::preload(lazy::Level::Lessons);
    }
    match languages::preferred() {
        Language::English => {
            languages::activate(None);
            mount_at(element);
        }
        other => wasm_bindgen_futures::spawn_local(async move {
            languages::activate(languages::fetch(other).await.flatten());
            mount_at(element);
        }),
    }
}

/// A handle to the mounted application. Dropping the handle leaves the application running.
pub struct Mounted(yew::AppHandle<App>);

impl Mounted {
    /// Removes the application from the DOM and releases its run's lock for other tabs.
    pub fn unmount(self) {
        self.0.destroy();
    }
}

/// Mounts the application in an element, replacing the element's children.
pub fn mount_at(element: web_sys::Element) -> Mounted {
    Mounted(yew::Renderer::<App>::with_root(element).render())
}
