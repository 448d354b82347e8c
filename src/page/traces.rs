//! Traces of other Rafts: the checker's report, and the player.

pub mod browser_history;
pub mod debug_dialog;
pub mod fetching;
pub mod lane_drawing;
pub mod log_output_view;
pub mod player;
pub mod reader;
pub mod report;
