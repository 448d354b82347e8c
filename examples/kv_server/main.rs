//! A replicated key-value store built on `raftglass::node::tcp`, with one process per server.
//!
//! `store.rs` implements the service and parses client requests. `program.rs` starts a server or runs a
//! client. The library handles everything else, including sockets and storage.
//!
//! For usage, run `cargo run --release --example kv_server -- --help`.

#[cfg(not(target_arch = "wasm32"))]
mod arguments;
#[cfg(not(target_arch = "wasm32"))]
mod client;
#[cfg(not(target_arch = "wasm32"))]
mod copy;
#[cfg(not(target_arch = "wasm32"))]
mod program;
#[cfg(not(target_arch = "wasm32"))]
mod store;
#[cfg(not(target_arch = "wasm32"))]
mod trace;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    program::run(std::env::args_os().skip(1))
}

/// Does nothing: browsers have neither files nor sockets.
#[cfg(target_arch = "wasm32")]
fn main() {}
