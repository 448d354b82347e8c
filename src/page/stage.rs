//! The stage: the ring, the sentence, the logs, the card and the bar. [`motion`] updates the animated elements in each frame,
//! bypassing yew. [`annotations`], [`card`], [`effects`] and [`service`] belong to the lazily loaded tools.

pub mod action_bar;
pub mod annotations;
pub mod announcements;
mod beat;
pub mod card;
pub mod controls;
pub mod effects;
pub mod last_command;
pub mod logs;
pub mod menu;
pub mod motion;
pub mod narration;
mod pointer;
pub mod reason;
pub mod ring;
mod server_node;
pub mod service;
