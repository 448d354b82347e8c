//! A lenient JSON parser that keeps all digits of numbers and allows trailing text.
//!
//! Many programs print their traces by hand, and `serde_json` would reject a whole line for a tab in a
//! command, for `\x1b` as Go's `%q` writes it, or for `NaN`.

use std::borrow::Cow;
use std::fmt::Write as _;
use std::iter;

/// A JSON value that borrows from its source text.
#[derive(Clone, PartialEq, Debug)]
pub enum Json<'a> {
    Null,
    Bool(bool),
    /// The number's source text, since commands can have up to 63 bits.
    Number(&'a str),
    Text(Cow<'a, str>),
    List(Vec<Json<'a>>),
    /// The fields, in source order.
    Object(Vec<Field<'a>>),
}

/// A field of an object.
#[derive(Clone, PartialEq, Debug)]
pub struct Field<'a> {
    pub name: Cow<'a, str>,
    pub value: Json<'a>,
    /// The value's source text.
    pub raw: &'a str,
}

/// Returns `text` as a quoted and escaped JSON string.
pub fn quoted(text: &str) -> String {
    let mut quoted = String::from('"');
    for character in text.chars() {
        match character {
            '"' | '\\' => quoted.extend(['\\', character]),
            // Writing into a string cannot fail.
            _ if character.is_control() => _ = write!(quoted, "\\u{:04x}", u32::from(character)),
            _ => quoted.push(character),
        }
    }
    quoted + "\""
}

/// Joins each multi-line object onto its first line, and adds blank lines to preserve line numbers. Returns
/// `None` if no object spans lines or one is unterminated.
pub(crate) fn join_multiline_objects(text: &[u8]) -> Option<Vec<u8>> {
    let (mut joined, mut removed_newlines, mut depth) = (Vec::with_capacity(text.len()), 0, 0_usize);
    let (mut in_string, mut is_escaped, mut is_unchanged) = (false, false, true);
    for byte in text {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' if in_string => is_escaped = true,
            b'"' => in_string = !in_string,
            b'{' if !in_string => depth += 1,
            b'}' if !in_string => depth = depth.saturating_sub(1),
            b'\n' if depth > 0 => {
                removed_newlines += 1;
                is_unchanged = false;
                continue;
            }
            _ => {}
        }
        joined.push(*byte);
        if *byte == b'\n' {
            joined.resize(joined.len() + std::mem::take(&mut removed_newlines), b'\n');
        }
    }
    (!is_unchanged && depth == 0).then_some(joined)
}

/// Maximum nesting depth, which bounds the parser's recursion.
const MAX_DEPTH: usize = 64;

impl<'a> Json<'a> {
    /// Parses the value at the start of `text`. Returns it with the number of bytes consumed, or `None` if it
    /// is invalid.
    pub fn read(text: &'a str) -> Option<(Json<'a>, usize)> {
        let mut parser = Parser { text, at: 0 };
        let value = parser.value(0)?;
        Some((value, parser.at))
    }

    /// Returns the byte offset at which parsing `text` stops, which for invalid JSON is the position of the
    /// error.
    pub fn error_offset(text: &'a str) -> usize {
        let mut parser = Parser { text, at: 0 };
        parser.value(0);
        parser.at
    }

    /// Returns the value of the object field with exactly this name.
    pub fn get(&self, name: &str) -> Option<&Json<'a>> {
        self.field(name).map(|field| &field.value)
    }

    pub fn field(&self, name: &str) -> Option<&Field<'a>> {
        self.fields().iter().find(|field| field.name == name)
    }

    pub fn fields(&self) -> &[Field<'a>] {
        if let Json::Object(fields) = self { fields } else { &[] }
    }

    pub fn items(&self) -> &[Json<'a>] {
        if let Json::List(items) = self { items } else { &[] }
    }

    /// Returns the value as an integer. Also accepts a whole number with a decimal point, and a string, as
    /// written for JavaScript, which lacks 64-bit integers.
    pub fn as_i64(&self) -> Option<i64> {
        let digits = match self {
            Json::Number(digits) => digits,
            Json::Text(text) => text.as_ref(),
            _ => return None,
        };
        let rounded = || {
            let number = digits.parse::<f64>().ok().filter(|_| matches!(self, Json::Number(_)))?;
            // An `f64` represents all integers below this bound exactly.
            (number.fract() == 0.0 && number.abs() < 9e15).then_some(number as i64)
        };
        digits.parse().ok().or_else(rounded)
    }

    /// Returns the value as a boolean. Also accepts 1 as true, 0, −1 and `null` as false, and booleans or
    /// these numbers in strings.
    pub fn as_bool(&self) -> Option<bool> {
        match self {
            Json::Bool(value) => Some(*value),
            Json::Null => Some(false),
            Json::Text(text) => text.parse().ok().or(match text.as_ref() {
                "1" => Some(true),
                "0" | "-1" => Some(false),
                _ => None,
            }),
            _ => self.as_i64().filter(|number| (-1..=1).contains(number)).map(|number| number == 1),
        }
    }

    /// Returns the value as a non-negative integer.
    pub fn as_u64(&self) -> Option<u64> {
        self.as_i64().and_then(|number| u64::try_from(number).ok())
    }

    pub fn as_str(&self) -> Option<&str> {
        if let Json::Text(text) = self { Some(text) } else { None }
    }
}

struct Parser<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> Parser<'a> {
    /// Returns the position of the first byte from `start` on that satisfies `is_end`, or the end of the text.
    ///
    /// Most of the time for reading a trace is spent here. The page is optimized for size, which makes iterators and
    /// string patterns several times slower than this loop.
    fn find_from(&self, start: usize, is_end: impl Fn(u8) -> bool) -> usize {
        let (bytes, mut at) = (self.text.as_bytes(), start);
        while at < bytes.len() && !is_end(bytes[at]) {
            at += 1;
        }
        at
    }

    fn peek(&mut self) -> Option<u8> {
        self.at = self.find_from(self.at, |byte| !byte.is_ascii_whitespace());
        self.text.as_bytes().get(self.at).copied()
    }

    fn consume(&mut self, expected: u8) -> Option<()> {
        (self.peek()? == expected).then(|| self.at += 1)
    }

    fn value(&mut self, depth: usize) -> Option<Json<'a>> {
        if depth > MAX_DEPTH {
            return None;
        }
        match self.peek()? {
            b'{' => self.object(depth),
            b'[' => self.list(depth),
            b'"' => self.string().map(Json::Text),
            _ => self.word(),
        }
    }

    fn object(&mut self, depth: usize) -> Option<Json<'a>> {
        let mut fields = Vec::new();
        self.consume(b'{')?;
        if self.consume(b'}').is_some() {
            return Some(Json::Object(fields));
        }
        loop {
            self.peek()?;
            let name = self.string()?;
            self.consume(b':')?;
            self.peek()?;
            let start = self.at;
            let value = self.value(depth + 1)?;
            fields.push(Field { name, value, raw: self.text.get(start..self.at)? });
            if self.consume(b',').is_none() {
                self.consume(b'}')?;
                return Some(Json::Object(fields));
            }
        }
    }

    fn list(&mut self, depth: usize) -> Option<Json<'a>> {
        let mut items = Vec::new();
        self.consume(b'[')?;
        if self.consume(b']').is_some() {
            return Some(Json::List(items));
        }
        loop {
            items.push(self.value(depth + 1)?);
            if self.consume(b',').is_none() {
                self.consume(b']')?;
                return Some(Json::List(items));
            }
        }
    }

    fn string(&mut self) -> Option<Cow<'a, str>> {
        let bytes = self.text.as_bytes();
        if bytes.get(self.at) != Some(&b'"') {
            return None;
        }
        let (mut start, mut read) = (self.at + 1, String::new());
        loop {
            let end = self.find_from(start, |byte| byte == b'"' || byte == b'\\');
            let plain = self.text.get(start..end)?;
            if *bytes.get(end)? == b'"' {
                self.at = end + 1;
                return Some(if read.is_empty() { Cow::Borrowed(plain) } else { Cow::Owned(read + plain) });
            }
            let mut rest = self.text.get(end + 1..)?.chars();
            read.push_str(plain);
            read.push(parse_escape(&mut rest)?);
            start = bytes.len() - rest.as_str().len();
        }
    }

    fn word(&mut self) -> Option<Json<'a>> {
        let start = self.at;
        let digits_end = self.find_from(start, |byte| !byte.is_ascii_digit());
        self.at = self.find_from(digits_end, |byte| {
            !byte.is_ascii_alphanumeric() && !matches!(byte, b'-' | b'+' | b'.')
        });
        match self.text.get(start..self.at)? {
            word if digits_end == self.at && !word.is_empty() => Some(Json::Number(word)),
            "null" => Some(Json::Null),
            "true" => Some(Json::Bool(true)),
            "false" => Some(Json::Bool(false)),
            word => word.parse::<f64>().is_ok().then_some(Json::Number(word)),
        }
    }
}

/// Parses the escape sequence after a backslash. A pair of UTF-16 surrogates becomes one character, an
/// unpaired surrogate becomes U+FFFD, and an unknown escape yields the character itself.
fn parse_escape(chars: &mut std::str::Chars<'_>) -> Option<char> {
    Some(match chars.next()? {
        'n' => '\n',
        't' => '\t',
        'r' => '\r',
        'b' => '\u{8}',
        'f' => '\u{c}',
        'u' => {
            let first = parse_code_unit(chars)?;
            let mut after_second = chars.as_str().strip_prefix("\\u").unwrap_or_default().chars();
            let units = iter::once(first).chain(parse_code_unit(&mut after_second));
            let character = char::decode_utf16(units).next()?.unwrap_or(char::REPLACEMENT_CHARACTER);
            if character.len_utf16() == 2 {
                *chars = after_second;
            }
            character
        }
        plain => plain,
    })
}

/// Parses four hexadecimal digits.
fn parse_code_unit(chars: &mut std::str::Chars<'_>) -> Option<u16> {
    (0..4).try_fold(0, |unit, _| Some(unit * 16 + chars.next()?.to_digit(16)? as u16))
}

/// Parses a JSON array into its items, each with its raw text.
pub(crate) fn items(raw: &str) -> Vec<(Json<'_>, &str)> {
    let mut items = Vec::new();
    let mut rest = raw.trim_start().strip_prefix('[');
    while let Some((value, length)) = rest.and_then(Json::read) {
        let (raw, after) = rest.unwrap_or_default().split_at(length);
        items.push((value, raw.trim()));
        rest = after.trim_start().strip_prefix(',');
    }
    items
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_digits_and_stops_after_value() {
        let text = "{\"a\": [9223372036854775807, -1, null], \"b\":\"x\\n\\u00e9\\\"\" , \"c\":{}} and more";
        let (value, length) = Json::read(text).unwrap();
        assert_eq!(&text[length..], " and more");
        assert_eq!(value.get("a").unwrap().items()[0], Json::Number("9223372036854775807"));
        assert_eq!(value.get("a").unwrap().items()[1].as_i64(), Some(-1));
        assert_eq!(value.get("b").unwrap().as_str(), Some("x\né\""));
    }

    #[test]
    fn objects_may_be_spread_over_lines() {
        let text = b"[\n{\n\"a\": \"{\\\"\",\n\"b\": {}\n},\n{}\n]";
        assert_eq!(join_multiline_objects(text).unwrap(), b"[\n{\"a\": \"{\\\"\",\"b\": {}},\n\n\n\n{}\n]");
        assert_eq!(join_multiline_objects(b"{\"a\":1}\n{}\n"), None);
    }

    #[test]
    fn accepts_hand_written_json() {
        for (text, read) in
            [("\"a\tb\"", "a\tb"), (r#""it\'s""#, "it's"), (r#""\x1b""#, "x1b"), (r#""\ud800""#, "\u{fffd}")]
        {
            assert_eq!(Json::read(text).unwrap().0.as_str(), Some(read), "{text}");
        }
        assert_eq!(Json::read("[NaN, 01]").unwrap().0.items()[1].as_i64(), Some(1));
    }

    #[test]
    fn joins_surrogate_pairs() {
        for (text, read) in [
            (r#""\ud83d\ude00""#, "😀"),
            (r#""a\uD83D\uDE00\udbff\udfffb""#, "a😀\u{10ffff}b"),
            (r#""\u00e9\u4e2d""#, "é中"),
            (r#""\ud83d\u0041""#, "\u{fffd}A"),
            (r#""\ud83d\n""#, "\u{fffd}\n"),
            (r#""\ude00\ud83d""#, "\u{fffd}\u{fffd}"),
            (r#""\ud83d\ud83d\ude00""#, "\u{fffd}😀"),
        ] {
            assert_eq!(Json::read(text).unwrap().0.as_str(), Some(read), "{text}");
        }
        assert_eq!(Json::read(r#""\ud83d\ude0""#), None);
    }

    #[test]
    fn rejects_truncated_or_too_deep_input() {
        for text in ["", "{", "{\"a\":1", "[1,", "\"a", "{\"a\" 1}", "nul", &"[".repeat(100_000)] {
            assert_eq!(Json::read(text), None, "{text:.20}");
        }
    }
}
