//! Messages as bytes: one form for every message, an answer for all bytes.

mod allocation;
mod messages;
mod mistakes;
mod round_trip;
