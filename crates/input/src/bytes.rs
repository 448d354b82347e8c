//! Bytes as text, in whatever encoding editors save it.

use super::ends::plain_ends;
use std::borrow::Cow;

/// Why bytes are not read as text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NotText {
    /// They are something else: a picture, a program, a word processor's file.
    Binary,
    /// They are in an encoding from before Unicode, which a file does not name. Only letters in comments may be: nobody
    /// needs to know them.
    Legacy {
        /// The first line, from 1 on, that could say one thing or another.
        line: usize,
    },
}

/// What `//` begins says nothing to a program.
const COMMENT: &[u8] = b"//";

/// The text that a file holds: in UTF-8 or UTF-16, with a byte-order mark or without, or in the one byte a letter of older
/// Western editors.
///
/// # Errors
/// [`NotText`].
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, NotText> {
    let text = match bytes {
        [0xff, 0xfe, ..] => utf_16(bytes, u16::from_le_bytes).map(Cow::Owned),
        [0xfe, 0xff, ..] => utf_16(bytes, u16::from_be_bytes).map(Cow::Owned),
        // Latin letters in UTF-16 have a zero each.
        [_, 0, _, 0, ..] => utf_16(bytes, u16::from_le_bytes).map(Cow::Owned),
        [0, _, 0, _, ..] => utf_16(bytes, u16::from_be_bytes).map(Cow::Owned),
        _ => match std::str::from_utf8(bytes) {
            Ok(text) => Some(Cow::Borrowed(text)),
            Err(_) => Some(Cow::Owned(legacy(bytes)?)),
        },
    };
    let text = match text {
        Some(text) if text.contains('\0') => misread(&text).map(Cow::Owned),
        text => text,
    };
    let text = text.ok_or(NotText::Binary)?;
    Ok(match text {
        Cow::Borrowed(text) => Cow::Borrowed(text.trim_start_matches('\u{feff}')),
        Cow::Owned(text) => Cow::Owned(text.trim_start_matches('\u{feff}').to_owned()),
    })
}

fn utf_16(bytes: &[u8], order: fn([u8; 2]) -> u16) -> Option<String> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    // Programs that know nothing of UTF-16 end a file with a single byte.
    if !matches!(rest, [] | [b'\n']) {
        return None;
    }
    char::decode_utf16(pairs.iter().copied().map(order)).collect::<Result<_, _>>().ok()
}

/// What a program has that took UTF-16 for UTF-8: plain letters have a zero behind them, and others are lost. That matters
/// nowhere but in comments.
fn misread(text: &str) -> Option<String> {
    let mut read = String::new();
    for line in text.trim_start_matches('\u{fffd}').split_inclusive("\n\0") {
        if line.starts_with("/\0/\0") {
            read.extend(line.chars().filter(|letter| *letter != '\0'));
            continue;
        }
        let mut letters = line.chars();
        while let Some(letter) = letters.next() {
            // The last line may have an end of one byte.
            let is_plain = letter.is_ascii() && letter != '\0' && matches!(letters.next(), Some('\0') | None);
            read.push(Some(letter).filter(|_| is_plain)?);
        }
    }
    Some(read)
}

/// A text with letters of which each code page has others.
fn legacy(bytes: &[u8]) -> Result<String, NotText> {
    let is_control = |byte: &u8| matches!(byte, 0..=8 | 14..=26 | 28..=31 | 127);
    if bytes.iter().any(is_control) {
        return Err(NotText::Binary);
    }
    // Some of it is UTF-8, so the rest is damaged, or a second file.
    let is_mixed = bytes.utf8_chunks().any(|chunk| !chunk.valid().is_ascii());
    let lines = bytes.split(|byte| matches!(byte, b'\n' | b'\r')).enumerate();
    let unclear = |line: &[u8]| {
        !line.trim_ascii_start().starts_with(COMMENT) && !line.is_ascii() && (is_mixed || !is_western(line))
    };
    match lines.into_iter().find(|(_, line)| unclear(line)) {
        Some((before, _)) => {
            let text = String::from_utf8_lossy(&bytes[..start_of(bytes, before)]);
            Err(NotText::Legacy { line: plain_ends(&text).lines().count() + 1 })
        }
        None if is_mixed => Ok(String::from_utf8_lossy(bytes).into_owned()),
        None => Ok(bytes.iter().copied().map(western).collect()),
    }
}

/// Where the line begins before which there are so many ends.
fn start_of(bytes: &[u8], ends: usize) -> usize {
    let mut found = bytes.iter().enumerate().filter(|(_, byte)| matches!(byte, b'\n' | b'\r'));
    ends.checked_sub(1).and_then(|last| found.nth(last)).map_or(0, |(at, _)| at + 1)
}

/// Whether letters with accents stand where Western languages have them: one, or two small ones, among plain letters.
/// Cyrillic, Greek, Chinese, Japanese and Korean have several in a row.
fn is_western(line: &[u8]) -> bool {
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

/// The signs of Windows-1252 from 128 to 159; elsewhere it is as Unicode.
const SIGNS: [char; 32] = [
    '€', '\u{fffd}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{fffd}', 'Ž', '\u{fffd}',
    '\u{fffd}', '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{fffd}', 'ž', 'Ÿ',
];

fn western(byte: u8) -> char {
    let sign = byte.checked_sub(128).and_then(|place| SIGNS.get(usize::from(place)));
    sign.copied().unwrap_or(char::from(byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "// Führer, 领导者\nelect S1\n";

    fn pairs(text: &str, order: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(order).collect()
    }

    #[test]
    fn unicode_is_read_in_each_of_its_encodings() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in [
            TEXT.as_bytes().to_vec(),
            marked.as_bytes().to_vec(),
            pairs(&marked, u16::to_le_bytes),
            pairs(&marked, u16::to_be_bytes),
            pairs(TEXT, u16::to_le_bytes),
            pairs(TEXT, u16::to_be_bytes),
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT));
        }
        let ended = [pairs(&marked, u16::to_le_bytes), b"\n".to_vec()].concat();
        assert_eq!(decode(&ended).as_deref(), Ok(TEXT));
    }

    #[test]
    fn what_was_read_in_the_wrong_encoding_is_mended_where_nothing_is_lost() {
        let misread = |text: &str| {
            String::from_utf8_lossy(&pairs(&format!("\u{feff}{text}"), u16::to_le_bytes)).into_owned()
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
    fn western_letters_are_read_in_one_byte_each() {
        assert_eq!(
            decode(b"> Gr\xfc\xdfe, \x93\xe9t\xe9\x94 \x96 \xab\xa0ici\xa0\xbb").as_deref(),
            Ok("> Grüße, “été” – «\u{a0}ici\u{a0}»")
        );
    }

    #[test]
    fn other_code_pages_are_named_where_they_matter() {
        // 领导 in GBK, вода in Windows-1251, リード in Shift JIS, and a byte of Windows-1252 in UTF-8.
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
    fn what_is_no_text_is_none() {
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
