//! Correction rules for lenient parsing: case, character width, prompts, punctuation and units.

use super::lenient_durations::{self, normalize_duration, normalize_range};
use crate::script::syntax::line_error::Expected;
use crate::script::syntax::quote;
use raftglass_input::{half_width, is_invisible, is_space, uncoloured};
use raftglass_node::kv::Proposal;
use std::ops::Range;

/// The characters that are typed between an entry's term and its command.
const COLONS: [char; 3] = [':', '：', '∶'];

/// Shell prompts that may precede a line copied from a terminal.
const PROMPTS: [&str; 7] = ["$", "%", ">>>", "❯", "›", "➜", "λ"];

/// Punctuation that people habitually type after a word.
const TRAILING_PUNCTUATION: [char; 4] = [';', ',', '.', '。'];

/// Accepted spellings of comparison operators, each with its canonical form.
const COMPARISONS: [(&str, &str); 13] = [
    ("≥", ">="),
    ("≤", "<="),
    ("≠", "!="),
    ("=>", ">="),
    ("=<", "<="),
    ("==", "="),
    ("<>", "!="),
    (">=", ">="),
    ("<=", "<="),
    ("!=", "!="),
    ("=", "="),
    (">", ">"),
    ("<", "<"),
];

/// Finds a correction for a line that failed to parse at a known position.
pub(crate) struct Corrector<'a> {
    pub(crate) line: &'a str,
    /// Byte offset of the parse error.
    pub(crate) at: usize,
    /// The input that the parser would have accepted at `at`.
    pub(crate) expected: &'a [Expected],
    /// Byte ranges of the durations without a unit that were parsed before the error.
    pub(crate) unitless: &'a [Range<usize>],
    /// Replacement for zero-width spaces: nothing, or a space.
    pub(crate) zero_width_space: &'a str,
}

impl Corrector<'_> {
    /// Returns a byte range and its replacement, or `None` if there is no unambiguous correction.
    pub(crate) fn correction(&self) -> Option<(Range<usize>, String)> {
        let is_expected = |expected| self.expected.contains(&expected);
        if is_expected(Expected::Escape) || is_expected(Expected::ClosingQuote) {
            return None;
        }
        let rest = self.line.get(self.at..)?;
        if is_expected(Expected::PlainText) {
            return self.replacement_if_changed(self.at..self.line.len(), uncoloured(rest).into_owned());
        }
        let word = rest.split(is_space).next().filter(|word| !word.is_empty())?;
        let span = self.at..self.at + word.len();
        let visible = self.strip_invisible(word);
        if visible != word {
            return Some((span, visible));
        }
        let before = self.line[..self.at].trim_end_matches(is_space).len();
        if before == 0
            && let Some(correction) = self.correct_line_start(word)
        {
            return Some(correction);
        }
        if lenient_durations::unit(word).is_some() && self.unitless.iter().any(|length| length.end == before)
        {
            return Some((before..self.at, String::new()));
        }
        self.expected
            .iter()
            .find_map(|expected| self.correct_to(word, *expected))
            .or_else(|| self.strip_punctuation(word))
    }

    fn replacement_if_changed(
        &self,
        span: Range<usize>,
        replacement: String,
    ) -> Option<(Range<usize>, String)> {
        (self.line[span.clone()] != replacement).then_some((span, replacement))
    }

    /// Returns `word` without terminal color codes and invisible characters.
    fn strip_invisible(&self, word: &str) -> String {
        let mut visible = String::new();
        for letter in uncoloured(word).chars() {
            match letter {
                '\u{200b}' => visible.push_str(self.zero_width_space),
                letter if is_invisible(letter) => {}
                letter => visible.push(letter),
            }
        }
        visible
    }

    /// Corrects the start of a line: removes a shell prompt, normalizes a full-width marker, or adds the
    /// space after a marker such as `>`. Returns a byte range and its replacement, or `None` if none of these
    /// applies.
    fn correct_line_start(&self, word: &str) -> Option<(Range<usize>, String)> {
        if PROMPTS.contains(&word) {
            return Some((self.at..self.at + word.len(), String::new()));
        }
        if word.starts_with("／／") {
            return Some((self.at..self.at + "／／".len(), "//".to_owned()));
        }
        let first = word.chars().next()?;
        let span = self.at..self.at + first.len_utf8();
        match half_width(first) {
            // A marker followed by more punctuation, as in `>>>>>>>` or `---`, is not a note or an answer.
            marker @ ('>' | '?' | '!' | '+' | '-')
                if word[first.len_utf8()..]
                    .starts_with(|next: char| next.is_alphanumeric() || quote::is_opening(next)) =>
            {
                Some((span, format!("{marker} ")))
            }
            marker @ ('>' | '?' | '!' | '+' | '-' | '@') => {
                self.replacement_if_changed(span, marker.to_string())
            }
            _ => None,
        }
    }

    /// Quotes the rest of the line if it is a valid key-value command, as in `propose S1 set x 5`. Returns
    /// the byte range and its replacement.
    fn quote_command(&self) -> Option<(Range<usize>, String)> {
        let command = self.line[self.at..].trim_end_matches(is_space);
        command.parse::<Proposal>().ok()?;
        Some((self.at..self.at + command.len(), quote::quoted(command)))
    }

    /// Returns the byte range of `word` and the word without trailing punctuation. Returns `None` if it has
    /// none, or if free text is expected, which may end with punctuation.
    fn strip_punctuation(&self, word: &str) -> Option<(Range<usize>, String)> {
        let is_text = |expected: &Expected| matches!(expected, Expected::Text | Expected::Quoted);
        if self.expected.iter().any(is_text) {
            return None;
        }
        self.replacement_if_changed(
            self.at..self.at + word.len(),
            word.trim_end_matches(TRAILING_PUNCTUATION).to_owned(),
        )
    }

    fn correct_to(&self, word: &str, expected: Expected) -> Option<(Range<usize>, String)> {
        let quoted = word.find(quote::is_opening).unwrap_or(word.len());
        let normalized: String = word[..quoted].chars().map(half_width).collect();
        let space = if quoted < word.len() { " " } else { "" };
        let span = self.at..self.at + quoted;
        let replacement = match expected {
            Expected::OneOf(words) => {
                return words.iter().find_map(|known| match *known {
                    "S1" => self.correct_to(word, Expected::Server),
                    "c1" => self.correct_to(word, Expected::Number { before: "c", min: 0, max: u64::MAX }),
                    known => self.correct_to(word, Expected::Word(known)),
                });
            }
            Expected::Word(known) => correct_keyword(&normalized, known)?,
            Expected::Server => correct_server(&normalized)?,
            Expected::Number { before, .. } => correct_number(&normalized, before)?,
            Expected::Comparison => {
                correct_number(&normalized, "").or_else(|| correct_comparison(&normalized))?
            }
            Expected::Duration | Expected::Range | Expected::Wait => {
                return self.correct_duration(&normalized, span);
            }
            Expected::EntryOfTerm { .. } if !word.contains(COLONS) => correct_number(&normalized, "")?,
            Expected::Entry | Expected::EntryOfTerm { .. } => {
                let colon = word.find(COLONS)?;
                let end = colon + word[colon..].chars().next()?.len_utf8();
                let term: String = word[..end].chars().map(half_width).collect();
                return self.replacement_if_changed(self.at..self.at + end, term);
            }
            Expected::Setting => return self.correct_setting(&normalized, span),
            Expected::Quoted => return self.quote_command(),
            _ => return None,
        };
        self.replacement_if_changed(span, replacement + space)
    }

    /// Returns a byte range and its replacement that correct a duration or a range, whose unit may be a
    /// separate word. `normalized` is the word at `span` in half-width characters.
    fn correct_duration(&self, normalized: &str, span: Range<usize>) -> Option<(Range<usize>, String)> {
        let whole = normalize_duration(normalized).or_else(|| normalize_range(normalized));
        if let Some(correction) = whole.and_then(|length| self.replacement_if_changed(span.clone(), length)) {
            return Some(correction);
        }
        let after = &self.line[span.end..];
        let next = after.trim_start_matches(is_space);
        let is_unit = next
            .split(|letter: char| !letter.is_alphabetic())
            .next()
            .and_then(lenient_durations::unit)
            .is_some();
        let is_number = normalized.ends_with(|last: char| last.is_ascii_digit());
        (is_unit && is_number && next.len() < after.len())
            .then(|| (span.end..self.line.len() - next.len(), String::new()))
    }

    /// Returns a byte range and its replacement that rewrite `servers: 3`, `servers = 3` or `servers 3` as
    /// `servers=3`. `normalized` is the word at `span` in half-width characters.
    fn correct_setting(&self, normalized: &str, span: Range<usize>) -> Option<(Range<usize>, String)> {
        if let Some((name, value)) = normalized.split_once(':')
            && !value.is_empty()
        {
            return Some((span, format!("{name}={value}")));
        }
        let name = normalized.trim_end_matches(':');
        let after = self.line[span.end..].trim_start_matches(is_space);
        let value = after.strip_prefix(['=', '＝', ':', '：']).unwrap_or(after).trim_start_matches(is_space);
        let is_known = self.expected.iter().any(|expected| match expected {
            Expected::OneOf(names) => names.iter().any(|known| eq_ignoring_style(name, known)),
            _ => false,
        });
        let is_value =
            value.split(is_space).next().is_some_and(|value| !value.is_empty() && !value.contains('='));
        (is_known && is_value).then(|| (span.start..self.line.len() - value.len(), format!("{name}=")))
    }
}

/// Returns whether two words are equal, ignoring case, hyphens and underscores.
fn eq_ignoring_style(one: &str, other: &str) -> bool {
    let letters = |word: &'_ str| -> Vec<char> {
        word.chars()
            .filter(|letter| !matches!(letter, '-' | '_'))
            .map(|letter| letter.to_ascii_lowercase())
            .collect()
    };
    letters(one) == letters(other)
}

/// Corrects a variant spelling of the keyword `known`, keeping an attached value or comparison. Returns
/// `None` if `normalized` is another word.
fn correct_keyword(normalized: &str, known: &str) -> Option<String> {
    let known = known.split(' ').next()?;
    let end = normalized
        .find(['=', '<', '>', '!', '≥', '≤', '≠'])
        .filter(|end| *end > 0)
        .unwrap_or(normalized.len());
    let (name, rest) = normalized.split_at(end);
    let separator = if name == known && !rest.is_empty() { " " } else { "" };
    eq_ignoring_style(name, known).then(|| format!("{known}{separator}{rest}"))
}

/// Corrects a server ID such as `s1`, and a separator attached to it. Returns `None` if `normalized` is not a
/// server ID.
fn correct_server(normalized: &str) -> Option<String> {
    if let Some(after) = normalized.strip_prefix('|').filter(|after| !after.is_empty()) {
        return Some(format!("| {after}"));
    }
    let digits = normalized.strip_prefix(['S', 's'])?;
    let end = digits.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(digits.len());
    let (number, rest) = digits.split_at(end);
    let rest = match rest.chars().next() {
        None => String::new(),
        Some('|') => format!(" {rest}"),
        Some(',' | ';') => format!(" {}", &rest[1..]),
        Some(_) => return None,
    };
    (!number.is_empty()).then(|| format!("S{number}{rest}"))
}

fn correct_number(normalized: &str, before: &str) -> Option<String> {
    let lowercase = normalized.to_ascii_lowercase();
    let digits = lowercase.strip_prefix(before)?;
    (!digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit())).then(|| lowercase.clone())
}

fn correct_comparison(normalized: &str) -> Option<String> {
    let (variant, known) = COMPARISONS.iter().find(|(variant, _)| normalized.starts_with(variant))?;
    let rest = &normalized[variant.len()..];
    Some(if rest.is_empty() { (*known).to_owned() } else { format!("{known} {rest}") })
}
