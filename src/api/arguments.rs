//! What JavaScript hands over, looked at before anything is done with it.

use super::errors::{bad_option, out_of_range, wrong_type};
use super::options::{OptionValue, lacks_unit};
use super::trace::too_large;
use js_sys::{Array, Function, JsString, Reflect, Uint8Array};
use raftglass_embed::view::Window;
use raftglass_run::share::MAX_FILE_BYTES;
use raftglass_sim::{Micros, Setup};
use raftglass_text::Language;
use raftglass_trace::MAX_TRACE_BYTES;
use wasm_bindgen::prelude::*;

/// No single call lets more time pass: an hour. So none takes for ever.
const LONGEST: f64 = 3_600_000.0;

#[wasm_bindgen]
extern "C" {
    /// For what is done as it was asked for, though something else was meant, perhaps.
    #[wasm_bindgen(js_namespace = console)]
    fn warn(text: &str);
}

/// A length of virtual time in milliseconds.
pub(super) fn length(value: &JsValue) -> Result<Micros, JsValue> {
    let millis = value.as_f64().ok_or_else(|| wrong_type("duration must be a number of milliseconds"))?;
    if (0.0..=LONGEST).contains(&millis) {
        Ok(micros(millis))
    } else {
        Err(out_of_range(&format!("duration must be from 0 to {LONGEST} milliseconds, not {millis}")))
    }
}

/// A moment of virtual time in milliseconds.
pub(super) fn moment(value: &JsValue) -> Result<Micros, JsValue> {
    let millis = value.as_f64().ok_or_else(|| wrong_type("time must be a number of milliseconds"))?;
    // Beyond what a double holds exactly in microseconds, no moment is meant.
    if (0.0..=9e12).contains(&millis) {
        Ok(micros(millis))
    } else {
        Err(out_of_range(&format!("time must be from 0 to 9e12 milliseconds, not {millis}")))
    }
}

/// How many runs are searched; `None` if that is left to the search.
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

/// In the bounds of a whole number.
fn micros(millis: f64) -> Micros {
    Micros((millis * 1000.0).round() as u64)
}

/// A script, a saved run or a link: a text, or the bytes of a file in whatever encoding it was saved.
pub(super) fn file(value: &JsValue) -> Result<Vec<u8>, JsValue> {
    // One more than there may be, to see that there are more.
    let most = MAX_FILE_BYTES as u32 + 1;
    let bytes = value.dyn_ref::<Uint8Array>().map(|bytes| bytes.subarray(0, most).to_vec());
    let file = bytes.or_else(|| value.as_string().map(String::into_bytes));
    file.ok_or_else(|| wrong_type("a script, saved run or link must be a string or a Uint8Array"))
}

/// The trace of another Raft: a text, or the bytes of a file.
pub(super) fn trace(value: &JsValue) -> Result<Vec<u8>, JsValue> {
    let length = match (value.dyn_ref::<Uint8Array>(), value.dyn_ref::<JsString>()) {
        (Some(bytes), _) => bytes.length(),
        (_, Some(text)) => text.length(),
        _ => return Err(wrong_type("trace must be a string or a Uint8Array")),
    };
    // Before it is copied: each character has a byte at least.
    if length as usize > MAX_TRACE_BYTES {
        return Err(out_of_range(&too_large()));
    }
    let bytes = value.dyn_ref::<Uint8Array>().map(Uint8Array::to_vec);
    Ok(bytes.or_else(|| value.as_string().map(String::into_bytes)).unwrap_or_default())
}

/// Lines of the script language: one text, or an array of texts.
pub(super) fn lines(value: &JsValue) -> Result<String, JsValue> {
    let wrong = || wrong_type("lines must be a string or an array of strings");
    let parts = if value.is_string() { vec![value.clone()] } else { items(value)?.ok_or_else(wrong)? };
    let parts: Option<Vec<&JsString>> = parts.iter().map(JsCast::dyn_ref).collect();
    let parts = parts.ok_or_else(wrong)?;
    // Before they are copied: each character has a byte at least.
    fitting(parts.iter().map(|part| u64::from(part.length())).sum())?;
    let text = parts.into_iter().map(String::from).collect::<Vec<_>>().join("\n");
    fitting(text.len() as u64).map(|()| text)
}

/// One call does as many lines as a file may have.
fn fitting(length: u64) -> Result<(), JsValue> {
    let most = MAX_FILE_BYTES as u64;
    if length <= most {
        return Ok(());
    }
    let [found, most] = [length, most].map(|bytes| bytes.div_ceil(1 << 20));
    Err(out_of_range(&format!("lines are too large: {found} MB (limit {most} MB); split them across calls")))
}

/// What an array holds; `None` if it is none.
fn items(value: &JsValue) -> Result<Option<Vec<JsValue>>, JsValue> {
    if !value.is_object() {
        return Ok(None);
    }
    let Some(length) = Reflect::get(value, &"length".into())?.as_f64() else { return Ok(None) };
    // No script has more lines.
    if !(0.0..=1e6).contains(&length) {
        return Err(out_of_range("array is too long"));
    }
    (0..length as u32).map(|index| Reflect::get_u32(value, index)).collect::<Result<_, _>>().map(Some)
}

/// A language, by its tag.
pub(super) fn language(value: &JsValue) -> Result<Language, JsValue> {
    let tag = value.as_string().ok_or_else(|| wrong_type("language must be a string"))?;
    Language::of_tag(&tag).ok_or_else(|| out_of_range("language must be a tag like `en` or `zh`"))
}

/// A function.
pub(super) fn function(value: JsValue) -> Result<Function, JsValue> {
    value.dyn_into().map_err(|_| wrong_type("listener must be a function"))
}

/// The names that an object has of its own, as somebody writes it: `{ servers: 3 }`. An array is none, nor is what keeps
/// its things elsewhere, like a Map or a Date: it would be taken for one without names.
fn names(value: &JsValue, wanted: &str) -> Result<Vec<String>, JsValue> {
    if !value.is_object() {
        return Err(wrong_type(wanted));
    }
    // First: it gives an error back for a proxy that was revoked, where `is_array` would throw it past this program.
    let keys = Reflect::own_keys(value)?;
    // A symbol is no name.
    let names: Vec<String> = keys.iter().filter_map(|key| key.as_string()).collect();
    if Array::is_array(value) || (names.is_empty() && !is_plain(value)?) {
        return Err(wrong_type(wanted));
    }
    Ok(names)
}

/// Whether an object is of no class.
fn is_plain(value: &JsValue) -> Result<bool, JsValue> {
    let class = Reflect::get_prototype_of(value)?;
    Ok(class.is_null() || Reflect::get_prototype_of(&class)?.is_null())
}

/// What a world is made from: an object of options, or nothing.
pub(super) fn setup(value: &JsValue) -> Result<Setup, JsValue> {
    let mut options = Vec::new();
    if !value.is_undefined() {
        let wanted = "options must be an object like { servers: 3 }; Cluster.from opens scripts and links";
        for name in names(value, wanted)? {
            let given = Reflect::get(value, &name.as_str().into())?;
            if !given.is_undefined() {
                options.push((name.clone(), option(&name, &given)?));
            }
        }
    }
    let setup = super::options::setup(&options).map_err(|bad| bad_option(&bad))?;
    for (name, _) in options.iter().filter(|(name, value)| lacks_unit(name, value)) {
        warn(&format!(
            "raftglass: option {name} is a string without a unit, so it is read as microseconds or parts per million, \
             as in a script. Pass a number for milliseconds or a fraction from 0 to 1."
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
    let pair = items(given)?.unwrap_or_default();
    match pair.iter().map(JsValue::as_f64).collect::<Vec<_>>()[..] {
        [Some(min), Some(max)] => Ok(OptionValue::Range(min, max)),
        _ => Err(wrong_type(&format!(
            "option {name} must be a boolean, a number, a string or [number, number]"
        ))),
    }
}

/// Which entries a view shows: `{ from, count }`, or nothing.
pub(super) fn window(value: &JsValue) -> Result<Window, JsValue> {
    if value.is_undefined() {
        return Ok(Window::DEFAULT);
    }
    let wanted = "window must be an object { from, count }";
    let names = names(value, wanted)?;
    let whole = |name: &str, least: f64| {
        let given = Reflect::get(value, &name.into())?;
        if given.is_undefined() {
            return Ok(None);
        }
        let number = given.as_f64().ok_or_else(|| wrong_type(&format!("window.{name} must be a number")))?;
        let fits = number.fract() == 0.0 && (least..=4e9).contains(&number);
        // In the bounds of u32.
        fits.then_some(Some(number as u32)).ok_or_else(|| {
            out_of_range(&format!("window.{name} must be an integer from {least} to 4e9, not {number}"))
        })
    };
    let (from, count) = (whole("from", 1.0)?, whole("count", 0.0)?);
    if let (Some(other), None, None) =
        (names.iter().find(|name| !["from", "count"].contains(&name.as_str())), from, count)
    {
        return Err(out_of_range(&format!("{wanted}; unknown key {other}")));
    }
    Ok(Window {
        from: from.map(u64::from),
        count: count.map_or(Window::DEFAULT.count, |count| count as usize),
    })
}
