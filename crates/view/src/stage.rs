//! View models of the stage: the ring of servers, the messages in flight, and the narration above them.

pub mod lines;
pub mod moving;
pub mod narration;
pub mod server_shape;
