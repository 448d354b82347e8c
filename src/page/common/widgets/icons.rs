//! The icons of buttons, as SVG paths in a 20 × 20 box.

use yew::{Html, html};

/// Renders a decorative icon. It is hidden from screen readers, so the surrounding control needs an
/// accessible name.
pub fn icon(path: &'static str) -> Html {
    html! {
        <svg class="icon" viewBox="0 0 20 20" width="20" height="20" aria-hidden="true" focusable="false">
            <path d={path} />
        </svg>
    }
}

pub const LANGUAGE: &str = "M10 2a8 8 0 1 0 0 16 8 8 0 0 0 0-16zm5.9 5h-2.4a11 11 0 0 0-1.1-2.9A6.5 6.5 0 0 1 15.9 7zM10 3.6c.8.9 1.5 2 1.9 3.4H8.1c.4-1.4 1.1-2.5 1.9-3.4zM3.7 11.4a6.4 6.4 0 0 1 0-2.8h2.7a14 14 0 0 0 0 2.8zm.4 1.6h2.4c.3 1.1.6 2 1.1 2.9A6.5 6.5 0 0 1 4.1 13zm2.4-6H4.1a6.5 6.5 0 0 1 3.5-2.9C7.1 5 6.8 5.9 6.5 7zM10 16.4c-.8-.9-1.5-2-1.9-3.4h3.8c-.4 1.4-1.1 2.5-1.9 3.4zm2.2-5H7.8a12 12 0 0 1 0-2.8h4.4a12 12 0 0 1 0 2.8zm.2 4.5c.5-.9.8-1.8 1.1-2.9h2.4a6.5 6.5 0 0 1-3.5 2.9zm1.2-4.5a14 14 0 0 0 0-2.8h2.7a6.4 6.4 0 0 1 0 2.8z";
/// The play icon: a triangle pointing right.
pub const PLAY: &str = "M6 3.5v13l10.5-6.5z";
pub const PAUSE: &str = "M5 3.5h3.5v13H5zM11.5 3.5H15v13h-3.5z";
/// The icon for stepping to the next narrated event: a triangle pointing right, and a bar.
pub const STEP: &str = "M4.5 3.5v13l8.5-6.5zM13.5 3.5H16v13h-2.5z";
/// The icon for stepping by one event: a dot and an arrowhead.
pub const EVENT: &str = "M4 10a2 2 0 1 0 4 0 2 2 0 1 0-4 0zM10.5 5.5 12 4l6 6-6 6-1.5-1.5L15 10z";
/// The icon of the light/dark switch: a half-filled disc.
pub const THEME: &str = "M10 2a8 8 0 1 0 0 16 8 8 0 0 0 0-16zm0 1.8v12.4a6.2 6.2 0 0 1 0-12.4z";
/// An arrow pointing left.
pub const BACK: &str = "M9 4l1.2 1.2-3.9 3.9H17v1.8H6.3l3.9 3.9L9 16l-6-6z";
pub const LEFT: &str = "M12.5 3.5 14 5l-5 5 5 5-1.5 1.5L6 10z";
pub const RIGHT: &str = "M7.5 3.5 6 5l5 5-5 5 1.5 1.5L14 10z";
pub const CLOSE: &str = "M5 4 10 9l5-5 1.1 1.1-5 4.9 5 4.9L15 16l-5-5-5 5-1.1-1.1 5-4.9-5-4.9z";
/// The icon of *New run*: a circular arrow.
pub const NEW_RUN: &str =
    "M10 3a7 7 0 0 1 6.2 3.7V3.5H18v6.2h-6.2V8h3.4A5.2 5.2 0 1 0 15 11.9l1.6.8A7 7 0 1 1 10 3z";
pub const LEARN: &str = "M2 4h5.5A2.6 2.6 0 0 1 10 5.6 2.6 2.6 0 0 1 12.5 4H18v12h-6l-2 1-2-1H2zm1.7 1.7v8.6h5.4V7.2c0-.9-.8-1.5-1.6-1.5zm12.6 0h-3.8c-.8 0-1.6.6-1.6 1.5v7.1h5.4z";
/// The icon of *Share*: an arrow out of a box.
pub const SHARE: &str = "M10 2 5.8 6.2l1.2 1.2 2.1-2.1V13h1.8V5.3L13 7.4l1.2-1.2zM4 9v8h12V9h-1.8v6.2H5.8V9z";
pub const MORE: &str = "M3.2 8.4h3.2v3.2H3.2zM8.4 8.4h3.2v3.2H8.4zM13.6 8.4h3.2v3.2h-3.2z";
pub const PALETTE: &str = "M8.5 2.5a6 6 0 1 1 0 12 6 6 0 0 1 0-12zm0 1.8a4.2 4.2 0 1 0 0 8.4 4.2 4.2 0 0 0 0-8.4zM12.6 13.9l1.3-1.3 4 4-1.3 1.3z";
pub const KEYS: &str = "M2 5h16v10.5H2zm1.7 1.7v7.1h12.6V6.7zM5 8h1.8v1.6H5zm3 0h1.8v1.6H8zm3 0h1.8v1.6H11zm3 0h1.2v1.6H14zM6.5 11.2h7v1.5h-7z";
/// A question mark.
pub const LEGEND: &str =
    "M5.5 7a4.5 4.5 0 1 1 6.7 3.9Q11 11.6 11 13H9q0-2.6 2.2-3.8A2.5 2.5 0 1 0 7.5 7zM8.8 15h2.4v2.4H8.8z";
