//! The attributes through which the page tells a browser test what it is doing. They are set only if WebDriver
//! controls the browser.

use super::App;
use super::empty_state::EmptyState;
use super::open_run::OpenRun;
use crate::page::app::lazy;
use crate::page::common::dom::js;
use crate::page::common::widgets::loading::Loading;
use web_sys::Element;

/// Returns whether WebDriver controls the browser.
pub(super) fn is_automated() -> bool {
    let flag = web_sys::window().and_then(|window| js::property(&window.navigator(), "webdriver"));
    flag.is_some_and(|flag| flag.is_truthy())
}

fn set_attribute(element: &Element, name: &str, value: Option<&str>) {
    match value {
        Some(value) => element.set_attribute(name, value).ok(),
        None => element.remove_attribute(name).ok(),
    };
}

impl App {
    /// Updates two attributes, before a render (`rendered` is false) and after it:
    ///
    /// * `data-busy` on `<html>` is present while a render is pending, a run is being opened, or the screen lacks
    ///   code that has not failed to load.
    /// * `data-digest` on the root element is the hash of a paused cluster's state. It is absent while a render is
    ///   pending, so a test that finds it sees all of that state.
    pub(super) fn update_test_signals(&mut self, rendered: bool) {
        let Some(root) = self.root.cast::<Element>().filter(|_| self.automated) else { return };
        if let Some(html) = root.owner_document().and_then(|document| document.document_element()) {
            set_attribute(&html, "data-busy", (!rendered || self.is_loading()).then_some(""));
        }
        let digest = self.run.as_ref().filter(|_| rendered).and_then(OpenRun::digest);
        if digest != self.digest {
            set_attribute(&root, "data-digest", digest.as_deref());
            self.digest = digest;
        }
    }

    fn is_loading(&self) -> bool {
        let has_failed = self.run.is_none() && !matches!(self.empty_state, EmptyState::Opening { .. });
        let lacks_views = match self.loading {
            Loading::NotRequested => self.run.is_some(),
            Loading::Fetching => {
                self.run.as_ref().map_or(lazy::loaded().level, |run| run.level) < self.needed_level()
            }
            Loading::Failed { .. } => false,
        };
        let lacks_picture = self.run.as_ref().is_some_and(|run| run.tools_status().is_loading);
        self.pending.is_some() && !has_failed || lacks_views || lacks_picture || self.write_page.is_loading()
    }
}
