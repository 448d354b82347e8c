//! The one language: what is printed can be read again, mistakes are named, and scripts do what they say.

mod challenges;
mod golden;
mod lessons;
mod played;
mod results;
mod wrong_answers;
