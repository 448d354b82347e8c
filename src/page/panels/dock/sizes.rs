//! Writes the sizes of the docks (the panel areas beside and below the cluster) into CSS custom properties.

use crate::page::common::dom::query::set_style;
use raftglass_embed::{Dock, Layout};
use web_sys::Element;

/// The sizes of the two docks (panel areas) that were last written to the DOM, in CSS pixels.
#[derive(Default)]
pub struct DockSizes(Option<[Option<u16>; Dock::ALL.len()]>);

impl DockSizes {
    /// Writes the layout's dock sizes to the `page` element if they have changed. The style sheet clamps them
    /// to the viewport.
    pub fn apply(&mut self, page: &Element, layout: &Layout) {
        let sizes = Dock::ALL.map(|dock| layout.size(dock));
        if self.0.replace(sizes) != Some(sizes) {
            Dock::ALL.into_iter().for_each(|dock| set(page, dock, layout.size(dock)));
        }
    }
}

/// Sets a dock's size in CSS pixels; `None` restores the style sheet's default.
pub fn set(page: &Element, dock: Dock, size: Option<u16>) {
    let (name, sized) = match dock {
        Dock::Side => ("--side", "side-sized"),
        Dock::Bottom => ("--bottom", "bottom-sized"),
    };
    set_style(page, name, &size.map(|size| format!("{size}px")).unwrap_or_default());
    page.toggle_attribute_with_force(&format!("data-{sized}"), size.is_some()).ok();
}

/// Returns whether the window has room for the stage and the docks at once. Must match `www/styles/app/layout.css`.
pub fn docks_are_beside_stage() -> bool {
    let query = "(min-width: 45em) and (min-height: 32.5em)";
    web_sys::window().and_then(|window| window.match_media(query).ok()?).is_some_and(|query| query.matches())
}
