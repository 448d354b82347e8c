//! Detects the encoding of a text file and decodes it.

use super::line_endings::normalize_line_endings;
use std::borrow::Cow;

/// An error returned by [`decode`] when bytes cannot be decoded as text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NotText {
    /// The bytes are binary data, such as an image, a program or a word processor document.
    Binary,
    /// The bytes are in an unidentified pre-Unicode encoding, or only partly in UTF-8. Such bytes are
    /// tolerated only in `//` comment lines, whose content does not matter.
    Legacy {
        /// Number of the first line that cannot be decoded unambiguously, starting at 1.
        line: usize,
    },
}

/// Prefix of comment lines, in which undecodable characters are tolerated.
const COMMENT_PREFIX: &[u8] = b"//";

/// Decodes the contents of a text file and strips any byte-order mark.
///
/// Accepts UTF-8 and UTF-16, with or without a byte-order mark, and Windows-1252.
///
/// # Errors
/// Returns [`NotText`] if the bytes are binary data or their encoding is ambiguous.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, NotText> {
    let text = match bytes {
        [0xff, 0xfe, ..] => decode_utf_16(bytes, u16::from_le_bytes).map(Cow::Owned),
        [0xfe, 0xff, ..] => decode_utf_16(bytes, u16::from_be_bytes).map(Cow::Owned),
        // In UTF-16, one of the two bytes of an ASCII character is zero.
        [_, 0, _, 0, ..] => decode_utf_16(bytes, u16::from_le_bytes).map(Cow::Owned),
        [0, _, 0, _, ..] => decode_utf_16(bytes, u16::from_be_bytes).map(Cow::Owned),
        _ => match std::str::from_utf8(bytes) {
            Ok(text) => Some(Cow::Borrowed(text)),
            Err(_) => Some(Cow::Owned(decode_legacy(bytes)?)),
        },
    };
    let text = match text {
        Some(text) if text.contains('\0') => repair_misread_utf_16(&text).map(Cow::Owned),
        text => text,
    };
    let text = text.ok_or(NotText::Binary)?;
    Ok(match text {
        Cow::Borrowed(text) => Cow::Borrowed(text.trim_start_matches('\u{feff}')),
        Cow::Owned(text) => Cow::Owned(text.trim_start_matches('\u{feff}').to_owned()),
    })
}

fn decode_utf_16(bytes: &[u8], order: fn([u8; 2]) -> u16) -> Option<String> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    // Programs without UTF-16 support may append a single-byte newline.
    if !matches!(rest, [] | [b'\n']) {
        return None;
    }
    char::decode_utf16(pairs.iter().copied().map(order)).collect::<Result<_, _>>().ok()
}

/// Recovers UTF-16LE text that was wrongly decoded as UTF-8, which leaves a NUL after each ASCII character
/// and loses most other characters. Returns `None` unless all lines except `//` comments are ASCII.
fn repair_misread_utf_16(text: &str) -> Option<String> {
    let mut repaired = String::new();
    for line in text.trim_start_matches('\u{fffd}').split_inclusive("\n\0") {
        if line.starts_with("/\0/\0") {
            repaired.extend(line.chars().filter(|ch| *ch != '\0'));
            continue;
        }
        let mut chars = line.chars();
        while let Some(ch) = chars.next() {
            // The last line may end with a single-byte newline.
            let is_ascii = ch.is_ascii() && ch != '\0' && matches!(chars.next(), Some('\0') | None);
            repaired.push(Some(ch).filter(|_| is_ascii)?);
        }
    }
    Some(repaired)
}

/// Decodes bytes that are not valid UTF-8 as Windows-1252, or lossily as UTF-8 if parts of them are. Fails
/// with `NotText::Binary` if they contain control bytes that text does not use, and with `NotText::Legacy` if
/// the encoding of a line other than a `//` comment is ambiguous.
fn decode_legacy(bytes: &[u8]) -> Result<String, NotText> {
    let is_control = |byte: &u8| matches!(byte, 0..=8 | 14..=26 | 28..=31 | 127);
    if bytes.iter().any(is_control) {
        return Err(NotText::Binary);
    }
    // If part of the text is UTF-8, the rest is corrupt or was appended from another file.
    let is_mixed = bytes.utf8_chunks().any(|chunk| !chunk.valid().is_ascii());
    let lines = bytes.split(|byte| matches!(byte, b'\n' | b'\r')).enumerate();
    let is_ambiguous = |line: &[u8]| {
        !line.trim_ascii_start().starts_with(COMMENT_PREFIX)
            && !line.is_ascii()
            && (is_mixed || !looks_like_windows_1252(line))
    };
    match lines.into_iter().find(|(_, line)| is_ambiguous(line)) {
        Some((before, _)) => {
            let text = String::from_utf8_lossy(&bytes[..line_start(bytes, before)]);
            Err(NotText::Legacy { line: normalize_line_endings(&text).lines().count() + 1 })
        }
        None if is_mixed => Ok(String::from_utf8_lossy(bytes).into_owned()),
        None => Ok(bytes.iter().copied().map(decode_windows_1252).collect()),
    }
}

/// Returns the byte offset after the first `line_breaks` line-break bytes. CR and LF each count as one.
fn line_start(bytes: &[u8], line_breaks: usize) -> usize {
    let mut found = bytes.iter().enumerate().filter(|(_, byte)| matches!(byte, b'\n' | b'\r'));
    line_breaks.checked_sub(1).and_then(|last| found.nth(last)).map_or(0, |(at, _)| at + 1)
}

/// Returns whether a line looks like Windows-1252 text: its non-ASCII bytes are common punctuation, or
/// accented letters that occur singly or in pairs. Cyrillic, Greek, Chinese, Japanese and Korean text has
/// longer runs of high bytes.
fn looks_like_windows_1252(line: &[u8]) -> bool {
    let is_letter = |byte: &u8| *byte >= 0xc0;
    let known = |byte: &u8| {
        byte.is_ascii()
            || is_letter(byte)
            || matches!(byte, 0x80 | 0x85 | 0x91..=0x97 | 0xa0 | 0xa7 | 0xab | 0xb0 | 0xb4 | 0xbb)
    };
    line.iter().all(known)
        && line.split(|byte| !is_letter(byte)).all(|letters| match letters {
            [] | [_] => true,
            [first, _] => *first >= 0xd8,
            _ => false,
        })
}

/// Characters for the Windows-1252 bytes 128 to 159. All other bytes equal their Unicode code points.
const WINDOWS_1252_CHARS: [char; 32] = [
    '€', '\u{fffd}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{fffd}', 'Ž', '\u{fffd}',
    '\u{fffd}', '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{fffd}', 'ž', 'Ÿ',
];

fn decode_windows_1252(byte: u8) -> char {
    let mapped = byte.checked_sub(128).and_then(|index| WINDOWS_1252_CHARS.get(usize::from(index)));
    mapped.copied().unwrap_or(char::from(byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "// Führer, 领导者\nelect S1\n";

    fn encode_utf_16(text: &str, order: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(order).collect()
    }

    #[test]
    fn decodes_utf_8_and_utf_16() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in [
            TEXT.as_bytes().to_vec(),
            marked.as_bytes().to_vec(),
            encode_utf_16(&marked, u16::to_le_bytes),
            encode_utf_16(&marked, u16::to_be_bytes),
            encode_utf_16(TEXT, u16::to_le_bytes),
            encode_utf_16(TEXT, u16::to_be_bytes),
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT));
        }
        let ended = [encode_utf_16(&marked, u16::to_le_bytes), b"\n".to_vec()].concat();
        assert_eq!(decode(&ended).as_deref(), Ok(TEXT));
    }

    #[test]
    fn repairs_utf_16_misread_as_utf_8_unless_content_is_lost() {
        let misread = |text: &str| {
            String::from_utf8_lossy(&encode_utf_16(&format!("\u{feff}{text}"), u16::to_le_bytes)).into_owned()
        };
        let plain = "elect S1\r\ncrash S1\r\n";
        assert_eq!(decode(misread(plain).as_bytes()).as_deref(), Ok(plain));
        let commented =
            decode(misread(&format!("// §5.4 — 领导者, ü\r\n{plain}")).as_bytes()).unwrap().into_owned();
        let (comment, rest) = commented.split_once('\n').unwrap();
        assert!(comment.starts_with("// ") && rest == plain, "{commented}");
        assert_eq!(decode(misread("> Führer\r\n").as_bytes()), Err(NotText::Binary));
    }

    #[test]
    fn decodes_windows_1252() {
        assert_eq!(
            decode(b"> Gr\xfc\xdfe, \x93\xe9t\xe9\x94 \x96 \xab\xa0ici\xa0\xbb").as_deref(),
            Ok("> Grüße, “été” – «\u{a0}ici\u{a0}»")
        );
    }

    #[test]
    fn rejects_other_code_pages_outside_comments() {
        // "领导" in GBK, "вода" in Windows-1251, "リード" in Shift JIS, and a Windows-1252 byte in UTF-8 text.
        for letters in
            [&b"\xc1\xec\xb5\xbc"[..], b"\xe2\xee\xe4\xe0", b"\x83\x8a\x81[\x83h", b"\xc3\xa9 \xe9 "]
        {
            let comment = [b"elect S1\r\n// ", letters, b"\r\ncrash S1"].concat();
            let read = decode(&comment).unwrap();
            assert!(read.starts_with("elect S1\r\n// ") && read.ends_with("\r\ncrash S1"), "{read}");
            let note = [b"elect S1\r\n\r\n> ", letters].concat();
            assert_eq!(decode(&note), Err(NotText::Legacy { line: 3 }));
        }
    }

    #[test]
    fn rejects_binary_data() {
        for bytes in [
            &b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"[..],
            b"PK\x03\x04\x14\0",
            b"\0asm\x01\0\0\0",
            b"\xff\xfe\x07",
            b"\xff\x07",
            b"ab\0",
        ] {
            assert_eq!(decode(bytes), Err(NotText::Binary), "{bytes:?}");
        }
        assert_eq!(decode(b"").as_deref(), Ok(""));
    }
}
