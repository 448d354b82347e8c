//! Catches panics in the service, so that the server can report them.

use crate::node::sessions::panic_message;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// The message of a panic in the service.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Panicked(String);

impl fmt::Display for Panicked {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the service panicked: {}", self.0)
    }
}

/// Calls `service` and catches any panic. The service's state stays as the panic left it.
pub(super) fn catch_panic<T>(service: impl FnOnce() -> T) -> Result<T, Panicked> {
    catch_unwind(AssertUnwindSafe(service)).map_err(|panic| Panicked(panic_message(&*panic)))
}
