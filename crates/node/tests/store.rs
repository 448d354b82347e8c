//! Tests of the storage formats: writes, recovery, crashes and corruption.

mod corruption;
mod crashes;
mod file_store_crashes;
mod format;
mod log_file;
mod mixed_cells;
mod os_directory;
mod repair;
mod simulated_directory;
mod write_cost;
mod write_generator;
