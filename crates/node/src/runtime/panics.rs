//! Catches panics in the service, so that the server can report them.

use crate::node::panic_message;
use raftglass_raft::Index;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// The message of a panic in the service.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Panicked(String);

impl Panicked {
    /// Returns the message for the client whose entry caused the panic.
    pub(crate) fn at_entry(&self, index: Index) -> String {
        format!("entry {index} may be partly executed, because {self}")
    }
}

impl fmt::Display for Panicked {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the service panicked: {}", self.0)
    }
}

/// Calls `service` and catches any panic. The service's state stays as the panic left it.
pub(crate) fn catch_panic<T>(service: impl FnOnce() -> T) -> Result<T, Panicked> {
    catch_unwind(AssertUnwindSafe(service)).map_err(|panic| Panicked(panic_message(&*panic)))
}
