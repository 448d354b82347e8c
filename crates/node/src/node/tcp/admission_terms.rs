//! The `admitted` file, which keeps the old directory of a replaced server out of the cluster.
//!
//! A directory's *admission term* is the term in which it was admitted as a replacement, or else 0. Each replacement
//! gets a later one than the directories before it. The file holds the directory's own, and the highest that each peer
//! has [announced](super::announcement):
//!
//! ```text
//! S1 term 0
//! S3 term 5
//! ```
//!
//! It is separate from `member`, in which 0.10.0 would refuse an unknown line after a rollback.

use super::failure::Failure;
use super::member_file::MemberFile;
use super::reply::parse_server_id;
use super::settings::Settings;
use crate::runtime::atomic_file::write_atomically;
use crate::runtime::lock;
use crate::runtime::open_directory::OpenDirectory;
use crate::store::admitted_format::{self, FILE_NAME, SEPARATOR};
use crate::store::{OpenError, member_format, storage_error};
use raftglass_raft::{Log, ServerId, Term};
use std::collections::BTreeMap;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::Path;
use std::sync::Mutex;

/// The admission term of each server. That of a missing one is 0.
pub(super) type Terms = BTreeMap<ServerId, Term>;

/// A running server's `admitted` file. Shared between the server's threads.
pub(super) struct AdmissionTerms {
    directory: OpenDirectory,
    terms: Mutex<Terms>,
}

impl AdmissionTerms {
    pub(super) fn empty(data: &Path) -> AdmissionTerms {
        AdmissionTerms { directory: OpenDirectory::new(data), terms: Mutex::default() }
    }

    /// Reads the file, and writes it if the server has joined without one.
    ///
    /// # Errors
    /// Returns a [`Failure`] if the file is invalid, or cannot be read or written.
    pub(super) fn open(
        settings: &Settings,
        member: &MemberFile,
        log: &Log,
    ) -> Result<AdmissionTerms, Failure> {
        let Settings { id, data, .. } = settings;
        let file = AdmissionTerms::empty(data);
        // Any file is left from an interrupted admission, or from another cluster.
        if member.is_new {
            return Ok(file);
        }
        let mut terms = read(&data.join(FILE_NAME))?;
        if terms.contains_key(id) {
            *lock(&file.terms) = terms;
        } else {
            terms.insert(*id, estimate(member, log));
            file.set(terms).map_err(|error| write_failure(data, &error))?;
        }
        Ok(file)
    }

    /// Returns the highest known admission term of `server`.
    pub(super) fn of(&self, server: ServerId) -> Term {
        lock(&self.terms).get(&server).copied().unwrap_or_default()
    }

    /// Durably replaces all terms.
    ///
    /// # Errors
    /// Returns an error if the file cannot be written.
    pub(super) fn set(&self, terms: Terms) -> io::Result<()> {
        self.replace(&mut lock(&self.terms), terms)
    }

    /// Durably records `term` for `peer` unless a higher one is known. Returns the highest.
    ///
    /// # Errors
    /// Returns an error if the file cannot be written.
    pub(super) fn raise(&self, peer: ServerId, term: Term) -> io::Result<Term> {
        let mut terms = lock(&self.terms);
        let known = terms.get(&peer).copied().unwrap_or_default();
        if term > known {
            let mut raised = terms.clone();
            raised.insert(peer, term);
            self.replace(&mut terms, raised)?;
        }
        Ok(known.max(term))
    }

    /// Writes and flushes the file, and only then updates the terms in memory.
    fn replace(&self, current: &mut Terms, new: Terms) -> io::Result<()> {
        let text: String = new.iter().map(|(server, term)| format!("{server}{SEPARATOR}{term}\n")).collect();
        write_atomically(self.directory.path(), FILE_NAME, &text)?;
        *current = new;
        Ok(())
    }
}

/// Converts an error from writing the file in the directory `data` into a `Failure`.
pub(super) fn write_failure(data: &Path, error: &io::Error) -> Failure {
    Failure::Disk(data.into(), storage_error(FILE_NAME, error))
}

/// Returns an admission term for a directory that has joined without recording one.
///
/// 0 will not do: after a rollback, 0.10.0 may have admitted it in place of a directory whose term the peers still
/// hold. A replacement abstains until its log has an entry of its admission term, so the result is at least that term.
/// And a majority has reached the term of any entry, so the next replacement gets a later one.
fn estimate(member: &MemberFile, log: &Log) -> Term {
    log.last().term.max(member.abstain_until.unwrap_or_default())
}

fn read(file: &Path) -> Result<Terms, Failure> {
    let text = match fs::read(file) {
        Ok(bytes) => String::from_utf8_lossy(&bytes).into_owned(),
        Err(error) if error.kind() == ErrorKind::NotFound => String::new(),
        Err(error) => return Err(Failure::Directory(OpenError::Failed { file: file.into(), error })),
    };
    let invalid = |line| {
        let reason = format!(
            "found `{line}`, expected a line such as `S2 term 5`. Delete the file: a start writes it again"
        );
        Failure::Member(file.into(), reason)
    };
    member_format::lines(&text).map(|line| parse_line(line).ok_or_else(|| invalid(line))).collect()
}

fn parse_line(line: &str) -> Option<(ServerId, Term)> {
    let (server, term) = admitted_format::parse_line(line)?;
    Some((parse_server_id(server)?, term))
}
