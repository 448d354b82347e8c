//! A text as it was written, without what it was copied with.

use super::lines::Line;
use raftglass_input::{decode, is_space, normalize_line_endings};
use std::borrow::Cow;
use std::iter;

/// The same lines without the line numbers of an editor or of `cat -n` in front of them, or the `>` of a prompt or a mail.
/// Spaces stand there instead, so that all columns stay.
#[doc(hidden)]
pub fn as_written(text: &str) -> Cow<'_, str> {
    if text.contains('\0')
        && let Ok(read) = decode(text.as_bytes())
    {
        return Cow::Owned(as_written(&read).into_owned());
    }
    let mut text = normalize_line_endings(text);
    if first(&text).is_some_and(|first| first.is_ascii_digit()) {
        text = unnumbered(&text).map_or(text, Cow::Owned);
    }
    if first(&text) == Some('>') {
        text = unquoted(&text).map_or(text, Cow::Owned);
    }
    text
}

/// The first sign that is no space.
fn first(text: &str) -> Option<char> {
    text.chars().find(|letter| !is_space(*letter) && !matches!(letter, '\n' | '\r'))
}

/// No line of a script begins with a number. Those of a text that was copied with its numbers all do, and they rise.
fn unnumbered(text: &str) -> Option<String> {
    let mut last = None;
    let mut says_something = false;
    let written = without(text, |line| {
        let digits = line.len() - line.trim_start_matches(|letter: char| letter.is_ascii_digit()).len();
        let number =
            line[..digits].parse::<u64>().ok().filter(|number| last.is_none_or(|last| last < *number));
        last = Some(number?);
        let after = line[digits..].trim_start_matches(is_space);
        let rest = after.strip_prefix([':', '.', ')', '|', '│', ']']).unwrap_or(after);
        says_something |= !rest.trim().is_empty();
        let is_apart = rest.len() < line.len() - digits || rest.is_empty();
        is_apart.then_some(line.len() - rest.len())
    })?;
    says_something.then_some(written)
}

/// Where all lines are notes, nothing is done. If each of several is a line of the language, that is what was meant.
fn unquoted(text: &str) -> Option<String> {
    let written = without(text, |line| line.starts_with('>').then_some(1))?;
    let mut steps = 0;
    for line in written.lines() {
        steps += usize::from(matches!(Line::parse(line).ok()?, Line::Step { .. }));
    }
    (steps > 1).then_some(written)
}

/// The text with spaces in the place of so many bytes at the beginning of each line that says something, as `margin` says;
/// `None` if one line has none.
fn without(text: &str, mut margin: impl FnMut(&str) -> Option<usize>) -> Option<String> {
    let mut written = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let begins = line.len() - line.trim_start_matches(is_space).len();
        let (indent, said) = line.split_at(begins);
        let length = if said.trim().is_empty() { 0 } else { margin(said)? };
        let (taken, rest) = said.split_at(length);
        written.push_str(indent);
        written.extend(iter::repeat_n(' ', taken.chars().count()));
        written.push_str(rest);
    }
    Some(written)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_text_was_copied_with_is_taken_off() {
        for (pasted, written) in [
            ("1 elect S1\n2 \n3 crash S1\n", "  elect S1\n  \n  crash S1\n"),
            ("     9\telect S1\n\n    10\t  crash S1", "       elect S1\n\n         crash S1"),
            ("3:elect S1\r\n7:crash S1", "  elect S1\r\n  crash S1"),
            ("1 | elect S1\n2 | > Who leads?", "    elect S1\n    > Who leads?"),
            ("> elect S1\n>\n> // why\n> crash S1", "  elect S1\n \n  // why\n  crash S1"),
        ] {
            assert_eq!(as_written(pasted), written);
        }
    }

    #[test]
    fn what_people_say_stays() {
        for text in [
            "> The leader crashes.\n> Who leads?",
            "> elect S1",
            "> elect S1\ncrash S1",
            "5",
            "7ms",
            "2 elect S1\n1 crash S1",
            "1 elect S1\ncrash S1",
        ] {
            assert_eq!(as_written(text), text);
        }
    }
}
