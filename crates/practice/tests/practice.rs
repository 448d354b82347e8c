//! Tests that each generated question has one correct solution, which a simulator run demonstrates and an
//! independent solver confirms.
//!
//! `RAFTGLASS_PRACTICE_SEEDS=10000` generates that many questions of each kind instead of 50, and 500 of the
//! kinds that need a search. The tests of whole sheets then use 1,000 seeds instead of 20.

mod chapter_quizzes;
mod election_winners_exhaustive;
mod examples;
mod explanations;
mod json_solver;
mod outcomes;
mod questions;
mod reference_solver;
mod scene_helpers;
mod sheets;
mod solver_limits;
mod stability;
mod trace_questions;
mod user_study;
