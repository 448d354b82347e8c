//! Tests of the key-value service.

mod commands;
mod duplicates;
mod request_tags;
mod service;
