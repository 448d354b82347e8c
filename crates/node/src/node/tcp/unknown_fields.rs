//! Finds a field of a JSON command that the command's type ignores.
//!
//! A wrapper around the deserializer would see nothing inside `tag`, `untagged` or `flatten`, for which serde buffers
//! the input. So this module observes the type from outside. A field is unknown if both of these hold:
//!
//! 1. **The type does not write it** when the parsed command is serialized again. That also applies to an `alias`, a
//!    field with `skip_serializing_if`, and a map key in another spelling.
//! 2. **The type does not read it**: with the field given twice, as a boolean and as a string, the result is the same.
//!    A struct refuses the repetition of any field that it knows, and a map refuses or keeps these values.
//!
//! If in doubt, a field counts as known, because a wrong report stops a server. Every replica must reach the same
//! result, so it never depends on the order in which a `HashMap` or `HashSet` is serialized.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;
use std::collections::BTreeMap;

/// Maximum number of fields of one command for the second test, each of which parses the command again.
const MAX_PROBES: usize = 32;

/// Maximum nesting that is searched. serde_json allows no more, except in a `RawValue`.
const MAX_DEPTH: usize = 128;

/// The keys that lead to a field. All elements of a list have the list's path.
type Path = Vec<String>;

/// Returns the path of an unknown field in `json`, such as `Deposit.fee`. `command` was parsed from `json`.
pub(super) fn find<C: Serialize + DeserializeOwned>(json: &[u8], command: &C) -> Option<String> {
    let written = serde_json::to_string(command).ok()?;
    if written.as_bytes() == json {
        return None;
    }
    let json = str::from_utf8(json).ok()?;
    let mut known = Fields::default();
    known.add(serde_json::from_str(&written).ok()?, 0);
    let mut unwritten = BTreeMap::new();
    known.collect_others(serde_json::from_str(json).ok()?, &mut Path::new(), 0, &mut unwritten);

    let expected = sorted_bytes(written);
    let is_ignored = |path: &Path, value| {
        probe::<C>(json, path, value).is_some_and(|result| sorted_bytes(result) == expected)
    };
    let (path, _) = unwritten.into_iter().take(MAX_PROBES).find(|(path, value)| is_ignored(path, *value))?;
    Some(path.join("."))
}

/// The names of an object's fields, each with the fields of its value.
#[derive(Default)]
struct Fields(BTreeMap<String, Fields>);

impl Fields {
    fn add(&mut self, json: &RawValue, depth: usize) {
        for (name, value) in fields_of(json, depth) {
            self.0.entry(name).or_default().add(value, depth + 1);
        }
    }

    /// Adds each field of `json` that `self` lacks to `others`, with its first value. `null` does not count: it is
    /// how a later version writes a new `Option` that is not in use.
    fn collect_others<'a>(
        &self,
        json: &'a RawValue,
        path: &mut Path,
        depth: usize,
        others: &mut BTreeMap<Path, &'a str>,
    ) {
        for (name, value) in fields_of(json, depth) {
            let known = self.0.get(&name);
            path.push(name);
            match known {
                Some(known) => known.collect_others(value, path, depth + 1, others),
                None if value.get() == "null" => {}
                None => _ = others.entry(path.clone()).or_insert(value.get()),
            }
            path.pop();
        }
    }
}

/// Returns the fields of an object, or those of all objects in a list.
fn fields_of(json: &RawValue, depth: usize) -> Vec<(String, &RawValue)> {
    let text = json.get();
    match text.bytes().next() {
        Some(b'{') if depth < MAX_DEPTH => {
            serde_json::from_str::<BTreeMap<_, _>>(text).unwrap_or_default().into_iter().collect()
        }
        Some(b'[') if depth < MAX_DEPTH => {
            let elements: Vec<&RawValue> = serde_json::from_str(text).unwrap_or_default();
            elements.into_iter().flat_map(|element| fields_of(element, depth + 1)).collect()
        }
        _ => Vec::new(),
    }
}

/// Parses `json` with two other values for the field at `path`, and serializes the result. `value` is the field's
/// present value, as a slice of `json`.
fn probe<C: Serialize + DeserializeOwned>(json: &str, path: &Path, value: &str) -> Option<String> {
    let start = value.as_ptr().addr() - json.as_ptr().addr();
    let name = serde_json::to_string(path.last()?).ok()?;
    let changed =
        format!(r#"{}true,{name}:"raftglass probe"{}"#, &json[..start], &json[start + value.len()..]);
    serde_json::to_string(&serde_json::from_str::<C>(&changed).ok()?).ok()
}

/// Returns a form of `json` that is the same for any order of its fields and elements.
fn sorted_bytes(json: String) -> Vec<u8> {
    let mut bytes = json.into_bytes();
    bytes.sort_unstable();
    bytes
}

#[cfg(test)]
mod tests;
