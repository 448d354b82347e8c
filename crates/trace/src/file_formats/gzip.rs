//! Incremental gzip decompression with a size limit.

use crate::model::GzipDamage;
use flate2::bufread::GzDecoder;
use std::io::{self, BufRead, BufReader, ErrorKind, Read};

/// First bytes of a gzip member: the magic number and the deflate method.
const MAGIC: [u8; 3] = [0x1f, 0x8b, 8];
/// Maximum number of bytes decompressed before yielding to other tasks.
const CHUNK_BYTES: usize = 1 << 20;

/// Returns whether `bytes` starts with a gzip header.
pub(crate) fn is_gzip(bytes: &[u8]) -> bool {
    bytes.starts_with(&MAGIC)
}

/// Decompresses all members up to the first damage, which is returned too. Stops after `max_len + 1` bytes of output.
pub(crate) async fn unzip(
    mut compressed: &[u8],
    max_len: usize,
    pause: &mut impl AsyncFnMut(),
) -> (Vec<u8>, Option<GzipDamage>) {
    let mut bytes = Vec::new();
    while is_gzip(compressed) {
        let (member, start) = (compressed, bytes.len());
        match unzip_member(&mut compressed, &mut bytes, max_len, pause).await {
            Ok(()) if bytes.len() > max_len => return (bytes, None),
            Ok(()) => {}
            Err(error) if error.kind() == ErrorKind::UnexpectedEof => {
                return (bytes, Some(GzipDamage::Incomplete));
            }
            Err(_) => {
                // The decoder drops up to 32 kB of output before invalid data, unless it gets one byte at a time.
                bytes.truncate(start);
                _ = unzip_member(BufReader::with_capacity(1, member), &mut bytes, max_len, pause).await;
                return (bytes, Some(GzipDamage::Corrupt));
            }
        }
    }
    // Padding to a block size, or a final newline, holds no data.
    let is_padding = compressed.iter().all(|byte| *byte == 0 || byte.is_ascii_whitespace());
    (bytes, (!is_padding).then_some(GzipDamage::Incomplete))
}

/// Appends the first member of `compressed` to `bytes`, until those exceed `max_len`. After an error, `bytes` keeps
/// the output that preceded it.
async fn unzip_member(
    compressed: impl BufRead,
    bytes: &mut Vec<u8>,
    max_len: usize,
    pause: &mut impl AsyncFnMut(),
) -> io::Result<()> {
    let mut decoder = GzDecoder::new(compressed).take((max_len + 1 - bytes.len()) as u64);
    loop {
        let length = decoder.by_ref().take(CHUNK_BYTES as u64).read_to_end(bytes)?;
        pause().await;
        if length < CHUNK_BYTES {
            return Ok(());
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::model::GzipDamage;
    use raftglass_input::block_on;

    /// "hello\n", compressed with `gzip -n`.
    const HELLO: &[u8] = b"\x1f\x8b\x08\0\0\0\0\0\0\x03\xcbH\xcd\xc9\xc9\xe7\x02\0 0:6\x06\0\0\0";

    fn unzip(compressed: &[u8], max_len: usize) -> (String, Option<GzipDamage>) {
        let (bytes, damage) = block_on(super::unzip(compressed, max_len, &mut async || ()));
        (String::from_utf8(bytes).unwrap(), damage)
    }

    #[test]
    fn decompresses_concatenated_members_and_ignores_padding() {
        assert_eq!(unzip(HELLO, 6), ("hello\n".into(), None));
        assert_eq!(unzip(&[HELLO, HELLO, b"\0\0\n"].concat(), 100), ("hello\nhello\n".into(), None));
    }

    #[test]
    fn reads_truncated_input_and_enforces_limit() {
        assert_eq!(unzip(&HELLO[..14], 100), ("hel".into(), Some(GzipDamage::Incomplete)));
        assert_eq!(unzip(&HELLO[..5], 100), (String::new(), Some(GzipDamage::Incomplete)));
        assert_eq!(unzip(HELLO, 3), ("hell".into(), None));
        assert_eq!(unzip(&[HELLO, HELLO].concat(), 6), ("hello\nh".into(), None));
    }
}
