//! Any text as one line.

use std::borrow::Cow;

/// The text without line ends: `\n`, `\r`, `\0` and `\\` stand for what cannot be in a line.
pub(super) fn line(text: &str) -> String {
    one_line(&text.replace('\\', r"\\")).into_owned()
}

/// The text with `\n`, `\r` and `\0` in place of line ends. A text without them stays as it is, so it cannot always be told from one
/// that had them.
pub(super) fn one_line(text: &str) -> Cow<'_, str> {
    if text.contains(['\n', '\r', '\0']) {
        text.replace('\n', r"\n").replace('\r', r"\r").replace('\0', r"\0").into()
    } else {
        text.into()
    }
}

/// What [`line`] has made a line of.
pub(super) fn plain(line: &str) -> String {
    let mut letters = line.chars();
    let mut text = String::with_capacity(line.len());
    while let Some(letter) = letters.next() {
        let escaped = if letter == '\\' { letters.next() } else { None };
        text.push(match escaped {
            None => letter,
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
    fn any_text_is_a_line() {
        for text in ["", "a b", "a\nb\r\n", "\\n", "\\", "\0字\\\\0"] {
            assert_eq!(plain(&line(text)), text);
            assert!(!line(text).contains(['\n', '\r', '\0']));
        }
    }
}
