//! Printing and parsing of single-line quoted strings.
//!
//! Printing uses double quotes. Parsing also accepts the quotes of phones, word processors and input methods.

use super::line_error::Expected;
use raftglass_input as typed;
use std::fmt::{self, Write};
use std::str::Chars;

/// Displays a string as [`Reader::text`](super::reader::Reader::text) parses it: quoted unless it is a plain
/// word.
pub(crate) struct Text<'a>(pub(crate) &'a str);

impl fmt::Display for Text<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if is_plain(self.0) {
            return f.write_str(self.0);
        }
        f.write_str(&quoted(self.0))
    }
}

/// Returns whether `text` is a single word that can be printed without quotes.
pub(crate) fn is_plain(text: &str) -> bool {
    !text.is_empty() && text.chars().all(is_plain_letter)
}

fn is_plain_letter(letter: char) -> bool {
    letter.is_alphanumeric() || matches!(letter, '_' | '-' | '.' | '=')
}

/// Returns whether `text` is accepted without quotes. Unlike `is_plain`, this allows combining accents, which
/// macOS uses in file names.
pub(crate) fn is_word(text: &str) -> bool {
    let is_accent = |letter| matches!(letter, '\u{300}'..='\u{36f}');
    text.starts_with(is_plain_letter)
        && text.chars().all(|letter| is_plain_letter(letter) || is_accent(letter))
}

/// Returns whether `letter` is an opening quotation mark.
pub(crate) fn is_opening(letter: char) -> bool {
    typed::closing_quotes(letter).is_some()
}

/// Returns `text` in double quotes, escaping quotes, backslashes and control characters.
pub(crate) fn quoted(text: &str) -> String {
    let mut line = String::from('"');
    for character in text.chars() {
        match character {
            '"' => line.push_str("\\\""),
            '\\' => line.push_str("\\\\"),
            '\n' => line.push_str("\\n"),
            '\r' => line.push_str("\\r"),
            '\t' => line.push_str("\\t"),
            // Some editors treat the Unicode line and paragraph separators as line breaks.
            control if control.is_control() || matches!(control, '\u{2028}' | '\u{2029}') => {
                // Writing into a String cannot fail.
                let _ = write!(line, "\\u{{{:x}}}", u32::from(control));
            }
            other => line.push(other),
        }
    }
    line.push('"');
    line
}

/// Parses a quoted string at the start of `rest`. Returns its value and the number of bytes consumed.
///
/// # Errors
/// Returns the byte offset of the error and the input expected there.
pub(crate) fn read(rest: &str) -> Result<(String, usize), (usize, Expected)> {
    let mut characters = rest.chars();
    let closing_quotes = characters.next().and_then(typed::closing_quotes).ok_or((0, Expected::Quoted))?;
    // A closing single quote followed by a letter or digit is an apostrophe.
    let ends = |after: &str| !closing_quotes.contains(&'’') || !after.starts_with(char::is_alphanumeric);
    let mut text = String::new();
    loop {
        let at = rest.len() - characters.as_str().len();
        match characters.next() {
            None => return Err((at, Expected::ClosingQuote)),
            Some(quote) if closing_quotes.contains(&quote) && ends(characters.as_str()) => {
                return Ok((text, at + quote.len_utf8()));
            }
            Some('\\') => text.push(read_escape(&mut characters).ok_or((at, Expected::Escape))?),
            Some(character) => text.push(character),
        }
    }
}

/// Parses the escape sequence after a backslash. Returns `None` if it is invalid.
fn read_escape(characters: &mut Chars<'_>) -> Option<char> {
    match characters.next()? {
        '"' => Some('"'),
        '\\' => Some('\\'),
        'n' => Some('\n'),
        'r' => Some('\r'),
        't' => Some('\t'),
        'u' => {
            let (hex, rest) = characters.as_str().strip_prefix('{')?.split_once('}')?;
            *characters = rest.chars();
            // `from_str_radix` would also accept a sign.
            let plain = hex.bytes().all(|byte| byte.is_ascii_hexdigit());
            char::from_u32(u32::from_str_radix(hex, 16).ok().filter(|_| plain)?)
        }
        _ => None,
    }
}
