//! Request tags: the client ID and serial number by which a service detects duplicate commands (§8).

use std::fmt;
use std::str::FromStr;

/// The size of the longest tag, with the space after it.
const MAX_TAG_BYTES: usize = 43;

/// A client's ID, written as `c1`. It must be unique among the clients of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ClientId(pub u64);

/// The client ID and serial number that prefix a command, written as `c1#3` for command 3 of client 1. A
/// retry uses the same tag (§8: "unique serial numbers to every command").
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RequestTag {
    /// The client that sent the command.
    pub client: ClientId,
    /// The command's serial number, greater than that of all earlier commands of the client.
    pub serial: u64,
}

/// An error from parsing a [`RequestTag`] or a [`ClientId`].
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct BadTag {
    /// Column of the error, in characters from 1.
    pub column: usize,
    /// The text from that column to the end of the word. Empty if the word ended too early.
    pub found: String,
    /// The part of the tag that was expected.
    pub expected: TagPart,
}

/// A syntactic part of a request tag such as `c1#3`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TagPart {
    /// The leading letter `c`.
    Letter,
    /// An unsigned 64-bit decimal number.
    Number,
    /// The `#` between the client ID and the serial number.
    Mark,
}

impl RequestTag {
    /// Returns `command` prefixed with this tag, ready to propose: `c1#3 add one`.
    #[must_use]
    pub fn tag(self, command: &[u8]) -> Vec<u8> {
        let mut bytes = Vec::with_capacity(MAX_TAG_BYTES + command.len());
        self.tag_into(command, &mut bytes);
        bytes
    }

    /// Like [`tag`](RequestTag::tag), but replaces the contents of `bytes`.
    pub(crate) fn tag_into(self, command: &[u8], bytes: &mut Vec<u8>) {
        bytes.clear();
        bytes.push(b'c');
        push_number(self.client.0, bytes);
        bytes.push(b'#');
        push_number(self.serial, bytes);
        bytes.push(b' ');
        bytes.extend_from_slice(command);
    }

    /// Splits bytes built by [`tag`](RequestTag::tag) into the tag and the command. Returns `None` if they do
    /// not start with a valid tag.
    #[must_use]
    pub fn split(command: &[u8]) -> Option<(RequestTag, &[u8])> {
        let (client, rest) = split_number(command.strip_prefix(b"c")?)?;
        let (serial, rest) = split_number(rest.strip_prefix(b"#")?)?;
        Some((RequestTag { client: ClientId(client), serial }, rest.strip_prefix(b" ")?))
    }
}

/// Appends a decimal number. This is several times faster than `write!`, and runs for every command.
fn push_number(mut number: u64, bytes: &mut Vec<u8>) {
    let start = bytes.len();
    loop {
        bytes.push(b'0' + (number % 10) as u8);
        number /= 10;
        if number == 0 {
            return bytes[start..].reverse();
        }
    }
}

/// Splits `bytes` into the decimal number at their start and the rest. Signs and leading zeros are rejected, so that
/// each tag has exactly one spelling.
fn split_number(bytes: &[u8]) -> Option<(u64, &[u8])> {
    let length = bytes.iter().take_while(|byte| byte.is_ascii_digit()).count();
    let (digits, rest) = bytes.split_at(length);
    if matches!(digits, [] | [b'0', _, ..]) {
        return None;
    }
    let mut number: u64 = 0;
    for digit in digits {
        number = number.checked_mul(10)?.checked_add(u64::from(digit - b'0'))?;
    }
    Some((number, rest))
}

impl FromStr for ClientId {
    type Err = BadTag;

    fn from_str(text: &str) -> Result<ClientId, BadTag> {
        TagParser { text, offset: 0 }.client(None)
    }
}

impl FromStr for RequestTag {
    type Err = BadTag;

    fn from_str(text: &str) -> Result<RequestTag, BadTag> {
        let mut parser = TagParser { text, offset: 0 };
        let client = parser.client(Some('#'))?;
        parser.expect('#', TagPart::Mark)?;
        Ok(RequestTag { client, serial: parser.number(None)? })
    }
}

/// A parser for request tags.
struct TagParser<'a> {
    text: &'a str,
    /// Byte offset of the unparsed rest.
    offset: usize,
}

impl<'a> TagParser<'a> {
    fn rest(&self) -> &'a str {
        self.text.get(self.offset..).unwrap_or_default()
    }

    fn error(&self, expected: TagPart) -> BadTag {
        let before = self.text.get(..self.offset).unwrap_or_default();
        BadTag { column: before.chars().count() + 1, found: self.rest().into(), expected }
    }

    fn expect(&mut self, letter: char, part: TagPart) -> Result<(), BadTag> {
        if !self.rest().starts_with(letter) {
            return Err(self.error(part));
        }
        self.offset += letter.len_utf8();
        Ok(())
    }

    fn client(&mut self, terminator: Option<char>) -> Result<ClientId, BadTag> {
        self.expect('c', TagPart::Letter)?;
        self.number(terminator).map(ClientId)
    }

    /// Parses a number up to `terminator` or the end of the text.
    fn number(&mut self, terminator: Option<char>) -> Result<u64, BadTag> {
        let rest = self.rest();
        let digits = terminator.and_then(|mark| rest.split(mark).next()).unwrap_or(rest);
        let Some((number, [])) = split_number(digits.as_bytes()) else {
            return Err(self.error(TagPart::Number));
        };
        self.offset += digits.len();
        Ok(number)
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}", self.0)
    }
}

impl fmt::Display for RequestTag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}#{}", self.client, self.serial)
    }
}

impl fmt::Display for BadTag {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let BadTag { column, found, expected } = self;
        let expected = match expected {
            TagPart::Letter => "c",
            TagPart::Number => "a number",
            TagPart::Mark => "#",
        };
        match found.as_str() {
            "" => write!(f, "column {column}: found the end of the word, expected {expected} as in `c1#3`"),
            found => write!(f, "column {column}: found `{found}`, expected {expected} as in `c1#3`"),
        }
    }
}

impl std::error::Error for BadTag {}
