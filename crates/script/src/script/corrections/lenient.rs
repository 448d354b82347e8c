//! Lenient parsing, which corrects unambiguous spelling variants in a line.
//!
//! Phones, Chinese input methods and habits from other languages produce lines such as `Crash s1`,
//! `wait 150 ms` or `raftglass servers＝3`. If a line fails to parse, the position of the error and the input
//! expected there are used to correct the offending word, and parsing is retried. Valid lines are never
//! changed, and neither is free text.

use super::remedies::Remedy;
use super::rules::Corrector;
use super::suggestions::compound_keyword_error;
use crate::script::syntax::line_error::{Expected, FoundText, LineError};
use crate::script::syntax::lines::Line;
use crate::script::syntax::parser_expectations::ParseLog;
use crate::script::syntax::reader::{Reader, Word};
use std::ops::Range;

/// Maximum number of corrections applied to one line.
const MAX_CORRECTIONS: usize = 64;

/// Maximum length of a line that is corrected. Longer lines were not typed by hand.
const MAX_LINE_BYTES: usize = 4_000;

/// Parses `line` with the parser `read`, retrying with corrections if that fails.
///
/// # Errors
/// Returns a [`LineError`] whose column refers to the original line.
pub(crate) fn parse<T>(
    line: &str,
    read: impl Fn(&mut Reader<'_>) -> Result<T, LineError>,
) -> Result<T, LineError> {
    read(&mut Reader::new(line)).or_else(|error| {
        if line.len() > MAX_LINE_BYTES {
            return Err(error);
        }
        let corrected = correct(line, &|reader| read(reader).map(|_| ()))?;
        read(&mut Reader::new(&corrected.text))
    })
}

/// Returns the error for the first nonzero duration without a unit in a valid line.
pub(crate) fn missing_unit(line: &str) -> Option<LineError> {
    let (corrected, durations) = find_unitless(line)?;
    let at = durations.into_iter().next()?;
    let word = Word { text: &corrected.text[at.clone()], at: at.start };
    let error = Reader::new(&corrected.text).error(word, Expected::Remedy(Remedy::Unit));
    // The message appends units to the found text, so that must be without typos, as in `wait 20.`.
    Some(LineError { found: error.found.clone(), ..corrected.map_to_original(line, error) })
}

/// Appends `us` to each nonzero duration without a unit, so that a stored script is also valid as a typed one.
#[doc(hidden)]
#[must_use]
pub fn with_units(text: &str) -> String {
    let mut result = String::new();
    for line in text.split_inclusive('\n') {
        let content = line.trim_end_matches(['\r', '\n']);
        match find_unitless(content) {
            Some((mut corrected, durations)) => {
                durations.iter().rev().for_each(|at| corrected.text.insert_str(at.end, "us"));
                result.extend([&corrected.text, &line[content.len()..]]);
            }
            None => result.push_str(line),
        }
    }
    result
}

/// Returns the corrected line, and the byte ranges of its nonzero durations without a unit. Returns `None` if it has
/// none, or is invalid.
fn find_unitless(line: &str) -> Option<(CorrectedLine, Vec<Range<usize>>)> {
    let read: Parser<'_> = &|reader| Line::read(reader).map(|_| ());
    parse(line, read).ok()?;
    let corrected = correct(line, read).ok()?;
    let log = ParseLog::default();
    read(&mut Reader::with_log(&corrected.text, &log)).ok()?;
    let durations = log.unitless();
    (!durations.is_empty()).then_some((corrected, durations))
}

pub(crate) type Parser<'a> = &'a dyn Fn(&mut Reader<'_>) -> Result<(), LineError>;

fn correct(line: &str, read: Parser<'_>) -> Result<CorrectedLine, LineError> {
    CorrectedLine::of(line, read, "").or_else(|error| {
        // A zero-width space may be the only separator between two words, so retry with it as a space.
        let spaced = if line.contains('\u{200b}') { CorrectedLine::of(line, read, " ").ok() } else { None };
        spaced.ok_or(error)
    })
}

/// A corrected line, with a mapping back to the original.
struct CorrectedLine {
    text: String,
    /// For each character of `text` and for its end, the character offset in the original line.
    offsets: Vec<usize>,
}

impl CorrectedLine {
    /// Corrects `line` until it parses. Zero-width spaces are replaced with `zero_width_space`.
    fn of(line: &str, read: Parser<'_>, zero_width_space: &str) -> Result<CorrectedLine, LineError> {
        let mut corrected =
            CorrectedLine { text: line.to_owned(), offsets: (0..=line.chars().count()).collect() };
        for attempt in 0..=MAX_CORRECTIONS {
            let log = ParseLog::default();
            let Err(error) = read(&mut Reader::with_log(&corrected.text, &log)) else { return Ok(corrected) };
            let at = corrected
                .text
                .char_indices()
                .nth(error.column - 1)
                .map_or(corrected.text.len(), |(at, _)| at);
            let (expected, unitless) = (log.expected_at(at), log.unitless());
            let corrector = Corrector {
                line: &corrected.text,
                at,
                expected: &expected,
                unitless: &unitless,
                zero_width_space,
            };
            match corrector.correction().filter(|_| attempt < MAX_CORRECTIONS) {
                Some((range, replacement)) => corrected.replace(range, &replacement),
                None => {
                    let error = compound_keyword_error(&corrected.text, at, read).unwrap_or(error);
                    return Err(corrected.map_to_original(line, error));
                }
            }
        }
        Ok(corrected)
    }

    fn replace(&mut self, range: Range<usize>, replacement: &str) {
        let from = self.text[..range.start].chars().count();
        let to = from + self.text[range.clone()].chars().count();
        let last = to.max(from + 1) - 1;
        let offsets: Vec<usize> = replacement
            .chars()
            .enumerate()
            .map(|(number, _)| self.offsets[last.min(from + number)])
            .collect();
        self.offsets.splice(from..to, offsets);
        self.text.replace_range(range, replacement);
    }

    /// Maps the column and the found text of `error` back to the original line.
    fn map_to_original(&self, line: &str, error: LineError) -> LineError {
        let original_offset = |characters: usize| self.offsets[characters.min(self.offsets.len() - 1)];
        let before = original_offset(error.column - 1);
        let found = match error.found {
            FoundText::End => FoundText::End,
            FoundText::Text(text) => {
                let length =
                    original_offset(error.column - 1 + text.chars().count()).saturating_sub(before).max(1);
                FoundText::text(&line.chars().skip(before).take(length).collect::<String>())
            }
        };
        LineError { column: before + 1, found, ..error }
    }
}
