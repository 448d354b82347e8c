//! Encodes a shared run as a URL fragment, and decodes it.

use super::action_lines::TextFormat;
use super::attached_script::{script_in_text, with_script};
use super::deflate::{InflateError, deflate, inflate};
use super::error::ShareError;
use super::limits::MAX_FILE_BYTES;
use super::link_repair::{RUN_PREFIX, after_run_prefix, base64_chars, base64_prefix};
use super::parse::parse_run;
use super::serialize::{VERSION, to_link_text, to_plain_link_text};
use super::shared_run::SharedRun;
use base64::Engine as _;
use base64::alphabet::URL_SAFE;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use raftglass_script::script::Script;
use xxhash_rust::xxh64::xxh64;

/// Maximum length of the encoded run in a link, in bytes. Longer links are rejected.
pub const MAX_LINK_BYTES: usize = 500_000;

/// URL-safe base64 without padding. Trailing bits are allowed, so that the length prefix can detect a
/// truncated link.
const BASE64: GeneralPurpose = GeneralPurpose::new(
    &URL_SAFE,
    GeneralPurposeConfig::new()
        .with_encode_padding(false)
        .with_decode_padding_mode(DecodePaddingMode::RequireNone)
        .with_decode_allow_trailing_bits(true),
);

/// Encodes a run as a URL fragment, without the leading `#`.
#[must_use]
pub fn to_fragment(run: &SharedRun) -> String {
    to_fragment_with(run, None)
}

/// Encodes a run as a URL fragment, without the leading `#`. Attaches `script`, which produced the run, unless it
/// is a plain run.
#[must_use]
pub fn to_fragment_with(run: &SharedRun, script: Option<&Script>) -> String {
    pack(&with_script(to_link_text(run), script))
}

/// Like [`to_fragment_with`], but never shortened by a reference to a built-in script, so it needs no script runner.
#[doc(hidden)]
#[must_use]
pub fn to_plain_fragment(run: &SharedRun, script: Option<&Script>) -> String {
    pack(&with_script(to_plain_link_text(run), script))
}

/// Compresses `text` and encodes it as a fragment with version, length and checksum.
pub(super) fn pack(text: &str) -> String {
    let compressed = deflate(text.as_bytes());
    let mut bytes = Vec::with_capacity(compressed.len() + 8);
    write_length(compressed.len(), &mut bytes);
    bytes.extend(checksum(&compressed));
    bytes.extend(compressed);
    format!("{RUN_PREFIX}{VERSION}.{}", BASE64.encode(bytes))
}

/// Decodes the run in a URL or a fragment, with or without its `#`. Returns `None` if there is no `run=`
/// parameter.
///
/// Tolerates the changes that mail and chat programs make to links.
#[must_use]
pub fn from_fragment(fragment: &str) -> Option<Result<SharedRun, ShareError>> {
    Some(unpack(&after_run_prefix(fragment)?).and_then(|text| parse_run(&text, TextFormat::Link)))
}

/// Decodes the run from a link inside arbitrary text, such as an email or a shortcut file. Skips lines that
/// start with `//` or `>`. Returns `None` if there is no link.
pub(super) fn from_text(text: &str) -> Option<Result<SharedRun, ShareError>> {
    let is_comment = |line: &&str| line.starts_with("//") || line.starts_with('>');
    let lines: Vec<&str> = text.lines().filter(|line| !is_comment(line)).collect();
    from_fragment(&lines.join("\n")).filter(|run| *run != Err(ShareError::NotALink))
}

/// Extracts the script attached to the run in a URL fragment. Returns `None` if there is none or the link is
/// invalid.
#[must_use]
pub fn script_in_fragment(fragment: &str) -> Option<Script> {
    script_in_text(&unpack(&after_run_prefix(fragment)?).ok()?)
}

/// Decodes and decompresses the part of a link after `run=`.
pub(super) fn unpack(packed: &str) -> Result<String, ShareError> {
    if packed.len() > MAX_LINK_BYTES {
        return Err(ShareError::TooLarge);
    }
    let (version, packed) = packed.split_once('.').ok_or(ShareError::NotALink)?;
    match version.trim_matches(|ch: char| !ch.is_ascii_alphanumeric()).parse::<u64>() {
        Ok(VERSION) => {}
        Ok(version) if version > VERSION => return Err(ShareError::Newer { version }),
        _ => return Err(ShareError::NotALink),
    }
    // First assume that the link ends at the first non-base64 character, then that it was wrapped and
    // continues after it.
    let compressed = decode_payload(base64_prefix(packed))
        .or_else(|error| decode_payload(&base64_chars(packed)).map_err(|_| error))?;
    let text = inflate(&compressed, MAX_FILE_BYTES).map_err(|error| match error {
        InflateError::TooLarge => ShareError::TooLarge,
        InflateError::Damaged => ShareError::Damaged,
    })?;
    String::from_utf8(text).map_err(|_| ShareError::Damaged)
}

/// Decodes base64, verifies length and checksum, and returns the compressed data. Ignores trailing input.
fn decode_payload(encoded: &str) -> Result<Vec<u8>, ShareError> {
    // A single character after the last group of four, as in a truncated link, encodes no byte.
    let decodable = if encoded.len() % 4 == 1 { encoded.get(..encoded.len() - 1) } else { Some(encoded) };
    let bytes = BASE64.decode(decodable.unwrap_or(encoded)).map_err(|_| ShareError::Damaged)?;
    let truncated = |expected| ShareError::CutShort { found: bytes.len(), expected };
    let (length, rest) = read_length(&bytes).ok_or_else(|| truncated(bytes.len() + 1))?;
    let (stored_checksum, rest) = rest.split_at_checked(4).ok_or_else(|| truncated(bytes.len() + length))?;
    let compressed = rest.get(..length).ok_or_else(|| truncated(bytes.len() - rest.len() + length))?;
    if stored_checksum == checksum(compressed) { Ok(compressed.to_vec()) } else { Err(ShareError::Damaged) }
}

fn checksum(bytes: &[u8]) -> [u8; 4] {
    let [a, b, c, d, ..] = xxh64(bytes, VERSION).to_le_bytes();
    [a, b, c, d]
}

/// Appends `length` as LEB128: seven bits per byte, least significant first.
fn write_length(mut length: usize, bytes: &mut Vec<u8>) {
    while length >= 0x80 {
        // The low seven bits, with the continuation bit set.
        bytes.push((length & 0x7f) as u8 | 0x80);
        length >>= 7;
    }
    bytes.push(length as u8);
}

/// Reads a LEB128 length and returns it with the remaining bytes. Returns `None` if it is truncated or at
/// least 2²⁸, which is more than any link holds.
fn read_length(bytes: &[u8]) -> Option<(usize, &[u8])> {
    let mut length = 0;
    for (index, byte) in bytes.iter().take(4).enumerate() {
        length |= usize::from(byte & 0x7f) << (7 * index);
        if byte & 0x80 == 0 {
            return Some((length, &bytes[index + 1..]));
        }
    }
    None
}

#[cfg(test)]
mod tests;
