//! Validates JavaScript arguments and converts them to Rust values.

use super::errors::{option_error, out_of_range, wrong_type};
use super::options::{OptionValue, is_per_million};
use js_sys::{Array, Function, JsString, Reflect, Uint8Array};
use raftglass_embed::view::Window;
use raftglass_run::share::MAX_FILE_BYTES;
use raftglass_sim::{Micros, Setup};
use raftglass_text::Language;
use raftglass_trace::MAX_TRACE_BYTES;
use wasm_bindgen::prelude::*;

/// Maximum virtual time that one call may advance, in milliseconds (one hour), so that every call terminates.
const MAX_DURATION_MILLIS: f64 = 3_600_000.0;

#[wasm_bindgen]
extern "C" {
    /// Logs a warning to the console, for input that is valid but probably unintended.
    #[wasm_bindgen(js_namespace = console)]
    fn warn(text: &str);
}

/// Converts a JavaScript duration in milliseconds of virtual time. Fails unless it is a number from 0 to one
/// hour.
pub(super) fn duration(value: &JsValue) -> Result<Micros, JsValue> {
    let millis = value.as_f64().ok_or_else(|| wrong_type("duration must be a number of milliseconds"))?;
    if (0.0..=MAX_DURATION_MILLIS).contains(&millis) {
        Ok(micros(millis))
    } else {
        Err(out_of_range(&format!(
            "duration must be from 0 to {MAX_DURATION_MILLIS} milliseconds, not {millis}"
        )))
    }
}

/// Converts a point in virtual time from a JavaScript number of milliseconds. Fails for any other value.
pub(super) fn time(value: &JsValue) -> Result<Micros, JsValue> {
    let millis = value.as_f64().ok_or_else(|| wrong_type("time must be a number of milliseconds"))?;
    // Beyond this limit, an `f64` cannot represent every microsecond exactly.
    if (0.0..=9e12).contains(&millis) {
        Ok(micros(millis))
    } else {
        Err(out_of_range(&format!("time must be from 0 to 9e12 milliseconds, not {millis}")))
    }
}

/// Converts the number of runs to search, a positive integer. Returns `None` for `undefined` or `null`.
pub(super) fn runs(value: &JsValue) -> Result<Option<u64>, JsValue> {
    if value.is_undefined() || value.is_null() {
        return Ok(None);
    }
    let runs = value.as_f64().ok_or_else(|| wrong_type("runs must be a number"))?;
    if (1.0..=f64::from(u32::MAX)).contains(&runs) && runs.fract() == 0.0 {
        Ok(Some(runs as u64))
    } else {
        Err(out_of_range(&format!("runs must be a positive 32-bit integer, not {runs}")))
    }
}

/// Rounds milliseconds to microseconds. The caller has checked the range.
fn micros(millis: f64) -> Micros {
    Micros((millis * 1000.0).round() as u64)
}

/// Returns the bytes of a script, saved run or link, given as a string or as a `Uint8Array` in any encoding.
pub(super) fn file(value: &JsValue) -> Result<Vec<u8>, JsValue> {
    // Copy one byte more than the limit, so that the parser detects an oversized file.
    let limit = MAX_FILE_BYTES as u32 + 1;
    let bytes = value.dyn_ref::<Uint8Array>().map(|bytes| bytes.subarray(0, limit).to_vec());
    let file =
        bytes.or_else(|| Some(String::from(value.dyn_ref::<JsString>()?.slice(0, limit)).into_bytes()));
    file.ok_or_else(|| wrong_type("a script, saved run or link must be a string or a Uint8Array"))
}

/// Returns the bytes of a trace, given as a string or a `Uint8Array`.
pub(super) fn trace(value: &JsValue) -> Result<Vec<u8>, JsValue> {
    // One byte beyond the limit shows that the trace is longer. Each character takes at least one byte.
    let limit = MAX_TRACE_BYTES as u32 + 1;
    match (value.dyn_ref::<Uint8Array>(), value.dyn_ref::<JsString>()) {
        (Some(bytes), _) => Ok(bytes.subarray(0, limit).to_vec()),
        (_, Some(text)) => Ok(String::from(text.slice(0, limit)).into_bytes()),
        _ => Err(wrong_type("trace must be a string or a Uint8Array")),
    }
}

/// Joins script lines, given as a string or an array of strings.
pub(super) fn lines(value: &JsValue) -> Result<String, JsValue> {
    let type_error = || wrong_type("lines must be a string or an array of strings");
    let parts =
        if value.is_string() { vec![value.clone()] } else { array_items(value)?.ok_or_else(type_error)? };
    let parts: Option<Vec<&JsString>> = parts.iter().map(JsCast::dyn_ref).collect();
    let parts = parts.ok_or_else(type_error)?;
    // Check the size before copying. Each character takes at least one byte.
    check_script_size(parts.iter().map(|part| u64::from(part.length())).sum())?;
    let text = parts.into_iter().map(String::from).collect::<Vec<_>>().join("\n");
    check_script_size(text.len() as u64).map(|()| text)
}

/// Checks that `length` bytes of script lines are within the size limit of a file.
fn check_script_size(length: u64) -> Result<(), JsValue> {
    let limit = MAX_FILE_BYTES as u64;
    if length <= limit {
        return Ok(());
    }
    let [found, limit] = [length, limit].map(|bytes| bytes.div_ceil(1 << 20));
    Err(out_of_range(&format!(
        "lines are too large: {found} MiB (limit {limit} MiB); split them across calls"
    )))
}

/// Returns the elements of an array-like object, or `None` for any other value.
fn array_items(value: &JsValue) -> Result<Option<Vec<JsValue>>, JsValue> {
    if !value.is_object() {
        return Ok(None);
    }
    let Some(length) = Reflect::get(value, &"length".into())?.as_f64() else { return Ok(None) };
    // No script has more lines than this.
    if !(0.0..=1e6).contains(&length) {
        return Err(out_of_range("array is too long"));
    }
    (0..length as u32).map(|index| Reflect::get_u32(value, index)).collect::<Result<_, _>>().map(Some)
}

/// Parses a language tag such as `en`.
pub(super) fn language(value: &JsValue) -> Result<Language, JsValue> {
    let tag = value.as_string().ok_or_else(|| wrong_type("language must be a string"))?;
    Language::of_tag(&tag).ok_or_else(|| out_of_range("language must be a tag like `en` or `zh`"))
}

/// Checks that a listener is a function.
pub(super) fn function(value: JsValue) -> Result<Function, JsValue> {
    value.dyn_into().map_err(|_| wrong_type("listener must be a function"))
}

/// Returns the own property names of an object such as `{ servers: 3 }`.
///
/// Rejects arrays, and objects such as a `Map` or `Date`, which have no own properties and would otherwise
/// pass as `{}`.
fn property_names(value: &JsValue, message: &str) -> Result<Vec<String>, JsValue> {
    if !value.is_object() {
        return Err(wrong_type(message));
    }
    // This must come first: it returns an error for a revoked proxy, whereas `is_array` would throw through
    // the Rust frames.
    let keys = Reflect::own_keys(value)?;
    // Skip symbols.
    let names: Vec<String> = keys.iter().filter_map(|key| key.as_string()).collect();
    if Array::is_array(value) || (names.is_empty() && !is_plain(value)?) {
        return Err(wrong_type(message));
    }
    Ok(names)
}

/// Returns whether an object is a plain object rather than an instance of a class.
fn is_plain(value: &JsValue) -> Result<bool, JsValue> {
    let class = Reflect::get_prototype_of(value)?;
    Ok(class.is_null() || Reflect::get_prototype_of(&class)?.is_null())
}

/// Converts a JavaScript options object such as `{ servers: 3 }`, or `undefined`, to the settings of a
/// simulated cluster.
pub(super) fn setup(value: &JsValue) -> Result<Setup, JsValue> {
    let mut options = Vec::new();
    if !value.is_undefined() {
        let message = "options must be an object like { servers: 3 }; Cluster.from opens scripts and links";
        for name in property_names(value, message)? {
            let given = Reflect::get(value, &name.as_str().into())?;
            if !given.is_undefined() {
                options.push((name.clone(), option(&name, &given)?));
            }
        }
    }
    let setup = super::options::setup(&options).map_err(|error| option_error(&error))?;
    for (name, _) in options.iter().filter(|(name, value)| is_per_million(name, value)) {
        warn(&format!(
            "raftglass: option {name} is a string, so it is read as parts per million, as in a script. \
             Pass a number for a fraction from 0 to 1."
        ));
    }
    Ok(setup)
}

fn option(name: &str, given: &JsValue) -> Result<OptionValue, JsValue> {
    if let Some(on) = given.as_bool() {
        return Ok(OptionValue::Switch(on));
    }
    if let Some(number) = given.as_f64() {
        return Ok(OptionValue::Number(number));
    }
    if let Some(text) = given.as_string() {
        return Ok(OptionValue::Text(text));
    }
    let pair = array_items(given)?.unwrap_or_default();
    match pair.iter().map(JsValue::as_f64).collect::<Vec<_>>()[..] {
        [Some(min), Some(max)] => Ok(OptionValue::Range(min, max)),
        _ => Err(wrong_type(&format!(
            "option {name} must be a boolean, a number, a string or [number, number]"
        ))),
    }
}

/// Converts `{ from, count }`, or `undefined`, to the range of log entries that a view includes.
pub(super) fn window(value: &JsValue) -> Result<Window, JsValue> {
    if value.is_undefined() {
        return Ok(Window::DEFAULT);
    }
    let message = "window must be an object { from, count }";
    let names = property_names(value, message)?;
    let integer_field = |name: &str, min: f64| {
        let given = Reflect::get(value, &name.into())?;
        if given.is_undefined() {
            return Ok(None);
        }
        let number = given.as_f64().ok_or_else(|| wrong_type(&format!("window.{name} must be a number")))?;
        let in_range = number.fract() == 0.0 && (min..=4e9).contains(&number);
        // The number is within the range of `u32`.
        in_range.then_some(Some(number as u32)).ok_or_else(|| {
            out_of_range(&format!("window.{name} must be an integer from {min} to 4e9, not {number}"))
        })
    };
    let (from, count) = (integer_field("from", 1.0)?, integer_field("count", 0.0)?);
    if let (Some(other), None, None) =
        (names.iter().find(|name| !["from", "count"].contains(&name.as_str())), from, count)
    {
        return Err(out_of_range(&format!("{message}; unknown key {other}")));
    }
    Ok(Window {
        from: from.map(u64::from),
        count: count.map_or(Window::DEFAULT.count, |count| count as usize),
    })
}
