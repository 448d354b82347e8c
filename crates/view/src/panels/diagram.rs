//! The space-time diagram: time runs from left to right, each server has a lane, each message is an arrow.
//!
//! `draw` renders a [`Chart`] for all of its uses. A [`Figure`] is a moment of a script's [`Story`]. The panel keeps only the
//! visible time range and a margin in memory, and replays earlier parts when they are needed.

mod chart;
mod chart_builder;
mod chart_cache;
mod diagram_view;
mod draw;
mod draw_lanes;
mod draw_overview;
mod draw_timers;
mod drawing_area;
mod export;
mod figure;
mod hit_test;
mod link_brackets;
mod markup;
mod overview;
mod story;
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
pub(crate) use draw::STYLE;
pub use draw::{Options, content, outline, ticks};
pub use drawing_area::DrawingArea;
pub use export::{Origin, export, legend_rows};
pub use figure::{DrawnFigure, Figure};
pub use hit_test::{HitTargets, Item, all, beside};
pub use markup::Group;
pub use overview::{Column, LanePiece, Overview, OverviewMark};
pub use story::Story;
pub use tooltips::{summary, tooltip};
pub use viewport::Viewport;
pub use visible_items::{MergedItem, VisibleItems};
