//! Tests of the simulated cluster: time, randomness, disks, network, clients and replay.

mod client_history;
mod client_reads;
mod client_retries;
mod counting_observer;
mod crash_points;
mod custom_state_machine;
mod disks;
mod faults;
mod helpers;
mod history;
mod invariants;
mod network;
mod replay;
mod request_outcomes;
mod safety;
mod timers;
