//! Passes the keyboard focus to *Play* when the control that had it is gone: after the introduction, after *Now*, and
//! in a new run. Tasks and cards keep their own focus.

use crate::page::common::dom::key_press::is_in;
use crate::page::common::dom::query::{find, focus_without_scrolling, focused, host_has_focus};
use web_sys::Element;

/// The selector of the controls that disappear when they are used.
const VANISHING: &str = ".introduction, .head, .tl-now";
const PLAY: &str = ".page:not(.guided, .introducing) .transport .play";

#[derive(Default)]
pub struct LostFocus {
    /// The vanishing control that had the focus last.
    control: Option<Element>,
}

impl LostFocus {
    /// Notes the focused control before a message is handled. `in_new_run_dialog` adds that dialog's controls.
    pub fn before_update(&mut self, in_new_run_dialog: bool) {
        if let Some(element) = focused().filter(|element| element.tag_name() != "BODY") {
            self.control = (in_new_run_dialog || is_in(&element, VANISHING)).then_some(element);
        }
    }

    /// Focuses *Play* if the noted control was removed or disabled. Returns `None` if the focus was not moved.
    pub fn after_render(&mut self) -> Option<()> {
        let control = self.control.as_ref()?;
        if control.is_connected() && !control.has_attribute("disabled") {
            return None;
        }
        let active = focused()?;
        let is_lost = active == *control || active.tag_name() == "BODY";
        if !is_lost || host_has_focus() {
            return None;
        }
        focus_without_scrolling(&find(PLAY)?);
        self.control = None;
        Some(())
    }
}
