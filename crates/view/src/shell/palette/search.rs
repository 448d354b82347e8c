//! The palette's fuzzy search of commands, lessons and answers: by prefix, by stemmed words, and by letters in order.

use super::CommandName;

/// Minimum number of characters at which a typed prefix matches a word, and ranks page commands before script
/// completions.
pub(super) const MIN_PREFIX: usize = 3;

const STOP_WORDS: &[&str] = &[
    "a", "about", "an", "and", "are", "at", "be", "been", "between", "but", "by", "can", "could", "did",
    "do", "does", "each", "for", "from", "get", "gets", "give", "happen", "happens", "has", "have", "how",
    "i", "if", "in", "is", "it", "its", "just", "may", "me", "mean", "means", "might", "must", "my", "need",
    "needs", "of", "on", "one", "or", "should", "show", "so", "some", "tell", "than", "that", "the", "their",
    "them", "then", "there", "they", "this", "to", "use", "used", "was", "we", "were", "what", "when",
    "where", "which", "while", "who", "whom", "why", "will", "with", "work", "works", "would", "you", "your",
];

/// Chinese stop words, removed in this order (longer ones first) because Chinese has no spaces between words.
const CHINESE_STOP_WORDS: &str = "为什么 是什么 什么样 怎么样 什么 怎么 怎样 如何 为何 哪些 哪个 多少 可以 应该 需要 \
    一个 一台 时候 会不会 能不能 是否 的 了 吗 呢 是 有 会 能 要 和 与 在 把 被 个";

/// Words that begin a question, even if they look like typos of script verbs.
pub(super) const QUESTION_WORDS: [&str; 8] = ["what", "when", "why", "how", "who", "which", "can", "does"];

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Index {
    entries: Vec<Entry>,
}

#[derive(Clone, PartialEq, Debug)]
struct Entry {
    name: String,
    /// Tokens of the entry's name, synonyms and description.
    words: [Vec<String>; 3],
}

/// The weight of a search match in an entry's name, synonyms and description.
const WEIGHTS: [f64; 3] = [1.0, 1.0, 0.4];
/// Score bonus if the query contains all words of an entry's name, scaled down if it contains only some.
const WHOLE_NAME_BONUS: f64 = 0.2;
/// Score bonus that ranks FAQ answers above other search results with the same words.
const ANSWER_BONUS: f64 = 0.1;
/// Minimum score at which a partial match is listed as related. A query that is matched entirely scores 1.
const MIN_SCORE: f64 = 0.4;
/// Minimum score at which a partial match is listed as related, as a fraction of the best score.
const MIN_SHARE_OF_BEST: f64 = 0.6;
const MAX_RELATED: usize = 8;

/// Search results, as indexes into the names passed to `Index::new`.
#[derive(Default)]
pub(super) struct Matches {
    /// Names that begin with the query.
    pub(super) prefix_matches: Vec<usize>,
    /// Entries that contain all words of the query, best first, followed by names that contain its letters in
    /// order.
    pub(super) full_matches: Vec<usize>,
    /// Entries that contain some words of the query, best first.
    pub(super) related: Vec<usize>,
}

impl Index {
    pub(super) fn new(names: &[CommandName]) -> Index {
        Index {
            entries: names.iter().map(|name| Entry::new([&name.name, name.synonyms, &name.about])).collect(),
        }
    }

    pub(super) fn find(&self, query: &str) -> Matches {
        let query = query.to_lowercase();
        let (prefix_matches, others): (Vec<_>, Vec<_>) =
            self.entries.iter().enumerate().partition(|(_, entry)| entry.name.starts_with(&query));
        let mut found = Matches {
            prefix_matches: prefix_matches.iter().map(|(number, _)| *number).collect(),
            ..Matches::default()
        };
        if query.is_empty() {
            return found;
        }
        let parsed_query = Query::new(&query, &self.entries);
        let mut scored: Vec<(f64, bool, usize)> = others
            .iter()
            .map(|(number, entry)| (parsed_query.score(entry), parsed_query.is_contained_in(entry), *number))
            .filter(|(score, ..)| *score > 0.0)
            .collect();
        scored.sort_by(|one, other| other.0.total_cmp(&one.0));
        found.full_matches = scored.iter().filter(|(_, all, _)| *all).map(|(.., number)| *number).collect();
        let letters = others.iter().filter(|(number, entry)| {
            !found.full_matches.contains(number) && is_subsequence(&query, &entry.name)
        });
        let letters = letters.map(|(number, _)| *number).collect::<Vec<_>>();
        found.full_matches.extend(letters);
        let min_score =
            scored.first().map_or(MIN_SCORE, |(best, ..)| MIN_SCORE.max(best * MIN_SHARE_OF_BEST));
        let related = scored.iter().filter(|(score, ..)| *score >= min_score);
        found.related = related.map(|(.., number)| *number).take(MAX_RELATED).collect();
        found
    }
}

impl Entry {
    fn new(texts: [&str; 3]) -> Entry {
        Entry { name: texts[0].to_lowercase(), words: texts.map(|text| tokenize(&text.to_lowercase())) }
    }

    /// Returns the search weight of the best field (name, synonyms or description) that contains `word`, or 0
    /// if none does.
    fn weight(&self, word: &str) -> f64 {
        let has = |words: &[String]| words.iter().any(|own| word_matches(word, own));
        self.words.iter().zip(WEIGHTS).find(|(words, _)| has(words)).map_or(0.0, |(_, weight)| weight)
    }
}

/// Returns whether each word of the query occurs in one of the texts.
pub(super) fn matches_all_words(query: &str, texts: [&str; 3]) -> bool {
    let entry = Entry::new(texts);
    let query_words = tokenize(&query.to_lowercase());
    !query_words.is_empty() && query_words.iter().all(|word| entry.weight(word) > 0.0)
}

struct Query {
    /// Each token with its rarity (inverse document frequency).
    words: Vec<(String, f64)>,
    /// The sum of the tokens' rarities (inverse document frequencies), which normalizes scores.
    total_rarity: f64,
}

impl Query {
    fn new(query: &str, entries: &[Entry]) -> Query {
        let with_rarity = |word: String| {
            let frequency = entries.iter().filter(|entry| entry.weight(&word) > 0.0).count();
            (word, ((entries.len() + 1) as f64 / (frequency + 1) as f64).ln() + 0.1)
        };
        let words: Vec<(String, f64)> = tokenize(query).into_iter().map(with_rarity).collect();
        let total_rarity = words.iter().map(|(_, rarity)| rarity).sum();
        Query { words, total_rarity }
    }

    fn is_contained_in(&self, entry: &Entry) -> bool {
        !self.words.is_empty() && self.words.iter().all(|(word, _)| entry.weight(word) > 0.0)
    }

    /// Returns an entry's relevance to the query, or 0 if it contains none of the query's words.
    fn score(&self, entry: &Entry) -> f64 {
        let found: f64 = self.words.iter().map(|(word, rarity)| rarity * entry.weight(word)).sum();
        let name_words = &entry.words[0];
        let matched_words = name_words
            .iter()
            .filter(|own| self.words.iter().any(|(word, _)| word_matches(word, own)))
            .count();
        if found == 0.0 {
            return 0.0;
        }
        let answer = if entry.words.iter().all(|words| !words.is_empty()) { ANSWER_BONUS } else { 0.0 };
        found / self.total_rarity
            + WHOLE_NAME_BONUS * matched_words as f64 / name_words.len().max(1) as f64
            + answer
    }
}

/// Returns whether `typed` is `word` or a prefix of it. Chinese characters match anywhere in the word.
fn word_matches(typed: &str, word: &str) -> bool {
    if typed.is_ascii() {
        word == typed || typed.len() >= MIN_PREFIX && word.starts_with(typed)
    } else {
        word.contains(typed)
    }
}

/// Splits a text into word stems, without stop words. Chinese is split into bigrams.
fn tokenize(text: &str) -> Vec<String> {
    let mut text = text.to_owned();
    if !text.is_ascii() {
        for stop_word in CHINESE_STOP_WORDS.split(' ') {
            text = text.replace(stop_word, " ");
        }
    }
    let mut words = Vec::new();
    for word in text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()) {
        let parts = word.chars().collect::<Vec<_>>();
        for segment in parts.chunk_by(|one, next| one.is_ascii() == next.is_ascii()) {
            if segment[0].is_ascii() {
                let word: String = segment.iter().collect();
                if !STOP_WORDS.contains(&&*word) {
                    words.push(stem(&word));
                }
            } else {
                words.extend(segment.windows(2.min(segment.len())).map(String::from_iter));
            }
        }
    }
    words
}

/// Strips a word's ending, so that “replicates”, “replicated” and “replication” have the same stem.
fn stem(word: &str) -> String {
    let strip_ending = |word: &str, endings: &[(&str, &str)]| {
        let cut = |(end, replacement): &(&str, &str)| {
            Some(word.strip_suffix(end).filter(|rest| rest.len() >= 3)?.to_owned() + replacement)
        };
        endings.iter().find_map(cut).unwrap_or_else(|| word.to_owned())
    };
    let word = strip_ending(word, &[("ies", "y"), ("ied", "y"), ("ss", "ss"), ("us", "us"), ("s", "")]);
    let word = strip_ending(&word, &[("ing", ""), ("ed", ""), ("ion", "")]);
    let word = strip_ending(&word, &[("ion", ""), ("e", "")]);
    // Drop a doubled last letter, so that “committed” and “commit” have the same stem.
    let mut last = word.chars().rev();
    let doubled = last.next() == last.next() && word.len() > 3;
    if doubled { word[..word.len() - 1].to_owned() } else { word }
}

/// Returns whether a name begins with the query's first letter and contains its other letters in order.
fn is_subsequence(query: &str, name: &str) -> bool {
    let mut letters = name.chars();
    let all = query.chars().all(|wanted| letters.any(|letter| letter == wanted));
    let same_initial = query.chars().next() == name.chars().next();
    all && same_initial && query.chars().count() >= MIN_PREFIX && !query.contains(' ')
}

#[cfg(test)]
mod tests;
