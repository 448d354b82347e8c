//! The introduction, the course, lessons, challenges and exam questions.

pub mod challenges;
pub mod course;
pub mod exam_solver;
pub mod exams;
pub mod introduction;
pub mod lessons;
pub mod practice;
pub mod practice_ui;
pub(crate) mod wrong_answers;
