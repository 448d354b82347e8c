//! The program as cargo installs it.

use super::host::{Host, LONGEST_SCRIPT, Unread};
use super::outcome::Outcome;
use raftglass_text::{self as text, Language};
use std::env;
use std::ffi::OsString;
use std::fs::{self, File};
use std::hash::{BuildHasher as _, RandomState};
use std::io::{self, ErrorKind, IsTerminal as _, Read, Write};
use std::process::ExitCode;

/// Does what the command line says, in the language of the terminal.
pub fn main() -> ExitCode {
    text::set_language(language().and_then(Language::catalogue));
    let arguments: Vec<OsString> = env::args_os().skip(1).collect();
    let words: Vec<String> = arguments.iter().map(|word| word.to_string_lossy().into_owned()).collect();
    let mut terminal = Terminal { arguments, unwritten: None };
    let outcome = super::run(&words, &mut terminal);
    let Some(why) = terminal.unwritten.take() else { return ExitCode::from(outcome.status()) };
    terminal.complain(&text::cli::output_lost(&why.to_string()));
    ExitCode::from(Outcome::Mistaken.status())
}

/// What the first of these variables says that is set: `zh_CN.UTF-8` is Chinese.
fn language() -> Option<Language> {
    let set =
        ["LC_ALL", "LC_MESSAGES", "LANG"].iter().filter_map(env::var_os).find(|value| !value.is_empty())?;
    let locale = set.to_string_lossy();
    Language::of_tag(&locale.split('.').next()?.replace('_', "-"))
}

struct Terminal {
    /// The words of the command line as they are: a file's name may be no text.
    arguments: Vec<OsString>,
    /// Why some of the output was not written, as on a full disk.
    unwritten: Option<io::Error>,
}

impl Terminal {
    fn path(&self, name: &str) -> OsString {
        let path = self.arguments.iter().find(|word| word.to_string_lossy() == name);
        path.cloned().unwrap_or_else(|| name.into())
    }

    fn open(&self, name: &str) -> Result<Box<dyn Read>, Unread> {
        if name == "-" {
            return Ok(Box::new(io::stdin()));
        }
        let path = self.path(name);
        if fs::metadata(&path).map_err(unread)?.is_dir() {
            return Err(Unread::Folder);
        }
        Ok(Box::new(File::open(&path).map_err(unread)?))
    }
}

impl Host for Terminal {
    fn read(&mut self, name: &str) -> Result<Vec<u8>, Unread> {
        self.read_up_to(name, LONGEST_SCRIPT)
    }

    fn read_up_to(&mut self, name: &str, longest: usize) -> Result<Vec<u8>, Unread> {
        let mut bytes = Vec::new();
        // One more than there may be, to see that there are more.
        self.open(name)?.take(longest as u64 + 1).read_to_end(&mut bytes).map_err(unread)?;
        if bytes.len() > longest { Err(Unread::TooLong) } else { Ok(bytes) }
    }

    // Who reads no further, as `head` does, is told no more.
    fn say(&mut self, line: &str) {
        let error = writeln!(io::stdout(), "{line}").err();
        let error = error.filter(|error| error.kind() != ErrorKind::BrokenPipe);
        self.unwritten = self.unwritten.take().or(error);
    }

    fn complain(&mut self, line: &str) {
        let _ = writeln!(io::stderr(), "{line}");
    }

    fn progress(&mut self, text: &str) {
        if io::stderr().is_terminal() {
            let _ = write!(io::stderr(), "\r{text}\x1b[K");
        }
    }

    fn write(&mut self, name: &str, bytes: &[u8]) -> Result<(), String> {
        fs::write(name, bytes).map_err(|error| error.to_string())
    }

    fn random(&mut self) -> Option<u64> {
        // Its keys come from the system.
        Some(RandomState::new().hash_one(0_u8))
    }

    #[cfg(feature = "serve")]
    fn site(&mut self) -> Option<Vec<(String, Vec<u8>)>> {
        Some(super::server::site())
    }

    #[cfg(feature = "serve")]
    fn serve(&mut self, port: Option<u16>) -> Option<Outcome> {
        Some(super::server::serve(port, None, self))
    }

    #[cfg(feature = "serve")]
    fn show(&mut self, file: &str, trace: Vec<u8>, grows: bool) -> Option<Outcome> {
        let (name, grows) = (file.to_owned(), grows.then(|| self.path(file)));
        Some(super::server::serve(None, Some(super::server::ServedTrace { name, trace, grows }), self))
    }

    #[cfg(not(feature = "serve"))]
    fn serve(&mut self, _: Option<u16>) -> Option<Outcome> {
        None
    }
}

fn unread(error: io::Error) -> Unread {
    match error.kind() {
        ErrorKind::NotFound => Unread::Missing,
        ErrorKind::PermissionDenied => Unread::Forbidden,
        ErrorKind::IsADirectory => Unread::Folder,
        _ => Unread::Refused(error.to_string()),
    }
}
