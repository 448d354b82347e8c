//! The key-value service.

mod commands;
mod duplicates;
mod service;
mod tags;
