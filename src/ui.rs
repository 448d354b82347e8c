//! What is on the page: components that draw views of the world and emit actions. No Raft logic, and no sentence:
//! those are in [`text`](crate::text).
//!
//! Each folder may use those below it:
//!
//! | folder | what it is |
//! |---|---|
//! | [`shell`] | the page as a whole: opening runs, header, docks, dialogs, what there is to press |
//! | [`picture`] | the moving picture: a part of a run as one animated SVG |
//! | [`panels`] | a folder for each panel |
//! | [`learn`] | lessons, challenges and exam questions: the task of the run that is open, its card, the lists, what is remembered |
//! | [`timeline`] | time travel: marks, branches, undo |
//! | [`stage`] | the ring: servers, links, messages, and the sentence above them |
//! | [`kit`] | what they share |
//!
//! What can be worked out without a browser (the ring's geometry, which columns are in sight, what a key does) is
//! tested natively; the components stand in the modules whose names end with `panel`, `view`, or are `elements` and `page`: they exist in the page only.

pub mod kit;
pub mod learn;
pub mod panels;
pub mod picture;
#[cfg(test)]
mod sentence_tests;
pub mod shell;
pub mod stage;
pub mod timeline;

#[doc(hidden)]
pub use crate::released::ui::*;
