//! Gives commands that are equal as JSON values the same text, so that the checks can compare bytes.

use crate::file_formats::canonical_json::{canonical, is_plain_scalar};
use crate::file_formats::json::Field;
use std::collections::BTreeMap;

/// The first spelling of each command, by its canonical form. Messages thus quote the program's own text.
#[derive(Default)]
pub(crate) struct CommandSpellings(BTreeMap<String, String>);

impl CommandSpellings {
    /// Returns the text that stands for the value of `field`.
    pub(crate) fn text_of(&mut self, field: &Field<'_>) -> String {
        if is_plain_scalar(field.raw) {
            return field.raw.to_owned();
        }
        let value = canonical(&field.value, field.raw);
        if is_plain_scalar(&value) {
            return value;
        }
        self.0.entry(value).or_insert_with(|| field.raw.to_owned()).clone()
    }
}
