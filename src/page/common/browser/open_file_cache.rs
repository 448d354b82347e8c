//! Stores the open file in the Cache API so that it survives a reload. The cache holds one file: the last
//! that any tab opened.

use super::page_session::last_run_of_tab;
use super::web_storage::{Area, WebStorage};
use super::{failed_writes, random};
use crate::page::common::dom::files::response_file;
use crate::page::common::dom::js::call_async;
use js_sys::{Reflect, global};
use raftglass_node::store::{Storage as _, StorageError};
use raftglass_text as text;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, Response};

/// The sessionStorage key that identifies the tab's file. Its value is a random ID, a space, and the file's
/// name.
const SESSION_KEY: &str = "raftglass/file";
const CACHE_NAME: &str = "raftglass/file";

/// Returns the cache key and the name of the tab's file, from sessionStorage.
fn cached_entry() -> Option<(String, String)> {
    let value = WebStorage::open(Area::Session).ok()?.get(SESSION_KEY)?;
    let (id, name) = value.split_once(' ')?;
    Some((cache_key(id), name.to_owned()))
}

fn cache_key(id: &str) -> String {
    format!("file-{id}")
}

fn caches() -> JsValue {
    Reflect::get(&global(), &"caches".into()).unwrap_or_default()
}

async fn cache() -> Option<JsValue> {
    call_async(&caches(), "open", &[&CACHE_NAME.into()]).await
}

/// Caches the open file so that it can be restored after a reload. Has no effect if the Cache API is
/// unavailable.
pub fn keep_file(file: &File) {
    let (file, id) = (file.clone(), random::random_bits().to_string());
    let entry = format!("{id} {}", file.name()).into();
    let result = WebStorage::open(Area::Session).and_then(|mut storage| storage.set(SESSION_KEY, &entry));
    failed_writes::check(result, text::OPEN_FILE_NOT_SAVED);
    spawn_local(async move {
        call_async(&caches(), "delete", &[&CACHE_NAME.into()]).await;
        if let (Some(cache), Ok(response)) = (cache().await, Response::new_with_opt_blob(Some(&file)))
            && call_async(&cache, "put", &[&cache_key(&id).into(), &response]).await.is_none()
        {
            failed_writes::check(
                Err(StorageError::Failed("Cache API".to_owned())),
                text::OPEN_FILE_NOT_SAVED,
            );
        }
    });
}

/// Returns whether the tab had a file open before the reload.
#[must_use]
pub fn has_kept_file() -> bool {
    last_run_of_tab().is_some() && cached_entry().is_some()
}

/// Returns the file that the tab had open before the reload, if it is still cached.
pub async fn kept_file() -> Option<File> {
    let (key, name) = cached_entry()?;
    let response = call_async(&cache().await?, "match", &[&key.into()]).await?;
    response_file(response.dyn_into().ok()?, &name).await
}

/// Removes the tab's file from the cache.
pub fn forget_file() {
    let Some((key, _)) = cached_entry() else { return };
    if let Ok(mut storage) = WebStorage::open(Area::Session) {
        storage.remove(SESSION_KEY).ok();
    }
    spawn_local(async move {
        if let Some(cache) = cache().await {
            call_async(&cache, "delete", &[&key.into()]).await;
        }
    });
}
