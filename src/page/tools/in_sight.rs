//! Scrolls the details panel into view when the selection changes: on a phone it is far below the cluster.

use crate::page::context::RunState;
use crate::page::message::Selection;

/// How much of the panel has to be visible, in CSS pixels: its buttons.
const MIN_VISIBLE: f64 = 160.0;

#[derive(Default)]
pub struct DetailsScroller {
    selection: Selection,
}

impl DetailsScroller {
    pub fn refresh(&mut self, run: &RunState) {
        let before = std::mem::replace(&mut self.selection, *run.selection);
        // An entry of a log is looked at where it is.
        if before != self.selection && !matches!(self.selection, Selection::Nothing | Selection::Entry(..)) {
            scroll_to_details();
        }
    }
}

/// Does nothing where the page is only as high as the viewport.
fn scroll_to_details() -> Option<()> {
    let window = web_sys::window()?;
    let document = window.document()?;
    let bounds = |selector| Some(document.query_selector(selector).ok()??.get_bounding_client_rect());
    let (stage, details) = (bounds(".stage")?, bounds("[data-panel=details]")?);
    let height = window.inner_height().ok()?.as_f64()?;
    if details.top() < stage.bottom() || details.top() > height - MIN_VISIBLE {
        window.scroll_by_with_x_and_y(0.0, details.top() - stage.height());
    }
    Some(())
}
