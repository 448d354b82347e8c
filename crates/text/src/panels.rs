//! The panels behind *Inspect*.

pub mod clients;
pub(crate) mod details;
pub mod diagram;
pub(crate) mod entry_details;
pub mod events;
pub(crate) mod names;
pub(crate) mod network;
pub mod rules;
pub mod safety;
pub mod scripts;
