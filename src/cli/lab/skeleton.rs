//! Skeleton programs for `raftglass lab --new`, with the main loop and empty handlers.

use crate::cli::error_formatting::fail;
use crate::cli::host::{Host, ReadError};
use crate::cli::outcome::Outcome;
use crate::cli::suggestions::misspelled;
use raftglass_text::{cli, lab as text};

/// The languages that have a skeleton.
pub(in crate::cli) const LANGUAGES: [&str; 5] = ["python", "javascript", "go", "rust", "java"];

/// A starter program for a user's own Raft, in one programming language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::cli) struct Skeleton {
    file: &'static str,
    toolchain: Toolchain,
    text: &'static str,
}

/// The commands that start a skeleton.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Toolchain {
    /// The interpreter that runs the file, such as `python3`.
    Interpreter(&'static str),
    /// The command that compiles the file, and the one that starts the result. They are separate because the
    /// lab starts hundreds of processes.
    #[cfg(not(target_arch = "wasm32"))]
    Compiler { build: &'static str, start: &'static str },
}

impl Skeleton {
    /// Returns the skeleton for a language, or the error message if there is none.
    pub(super) fn for_language(language: &str) -> Result<Skeleton, String> {
        let (file, toolchain, text) = match language.to_ascii_lowercase().as_str() {
            "python" => {
                ("my_raft.py", Toolchain::Interpreter("python3"), include_str!("skeleton/my_raft.py"))
            }
            "javascript" => {
                ("my_raft.js", Toolchain::Interpreter("node"), include_str!("skeleton/my_raft.js"))
            }
            #[cfg(not(target_arch = "wasm32"))]
            "go" => (
                "my_raft.go",
                Toolchain::Compiler { build: "go build my_raft.go", start: "./my_raft" },
                include_str!("skeleton/my_raft.go"),
            ),
            #[cfg(not(target_arch = "wasm32"))]
            "rust" => (
                "my_raft.rs",
                Toolchain::Compiler { build: "rustc -O --edition 2021 my_raft.rs", start: "./my_raft" },
                include_str!("skeleton/my_raft.rs"),
            ),
            #[cfg(not(target_arch = "wasm32"))]
            "java" => (
                "MyRaft.java",
                Toolchain::Compiler {
                    build: "javac MyRaft.java",
                    start: "java -XX:TieredStopAtLevel=1 -cp . MyRaft",
                },
                include_str!("skeleton/MyRaft.java"),
            ),
            // The npm package cannot run them, so they are left out of its download.
            #[cfg(target_arch = "wasm32")]
            "go" | "rust" | "java" => return Err(text::skeleton_not_in_npm(language)),
            other if other.is_empty() || other.starts_with('-') => return Err(text::NO_LANGUAGE.to_string()),
            _ => return Err(misspelled(language, &LANGUAGES).unwrap_or_else(|| text::no_skeleton(language))),
        };
        Ok(Skeleton { file, toolchain, text })
    }

    /// Writes the starter program to the current directory. Reports an error if its file already exists.
    pub(super) fn write(self, host: &mut dyn Host) -> Outcome {
        if host.read(self.file) != Err(ReadError::Missing) {
            return fail(&text::exists(self.file), host);
        }
        if let Err(error) = host.write(self.file, self.text.as_bytes()) {
            return fail(&cli::not_written(self.file, &error), host);
        }
        host.print(&match self.toolchain {
            Toolchain::Interpreter(interpreter) => text::begun(self.file, interpreter),
            // Windows PowerShell has no `&&`.
            #[cfg(windows)]
            Toolchain::Compiler { build, start } => text::begun_in_two_steps(self.file, build, start),
            #[cfg(unix)]
            Toolchain::Compiler { build, start } => text::begun_with_compiler(self.file, build, start),
        });
        Outcome::Passed
    }
}
