//! The rules panel: *Write Figure 2*, the search for a run that the chosen rules break, and a question to many runs.

pub mod chart;
pub mod figure;
pub mod progress;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
mod question;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod rules_panel;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub mod worker;

#[doc(hidden)]
pub use crate::released::rules::*;
