//! Tests of reading and judging traces of other Raft implementations.
//!
//! Cases that need only a trace and its verdict are data, in `tests/fixtures/traces` of the workspace.

mod acknowledgements;
mod apply_order;
mod builder;
mod call_numbers;
mod clock_skew;
mod clocks;
mod contradictions;
mod correct_rafts;
mod cost;
mod coverage;
mod damaged;
mod etcd;
mod example;
mod failure_messages;
mod false_positives;
mod faults;
mod field_names;
mod formats;
mod hangs;
mod hints;
mod html_report_times;
mod inconclusive;
mod killed_servers;
mod last_seconds;
mod leader_requests;
mod library_habits;
mod lone_applies;
mod missing_senders;
mod outcomes;
mod packed_lists;
mod recorded;
mod rewritten;
mod rpc_names;
mod runs;
mod save_before_reply;
mod saved_state;
mod server_states;
mod simulated;
mod skipped;
mod snapshots;
mod steps;
mod test_boundaries;
mod unclear_fields;
mod unrecorded_facts;
