//! Stored versions of the program: their format, and how they are thinned out to their limits.
//!
//! A version's key is `raftglass/program/<tab>-<time>`. Its value is the line
//! `<time> <reason> <base> <previous>` in hexadecimal, followed by the text.

use raftglass_node::store::{Storage, StorageError};
use std::sync::Arc;
use xxhash_rust::xxh64::xxh64;

pub(super) const KEY_PREFIX: &str = "raftglass/program/";
/// Maximum number of stored versions.
pub const MAX_VERSIONS: usize = 40;
/// Maximum total size of the stored versions: about an eighth of a browser's quota.
const MAX_TOTAL_BYTES: usize = 600_000;
/// Number of newest versions that are never thinned out.
const PROTECTED_VERSIONS: usize = 3;
/// The working time that a line of the program counts for when versions are compared.
const LINE_WORTH_MS: u64 = 10 * 60_000;

/// The reason why a version was kept. The numbers are stored.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reason {
    /// The version is, or was, a tab's draft.
    Editing = 0,
    /// An edit was about to delete much of it.
    Deletion = 1,
    /// The starter program was about to replace it.
    StartOver = 2,
    /// A file was about to replace it.
    OpenFile = 3,
    /// Another version was about to replace it.
    Restore = 4,
    /// Another tab wrote it, or it was stored without a version, as release 0.2.0 writes it.
    OtherTab = 5,
}

/// A stored text of the program.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Version {
    /// The storage key, which identifies the version.
    pub key: Arc<str>,
    /// The time of the last write, in milliseconds since the Unix epoch.
    pub time: u64,
    /// The reason why the version was kept.
    pub reason: Reason,
    /// The program.
    pub text: Arc<str>,
    /// Hash of the text that the writing tab started from, or 0.
    pub(super) base: u64,
    /// Hash of the text that the key had before the last write, or 0.
    pub(super) previous: u64,
}

impl Version {
    /// Parses a storage item. Returns `None` if it is not a version.
    pub(super) fn parse(key: &str, value: &str) -> Option<Version> {
        let (header, text) = value.split_once('\n').filter(|_| key.starts_with(KEY_PREFIX))?;
        let mut fields = header.split(' ');
        let mut number = || u64::from_str_radix(fields.next()?, 16).ok();
        let time = number()?;
        let reason = match number()? {
            1 => Reason::Deletion,
            2 => Reason::StartOver,
            3 => Reason::OpenFile,
            4 => Reason::Restore,
            5 => Reason::OtherTab,
            _ => Reason::Editing,
        };
        Some(Version {
            key: key.into(),
            time,
            reason,
            base: number()?,
            previous: number()?,
            text: text.into(),
        })
    }

    pub(super) fn is_of_tab(&self, tab: u64) -> bool {
        self.key.starts_with(&format!("{KEY_PREFIX}{tab:x}-"))
    }

    /// Formats the stored value. The header has a fixed length, so a full storage accepts a new reason.
    fn value(&self) -> Arc<str> {
        let Version { time, reason, base, previous, text, .. } = self;
        format!("{time:012x} {:x} {base:016x} {previous:016x}\n{text}", *reason as u64).into()
    }
}

pub(super) fn key(tab: u64, time: u64) -> Arc<str> {
    format!("{KEY_PREFIX}{tab:x}-{time:x}").into()
}

pub(super) fn hash(text: &str) -> u64 {
    xxh64(text.as_bytes(), 0)
}

/// Returns the stored versions, newest first.
pub(super) fn list(storage: &dyn Storage) -> Vec<Version> {
    let mut versions = Vec::new();
    for key in storage.keys().iter().filter(|key| key.starts_with(KEY_PREFIX)) {
        if let Some(version) = storage.get(key).and_then(|value| Version::parse(key, &value)) {
            insert(&mut versions, version);
        }
    }
    versions
}

/// Inserts a version into a list that is sorted newest first.
pub(super) fn insert(versions: &mut Vec<Version>, version: Version) {
    let index = versions.partition_point(|other| other.time > version.time);
    versions.insert(index, version);
}

/// Writes a version, and thins the others out if it is new.
pub(super) fn store(storage: &mut dyn Storage, version: &Version) -> Result<(), StorageError> {
    let is_new = storage.get(&version.key).is_none();
    storage.set(&version.key, &version.value())?;
    if is_new {
        thin_out(storage);
    }
    Ok(())
}

fn thin_out(storage: &mut dyn Storage) {
    let mut versions = list(storage);
    while versions.len() > MAX_VERSIONS
        || versions.iter().map(|version| version.text.len()).sum::<usize>() > MAX_TOTAL_BYTES
    {
        let Some(index) = least_valuable(&versions) else { return };
        // If this fails, the next new version tries again.
        let _ = storage.remove(&versions.remove(index).key);
    }
}

/// Returns the index of the version to drop, other than the newest ones.
///
/// A version is worth more the longer it was the newest one, and the more of its lines the next one lacks.
/// Dividing by its age leaves many recent versions and few old ones.
fn least_valuable(versions: &[Version]) -> Option<usize> {
    let newest = versions.first()?.time;
    let worth = |index: usize| {
        let Some(newer) = index.checked_sub(1).map(|newer| &versions[newer]) else { return u64::MAX };
        let version = &versions[index];
        let lost_ms = (newer.time - version.time)
            .saturating_add(LINE_WORTH_MS * lost_lines(&version.text, &newer.text));
        lost_ms.saturating_mul(1_000_000) / (newest - version.time).saturating_add(LINE_WORTH_MS)
    };
    (PROTECTED_VERSIONS..versions.len()).rev().min_by_key(|index| worth(*index))
}

/// Estimates the number of lines of `old` that `new` lacks. Hash collisions can hide a few.
fn lost_lines(old: &str, new: &str) -> u64 {
    let bucket = |line: &str| usize::from(hash(line.trim()) as u16);
    let mut present = vec![false; 1 << 16];
    new.lines().for_each(|line| present[bucket(line)] = true);
    old.lines().filter(|line| !present[bucket(line)]).count() as u64
}
