//! Translation catalogues, which the build script generates from the PO files in `locales/`.

use super::language::Language;
use std::cmp::Ordering;

/// Every English sentence with its index in the catalogues, sorted by the sentence. Used only at compile time.
pub(super) const ENGLISH: &[(&str, u16)] = &include!(concat!(env!("OUT_DIR"), "/english.rs"));

/// All sentences in a language that is not English.
#[derive(Clone, Copy, Debug)]
pub struct Catalogue {
    language: Language,
    sentences: &'static [&'static str],
}

impl Catalogue {
    /// `sentences` is ordered by [`place`].
    pub(super) const fn new(language: Language, sentences: &'static [&'static str]) -> Catalogue {
        Catalogue { language, sentences }
    }

    pub fn language(self) -> Language {
        self.language
    }

    pub(super) fn sentence(self, place: u16) -> Option<&'static str> {
        self.sentences.get(usize::from(place)).copied()
    }
}

/// Returns the index of a sentence in every catalogue. A sentence without a translation is a compile error.
pub(super) const fn place(english: &str) -> u16 {
    let (mut from, mut to) = (0, ENGLISH.len());
    while from < to {
        let middle = usize::midpoint(from, to);
        let (sentence, place) = ENGLISH[middle];
        match compare(sentence.as_bytes(), english.as_bytes()) {
            Ordering::Less => from = middle + 1,
            Ordering::Equal => return place,
            Ordering::Greater => to = middle,
        }
    }
    panic!("this sentence has no translation: add it to each file in crates/text/locales")
}

/// `Ord::cmp`, which is not `const`.
const fn compare(left: &[u8], right: &[u8]) -> Ordering {
    let mut at = 0;
    while at < left.len() && at < right.len() && left[at] == right[at] {
        at += 1;
    }
    match (at < left.len(), at < right.len()) {
        (false, false) => Ordering::Equal,
        (false, true) => Ordering::Less,
        (true, true) if left[at] < right[at] => Ordering::Less,
        (true, _) => Ordering::Greater,
    }
}
