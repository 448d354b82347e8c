//! The components of the stage, the picture of the cluster. [`motion`] updates the animated elements in each
//! frame, bypassing yew.

pub mod motion;
pub mod narration_view;
pub mod ring;
mod server_node;
