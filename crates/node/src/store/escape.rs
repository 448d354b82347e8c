//! Escapes an entry's payload as one line of readable text.
//!
//! Ordinary text is unchanged, and a backslash becomes `\\`. Control characters, invalid UTF-8, and invisible
//! or bidirectional formatting characters become `\xHH`, one escape per byte.
//!
//! In binary data, a processor cannot predict which bytes are escaped. So the loops select values instead of
//! branching, which is about twice as fast.

use raftglass_raft::Payload;
use std::hint::select_unpredictable;

/// The text for a leader's no-op (§8).
const NO_OP: &str = "no-op";

/// The text for a command whose bytes are those of [`NO_OP`].
const ESCAPED_NO_OP: &str = r"\x6eo-op";

/// Length of `\xHH`, the longest text for one byte.
const ESCAPE_BYTES: usize = 4;

pub(super) const HEX_DIGITS: &[u8; 16] = b"0123456789abcdef";

/// Appends the escaped payload, which is valid UTF-8, to `text`.
pub(super) fn write_payload(payload: &Payload, text: &mut Vec<u8>) {
    match payload {
        Payload::Noop => text.extend_from_slice(NO_OP.as_bytes()),
        Payload::Command(command) => escape(command, text),
    }
}

/// Parses an escaped payload. Returns `None` unless `text` is exactly what [`write_payload`] produces.
pub(super) fn parse_payload(text: &str) -> Option<Payload> {
    if text == NO_OP {
        return Some(Payload::Noop);
    }
    let command = unescape(text);
    let mut escaped = Vec::new();
    escape(&command, &mut escaped);
    (escaped == text.as_bytes()).then(|| Payload::Command(command.into()))
}

fn escape(command: &[u8], buffer: &mut Vec<u8>) {
    if command == NO_OP.as_bytes() {
        return buffer.extend_from_slice(ESCAPED_NO_OP.as_bytes());
    }
    let start = buffer.len();
    buffer.resize(start + command.len() * ESCAPE_BYTES, 0);
    let text = &mut buffer[start..];
    let (mut read, mut written) = (0, 0);
    while let Some(&byte) = command.get(read) {
        if let Some(length) = visible_multibyte_length(&command[read..]) {
            text[written..written + length].copy_from_slice(&command[read..read + length]);
            read += length;
            written += length;
        } else {
            let (escaped, length) = escape_byte(byte);
            text[written..written + ESCAPE_BYTES].copy_from_slice(&escaped);
            read += 1;
            written += length;
        }
    }
    buffer.truncate(start + written);
}

/// Returns the text for a byte that is not part of a visible multibyte character: a buffer, and the length used.
fn escape_byte(byte: u8) -> ([u8; ESCAPE_BYTES], usize) {
    if byte == b'\\' {
        return ([byte; ESCAPE_BYTES], 2);
    }
    let is_printable = (b' '..=b'~').contains(&byte);
    let first = select_unpredictable(is_printable, byte, b'\\');
    let escaped = [first, b'x', HEX_DIGITS[usize::from(byte >> 4)], HEX_DIGITS[usize::from(byte & 0xf)]];
    (escaped, select_unpredictable(is_printable, 1, ESCAPE_BYTES))
}

/// Returns the length of the character at the start of `bytes`, if it is valid, visible and not ASCII.
fn visible_multibyte_length(bytes: &[u8]) -> Option<usize> {
    // A leading byte and a continuation byte. This one test rules out most binary data.
    if u16::from_be_bytes(*bytes.first_chunk()?) & 0xc0c0 != 0xc080 {
        return None;
    }
    let length = bytes[0].leading_ones() as usize;
    let c = str::from_utf8(bytes.get(..length)?).ok()?.chars().next()?;
    (!is_invisible(c)).then_some(length)
}

/// Returns whether `c`, which is not ASCII, is invisible or affects how other characters are displayed. The list is
/// fixed, because the format must not depend on the compiler's Unicode version.
fn is_invisible(c: char) -> bool {
    matches!(c,
        '\u{80}'..='\u{9f}' | '\u{ad}' | '\u{61c}' | '\u{200b}'..='\u{200f}'
        | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}')
}

/// Reverses [`escape`]. For any other text, the result is arbitrary.
fn unescape(text: &str) -> Vec<u8> {
    // The text is decoded in place. With the padding, its last bytes can be read like all others.
    let mut command = [text.as_bytes(), &[0; ESCAPE_BYTES - 1]].concat();
    let first_escape = text.find('\\').unwrap_or(text.len());
    let (mut read, mut written) = (first_escape, first_escape);
    while let Some(&[first, second, high, low]) = command[read..].first_chunk() {
        if u16::from_be_bytes([first, second]) == u16::from_be_bytes([b'\\'; 2]) {
            command[written] = first;
            read += 2;
        } else {
            let is_escape = first == b'\\';
            command[written] = select_unpredictable(is_escape, hex_value(high) << 4 | hex_value(low), first);
            read += select_unpredictable(is_escape, ESCAPE_BYTES, 1);
        }
        written += 1;
    }
    command.truncate(written);
    command
}

/// Returns the value of one of the [`HEX_DIGITS`]. For any other byte, the result is arbitrary.
fn hex_value(digit: u8) -> u8 {
    digit.wrapping_sub(select_unpredictable(digit >= b'a', b'a' - 10, b'0'))
}
