//! Incremental gzip decompression with a size limit.

use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress, inflate_flags};

/// First bytes of a gzip member: the magic number and the deflate method.
const MAGIC: [u8; 3] = [0x1f, 0x8b, 8];
/// Maximum number of bytes decompressed before yielding to other tasks.
const CHUNK_BYTES: usize = 1 << 20;
/// Size of a member's first chunk, in bytes. It is small because a file may have one member for each line.
const FIRST_CHUNK_BYTES: usize = 1 << 10;
/// Size of the checksum and length at the end of a member, in bytes.
const TRAILER_BYTES: usize = 8;

/// Returns whether `bytes` starts with a gzip header.
pub(crate) fn is_gzip(bytes: &[u8]) -> bool {
    bytes.starts_with(&MAGIC)
}

/// Decompresses as much as is readable, so that a truncated file yields its beginning. Checksums are not
/// verified. Stops after `max_len + 1` bytes of output.
pub(crate) async fn unzip(mut compressed: &[u8], max_len: usize, pause: &mut impl AsyncFnMut()) -> Vec<u8> {
    // The last four bytes hold the size of the last member, usually the only one. Deflate compresses at most
    // 1,032 to 1.
    let length = compressed.last_chunk().map_or(0, |length| u32::from_le_bytes(*length) as usize);
    let mut bytes = Vec::with_capacity(length.min(max_len).min(compressed.len().saturating_mul(1_032)));
    // Concatenated members form one file.
    while let Some(deflated) = after_header(compressed) {
        let Some(read) = inflate(deflated, &mut bytes, max_len, pause).await else { break };
        compressed = deflated.get(read.saturating_add(TRAILER_BYTES)..).unwrap_or_default();
    }
    bytes
}

/// Returns the data after the header and its optional fields, or `None` if there is no complete header.
fn after_header(compressed: &[u8]) -> Option<&[u8]> {
    let flags = *compressed.get(3).filter(|_| is_gzip(compressed))?;
    let mut rest = compressed.get(10..)?;
    if flags & 4 != 0 {
        let length = usize::from(u16::from_le_bytes([*rest.first()?, *rest.get(1)?]));
        rest = rest.get(2 + length..)?;
    }
    // The file name and the comment, each terminated by a zero byte.
    for flag in [8, 16] {
        if flags & flag != 0 {
            let end = rest.iter().position(|byte| *byte == 0)?;
            rest = rest.get(end + 1..)?;
        }
    }
    if flags & 2 != 0 { rest.get(2..) } else { Some(rest) }
}

/// Decompresses one member and appends it to `bytes`. Returns the number of input bytes consumed, or `None`
/// as soon as `bytes` exceeds `max_len`.
async fn inflate(
    deflated: &[u8],
    bytes: &mut Vec<u8>,
    max_len: usize,
    pause: &mut impl AsyncFnMut(),
) -> Option<usize> {
    let before = bytes.len();
    let (mut read, mut written) = (0, 0);
    let mut reader = Box::<DecompressorOxide>::default();
    loop {
        let chunk_len = written.clamp(FIRST_CHUNK_BYTES, CHUNK_BYTES);
        let chunk_len = chunk_len.min(max_len.saturating_sub(before + written) + 1);
        bytes.resize(before + written + chunk_len, 0);
        let (rest, out) = (deflated.get(read..).unwrap_or_default(), bytes.get_mut(before..)?);
        let flags = inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
        let (status, consumed, produced) = decompress(&mut reader, rest, out, written, flags);
        (read, written) = (read + consumed, written + produced);
        if before + written > max_len {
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
    use crate::cooperative_yield::block_on;

    /// "hello\n", compressed with `gzip -n`.
    const HELLO: &[u8] = b"\x1f\x8b\x08\0\0\0\0\0\0\x03\xcbH\xcd\xc9\xc9\xe7\x02\0 0:6\x06\0\0\0";

    fn unzip(compressed: &[u8], max_len: usize) -> Vec<u8> {
        block_on(super::unzip(compressed, max_len, &mut async || ()))
    }

    #[test]
    fn decompresses_concatenated_members() {
        assert_eq!(unzip(HELLO, 100), b"hello\n");
        assert_eq!(unzip(&[HELLO, HELLO].concat(), 100), b"hello\nhello\n");
    }

    #[test]
    fn reads_truncated_input_and_enforces_limit() {
        assert_eq!(unzip(&HELLO[..14], 100), b"hel");
        assert_eq!(unzip(HELLO, 3), b"hell");
        assert_eq!(unzip(&HELLO[..5], 100), b"");
    }
}
