//! Lenient parsing, which corrects unambiguous spelling variants in a line.
//!
//! Phones, Chinese input methods and habits from other languages produce lines such as `Crash s1`,
//! `wait 150 ms` or `raftglass servers＝3`. If a line fails to parse, the position of the error and the input
//! expected there are used to correct the offending word, and parsing is retried. Valid lines are never
//! changed, and neither is free text.

use super::corrections::Corrector;
use super::line_error::{Expected, FoundText, LineError};
use super::lines::Line;
use super::parser_expectations::ParseLog;
use super::pasted::strip_paste_artifacts;
use super::reader::Reader;
use super::record_format::ScriptError;
use super::suggestions::compound_keyword_error;
use raftglass_input::{half_width, is_space};
use std::ops::Range;

/// Maximum number of corrections applied to one line.
const MAX_CORRECTIONS: usize = 64;

/// Maximum length of a line that is corrected. Longer lines were not typed by hand.
const MAX_LINE_BYTES: usize = 4_000;

/// Parses `line` with the parser `read`, retrying with corrections if that fails.
///
/// # Errors
/// Returns a [`LineError`] whose column refers to the original line.
pub(super) fn parse<T>(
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

/// Returns a warning for each nonzero duration without a unit in a script. Lines with syntax errors are
/// skipped.
///
/// Such durations are valid and count microseconds, but the author may have intended milliseconds.
#[must_use]
pub fn unitless(text: &str) -> Vec<ScriptError> {
    let text = strip_paste_artifacts(text);
    let lines = text.lines().enumerate().filter(|(_, line)| line.len() <= MAX_LINE_BYTES && has_number(line));
    lines.flat_map(|(number, line)| unitless_in(line, number + 1)).collect()
}

/// Returns whether any word of `line` could be a duration without a unit, either alone or after `=`.
fn has_number(line: &str) -> bool {
    let is_digit = |letter: char| half_width(letter).is_ascii_digit();
    line.split(is_space)
        .any(|word| word.ends_with(is_digit) && (word.starts_with(is_digit) || word.contains('=')))
}

fn unitless_in(line: &str, number: usize) -> Vec<ScriptError> {
    let read: Parser<'_> = &|reader| Line::read(reader).map(|_| ());
    let Ok(corrected) = correct(line, read) else { return Vec::new() };
    let log = ParseLog::default();
    // Cannot fail: the corrected line has already been parsed.
    read(&mut Reader::with_log(&corrected.text, &log)).ok();
    let to_warning = |at: Range<usize>| {
        let column = corrected.text[..at.start].chars().count() + 1;
        let error =
            LineError { column, found: FoundText::text(&corrected.text[at]), expected: Expected::Duration };
        ScriptError { line: number, error: corrected.map_to_original(line, error) }
    };
    log.unitless().into_iter().map(to_warning).collect()
}

pub(super) type Parser<'a> = &'a dyn Fn(&mut Reader<'_>) -> Result<(), LineError>;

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
