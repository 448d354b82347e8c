//! The command palette and its short answers.

pub mod faq;
pub mod palette;
pub mod synonyms;
