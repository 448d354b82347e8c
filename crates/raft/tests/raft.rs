//! The core by itself: one server or a few, message by message.

pub mod bench;
mod durability;
mod followers;
mod impossible;
mod leaders;
mod logs;
mod model;
mod names;
mod options;
mod partitions;
pub mod promises;
mod rules;
pub mod run;
mod schedules;
mod timed;
