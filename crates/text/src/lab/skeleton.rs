//! The output of `raftglass lab --new`.

use crate::Label;

/// Error for `raftglass lab --new` without a programming language.
pub const NO_LANGUAGE: Label = label!("--new needs a language: python, javascript, go, rust or java.");

/// Returns the error for a language that has no starter program.
pub fn no_skeleton(language: &str) -> String {
    t!(
        "There is no skeleton for {language}, only for python, javascript, go, rust and java. Any program that reads and prints \
         lines will do: see docs/reference/lab-protocol.md.",
        language
    )
}

/// Returns the error for a starter file that already exists.
pub fn exists(file: &str) -> String {
    t!("{file} already exists. Rename it, or use another folder.", file)
}

/// Returns the message that a starter program was written, with the command that tests it.
pub fn begun(file: &str, interpreter: &str) -> String {
    t!("Created {file}. To test it: raftglass lab elections -- {by} {file}", file, by = interpreter)
}

/// Returns the message that a starter program was written, with the commands that build and test it.
pub fn begun_with_compiler(file: &str, build: &str, start: &str) -> String {
    t!(
        "Created {file}. To build and test it: {build} && raftglass lab elections -- {start}",
        file,
        build,
        start
    )
}

/// Returns the same message as [`begun_with_compiler`], for a shell that cannot join two commands.
pub fn begun_in_two_steps(file: &str, build: &str, start: &str) -> String {
    let test = t!("To test it: raftglass lab elections -- {start}", start);
    format!("{}\n{test}", t!("Created {file}. To build it: {build}", file, build))
}
