//! The stage: the ring, its sentence and its bar. [`motion`] updates the animated elements in each frame,
//! bypassing yew. [`annotations`], [`card`] and [`effects`] belong to the lazily loaded tools.

pub mod annotations;
pub mod announcements;
pub mod card;
pub mod command_input;
pub mod controls;
pub mod effects;
pub mod last_command;
pub mod logs;
pub mod menu;
pub mod motion;
pub mod narration;
mod pointer;
pub mod quick_actions;
pub mod ring;
mod server_node;
