//! Stored versions of the program: their format, and how they are thinned out to their limits.
//!
//! A version's key is `<prefix><tab>-<time>` or `<prefix>passed-<part>`. Its value is the line
//! `<time> <reason> <base> <previous>` in hexadecimal, followed by the text.

use super::Slot;
use raftglass_node::store::{Storage, StorageError};
use std::sync::Arc;
use xxhash_rust::xxh64::xxh64;

/// Number of newest versions that are never thinned out.
const PROTECTED_VERSIONS: usize = 3;
/// The working time that a line of the program counts for when versions are compared.
const LINE_WORTH_MS: u64 = 10 * 60_000;

/// The stored number of [`Reason::Passed`] for the first part. The last one, 15, still has one hexadecimal digit.
const FIRST_PASSED: u8 = 8;

/// The reason why a version was kept.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reason {
    /// The version is, or was, a tab's draft.
    Editing,
    /// An edit was about to delete much of it.
    Deletion,
    /// The starter program was about to replace it.
    StartOver,
    /// A file was about to replace it.
    OpenFile,
    /// Another version was about to replace it.
    Restore,
    /// Another tab wrote it, or it was stored without a version, as release 0.2.0 writes it.
    OtherTab,
    /// An example or a run's script was about to replace it.
    Example,
    /// It was the first to pass the part of the tests with this index, and is never thinned out.
    Passed(u8),
}

impl Reason {
    /// The reasons without a part, each at its stored number.
    const NUMBERED: [Reason; 7] = [
        Reason::Editing,
        Reason::Deletion,
        Reason::StartOver,
        Reason::OpenFile,
        Reason::Restore,
        Reason::OtherTab,
        Reason::Example,
    ];

    fn from_number(number: u64) -> Reason {
        match u8::try_from(number) {
            Ok(number @ FIRST_PASSED..=0xf) => Reason::Passed(number - FIRST_PASSED),
            Ok(number) => Reason::NUMBERED.get(usize::from(number)).copied().unwrap_or(Reason::Editing),
            Err(_) => Reason::Editing,
        }
    }

    fn number(self) -> usize {
        match self {
            Reason::Passed(part) => usize::from(FIRST_PASSED) + usize::from(part),
            _ => Reason::NUMBERED.iter().position(|reason| *reason == self).unwrap_or(0),
        }
    }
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
    pub(super) fn parse(slot: &Slot, key: &str, value: &str) -> Option<Version> {
        let (header, text) = value.split_once('\n').filter(|_| key.starts_with(slot.version_prefix))?;
        let mut fields = header.split(' ');
        let mut number = || u64::from_str_radix(fields.next()?, 16).ok();
        let time = number()?;
        let reason = Reason::from_number(number()?);
        Some(Version {
            key: key.into(),
            time,
            reason,
            base: number()?,
            previous: number()?,
            text: text.into(),
        })
    }

    pub(super) fn is_of_tab(&self, slot: &Slot, tab: u64) -> bool {
        self.key.starts_with(&format!("{}{tab:x}-", slot.version_prefix))
    }

    pub(super) fn has_passed(&self) -> bool {
        matches!(self.reason, Reason::Passed(_))
    }

    /// Formats the stored value. The header has a fixed length, so a full storage accepts a new reason.
    fn value(&self) -> Arc<str> {
        let Version { time, reason, base, previous, text, .. } = self;
        format!("{time:012x} {:x} {base:016x} {previous:016x}\n{text}", reason.number()).into()
    }
}

pub(super) fn key(slot: &Slot, tab: u64, time: u64) -> Arc<str> {
    format!("{}{tab:x}-{time:x}", slot.version_prefix).into()
}

pub(super) fn hash(text: &str) -> u64 {
    xxh64(text.as_bytes(), 0)
}

/// Returns the stored versions, newest first.
pub(super) fn list(slot: &Slot, storage: &dyn Storage) -> Vec<Version> {
    let mut versions = Vec::new();
    for key in storage.keys().iter().filter(|key| key.starts_with(slot.version_prefix)) {
        if let Some(version) = storage.get(key).and_then(|value| Version::parse(slot, key, &value)) {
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
pub(super) fn store(slot: &Slot, storage: &mut dyn Storage, version: &Version) -> Result<(), StorageError> {
    let is_new = storage.get(&version.key).is_none();
    storage.set(&version.key, &version.value())?;
    if is_new {
        thin_out(slot, storage);
    }
    Ok(())
}

fn thin_out(slot: &Slot, storage: &mut dyn Storage) {
    let mut versions = list(slot, storage);
    versions.retain(|version| !version.has_passed());
    while versions.len() > slot.max_versions
        || versions.iter().map(|version| version.text.len()).sum::<usize>() > slot.max_total_bytes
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
