//! Starts, signals and kills `kv_server` processes.

use super::waiting::wait_for;
use std::fs::{self, File};
use std::io::{BufRead as _, BufReader};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};

/// Returns the path of the `kv_server` example.
pub fn program() -> PathBuf {
    let examples = PathBuf::from(env!("CARGO_BIN_EXE_raftglass")).with_file_name("examples");
    let program = examples.join(format!("kv_server{}", std::env::consts::EXE_SUFFIX));
    assert!(
        program.is_file(),
        "{} is not there: `cargo test` builds it, and so does `cargo build --profile test --example kv_server`",
        program.display()
    );
    program
}

/// Creates an empty directory for the data of a test.
pub fn place(test: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("kv_server-{test}"));
    let _ = fs::remove_dir_all(&path);
    fs::create_dir_all(&path).expect("cargo's directory for tests can be written");
    path
}

/// Runs the step `create` or `replace` with the options of a server's command line. Returns its errors if it fails.
pub fn prepare(step: &str, server: &Command) -> Result<(), String> {
    let output =
        Command::new(program()).arg(step).args(server.get_args()).output().expect("the program starts");
    if output.status.success() { Ok(()) } else { Err(String::from_utf8_lossy(&output.stderr).into()) }
}

/// A running server process, which is killed when dropped.
pub struct Process {
    child: Child,
    pub address: SocketAddr,
    /// File that receives the server log (standard error).
    log_path: PathBuf,
}

impl Process {
    /// Starts a server and waits until it listens. If it exits instead, returns its exit status and server
    /// log.
    pub fn try_start(command: &mut Command, log_path: &Path) -> Result<Process, (ExitStatus, String)> {
        let log_file = File::create(log_path).expect("a journal");
        let mut child = command.stdout(Stdio::piped()).stderr(log_file).spawn().expect("the program starts");
        let mut line = String::new();
        let output = child.stdout.take().expect("it was asked for");
        BufReader::new(output).read_line(&mut line).expect("a line of text");
        let Some((_, address)) = line.trim_end().split_once(" listens at ") else {
            let status = child.wait().expect("an end");
            return Err((status, fs::read_to_string(log_path).expect("a journal")));
        };
        let address = address.parse().expect("an address");
        Ok(Process { child, address, log_path: log_path.into() })
    }

    /// Starts a server, and panics if it exits before it listens.
    pub fn start(command: &mut Command, log_path: &Path) -> Process {
        Process::try_start(command, log_path).unwrap_or_else(|(status, log)| panic!("{status}: {log}"))
    }

    /// Creates a server's directory, and starts the server.
    pub fn start_new(command: &mut Command, log_path: &Path) -> Process {
        prepare("create", command).expect("a new directory");
        Process::start(command, log_path)
    }

    /// Kills the process with SIGKILL, so that nothing is flushed.
    pub fn kill(mut self) {
        self.child.kill().expect("it was running");
        self.child.wait().expect("an end");
    }

    /// Sends a signal by name, on Unix only.
    pub fn signal(&self, name: &str) {
        if cfg!(unix) {
            let line = format!("kill -s {name} {}", self.child.id());
            let sent = Command::new("sh").args(["-c", &line]).status().expect("there is a shell");
            assert!(sent.success(), "{line}");
        }
    }

    /// Waits until all threads are in `state`: `S` for blocked, or `T` for suspended. Returns at once on a system
    /// without `/proc`.
    pub fn wait_for_thread_state(&self, state: char) {
        let is_in_state = |thread: fs::DirEntry| {
            fs::read_to_string(thread.path().join("stat"))
                .is_ok_and(|stat| stat.contains(&format!(") {state} ")))
        };
        wait_for(&format!("threads in state {state}"), || {
            let threads = fs::read_dir(format!("/proc/{}/task", self.child.id()));
            threads.into_iter().flatten().flatten().all(is_in_state).then_some(())
        });
    }

    /// Waits for the process to exit, and returns its exit status and server log.
    pub fn wait_for_exit(mut self) -> (ExitStatus, String) {
        let status = wait_for("a server that stops", || self.child.try_wait().expect("a child"));
        (status, self.server_log())
    }

    /// Waits until the server log contains `text`.
    pub fn wait_for_log(&self, text: &str) {
        wait_for(text, || self.server_log().contains(text).then_some(()));
    }

    pub fn server_log(&self) -> String {
        fs::read_to_string(&self.log_path).expect("a journal")
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
