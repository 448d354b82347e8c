//! The introduction, the course, lessons, challenges and exam questions.

pub mod challenges;
pub mod course;
pub mod exam_solver;
pub mod exams;
pub mod introduction;
pub mod lessons;
pub mod playable;
pub mod practice;
pub mod practice_ui;
pub(crate) mod wrong_answers;

/// Returns the title of a lesson, with the kind of task.
pub fn lesson_title(title: &str) -> String {
    t!("Lesson: {title}", title)
}

/// Returns the title of a challenge, with the kind of task.
pub fn challenge_title(title: &str) -> String {
    t!("Challenge: {title}", title)
}
