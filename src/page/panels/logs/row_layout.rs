//! The height of the log rows, and whether the legend fits below them.

#[derive(Clone, Copy, PartialEq, Default)]
pub struct RowLayout {
    /// In pixels.
    pub height: i32,
    /// The panel's classes for this height.
    pub class: &'static str,
    pub has_legend: bool,
}

/// The heights of rows in pixels, as the style sheet has them.
const HEIGHTS: [(i32, &str); 6] = [
    (22, "logs rows-22"),
    (26, "logs rows-26"),
    (30, "logs rows-30"),
    (34, "logs rows-34"),
    (38, "logs rows-38"),
    (42, "logs rows-42"),
];

/// The space above and below the rows, in pixels.
const MARGINS: i32 = 34;

const LEGEND_HEIGHT: i32 = 20;

impl RowLayout {
    /// Nine servers fit into a small frame. In a `roomy` window, term and command have a line each. In a dock that the
    /// user has resized to `room` pixels, rows are as high as fit.
    pub fn new(servers: usize, room: Option<u16>, roomy: bool) -> RowLayout {
        let least = match servers {
            0..=5 => 30,
            6..=7 => 26,
            _ => 22,
        };
        let count = servers.max(1) as i32;
        let high = match room {
            Some(room) => (i32::from(room) - MARGINS) / count,
            None if roomy && servers <= 5 => 38,
            None => least,
        };
        let fits = HEIGHTS.into_iter().rev().find(|(height, _)| *height <= high.max(least));
        let (height, class) = fits.unwrap_or(HEIGHTS[0]);
        let has_legend =
            room.map_or(roomy, |room| i32::from(room) >= MARGINS + LEGEND_HEIGHT + height * count);
        RowLayout { height, class, has_legend }
    }
}
