//! The native CLI: its entry point, and a [`Host`] for the local file system and terminal.

use super::error_formatting::fail;
use super::host::{Host, MAX_SCRIPT_BYTES, ReadError};
use super::outcome::Outcome;
use anstream::{AutoStream, ColorChoice};
use raftglass_text::{self as text, Language};
use same_file::Handle;
use std::env;
use std::ffi::OsString;
use std::fs::{self, File};
use std::hash::{BuildHasher as _, RandomState};
use std::io::{self, ErrorKind, IsTerminal as _, Read, Write};
use std::process::ExitCode;

/// Runs the CLI with the process's arguments, in the language of its locale.
pub fn main() -> ExitCode {
    text::set_language(language().and_then(Language::catalogue));
    let arguments: Vec<OsString> = env::args_os().skip(1).collect();
    let words: Vec<String> = arguments.iter().map(|word| word.to_string_lossy().into_owned()).collect();
    let has_colour = AutoStream::choice(&io::stdout()) != ColorChoice::Never;
    let mut terminal = Terminal { arguments, inputs: Vec::new(), has_colour, write_error: None };
    let outcome = super::run(&words, &mut terminal);
    let Some(error) = terminal.write_error.take() else { return ExitCode::from(outcome.status()) };
    ExitCode::from(fail(&text::cli::output_lost(&error.to_string()), &mut terminal).status())
}

/// Returns the language of the first of `LC_ALL`, `LC_MESSAGES` and `LANG` that is set. For example,
/// `zh_CN.UTF-8` is Chinese. Windows and macOS often set none of them, and fall back to the system's language.
fn language() -> Option<Language> {
    let value =
        ["LC_ALL", "LC_MESSAGES", "LANG"].iter().filter_map(env::var_os).find(|value| !value.is_empty());
    let locale = value.map(|value| value.to_string_lossy().into_owned());
    #[cfg(any(windows, target_os = "macos"))]
    let locale = locale.or_else(sys_locale::get_locale);
    Language::of_tag(&locale?.split('.').next()?.replace('_', "-"))
}

struct Terminal {
    /// The original arguments, kept because a file name may not be valid Unicode.
    arguments: Vec<OsString>,
    /// The names of the files that were read.
    inputs: Vec<String>,
    has_colour: bool,
    /// The first error in writing to standard output, such as a full disk.
    write_error: Option<io::Error>,
}

impl Terminal {
    fn path(&self, name: &str) -> OsString {
        let mut candidates =
            self.arguments.iter().cloned().chain(self.arguments.iter().filter_map(attached_value));
        candidates.find(|word| word.to_string_lossy() == name).unwrap_or_else(|| name.into())
    }

    /// Identifies a regular file. Opening a pipe could block, and writing to a terminal destroys nothing.
    fn identify(&self, name: &str) -> Option<Handle> {
        fs::metadata(self.path(name)).ok().filter(fs::Metadata::is_file)?;
        Handle::from_path(self.path(name)).ok()
    }

    fn open(&self, name: &str) -> Result<Box<dyn Read>, ReadError> {
        if name == "-" {
            return Ok(Box::new(io::stdin()));
        }
        let path = self.path(name);
        if fs::metadata(&path).map_err(to_read_error)?.is_dir() {
            return Err(ReadError::Folder);
        }
        Ok(Box::new(File::open(&path).map_err(to_read_error)?))
    }
}

impl Host for Terminal {
    fn read(&mut self, name: &str) -> Result<Vec<u8>, ReadError> {
        self.read_up_to(name, MAX_SCRIPT_BYTES)
    }

    fn read_beginning(&mut self, name: &str, max_bytes: usize) -> Result<Vec<u8>, ReadError> {
        let mut bytes = Vec::new();
        // Read one byte more than the limit, to detect an oversized file.
        self.open(name)?.take(max_bytes as u64 + 1).read_to_end(&mut bytes).map_err(to_read_error)?;
        self.inputs.push(name.to_owned());
        Ok(bytes)
    }

    fn read_output(&mut self, name: &str, max_bytes: usize) -> Result<Vec<u8>, ReadError> {
        if fs::metadata(self.path(name)).is_ok_and(|metadata| !metadata.is_file() && !metadata.is_dir()) {
            return Ok(Vec::new());
        }
        self.read_beginning(name, max_bytes).inspect(|_| _ = self.inputs.pop())
    }

    // Ignore a broken pipe, as when the output is piped to `head`.
    fn print(&mut self, line: &str) {
        // Without colour, `anstream` would remove control characters from data such as CSV.
        let written = if self.has_colour {
            writeln!(anstream::stdout(), "{line}")
        } else {
            writeln!(io::stdout(), "{line}")
        };
        let error = written.err().filter(|error| error.kind() != ErrorKind::BrokenPipe);
        self.write_error = self.write_error.take().or(error);
    }

    fn print_error(&mut self, line: &str) {
        let _ = writeln!(io::stderr(), "{line}");
    }

    fn has_colour(&self) -> bool {
        self.has_colour
    }

    #[cfg(feature = "serve")]
    fn has_site(&self) -> bool {
        super::serve::has_site()
    }

    #[cfg(not(feature = "serve"))]
    fn has_site(&self) -> bool {
        false
    }

    fn progress(&mut self, text: &str) {
        if io::stderr().is_terminal() {
            let _ = write!(io::stderr(), "\r{text}\x1b[K");
        }
    }

    fn write(&mut self, name: &str, bytes: &[u8]) -> Result<(), String> {
        let input = |name: &String| if name == "-" { Handle::stdin().ok() } else { self.identify(name) };
        if self
            .identify(name)
            .is_some_and(|output| self.inputs.iter().filter_map(input).any(|it| it == output))
        {
            return Err(text::cli::IS_INPUT.to_string());
        }
        fs::write(self.path(name), bytes).map_err(|error| error.to_string())
    }

    fn random(&mut self) -> Option<u64> {
        // The keys of `RandomState` come from the operating system.
        Some(RandomState::new().hash_one(0_u8))
    }

    #[cfg(feature = "serve")]
    fn site(&mut self) -> Option<Vec<(String, Vec<u8>)>> {
        self.has_site().then(super::serve::site)
    }

    #[cfg(feature = "serve")]
    fn serve(&mut self, port: Option<u16>) -> Option<Outcome> {
        self.has_site().then(|| super::serve::serve(port, None, self))
    }

    #[cfg(feature = "serve")]
    fn show(&mut self, file: &str, trace: Vec<u8>, grows: bool) -> Option<Outcome> {
        let (name, grows) = (file.to_owned(), grows.then(|| self.path(file)));
        self.has_site()
            .then(|| super::serve::serve(None, Some(super::serve::ServedTrace { name, trace, grows }), self))
    }

    #[cfg(not(feature = "serve"))]
    fn serve(&mut self, _: Option<u16>) -> Option<Outcome> {
        None
    }
}

/// Returns the value in `--option=value`, which may not be valid Unicode.
#[cfg(unix)]
fn attached_value(word: &OsString) -> Option<OsString> {
    use std::os::unix::ffi::OsStringExt as _;
    let value = word.as_encoded_bytes().strip_prefix(b"-")?.splitn(2, |byte| *byte == b'=').nth(1)?;
    Some(OsString::from_vec(value.to_vec()))
}

#[cfg(not(unix))]
fn attached_value(_: &OsString) -> Option<OsString> {
    None
}

fn to_read_error(error: io::Error) -> ReadError {
    match error.kind() {
        ErrorKind::NotFound => ReadError::Missing,
        ErrorKind::PermissionDenied => ReadError::Forbidden,
        ErrorKind::IsADirectory => ReadError::Folder,
        _ => ReadError::Refused(error.to_string()),
    }
}
