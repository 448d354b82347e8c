//! Catches panics in the service, so that the server can report them.

use crate::node::panic_message;
use raftglass_raft::Index;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// The message of a panic in the service.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Panicked(String);

impl Panicked {
    /// Returns the reason for stopping after a panic in the entry at `index`. The replica may now differ from the others.
    pub(crate) fn stop_reason(&self, index: Index) -> String {
        format!(
            "cannot apply entry {index}: {self}. Fix the cause, and restart the server. Only if this command has panicked on \
             every server may the service catch the panic instead, up to a fixed index: see \"Panics\" in \"Operating a service\""
        )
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
