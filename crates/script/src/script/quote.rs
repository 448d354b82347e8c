//! Texts in quotes, always on one line: in double quotes where they are printed, in those of phones, word processors and
//! input methods as well where they are read.

use super::error::Expected;
use raftglass_input as typed;
use std::fmt::{self, Write};
use std::str::Chars;

/// A text as [`Reader::text`](super::reader::Reader::text) reads it: in quotes unless it is one plain word.
pub(super) struct Text<'a>(pub(super) &'a str);

impl fmt::Display for Text<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if is_plain(self.0) {
            return f.write_str(self.0);
        }
        let mut quoted = String::new();
        write(self.0, &mut quoted);
        f.write_str(&quoted)
    }
}

/// Whether a text is one word that nothing else could be meant by.
pub(super) fn is_plain(text: &str) -> bool {
    !text.is_empty() && text.chars().all(is_plain_letter)
}

fn is_plain_letter(letter: char) -> bool {
    letter.is_alphanumeric() || matches!(letter, '_' | '-' | '.' | '=')
}

/// The same where a word is read: its accents may be characters of their own, as macOS has them in names.
pub(super) fn is_word(text: &str) -> bool {
    let is_accent = |letter| matches!(letter, '\u{300}'..='\u{36f}');
    text.starts_with(is_plain_letter)
        && text.chars().all(|letter| is_plain_letter(letter) || is_accent(letter))
}

/// Whether a text in quotes can begin with this sign.
pub(super) fn is_opening(letter: char) -> bool {
    typed::closing_quotes(letter).is_some()
}

/// Puts a text in quotes. Quotes, backslashes and control characters are escaped; everything else is as it is.
pub(super) fn write(text: &str, line: &mut String) {
    line.push('"');
    for character in text.chars() {
        match character {
            '"' => line.push_str("\\\""),
            '\\' => line.push_str("\\\\"),
            '\n' => line.push_str("\\n"),
            '\r' => line.push_str("\\r"),
            '\t' => line.push_str("\\t"),
            // A separator ends a line in some editors.
            control if control.is_control() || matches!(control, '\u{2028}' | '\u{2029}') => {
                // Writing into a String cannot fail.
                let _ = write!(line, "\\u{{{:x}}}", u32::from(control));
            }
            other => line.push(other),
        }
    }
    line.push('"');
}

/// Reads a text in quotes from the beginning of `rest`, and says how many bytes it took; else after how many bytes
/// something is wrong, and what would fit there.
pub(super) fn read(rest: &str) -> Result<(String, usize), (usize, Expected)> {
    let mut characters = rest.chars();
    let signs = characters.next().and_then(typed::closing_quotes).ok_or((0, Expected::Quoted))?;
    // One of them is an apostrophe within a word.
    let ends = |after: &str| !signs.contains(&'’') || !after.starts_with(char::is_alphanumeric);
    let mut text = String::new();
    loop {
        let at = rest.len() - characters.as_str().len();
        match characters.next() {
            None => return Err((at, Expected::ClosingQuote)),
            Some(sign) if signs.contains(&sign) && ends(characters.as_str()) => {
                return Ok((text, at + sign.len_utf8()));
            }
            Some('\\') => text.push(escaped(&mut characters).ok_or((at, Expected::Escape))?),
            Some(character) => text.push(character),
        }
    }
}

/// The character that stands escaped after a backslash.
fn escaped(characters: &mut Chars<'_>) -> Option<char> {
    match characters.next()? {
        '"' => Some('"'),
        '\\' => Some('\\'),
        'n' => Some('\n'),
        'r' => Some('\r'),
        't' => Some('\t'),
        'u' => {
            let (hex, rest) = characters.as_str().strip_prefix('{')?.split_once('}')?;
            *characters = rest.chars();
            // `from_str_radix` would take a sign.
            let plain = hex.bytes().all(|byte| byte.is_ascii_hexdigit());
            char::from_u32(u32::from_str_radix(hex, 16).ok().filter(|_| plain)?)
        }
        _ => None,
    }
}
