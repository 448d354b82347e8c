//! A service that panics: at a request, which is refused then, and not at the next one.

use crate::node::sessions::said;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// What a service has panicked with.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Panicked(String);

/// What the client is told.
impl fmt::Display for Panicked {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the service panicked at this request: {}", self.0)
    }
}

/// Does something of the service's. Where it panics, its state is as it was at that moment.
pub(super) fn caught<T>(service: impl FnOnce() -> T) -> Result<T, Panicked> {
    catch_unwind(AssertUnwindSafe(service)).map_err(|panic| Panicked(said(&*panic)))
}
