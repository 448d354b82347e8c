//! The WebAssembly module of the npm package's CLI. It is separate from the JavaScript API, which browsers load.

// Links the library, whose `cli/npm.rs` defines the module's exports.
use raftglass as _;

fn main() {}
