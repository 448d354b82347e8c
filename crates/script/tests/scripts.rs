//! Whole scripts: the language, its documentation, and runs.

mod documented;
mod language;
mod runs;
