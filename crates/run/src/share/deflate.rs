//! Raw deflate with a preset dictionary and a limit on the decompressed size.

use super::dictionary::DICTIONARY;
use miniz_oxide::deflate::core::{
    CompressorOxide, TDEFLFlush, compress_to_output, create_comp_flags_from_zip_params,
};
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress, inflate_flags};

/// An error from decompressing data.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum InflateError {
    /// The decompressed data exceeds the size limit.
    TooLarge,
    /// The input is not exactly one valid deflate stream.
    Damaged,
}

/// Highest compression level.
const LEVEL: i32 = 10;
/// Negative window bits select raw deflate, without the zlib header.
const RAW_WINDOW_BITS: i32 = -15;

/// Compresses `bytes` as raw deflate with the preset dictionary.
pub(super) fn deflate(bytes: &[u8]) -> Vec<u8> {
    let flags = create_comp_flags_from_zip_params(LEVEL, RAW_WINDOW_BITS, 0);
    let mut compressor = CompressorOxide::new(flags);
    let mut compressed = Vec::new();
    // Prime the compressor with the dictionary, flush to a byte boundary, and discard that output: the
    // decompressor has the dictionary too.
    compress_to_output(&mut compressor, DICTIONARY.as_bytes(), TDEFLFlush::Sync, |_| true);
    compress_to_output(&mut compressor, bytes, TDEFLFlush::Finish, |part| {
        compressed.extend_from_slice(part);
        true
    });
    compressed
}

/// Decompresses the output of `deflate`. Fails if the result exceeds `max_len` bytes, which also bounds
/// memory use.
pub(super) fn inflate(mut compressed: &[u8], max_len: usize) -> Result<Vec<u8>, InflateError> {
    let dictionary_len = DICTIONARY.len();
    let mut bytes = DICTIONARY.as_bytes().to_vec();
    let capacity = compressed.len().saturating_mul(4).clamp(1, max_len.max(1));
    bytes.resize(dictionary_len + capacity, 0);
    let mut decompressor = Box::<DecompressorOxide>::default();
    let mut length = dictionary_len;
    loop {
        let flags = inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
        let (status, read, written) = decompress(&mut decompressor, compressed, &mut bytes, length, flags);
        length += written;
        compressed = compressed.get(read..).unwrap_or_default();
        match status {
            TINFLStatus::Done if length - dictionary_len > max_len => return Err(InflateError::TooLarge),
            TINFLStatus::Done if compressed.is_empty() => {
                bytes.truncate(length);
                return Ok(bytes.split_off(dictionary_len));
            }
            TINFLStatus::HasMoreOutput if bytes.len() - dictionary_len >= max_len => {
                return Err(InflateError::TooLarge);
            }
            TINFLStatus::HasMoreOutput => {
                let capacity = (bytes.len() - dictionary_len).saturating_mul(2).min(max_len);
                bytes.resize(dictionary_len + capacity, 0);
            }
            _ => return Err(InflateError::Damaged),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn round_trips_up_to_the_size_limit() {
        for length in [0, 1, 100, 70_000] {
            let bytes = vec![b'x'; length];
            let compressed = deflate(&bytes);
            assert_eq!(inflate(&compressed, length), Ok(bytes));
            if length > 1 {
                assert_eq!(inflate(&compressed, length - 1), Err(InflateError::TooLarge));
            }
        }
    }

    #[test]
    fn dictionary_text_compresses_to_a_few_bytes() {
        let dictionary_tail = &DICTIONARY.as_bytes()[DICTIONARY.len() - 500..];
        assert!(deflate(dictionary_tail).len() < 25);
    }

    /// The input is 100 kB and would expand to 100 MB.
    #[test]
    fn rejects_decompression_bomb() {
        let compressed = deflate(&vec![0; 100_000_000]);
        assert!(compressed.len() < 110_000);
        assert_eq!(inflate(&compressed, 4_000_000), Err(InflateError::TooLarge));
    }

    #[test]
    fn rejects_truncated_input_and_trailing_bytes() {
        let compressed = deflate(b"crash S1");
        assert_eq!(inflate(&compressed[..compressed.len() - 1], 100), Err(InflateError::Damaged));
        assert_eq!(inflate(&[&compressed[..], &[0]].concat(), 100), Err(InflateError::Damaged));
    }
}
