//! Help for people who type a script: lenient parsing, suggestions and warnings.

pub(super) mod lenient;
pub(super) mod lenient_durations;
pub(super) mod normalize_command;
pub(super) mod pasted;
pub(super) mod remedies;
pub(super) mod rules;
pub(super) mod suggestions;
pub(super) mod warnings;
