//! Removal of copy-and-paste artifacts, such as line numbers and quote markers, from script text.

use crate::script::syntax::lines::Line;
use raftglass_input::{is_space, normalize_line_endings};
use std::borrow::Cow;
use std::iter;

/// Replaces leading line numbers (from an editor or `cat -n`) and `>` markers (from a prompt or an email)
/// with spaces, so that columns are preserved. Also normalizes line endings.
#[doc(hidden)]
pub fn strip_paste_artifacts(text: &str) -> Cow<'_, str> {
    let mut text = normalize_line_endings(text);
    if first_non_space(&text).is_some_and(|first| first.is_ascii_digit()) {
        text = strip_line_numbers(&text).map_or(text, Cow::Owned);
    }
    if first_non_space(&text) == Some('>') {
        text = strip_quote_markers(&text).map_or(text, Cow::Owned);
    }
    text
}

/// Returns the first character that is not whitespace.
fn first_non_space(text: &str) -> Option<char> {
    text.chars().find(|letter| !is_space(*letter) && !matches!(letter, '\n' | '\r'))
}

/// Replaces leading line numbers with spaces. Returns `None` unless every non-empty line starts with one and
/// they increase. No valid script line starts with a number.
fn strip_line_numbers(text: &str) -> Option<String> {
    let mut last = None;
    let mut has_content = false;
    let stripped = blank_prefixes(text, |line| {
        let digits = line.len() - line.trim_start_matches(|letter: char| letter.is_ascii_digit()).len();
        let number =
            line[..digits].parse::<u64>().ok().filter(|number| last.is_none_or(|last| last < *number));
        last = Some(number?);
        let after = line[digits..].trim_start_matches(is_space);
        let rest = after.strip_prefix([':', '.', ')', '|', '│', ']']).unwrap_or(after);
        has_content |= !rest.trim().is_empty();
        let has_separator = rest.len() < line.len() - digits || rest.is_empty();
        has_separator.then_some(line.len() - rest.len())
    })?;
    has_content.then_some(stripped)
}

/// Replaces the leading `>` of every line with a space, if all resulting lines parse and at least two are
/// steps. Otherwise the lines are narration, and the result is `None`.
fn strip_quote_markers(text: &str) -> Option<String> {
    let stripped = blank_prefixes(text, |line| line.starts_with('>').then_some(1))?;
    let mut steps = 0;
    for line in stripped.lines() {
        steps += usize::from(matches!(Line::parse(line).ok()?, Line::Step { .. }));
    }
    (steps > 1).then_some(stripped)
}

/// Replaces a prefix of each non-empty line with spaces. `prefix_len` returns the prefix length in bytes; if
/// it returns `None` for any line, so does this function.
fn blank_prefixes(text: &str, mut prefix_len: impl FnMut(&str) -> Option<usize>) -> Option<String> {
    let mut stripped = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let indent_len = line.len() - line.trim_start_matches(is_space).len();
        let (indent, content) = line.split_at(indent_len);
        let length = if content.trim().is_empty() { 0 } else { prefix_len(content)? };
        let (prefix, rest) = content.split_at(length);
        stripped.push_str(indent);
        stripped.extend(iter::repeat_n(' ', prefix.chars().count()));
        stripped.push_str(rest);
    }
    Some(stripped)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strips_line_numbers_and_quote_markers() {
        for (pasted, stripped) in [
            ("1 elect S1\n2 \n3 crash S1\n", "  elect S1\n  \n  crash S1\n"),
            ("     9\telect S1\n\n    10\t  crash S1", "       elect S1\n\n         crash S1"),
            ("3:elect S1\r\n7:crash S1", "  elect S1\r\n  crash S1"),
            ("1 | elect S1\n2 | > Who leads?", "    elect S1\n    > Who leads?"),
            ("> elect S1\n>\n> // why\n> crash S1", "  elect S1\n \n  // why\n  crash S1"),
        ] {
            assert_eq!(strip_paste_artifacts(pasted), stripped);
        }
    }

    #[test]
    fn leaves_notes_and_ambiguous_text_unchanged() {
        for text in [
            "> The leader crashes.\n> Who leads?",
            "> elect S1",
            "> elect S1\ncrash S1",
            "5",
            "7ms",
            "2 elect S1\n1 crash S1",
            "1 elect S1\ncrash S1",
        ] {
            assert_eq!(strip_paste_artifacts(text), text);
        }
    }
}
