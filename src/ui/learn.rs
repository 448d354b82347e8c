//! Lessons, challenges and exam questions: tasks with a card, a run, a result, and stored progress.

#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub(crate) mod page;
pub mod progress;
