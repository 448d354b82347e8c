//! The panel of safety properties (invariants) and their violations.

pub mod promises;
