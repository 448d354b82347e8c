//! Lessons, challenges and exam questions in the browser. Their logic is in [`raftglass_view::learn`].
//!
//! `learn_dialog`, `url_script` and `task_resumption` fetch a task, and request its run. There, `platform` connects the
//! task to the browser, and `task_card` draws it.

pub mod board;
pub mod card;
pub mod card_focus;
pub mod card_keys;
mod challenge_card;
pub mod dropped_lesson;
pub mod figure_task;
pub mod introduction;
pub mod learn_dialog;
mod lesson_card;
pub mod next_task;
mod offer_card;
mod page_overflow;
pub mod platform;
pub mod playable;
pub mod practice;
pub mod progress_storage;
pub mod reload_position;
mod saved_page_attempt;
mod score;
pub mod script_loading;
mod step_scrolling;
pub mod task_card;
pub mod task_resumption;
pub mod time_view;
pub mod url_script;

pub use practice::question_generation::next_trace_question;
