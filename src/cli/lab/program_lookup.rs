//! Finds the program under test on Windows, where `Command` looks only for `.exe` files and Python has other names.

use super::parallel::lock;
use std::collections::BTreeMap;
use std::ffi::{OsStr, OsString};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::Mutex;

/// Extensions in `PATHEXT` that can be started as a process. Others, such as `.js`, only have a file association.
const EXTENSIONS: [&str; 4] = ["com", "exe", "bat", "cmd"];
/// Commands that start Python 3, in order of preference. `-3` makes `py` ignore a `#!` line in the script.
const PYTHONS: [&[&str]; 3] = [&["py", "-3"], &["python"], &["python3"]];

/// Returns the file that a shell would start for `program`.
pub(super) fn find(program: &OsStr) -> Option<PathBuf> {
    which::which_all(program).ok()?.find(|path| {
        path.extension().is_some_and(|found| EXTENSIONS.iter().any(|known| found.eq_ignore_ascii_case(known)))
    })
}

/// Returns `words` with a working Python in place of a `python3` or `python` that does not run.
pub(super) fn with_working_python(words: &[OsString]) -> Vec<OsString> {
    static REPLACEMENTS: Mutex<BTreeMap<&str, Option<&[&str]>>> = Mutex::new(BTreeMap::new());
    let replace = || {
        let (program, arguments) = words.split_first()?;
        let name = ["python3", "python"].into_iter().find(|name| program == name)?;
        let replacement = *lock(&REPLACEMENTS).entry(name).or_insert_with(|| {
            if is_python(&[name]) { None } else { PYTHONS.into_iter().find(|python| is_python(python)) }
        });
        Some(replacement?.iter().map(OsString::from).chain(arguments.iter().cloned()).collect())
    };
    replace().unwrap_or_else(|| words.to_vec())
}

/// Returns whether `words` start Python. The Microsoft Store's placeholder has the same path as the Store's real
/// Python, so only running it tells them apart.
fn is_python(words: &[&str]) -> bool {
    let Some((name, arguments)) = words.split_first() else { return false };
    find(name.as_ref()).is_some_and(|program| {
        let mut command = Command::new(program);
        command.args(arguments).arg("-V").stdin(Stdio::null());
        command.output().is_ok_and(|output| output.status.success() && output.stdout.starts_with(b"Python 3"))
    })
}

/// Returns the file to start for `program`. Each name is searched once, because a run starts hundreds of processes.
pub(super) fn resolve(program: &OsStr) -> OsString {
    static FILES: Mutex<BTreeMap<OsString, OsString>> = Mutex::new(BTreeMap::new());
    let search = || find(program).map_or_else(|| program.to_owned(), PathBuf::into_os_string);
    lock(&FILES).entry(program.to_owned()).or_insert_with(search).clone()
}
