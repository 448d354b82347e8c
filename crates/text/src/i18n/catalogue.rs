//! Translation catalogues, which the build script generates from the PO files in `locales/`.

use super::language::Language;
use std::cmp::Ordering;

/// Every English sentence with its index in the catalogues, sorted by the sentence. Used only at compile time.
pub(crate) const ENGLISH: &[(&str, u16)] = &include!(concat!(env!("OUT_DIR"), "/english.rs"));

/// The translations of all sentences into one language other than English.
#[derive(Clone, Copy, Debug)]
pub struct Catalogue {
    language: Language,
    sentences: &'static [&'static str],
}

impl Catalogue {
    /// Creates the table of translations for a language. `sentences` must be ordered by [`index_of`].
    pub(crate) const fn new(language: Language, sentences: &'static [&'static str]) -> Catalogue {
        Catalogue { language, sentences }
    }

    pub fn language(self) -> Language {
        self.language
    }

    pub(crate) fn sentence(self, index: u16) -> Option<&'static str> {
        self.sentences.get(usize::from(index)).copied()
    }
}

/// Returns the index of an English sentence in every translation table. A sentence without a translation is a
/// compile error.
pub(crate) const fn index_of(english: &str) -> u16 {
    let (mut from, mut to) = (0, ENGLISH.len());
    while from < to {
        let middle = usize::midpoint(from, to);
        let (sentence, index) = ENGLISH[middle];
        match compare(sentence.as_bytes(), english.as_bytes()) {
            Ordering::Less => from = middle + 1,
            Ordering::Equal => return index,
            Ordering::Greater => to = middle,
        }
    }
    panic!("this sentence has no translation: add it to each file in crates/text/locales")
}

/// Compares two byte strings. `Ord::cmp` is not `const`.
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
