//! Explains why a program under test cannot be started.

use super::open_files;
use super::parallel::lock;
use raftglass_text::lab as text;
use std::ffi::OsString;
use std::io;
use std::path::Path;
use std::sync::Mutex;

/// File extensions, and the commands that run such source files.
const INTERPRETERS: [(&str, &str); 6] =
    [("py", "python3"), ("js", "node"), ("mjs", "node"), ("go", "go run"), ("java", "java"), ("rb", "ruby")];

/// The first error in starting a server. The system or a missing file causes it, so it is no verdict on the program.
static FIRST_ERROR: Mutex<Option<String>> = Mutex::new(None);

/// Records that a server could not be started, which ends the lab. Returns the error's text.
pub(super) fn record(error: &io::Error) -> String {
    lock(&FIRST_ERROR).get_or_insert_with(|| error.to_string());
    error.to_string()
}

/// Returns whether a server could not be started.
pub(super) fn has_occurred() -> bool {
    lock(&FIRST_ERROR).is_some()
}

/// Removes and returns the recorded error.
pub(super) fn take() -> Option<String> {
    lock(&FIRST_ERROR).take()
}

/// Adds the program's name, and advice if there is any, to the system's error for starting `command`.
pub(super) fn explain(command: &[OsString], error: &io::Error) -> io::Error {
    let program = command.first().map(|program| program.to_string_lossy()).unwrap_or_default();
    let advice = if open_files::is_limit_reached(error) {
        Some(text::RAISE_FILE_LIMIT.to_string())
    } else {
        advice(&program)
    };
    let advice = advice.map(|advice| format!(". {advice}")).unwrap_or_default();
    io::Error::new(error.kind(), format!("{program}: {error}{advice}"))
}

fn advice(program: &str) -> Option<String> {
    let path = Path::new(program);
    if program.contains(' ') {
        return (!path.exists()).then(|| text::REMOVE_QUOTES.to_string());
    }
    let interpreter = INTERPRETERS.iter().find(|(extension, _)| path.extension() == Some(extension.as_ref()));
    match interpreter {
        Some((_, interpreter)) => Some(text::start_with(&format!("{interpreter} {program}"))),
        // A name without a directory is only searched in `PATH`.
        None if is_in_current_directory(program) && path.components().count() == 1 => {
            Some(text::start_with(&format!("./{program}")))
        }
        None => None,
    }
}

fn is_in_current_directory(program: &str) -> bool {
    let path = Path::new(".").join(program);
    #[cfg(windows)]
    let path = super::program_lookup::find(path.as_os_str()).unwrap_or(path);
    path.is_file()
}
