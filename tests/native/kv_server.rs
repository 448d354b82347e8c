//! End-to-end tests of the `kv_server` example, with real processes, sockets, files and SIGKILL.

mod chaos;
#[path = "../../examples/kv_server/client.rs"]
mod client;
mod cluster;
mod cluster_identity;
mod command_line;
mod faults;
mod invalid_connections;
mod load;
mod lost_disks;
#[cfg(unix)]
mod open_files;
mod process;
mod protocol_helpers;
#[path = "../released/server.rs"]
mod released;
#[path = "../released/generations.rs"]
mod released_generations;
mod startup;
mod waiting;

use raftglass::lab::linearizability;
