//! What the program needs of the machine that it runs on.

use super::Outcome;
use raftglass_run::share::MAX_FILE_BYTES;

/// No script is longer, in bytes.
pub const LONGEST_SCRIPT: usize = MAX_FILE_BYTES;

/// Reads and prints for the program.
pub trait Host {
    /// The bytes of a file, or of standard input for `-`.
    ///
    /// # Errors
    /// [`Unread`]; a file of more than [`LONGEST_SCRIPT`] bytes is refused before all of it is read.
    fn read(&mut self, name: &str) -> Result<Vec<u8>, Unread>;

    /// The bytes of a file that may be longer than a script, up to this length.
    ///
    /// # Errors
    /// As for [`read`](Host::read), which a host does that knows no other length.
    fn read_up_to(&mut self, name: &str, _longest: usize) -> Result<Vec<u8>, Unread> {
        self.read(name)
    }

    /// Prints a line of the outcome.
    fn say(&mut self, line: &str);

    /// Prints a line where mistakes are told.
    fn complain(&mut self, line: &str);

    /// Shows how far the work is if somebody watches it, in the place of what it showed before; an empty text shows nothing.
    fn progress(&mut self, _text: &str) {}

    /// The name and the bytes of each file of the page; `None` for a program that was built without it.
    fn site(&mut self) -> Option<Vec<(String, Vec<u8>)>> {
        None
    }

    /// Writes a file.
    ///
    /// # Errors
    /// Why it was not written, in the system's words.
    fn write(&mut self, name: &str, _bytes: &[u8]) -> Result<(), String> {
        Err(format!("{name}: this program writes no files"))
    }

    /// A number that nobody can guess; `None` for a program that has none.
    fn random(&mut self) -> Option<u64> {
        None
    }

    /// Serves the page beside the trace of this file, which the page opens, and starts a browser if there is one. Where the trace
    /// `grows`, its file is read again. `None` for a program that was built without the page.
    fn show(&mut self, _file: &str, _trace: Vec<u8>, _grows: bool) -> Option<Outcome> {
        None
    }

    /// Serves the page at a port of this machine, or at the first free one, until somebody ends the program; `None` for a
    /// program that was built without it.
    fn serve(&mut self, port: Option<u16>) -> Option<Outcome>;
}

/// Why a file was not read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unread {
    /// There is none of that name.
    Missing,
    /// It is a folder.
    Folder,
    /// The system lets nobody read it, or not this user.
    Forbidden,
    /// It is longer than it may be.
    TooLong,
    /// Something else, in the system's words.
    Refused(String),
}
