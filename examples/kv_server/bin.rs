//! Entry point of the `kv_server` binary, which is the same program as the example in `main.rs`.
//!
//! A binary target builds only the dependencies that it needs, whereas an example also builds all
//! dev-dependencies.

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
