//! Tests of the shipped scripts, lessons and challenges, and of their result codes.

mod article;
mod challenges;
mod dead_ends;
mod golden;
mod lessons;
mod playback;
mod puzzles;
mod replays;
mod result_codes;
mod storyboards;
mod wrong_answers;
