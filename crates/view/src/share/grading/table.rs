//! Reads a CSV file of names and result codes, and writes it back with grades added.

use super::{Assignment, Grade};
use csv::{ReaderBuilder, StringRecord};
use raftglass_input as typed;
use raftglass_practice::Series;
use raftglass_run::student_result::{is_code, is_continuation};
use raftglass_text::cli as text;
use std::collections::{BTreeMap, BTreeSet};
use std::iter;

/// A CSV file. It is written with its original separator and encoding, so that the same spreadsheet program
/// can open it.
pub struct Table {
    rows: Vec<Vec<String>>,
    separator: u8,
    encoding: Encoding,
    code_columns: BTreeSet<usize>,
    /// The index of the header row.
    header: usize,
    /// The index of the row to grade next.
    next: usize,
    tally: Tally,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Encoding {
    Utf8,
    /// UTF-16, which Excel calls “Unicode text”.
    Utf16,
    /// An unknown pre-Unicode encoding. Each byte is kept unchanged, as one character.
    Legacy,
}

/// Summary of a graded table.
#[derive(Clone, Copy, Default, Debug)]
pub struct Tally {
    pub students: usize,
    /// Number of students whose code could be verified.
    pub graded: usize,
    /// Number of students with all points.
    pub perfect: usize,
    /// Number of students with a code that could not be verified.
    pub invalid: usize,
}

/// Points, total and remark.
const ADDED_COLUMNS: usize = 3;
/// Maximum number of cells, after all rows are padded to the length of the longest.
const MAX_CELLS: usize = 5_000_000;
/// Maximum number of cells that are joined into one code: more than its questions and check digits.
const MAX_JOINED_CELLS: usize = 2 * Series::MAX_QUESTIONS;
/// Candidate CSV separators, in order of preference.
const SEPARATORS: [u8; 3] = *b"\t;,";
/// Parts of the usual column headings, in lowercase.
const HEADING_WORDS: [&str; 10] =
    ["name", "code", "mail", "student", "answer", "response", "姓名", "学号", "邮箱", "码"];
/// Characters that start a formula in a spreadsheet, including their full-width forms.
const FORMULA_PREFIXES: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

impl Encoding {
    /// Creates texts in a language that the encoding can represent.
    fn translate<T>(self, create: impl FnOnce() -> T) -> T {
        if self == Encoding::Legacy { raftglass_text::in_english(create) } else { create() }
    }
}

impl Tally {
    fn count(&mut self, grade: Option<&Result<Grade, String>>) {
        self.students += 1;
        self.graded += usize::from(matches!(grade, Some(Ok(_))));
        self.perfect += usize::from(matches!(grade, Some(Ok(grade)) if grade.is_full()));
        self.invalid += usize::from(matches!(grade, Some(Err(_))));
    }
}

impl Table {
    /// Parses a CSV file, and detects its encoding and separator. Adds the headings of three columns: points,
    /// total and remark.
    ///
    /// # Errors
    /// Returns a message for the user if the file is not text, is too large, or has no code.
    pub fn read(bytes: &[u8]) -> Result<Table, String> {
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
        let (separator, text) = match hint {
            Some((hint, rest)) if hint.trim_end_matches('\r').len() == 1 => (hint.as_bytes()[0], rest),
            _ => (detect_separator(&text), text.as_str()),
        };
        let rows = records(text, separator).filter(|record| !is_code_fence(record));
        let mut rows: Vec<Vec<String>> = rows.map(cells).collect();
        let width = rows.iter().map(Vec::len).max().unwrap_or_default();
        if rows.len().saturating_mul(width) > MAX_CELLS {
            return Err(text::too_many_cells(MAX_CELLS));
        }
        let code_columns = rows.iter().flat_map(|row| columns_where(row, is_code)).collect();
        let first = rows.iter().position(|row| row.iter().any(|cell| is_code(cell)));
        let header = find_header(&rows[..first.ok_or_else(|| text::NO_CODES.to_string())?], &code_columns);
        let header = header.unwrap_or_else(|| {
            rows.insert(0, Vec::new());
            0
        });
        rows[header].resize(width, String::new());
        rows[header].extend(encoding.translate(grade_headers));
        Ok(Table {
            rows,
            separator,
            encoding,
            code_columns,
            header,
            next: header + 1,
            tally: Tally::default(),
        })
    }

    /// Returns whether the encoding is unknown. Each character of the file's cells then stands for one byte.
    pub fn is_legacy(&self) -> bool {
        self.encoding == Encoding::Legacy
    }

    /// Grades the next row. Returns `false` if none is left.
    pub fn grade_next(&mut self, assignment: &Assignment) -> bool {
        let width = self.input_width();
        let Some(row) = self.rows.get_mut(self.next) else { return false };
        self.next += 1;
        if row.iter().any(|cell| !cell.trim().is_empty()) {
            let added = self.encoding.translate(|| {
                let grade = assignment
                    .best(self.code_columns.iter().filter_map(|column| Some(row.get(*column)?.as_str())));
                self.tally.count(grade.as_ref());
                grade_cells(grade)
            });
            row.resize(width, String::new());
            row.extend(added);
        }
        true
    }

    /// Returns the number of rows that are done, and that of all rows.
    pub fn progress(&self) -> (usize, usize) {
        (self.next, self.rows.len())
    }

    pub fn tally(&self) -> Tally {
        self.tally
    }

    /// Returns the number of columns before the added ones.
    pub fn input_width(&self) -> usize {
        self.rows[self.header].len() - ADDED_COLUMNS
    }

    pub fn is_code_column(&self, column: usize) -> bool {
        self.code_columns.contains(&column)
    }

    /// Returns the header and the graded rows.
    pub fn graded_rows(&self) -> impl Iterator<Item = &[String]> {
        self.rows[self.header..].iter().map(Vec::as_slice).filter(|row| row.len() > self.input_width())
    }

    /// Returns the table as CSV text.
    pub fn text(&self) -> String {
        let separator = char::from(self.separator);
        let mut text = String::new();
        for row in &self.rows {
            let cells: Vec<String> = row.iter().map(|cell| format_cell(cell, separator)).collect();
            text.extend([&cells.join(&separator.to_string()), "\n"]);
        }
        // Without a byte order mark, Excel assumes a legacy encoding.
        if self.is_legacy() || text.is_ascii() { text } else { format!("\u{feff}{text}") }
    }

    /// Returns the table as CSV in its original encoding.
    pub fn bytes(&self) -> Vec<u8> {
        let text = self.text();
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

/// Returns the separator that gives the most rows the same number of cells.
fn detect_separator(text: &str) -> u8 {
    let consistent_rows = |separator: &u8| {
        let mut rows = BTreeMap::new();
        for record in records(text, *separator).filter(|record| record.len() > 1) {
            *rows.entry(record.len()).or_insert(0) += 1;
        }
        rows.into_values().max().unwrap_or(0)
    };
    // Reversed, because `max_by_key` returns the last of equal elements.
    SEPARATORS
        .into_iter()
        .rev()
        .filter(|separator| consistent_rows(separator) > 0)
        .max_by_key(consistent_rows)
        .unwrap_or(b',')
}

fn records(text: &str, separator: u8) -> impl Iterator<Item = Vec<String>> {
    let mut builder = ReaderBuilder::new();
    builder.has_headers(false).flexible(true).delimiter(separator);
    // The iterators of `csv` would copy the buffers of the longest row for every later row.
    let (mut reader, mut record) = (builder.from_reader(text.as_bytes()), StringRecord::new());
    // Parsing cannot fail: rows may have any length, and the input is valid UTF-8.
    iter::from_fn(move || {
        reader.read_record(&mut record).ok()?.then(|| record.iter().map(str::to_owned).collect())
    })
}

/// Returns whether a row is only the start or the end of a Markdown code block, as in text copied from a chat.
fn is_code_fence(record: &[String]) -> bool {
    let mut cells = record.iter().map(|cell| cell.trim());
    let is_fence = |cell: &str| {
        let language = cell.trim_start_matches(['`', '~']).trim_start();
        (cell.starts_with("```") || cell.starts_with("~~~")) && language.chars().all(char::is_alphanumeric)
    };
    cells.next().is_some_and(is_fence) && cells.all(str::is_empty)
}

/// Returns the cells of a row. Rejoins codes for practice questions, which contain commas and are not always
/// quoted.
fn cells(record: Vec<String>) -> Vec<String> {
    let mut cells: Vec<String> = Vec::new();
    let mut joined = 1;
    for cell in record {
        match cells.last_mut() {
            Some(code) if joined < MAX_JOINED_CELLS && is_continuation(code, &cell) => {
                code.extend([",", &cell]);
                joined += 1;
            }
            _ => {
                cells.push(cell);
                joined = 1;
            }
        }
    }
    cells
}

/// Returns the indices of the cells that satisfy `predicate`.
fn columns_where(row: &[String], predicate: impl Fn(&str) -> bool) -> impl Iterator<Item = usize> {
    row.iter().enumerate().filter(move |(_, cell)| predicate(cell)).map(|(column, _)| column)
}

/// Returns the index of the header among the rows above the first code, which may also be titles or students
/// without a code.
fn find_header(rows: &[Vec<String>], code_columns: &BTreeSet<usize>) -> Option<usize> {
    let is_label = |cell: &str| cell.contains(char::is_alphabetic) && !cell.contains('=');
    let is_heading = |cell: &str| HEADING_WORDS.iter().any(|word| cell.to_lowercase().contains(word));
    let labelled = rows
        .iter()
        .enumerate()
        .filter(|(_, row)| columns_where(row, is_label).any(|column| code_columns.contains(&column)));
    // Reversed, because `max_by_key` returns the last of equal elements.
    let header = labelled.rev().max_by_key(|(_, row)| {
        (columns_where(row, is_heading).count(), columns_where(row, is_label).count())
    });
    header.map(|(number, _)| number)
}

/// Returns the headers of the added columns.
fn grade_headers() -> [String; ADDED_COLUMNS] {
    [text::POINTS, text::OF, text::REMARK].map(|name| name.to_string())
}

/// Returns the points, total and remark to add for a student's grade.
fn grade_cells(grade: Option<Result<Grade, String>>) -> [String; ADDED_COLUMNS] {
    let remark = |remark| [String::new(), String::new(), remark];
    match grade {
        None => remark(text::WITHOUT_CODE.to_string()),
        Some(Err(error)) => remark(error),
        Some(Ok(grade)) => {
            let remark =
                if grade.lacks_lesson_name { text::LESSON_UNCHECKED.to_string() } else { grade.remark };
            [grade.points.to_string(), grade.total.to_string(), remark]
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
