//! Decodes a file that the user opens as the program.

use super::MAX_PROGRAM_BYTES;

/// The reason why a file cannot be the program.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FileError {
    /// The file or its text is larger than [`MAX_PROGRAM_BYTES`].
    TooLarge,
    /// The file is binary, or in an encoding other than UTF-8 and UTF-16 with a byte order mark.
    NotText,
    /// The file has only white space.
    Empty,
}

/// Returns a file's text without a byte order mark, and with `\n` at the end of its lines.
///
/// # Errors
/// Returns a [`FileError`] if the file cannot be a program.
pub fn decode_file(bytes: &[u8]) -> Result<String, FileError> {
    // `decode` tolerates undecodable comments, but saving the program would lose their text.
    let is_intact = match bytes {
        [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => bytes.len().is_multiple_of(2),
        _ => str::from_utf8(bytes).is_ok() && !bytes.contains(&0),
    };
    let text = raftglass_input::decode(bytes).ok().filter(|_| is_intact).ok_or(FileError::NotText)?;
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    if bytes.len().max(text.len()) > MAX_PROGRAM_BYTES {
        Err(FileError::TooLarge)
    } else if text.trim().is_empty() {
        Err(FileError::Empty)
    } else {
        Ok(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decodes_the_encodings_and_line_ends_of_common_editors() {
        let text = "\u{feff}a\r\n选\r😀\n";
        let utf16 = |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
        for bytes in [text.into(), text[3..].into(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
            assert_eq!(decode_file(&bytes).as_deref(), Ok("a\n选\n😀\n"));
        }
    }

    #[test]
    fn rejects_files_that_cannot_be_programs() {
        for bytes in [&b"\x89PNG"[..], b"a\0b\0", b"caf\xe9", b"\xff\xfea", b"\xff\xfe\x00\xd8"] {
            assert_eq!(decode_file(bytes), Err(FileError::NotText), "{bytes:?}");
        }
        assert_eq!(decode_file(b"\xef\xbb\xbf \r\n"), Err(FileError::Empty));
        assert_eq!(decode_file(&vec![b'a'; MAX_PROGRAM_BYTES + 1]), Err(FileError::TooLarge));
    }
}
