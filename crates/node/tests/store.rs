//! Tests of the storage formats: writes, recovery, crashes and corruption.

mod corruption;
mod crashes;
mod format;
mod log_file;
mod log_file_encoding;
mod log_file_verdicts;
mod os_directory;
mod outdated_or_foreign_data;
mod padding;
mod repair;
mod simulated_directory;
mod write_cost;
mod write_generator;
