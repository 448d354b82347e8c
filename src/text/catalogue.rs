//! Translation catalogues: the index of each sentence, and the checks of a translation, at compile time.

use super::language::{Language, translations};
use super::placeholders::same_names;

macro_rules! first {
    ($language:ident $tag:literal $own_name:literal $module:ident, $($others:tt)*) => {
        use super::$module::PAIRS;
        const FIRST: &str = stringify!($language);
    };
}
// The first catalogue gives each sentence its index (its place) in all catalogues.
translations!(first);

/// A sentence in English and in another language.
pub(super) type Pair = (&'static str, &'static str);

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

/// How many pairs some tables have together.
pub(super) const fn count(tables: &[&[Pair]]) -> usize {
    let (mut count, mut table) = (0, 0);
    while table < tables.len() {
        count += tables[table].len();
        table += 1;
    }
    count
}

/// Concatenates the tables.
pub(super) const fn joined<const COUNT: usize>(tables: &[&[Pair]]) -> [Pair; COUNT] {
    let mut joined = [("", ""); COUNT];
    let (mut place, mut table) = (0, 0);
    while table < tables.len() {
        let mut row = 0;
        while row < tables[table].len() {
            joined[place] = tables[table][row];
            place += 1;
            row += 1;
        }
        table += 1;
    }
    joined
}

/// Orders the translations by their index. A missing or duplicate one is a compile error.
pub(super) const fn placed<const COUNT: usize>(
    language: &str,
    pairs: &[Pair; COUNT],
) -> [&'static str; PAIRS.len()] {
    let mut placed = [""; PAIRS.len()];
    let mut at = 0;
    while at < COUNT {
        let (english, other) = pairs[at];
        let place = place(english) as usize;
        if !placed[place].is_empty() {
            stop(&["there is more than one ", language, " for: ", english]);
        }
        placed[place] = other;
        at += 1;
    }
    at = 0;
    while at < placed.len() {
        if placed[at].is_empty() {
            stop(&["there is no ", language, " for: ", PAIRS[at].0]);
        }
        at += 1;
    }
    placed
}

pub(super) const SENTENCES: usize = PAIRS.len();

/// The places of all pairs, by the hash of their English: `hash << 16 | place`, ascending.
const SORTED: &[u64; PAIRS.len()] = &sorted();

const _: () = assert!(PAIRS.len() < 1 << 16, "places have 16 bits");

const fn sorted() -> [u64; PAIRS.len()] {
    let mut sorted = [0; PAIRS.len()];
    let mut place = 0;
    while place < sorted.len() {
        sorted[place] = hash(PAIRS[place].0) << 16 | place as u64;
        place += 1;
    }
    let mut gap = sorted.len() / 2;
    while gap > 0 {
        let mut next = gap;
        while next < sorted.len() {
            let moved = sorted[next];
            let mut to = next;
            while to >= gap && sorted[to - gap] > moved {
                sorted[to] = sorted[to - gap];
                to -= gap;
            }
            sorted[to] = moved;
            next += 1;
        }
        gap /= 2;
    }
    sorted
}

/// FNV-1a, of which 48 bits are used.
const fn hash(text: &str) -> u64 {
    let text = text.as_bytes();
    let mut hash: u64 = 0xcbf2_9ce4_8422_2325;
    let mut at = 0;
    while at < text.len() {
        hash = (hash ^ text[at] as u64).wrapping_mul(0x0100_0000_01b3);
        at += 1;
    }
    hash >> 16
}

const fn same(one: &str, other: &str) -> bool {
    let (one, other) = (one.as_bytes(), other.as_bytes());
    if one.len() != other.len() {
        return false;
    }
    let mut at = 0;
    while at < one.len() {
        if one[at] != other[at] {
            return false;
        }
        at += 1;
    }
    true
}

/// The index of a sentence in every catalogue, by binary search.
pub(super) const fn place(english: &'static str) -> u16 {
    let wanted = hash(english) << 16;
    let (mut from, mut to) = (0, SORTED.len());
    while from < to {
        let middle = usize::midpoint(from, to);
        if SORTED[middle] < wanted {
            from = middle + 1;
        } else {
            to = middle;
        }
    }
    while from < SORTED.len() && SORTED[from] >> 16 == wanted >> 16 {
        let place = SORTED[from] as u16;
        if same(PAIRS[place as usize].0, english) {
            return place;
        }
        from += 1;
    }
    stop(&["there is no ", FIRST, " for: ", english])
}

/// A compile error if a translation is empty, equals the English without being listed, or has other placeholders.
pub(super) const fn assert_translated(language: &str, pairs: &[Pair], same_in_both: &[&str]) {
    let mut at = 0;
    while at < pairs.len() {
        let (english, other) = pairs[at];
        if other.is_empty() {
            stop(&["the ", language, " is empty of: ", english]);
        }
        if same(english, other) != is_listed(same_in_both, english) {
            stop(&[
                "the ",
                language,
                " is the same and not listed so, or listed and not the same, of: ",
                english,
            ]);
        }
        if !same_names(english, other) {
            stop(&["the ", language, " has other names in braces than: ", english]);
        }
        at += 1;
    }
}

const fn is_listed(list: &[&str], text: &str) -> bool {
    let mut at = 0;
    while at < list.len() {
        if same(list[at], text) {
            return true;
        }
        at += 1;
    }
    false
}

/// Ends the compilation with a message.
const fn stop(parts: &[&str]) -> ! {
    const ROOM: usize = 1_000;
    let mut message = [b' '; ROOM];
    let mut length = 0;
    let mut part = 0;
    while part < parts.len() {
        let mut at = 0;
        while at < parts[part].len() && length < ROOM {
            message[length] = parts[part].as_bytes()[at];
            length += 1;
            at += 1;
        }
        part += 1;
    }
    match std::str::from_utf8(message.split_at(length).0) {
        Ok(message) => panic!("{}", message),
        Err(_) => panic!("a sentence is not translated"),
    }
}

/// Defines a language's catalogue from its files with pairs, and from the list of texts that equal the English.
macro_rules! catalogue {
    ($language:ident: $($file:ident)+; same: $($same:literal)*) => {
        use $crate::text::catalogue::Pair;

        $(mod $file;)+
        const TABLES: &[&[Pair]] = &[$($file::PAIRS),+];

        pub(super) const PAIRS: &[Pair; $crate::text::catalogue::count(TABLES)] =
            &$crate::text::catalogue::joined(TABLES);
        const SAME: &[&str] = &[$($same),*];
        // File by file: the compiler rejects a constant that takes long to evaluate.
        $(const _: () = $crate::text::catalogue::assert_translated(stringify!($language), $file::PAIRS, SAME);)+

        static SENTENCES: [&str; $crate::text::catalogue::SENTENCES] =
            $crate::text::catalogue::placed(stringify!($language), PAIRS);

        /// All sentences in this language.
        pub fn catalogue() -> $crate::text::Catalogue {
            $crate::text::Catalogue::new($crate::text::Language::$language, &SENTENCES)
        }
    };
}
pub(super) use catalogue;
