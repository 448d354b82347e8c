//! The example server as its users have it: processes, sockets, files, SIGKILL.

#[path = "../examples/kv_server/client.rs"]
mod client;
mod cluster;
mod clusters;
mod command_line;
mod faults;
mod load;
mod lost;
mod process;
#[path = "../crates/node/tests/node/proxy.rs"]
mod proxy;
#[path = "released/server.rs"]
mod released;
mod starting;
mod strangers;
mod trouble;
mod waiting;
mod wire;

use raftglass::lab::linearizability;
