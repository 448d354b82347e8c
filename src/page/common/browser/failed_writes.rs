//! Reports writes to the browser's storage that have failed, so that the page can say what was not saved.

use crate::page::common::message::notice::Notice;
use raftglass_node::store::StorageError;
use raftglass_text::{self as text, Label};
use std::cell::RefCell;
use yew::Callback;

thread_local! {
    static LISTENER: RefCell<Option<Callback<Notice>>> = const { RefCell::new(None) };
}

/// Sets the callback that receives a notice for each failed write.
pub fn listen(listener: Callback<Notice>) {
    LISTENER.set(Some(listener));
}

/// Reports `result` if it is an error. `consequence` is a sentence that names what was not saved.
///
/// A blocked storage is not reported for each write: the page says so once, when it opens a run.
pub fn check(result: Result<(), StorageError>, consequence: Label) {
    let notice = match result {
        Ok(()) | Err(StorageError::Blocked) => return,
        Err(StorageError::Full) => Notice::StorageFull(consequence),
        Err(StorageError::Failed(error)) => text::not_saved(&text::write_failed(&error), consequence).into(),
    };
    if let Some(listener) = LISTENER.with_borrow(Option::clone) {
        listener.emit(notice);
    }
}
