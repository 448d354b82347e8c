//! Placeholders, the `{name}`s in a sentence: filling them in, and checking them at compile time.

use std::fmt::{Display, Write as _};

/// Splits a sentence at its first placeholder into the text before, the name, and the text after.
fn split_at_placeholder(sentence: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = sentence.split_once('{')?;
    let (name, after) = rest.split_once('}')?;
    Some((before, name, after))
}

/// Returns a sentence's placeholder names in order of first appearance.
fn names(sentence: &str) -> Vec<&str> {
    let mut names = Vec::new();
    let mut rest = sentence;
    while let Some((_, name, after)) = split_at_placeholder(rest) {
        if !names.contains(&name) {
            names.push(name);
        }
        rest = after;
    }
    names
}

/// Replaces the placeholders of `sentence` with `values`, whose order is defined by `english`.
pub(crate) fn fill(english: &str, sentence: &str, values: &[&dyn Display]) -> String {
    let names = names(english);
    let mut filled = String::with_capacity(sentence.len());
    let mut rest = sentence;
    while let Some((before, name, after)) = split_at_placeholder(rest) {
        filled.push_str(before);
        if let Some(value) = names.iter().position(|known| *known == name).and_then(|at| values.get(at)) {
            // Writing to a string does not fail.
            let _ = write!(filled, "{value}");
        }
        rest = after;
    }
    filled.push_str(rest);
    filled
}

/// Panics unless `names` are the sentence's placeholders in order of first appearance. `t!` calls this at
/// compile time.
pub(crate) const fn assert_names(sentence: &str, names: &[&str]) {
    let text = sentence.as_bytes();
    let (mut at, mut known) = (0, 0);
    while let Some((start, end)) = next_name(text, at) {
        if known < names.len() && equals_at(text, start, end, names[known].as_bytes()) {
            known += 1;
        } else if !contains(names, known, text, start, end) {
            panic!("the arguments do not match the sentence's placeholders in order");
        }
        at = end;
    }
    assert!(known == names.len(), "an argument has no placeholder in the sentence");
}

/// Returns the byte range of the first placeholder name at or after `from`, without its braces.
const fn next_name(text: &[u8], from: usize) -> Option<(usize, usize)> {
    let mut at = from;
    while at < text.len() && text[at] != b'{' {
        at += 1;
    }
    let start = at + 1;
    while at < text.len() {
        if text[at] == b'}' {
            return Some((start, at));
        }
        at += 1;
    }
    None
}

const fn contains(names: &[&str], known: usize, text: &[u8], start: usize, end: usize) -> bool {
    let mut at = 0;
    while at < known {
        if equals_at(text, start, end, names[at].as_bytes()) {
            return true;
        }
        at += 1;
    }
    false
}

const fn equals_at(text: &[u8], start: usize, end: usize, name: &[u8]) -> bool {
    if end - start != name.len() {
        return false;
    }
    let mut at = 0;
    while at < name.len() {
        if text[start + at] != name[at] {
            return false;
        }
        at += 1;
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fills_placeholders_by_name() {
        let english = "{server} sends {kind} to {to}; {to} waits for {server}.";
        let values: [&dyn Display; 3] = [&"S1", &"it", &2];
        assert_eq!(fill(english, english, &values), "S1 sends it to 2; 2 waits for S1.");
        assert_eq!(fill(english, "{to} ← {kind} ← {server}", &values), "2 ← it ← S1");
        assert_eq!(fill("no names", "没有名字", &[]), "没有名字");
        // Braces in a value are not placeholders.
        assert_eq!(fill("{a}{b}", "{a}{b}", &[&"{b}", &"{a}"]), "{b}{a}");
    }

    #[test]
    fn arguments_must_match_placeholder_order() {
        assert_names("{a} {b} {a} {c}", &["a", "b", "c"]);
        let rejects = |sentence: &'static str, names: &'static [&'static str]| {
            std::panic::catch_unwind(|| assert_names(sentence, names)).is_err()
        };
        assert!(rejects("{a} {b}", &["b", "a"]));
        assert!(rejects("{a} {b}", &["a"]));
        assert!(rejects("{a}", &["a", "b"]));
    }
}
