//! Gzip, as `gzip`, `zcat`'s other half and build servers write it.

use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress, inflate_flags};

/// With what a gzip file begins.
const MAGIC: [u8; 3] = [0x1f, 0x8b, 8];
/// So many bytes are unpacked at once.
const PIECE: usize = 1 << 20;
/// Checksum and length, at the end of a part.
const TRAILER: usize = 8;

/// Whether these bytes are gzipped.
pub(super) fn is_gzip(bytes: &[u8]) -> bool {
    bytes.starts_with(&MAGIC)
}

/// What was packed, as far as it can be read: a file that was cut off, as by a full disk, still has its beginning. `None`
/// if there is more in it than `longest` bytes.
pub(super) async fn unzip(
    mut packed: &[u8],
    longest: usize,
    pause: &mut impl AsyncFnMut(),
) -> Option<Vec<u8>> {
    // The last four bytes say how long the last part is: most files have one. Nothing is packed tighter than 1 to 1,032.
    let length = packed.last_chunk().map_or(0, |length| u32::from_le_bytes(*length) as usize);
    let mut bytes = Vec::with_capacity(length.min(longest).min(packed.len().saturating_mul(1_032)));
    // Files that were put one behind the other are one.
    while let Some(deflated) = after_header(packed) {
        let read = inflate(deflated, &mut bytes, longest, pause).await?;
        packed = deflated.get(read.saturating_add(TRAILER)..).unwrap_or_default();
    }
    Some(bytes)
}

/// What follows the header, with the fields that its flags announce.
fn after_header(packed: &[u8]) -> Option<&[u8]> {
    let flags = *packed.get(3).filter(|_| is_gzip(packed))?;
    let mut rest = packed.get(10..)?;
    if flags & 4 != 0 {
        let length = usize::from(u16::from_le_bytes([*rest.first()?, *rest.get(1)?]));
        rest = rest.get(2 + length..)?;
    }
    // The file's name and a comment, each with a zero behind it.
    for flag in [8, 16] {
        if flags & flag != 0 {
            let end = rest.iter().position(|byte| *byte == 0)?;
            rest = rest.get(end + 1..)?;
        }
    }
    if flags & 2 != 0 { rest.get(2..) } else { Some(rest) }
}

/// Appends what one part holds. Returns how many of its bytes were read.
async fn inflate(
    deflated: &[u8],
    bytes: &mut Vec<u8>,
    longest: usize,
    pause: &mut impl AsyncFnMut(),
) -> Option<usize> {
    let before = bytes.len();
    let (mut read, mut written) = (0, 0);
    let mut reader = Box::<DecompressorOxide>::default();
    loop {
        let room = PIECE.min(longest.saturating_sub(before + written) + 1);
        bytes.resize(before + written + room, 0);
        let (rest, out) = (deflated.get(read..).unwrap_or_default(), bytes.get_mut(before..)?);
        let flags = inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
        let (status, more, new) = decompress(&mut reader, rest, out, written, flags);
        (read, written) = (read + more, written + new);
        if before + written > longest {
            return None;
        }
        if status != TINFLStatus::HasMoreOutput {
            bytes.truncate(before + written);
            return Some(if status == TINFLStatus::Done { read } else { deflated.len() });
        }
        pause().await;
    }
}

#[cfg(test)]
mod tests {
    use super::super::pieces::at_once;

    /// "hello\n", as `gzip -n` packs it.
    const HELLO: &[u8] = b"\x1f\x8b\x08\0\0\0\0\0\0\x03\xcbH\xcd\xc9\xc9\xe7\x02\0 0:6\x06\0\0\0";

    fn unzip(packed: &[u8], longest: usize) -> Option<Vec<u8>> {
        at_once(super::unzip(packed, longest, &mut async || ()))
    }

    #[test]
    fn files_are_unpacked_one_after_the_other() {
        assert_eq!(unzip(HELLO, 100).as_deref(), Some(&b"hello\n"[..]));
        assert_eq!(unzip(&[HELLO, HELLO].concat(), 100).as_deref(), Some(&b"hello\nhello\n"[..]));
    }

    #[test]
    fn what_is_cut_off_is_read_as_far_as_it_goes_and_no_further_than_allowed() {
        assert_eq!(unzip(&HELLO[..14], 100).as_deref(), Some(&b"hel"[..]));
        assert_eq!(unzip(HELLO, 5), None);
        assert_eq!(unzip(&HELLO[..5], 100).as_deref(), Some(&b""[..]));
    }
}
