//! The label of a log entry's command, abbreviated to fit its cell.

use super::cell::Cell;
use super::window::Window;
use crate::common::text_width::in_digits;
use crate::common::views::LogView;
use raftglass_raft::{Index, Payload};
use raftglass_text as text;

/// Returns an entry's whole command as the logs write it, such as `x=5`.
#[must_use]
pub fn short_form(payload: &Payload) -> String {
    text::command_in_short(payload, usize::MAX)
}

/// [`short_form`], or a faster function with the same labels. That one reads the whole command, however long it is.
pub type ShortForm<'a> = &'a dyn Fn(&Payload) -> String;

/// Returns the display width of an entry's command in the logs panel, in characters.
#[must_use]
pub fn letters(payload: &Payload) -> usize {
    let command = short_form(payload);
    // In a wide font, the estimate's error adds up to a character.
    noop_width(payload, &command).unwrap_or_else(|| in_digits(&command)) + usize::from(command.len() > 6)
}

/// Returns the width of `label` in digits if `payload` is a no-op, whose label is not bold and has a narrow hyphen.
fn noop_width(payload: &Payload, label: &str) -> Option<usize> {
    match payload {
        Payload::Noop => Some(in_digits(label) - usize::from(label.contains('-'))),
        Payload::Command(_) => None,
    }
}

/// Returns whether a command is at most `max_width` digits wide, without measuring a long one.
fn fits(command: &str, max_width: usize) -> bool {
    // A character has at most four bytes.
    command.len() / 4 <= max_width && in_digits(command) <= max_width
}

/// Abbreviates `command`, the [short form](short_form) of `payload`, to the width of `max_width` digits.
#[must_use]
pub fn fitted_command(payload: &Payload, command: &str, max_width: usize) -> String {
    if noop_width(payload, command).is_some_and(|width| width <= max_width) {
        return command.to_owned();
    }
    let mut forms = (1..=max_width + 1).rev().map(|length| text::cut_to_width(command.to_owned(), length));
    forms.find(|command| fits(command, max_width)).unwrap_or_default()
}

/// The abbreviation of each key in one table, such as `gre…=`: the longest that fits all cells that need one.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct KeyForms {
    /// The abbreviated keys, each with the number of letters that it keeps.
    shortened: Vec<(String, usize)>,
}

impl KeyForms {
    #[must_use]
    pub fn of(logs: &[LogView], window: &Window, cell: Cell, short_form: ShortForm) -> KeyForms {
        let mut forms = KeyForms::default();
        for view in logs {
            for index in (window.first..window.first + window.columns).map(Index) {
                let Some(entry) = view.log.get(index) else { continue };
                let is_first =
                    window.is_leftmost(index) || view.log.term_at(index.previous()) != Some(entry.term);
                let head = cell.head(entry, is_first || view.conflicts(index));
                forms.make_room(&short_form(&entry.payload), cell.letters_beside(head));
            }
        }
        forms
    }

    /// Shortens the abbreviation of a write's key as far as a cell of `max_width` needs it.
    fn make_room(&mut self, command: &str, max_width: usize) {
        let Some((key, value)) = key_and_value(command) else { return };
        let (KeyPart::Letters(letters), _) = fit_write(key, value, max_width) else { return };
        match self.shortened.iter_mut().find(|(other, _)| other == key) {
            Some((_, kept)) => *kept = letters.min(*kept),
            None => self.shortened.push((key.to_owned(), letters)),
        }
    }

    /// Returns the number of letters in the table's abbreviation of `key`, if it has one.
    fn letters(&self, key: &str) -> Option<usize> {
        self.shortened.iter().find(|(other, _)| other == key).map(|(_, letters)| *letters)
    }
}

/// The part of a write's key that its cell shows.
#[derive(Clone, Copy)]
enum KeyPart {
    Whole,
    /// The first letters, and an ellipsis.
    Letters(usize),
    Nothing,
}

impl KeyPart {
    fn label(self, key: &str, value: &str) -> String {
        match self {
            KeyPart::Whole => format!("{key}={value}"),
            KeyPart::Letters(letters) => format!("{}={value}", abbreviation(key, letters)),
            KeyPart::Nothing => value.to_owned(),
        }
    }
}

fn key_and_value(command: &str) -> Option<(&str, &str)> {
    if command.starts_with('“') { None } else { command.split_once('=') }
}

fn abbreviation(text: &str, letters: usize) -> String {
    text.chars().take(letters).chain(['…']).collect()
}

/// Returns the parts of a write's key and value that fit into `max_width`. The value is empty if nothing fits.
fn fit_write(key: &str, value: &str, max_width: usize) -> (KeyPart, String) {
    let fits = |part: KeyPart, value: &str| fits(&part.label(key, value), max_width);
    let lengths = (1..max_width).rev();

    // The value tells a write from the others, so it stays whole even if the key has to go.
    let abbreviations = lengths.clone().map(KeyPart::Letters);
    for part in [KeyPart::Whole].into_iter().chain(abbreviations).chain([KeyPart::Nothing]) {
        if fits(part, value) {
            return (part, value.to_owned());
        }
    }
    // A value that is cut anyway keeps its key, unless the cell is too narrow for a letter of each.
    for parts in [&[KeyPart::Whole, KeyPart::Letters(1)][..], &[KeyPart::Nothing]] {
        for start in lengths.clone().map(|letters| abbreviation(value, letters)) {
            if let Some(part) = parts.iter().find(|part| fits(**part, &start)) {
                return (*part, start);
            }
        }
    }
    (KeyPart::Nothing, String::new())
}

/// Like [`fitted_command`], but a write is shortened by [`fit_write`], with the table's abbreviation of its key.
pub(super) fn label_in_cell(payload: &Payload, whole: String, max_width: usize, keys: &KeyForms) -> String {
    if fits(&whole, max_width) {
        return whole;
    }
    let Some((key, value)) = key_and_value(&whole) else { return fitted_command(payload, &whole, max_width) };
    let (mut part, value) = fit_write(key, value, max_width);
    if let (KeyPart::Letters(own), Some(shared)) = (part, keys.letters(key)) {
        part = KeyPart::Letters(own.min(shared));
    }
    part.label(key, &value)
}
