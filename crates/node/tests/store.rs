//! The disk's bytes: what a write does to cells, what recovery makes of them, whatever has happened in between.

mod corruption;
mod cost;
mod crashes;
mod files;
mod folder;
mod format;
mod history;
mod log_file;
mod mixtures;
mod power;
mod repair;
