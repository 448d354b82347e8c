//! JSON objects with ordered keys, for exported questions and the CLI's `--json` output.
//!
//! `serde_json::Map` sorts its keys. Its feature `preserve_order` would also reorder the JSON of every service
//! that depends on Raftglass, so that replicas of different versions could diverge.

use serde::{Serialize, Serializer};
use serde_json::value::{RawValue, to_raw_value};
use std::fmt::{self, Write as _};

/// A JSON object whose keys keep the order in which they were added.
#[derive(Debug, Default)]
#[must_use]
pub struct JsonObject(Vec<(String, Box<RawValue>)>);

impl JsonObject {
    /// Adds a key. `None` and values that JSON cannot represent become `null`.
    pub fn with(mut self, key: &str, value: impl Serialize) -> Self {
        self.0.push((key.to_owned(), to_raw_value(&value).unwrap_or_default()));
        self
    }

    /// Adds a key, unless `value` is `None`.
    pub fn with_some(self, key: &str, value: Option<impl Serialize>) -> Self {
        if value.is_some() { self.with(key, value) } else { self }
    }

    /// Adds a key with an array.
    pub fn with_list(self, key: &str, items: impl IntoIterator<Item: Serialize>) -> Self {
        self.with(key, Vec::from_iter(items))
    }
}

impl Serialize for JsonObject {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(key, value)| (key, value)))
    }
}

impl fmt::Display for JsonObject {
    /// Writes one line with every control character as `\u00XX`. `serde_json` alone would pass U+007F to U+009F
    /// to the terminal.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const SHORT_ESCAPES: [(char, u8); 5] = [('b', 8), ('t', 9), ('n', 10), ('f', 12), ('r', 13)];
        let mut is_escaped = false;
        for ch in serde_json::to_string(self).map_err(|_| fmt::Error)?.chars() {
            match SHORT_ESCAPES.iter().find(|(letter, _)| is_escaped && *letter == ch) {
                Some((_, code)) => write!(f, "u{code:04x}")?,
                None if ch.is_control() => write!(f, "\\u{:04x}", u32::from(ch))?,
                None => f.write_char(ch)?,
            }
            is_escaped = ch == '\\' && !is_escaped;
        }
        Ok(())
    }
}

#[test]
fn keeps_the_order_and_escapes_as_traces_do() {
    let text: String = ('\0'..='\u{ff}').chain("\\n\\\n".chars()).collect();
    let object = JsonObject::default().with("z", &text).with_some("y", None::<u8>).with("a", None::<u8>);
    assert_eq!(object.to_string(), format!(r#"{{"z":{},"a":null}}"#, raftglass_trace::quoted(&text)));
}
