//! The script editor's text, whichever run is open.
//!
//! Typed text is a [`Program`] in localStorage, with its earlier versions, and a new tab begins with the latest one. Each
//! tab also has its own text in sessionStorage, for a reload. A figure has only that: it neither shows nor replaces what
//! the user has written in the full page.

use super::examples::EXAMPLES;
use crate::page::common::browser::{self, Area, WebStorage, backup, failed_writes};
use crate::page::common::dom::clock::unix_ms;
use crate::page::common::dom::url;
use raftglass_node::store::{KeyValues, Storage, StorageError};
use raftglass_run::program::{Program, Reason, SCRIPT, SaveError, Version};
use raftglass_text::panels::scripts::DRAFT_NOT_SAVED;
use std::cell::{Cell, RefCell};
use yew::Callback;

thread_local! {
    static SCRIPT_TEXT: RefCell<Program> = RefCell::new(open());
    static IS_BACKUP_READ: Cell<bool> = const { Cell::new(false) };
    /// Tells the latest editor that the backup has been read.
    static ON_RECOVERED: RefCell<Callback<()>> = RefCell::default();
}

fn open() -> Program {
    let storage: Box<dyn Storage> = match WebStorage::local() {
        Ok(storage) if !url::is_figure() => Box::new(storage),
        _ => Box::new(KeyValues::default()),
    };
    let mut script = Program::open(&SCRIPT, storage, browser::random::seed().unwrap_or_default(), unix_ms());
    match WebStorage::open(Area::Session).ok().and_then(|session| session.get(SCRIPT.current_key)) {
        Some(own) if EXAMPLES.iter().any(|(_, example)| **example == *own) => script.show(&own, unix_ms()),
        Some(own) => script.resume(&own),
        None => {}
    }
    script
}

/// Returns the text. The first call loads it from storage.
pub fn text() -> String {
    SCRIPT_TEXT.with_borrow(|script| script.text().to_string())
}

/// Returns the earlier versions, newest first.
pub fn versions() -> Vec<Version> {
    if url::is_figure() { Vec::new() } else { SCRIPT_TEXT.with_borrow(Program::versions) }
}

/// Recovers what a crash of the browser has lost, once per visit, and then calls `on_recovered`.
pub fn recover(on_recovered: Callback<()>) {
    ON_RECOVERED.set(on_recovered);
    if !url::is_figure() && !IS_BACKUP_READ.replace(true) {
        backup::read(&SCRIPT, |backup| {
            change(|script| script.recover(&backup, unix_ms()));
            ON_RECOVERED.with_borrow(Callback::clone).emit(());
        });
    }
}

pub fn edit(text: &str) {
    change(|script| script.edit(text, unix_ms()));
}

/// Shows an example or a run's script. The typed text becomes a version.
pub fn show(text: &str) {
    change(|script| script.show(text, unix_ms()));
}

pub fn restore(version: &Version) {
    change(|script| script.replace(&version.text, Reason::Restore, unix_ms()));
}

fn change(change: impl FnOnce(&mut Program)) {
    let result = SCRIPT_TEXT.with_borrow_mut(|script| {
        let before = script.text().clone();
        change(script);
        if *script.text() == before { Ok(()) } else { save(script) }
    });
    failed_writes::check(result, DRAFT_NOT_SAVED);
}

/// Writes the backup and the tab's own copy. Returns an error if that copy, the text or a version is not stored.
fn save(script: &Program) -> Result<(), StorageError> {
    if !url::is_figure() {
        backup::write(&SCRIPT, script);
    }
    WebStorage::open(Area::Session)?.set(SCRIPT.current_key, script.text())?;
    match script.error() {
        Some(SaveError::Storage(error)) => Err(error.clone()),
        Some(SaveError::TooLarge) => Err(StorageError::Full),
        None if script.has_unstored_versions() => Err(StorageError::Full),
        None => Ok(()),
    }
}
