//! Runs the `raftglass` binary in a temporary directory.

use std::fs;
use std::io::Write;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};

/// A temporary directory that is removed when dropped.
pub struct TestDir(pub PathBuf);

impl TestDir {
    pub fn new() -> TestDir {
        static NUMBER: AtomicUsize = AtomicUsize::new(0);
        let number = NUMBER.fetch_add(1, Ordering::Relaxed);
        let path =
            PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("cli-{}-{number}", std::process::id()));
        fs::create_dir_all(&path).expect("a new folder");
        TestDir(path)
    }

    pub fn with_file(self, name: &str, bytes: impl AsRef<[u8]>) -> TestDir {
        fs::write(self.0.join(name), bytes).expect("a new file");
        self
    }

    /// Runs `raftglass` in this directory with the given arguments and standard input, and returns its output
    /// and exit status.
    pub fn run(&self, arguments: &[&str], input: &str) -> CliOutput {
        self.run_with_env(arguments, input, &[])
    }

    /// Runs `raftglass` like [`run`](TestDir::run), with additional environment variables.
    pub fn run_with_env(&self, arguments: &[&str], input: &str, variables: &[(&str, &str)]) -> CliOutput {
        let mut program = Command::new(env!("CARGO_BIN_EXE_raftglass"))
            .args(arguments)
            .current_dir(&self.0)
            .env("LC_ALL", "C")
            .env_remove("NO_COLOR")
            .env_remove("CLICOLOR_FORCE")
            .envs(variables.iter().copied())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("the program starts");
        // The write fails if the program has already exited without reading its input.
        let _ = program.stdin.take().expect("it is piped").write_all(input.as_bytes());
        let finished = program.wait_with_output().expect("it ends");
        let text = |bytes| String::from_utf8(bytes).expect("it prints text");
        CliOutput {
            output: text(finished.stdout),
            errors: text(finished.stderr),
            status: finished.status.code(),
        }
    }
}

impl Drop for TestDir {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[derive(PartialEq, Eq, Debug)]
pub struct CliOutput {
    pub output: String,
    pub errors: String,
    pub status: Option<i32>,
}
