//! The state of the page as it was last rendered, for event listeners and observers, which cannot borrow the app.

use raftglass_embed::Layout;
use std::cell::Cell;

/// A summary of the rendered page. The default is a page without a run.
#[derive(Clone, Copy, Default)]
pub struct Screen {
    /// Whether the page is a figure in another page.
    pub is_figure: bool,
    /// Whether *Write Raft* covers the cluster.
    pub is_covered: bool,
    /// The layout of the panels, if they are shown.
    pub panels: Option<Layout>,
    /// Whether a challenge is open. A playable figure is one, too.
    pub is_challenge: bool,
    pub is_playable: bool,
    /// Whether the servers are drawn. That waits until the stage has been measured.
    pub has_servers: bool,
    /// Whether the card of the selection or of *Why?* is open.
    pub has_card: bool,
}

thread_local! {
    static RENDERED: Cell<Screen> = Cell::default();
}

impl Screen {
    /// Returns the page as it was last rendered.
    pub fn current() -> Screen {
        RENDERED.get()
    }

    /// Records that the app has rendered this page.
    pub fn publish(self) {
        RENDERED.set(self);
    }

    /// Returns whether a playable figure is shown without the panels, so that only its buttons act.
    pub fn has_only_buttons(self) -> bool {
        self.is_playable && self.panels.is_none()
    }
}
