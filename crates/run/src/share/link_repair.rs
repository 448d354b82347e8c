//! Repairs links that mail and chat programs have re-encoded, wrapped or surrounded with other text.

use crate::percent_decoding::url_decode;

/// Prefix of a fragment that holds a run, after the `#`.
pub(super) const RUN_PREFIX: &str = "run=";

/// Maximum number of layers of percent-encoding to undo. Each program that forwards a link may add one.
const MAX_ENCODING_LAYERS: usize = 5;

/// Returns whether a URL fragment is meant to hold a run, even if the run is truncated or corrupt.
#[must_use]
pub fn names_run(fragment: &str) -> bool {
    after_run_prefix(fragment).is_some()
}

/// Returns the decoded text after `run=`, or `None` if there is no such parameter.
///
/// This runs on every page load, so it compares bytes to avoid linking the large string searcher and Unicode
/// tables.
pub(super) fn after_run_prefix(text: &str) -> Option<String> {
    let text = undo_transport_encoding(text);
    let bytes = text.as_bytes();
    let at_word_start =
        |index: &usize| index.checked_sub(1).is_none_or(|before| !bytes[before].is_ascii_alphanumeric());
    let matches = bytes.windows(RUN_PREFIX.len()).enumerate();
    let matches =
        matches.filter(|(_, name)| name.eq_ignore_ascii_case(RUN_PREFIX.as_bytes())).map(|(index, _)| index);
    let after_prefix = |index: usize| {
        let rest = &text[index + RUN_PREFIX.len()..];
        rest.strip_prefix("3D").unwrap_or(rest)
    };
    let mut candidates = matches.filter(at_word_start).map(after_prefix);
    let Some(first) = candidates.next() else { return is_truncated_prefix(&text).then(String::new) };
    // If a whole URL was pasted after `run=`, the prefix occurs twice. Prefer the one followed by a version
    // number.
    let starts_with_digit = |rest: &&str| rest.starts_with(|ch: char| ch.is_ascii_digit());
    let rest =
        Some(first).filter(starts_with_digit).or_else(|| candidates.find(starts_with_digit)).unwrap_or(first);
    Some(rest.to_owned())
}

/// Returns whether `text` is a link that was truncated within `run=`.
fn is_truncated_prefix(text: &str) -> bool {
    let name = text.trim_matches(|ch: char| !ch.is_ascii_alphanumeric());
    !name.is_empty() && RUN_PREFIX.get(..name.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(name))
}

/// Undoes repeated percent-encoding and removes quoted-printable soft line breaks.
#[doc(hidden)]
pub fn undo_transport_encoding(text: &str) -> String {
    let mut text = text.to_owned();
    for _ in 0..MAX_ENCODING_LAYERS {
        let unescaped = url_decode(&text);
        if unescaped == text {
            break;
        }
        text = unescaped;
    }
    remove_soft_line_breaks(&text)
}

/// Removes quoted-printable soft line breaks: an equals sign at the end of a line. An escaped equals sign,
/// `=3D`, is left as it is.
fn remove_soft_line_breaks(text: &str) -> String {
    let mut parts = text.split('=');
    let mut unwrapped = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.strip_prefix("\r\n").or_else(|| part.strip_prefix('\n')) {
            Some(rest) => unwrapped.push_str(rest),
            None => unwrapped.extend(["=", part]),
        }
    }
    unwrapped
}

/// Returns the longest prefix of `text` that consists of URL-safe base64 characters.
pub(super) fn base64_prefix(text: &str) -> &str {
    text.split(|ch| !is_base64_char(ch)).next().unwrap_or_default()
}

/// Returns all URL-safe base64 characters in `text`, after converting typographic dashes back to hyphens.
pub(super) fn base64_chars(text: &str) -> String {
    text.replace(['–', '—'], "--")
        .replace(['\u{2010}', '\u{2011}', '−'], "-")
        .chars()
        .filter(|ch| is_base64_char(*ch))
        .collect()
}

fn is_base64_char(ch: char) -> bool {
    ch.is_ascii_alphanumeric() || matches!(ch, '-' | '_')
}
