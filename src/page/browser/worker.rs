//! Web Workers that run the page's own program. A script beside the page loads it; the worker's name holds the program's
//! addresses and the order, one to a line.

use gloo_events::EventListener;
use js_sys::{Object, Reflect, global};
use wasm_bindgen::prelude::*;
use web_sys::{EventTarget, MessageEvent, Url, window};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(extends = EventTarget, js_name = Worker)]
    type BrowserWorker;

    #[wasm_bindgen(constructor, catch, js_class = "Worker")]
    fn new(address: &str, options: &Object) -> Result<BrowserWorker, JsValue>;

    #[wasm_bindgen(method)]
    fn terminate(this: &BrowserWorker);

    /// In a worker: posts a message to the page.
    #[wasm_bindgen(js_name = postMessage)]
    pub fn tell_page(message: &JsValue);
}

/// A worker, which ends when this is dropped.
pub struct Worker {
    worker: BrowserWorker,
    _listeners: [EventListener; 2],
}

impl Worker {
    /// Starts `script` with an order. `on_error` is called later if it cannot be loaded. `None` where the page may have no
    /// workers, as in a frame without an origin.
    pub fn start(
        script: &str,
        order: &str,
        on_message: impl Fn(JsValue) + 'static,
        on_error: impl FnOnce() + 'static,
    ) -> Option<Worker> {
        let document = window()?.document()?;
        let base = document.base_uri().ok()??;
        let program = document.query_selector("script[data-wasm]").ok()??;
        let address = |file: &str| Url::new_with_base(file, &base).ok().map(|url| url.href());
        let part = |name| address(&program.get_attribute(name)?);
        let name = format!("{}\n{}\n{order}", part("data-js")?, part("data-wasm")?);
        let options = Object::new();
        Reflect::set(&options, &"type".into(), &"module".into()).ok()?;
        Reflect::set(&options, &"name".into(), &name.into()).ok()?;
        let worker = BrowserWorker::new(&address(script)?, &options).ok()?;
        let messages = EventListener::new(&worker, "message", move |event| {
            if let Some(event) = event.dyn_ref::<MessageEvent>() {
                on_message(event.data());
            }
        });
        let errors = EventListener::once(&worker, "error", move |event| {
            event.prevent_default();
            on_error();
        });
        Some(Worker { worker, _listeners: [messages, errors] })
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// In a worker: its order.
#[must_use]
pub fn order() -> Option<String> {
    let name = Reflect::get(&global(), &"name".into()).ok()?.as_string()?;
    name.splitn(3, '\n').nth(2).map(str::to_owned)
}
