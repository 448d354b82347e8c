//! View models of the panels, one module for each.

pub mod clients;
pub mod details;
pub mod diagram;
pub mod events;
pub mod network;
pub mod rules;
pub mod safety;
pub mod script;
