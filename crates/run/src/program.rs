//! A typed text with its earlier versions, in a storage that several tabs share: the program of *Write Raft*, or the
//! script of the *Script* panel.
//!
//! The [`Slot::current_key`] has the text that was written last, and any tab may overwrite it. Storage has no
//! transactions, so each edit is first written to the tab's *draft*: a [`Version`] that no other tab writes.
//! A tab starts a new draft every few minutes and before it discards text, which leaves the old draft behind
//! as an earlier version. Some releases write only the current key; the first tab to see such a text copies
//! it into a version.
//!
//! All times are in milliseconds since the Unix epoch.

mod backup;
mod file;
mod versions;

pub use file::{FileError, decode_file};
pub use versions::{Reason, Version};

use raftglass_node::store::{Storage, StorageError};
use std::sync::Arc;
use versions::hash;

/// The storage keys and the limits of an editor's text.
pub struct Slot {
    /// The key of the current text.
    pub current_key: &'static str,
    /// The start of the versions' keys.
    version_prefix: &'static str,
    /// Maximum size of a text that is saved.
    max_text_bytes: usize,
    /// Maximum number of stored versions, without those that have passed a part.
    pub max_versions: usize,
    /// Maximum total size of those versions.
    max_total_bytes: usize,
}

/// The program of *Write Raft*. Its versions take up to an eighth of a browser's quota.
pub const WRITE_RAFT: Slot = Slot {
    current_key: "raftglass/preference/my-raft",
    version_prefix: "raftglass/program/",
    max_text_bytes: MAX_PROGRAM_BYTES,
    max_versions: 40,
    max_total_bytes: 600_000,
};

/// The script of the *Script* panel. It may be as long as a script in a file, but most have a few lines.
pub const SCRIPT: Slot = Slot {
    current_key: "raftglass/draft",
    version_prefix: "raftglass/script/",
    max_text_bytes: 1_000_000,
    max_versions: 20,
    max_total_bytes: 150_000,
};

impl Slot {
    /// Returns whether a storage key holds the text or one of its versions.
    #[must_use]
    pub fn has_key(&self, key: &str) -> bool {
        key == self.current_key || key.starts_with(self.version_prefix)
    }
}

/// Maximum size of a program that is saved, about twenty times that of a complete Raft.
pub const MAX_PROGRAM_BYTES: usize = 200_000;
/// Time after which a tab starts a new draft.
const DRAFT_LIFETIME_MS: u64 = 5 * 60_000;
/// Minimum size of a deletion before which a version is kept, unless it is most of the text.
const LARGE_DELETION_BYTES: usize = 80;
/// Maximum number of versions that wait in memory for free storage.
const MAX_UNSTORED_VERSIONS: usize = 10;

/// The reason why the program is not saved.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SaveError {
    /// The text is larger than its [`Slot`] allows.
    TooLarge,
    /// The storage has rejected a write.
    Storage(StorageError),
}

/// One tab's copy of the program. Each change is stored before its method returns.
pub struct Program {
    slot: &'static Slot,
    storage: Box<dyn Storage>,
    /// A random number that makes this tab's keys unique.
    tab: u64,
    /// The time at which this tab opened the program.
    opened: u64,
    /// The time of the latest call. It strictly increases, so that it orders this tab's versions.
    now: u64,
    text: Arc<str>,
    origin: Origin,
    /// Whether the user has changed the text since this tab opened it.
    is_changed: bool,
    /// The value of the current key when this tab last read or wrote it.
    current: Option<Arc<str>>,
    /// Hash of the last text that this tab took from the storage, on which its edits are based.
    base: u64,
    /// The draft as it was last stored, and the time of its first write.
    draft: Option<(Version, u64)>,
    /// The last copy of a text that was in no version.
    last_copy: Option<Version>,
    /// Hash of the last version that another tab has written.
    announced: u64,
    /// Versions that the storage has not accepted yet, oldest first.
    unstored: Vec<Version>,
    conflict: Option<Arc<str>>,
    error: Option<SaveError>,
}

/// The source of a tab's text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    /// The text is empty, or was not typed, such as the unchanged starter program. It is not stored.
    Placeholder,
    Storage,
    ThisTab,
}

impl Program {
    /// Opens the stored program, which is empty if there is none. `tab` must be a random number.
    #[must_use]
    pub fn open(slot: &'static Slot, storage: Box<dyn Storage>, tab: u64, now: u64) -> Program {
        let mut program = Program {
            slot,
            storage,
            tab,
            opened: now,
            now,
            text: "".into(),
            origin: Origin::Placeholder,
            is_changed: false,
            current: None,
            base: 0,
            draft: None,
            last_copy: None,
            announced: 0,
            unstored: Vec::new(),
            conflict: None,
            error: None,
        };
        program.read_current(true);
        program
    }

    /// Returns the text of this tab.
    #[must_use]
    pub fn text(&self) -> &Arc<str> {
        &self.text
    }

    /// Returns the reason why the text is not saved, if it is not.
    #[must_use]
    pub fn error(&self) -> Option<&SaveError> {
        self.error.as_ref()
    }

    /// Returns whether the text is in the storage. The unchanged starter program is not.
    #[must_use]
    pub fn is_saved(&self) -> bool {
        self.error.is_none() && !self.is_placeholder()
    }

    /// Returns whether the text is the unchanged starter program, or still waits for it.
    #[must_use]
    pub fn is_placeholder(&self) -> bool {
        self.origin == Origin::Placeholder
    }

    /// Returns whether an earlier version exists only in this tab's memory.
    #[must_use]
    pub fn has_unstored_versions(&self) -> bool {
        !self.unstored.is_empty()
    }

    /// Returns another tab's text that this tab did not follow, because it lacks this tab's edits.
    #[must_use]
    pub fn conflict(&self) -> Option<&Arc<str>> {
        self.conflict.as_ref()
    }

    /// Forgets the conflict. The other tab's text remains a version.
    pub fn dismiss_conflict(&mut self) {
        self.conflict = None;
    }

    /// Returns the versions that have passed a part, and those that differ from them, from the text and from each
    /// other, newest first. Drafts that another
    /// tab has written since this one opened have the reason [`Reason::OtherTab`].
    #[must_use]
    pub fn versions(&self) -> Vec<Version> {
        let mut all = versions::list(self.slot, &*self.storage);
        self.unstored.iter().for_each(|version| versions::insert(&mut all, version.clone()));
        let mut known = vec![self.text.clone()];
        known.extend(all.iter().filter(|version| version.has_passed()).map(|version| version.text.clone()));
        let mut listed: Vec<Version> = Vec::new();
        for mut version in all.into_iter().filter(|version| !is_blank(&version.text)) {
            if version.reason == Reason::Editing
                && version.time > self.opened
                && !version.is_of_tab(self.slot, self.tab)
            {
                version.reason = Reason::OtherTab;
            }
            if version.has_passed() || !known.contains(&version.text) {
                known.push(version.text.clone());
                listed.push(version);
            }
        }
        listed
    }

    /// Shows the starter program in place of a blank text, without storing it.
    pub fn set_placeholder(&mut self, text: &str) {
        if self.origin != Origin::ThisTab && is_blank(&self.text) {
            (self.text, self.origin) = (text.into(), Origin::Placeholder);
        }
    }

    /// Keeps a version, and shows a text that was not typed, such as an example. It is stored only once it is edited.
    pub fn show(&mut self, text: &str, now: u64) {
        if *self.text == *text {
            return;
        }
        self.tick(now);
        // A text from the storage has its version already.
        if self.origin == Origin::ThisTab {
            self.keep(Reason::Example);
            self.is_changed = true;
        }
        // The outcome shows in `has_unstored_versions`.
        let _ = self.store_versions();
        (self.text, self.origin, self.error) = (text.into(), Origin::Placeholder, None);
    }

    /// Returns to the text that this tab had before a reload. The stored text stays the current one.
    pub fn resume(&mut self, text: &str) {
        if *self.text != *text {
            (self.text, self.origin) = (text.into(), Origin::ThisTab);
            self.store_copy(&self.text.clone());
        }
    }

    /// Keeps `text` for good if it is the first to pass the part of the tests with this index.
    pub fn keep_passed(&mut self, part: u8, text: &str, now: u64) {
        let key: Arc<str> = format!("{}passed-{part}", self.slot.version_prefix).into();
        if self.storage.get(&key).is_none() && self.unstored.iter().all(|version| version.key != key) {
            self.tick(now);
            let version = self.new_version(Some(key), Reason::Passed(part), text.into());
            self.queue(Version { base: 0, ..version });
            // The outcome shows in `has_unstored_versions`.
            let _ = self.store_versions();
        }
    }

    /// Saves an edit. Keeps a version first if the edit deletes much.
    pub fn edit(&mut self, text: &str, now: u64) {
        self.change(text, is_large_deletion(&self.text, text).then_some(Reason::Deletion), now);
    }

    /// Keeps a version, and replaces the text.
    pub fn replace(&mut self, text: &str, reason: Reason, now: u64) {
        if self.conflict.take_if(|other| **other == *text).is_some() {
            self.base = hash(text);
        }
        self.change(text, Some(reason), now);
    }

    /// Handles another tab's write to [one of the keys](Slot::has_key). The value matters, because it may be
    /// overwritten by now.
    pub fn on_storage_event(&mut self, key: &str, value: Option<&str>, now: u64) {
        self.tick(now);
        match value {
            Some(value) if key != self.slot.current_key => {
                self.announced =
                    Version::parse(self.slot, key, value).map_or(0, |version| hash(&version.text));
            }
            Some(text) if hash(text) != self.announced => _ = self.copy_if_unknown(&text.into()),
            _ => {}
        }
        self.sync(now);
    }

    /// Follows another tab's change if that loses nothing, and retries failed writes.
    pub fn sync(&mut self, now: u64) {
        self.tick(now);
        self.read_current(true);
        let stored = self.store_versions();
        if self.origin == Origin::Placeholder {
            return;
        }
        if self.error.is_some() || self.current.is_none() {
            self.error = self.write(stored, false).err();
        } else if self.current.as_ref() != Some(&self.text) {
            // The draft is the only copy, and another tab may have thinned it out.
            self.error = self.write_draft().err().map(SaveError::Storage);
        }
    }

    fn tick(&mut self, now: u64) {
        self.now = now.max(self.now + 1);
    }

    fn change(&mut self, text: &str, keep: Option<Reason>, now: u64) {
        if *self.text == *text {
            return;
        }
        self.tick(now);
        self.read_current(false);
        if let Some(reason) = keep {
            self.keep(reason);
        }
        self.draft.take_if(|(_, started)| self.now - *started >= DRAFT_LIFETIME_MS);
        (self.text, self.origin, self.is_changed) = (text.into(), Origin::ThisTab, true);
        let stored = self.store_versions();
        self.error = self.write(stored, true).err();
    }

    /// Ends the draft, and queues the text as a version.
    fn keep(&mut self, reason: Reason) {
        let draft = self.draft.take().filter(|(draft, _)| draft.text == self.text);
        if self.origin != Origin::Placeholder
            && !is_blank(&self.text)
            && self.text.len() <= self.slot.max_text_bytes
        {
            let version = self.new_version(draft.map(|(draft, _)| draft.key), reason, self.text.clone());
            self.queue(version);
        }
    }

    /// Creates a version that overwrites `key`, or has a new key.
    fn new_version(&mut self, key: Option<Arc<str>>, reason: Reason, text: Arc<str>) -> Version {
        self.now += 1;
        let key = key.unwrap_or_else(|| versions::key(self.slot, self.tab, self.now));
        Version { key, time: self.now, reason, text, base: self.base, previous: 0 }
    }

    fn queue(&mut self, version: Version) {
        self.unstored.retain(|queued| queued.key != version.key && queued.text != version.text);
        if self.unstored.len() == MAX_UNSTORED_VERSIONS {
            // The oldest one stays: it may be the text that is still stored.
            self.unstored.remove(1);
        }
        self.unstored.push(version);
    }

    /// Reads the current key, and handles another tab's change: follows it, or records a conflict.
    fn read_current(&mut self, may_follow: bool) {
        let current = self.storage.get(self.slot.current_key);
        if current == self.current {
            return;
        }
        self.current.clone_from(&current);
        let Some(other) = current else { return };
        let own = hash(&self.text);
        let has_own_edits = self.copy_if_unknown(&other).iter().any(|version| version.base == own);
        let loses_nothing = self.error.is_none() && (self.origin != Origin::ThisTab || has_own_edits);
        if other == self.text || may_follow && loses_nothing {
            self.base = hash(&other);
            (self.text, self.origin) = (other, Origin::Storage);
            (self.draft, self.conflict, self.error) = (None, None, None);
            // The outcome shows in `has_unstored_versions`.
            let _ = self.store_versions();
            self.unstored.retain(|version| version.text != self.text);
        } else {
            self.conflict = Some(other).filter(|other| !is_blank(other));
        }
    }

    /// Returns the versions that another tab's text comes from. Queues a copy of it if there are none.
    fn copy_if_unknown(&mut self, text: &Arc<str>) -> Vec<Version> {
        let (mut sources, text_hash) = (versions::list(self.slot, &*self.storage), hash(text));
        // The other tab may be between its two writes, with the draft one edit ahead.
        sources.retain(|version| version.text == *text || version.previous == text_hash);
        if sources.is_empty() && !is_blank(text) {
            let extended = self.last_copy.take().filter(|copy| removed_bytes(&copy.text, text) == 0);
            let copy = self.new_version(extended.map(|copy| copy.key), Reason::OtherTab, text.clone());
            let copy = Version { base: 0, ..copy };
            self.last_copy = Some(copy.clone());
            self.queue(copy);
        }
        sources
    }

    /// Stores a version of a text from elsewhere, unless it has one.
    fn store_copy(&mut self, text: &Arc<str>) {
        // The last copy may be of the current text, and must not be overwritten.
        self.last_copy = None;
        self.copy_if_unknown(text);
        // The outcome shows in `has_unstored_versions`.
        let _ = self.store_versions();
    }

    /// Stores the queued versions. Those that fail stay queued, unless their text is stored already.
    fn store_versions(&mut self) -> Result<(), StorageError> {
        let mut result = Ok(());
        for version in std::mem::take(&mut self.unstored) {
            let Err(error) = versions::store(self.slot, &mut *self.storage, &version) else { continue };
            if versions::list(self.slot, &*self.storage).iter().all(|stored| stored.text != version.text) {
                result = Err(error);
                self.unstored.push(version);
            }
        }
        result
    }

    /// Writes the text to the draft and to the current key. `stored` is the result of storing the versions.
    /// Only an edit may move the draft: on retries, two tabs would wake each other with their writes forever.
    fn write(&mut self, stored: Result<(), StorageError>, is_edit: bool) -> Result<(), SaveError> {
        if self.text.len() > self.slot.max_text_bytes {
            return Err(SaveError::TooLarge);
        }
        self.unstored.retain(|version| version.text != self.text);
        // Never overwrite the only stored copy of a text that has to be kept.
        if self.unstored.iter().any(|version| self.current.as_ref() == Some(&version.text)) {
            stored.map_err(SaveError::Storage)?;
        }
        // The text is saved without a draft, too. `sync` reports an error if that stops being true.
        let _ = self.write_draft();
        let mut result = self.storage.set(self.slot.current_key, &self.text);
        if is_edit && result == Err(StorageError::Full) {
            result = self.move_draft_to_current();
        }
        result.map_err(SaveError::Storage)?;
        self.current = Some(self.text.clone());
        Ok(())
    }

    /// Writes the current key in place of the draft, if the storage has space for only one copy of the text.
    fn move_draft_to_current(&mut self) -> Result<(), StorageError> {
        let (draft, _) = self.draft.as_ref().ok_or(StorageError::Full)?;
        self.storage.remove(&draft.key)?;
        self.storage
            .set(self.slot.current_key, &self.text)
            .or_else(|error| versions::store(self.slot, &mut *self.storage, draft).and(Err(error)))
    }

    fn write_draft(&mut self) -> Result<(), StorageError> {
        let (key, previous, started) = match &self.draft {
            Some((draft, _)) if draft.text == self.text && self.storage.get(&draft.key).is_some() => {
                return Ok(());
            }
            Some((draft, started)) => (Some(draft.key.clone()), hash(&draft.text), *started),
            None => (None, 0, self.now),
        };
        let draft = Version { previous, ..self.new_version(key, Reason::Editing, self.text.clone()) };
        versions::store(self.slot, &mut *self.storage, &draft)?;
        self.draft = Some((draft, started));
        Ok(())
    }
}

fn is_blank(text: &str) -> bool {
    text.trim().is_empty()
}

/// Returns whether changing `old` to `new` deletes more than a line or so, or most of a short text.
#[must_use]
pub fn is_large_deletion(old: &str, new: &str) -> bool {
    let removed = removed_bytes(old, new);
    removed >= LARGE_DELETION_BYTES || removed > 1 && 2 * removed > old.len()
}

/// Returns the number of bytes of `old` outside of its common prefix and suffix with `new`.
fn removed_bytes(old: &str, new: &str) -> usize {
    let prefix = old.bytes().zip(new.bytes()).take_while(|(a, b)| a == b).count();
    let suffix = old.bytes().rev().zip(new.bytes().rev()).take_while(|(a, b)| a == b).count();
    old.len() - (prefix + suffix).min(old.len()).min(new.len())
}
