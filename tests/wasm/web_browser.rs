//! Tests of the page's `browser` module: storage, locks and animation frames.

mod animation;
mod harness;
mod lock;
mod panic_report;
mod persistence;
mod quota;
mod storage;
mod tabs;
mod time_travel;
