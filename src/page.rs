//! The page itself: yew components, one loop of frames, and what is moved by hand in each frame.
//!
//! `app` holds the run and the page's own state. Everything a user does becomes a `Msg`; whatever changes the
//! world goes on as an action. After each frame the components whose values have changed are drawn again, and
//! `motion` moves messages, timers and the clock. The view models that the components draw are in [`raftglass_view`].
//!
//! | folder | contents |
//! |---|---|
//! | `app`, `open_run` | the root component, and the run that is open |
//! | `tools`, `arrivals`, `write_raft` | lazily loaded parts: palette, sharing, the host page, imported files, the editor |
//! | `stage`, `timeline`, `panels`, `learn` | the views of a run |
//! | `widgets` | small shared components |
//! | `message` | the messages that components send to the app |
//! | `dom`, `browser` | helpers for the DOM; animation frames, storage and locks |

mod app;
mod arranging;
mod arrivals;
pub(crate) mod browser;
mod command_line;
mod context;
mod controls;
mod debugging;
mod dialogs;
mod dock;
mod dock_sizes;
mod dom;
mod empty_state;
mod header;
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
mod remembered;
mod resize_handle;
mod runs;
mod safety_stop;
mod snapshot;
mod stage;
mod style_sheet;
mod theme;
mod timeline;
mod tools;
mod widgets;
mod write_raft;

use app::App;
use raftglass_text::Language;

/// Draws the page into the element `#app`, and reports a panic to the page's loader. It stays there. In a worker, where
/// there is no page, it does what the worker is for.
pub fn mount() {
    let document = web_sys::window().and_then(|window| window.document());
    let Some(document) = document else {
        return wasm_bindgen_futures::spawn_local(lazy::work());
    };
    if let Some(root) = document.document_element() {
        // The loader names it when something goes wrong.
        root.set_attribute("data-engine", &raftglass_sim::ENGINE.to_string()).ok();
    }
    crate::page::browser::rescue::install();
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
