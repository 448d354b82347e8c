//! The panel of safety properties (invariants) and their violations.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub(crate) mod invariants_panel;
pub mod promises;
