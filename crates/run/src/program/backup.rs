//! A second copy of the text, for a store that survives a crash of the browser. Chromium rations its writes of
//! localStorage to the disk, so a crash can lose a minute of typing there.
//!
//! A backup is the time of the edit in hexadecimal, a line break, and the text.

use super::{Origin, Program, Reason, is_blank, removed_bytes, versions};

impl Program {
    /// Returns a backup of the text, if it was typed in this tab.
    #[must_use]
    pub fn backup(&self) -> Option<String> {
        let is_saved_here = self.origin == Origin::ThisTab && self.text.len() <= self.slot.max_text_bytes;
        is_saved_here.then(|| format!("{:x}\n{}", self.now, self.text))
    }

    /// Keeps the text of a backup as a version, unless one contains it. It becomes the current text if it is newer than the stored one, and
    /// nothing has been typed since this tab opened.
    pub fn recover(&mut self, backup: &str, now: u64) {
        let Some((time, text)) = backup.split_once('\n') else { return };
        let Ok(time) = u64::from_str_radix(time, 16) else { return };
        let current = self.storage.get(self.slot.current_key);
        if is_blank(text) || current.as_deref() == Some(text) {
            return;
        }
        self.tick(now);
        let versions = versions::list(self.slot, &*self.storage);
        let stored = versions.iter().find(|version| Some(&version.text) == current.as_ref());
        let is_newer = stored.is_none_or(|version| version.time < time);
        if is_newer && !self.is_changed {
            self.replace(text, Reason::Restore, now);
        } else if versions.iter().all(|version| removed_bytes(text, &version.text) > 0) {
            // A reload can cancel the last writes of the backup, which then only lacks the last keystrokes.
            self.store_copy(&text.into());
        }
    }
}
