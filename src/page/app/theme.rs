//! The light or dark theme. It follows `prefers-color-scheme` until the user chooses one.

use gloo_events::EventListener;
use raftglass_embed as embed;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, MediaQueryListEvent};

/// The page's color theme, applied through the root element's `data-theme` attribute.
pub struct Theme {
    root: Element,
    /// The listener for `prefers-color-scheme`; `None` once the user has chosen a theme.
    system_listener: Option<EventListener>,
}

impl Theme {
    pub fn new(theme: embed::Theme) -> Option<Theme> {
        let root = web_sys::window()?.document()?.document_element()?;
        let mut themed = Theme { root, system_listener: None };
        themed.choose(theme);
        Some(themed)
    }

    pub fn is_dark(&self) -> bool {
        self.root.get_attribute("data-theme").as_deref() == Some("dark")
    }

    /// Returns the light theme if the page is dark, and the dark one otherwise.
    pub fn opposite(&self) -> embed::Theme {
        if self.is_dark() { embed::Theme::Light } else { embed::Theme::Dark }
    }

    pub fn choose(&mut self, theme: embed::Theme) {
        self.system_listener = None;
        match theme {
            embed::Theme::Auto => self.system_listener = follow_system(&self.root),
            chosen => set(&self.root, chosen == embed::Theme::Dark),
        }
    }
}

fn follow_system(root: &Element) -> Option<EventListener> {
    let query = web_sys::window()?.match_media("(prefers-color-scheme: dark)").ok().flatten()?;
    set(root, query.matches());
    let changed = root.clone();
    Some(EventListener::new(&query, "change", move |event| {
        if let Some(event) = event.dyn_ref::<MediaQueryListEvent>() {
            set(&changed, event.matches());
        }
    }))
}

fn set(root: &Element, dark: bool) {
    root.set_attribute("data-theme", if dark { "dark" } else { "light" }).ok();
}
