//! Exam questions: each has one right solution, which a run of the simulator shows, and another way of finding it agrees.
//!
//! `RAFTGLASS_PRACTICE_SEEDS=10000` asks as many questions of each kind instead of 50, and 500 of those that search.

mod elections;
mod examples;
mod questions;
mod same;
mod scenes;
mod second;
mod solved;
mod study;
mod traced;
