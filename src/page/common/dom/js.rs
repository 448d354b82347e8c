//! Untyped access to JavaScript objects, for APIs that a browser may lack or deny.

use js_sys::{Array, Function, Object, Promise, Reflect};
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Returns a property, unless it is missing or null.
pub fn property(object: &JsValue, name: &str) -> Option<JsValue> {
    Reflect::get(object, &name.into()).ok().filter(|value| !value.is_null_or_undefined())
}

/// Calls a method. Returns `None` if it is missing or throws.
pub fn call(object: &JsValue, method: &str, arguments: &[&JsValue]) -> Option<JsValue> {
    let method: Function = property(object, method)?.dyn_into().ok()?;
    method.apply(object, &arguments.iter().collect::<Array>()).ok()
}

/// Like [`call`], but awaits the promise that the method returns.
pub async fn call_async(object: &JsValue, method: &str, arguments: &[&JsValue]) -> Option<JsValue> {
    JsFuture::from(call(object, method, arguments)?.dyn_into::<Promise>().ok()?).await.ok()
}

pub fn object(fields: &[(&str, JsValue)]) -> Object {
    let object = Object::new();
    for (name, value) in fields {
        // Setting a property of a new object cannot fail.
        Reflect::set(&object, &JsValue::from_str(name), value).ok();
    }
    object
}

/// Returns the message of an exception, which is empty unless it is an `Error`.
pub fn error_message(error: &JsValue) -> String {
    error.dyn_ref::<js_sys::Error>().map(|error| error.message().into()).unwrap_or_default()
}
