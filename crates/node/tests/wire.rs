//! Tests of the message format: the encoding is canonical, and the decoder handles arbitrary input.

mod allocation;
mod errors;
mod round_trip;
mod strategies;
