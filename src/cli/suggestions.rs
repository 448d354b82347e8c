//! Suggests names in place of a misspelled value.

use raftglass_text::cli as text;
use strsim::osa_distance;

/// Maximum number of suggestions. If more names fit equally well, none is suggested.
const MAX_SUGGESTIONS: usize = 3;
/// Maximum number of typos in a word. A short word may have one for every three letters.
const MAX_TYPOS: usize = 2;

/// Returns the error for the unknown `word`, if it resembles some of `names`.
pub(super) fn misspelled(word: &str, names: &[&str]) -> Option<String> {
    similar(word, names).map(|similar| text::misspelled_name(word, &similar))
}

/// Returns a phrase with the `names` that are closest to `word`, such as `figure-7 or figure-8`. Returns `None` if
/// no name is close, or if `word` is one of them.
pub(super) fn similar(word: &str, names: &[&str]) -> Option<String> {
    if names.contains(&word) {
        return None;
    }
    let word = word.to_ascii_lowercase();
    let best = names.iter().filter_map(|name| distance(&word, name)).min()?;
    let closest: Vec<&str> =
        names.iter().copied().filter(|name| distance(&word, name) == Some(best)).collect();
    match closest.as_slice() {
        [name] => Some((*name).to_owned()),
        [others @ .., last] if closest.len() <= MAX_SUGGESTIONS => {
            Some(text::either(&others.join(", "), last))
        }
        _ => None,
    }
}

/// Returns the number of typos in the lower-case `word`, or `None` if it is unlike `name`. A part of the name
/// ranks after all typos.
fn distance(word: &str, name: &str) -> Option<usize> {
    let name = name.to_ascii_lowercase();
    if word.len() > name.len() + MAX_TYPOS {
        return None;
    }
    let typos = osa_distance(word, &name);
    if typos <= MAX_TYPOS.min(word.len() / 3) {
        return Some(typos);
    }
    let is_part = word.len() >= 2 && name.starts_with(word) || word.len() >= 4 && name.contains(word);
    is_part.then_some(MAX_TYPOS + 1)
}
