//! Programs to start from: the loop and the empty handlers, not the solution.

use crate::cli::host::{Host, Unread};
use crate::cli::outcome::Outcome;
use raftglass_text::{cli, lab as words};

/// A program to start from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::cli) struct Skeleton {
    file: &'static str,
    /// What runs it.
    by: &'static str,
    text: &'static str,
}

const PYTHON: Skeleton =
    Skeleton { file: "my_raft.py", by: "python3", text: include_str!("skeleton/my_raft.py") };
const JAVASCRIPT: Skeleton =
    Skeleton { file: "my_raft.js", by: "node", text: include_str!("skeleton/my_raft.js") };

impl Skeleton {
    pub(super) fn of(language: &str) -> Option<Skeleton> {
        match language.to_ascii_lowercase().as_str() {
            "python" => Some(PYTHON),
            "javascript" => Some(JAVASCRIPT),
            _ => None,
        }
    }

    /// Writes it, unless there is a file of its name.
    pub(super) fn write(self, host: &mut dyn Host) -> Outcome {
        if host.read(self.file) != Err(Unread::Missing) {
            host.complain(&words::exists(self.file));
            return Outcome::Mistaken;
        }
        if let Err(why) = host.write(self.file, self.text.as_bytes()) {
            host.complain(&cli::not_written(self.file, &why));
            return Outcome::Mistaken;
        }
        host.say(&words::begun(self.file, self.by));
        Outcome::Passed
    }
}
