//! Normalizes line endings.

use super::chars::is_space;
use std::borrow::Cow;

/// Prefixes that mark a line of a script as a comment or as prose, in which double quotes do not delimit
/// strings.
const PROSE_PREFIXES: [&str; 5] = ["//", ">", "?", "+", "-"];

/// Replaces unusual line endings with `\n`. `\r\n` is left unchanged.
///
/// Converts a lone carriage return (old editors, Word for Mac), the Unicode next-line, line and paragraph
/// separators, and the vertical tab and form feed that word processors use for line and page breaks. Each is
/// replaced by one character, so columns do not change.
///
/// Inside a double-quoted string, separators other than the carriage return are kept as content.
#[must_use]
pub fn normalize_line_endings(text: &str) -> Cow<'_, str> {
    let is_unusual_ending =
        |(at, ch): (usize, char)| is_line_separator(ch) && !text[at..].starts_with("\r\n");
    if !text.char_indices().any(is_unusual_ending) {
        return Cow::Borrowed(text);
    }
    let mut normalized = String::with_capacity(text.len());
    let mut quotes = QuoteState::for_line(text);
    for (at, ch) in text.char_indices() {
        let ends_line = ch == '\n' || is_unusual_ending((at, ch)) && (ch == '\r' || !quotes.open);
        normalized.push(if ends_line { '\n' } else { ch });
        if ends_line {
            quotes = QuoteState::for_line(&text[at + ch.len_utf8()..]);
        } else {
            quotes.update(ch);
        }
    }
    Cow::Owned(normalized)
}

fn is_line_separator(ch: char) -> bool {
    matches!(ch, '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

/// Tracks whether the current position in a line is inside a double-quoted string.
struct QuoteState {
    /// Whether double quotes delimit strings in this line.
    enabled: bool,
    open: bool,
    escaped: bool,
}

impl QuoteState {
    /// Returns the state at the start of the first line of `text`. Quotes are ignored in that line if it is a
    /// comment or prose.
    fn for_line(text: &str) -> QuoteState {
        let trimmed = text.trim_start_matches(is_space);
        QuoteState {
            enabled: !PROSE_PREFIXES.iter().any(|prefix| trimmed.starts_with(prefix)),
            open: false,
            escaped: false,
        }
    }

    fn update(&mut self, ch: char) {
        self.open ^= self.enabled && ch == '"' && !self.escaped;
        self.escaped = self.open && ch == '\\' && !self.escaped;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognizes_all_line_endings() {
        for end in ["\n", "\r\n", "\r", "\u{2028}", "\u{2029}", "\u{b}", "\u{c}", "\u{85}"] {
            let text = format!("elect S1{end}crash S1{end}{end}// \"open{end}");
            let normalized = normalize_line_endings(&text);
            assert_eq!(
                normalized.lines().collect::<Vec<_>>(),
                ["elect S1", "crash S1", "", "// \"open"],
                "{end:?}"
            );
        }
        assert_eq!(normalize_line_endings("a\r\nb\rc\u{2028}d").lines().count(), 4);
    }

    #[test]
    fn keeps_separators_inside_quotes() {
        let text = "set \"a\\\"\u{2028}b\" c\u{2028}d\r";
        assert_eq!(normalize_line_endings(text), "set \"a\\\"\u{2028}b\" c\nd\n");
    }
}
