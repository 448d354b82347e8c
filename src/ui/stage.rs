//! The stage: the ring of servers, the messages in flight, and the narration above them.

pub mod lines;
pub mod moving;
pub mod narration;
pub mod server_shape;
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub(crate) mod stage_view;

#[doc(hidden)]
pub use crate::released::stage::*;
