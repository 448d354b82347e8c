//! Where lines end.

use super::signs::is_space;
use std::borrow::Cow;

/// What begins a line that people read: its quotes are for them.
const SAID: [&str; 5] = ["//", ">", "?", "+", "-"];

/// The same text with a line feed wherever a line ends: also at a carriage return by itself (old editors, Word for the
/// Mac), at the line and paragraph separators of Unicode, and at what stands for a line's or page's end in text from a
/// word processor. Each takes the place of one character, so that all columns stay.
///
/// In double quotes a separator is what somebody has to say.
#[must_use]
pub fn plain_ends(text: &str) -> Cow<'_, str> {
    let is_odd = |(at, letter): (usize, char)| is_end(letter) && !text[at..].starts_with("\r\n");
    if !text.char_indices().any(is_odd) {
        return Cow::Borrowed(text);
    }
    let mut plain = String::with_capacity(text.len());
    let mut line = Quotes::of(text);
    for (at, letter) in text.char_indices() {
        let ends = letter == '\n' || is_odd((at, letter)) && (letter == '\r' || !line.open);
        plain.push(if ends { '\n' } else { letter });
        if ends {
            line = Quotes::of(&text[at + letter.len_utf8()..]);
        } else {
            line.read(letter);
        }
    }
    Cow::Owned(plain)
}

fn is_end(letter: char) -> bool {
    matches!(letter, '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

/// Whether a text in double quotes is open in a line.
struct Quotes {
    /// Whether they count in this line.
    count: bool,
    open: bool,
    escaped: bool,
}

impl Quotes {
    /// Those of the line with which a text begins.
    fn of(text: &str) -> Quotes {
        let said = text.trim_start_matches(is_space);
        Quotes { count: !SAID.iter().any(|sign| said.starts_with(sign)), open: false, escaped: false }
    }

    fn read(&mut self, letter: char) {
        self.open ^= self.count && letter == '"' && !self.escaped;
        self.escaped = self.open && letter == '\\' && !self.escaped;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_ends_wherever_an_editor_ends_it() {
        for end in ["\n", "\r\n", "\r", "\u{2028}", "\u{2029}", "\u{b}", "\u{c}", "\u{85}"] {
            let text = format!("elect S1{end}crash S1{end}{end}// \"open{end}");
            let plain = plain_ends(&text);
            assert_eq!(
                plain.lines().collect::<Vec<_>>(),
                ["elect S1", "crash S1", "", "// \"open"],
                "{end:?}"
            );
        }
        assert_eq!(plain_ends("a\r\nb\rc\u{2028}d").lines().count(), 4);
    }

    #[test]
    fn what_stands_in_quotes_is_nobodys_line_end() {
        let text = "set \"a\\\"\u{2028}b\" c\u{2028}d\r";
        assert_eq!(plain_ends(text), "set \"a\\\"\u{2028}b\" c\nd\n");
    }
}
