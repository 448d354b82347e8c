//! Escapes arbitrary text so that it fits on one protocol line.

use std::borrow::Cow;

/// Escapes newlines, carriage returns, NUL bytes and backslashes as `\n`, `\r`, `\0` and `\\`.
pub(super) fn encode(text: &str) -> String {
    one_line(&text.replace('\\', r"\\")).into_owned()
}

/// Escapes newlines, carriage returns and NUL bytes as `\n`, `\r` and `\0`. Backslashes are left as they are,
/// so this is not reversible.
pub(super) fn one_line(text: &str) -> Cow<'_, str> {
    // The search for one character is vectorized, unlike that for a set.
    if ['\n', '\r', '\0'].into_iter().any(|character| text.contains(character)) {
        text.replace('\n', r"\n").replace('\r', r"\r").replace('\0', r"\0").into()
    } else {
        text.into()
    }
}

/// Reverses [`encode`].
pub(super) fn decode(line: &str) -> String {
    let mut chars = line.chars();
    let mut text = String::with_capacity(line.len());
    while let Some(c) = chars.next() {
        let escaped = if c == '\\' { chars.next() } else { None };
        text.push(match escaped {
            None => c,
            Some('n') => '\n',
            Some('r') => '\r',
            Some('0') => '\0',
            Some(other) => other,
        });
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn escaping_round_trips() {
        for text in ["", "a b", "a\nb\r\n", "\\n", "\\", "\0字\\\\0"] {
            assert_eq!(decode(&encode(text)), text);
            assert!(!encode(text).contains(['\n', '\r', '\0']));
        }
    }
}
