//! View models of the panels, one module for each.

pub mod clients;
pub mod diagram;
pub mod events;
pub mod invariants;
pub mod logs;
pub mod network;
pub mod rules;
pub mod script;
