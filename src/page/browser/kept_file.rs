//! Keeps the open file in the Cache API across a reload. The browser keeps one file: the last that any tab opened.

use super::page_session::last_here;
use super::web_storage::{Area, WebStorage};
use super::{random, wait};
use js_sys::{Array, Function, Promise, Reflect, Uint8Array, global};
use raftglass_node::store::Storage as _;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, Response};

/// The key in sessionStorage that names the tab's file: its number, a space, its name.
const SESSION_KEY: &str = "raftglass/file";
const CACHE: &str = "raftglass/file";

fn open_file() -> Option<(String, String)> {
    let note = WebStorage::open(Area::Session).ok()?.get(SESSION_KEY)?;
    let (number, name) = note.split_once(' ')?;
    Some((address(number), name.to_owned()))
}

fn address(number: &str) -> String {
    format!("file-{number}")
}

/// Calls a method of the Cache API and awaits it. web-sys bindings would add to the first download.
async fn call_async(target: &JsValue, method: &str, key: &str, value: &JsValue) -> Option<JsValue> {
    let method: Function = Reflect::get(target, &method.into()).ok()?.dyn_into().ok()?;
    let promise: Promise = method.call2(target, &key.into(), value).ok()?.dyn_into().ok()?;
    JsFuture::from(promise).await.ok()
}

fn caches() -> JsValue {
    Reflect::get(&global(), &"caches".into()).unwrap_or_default()
}

async fn cache() -> Option<JsValue> {
    call_async(&caches(), "open", CACHE, &JsValue::UNDEFINED).await
}

/// Where the browser allows no cache, a reload forgets the file.
pub fn keep_file(file: &File) {
    let (file, number) = (file.clone(), random::bits().unwrap_or_else(wait::now).to_string());
    if let Ok(mut storage) = WebStorage::open(Area::Session) {
        storage.set(SESSION_KEY, &format!("{number} {}", file.name()).into()).ok();
    }
    spawn_local(async move {
        call_async(&caches(), "delete", CACHE, &JsValue::UNDEFINED).await;
        if let (Some(cache), Ok(response)) = (cache().await, Response::new_with_opt_blob(Some(&file))) {
            call_async(&cache, "put", &address(&number), &response).await;
        }
    });
}

/// Whether the tab had a file open before the reload.
#[must_use]
pub fn has_kept_file() -> bool {
    last_here().is_some() && open_file().is_some()
}

pub async fn kept_file() -> Option<File> {
    let (address, name) = open_file()?;
    let response = call_async(&cache().await?, "match", &address, &JsValue::UNDEFINED).await?;
    let response: Response = response.dyn_into().ok()?;
    let bytes = Uint8Array::new(&JsFuture::from(response.array_buffer().ok()?).await.ok()?);
    File::new_with_buffer_source_sequence(&Array::of1(&bytes), &name).ok()
}

pub fn forget_file() {
    let Some((address, _)) = open_file() else { return };
    if let Ok(mut storage) = WebStorage::open(Area::Session) {
        storage.remove(SESSION_KEY).ok();
    }
    spawn_local(async move {
        if let Some(cache) = cache().await {
            call_async(&cache, "delete", &address, &JsValue::UNDEFINED).await;
        }
    });
}
