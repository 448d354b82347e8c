//! The browser's part of learning. A click in `learn_dialog` makes an order (`orders`, `question_orders`) that opens a run.
//! In that run `learning` holds the task: `player` plays its script, and `lesson`, `challenge` or `question` fills its `card`.

mod card;
mod challenge;
pub mod learn_dialog;
pub mod learning;
mod lesson;
mod lesson_card;
mod marks;
pub mod orders;
mod page_address;
mod player;
pub mod progress_storage;
mod question;
mod question_card;
mod question_orders;

pub use marks::Score;
pub use player::{Player, PlayerView};
pub use question_orders::about_trace;
