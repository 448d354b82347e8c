//! The height of the log rows, and whether the legend fits below them.

use crate::page::common::dom::measure::zoom;
use crate::page::common::dom::query::find;

#[derive(Clone, Copy, PartialEq, Default)]
pub struct RowLayout {
    /// Row height in pixels.
    pub height: i32,
    /// The panel's CSS classes for this height.
    pub class: &'static str,
    pub has_legend: bool,
}

/// Row heights that the style sheet supports, in pixels, with their CSS classes.
const HEIGHTS: [(i32, &str); 6] = [
    (22, "logs rows-22"),
    (26, "logs rows-26"),
    (30, "logs rows-30"),
    (34, "logs rows-34"),
    (38, "logs rows-38"),
    (42, "logs rows-42"),
];

/// The height of the rows beside a large ring, which no panel has, in pixels, with its CSS classes.
const STAGE_HEIGHT: (i32, &str) = (50, "logs rows-50");

/// Returns whether a window of this size in pixels has the layout of a phone. Must match
/// `www/styles/stage/layout.css`.
fn is_phone(width: i32, height: i32) -> bool {
    width < 560 || width < 720 && width <= height
}

/// The space above and below the rows, in pixels.
const MARGINS: i32 = 34;

const LEGEND_HEIGHT: i32 = 20;

impl RowLayout {
    /// Chooses the row height for logs without a panel. They get half of the window's height beside the ring,
    /// and less than a quarter below it. Next to the text of a task, they get less.
    pub fn on_stage(servers: usize, in_task: bool) -> RowLayout {
        let root = web_sys::window().and_then(|window| window.document()?.document_element());
        let (width, height) = root.map_or((0, 0), |root| (root.client_width(), root.client_height()));
        let (wide, narrow) = match in_task {
            // Must match the low window of `www/styles/learn/lesson.css`.
            true if width >= 832 && height < 520 => (50, 16),
            true => (32, 16),
            false => (50, 23),
        };
        let share = height * if is_phone(width, height) { narrow } else { wide } / 100;
        let share = (f64::from(share) / find(".scene").map_or(1.0, |scene| zoom(&scene))) as i32;
        let fits = |(row, _): &(i32, &str)| row * servers as i32 <= share;
        let (height, class) =
            HEIGHTS.into_iter().chain([STAGE_HEIGHT]).rev().find(fits).unwrap_or(HEIGHTS[0]);
        RowLayout { height, class, has_legend: true }
    }

    /// Chooses the row height. The minimum lets nine servers fit into a small frame. With `tall_rows` and up
    /// to five servers, term and command each get a line. If the user has resized the panel's area to
    /// `dock_height` pixels, rows are as tall as fits.
    pub fn new(servers: usize, dock_height: Option<u16>, tall_rows: bool) -> RowLayout {
        let min_height = match servers {
            0..=5 => 30,
            6..=7 => 26,
            _ => 22,
        };
        let count = servers.max(1) as i32;
        let preferred = match dock_height {
            Some(dock_height) => (i32::from(dock_height) - MARGINS) / count,
            None if tall_rows && servers <= 5 => 38,
            None => min_height,
        };
        let best_fit = HEIGHTS.into_iter().rev().find(|(height, _)| *height <= preferred.max(min_height));
        let (height, class) = best_fit.unwrap_or(HEIGHTS[0]);
        let has_legend = dock_height.map_or(tall_rows, |dock_height| {
            i32::from(dock_height) >= MARGINS + LEGEND_HEIGHT + height * count
        });
        RowLayout { height, class, has_legend }
    }
}
