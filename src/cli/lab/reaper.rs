//! Kills the programs under test if the CLI ends without doing so, as after SIGQUIT or SIGKILL.
//!
//! A shell reads the current process groups from a pipe, which the system closes however the CLI ends.

use super::parallel::lock;
use std::io::Write as _;
use std::os::unix::process::CommandExt as _;
use std::process::{Child, Command, Stdio};
use std::sync::{LazyLock, Mutex};

/// Kills the process groups in the last line of its input.
const SCRIPT: &str = r#"while read -r line; do groups=$line; done
for group in $groups; do kill -s KILL -- "-$group"; done"#;

/// The shell, or `None` if it cannot be started.
static SHELL: LazyLock<Mutex<Option<Child>>> = LazyLock::new(|| {
    let mut command = Command::new("/bin/sh");
    command.args(["-c", SCRIPT]).env_clear().current_dir("/");
    command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
    // Use a new process group, so that signals from the terminal do not reach the shell.
    Mutex::new(command.process_group(0).spawn().ok())
});

/// Replaces the process groups that are killed when the CLI ends.
pub(super) fn set_groups(groups: impl Iterator<Item = u32>) {
    let line = groups.map(|group| group.to_string()).collect::<Vec<_>>().join(" ") + "\n";
    if let Some(input) = lock(&SHELL).as_mut().and_then(|shell| shell.stdin.as_mut()) {
        // Without the shell, programs still see the end of their input.
        let _ = input.write_all(line.as_bytes());
    }
}
