//! A learner's progress in lessons, challenges, exam questions and the tests of *Write Raft*.

pub mod course;
pub mod introduction;
pub mod lesson_bookmark;
pub mod progress;
pub mod prompt;
mod released_task;
pub mod replay;
pub mod scene;
pub mod staging;
pub mod task;
