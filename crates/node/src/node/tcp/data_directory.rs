//! Creates a server's data directory, and recovers it at each start.

use super::failure::Failure;
use super::member_file::Member;
use super::server_log::Level;
use super::settings::Settings;
use crate::runtime::divergence_file;
use crate::store::{LogFile, OpenError, admitted_format, member_format};
use raftglass_raft::{Durable, Index, Log, Term, Write};

/// The files beside the log. Versions 0.4 to 0.9 wrote `upgrade`, which is ignored.
const KNOWN_FILES: [&str; 3] = [member_format::FILE_NAME, admitted_format::FILE_NAME, "upgrade"];

impl Settings {
    /// Creates the data directory for a server's first start. The server joins once all other members have confirmed
    /// that they do not know it. Until then, this step can be repeated, for example to correct the members.
    ///
    /// This is a one-time job for the operator. Never call it at each start: if no disk were mounted, the servers
    /// would form a new, empty cluster.
    ///
    /// # Errors
    /// Returns [`Failure::AlreadyJoined`] if the directory's server has joined, [`Failure::Lost`] if a peer has reported
    /// that it knows the server, or [`Failure::Directory`] if the directory is in use or cannot be written.
    pub fn create_directory(&self) -> Result<(), Failure> {
        self.create(false)
    }

    /// Creates the data directory for a server whose disk is permanently lost. The server waits until it has reached
    /// all peers, and votes again once it has all committed entries. Once it has joined, the old directory is refused. Like
    /// [`create_directory`](Settings::create_directory), this is a one-time job.
    ///
    /// # Errors
    /// Returns [`Failure::AlreadyJoined`] if the directory's server has joined, or [`Failure::Directory`] if the
    /// directory is in use or cannot be written.
    pub fn create_replacement(&self) -> Result<(), Failure> {
        self.create(true)
    }

    fn create(&self, is_replacement: bool) -> Result<(), Failure> {
        let check_not_joined = || match Member::has_joined(self)? {
            true => Err(Failure::AlreadyJoined(self.data.clone())),
            false => Ok(()),
        };
        // The first check precedes any write. The second one holds the directory's lock.
        check_not_joined()?;
        let _locked = LogFile::create_or_reuse(&self.data).map_err(|error| match error {
            OpenError::Exists(data) => Failure::AlreadyJoined(data),
            error => Failure::Directory(error),
        })?;
        check_not_joined()?;
        Member::create(self, is_replacement)
    }
}

/// Opens and validates the data directory, and recovers its state.
pub(super) fn recover(settings: &Settings) -> Result<(LogFile, Durable, Member), Failure> {
    let Settings { id, data, .. } = settings;
    // `lock` is created before any other file, so a member file without it is left over from a deleted disk.
    if !["lock", "log", "state"].iter().any(|name| data.join(name).exists()) && data.is_dir() {
        return Err(Failure::NoDisk(data.clone()));
    }
    let mut file = LogFile::open(data).map_err(|error| match error {
        OpenError::Missing(data) => Failure::NoDisk(data),
        error => Failure::Directory(error),
    })?;
    if let Some(reason) = divergence_file::read(data) {
        return Err(Failure::Diverged(data.clone(), reason));
    }
    warn_about_unknown_files(settings, &file);
    let durable =
        file.recover().map_err(|corruption| Failure::Corrupt(file.path_of(&corruption.cell), corruption))?;
    let unused = durable == Durable::default();
    let member = Member::open(settings, !file.is_new(), unused)?;
    if let Some(owner) = file.owner().filter(|owner| owner != id && !unused) {
        return Err(Failure::Foreign(file.path_of("log"), owner));
    }
    file.set_owner(*id);
    // From now on, a missing log is detected.
    if file.is_new() {
        let first = Write { term: Term::ZERO, vote: None, log: Log::default(), changed_from: Index(1) };
        file.write(&first).map_err(|error| Failure::Disk(data.clone(), error))?;
    }
    Ok((file, durable, member))
}

fn warn_about_unknown_files(settings: &Settings, file: &LogFile) {
    let names = file.foreign().iter().map(String::as_str);
    let unknown: Vec<&str> = names.filter(|name| !KNOWN_FILES.contains(name)).collect();
    if !unknown.is_empty() {
        let line = format!("unknown files in {}: {}", settings.data.display(), unknown.join(", "));
        settings.journal.log(Level::Warn, settings.id, line);
    }
}
