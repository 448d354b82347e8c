//! Escapes an entry's payload as one line of readable text.
//!
//! Ordinary text is unchanged, and a backslash becomes `\\`. Control characters, invalid UTF-8, and invisible
//! or bidirectional formatting characters become `\xHH`, one escape per byte.

use raftglass_raft::Payload;
use std::fmt::Write as _;

/// The text for a leader's no-op (§8). A command with exactly these bytes is written with its first byte
/// escaped.
const NO_OP: &str = "no-op";

/// Appends the escaped payload to `text`.
pub(super) fn write_payload(payload: &Payload, text: &mut String) {
    match payload {
        Payload::Noop => text.push_str(NO_OP),
        Payload::Command(bytes) if **bytes == *NO_OP.as_bytes() => {
            escape_bytes(&bytes[..1], text);
            text.push_str(&NO_OP[1..]);
        }
        Payload::Command(bytes) => {
            for chunk in bytes.utf8_chunks() {
                chunk.valid().chars().for_each(|c| escape_char(c, text));
                escape_bytes(chunk.invalid(), text);
            }
        }
    }
}

/// Parses an escaped payload. Returns `None` unless `text` is exactly what [`write_payload`] produces.
pub(super) fn parse_payload(text: &str) -> Option<Payload> {
    if text == NO_OP {
        return Some(Payload::Noop);
    }
    let payload = Payload::Command(unescape(text)?.into());
    let mut canonical = String::with_capacity(text.len());
    write_payload(&payload, &mut canonical);
    (canonical == text).then_some(payload)
}

fn escape_char(c: char, text: &mut String) {
    match c {
        '\\' => text.push_str("\\\\"),
        c if is_invisible(c) => escape_bytes(c.encode_utf8(&mut [0; 4]).as_bytes(), text),
        c => text.push(c),
    }
}

/// Returns whether `c` is invisible or affects how other characters are displayed. The list is fixed, because
/// the format must not depend on the compiler's Unicode version.
fn is_invisible(c: char) -> bool {
    matches!(c,
        '\0'..='\x1f' | '\x7f'..='\u{9f}' | '\u{ad}' | '\u{61c}' | '\u{200b}'..='\u{200f}'
        | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}')
}

fn escape_bytes(bytes: &[u8], text: &mut String) {
    for byte in bytes {
        // Writing to a string does not fail.
        let _ = write!(text, "\\x{byte:02x}");
    }
}

fn unescape(text: &str) -> Option<Vec<u8>> {
    let mut bytes = Vec::with_capacity(text.len());
    let mut parts = text.split('\\');
    bytes.extend_from_slice(parts.next()?.as_bytes());
    while let Some(part) = parts.next() {
        if part.is_empty() {
            bytes.push(b'\\');
            bytes.extend_from_slice(parts.next()?.as_bytes());
        } else {
            let digits = part.strip_prefix('x')?;
            bytes.push(u8::from_str_radix(digits.get(..2)?, 16).ok()?);
            bytes.extend_from_slice(digits.get(2..)?.as_bytes());
        }
    }
    Some(bytes)
}
