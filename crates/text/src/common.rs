//! Texts that several features share: decisions, events, errors and units.

pub(crate) mod decisions;
pub(crate) mod disk_errors;
pub(crate) mod entry_commands;
pub(crate) mod errors;
pub mod html_escaping;
pub(crate) mod messages;
pub(crate) mod numbering;
pub(crate) mod servers;
pub(crate) mod sim_events;
pub(crate) mod units;
pub(crate) mod violations;
pub(crate) mod votes;
pub(crate) mod why;
