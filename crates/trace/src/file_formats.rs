//! Turns the bytes of a file into lines of text and JSON values.

pub(crate) mod broken_json;
pub(crate) mod canonical_json;
mod gzip;
#[allow(missing_docs, reason = "its items are hidden from the documentation")]
pub(crate) mod json;
pub(crate) mod json_scan;
mod log_envelopes;
pub(crate) mod packed_lists;

use crate::model::GzipDamage;
use log_envelopes::strip_envelopes;
use raftglass_input as typed;
use raftglass_input::Pause;
use std::borrow::Cow;

/// Maximum number of bytes of a trace that are read, after decompression.
pub const MAX_TRACE_BYTES: usize = 128 << 20;

/// The text of a file, as far as it can be read.
pub(crate) struct Decoded<'a> {
    pub(crate) text: Cow<'a, [u8]>,
    /// Whether the text continues after `MAX_TRACE_BYTES`.
    pub(crate) is_too_large: bool,
    /// The defect at which decompression stopped.
    pub(crate) damage: Option<GzipDamage>,
}

/// Returns the text as the program wrote it: decompressed, converted from UTF-16 and from CR line
/// endings, and extracted from the JSON records of log collectors. Only the first `MAX_TRACE_BYTES` are decoded.
pub(crate) async fn decode<'a>(bytes: &'a [u8], pause: &mut impl Pause) -> Decoded<'a> {
    let (mut is_too_large, mut damage) = (bytes.len() > MAX_TRACE_BYTES, None);
    let mut bytes = Cow::Borrowed(bytes.get(..MAX_TRACE_BYTES).unwrap_or(bytes));
    if gzip::is_gzip(&bytes) {
        let mut unzipped;
        (unzipped, damage) = gzip::unzip(&bytes, MAX_TRACE_BYTES, &mut async || pause(0, 1).await).await;
        // The limit may have cut the compressed data.
        damage.take_if(|damage| is_too_large && *damage == GzipDamage::Incomplete);
        is_too_large |= unzipped.len() > MAX_TRACE_BYTES;
        unzipped.truncate(MAX_TRACE_BYTES);
        bytes = Cow::Owned(unzipped);
    }
    // UTF-8 is decoded line by line, which avoids a copy of the file.
    if let [0xff, 0xfe, ..] | [0xfe, 0xff, ..] = *bytes {
        bytes = Cow::Owned(typed::decode_lossy(&bytes).into_owned().into_bytes());
    }
    // Among lines that end with LF, a lone CR only redraws a line, as in a progress bar.
    if !bytes.trim_ascii().contains(&b'\n') && bytes.trim_ascii().contains(&b'\r') {
        bytes.to_mut().iter_mut().filter(|byte| **byte == b'\r').for_each(|byte| *byte = b'\n');
    }
    Decoded { text: strip_envelopes(&bytes).map_or(bytes, Cow::Owned), is_too_large, damage }
}

/// Returns a line without colours, and with invalid UTF-8 replaced.
pub(crate) fn plain_text(line: &[u8]) -> Cow<'_, str> {
    match std::str::from_utf8(line) {
        // These two checks are much faster than the conversions.
        Ok(text) if !text.contains('\u{1b}') => Cow::Borrowed(text),
        _ => Cow::Owned(typed::uncoloured(&String::from_utf8_lossy(line)).into_owned()),
    }
}
