//! Incremental gzip decompression with a size limit.

use flate2::bufread::MultiGzDecoder;
use std::io::Read;

/// First bytes of a gzip member: the magic number and the deflate method.
const MAGIC: [u8; 3] = [0x1f, 0x8b, 8];
/// Maximum number of bytes decompressed before yielding to other tasks.
const CHUNK_BYTES: usize = 1 << 20;

/// Returns whether `bytes` starts with a gzip header.
pub(crate) fn is_gzip(bytes: &[u8]) -> bool {
    bytes.starts_with(&MAGIC)
}

/// Decompresses as much as is readable, so that a truncated file yields its beginning. Stops after
/// `max_len + 1` bytes of output.
pub(crate) async fn unzip(compressed: &[u8], max_len: usize, pause: &mut impl AsyncFnMut()) -> Vec<u8> {
    let mut decoder = MultiGzDecoder::new(compressed).take(max_len as u64 + 1);
    let mut bytes = Vec::new();
    // After an error, `bytes` keeps the output that preceded it.
    while let Ok(CHUNK_BYTES) = decoder.by_ref().take(CHUNK_BYTES as u64).read_to_end(&mut bytes) {
        pause().await;
    }
    bytes
}

#[cfg(test)]
mod tests {
    use raftglass_input::block_on;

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
