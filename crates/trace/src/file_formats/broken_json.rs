//! Tells an object that was cut off from one that was written with a mistake, such as Python's `True`.

use super::json::Json;

/// Maximum number of objects in one line that are followed from a cut to the next, which keeps the cost linear.
const MAX_CUTS: usize = 8;

/// The reason why an object does not parse.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Breakage {
    /// The object is valid up to the end of the line, or up to other output.
    CutOff,
    /// The object continues after a syntax error.
    Invalid,
}

/// An object's own keys, each with the first word of its value. They may have any quotes, or none.
pub(crate) struct Keys<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Keys<'a> {
    /// Returns the keys of the object at the start of `text`, and its length in bytes as far as its braces tell.
    fn scan(text: &'a str) -> (Keys<'a>, usize) {
        let is_other =
            |character: char| !character.is_ascii_alphanumeric() && !matches!(character, '-' | '_');
        let (mut keys, mut depth) = (Vec::new(), 0);
        for (at, mark) in text.match_indices(['{', '}', ':']) {
            match mark {
                "{" => depth += 1,
                "}" if depth == 1 => return (Keys(keys), at + 1),
                "}" => depth -= 1,
                _ if depth == 1 => {
                    let name = text[..at].trim_end_matches([' ', '"', '\'']).rsplit(is_other).next();
                    let value = text[at + 1..].trim_start_matches([' ', '"', '\'']).split(is_other).next();
                    keys.extend(name.zip(value));
                }
                _ => {}
            }
        }
        (Keys(keys), text.len())
    }

    pub(crate) fn get(&self, name: &str) -> Option<&'a str> {
        self.0.iter().find(|(key, _)| *key == name).map(|(_, value)| *value)
    }
}

/// Returns the worst breakage among the objects in `line` whose keys satisfy `is_wanted`, or `None` if they all parse.
pub(crate) fn find_breakage(line: &str, is_wanted: fn(&Keys<'_>) -> bool) -> Option<Breakage> {
    let (mut rest, mut breakage, mut cuts) = (line, None, 0);
    while let Some(start) = rest.find('{') {
        rest = &rest[start..];
        if let Some((_, length)) = Json::read(rest) {
            rest = &rest[length..];
            continue;
        }
        let (keys, length) = Keys::scan(rest);
        let (valid, after) = split_at_error(rest);
        if is_wanted(&keys) {
            breakage = Some(Breakage::CutOff);
        }
        if cuts < MAX_CUTS && after.starts_with('{') && is_wanted(&Keys::scan(after).0) {
            (rest, cuts) = (after, cuts + 1);
        } else if !is_wanted(&keys) {
            rest = &rest[length..];
        } else if ends_in_string(valid, after) || !continues_object(after) {
            break;
        } else {
            return Some(Breakage::Invalid);
        }
    }
    breakage
}

/// Splits an object that does not parse into its valid beginning and the rest.
fn split_at_error(text: &str) -> (&str, &str) {
    let offset = Json::error_offset(text);
    // A string that is cut off by another object ends at that object's first quote.
    let next_object = text[..offset].strip_suffix('"').and_then(|valid| valid.trim_end().strip_suffix('{'));
    text.split_at(next_object.filter(|valid| !valid.is_empty()).map_or(offset, str::len))
}

/// Returns whether the error between `valid` and `after` is a string that the line does not close.
fn ends_in_string(valid: &str, after: &str) -> bool {
    valid.trim_end().ends_with([':', ',', '[', '{']) && after.starts_with('"') && Json::read(after).is_none()
}

/// Returns whether `text` has a key or a closing brace of an object that began before it, which a print has not.
fn continues_object(text: &str) -> bool {
    let mut depth = 0;
    for (at, mark) in text.match_indices(['{', '}', ':']) {
        match mark {
            "{" => depth += 1,
            "}" if depth == 0 => return true,
            "}" => depth -= 1,
            _ if depth == 0 && text[..at].ends_with(['"', '\'']) => return true,
            _ => {}
        }
    }
    false
}
