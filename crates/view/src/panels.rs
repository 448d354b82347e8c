//! The panels, a folder each.

pub mod clients;
pub mod diagram;
pub mod events;
pub mod invariants;
pub mod logs;
pub mod network;
pub mod rules;
pub mod script;
