//! Exam questions.

pub mod drawn_cluster;
pub mod drawn_logs;
pub mod question;
pub mod question_card;
pub mod question_code;
pub mod question_generation;
pub mod question_result;
