//! Uses the public names of all releases, so that removing, renaming or changing one fails to compile.

// The code in `names` is only compiled, never called.
#![allow(
    clippy::all,
    dead_code,
    deprecated,
    unreachable_patterns,
    unused_imports,
    unused_parens,
    unused_variables
)]

mod figures;
mod file_disk;
mod max_queue_time;
mod service;

/// Asserts at compile time that a value has type `T`.
fn is<T>(_: T) {}

/// Asserts at compile time that a type implements the given traits.
macro_rules! has {
    ($type:ty: $($traits:tt)+) => {{
        const fn has<T: $($traits)+>() {}
        has::<$type>()
    }};
}

/// Defines one module per name, which includes the file of that name in `released/names`.
macro_rules! include_name_checks {
    ($($room:ident)+) => {$(
        mod $room {
            use super::is;
            use raftglass::*;
            include!(concat!("names/", stringify!($room), ".rs"));
        }
    )+};
}

mod auto_traits {
    include!("names/auto_traits.rs");
}

include_name_checks!(added browser embed kv node paths raft renamed script sim store text ui view_paths wire);
