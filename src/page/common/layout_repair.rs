//! Repairs a stored or linked layout of the panels.

use raftglass_embed::{Dock, Layout, Panel};

/// Moves the logs to the bottom dock if they share the side dock, whose other panels they would close. A panel
/// that is open at the bottom stays open.
pub fn repaired(layout: Layout) -> Layout {
    if layout.place(Panel::Logs) != Some(Dock::Side) || layout.panels(Dock::Side).count() == 1 {
        return layout;
    }
    let open_panel = layout.front(Dock::Bottom).unwrap_or(Panel::Logs);
    layout.moving(Panel::Logs, Some(Dock::Bottom)).raising(open_panel)
}
