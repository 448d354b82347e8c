//! View models of the panel that shows the safety properties (invariants) and their violations.

pub mod safety_status;

// Names from earlier releases.
#[doc(hidden)]
pub use self::safety_status as promises;
