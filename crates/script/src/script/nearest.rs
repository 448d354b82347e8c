//! The word that was meant, perhaps.

use super::error::{Expected, FoundText, LineError};
use raftglass_input::half_width;

/// The most letters that may be wrong in a word; in a short one, every other word is so near.
const SLIPS: usize = 2;
const SLIPS_IN_SHORT: usize = 1;
const SHORT: usize = 4;

impl LineError {
    /// The word that fits and looks most like what is there; `None` if none looks like it.
    #[must_use]
    pub fn nearest(&self) -> Option<&'static str> {
        let (FoundText::Text(found), Expected::OneOf(words)) = (&self.found, self.expected) else {
            return None;
        };
        // Of a setting only the name counts.
        let name = found.split('=').next().unwrap_or_default();
        let slips = |word: &str| if begins(word, name) { 1 } else { distance(word, name) };
        let nearest = words.iter().map(|word| (slips(word), *word)).min()?;
        let length = name.chars().count();
        let most = if length <= SHORT { SLIPS_IN_SHORT } else { SLIPS };
        (nearest.0 <= most && nearest.0 < length).then_some(nearest.1)
    }
}

/// Whether this word was probably meant, in whatever case or width.
pub(super) fn is_like(text: &str, word: &str) -> bool {
    let most = word.chars().count() + SLIPS;
    let plain: String = text.chars().take(most + 1).map(half_width).flat_map(char::to_lowercase).collect();
    distance(word, &plain) <= SLIPS
}

fn begins(word: &str, name: &str) -> bool {
    name.chars().count() > SLIPS && word.to_lowercase().starts_with(&name.to_lowercase())
}

/// How many letters have to be put in, left out, replaced or swapped with the next to make one word the other.
fn distance(one: &str, other: &str) -> usize {
    let other: Vec<char> = other.chars().collect();
    let mut rows: [Vec<usize>; 2] = [Vec::new(), (0..=other.len()).collect()];
    let mut before = None;
    for (place, letter) in one.chars().enumerate() {
        let [upper, last] = &rows;
        let mut row = vec![place + 1];
        for (column, found) in other.iter().enumerate() {
            let replaced = last[column] + usize::from(letter != *found);
            let mut least = replaced.min(last[column + 1] + 1).min(row[column] + 1);
            if column > 0 && before == Some(*found) && other[column - 1] == letter {
                least = least.min(upper[column - 1] + 1);
            }
            row.push(least);
        }
        let [_, last] = rows;
        rows = [last, row];
        before = Some(letter);
    }
    rows[1][other.len()]
}

#[cfg(test)]
mod tests {
    use crate::script::Script;

    #[test]
    fn the_word_that_was_meant_is_found_if_it_looks_like_what_is_there() {
        let nearest = |line: &str| Script::parse(line).unwrap_err()[0].error.nearest();
        for (line, word) in [
            ("crush S1", Some("crash")),
            ("corss S1", None),
            ("elcet S1", Some("elect")),
            ("raftglas servers=3", Some("raftglass")),
            ("partiton S1 | S2", Some("partition")),
            ("raftglass sed=7", Some("seed")),
            ("raftglass election=5..6ms", Some("election-timeout")),
            ("drop AppendEntrys S1 S2", Some("AppendEntries")),
            ("bananas", None),
            ("hael S1 S2", Some("heal")),
            ("kill S1", None),
            ("x", None),
            ("expect S1", None),
        ] {
            assert_eq!(nearest(line), word, "{line}");
        }
    }
}
