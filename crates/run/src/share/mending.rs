//! What mail and chat programs make of a link: they encode it, break it into lines, and put other things around it.

use crate::percent::decoded;

/// What a fragment with a run begins with, after `#`.
pub(super) const NAME: &str = "run=";

/// How often a link is encoded at most: by the program that sends it, and by those that it passes.
const MOST_ENCODED: usize = 5;

/// Whether the fragment of an address is meant to hold a run, also if that is cut off or damaged.
#[must_use]
pub fn names_run(fragment: &str) -> bool {
    behind_name(fragment).is_some()
}

/// What follows the name of the run in a text, however the text is encoded; `None` if it names none.
///
/// Each visit to the page looks for a name: so it goes byte by byte, and needs neither a searcher of strings nor tables of
/// letters, which are large.
pub(super) fn behind_name(text: &str) -> Option<String> {
    let text = as_sent(text);
    let bytes = text.as_bytes();
    let is_name =
        |place: &usize| place.checked_sub(1).is_none_or(|before| !bytes[before].is_ascii_alphanumeric());
    let names = bytes.windows(NAME.len()).enumerate();
    let names = names.filter(|(_, name)| name.eq_ignore_ascii_case(NAME.as_bytes())).map(|(place, _)| place);
    let behind = |place: usize| {
        let rest = &text[place + NAME.len()..];
        rest.strip_prefix("3D").unwrap_or(rest)
    };
    let mut all = names.filter(is_name).map(behind);
    let Some(first) = all.next() else { return is_cut_name(&text).then(String::new) };
    // A whole address behind a name brings a second name.
    let begins = |rest: &&str| rest.starts_with(|sign: char| sign.is_ascii_digit());
    let rest = Some(first).filter(begins).or_else(|| all.find(begins)).unwrap_or(first);
    Some(rest.to_owned())
}

/// Whether a link was cut off within the name.
fn is_cut_name(text: &str) -> bool {
    let name = text.trim_matches(|sign: char| !sign.is_ascii_alphanumeric());
    !name.is_empty() && NAME.get(..name.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(name))
}

/// A text before programs encoded it to send it.
#[doc(hidden)]
pub fn as_sent(text: &str) -> String {
    let mut text = text.to_owned();
    for _ in 0..MOST_ENCODED {
        let plainer = decoded(&text);
        if plainer == text {
            break;
        }
        text = plainer;
    }
    unfolded(&text)
}

/// Quoted-printable without its line breaks: lines that continue end with an equals sign. One of the text is `=3D`.
fn unfolded(text: &str) -> String {
    let mut parts = text.split('=');
    let mut whole = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.strip_prefix("\r\n").or_else(|| part.strip_prefix('\n')) {
            Some(rest) => whole.push_str(rest),
            None => whole.extend(["=", part]),
        }
    }
    whole
}

/// The letters of base64 at the beginning of a text.
pub(super) fn unbroken(text: &str) -> &str {
    text.split(|letter| !is_letter(letter)).next().unwrap_or_default()
}

/// All letters of base64 in a text, whatever is between them. Programs that tidy up texts make two hyphens a dash.
pub(super) fn joined(text: &str) -> String {
    text.replace(['–', '—'], "--")
        .replace(['\u{2010}', '\u{2011}', '−'], "-")
        .chars()
        .filter(|letter| is_letter(*letter))
        .collect()
}

fn is_letter(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_')
}
