//! A server's disk as one file, `log`, that is appended to.
//!
//! ```text
//! raftglass log 2 flushed 00000000000000000888 #b75df2c6
//! term 1 vote S1 last 0@0 from 143 #8bdae5f4
//! 1 1 no-op #23d4bd11
//! term 1 vote S1 last 1@1 from 186 #a7639f71
//! ```
//!
//! A write appends the entries that are new, then a line with term, vote, the last entry, and the place in the file where
//! the write begins; and it flushes the file once. An entry replaces the one that had its index, and all that followed that
//! one. Each line ends with a checksum of itself and of the line before.
//!
//! The first line says whose log it is, if [`LogFile::set_owner`] was told, and how many bytes are flushed for certain. It is
//! written over after each flush, and reaches the disk with the next one. So a file that has lost finished writes is refused, as an
//! interrupted copy is, and only a last write that was never finished is cut off when the file is opened again: nothing was sent yet
//! that relied on it.
//!
//! Nothing that was not flushed is read again. After a failed flush Linux takes what it could not write for written, and says
//! nothing the next time: so a write that has failed is cut off at once, and a file is read from the disk, not from memory.
//!
//! Beside it lies a file `state`, for versions that know only that one: they refuse it, instead of starting with an empty disk.

mod lines;
mod torn;

use super::names::{File, cell_of, file_of, new_file_of};
use super::{Directory, FileStore, OpenError, OsDirectory, storage_error};
use crate::store::corruption::{Corruption, Expected, FoundContent};
use crate::store::key::{LOG, STATE};
use crate::store::state::State;
use crate::store::{StorageError, recover};
use lines::{Content, End, corruption, first_line, lines, read};
use raftglass_raft::{Durable, DurableId, Index, ServerId, Write};
use std::io;
use std::mem;
use std::path::{Path, PathBuf};

/// What `state` says beside a log file.
const ELSEWHERE: &str = "raftglass disk 2\nThis server's disk is the file `log`. A version that does not know it must not start here.\n";

/// Why nothing is written for a server that has forgotten what it had promised.
const FORGETFUL: &str =
    "the server was not started from its stored state and would overwrite it: see `LogFile::recover`";

/// The disk of a server in a directory of its own: one file, to which each write is appended with one flush.
///
/// A directory that holds the files of a [`FileStore`] is read, too; the first write moves it to the new format.
///
/// ```
/// # mod raftglass { pub use raftglass_raft as raft; pub use raftglass_node::store; }
/// use raftglass::raft::{Durable, Entry, Index, Log, Term, Write};
/// use raftglass::store::LogFile;
///
/// let folder = std::env::temp_dir().join(format!("raftglass-log-{}", std::process::id()));
/// let mut file = LogFile::open(&folder)?;
/// assert_eq!(file.recover()?, Durable::default());
///
/// let log: Log = [Entry::command(Term(1), *b"set x 5")].into_iter().collect();
/// file.write(&Write { term: Term(1), vote: None, log: log.clone(), changed_from: Index(1) })?;
/// drop(file);
///
/// assert!(std::fs::read_to_string(folder.join("log"))?.contains("\n1 1 set x 5 #"));
/// assert_eq!(LogFile::open(&folder)?.recover()?, Durable::recovered(Term(1), None, log));
/// # std::fs::remove_dir_all(&folder)?;
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug)]
pub struct LogFile<D = OsDirectory> {
    directory: D,
    found: Result<Durable, Corruption>,
    /// What it holds now.
    held: Durable,
    /// Whether there was a write since it was opened.
    is_written: bool,
    /// Where the next write goes; `None` if there is no log file yet.
    end: Option<End>,
    /// Whether the next write has to make a file of today's format first.
    moves: bool,
    /// Whether the first line says how much is flushed.
    says_flushed: bool,
    /// Whose log the file says that it is.
    owner: Option<ServerId>,
    /// Whose log the next file is that is made.
    next_owner: Option<ServerId>,
    is_new: bool,
    foreign: Vec<String>,
    failed: Option<StorageError>,
}

impl LogFile {
    /// Opens a directory, which is made if it is not there, and keeps all others out of it until it is dropped.
    ///
    /// # Errors
    /// [`OpenError`], which names the file.
    pub fn open(path: &Path) -> Result<LogFile, OpenError> {
        LogFile::on(OsDirectory::open(path)?).map_err(|error| error.within(path))
    }

    /// The file that a [`Corruption`] is in.
    #[must_use]
    pub fn path_of(&self, cell: &str) -> PathBuf {
        self.directory.path().join(file_of(cell).as_deref().unwrap_or(LOG))
    }
}

impl<D: Directory> LogFile<D> {
    /// Reads what a directory holds, and cuts off what a crash has left of the last write. Nothing is changed if it is to be
    /// refused.
    ///
    /// # Errors
    /// [`OpenError::Failed`] with the name of the file that cannot be read or cut.
    pub fn on(mut directory: D) -> Result<LogFile<D>, OpenError> {
        let failed = |error| OpenError::failed(LOG, error);
        let names = directory.names().map_err(|error| OpenError::failed("", error))?;
        if names.contains(&new_file_of(LOG)) {
            directory.remove(&new_file_of(LOG)).map_err(failed)?;
        }
        if !names.iter().any(|name| name == LOG) {
            return LogFile::on_older(directory);
        }
        directory.settle(LOG).map_err(failed)?;
        let bytes = directory.read(LOG).map_err(failed)?;
        let content = read_beside(&directory, &names, &bytes)?;
        drop(bytes);
        let mut foreign = names;
        foreign.retain(|name| {
            matches!(cell_of(name), File::Foreign) && *name != LOG && *name != new_file_of(LOG)
        });
        foreign.sort_unstable();
        let mut file = LogFile::holding(directory, Ok(Durable::default()), foreign);
        match content {
            Ok(Content { durable, end, says_flushed, owner, .. }) => {
                file.held = durable.clone();
                file.found = Ok(durable);
                (file.owner, file.next_owner) = (owner, owner);
                (file.end, file.says_flushed, file.moves) = (Some(end), says_flushed, !says_flushed);
                file.directory.cut(LOG, end.place).map_err(failed)?;
                file.directory.flush_names().map_err(failed)?;
                file.say_flushed(end);
                file.finish().map_err(failed)?;
            }
            Err(corruption) => file.refuse(corruption),
        }
        Ok(file)
    }

    /// What a directory of the first format holds, with a file for each cell; or a new one.
    fn on_older(directory: D) -> Result<LogFile<D>, OpenError> {
        let files = FileStore::on(directory)?;
        let found = recover(&files);
        let FileStore { directory, foreign, used, .. } = files;
        let names = directory.names().map_err(|error| OpenError::failed("", error))?;
        let has_cells = names.iter().any(|name| matches!(cell_of(name), File::Cell(_)));
        let is_lost = used && !has_cells || says_elsewhere(&directory);
        let mut file = LogFile::holding(directory, found.clone(), foreign);
        file.is_new = !used && !has_cells;
        match found {
            _ if is_lost => file.refuse(corruption(None, FoundContent::Nothing, Expected::State)),
            Err(corruption) => file.refuse(corruption),
            Ok(_) => {}
        }
        Ok(file)
    }

    fn holding(directory: D, found: Result<Durable, Corruption>, foreign: Vec<String>) -> LogFile<D> {
        LogFile {
            directory,
            held: found.clone().unwrap_or_default(),
            is_written: false,
            found,
            end: None,
            moves: true,
            says_flushed: false,
            owner: None,
            next_owner: None,
            is_new: false,
            foreign,
            failed: None,
        }
    }

    /// No write may follow on what is not understood.
    fn refuse(&mut self, corruption: Corruption) {
        self.failed = Some(StorageError::Failed(corruption.to_string()));
        self.found = Err(corruption);
    }

    /// What the disk held when it was opened: what a server can be made from.
    ///
    /// # Errors
    /// [`Corruption`] if something is there that no write has left. Nothing is guessed and nothing is changed.
    pub fn recover(&self) -> Result<Durable, Corruption> {
        self.found.clone()
    }

    /// Whether there has never been a write.
    #[must_use]
    pub fn is_new(&self) -> bool {
        self.is_new
    }

    /// The server whose disk it is, if the file says so.
    #[must_use]
    pub fn owner(&self) -> Option<ServerId> {
        self.owner
    }

    /// Has the file say whose disk it is, from the next write on, which makes the file anew: that of another server would make this one forget what it has
    /// acknowledged, and looks like its own otherwise.
    pub fn set_owner(&mut self, owner: ServerId) {
        self.moves |= self.owner != Some(owner);
        self.next_owner = Some(owner);
    }

    /// The files in the directory that do not belong to a disk, in order of their names: not read and not touched.
    #[must_use]
    pub fn foreign(&self) -> &[String] {
        &self.foreign
    }

    /// Makes a write durable: with one flush, but for the very first one.
    ///
    /// # Errors
    /// [`StorageError`]; every later write then fails with it, too. What was written before stays, and is found when the disk is
    /// opened again; this write is not.
    pub fn write(&mut self, write: &Write) -> Result<(), StorageError> {
        if let Some(error) = &self.failed {
            return Err(error.clone());
        }
        if !self.follows(write) {
            return Err(StorageError::Failed(FORGETFUL.into()));
        }
        self.is_new = false;
        let done = self.move_to_log().and_then(|()| self.append(write));
        done.map_err(|error| {
            let error = storage_error(LOG, &error);
            self.failed = Some(error.clone());
            error
        })?;
        self.held.complete(write);
        self.is_written = true;
        Ok(())
    }

    /// Whether a server that was started from what the disk holds can ask for this: it goes back behind no term, keeps its vote, and
    /// removes entries only where others take their place (Figure 2, AppendEntries RPC, step 3).
    fn follows(&self, write: &Write) -> bool {
        let (held, log) = (&self.held, &write.log);
        let keeps_vote = write.term > held.term() || held.vote().is_none() || write.vote == held.vote();
        let before = write.changed_from.previous();
        let keeps_rest = held.log().term_at(before) == log.term_at(before);
        // Two conflicts, of which the second brings back what the first has replaced, may be one write while the disk is slow.
        let may_be_cut = self.is_written && write.term > held.term();
        let is_cut = log.last_index() < held.log().last_index() && held.log().contains(log.last());
        write.term >= held.term() && keeps_vote && keeps_rest && (may_be_cut || !is_cut)
    }

    /// Whether this is what the disk holds: all that a server can be started from.
    pub(crate) fn check_held(&self, durable: &Durable) -> Result<(), StorageError> {
        let is_held = self.failed.is_none() && durable.id() == self.held.id();
        if is_held {
            Ok(())
        } else {
            Err(self.failed.clone().unwrap_or(StorageError::Failed(FORGETFUL.into())))
        }
    }

    fn append(&mut self, write: &Write) -> io::Result<()> {
        let end = self.end.ok_or(io::ErrorKind::NotFound)?;
        let (lines, new_end) = lines(write, write.changed_from, end);
        if let Err(error) = self.directory.append(LOG, lines.as_bytes()) {
            // A later start would find it there, and could not tell that the disk does not have it.
            let _ = self.directory.cut(LOG, end.place);
            return Err(error);
        }
        self.end = Some(new_end);
        self.say_flushed(new_end);
        Ok(())
    }

    /// Writes the first line over. If that fails, the one that is there is as true, and protects less.
    fn say_flushed(&mut self, end: End) {
        if self.says_flushed {
            let _ = self.directory.overwrite(LOG, first_line(self.owner, end.place).as_bytes());
        }
    }

    /// Makes a file of today's format of what the disk holds, before the next write. A log file of an earlier release
    /// goes on as it is for now if there is no room for a second.
    fn move_to_log(&mut self) -> io::Result<()> {
        if !mem::take(&mut self.moves) {
            return Ok(());
        }
        match self.create() {
            Ok(end) => {
                (self.end, self.says_flushed, self.owner) = (Some(end), true, self.next_owner);
            }
            Err(error) if self.end.is_some() && storage_error(LOG, &error) == StorageError::Full => {
                self.directory.remove(&new_file_of(LOG))?;
            }
            Err(error) => return Err(error),
        }
        Ok(())
    }

    /// Makes the file with all that the disk holds. It takes its place when it is whole.
    fn create(&mut self) -> io::Result<End> {
        let held = &self.held;
        let write =
            Write { term: held.term(), vote: held.vote(), log: held.log().clone(), changed_from: Index(1) };
        let first = |flushed| first_line(self.next_owner, flushed);
        let (lines, end) = lines(&write, Index(1), End::of_first_line(first(0).len()));
        let new = new_file_of(LOG);
        let text = format!("{}{lines}", first(end.place));
        let written = self.directory.write(&new, text.as_bytes())?;
        self.directory.flush(written)?;
        self.directory.rename(&new, LOG)?;
        self.directory.flush_names()?;
        self.finish()?;
        Ok(end)
    }

    /// Marks the directory as one that has held a disk, and replaces the files of the first format by one that says where the
    /// disk is. Nothing is reported before all of that is flushed, so that no version goes on with older files.
    fn finish(&mut self) -> io::Result<()> {
        if !self.directory.used()? {
            self.directory.mark_used(true)?;
        }
        let mut older = self.directory.names()?;
        older.retain(|name| name != STATE && matches!(cell_of(name), File::Cell(_) | File::Unfinished));
        let says_elsewhere = says_elsewhere(&self.directory);
        if !says_elsewhere {
            let new = new_file_of(STATE);
            let written = self.directory.write(&new, ELSEWHERE.as_bytes())?;
            self.directory.flush(written)?;
            self.directory.rename(&new, STATE)?;
            older.retain(|name| *name != new);
        }
        older.iter().try_for_each(|name| self.directory.remove(name))?;
        if says_elsewhere && older.is_empty() { Ok(()) } else { self.directory.flush_names() }
    }
}

/// Whether the file `state` is the one that lies beside a log file.
fn says_elsewhere(directory: &impl Directory) -> bool {
    directory.read(STATE).is_ok_and(|text| text == ELSEWHERE.as_bytes())
}

/// Reads a log file. A file `state` beside it may be left from the first format; if a server has gone on with that since, it
/// has two pasts.
fn read_beside(
    directory: &impl Directory,
    names: &[String],
    bytes: &[u8],
) -> Result<Result<Content, Corruption>, OpenError> {
    if !names.iter().any(|name| name == STATE) || says_elsewhere(directory) {
        return Ok(read(bytes, None));
    }
    let text = directory.read(STATE).map_err(|error| OpenError::failed(STATE, error))?;
    let text = String::from_utf8_lossy(&text);
    // It was emptied, or changed by an editor: no server has gone on with it.
    let said =
        text.trim_matches(|letter: char| letter == '\0' || letter == '\u{feff}' || letter.is_whitespace());
    if said.is_empty() || said.lines().next() == ELSEWHERE.lines().next() {
        return Ok(read(bytes, None));
    }
    Ok(State::parse(&text).and_then(|State { term, vote, last, .. }| {
        let content = read(bytes, Some(DurableId { term, vote, last }))?;
        let of_log = content.durable.log().last();
        let two_pasts = || Corruption {
            cell: STATE.into(),
            line: None,
            found: FoundContent::Last(last),
            expected: Expected::LastEntry(of_log),
        };
        if content.covers { Ok(content) } else { Err(two_pasts()) }
    }))
}
