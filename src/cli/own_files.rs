//! Ends the CLI's outputs with a checksum. Under a name that the user did not give, it replaces only a file that still
//! matches its checksum.

use super::host::{Host, ReadError};
use raftglass_text::cli as text;
use xxhash_rust::xxh64::Xxh64;

/// Size above which a file is not an output. The largest exam has less than 3 MB.
const MAX_OUTPUT_BYTES: usize = 64 << 20;

/// Returns an HTML or SVG `document`, followed by its checksum in a comment.
pub(super) fn with_checksum(document: &str) -> String {
    format!("{document}{}\n", checksum_comment(document.as_bytes()))
}

/// Returns a `zip` file without a comment, with its checksum as the comment.
#[cfg(any(test, feature = "npm_cli", feature = "serve"))]
pub(super) fn zip_with_checksum(mut zip: Vec<u8>) -> Vec<u8> {
    // Such a file ends with the length of its comment.
    zip.truncate(zip.len().saturating_sub(size_of::<u16>()));
    zip.extend((checksum_comment(&[]).len() as u16).to_le_bytes());
    zip.extend(checksum_comment(&zip).into_bytes());
    zip
}

/// Returns an error unless `file` is missing, empty or an unedited output. A file that cannot be read is none of these.
pub(super) fn check(file: &str, host: &mut dyn Host) -> Result<(), String> {
    match host.read_output(file, MAX_OUTPUT_BYTES) {
        Ok(bytes) if bytes.is_empty() || matches_checksum(&bytes) => Ok(()),
        Err(ReadError::Missing) => Ok(()),
        _ => Err(text::not_written(file, &text::IS_EDITED)),
    }
}

fn matches_checksum(file: &[u8]) -> bool {
    let trimmed = file.trim_ascii_end();
    let (contents, comment) = trimmed.split_at(trimmed.len().saturating_sub(checksum_comment(&[]).len()));
    file.len() <= MAX_OUTPUT_BYTES && comment == checksum_comment(contents).as_bytes()
}

/// Returns a comment of constant length with the checksum of `contents`. Later releases must accept this format.
fn checksum_comment(contents: &[u8]) -> String {
    let mut hasher = Xxh64::new(0);
    // Git may convert the line endings.
    contents.split(|byte| *byte == b'\r').for_each(|part| hasher.update(part));
    format!("<!-- raftglass checksum {:016x} -->", hasher.digest())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_zip_file_has_its_checksum_as_its_comment() {
        let empty = [&b"PK\x05\x06"[..], &[0; 18]].concat();
        let mut zip = zip_with_checksum(empty.clone());
        let comment_len = u16::from_le_bytes([zip[20], zip[21]]);
        assert_eq!((&zip[..20], zip.len()), (&empty[..20], empty.len() + usize::from(comment_len)));
        assert!(matches_checksum(&zip) && !matches_checksum(&empty));
        zip[10] = 1;
        assert!(!matches_checksum(&zip));
    }
}
