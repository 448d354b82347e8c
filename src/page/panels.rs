//! The components of the panels. Their view models are in `raftglass_view::panels`.

pub mod all;
pub mod clients;
pub mod details;
pub mod diagram;
pub mod dock;
pub mod events;
pub mod network;
pub mod panel;
pub mod rules;
pub mod safety;
pub mod script;
