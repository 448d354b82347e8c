//! Tests of the open run and its persistence, on storage that counts writes, fills up and crashes.

mod branches;
mod imported_runs;
mod interrupted_flush;
mod interrupted_switch;
mod mirror;
mod missing_keys;
mod modified_disks;
mod multiple_runs;
mod quota;
mod random_faults;
mod random_walk;
mod saved_branches;
mod stored_disks;
mod support;
mod travel;
mod undo;
mod unreadable;
mod unreadable_branches;
mod violations;
