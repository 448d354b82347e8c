//! A program that uses the public names of what was released: what is removed, renamed or called otherwise does not
//! compile.

// For the compiler alone: nobody calls any of it.
#![allow(
    clippy::all,
    dead_code,
    deprecated,
    unreachable_patterns,
    unused_imports,
    unused_parens,
    unused_variables
)]

mod service;

/// Holds the type of a value.
fn is<T>(_: T) {}

/// Holds the traits of a type.
macro_rules! has {
    ($type:ty: $($traits:tt)+) => {{
        const fn has<T: $($traits)+>() {}
        has::<$type>()
    }};
}

/// What uses each of these rooms.
macro_rules! rooms {
    ($($room:ident)+) => {$(
        mod $room {
            use super::is;
            use raftglass::*;
            include!(concat!("released/names/", stringify!($room), ".rs"));
        }
    )+};
}

rooms!(added browser embed kv node paths raft script sim store text ui wire);
