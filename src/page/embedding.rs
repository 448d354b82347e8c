//! The web app as a figure in the `<raft-glass>` element. The public `postMessage` API is in `tools::host`.

pub mod context;
pub mod course;
pub mod slide_keys;
