//! Lessons, challenges and exam questions in the browser.
//!
//! A click in `learn_dialog` creates an order (`orders`, `question_orders`) that opens a run. In that run,
//! `learning` holds the task: `player` plays its script, and `lesson`, `challenge` or `question` fills its
//! `card`.

mod card;
mod challenge;
pub mod learn_dialog;
pub mod learning;
mod lesson;
mod lesson_card;
pub mod orders;
mod page_url;
mod player;
pub mod progress_storage;
mod question;
mod question_card;
mod question_orders;
mod score;

pub use player::{Player, PlayerView};
pub use question_orders::next_trace_question;
pub use score::Score;
