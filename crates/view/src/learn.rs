//! A learner's progress in lessons, challenges and exam questions.

pub mod progress;
