//! A line as it was meant.
//!
//! Whoever types on a phone, with a Chinese input method or after years of another language writes `Crash s1`, `wait
//! 150 ms` or `raftglass servers＝3`. A line that cannot be read as it stands is spelled again: the reader says where it
//! came to an end and what it looked for there, and where that is what the word must mean, it goes in its place. So a line
//! that can be read is never touched, and neither is a text that somebody has to say.

use super::error::{Expected, FoundText, LineError};
use super::lines::Line;
use super::pasted::as_written;
use super::reader::Reader;
use super::reader_notes::ReaderNotes;
use super::record::ScriptError;
use super::spelling::Stuck;
use raftglass_input::{half_width, is_space};
use std::ops::Range;

/// So many times a line is spelled again.
const MOST: usize = 64;

/// A longer line was typed by nobody.
const LONGEST: usize = 4_000;

/// Reads a line.
///
/// # Errors
/// [`LineError`] at its place in the line as it stands.
pub(super) fn read<T>(
    line: &str,
    read: impl Fn(&mut Reader<'_>) -> Result<T, LineError>,
) -> Result<T, LineError> {
    read(&mut Reader::new(line)).or_else(|error| {
        if line.len() > LONGEST {
            return Err(error);
        }
        let spelled = spelled(line, &|reader| read(reader).map(|_| ()))?;
        read(&mut Reader::new(&spelled.text))
    })
}

/// The lengths of time without a unit in a script, but for those in lines with mistakes. They are none: such a number counts
/// microseconds. But perhaps milliseconds were meant, so they can be pointed out at their places.
#[must_use]
pub fn unitless(text: &str) -> Vec<ScriptError> {
    let text = as_written(text);
    let lines = text.lines().enumerate().filter(|(_, line)| line.len() <= LONGEST && has_number(line));
    lines.flat_map(|(number, line)| unitless_in(line, number + 1)).collect()
}

/// Whether one of its words could be such a length, or have one behind its `=`.
fn has_number(line: &str) -> bool {
    let is_digit = |letter: char| half_width(letter).is_ascii_digit();
    line.split(is_space)
        .any(|word| word.ends_with(is_digit) && (word.starts_with(is_digit) || word.contains('=')))
}

fn unitless_in(line: &str, number: usize) -> Vec<ScriptError> {
    let read: Read<'_> = &|reader| Line::read(reader).map(|_| ());
    let Ok(spelled) = spelled(line, read) else { return Vec::new() };
    let heard = ReaderNotes::default();
    // It has been read before.
    read(&mut Reader::heard_by(&spelled.text, &heard)).ok();
    let told = |at: Range<usize>| {
        let column = spelled.text[..at.start].chars().count() + 1;
        let error =
            LineError { column, found: FoundText::text(&spelled.text[at]), expected: Expected::Duration };
        ScriptError { line: number, error: spelled.as_it_stands(line, error) }
    };
    heard.unitless().into_iter().map(told).collect()
}

type Read<'a> = &'a dyn Fn(&mut Reader<'_>) -> Result<(), LineError>;

fn spelled(line: &str, read: Read<'_>) -> Result<Spelled, LineError> {
    Spelled::of(line, read, "").or_else(|error| {
        // Between two words it is the space that it is called, though nobody sees it.
        let spaced = if line.contains('\u{200b}') { Spelled::of(line, read, " ").ok() } else { None };
        spaced.ok_or(error)
    })
}

/// A line spelled again.
struct Spelled {
    text: String,
    /// For each of its characters, and for its end, how many stand before it in the line as it was.
    places: Vec<usize>,
}

impl Spelled {
    /// `gap` goes in the place of zero-width spaces.
    fn of(line: &str, read: Read<'_>, gap: &str) -> Result<Spelled, LineError> {
        let mut spelled = Spelled { text: line.to_owned(), places: (0..=line.chars().count()).collect() };
        for turn in 0..=MOST {
            let heard = ReaderNotes::default();
            let Err(error) = read(&mut Reader::heard_by(&spelled.text, &heard)) else { return Ok(spelled) };
            let at =
                spelled.text.char_indices().nth(error.column - 1).map_or(spelled.text.len(), |(at, _)| at);
            let (wanted, unitless) = (heard.wanted_at(at), heard.unitless());
            let stuck = Stuck { line: &spelled.text, at, wanted: &wanted, unitless: &unitless, gap };
            match stuck.respelled().filter(|_| turn < MOST) {
                Some((place, with)) => spelled.replace(place, &with),
                None => return Err(spelled.as_it_stands(line, error)),
            }
        }
        Ok(spelled)
    }

    fn replace(&mut self, place: Range<usize>, with: &str) {
        let from = self.text[..place.start].chars().count();
        let to = from + self.text[place.clone()].chars().count();
        let last = to.max(from + 1) - 1;
        let places: Vec<usize> =
            with.chars().enumerate().map(|(number, _)| self.places[last.min(from + number)]).collect();
        self.places.splice(from..to, places);
        self.text.replace_range(place, with);
    }

    /// The mistake, with the column and the words of the line as it was.
    fn as_it_stands(&self, line: &str, error: LineError) -> LineError {
        let place = |characters: usize| self.places[characters.min(self.places.len() - 1)];
        let before = place(error.column - 1);
        let found = match error.found {
            FoundText::End => FoundText::End,
            FoundText::Text(text) => {
                let length = place(error.column - 1 + text.chars().count()).saturating_sub(before).max(1);
                FoundText::text(&line.chars().skip(before).take(length).collect::<String>())
            }
        };
        LineError { column: before + 1, found, ..error }
    }
}
