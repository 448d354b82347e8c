//! JSON as a trace has it: numbers keep all their digits, and what follows a value is left to whoever reads on.
//!
//! Not serde_json's: many programs print their trace by hand, and it refuses the whole line for a tab in a command, for
//! `\x1b` as Go's `%q` writes it, or for `NaN`.

use std::borrow::Cow;
use std::fmt::Write as _;

/// A value.
#[derive(Clone, PartialEq, Debug)]
pub enum Json<'a> {
    Null,
    Bool(bool),
    /// Its digits, for commands have up to 63 bits.
    Number(&'a str),
    Text(Cow<'a, str>),
    List(Vec<Json<'a>>),
    /// In the order in which the fields stand.
    Object(Vec<Field<'a>>),
}

/// A field of an object.
#[derive(Clone, PartialEq, Debug)]
pub struct Field<'a> {
    pub name: Cow<'a, str>,
    pub value: Json<'a>,
    /// The value as it stands there: a command is compared, never looked into.
    pub raw: &'a str,
}

/// A text as JSON has it.
pub fn quoted(text: &str) -> String {
    let mut quoted = String::from('"');
    for letter in text.chars() {
        match letter {
            '"' | '\\' => quoted.extend(['\\', letter]),
            // Writing into a string cannot fail.
            _ if letter.is_control() => _ = write!(quoted, "\\u{:04x}", u32::from(letter)),
            _ => quoted.push(letter),
        }
    }
    quoted + "\""
}

/// The same text with each object on the line on which it begins, and as many lines; `None` if it is so already, or one has no end.
pub(super) fn on_lines_of_their_own(text: &[u8]) -> Option<Vec<u8>> {
    let (mut joined, mut left_out, mut depth) = (Vec::with_capacity(text.len()), 0, 0_usize);
    let (mut is_text, mut is_escaped, mut is_same) = (false, false, true);
    for byte in text {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' if is_text => is_escaped = true,
            b'"' => is_text = !is_text,
            b'{' if !is_text => depth += 1,
            b'}' if !is_text => depth = depth.saturating_sub(1),
            b'\n' if depth > 0 => {
                left_out += 1;
                is_same = false;
                continue;
            }
            _ => {}
        }
        joined.push(*byte);
        if *byte == b'\n' {
            joined.resize(joined.len() + std::mem::take(&mut left_out), b'\n');
        }
    }
    (!is_same && depth == 0).then_some(joined)
}

/// Values deeper than this are none: reading them would take a stack of any height.
const DEEPEST: usize = 64;

impl<'a> Json<'a> {
    /// The value with which a text begins, and how many bytes it takes.
    pub fn read(text: &'a str) -> Option<(Json<'a>, usize)> {
        let mut reader = Reader { text, at: 0 };
        let value = reader.value(0)?;
        Some((value, reader.at))
    }

    /// How many bytes of a text are read before what makes it no value.
    pub fn fault(text: &'a str) -> usize {
        let mut reader = Reader { text, at: 0 };
        reader.value(0);
        reader.at
    }

    /// A field of an object, by its exact name.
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

    /// A whole number. Some write them as text, for JavaScript has no long ones, or with a point.
    pub fn number(&self) -> Option<i64> {
        let digits = match self {
            Json::Number(digits) => digits,
            Json::Text(text) => text.as_ref(),
            _ => return None,
        };
        let rounded = || {
            let number = digits.parse::<f64>().ok().filter(|_| matches!(self, Json::Number(_)))?;
            // Whole numbers up to here are exact.
            (number.fract() == 0.0 && number.abs() < 9e15).then_some(number as i64)
        };
        digits.parse().ok().or_else(rounded)
    }

    /// Yes or no, which some write as 1 or 0, or as 1 or −1.
    pub fn yes(&self) -> Option<bool> {
        match self {
            Json::Bool(yes) => Some(*yes),
            Json::Null => Some(false),
            Json::Text(text) => text.parse().ok().or(match text.as_ref() {
                "1" => Some(true),
                "0" | "-1" => Some(false),
                _ => None,
            }),
            _ => self.number().filter(|number| (-1..=1).contains(number)).map(|number| number == 1),
        }
    }

    /// A number that cannot be negative, such as a time.
    pub fn count(&self) -> Option<u64> {
        self.number().and_then(|number| u64::try_from(number).ok())
    }

    pub fn text(&self) -> Option<&str> {
        if let Json::Text(text) = self { Some(text) } else { None }
    }
}

struct Reader<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> Reader<'a> {
    fn peek(&mut self) -> Option<u8> {
        let spaces =
            self.text.as_bytes().get(self.at..)?.iter().take_while(|byte| byte.is_ascii_whitespace());
        self.at += spaces.count();
        self.text.as_bytes().get(self.at).copied()
    }

    fn take(&mut self, sign: u8) -> Option<()> {
        (self.peek()? == sign).then(|| self.at += 1)
    }

    fn value(&mut self, depth: usize) -> Option<Json<'a>> {
        if depth > DEEPEST {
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
        self.take(b'{')?;
        if self.take(b'}').is_some() {
            return Some(Json::Object(fields));
        }
        loop {
            self.peek()?;
            let name = self.string()?;
            self.take(b':')?;
            self.peek()?;
            let start = self.at;
            let value = self.value(depth + 1)?;
            fields.push(Field { name, value, raw: self.text.get(start..self.at)? });
            if self.take(b',').is_none() {
                self.take(b'}')?;
                return Some(Json::Object(fields));
            }
        }
    }

    fn list(&mut self, depth: usize) -> Option<Json<'a>> {
        let mut items = Vec::new();
        self.take(b'[')?;
        if self.take(b']').is_some() {
            return Some(Json::List(items));
        }
        loop {
            items.push(self.value(depth + 1)?);
            if self.take(b',').is_none() {
                self.take(b']')?;
                return Some(Json::List(items));
            }
        }
    }

    fn string(&mut self) -> Option<Cow<'a, str>> {
        let inside = self.text.get(self.at..)?.strip_prefix('"')?;
        let end = inside.find(['"', '\\'])?;
        if inside.as_bytes().get(end) == Some(&b'"') {
            self.at += end + 2;
            return inside.get(..end).map(Cow::Borrowed);
        }
        let mut read = String::new();
        let mut letters = inside.char_indices();
        while let Some((at, letter)) = letters.next() {
            match letter {
                '"' => {
                    self.at += at + 2;
                    return Some(Cow::Owned(read));
                }
                '\\' => read.push(escaped(&mut letters)?),
                _ => read.push(letter),
            }
        }
        None
    }

    fn word(&mut self) -> Option<Json<'a>> {
        let rest = self.text.get(self.at..)?;
        let end = rest.find(|sign: char| !sign.is_ascii_alphanumeric() && !matches!(sign, '-' | '+' | '.'));
        let word = rest.get(..end.unwrap_or(rest.len()))?;
        self.at += word.len();
        match word {
            "null" => Some(Json::Null),
            "true" => Some(Json::Bool(true)),
            "false" => Some(Json::Bool(false)),
            _ => word.parse::<f64>().is_ok().then_some(Json::Number(word)),
        }
    }
}

/// The letter behind a backslash. Half of a pair of UTF-16 becomes the sign for what is lost.
fn escaped(letters: &mut std::str::CharIndices<'_>) -> Option<char> {
    Some(match letters.next()?.1 {
        'n' => '\n',
        't' => '\t',
        'r' => '\r',
        'b' => '\u{8}',
        'f' => '\u{c}',
        'u' => {
            let code = (0..4).try_fold(0, |code, _| Some(code * 16 + letters.next()?.1.to_digit(16)?))?;
            char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER)
        }
        plain => plain,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_keep_their_digits_and_the_rest_is_left() {
        let text = "{\"a\": [9223372036854775807, -1, null], \"b\":\"x\\n\\u00e9\\\"\" , \"c\":{}} and more";
        let (value, length) = Json::read(text).unwrap();
        assert_eq!(&text[length..], " and more");
        assert_eq!(value.get("a").unwrap().items()[0], Json::Number("9223372036854775807"));
        assert_eq!(value.get("a").unwrap().items()[1].number(), Some(-1));
        assert_eq!(value.get("b").unwrap().text(), Some("x\né\""));
    }

    #[test]
    fn objects_may_be_spread_over_lines() {
        let text = b"[\n{\n\"a\": \"{\\\"\",\n\"b\": {}\n},\n{}\n]";
        assert_eq!(on_lines_of_their_own(text).unwrap(), b"[\n{\"a\": \"{\\\"\",\"b\": {}},\n\n\n\n{}\n]");
        assert_eq!(on_lines_of_their_own(b"{\"a\":1}\n{}\n"), None);
    }

    #[test]
    fn what_programs_print_by_hand_is_read() {
        for (text, read) in
            [("\"a\tb\"", "a\tb"), (r#""it\'s""#, "it's"), (r#""\x1b""#, "x1b"), (r#""\ud800""#, "\u{fffd}")]
        {
            assert_eq!(Json::read(text).unwrap().0.text(), Some(read), "{text}");
        }
        assert_eq!(Json::read("[NaN, 01]").unwrap().0.items()[1].number(), Some(1));
    }

    #[test]
    fn what_is_torn_or_endless_is_no_value() {
        for text in ["", "{", "{\"a\":1", "[1,", "\"a", "{\"a\" 1}", "nul", &"[".repeat(100_000)] {
            assert_eq!(Json::read(text), None, "{text:.20}");
        }
    }
}
