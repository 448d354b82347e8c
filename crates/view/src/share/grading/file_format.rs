//! Decodes a CSV file, and writes rows with the same separator and encoding, so that the same spreadsheet program can open them.

use super::records::detect_separator;
use raftglass_input as typed;
use raftglass_text::cli as text;

/// Characters that start a formula in a spreadsheet, including their full-width forms.
const FORMULA_PREFIXES: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

#[derive(Clone, Copy, Debug)]
pub(super) struct FileFormat {
    pub(super) separator: u8,
    encoding: Encoding,
    /// Whether a first line such as `sep=;` names the separator.
    has_separator_line: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Encoding {
    Utf8,
    /// UTF-16, which Excel calls “Unicode text”.
    Utf16,
    /// An unknown pre-Unicode encoding. Each byte is kept unchanged, as one character.
    Legacy,
}

impl FileFormat {
    /// Returns a file's format, and the text of its rows.
    ///
    /// # Errors
    /// Returns a message for the user if the file is not text.
    pub(super) fn decode(bytes: &[u8]) -> Result<(FileFormat, String), String> {
        let encoding = match std::str::from_utf8(bytes) {
            _ if bytes.contains(&0) => Encoding::Utf16,
            Ok(_) => Encoding::Utf8,
            Err(_) => Encoding::Legacy,
        };
        let text = match encoding {
            Encoding::Legacy => bytes.iter().copied().map(char::from).collect(),
            _ => typed::decode(bytes).map_err(|_| text::NO_TABLE.to_string())?.into_owned(),
        };
        // Excel may name the separator in a first line such as `sep=;`.
        let hint = text.strip_prefix("sep=").and_then(|rest| rest.split_once('\n'));
        let hint = hint.filter(|(separator, _)| separator.trim_end_matches('\r').len() == 1);
        let (separator, text) = match hint {
            Some((separator, rest)) => (separator.as_bytes()[0], rest),
            None => (detect_separator(&text), text.as_str()),
        };
        Ok((FileFormat { separator, encoding, has_separator_line: hint.is_some() }, format!("{text}\n")))
    }

    pub(super) fn is_legacy(self) -> bool {
        self.encoding == Encoding::Legacy
    }

    /// Creates texts in a language that the encoding can represent.
    pub(super) fn translate<T>(self, create: impl FnOnce() -> T) -> T {
        if self.is_legacy() { raftglass_text::in_english(create) } else { create() }
    }

    /// Returns `rows` as CSV text.
    pub(super) fn text(self, rows: impl Iterator<Item = Vec<String>>) -> String {
        let separator = char::from(self.separator);
        let mut text = if self.has_separator_line { format!("sep={separator}\n") } else { String::new() };
        for row in rows {
            let mut cells: Vec<String> = row.iter().map(|cell| format_cell(cell, separator)).collect();
            // Excel takes a file that begins with `ID` for the format SYLK.
            if let Some(first) = cells.first_mut().filter(|first| text.is_empty() && first.starts_with("ID"))
            {
                *first = format!("\"{first}\"");
            }
            text.extend([&cells.join(&separator.to_string()), "\n"]);
        }
        // Without a byte order mark, Excel assumes a legacy encoding.
        if self.is_legacy() || text.is_ascii() { text } else { format!("\u{feff}{text}") }
    }

    pub(super) fn encode(self, text: String) -> Vec<u8> {
        match self.encoding {
            Encoding::Utf8 => text.into_bytes(),
            Encoding::Utf16 => {
                let text = format!("\u{feff}{}", text.trim_start_matches('\u{feff}'));
                text.encode_utf16().flat_map(u16::to_le_bytes).collect()
            }
            Encoding::Legacy => text.chars().map(|letter| u8::try_from(letter).unwrap_or(b'?')).collect(),
        }
    }
}

/// Formats a cell, so that spreadsheets do not evaluate it as a formula and terminals receive no control
/// sequences. The `csv` crate cannot quote selected cells.
fn format_cell(cell: &str, separator: char) -> String {
    let starts_with_control = cell.starts_with(['\t', '\r', '\n']);
    let cell = cell.replace(|letter: char| letter.is_ascii_control() && !matches!(letter, '\t' | '\n'), "");
    let is_formula = |text: &str| text.trim_start().starts_with(FORMULA_PREFIXES);
    let prefix = if starts_with_control || is_formula(&cell) { "'" } else { "" };
    // A spreadsheet may split unquoted cells at other separators, too.
    let needs_quotes = !prefix.is_empty()
        || cell.contains([separator, '"', '\n'])
        || cell.split([',', ';', '\t', ' ', '|']).any(is_formula);
    if needs_quotes { format!("\"{prefix}{}\"", cell.replace('"', "\"\"")) } else { cell }
}
