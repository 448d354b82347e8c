//! View models of the rules panel: Figure 2 with gaps, the progress of a search, and the chart of many runs.

pub mod chart;
pub mod figure;
pub mod progress;
