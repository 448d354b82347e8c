//! The space-time diagram: time runs from left to right, each server has a lane, each message is an arrow.
//!
//! Only the visible time range and a margin are kept in memory. Earlier parts are replayed when they are needed.

mod chart;
mod chart_builder;
mod chart_cache;
mod diagram_view;
mod draw;
mod draw_overview;
mod drawing_area;
mod export;
mod hit_test;
mod overview;
#[cfg(test)]
mod tests;
mod tooltips;
mod viewport;
mod visible_items;

pub use chart::Key;
pub use chart::{Arrow, Chart, End, Lane, Mark, MarkKind, State, Stretch};
pub use chart_builder::ChartBuilder;
pub use chart_cache::ChartCache;
pub use diagram_view::{DiagramItem, DiagramView, Drawing};
pub use draw::{content, content_with, outline};
pub use drawing_area::DrawingArea;
pub use export::{Origin, export, legend_rows};
pub use hit_test::{HitTargets, Item, all, beside};
pub use overview::{Column, LanePiece, Overview, OverviewMark};
pub use tooltips::{summary, tooltip};
pub use viewport::Viewport;
pub use visible_items::{MergedItem, VisibleItems};
