//! The event listeners of a `Cluster`.

use js_sys::Function;
use raftglass_embed::event::Event;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use std::cell::{Cell, RefCell};
use wasm_bindgen::JsValue;

/// JavaScript callbacks that receive each event, in order of subscription.
#[derive(Default)]
pub(super) struct Listeners {
    entries: RefCell<Vec<(u32, Function)>>,
    last_id: Cell<u32>,
}

impl Listeners {
    /// Adds a listener and returns its ID for `remove`.
    pub(super) fn add(&self, function: Function) -> u32 {
        let id = self.last_id.get().wrapping_add(1);
        self.last_id.set(id);
        self.entries.borrow_mut().push((id, function));
        id
    }

    /// Removes a listener. It receives no further events, not even those of a notification in progress.
    pub(super) fn remove(&self, id: u32) {
        self.entries.borrow_mut().retain(|(entry_id, _)| *entry_id != id);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.entries.borrow().is_empty()
    }

    /// Passes each event, in order, to all current listeners. An exception does not stop the delivery to any
    /// listener.
    ///
    /// # Errors
    /// Returns the first exception that was thrown.
    pub(super) fn notify(&self, events: &[Event]) -> Result<(), JsValue> {
        let mut outcome = Ok(());
        let ids: Vec<u32> = self.entries.borrow().iter().map(|(id, _)| *id).collect();
        for event in events {
            for id in &ids {
                // Hold no borrow during the call: the listener may subscribe or unsubscribe.
                let Some(function) = self.find(*id) else { continue };
                let result = to_js(event).and_then(|event| function.call1(&JsValue::UNDEFINED, &event));
                outcome = outcome.and(result.map(drop));
            }
        }
        outcome
    }

    fn find(&self, id: u32) -> Option<Function> {
        self.entries
            .borrow()
            .iter()
            .find(|(entry_id, _)| *entry_id == id)
            .map(|(_, function)| function.clone())
    }
}

/// Serializes a value to JSON-compatible JavaScript data.
pub(super) fn to_js(value: &impl Serialize) -> Result<JsValue, JsValue> {
    value.serialize(&Serializer::json_compatible()).map_err(JsValue::from)
}
