//! Model checking of the real core under every schedule within bounds. Messages are lost, duplicated and
//! reordered, timers fire at any moment, writes complete late, and servers crash and restart at any point.
//!
//! The bounds are budgets for each server's timeouts, proposals and crashes, within which stateright explores
//! all states. `RAFTGLASS_MODEL_DEPTH=1` (2, 3, …) raises the budgets of the search from a new cluster; each
//! step multiplies the cost.

mod cluster;
mod from_initial_state;
mod without_a_rule;
