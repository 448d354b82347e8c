//! The stage's components. Animated elements are updated outside yew, in each frame: [`motion`].

pub mod motion;
pub mod narration_view;
pub mod ring;
mod server_node;
