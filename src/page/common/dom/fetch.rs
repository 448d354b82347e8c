//! Downloads the site's text files.

use super::site_file;
use gloo_timers::callback::Timeout;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{AbortController, RequestCache, RequestInit, Response, Window, window};

/// How long the host may take to revalidate a file, in milliseconds. The service worker gives up sooner.
const REVALIDATION_TIMEOUT_MS: u32 = 6_000;

/// Returns the text of the site's file `name`, or `None` if the request fails.
pub async fn text(name: &str) -> Option<String> {
    let download = async {
        let response = send(&window()?, &site_file::url(name), &RequestInit::new()).await.ok()?;
        // Some hosts answer with a page of their own for a missing file.
        let is_page = response.headers().get("content-type").ok()?.is_some_and(|kind| kind.contains("html"));
        let text = if response.ok() && !is_page { response.text().ok()? } else { return None };
        JsFuture::from(text).await.ok()?.as_string()
    };
    let text = download.await;
    if text.is_none() {
        site_file::report_failure();
    }
    text
}

/// Fetches the host's current version of a file that has no hash in its URL. Uses the browser's cached copy
/// if the host is unreachable or slow.
pub async fn revalidated(window: &Window, url: &str) -> Result<Response, JsValue> {
    let (options, controller) = (RequestInit::new(), AbortController::new()?);
    options.set_cache(RequestCache::NoCache);
    options.set_signal(Some(&controller.signal()));
    let _timeout = Timeout::new(REVALIDATION_TIMEOUT_MS, move || controller.abort());
    if let Ok(response) = send(window, url, &options).await {
        return Ok(response);
    }
    options.set_cache(RequestCache::ForceCache);
    options.set_signal(None);
    send(window, url, &options).await
}

async fn send(window: &Window, url: &str, options: &RequestInit) -> Result<Response, JsValue> {
    JsFuture::from(window.fetch_with_str_and_init(url, options)).await?.dyn_into()
}
