//! "Did you mean" suggestions for misspelled keywords, and clearer errors for other common mistakes.

use super::lenient::Parser;
use crate::script::syntax::keyword::{Keyword, TextArgument};
use crate::script::syntax::line_error::{Expected, FoundText, LineError};
use crate::script::syntax::parser_expectations::ParseLog;
use crate::script::syntax::quote;
use crate::script::syntax::reader::{Reader, Word};
use raftglass_input::{closing_quotes, half_width, is_space};
use std::cmp::Reverse;
use strsim::osa_distance;

/// Maximum edit distance between a misspelled word and the keyword suggested for it. Short words have a lower
/// limit, because almost any other short word is this close.
const MAX_TYPOS: usize = 2;
const MAX_TYPOS_IN_SHORT_WORD: usize = 1;
const SHORT_WORD_CHARS: usize = 4;

/// Minimum length of a keyword that is recognized although it is both split into words and misspelled.
const LONG_KEYWORD_CHARS: usize = 10;

impl LineError {
    /// Returns the expected keyword that is most similar to the found text, or `None` if none is similar
    /// enough.
    #[must_use]
    pub fn nearest(&self) -> Option<&'static str> {
        let (FoundText::Text(found), Expected::OneOf(words)) = (&self.found, self.expected) else {
            return None;
        };
        // For a setting, compare only the name.
        let name = letters(found.split('=').next().unwrap_or_default());
        let typos = |word: &str| {
            let word = letters(word);
            if is_abbreviation(&word, &name) { 1 } else { osa_distance(&word, &name) }
        };
        let nearest = words.iter().map(|word| (typos(word), *word)).min()?;
        let length = name.chars().count();
        let max_typos = if length <= SHORT_WORD_CHARS { MAX_TYPOS_IN_SHORT_WORD } else { MAX_TYPOS };
        (nearest.0 <= max_typos && nearest.0 < length).then_some(nearest.1)
    }
}

/// Returns a more helpful error for a `line` that fails to parse at byte offset `at`, if a keyword is split
/// into words there, as in `leader completeness`, or lacks its `-all`.
pub(crate) fn compound_keyword_error(line: &str, at: usize, read: Parser<'_>) -> Option<LineError> {
    // The keyword's first word may be valid by itself, as in `heal all`.
    let previous = line[..at].trim_end_matches(is_space).trim_end_matches(|letter| !is_space(letter)).len();
    [previous, at].into_iter().find_map(|start| {
        let keywords = keywords_after(&line[..start], read)?;
        let rest = line[start..].trim_end_matches(is_space);
        let (text, keywords) = if at == line.len() {
            let all = keywords.iter().find(|keyword| keyword.strip_suffix("-all") == Some(rest))?;
            (rest, std::slice::from_ref(all))
        } else {
            (split_keyword(rest, keywords).filter(|text| start + text.len() > at)?, keywords)
        };
        Some(Reader::new(line).error(Word { text, at: start }, Expected::OneOf(keywords)))
    })
}

/// Returns the keywords that may follow `prefix`, by parsing it with an invalid word appended.
fn keywords_after(prefix: &str, read: Parser<'_>) -> Option<&'static [&'static str]> {
    let log = ParseLog::default();
    read(&mut Reader::with_log(&format!("{prefix}_"), &log)).err()?;
    log.expected_at(prefix.len()).into_iter().rev().find_map(|expected| match expected {
        Expected::OneOf(keywords) => Some(keywords),
        _ => None,
    })
}

/// Returns the first words of `text` that best match one of `keywords`, if they are at least two.
fn split_keyword<'a>(text: &'a str, keywords: &[&str]) -> Option<&'a str> {
    let positions = text.char_indices().chain([(text.len(), ' ')]).take(FoundText::MAX_CHARS + 1);
    let matches = positions.filter(|(_, next)| is_space(*next) || *next == '=').filter_map(|(end, _)| {
        let name = letters(&text[..end]);
        let max_typos = if name.chars().count() < LONG_KEYWORD_CHARS { 0 } else { MAX_TYPOS };
        let similar = keywords.iter().filter(|keyword| keyword.len() + max_typos >= name.len());
        let typos = similar.map(|keyword| osa_distance(&letters(keyword), &name)).min()?;
        (typos <= max_typos).then_some((typos, Reverse(end)))
    });
    let (_, Reverse(end)) = matches.min()?;
    Some(text[..end].trim_end_matches(is_word_separator)).filter(|words| words.contains(is_space))
}

/// Returns `text` in half-width lowercase, without word separators.
fn letters(text: &str) -> String {
    let letters = text.chars().map(half_width).filter(|letter| !is_word_separator(*letter));
    letters.map(|letter| letter.to_ascii_lowercase()).collect()
}

fn is_word_separator(letter: char) -> bool {
    is_space(letter) || matches!(letter, '-' | '_')
}

/// Returns the error for a `line` that fails to parse, if its sentence contains a quotation mark that is not
/// escaped, as in `because "It is a "stale" read."`.
pub(crate) fn inner_quote_error(line: &str) -> Option<LineError> {
    let mut reader = Reader::new(line);
    let typed = letters(reader.word().text);
    let keyword = Keyword::WORDS.iter().find(|word| letters(word) == typed)?;
    let start = reader.peek().at;
    let quotes = closing_quotes(line[start..].chars().next()?)?;
    let (_, length) = quote::read(&line[start..]).ok()?;
    let (sentence, rest) = line.split_at(start + length);
    let is_cut_short = Keyword::text_argument(keyword) == TextArgument::Sentence
        && rest.contains(quotes)
        && letters(Reader::new(rest).word().text) != "when";
    let (at, _) = sentence.char_indices().next_back().filter(|_| is_cut_short)?;
    Some(reader.error(Word { text: &line[at..], at }, Expected::EscapedQuote))
}

fn is_abbreviation(word: &str, name: &str) -> bool {
    name.chars().count() > MAX_TYPOS && word != name && word.starts_with(name)
}

#[cfg(test)]
mod tests {
    use crate::script::Script;

    #[test]
    fn suggests_similar_keyword() {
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
