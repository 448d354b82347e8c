//! How words are spelled by people who mean those of the language.

use super::error::Expected;
use super::quote;
use super::times::{self, length, range};
use raftglass_input::{half_width, is_invisible, is_space, uncoloured};
use raftglass_node::kv::Proposal;
use std::ops::Range;

/// What a line begins with where it was copied from a terminal.
const PROMPTS: [&str; 7] = ["$", "%", ">>>", "❯", "›", "➜", "λ"];

/// What habit puts behind a word.
const STOPS: [char; 4] = [';', ',', '.', '。'];

/// How numbers are compared elsewhere, and here.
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

/// A line that could be read up to a place.
pub(super) struct Stuck<'a> {
    pub(super) line: &'a str,
    /// In bytes.
    pub(super) at: usize,
    /// What would have fitted there.
    pub(super) wanted: &'a [Expected],
    /// The lengths of time before it that have no unit.
    pub(super) unitless: &'a [Range<usize>],
    /// What a zero-width space is.
    pub(super) gap: &'a str,
}

impl Stuck<'_> {
    /// What has to go where, so that the line is what it must mean; `None` if it could mean one thing or another.
    pub(super) fn respelled(&self) -> Option<(Range<usize>, String)> {
        let is_wanted = |expected| self.wanted.contains(&expected);
        if is_wanted(Expected::Escape) || is_wanted(Expected::ClosingQuote) {
            return None;
        }
        let rest = self.line.get(self.at..)?;
        if is_wanted(Expected::PlainText) {
            return self.changed(self.at..self.line.len(), uncoloured(rest).into_owned());
        }
        let word = rest.split(is_space).next().filter(|word| !word.is_empty())?;
        let place = self.at..self.at + word.len();
        let seen = self.seen(word);
        if seen != word {
            return Some((place, seen));
        }
        let before = self.line[..self.at].trim_end_matches(is_space).len();
        if before == 0
            && let Some(begun) = self.begun(word)
        {
            return Some(begun);
        }
        if times::unit(word).is_some() && self.unitless.iter().any(|length| length.end == before) {
            return Some((before..self.at, String::new()));
        }
        self.wanted.iter().find_map(|expected| self.fitting(word, *expected)).or_else(|| self.unstopped(word))
    }

    fn changed(&self, place: Range<usize>, with: String) -> Option<(Range<usize>, String)> {
        (self.line[place.clone()] != with).then_some((place, with))
    }

    /// A word without what nobody sees.
    fn seen(&self, word: &str) -> String {
        let mut seen = String::new();
        for letter in uncoloured(word).chars() {
            match letter {
                '\u{200b}' => seen.push_str(self.gap),
                letter if is_invisible(letter) => {}
                letter => seen.push(letter),
            }
        }
        seen
    }

    /// The sign that a line begins with, with the space behind it that separates it from what is said.
    fn begun(&self, word: &str) -> Option<(Range<usize>, String)> {
        if PROMPTS.contains(&word) {
            return Some((self.at..self.at + word.len(), String::new()));
        }
        if word.starts_with("／／") {
            return Some((self.at..self.at + "／／".len(), "//".to_owned()));
        }
        let first = word.chars().next()?;
        let place = self.at..self.at + first.len_utf8();
        match half_width(first) {
            // Several in a row, or one before another sign, are something else: `>>>>>>>`, `---`.
            sign @ ('>' | '?' | '+' | '-')
                if word[first.len_utf8()..]
                    .starts_with(|next: char| next.is_alphanumeric() || quote::is_opening(next)) =>
            {
                Some((place, format!("{sign} ")))
            }
            sign @ ('>' | '?' | '+' | '-' | '@') => self.changed(place, sign.to_string()),
            _ => None,
        }
    }

    /// The command of `propose S1 set x 5`: whoever writes one for a service has said all of the line.
    fn unquoted(&self) -> Option<(Range<usize>, String)> {
        let command = self.line[self.at..].trim_end_matches(is_space);
        command.parse::<Proposal>().ok()?;
        let mut quoted = String::new();
        quote::write(command, &mut quoted);
        Some((self.at..self.at + command.len(), quoted))
    }

    /// A word without the full stop or comma behind it. A text can end with one.
    fn unstopped(&self, word: &str) -> Option<(Range<usize>, String)> {
        let is_text = |expected: &Expected| matches!(expected, Expected::Text | Expected::Quoted);
        if self.wanted.iter().any(is_text) {
            return None;
        }
        self.changed(self.at..self.at + word.len(), word.trim_end_matches(STOPS).to_owned())
    }

    fn fitting(&self, word: &str, expected: Expected) -> Option<(Range<usize>, String)> {
        let quoted = word.find(quote::is_opening).unwrap_or(word.len());
        let plain: String = word[..quoted].chars().map(half_width).collect();
        let space = if quoted < word.len() { " " } else { "" };
        let place = self.at..self.at + quoted;
        let with = match expected {
            Expected::OneOf(words) => {
                return words.iter().find_map(|known| match *known {
                    "S1" => self.fitting(word, Expected::Server),
                    "c1" => self.fitting(word, Expected::Number { before: "c", min: 0, max: u64::MAX }),
                    known => self.fitting(word, Expected::Word(known)),
                });
            }
            Expected::Word(known) => named(&plain, known)?,
            Expected::Server => server(&plain)?,
            Expected::Number { before, .. } => number(&plain, before)?,
            Expected::Comparison => number(&plain, "").or_else(|| comparison(&plain))?,
            Expected::Duration | Expected::Range | Expected::Wait => return self.length(&plain, place),
            Expected::Entry | Expected::EntryOfTerm { .. } => {
                let colon = word.find([':', '：', '∶'])?;
                let end = colon + word[colon..].chars().next()?.len_utf8();
                let term: String = word[..end].chars().map(half_width).collect();
                return self.changed(self.at..self.at + end, term);
            }
            Expected::Setting => return self.setting(&plain, place),
            Expected::Quoted => return self.unquoted(),
            _ => return None,
        };
        self.changed(place, with + space)
    }

    /// A length of time; its unit may be a word by itself.
    fn length(&self, plain: &str, place: Range<usize>) -> Option<(Range<usize>, String)> {
        let whole = length(plain).or_else(|| range(plain));
        if let Some(changed) = whole.and_then(|length| self.changed(place.clone(), length)) {
            return Some(changed);
        }
        let after = &self.line[place.end..];
        let next = after.trim_start_matches(is_space);
        let is_unit =
            next.split(|letter: char| !letter.is_alphabetic()).next().and_then(times::unit).is_some();
        let is_number = plain.ends_with(|last: char| last.is_ascii_digit());
        (is_unit && is_number && next.len() < after.len())
            .then(|| (place.end..self.line.len() - next.len(), String::new()))
    }

    /// `servers: 3`, `servers = 3` or `servers 3`.
    fn setting(&self, plain: &str, place: Range<usize>) -> Option<(Range<usize>, String)> {
        if let Some((name, value)) = plain.split_once(':')
            && !value.is_empty()
        {
            return Some((place, format!("{name}={value}")));
        }
        let name = plain.trim_end_matches(':');
        let after = self.line[place.end..].trim_start_matches(is_space);
        let value = after.strip_prefix(['=', '＝', ':', '：']).unwrap_or(after).trim_start_matches(is_space);
        let is_known = self.wanted.iter().any(|expected| match expected {
            Expected::OneOf(names) => names.iter().any(|known| is_alike(name, known)),
            _ => false,
        });
        let is_value =
            value.split(is_space).next().is_some_and(|value| !value.is_empty() && !value.contains('='));
        (is_known && is_value).then(|| (place.start..self.line.len() - value.len(), format!("{name}=")))
    }
}

/// Whether two words are the same but for their case and the signs that join their parts.
fn is_alike(one: &str, other: &str) -> bool {
    let letters = |word: &'_ str| -> Vec<char> {
        word.chars()
            .filter(|letter| !matches!(letter, '-' | '_'))
            .map(|letter| letter.to_ascii_lowercase())
            .collect()
    };
    letters(one) == letters(other)
}

/// A word of the language, and what stands right behind it: a setting's value, or how a number compares.
fn named(plain: &str, known: &str) -> Option<String> {
    let known = known.split(' ').next()?;
    let end = plain.find(['=', '<', '>', '!', '≥', '≤', '≠']).filter(|end| *end > 0).unwrap_or(plain.len());
    let (name, rest) = plain.split_at(end);
    let apart = if name == known && !rest.is_empty() { " " } else { "" };
    is_alike(name, known).then(|| format!("{known}{apart}{rest}"))
}

/// `s1`, and what separates it from the next one.
fn server(plain: &str) -> Option<String> {
    if let Some(after) = plain.strip_prefix('|').filter(|after| !after.is_empty()) {
        return Some(format!("| {after}"));
    }
    let digits = plain.strip_prefix(['S', 's'])?;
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

fn number(plain: &str, before: &str) -> Option<String> {
    let small = plain.to_ascii_lowercase();
    let digits = small.strip_prefix(before)?;
    (!digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit())).then(|| small.clone())
}

fn comparison(plain: &str) -> Option<String> {
    let (spelled, known) = COMPARISONS.iter().find(|(spelled, _)| plain.starts_with(spelled))?;
    let rest = &plain[spelled.len()..];
    Some(if rest.is_empty() { (*known).to_owned() } else { format!("{known} {rest}") })
}
