//! Lessons, challenges and exam questions in the browser.
//!
//! A click in `learn_dialog` creates a request to open a run (`script_loading`, `question_generation`). In
//! that run, `learning` holds the task (the lesson, challenge or question): `script_player` plays its script, and
//! `lesson`, `challenge` or `question` fills its `card`. After a reload, *Back* or *Forward*, `url_script`
//! reads the task from the URL, and `task_resumption` restores the position that is stored with its run.

pub mod card;
pub mod card_focus;
pub mod card_keys;
mod challenge;
pub mod dropped_lesson;
pub mod figure_task;
pub mod introduction;
pub mod learn_dialog;
pub mod learning;
mod lesson;
mod lesson_card;
pub mod next_task;
pub mod practice;
pub mod progress_storage;
mod reload_position;
mod saved_page_attempt;
mod score;
pub mod script_loading;
mod script_origin;
mod script_player;
mod step_history;
pub mod task_resumption;
pub mod url_script;

pub use practice::question_generation::next_trace_question;
pub use score::Score;
pub use script_player::{Player, PlayerView};
