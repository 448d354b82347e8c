//! Keeps a [backup](Program::backup) of an editor's text in IndexedDB, through `www/backup.js`. Without that module or
//! IndexedDB, the text is only in localStorage.

use crate::page::common::dom::{module_script, single_file, site_file};
use js_sys::Promise;
use raftglass_run::program::{Program, Slot};
use std::cell::OnceCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

#[wasm_bindgen]
extern "C" {
    /// Defined by `www/backup.js`.
    #[wasm_bindgen(js_name = raftglassBackup, catch)]
    fn access(key: &str, backup: &JsValue) -> Result<Promise, JsValue>;
}

thread_local! {
    /// Settles once the module has loaded, or has failed to.
    static LOADING: OnceCell<Promise> = const { OnceCell::new() };
}

/// Calls `on_found` with the stored backup, if there is one. An editor calls this before its first [`write`].
pub fn read(slot: &'static Slot, on_found: impl FnOnce(String) + 'static) {
    spawn_local(async move {
        if let Some(backup) = call(slot, JsValue::UNDEFINED).await.and_then(|backup| backup.as_string()) {
            on_found(backup);
        }
    });
}

/// Replaces the stored backup, if the text was typed in this tab.
pub fn write(slot: &'static Slot, program: &Program) {
    if let Some(backup) = program.backup() {
        spawn_local(async move { _ = call(slot, backup.into()).await });
    }
}

async fn call(slot: &Slot, backup: JsValue) -> Option<JsValue> {
    if single_file::is_active() || site_file::lacks_npm_packages() {
        return None;
    }
    let loading = LOADING.with(|loading| loading.get_or_init(|| module_script::load("backup.js")).clone());
    JsFuture::from(loading).await.ok()?;
    JsFuture::from(access(slot.current_key, &backup).ok()?).await.ok()
}
