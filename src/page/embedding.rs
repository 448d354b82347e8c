//! The web app as a figure in the `<raft-glass>` element. The public `postMessage` API is in `tools::host`.

pub mod dialog;
pub mod host;
pub mod presenter;
pub mod slide_keys;
