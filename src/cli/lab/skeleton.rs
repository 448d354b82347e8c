//! Skeleton programs for `raftglass lab --new`, with the main loop and empty handlers.

use crate::cli::host::{Host, ReadError};
use crate::cli::outcome::Outcome;
use raftglass_text::{cli, lab as words};

/// A starter program for a user's own Raft, in one programming language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::cli) struct Skeleton {
    file: &'static str,
    /// The interpreter that runs the program, such as `python3`.
    interpreter: &'static str,
    text: &'static str,
}

const PYTHON: Skeleton =
    Skeleton { file: "my_raft.py", interpreter: "python3", text: include_str!("skeleton/my_raft.py") };
const JAVASCRIPT: Skeleton =
    Skeleton { file: "my_raft.js", interpreter: "node", text: include_str!("skeleton/my_raft.js") };

impl Skeleton {
    pub(super) fn for_language(language: &str) -> Option<Skeleton> {
        match language.to_ascii_lowercase().as_str() {
            "python" => Some(PYTHON),
            "javascript" => Some(JAVASCRIPT),
            _ => None,
        }
    }

    /// Writes the starter program to the current directory. Reports an error if its file already exists.
    pub(super) fn write(self, host: &mut dyn Host) -> Outcome {
        if host.read(self.file) != Err(ReadError::Missing) {
            host.complain(&words::exists(self.file));
            return Outcome::Mistaken;
        }
        if let Err(error) = host.write(self.file, self.text.as_bytes()) {
            host.complain(&cli::not_written(self.file, &error));
            return Outcome::Mistaken;
        }
        host.say(&words::begun(self.file, self.interpreter));
        Outcome::Passed
    }
}
