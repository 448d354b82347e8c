//! The browser events that concern the program: other tabs' writes, dropped files, and leaving the page.

use crate::page::common::browser::storage_change;
use crate::page::common::dom::files::dragged_files;
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use js_sys::Reflect;
use raftglass_run::program::{FileError, WRITE_RAFT};
use raftglass_view::learn::progress::LabPart;
use std::sync::Arc;
use web_sys::{Event, HtmlElement, window};
use yew::{AttrValue, Callback};

#[derive(Clone)]
pub enum SourceMsg {
    /// The user has edited the field.
    Typed,
    /// Another tab has set or removed this key.
    Stored(String, Option<String>),
    /// Reads the storage, whose events may have been missed.
    Sync,
    /// The backup in IndexedDB has been read.
    Backup(String),
    /// This program has passed all tests of a part.
    Passed(LabPart, AttrValue),
    StartOver,
    /// The starter program, or `None` if it could not be fetched. The flag is set for *Start over*.
    Starter(Option<String>, bool),
    Open(web_sys::File),
    /// The result of reading a file; `None` if the browser could not read it.
    Opened(Option<Result<String, FileError>>),
    Restore(Arc<str>),
    Download,
    /// Shows the text of the version with this key, or hides it again.
    Preview(Arc<str>),
    DismissNotice,
    DismissConflict,
}

/// Registers the listeners. `root` is the root element of *Write Raft*.
pub fn listen(root: &HtmlElement, on: &Callback<SourceMsg>) -> Vec<EventListener> {
    let Some(window) = window() else { return Vec::new() };
    let listener =
        |target: &web_sys::EventTarget, name: &'static str, phase, msg: fn(&Event) -> Option<SourceMsg>| {
            let (on, options) = (on.clone(), EventListenerOptions { phase, passive: false });
            EventListener::new_with_options(target, name, options, move |event| {
                msg(event).into_iter().for_each(|msg| on.emit(msg));
            })
        };
    vec![
        listener(&window, "storage", EventListenerPhase::Bubble, storage_message),
        // A page gets no storage events while it is in the back/forward cache or frozen.
        listener(&window, "pageshow", EventListenerPhase::Bubble, |_| Some(SourceMsg::Sync)),
        listener(&window, "visibilitychange", EventListenerPhase::Capture, |_| Some(SourceMsg::Sync)),
        listener(root, "dragenter", EventListenerPhase::Capture, dropped_file),
        listener(root, "dragover", EventListenerPhase::Capture, dropped_file),
        listener(root, "drop", EventListenerPhase::Capture, dropped_file),
        // The app would open a long text as a script or a trace.
        listener(root, "paste", EventListenerPhase::Bubble, |event| {
            event.stop_propagation();
            None
        }),
    ]
}

fn storage_message(event: &Event) -> Option<SourceMsg> {
    let event = storage_change(event)?;
    match event.key().filter(|key| WRITE_RAFT.has_key(key)) {
        Some(key) => Some(SourceMsg::Stored(key, event.new_value())),
        // A removal may have freed space, or cleared the storage.
        None => event.new_value().is_none().then_some(SourceMsg::Sync),
    }
}

/// Takes dragged files away from the editor and the app, and opens the first one when it is dropped.
fn dropped_file(event: &Event) -> Option<SourceMsg> {
    let dragged = dragged_files(event)?;
    event.prevent_default();
    event.stop_propagation();
    dragged.files()?.get(0).filter(|_| event.type_() == "drop").map(SourceMsg::Open)
}

/// Makes the browser ask before the page is closed or reloaded, until the listener is dropped.
pub fn warn_before_leaving() -> Option<EventListener> {
    let options = EventListenerOptions::enable_prevent_default();
    Some(EventListener::new_with_options(window()?.as_ref(), "beforeunload", options, |event| {
        event.prevent_default();
        // Chrome before 119 looks only at this.
        Reflect::set(event, &"returnValue".into(), &true.into()).ok();
    }))
}
