//! Tasks for the reader of a script: questions, goals, challenges and playable figures.

pub(super) mod answers;
pub(super) mod challenge;
pub(super) mod figure;
pub(super) mod goal_blockers;
pub(super) mod goal_mistakes;
pub(super) mod goals;
pub(super) mod kind;
pub(super) mod match_run_to_lesson;
pub(super) mod permanent_entries;
pub(super) mod quiz;
pub(super) mod review;
mod show_mistakes;
