//! Implements `Storage` for the browser's localStorage and sessionStorage.

use js_sys::Reflect;
use raftglass_node::store::{Storage, StorageError};
use raftglass_run::SPACE_PROBE_KEY;
use std::cell::Cell;
use std::sync::Arc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DomException, Event, StorageEvent};

/// A handle to localStorage or sessionStorage. Clones refer to the same storage.
#[derive(Clone, Debug)]
pub struct WebStorage {
    area: Area,
    storage: web_sys::Storage,
}

/// A Web Storage area: localStorage or sessionStorage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Area {
    /// localStorage, which persists and is shared by all tabs of the page's origin.
    Local,
    /// sessionStorage, which belongs to one tab and is cleared when the tab closes.
    Session,
}

const PROBE_KEY: &str = "raftglass/probe";

thread_local! {
    /// Whether localStorage has passed its test write.
    static LOCAL_PROBED: Cell<bool> = const { Cell::new(false) };
    /// Whether sessionStorage has passed its test write.
    static SESSION_PROBED: Cell<bool> = const { Cell::new(false) };
}

/// Returns `event` if it reports that another tab has changed stored data. The test writes with which a tab opens
/// the storage and measures its free space are not such changes.
pub(crate) fn storage_change(event: &Event) -> Option<&StorageEvent> {
    event
        .dyn_ref::<StorageEvent>()
        .filter(|event| !matches!(event.key().as_deref(), Some(PROBE_KEY | SPACE_PROBE_KEY)))
}

impl WebStorage {
    /// Returns the name under which the browser's developer tools list this storage.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self.area {
            Area::Local => "localStorage",
            Area::Session => "sessionStorage",
        }
    }

    /// Opens localStorage.
    ///
    /// # Errors
    /// Returns a [`StorageError`] if access is denied, or if the storage is empty and still rejects writes.
    pub fn local() -> Result<WebStorage, StorageError> {
        WebStorage::open(Area::Local)
    }

    /// Opens a storage area of the page's origin. The first time, checks it with a test write.
    ///
    /// # Errors
    /// Returns [`StorageError::Blocked`] if access is denied, as in a sandboxed frame or with cookies
    /// disabled. Returns [`StorageError::Full`] if the storage rejects the write although it is empty. A full
    /// storage that holds data opens successfully.
    pub fn open(area: Area) -> Result<WebStorage, StorageError> {
        let window = web_sys::window().ok_or(StorageError::Blocked)?;
        let (storage, probed) = match area {
            Area::Local => (window.local_storage(), &LOCAL_PROBED),
            Area::Session => (window.session_storage(), &SESSION_PROBED),
        };
        let storage = storage.map_err(|error| storage_error(&error))?.ok_or(StorageError::Blocked)?;
        let mut storage = WebStorage { area, storage };
        if !probed.get() {
            match storage.probe() {
                Err(StorageError::Full) if storage.storage.length().is_ok_and(|length| length > 0) => {}
                result => result?,
            }
            probed.set(true);
        }
        Ok(storage)
    }

    pub(super) fn area(&self) -> Area {
        self.area
    }

    fn probe(&mut self) -> Result<(), StorageError> {
        self.set(PROBE_KEY, &"1".into())?;
        let read = self.get(PROBE_KEY);
        self.remove(PROBE_KEY)?;
        if read.as_deref() == Some("1") { Ok(()) } else { Err(StorageError::Blocked) }
    }
}

impl Storage for WebStorage {
    fn get(&self, key: &str) -> Option<Arc<str>> {
        self.storage.get_item(key).ok().flatten().map(Arc::from)
    }

    fn set(&mut self, key: &str, value: &Arc<str>) -> Result<(), StorageError> {
        self.storage.set_item(key, value).map_err(|error| storage_error(&error))
    }

    fn remove(&mut self, key: &str) -> Result<(), StorageError> {
        self.storage.remove_item(key).map_err(|error| storage_error(&error))
    }

    fn keys(&self) -> Vec<Arc<str>> {
        let length = self.storage.length().unwrap_or(0);
        (0..length).filter_map(|index| self.storage.key(index).ok().flatten()).map(Arc::from).collect()
    }

    fn has_stored_key(&self, key: &str) -> bool {
        Reflect::has(&self.storage, &key.into()).unwrap_or(false)
    }

    fn stored_key_count(&self) -> usize {
        self.storage.length().unwrap_or(0) as usize
    }
}

/// Converts a browser exception to a `StorageError`. Firefox has used its own name for an exceeded quota.
fn storage_error(error: &JsValue) -> StorageError {
    let Some(exception) = error.dyn_ref::<DomException>() else {
        let message = Reflect::get(error, &"message".into()).ok().and_then(|message| message.as_string());
        return StorageError::Failed(message.unwrap_or_default());
    };
    match exception.name().as_str() {
        "QuotaExceededError" | "NS_ERROR_DOM_QUOTA_REACHED" => StorageError::Full,
        "SecurityError" | "InvalidAccessError" => StorageError::Blocked,
        name => StorageError::Failed(format!("{name}: {}", exception.message())),
    }
}
