//! A shared run as the fragment of an address.

use super::beside::{script_in, with_script};
use super::error::ShareError;
use super::limits::LONGEST_FILE;
use super::lines::Form;
use super::mending::{NAME, behind_name, joined, unbroken};
use super::reading::read;
use super::run::SharedRun;
use super::squeeze::{Unsqueezable, squeeze, unsqueeze};
use super::text::{VERSION, for_link};
use base64::Engine as _;
use base64::alphabet::URL_SAFE;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use raftglass_script::script::Script;
use xxhash_rust::xxh64::xxh64;

/// No longer fragment is looked at, in bytes.
pub const LONGEST_LINK: usize = 500_000;

/// Without padding. The last bits of a link that was cut are what they are: its length tells.
const BASE64: GeneralPurpose = GeneralPurpose::new(
    &URL_SAFE,
    GeneralPurposeConfig::new()
        .with_encode_padding(false)
        .with_decode_padding_mode(DecodePaddingMode::RequireNone)
        .with_decode_allow_trailing_bits(true),
);

/// The fragment that holds a run, without the `#`.
#[must_use]
pub fn to_fragment(run: &SharedRun) -> String {
    to_fragment_with(run, None)
}

/// The same, with the script that has made the run.
#[must_use]
pub fn to_fragment_with(run: &SharedRun, script: Option<&Script>) -> String {
    pack(&with_script(for_link(run), script))
}

/// Packs the text of a link.
fn pack(text: &str) -> String {
    let squeezed = squeeze(text.as_bytes());
    let mut bytes = Vec::with_capacity(squeezed.len() + 8);
    write_length(squeezed.len(), &mut bytes);
    bytes.extend(checksum(&squeezed));
    bytes.extend(squeezed);
    format!("{NAME}{VERSION}.{}", BASE64.encode(bytes))
}

/// The run in a fragment, with or without its `#`, or in an address that has one. What mail and chat programs do to links
/// is undone. `None` if it names no run.
#[must_use]
pub fn from_fragment(fragment: &str) -> Option<Result<SharedRun, ShareError>> {
    Some(unpack(&behind_name(fragment)?).and_then(|text| read(&text, Form::Link)))
}

/// The run of the link in a text that is no script: a mail, a shortcut to a page.
pub(super) fn from_text(text: &str) -> Option<Result<SharedRun, ShareError>> {
    let is_remark = |line: &&str| line.starts_with("//") || line.starts_with('>');
    let lines: Vec<&str> = text.lines().filter(|line| !is_remark(line)).collect();
    from_fragment(&lines.join("\n")).filter(|run| *run != Err(ShareError::NotALink))
}

/// The script that has made the run in a fragment, if it was brought along.
#[must_use]
pub fn script_in_fragment(fragment: &str) -> Option<Script> {
    script_in(&unpack(&behind_name(fragment)?).ok()?)
}

/// The text of a link.
fn unpack(packed: &str) -> Result<String, ShareError> {
    if packed.len() > LONGEST_LINK {
        return Err(ShareError::TooLarge);
    }
    let (version, packed) = packed.split_once('.').ok_or(ShareError::NotALink)?;
    match version.trim_matches(|sign: char| !sign.is_ascii_alphanumeric()).parse::<u64>() {
        Ok(VERSION) => {}
        Ok(version) if version > VERSION => return Err(ShareError::Newer { version }),
        _ => return Err(ShareError::NotALink),
    }
    // The link ends at the first other sign, or continues behind it.
    let squeezed =
        squeezed(unbroken(packed)).or_else(|error| squeezed(&joined(packed)).map_err(|_| error))?;
    let text = unsqueeze(&squeezed, LONGEST_FILE).map_err(|error| match error {
        Unsqueezable::TooLarge => ShareError::TooLarge,
        Unsqueezable::Damaged => ShareError::Damaged,
    })?;
    String::from_utf8(text).map_err(|_| ShareError::Damaged)
}

/// The compressed text in these letters. There may be more letters than belong to it.
fn squeezed(letters: &str) -> Result<Vec<u8>, ShareError> {
    // A single character more than whole groups of four is no byte: a link that was cut has it.
    let whole = if letters.len() % 4 == 1 { letters.get(..letters.len() - 1) } else { Some(letters) };
    let bytes = BASE64.decode(whole.unwrap_or(letters)).map_err(|_| ShareError::Damaged)?;
    let cut = |expected| ShareError::CutShort { found: bytes.len(), expected };
    let (length, rest) = read_length(&bytes).ok_or_else(|| cut(bytes.len() + 1))?;
    let (sum, rest) = rest.split_at_checked(4).ok_or_else(|| cut(bytes.len() + length))?;
    let squeezed = rest.get(..length).ok_or_else(|| cut(bytes.len() - rest.len() + length))?;
    if sum == checksum(squeezed) { Ok(squeezed.to_vec()) } else { Err(ShareError::Damaged) }
}

fn checksum(bytes: &[u8]) -> [u8; 4] {
    let [a, b, c, d, ..] = xxh64(bytes, VERSION).to_le_bytes();
    [a, b, c, d]
}

/// LEB128: seven bits a byte, the lowest first.
fn write_length(mut length: usize, bytes: &mut Vec<u8>) {
    while length >= 0x80 {
        // The lowest seven bits of it.
        bytes.push((length & 0x7f) as u8 | 0x80);
        length >>= 7;
    }
    bytes.push(length as u8);
}

/// A length and what comes after; it is below 2²⁸, more than any link holds.
fn read_length(bytes: &[u8]) -> Option<(usize, &[u8])> {
    let mut length = 0;
    for (place, byte) in bytes.iter().take(4).enumerate() {
        length |= usize::from(byte & 0x7f) << (7 * place);
        if byte & 0x80 == 0 {
            return Some((length, &bytes[place + 1..]));
        }
    }
    None
}

#[cfg(test)]
mod tests;
