//! Exam questions without end: a seed becomes a state of a cluster, a question about it, the answers, and for each answer the
//! run that shows whether it is right.
//!
//! Nobody has typed in a right answer, and nothing here is a second Raft. Servers of [`raft`](raftglass_raft) come to a state by
//! themselves, and what the question asks is tried out on copies of them. A wrong answer is what a common
//! [misconception](Misconception) says of the same state; states in which too few of them err are thrown away.
//!
//! This crate must never change the question of a released seed, or contain an answer that does not come from running
//! Raft. It is public API, re-exported as `raftglass::practice`.
//!
//! ```
//! # mod raftglass { pub use raftglass_practice as practice; pub use raftglass_script::script; }
//! use raftglass::practice::{Answer, Kind, Level, Name, Seed};
//!
//! let seed = Seed::new(71).ok_or("made by a newer generator")?;
//! let question = Name { kind: Kind::Elected, level: Level::Medium, seed }.question();
//! assert!(question.is_right(&question.right()));
//!
//! // The run that shows it, for the page or a terminal.
//! let script = question.watch(&Answer::Chosen(vec![0]));
//! raftglass::script::run(&script)?;
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! | to read | look into |
//! |---|---|
//! | what a question is, and how it is marked | `question.rs`, `scene.rs`, `reached.rs`, `misconception.rs` |
//! | what of it can be seen in the cluster | `watch.rs`, `course.rs` |
//! | seeds, kinds and levels, and how addresses name them | `name.rs`, `wanted.rs` |
//! | how a cluster gets into an interesting state | `scenario.rs`, on `cluster.rs` |
//! | one kind of question | `elected.rs`, `committed.rs`, `possible.rs`, `message.rs`, `timing.rs`, `stated.rs`; on `story.rs`: `ending.rs`, `broken.rs`, `applied.rs` |
//! | the run of another Raft, by its trace | `traced.rs` |
//! | the quiz of the Raft user study | `study.rs` |
//! | what a learner is asked next | `learner.rs` |
//! | answers to questions of others | `solve.rs` |
//!
//! # A question stays as it is
//!
//! The same seed gives the same question in every later release: links, keys of exams and what learners have noted name it.
//! `tests/practice` holds some of them by their digests. Whoever changes what is drawn leaves the generator as it is and
//! writes another beside it, with the next [version](Seed::VERSION): its seeds are other numbers.
//!
//! Version 2 differs where a question could be answered without reading it: from the second level on, a changed rule or a loss
//! does harm in some stories and none in others, and what is said of an entry is as often true as false. Hard questions of
//! [`Applied`] have a restart.

#![warn(clippy::unwrap_used, clippy::expect_used)]

mod applied;
mod broken;
mod cluster;
mod committed;
mod course;
mod elected;
mod ending;
mod filter;
mod learner;
mod message;
mod misconception;
mod name;
mod possible;
mod question;
mod reached;
mod scenario;
mod scene;
mod series;
mod shuffle;
mod solve;
mod stated;
mod statement;
mod story;
mod study;
mod timing;
mod traced;
mod watch;

pub use applied::Applied;
pub use broken::Change;
pub use committed::{Committed, Copies};
pub use elected::Elected;
pub use ending::AfterStory;
pub use filter::{FilterError, QuestionFilter};
pub use learner::{Learner, NextQuestion, Skill};
pub use message::{Arrives, Outcome, Refusals};
pub use misconception::Misconception;
pub use name::{Kind, Level, Making, Name, Seed};
pub use possible::{Flaw, Possible};
pub use question::{Answer, Answers, Choice, Claim, Prompt, Question};
pub use scene::{Scene, ServerInScene};
pub use series::{Series, Unreadable, Weak};
pub use solve::Existence;
pub use statement::{Because, Stated, Statement};
pub use story::{Forgotten, Happens};
pub use study::Study;
pub use timing::Timing;
pub use traced::Traced;
pub use watch::Demonstration;

// Names from earlier releases.
#[doc(hidden)]
pub use self::{
    FilterError as Unwanted, NextQuestion as Next, Prompt as Asked, QuestionFilter as Wanted,
    ServerInScene as Seen,
};
