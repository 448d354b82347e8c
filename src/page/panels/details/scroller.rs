//! Scrolls the details panel into view when the selection changes: on a phone it is far below the cluster.

use crate::page::common::message::Selection;
use crate::page::common::run_state::RunState;

/// Minimum visible height of the details panel, enough for its buttons, in CSS pixels.
const MIN_VISIBLE_HEIGHT: f64 = 160.0;

#[derive(Default)]
pub struct DetailsScroller {
    selection: Selection,
}

impl DetailsScroller {
    pub fn refresh(&mut self, run: &RunState) {
        let before = std::mem::replace(&mut self.selection, *run.selection);
        // Do not scroll away from a selected log entry.
        if before != self.selection && !matches!(self.selection, Selection::Nothing | Selection::Entry(..)) {
            scroll_to_details();
        }
    }
}

/// Scrolls the page to the details panel if it is overlapped by the stage or mostly below the viewport. Has
/// no effect if the page fits into the viewport.
fn scroll_to_details() -> Option<()> {
    let window = web_sys::window()?;
    let document = window.document()?;
    let bounds = |selector| Some(document.query_selector(selector).ok()??.get_bounding_client_rect());
    let (stage, details) = (bounds(".stage")?, bounds("[data-panel=details]")?);
    let height = window.inner_height().ok()?.as_f64()?;
    if details.top() < stage.bottom() || details.top() > height - MIN_VISIBLE_HEIGHT {
        // Browsers round the distance, which could cut off the top of the stage.
        window.scroll_by_with_x_and_y(0.0, (details.top() - stage.height()).floor());
    }
    Some(())
}
