//! A replicated key-value store built on `raftglass::node::tcp`, with one process per server.
//!
//! `store.rs` implements the service and parses client requests. `subcommands.rs` starts a server or runs a
//! client. The library handles everything else, including sockets and storage.
//!
//! For usage, run `cargo run --release --example kv_server -- --help`.

#[cfg(not(target_arch = "wasm32"))]
mod arguments;
#[cfg(not(target_arch = "wasm32"))]
mod client;
#[cfg(not(target_arch = "wasm32"))]
mod copy_subcommand;
#[cfg(unix)]
mod signals;
#[cfg(not(target_arch = "wasm32"))]
mod store;
#[cfg(not(target_arch = "wasm32"))]
mod subcommands;
#[cfg(not(target_arch = "wasm32"))]
mod trace;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    subcommands::run(std::env::args_os().skip(1))
}

/// Does nothing: browsers have neither files nor sockets.
#[cfg(target_arch = "wasm32")]
fn main() {}
