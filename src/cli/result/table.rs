//! Reads a CSV file of names and result codes, and writes it back with grades added.

use super::grading::{Assignment, Grade};
use crate::cli::outcome::Outcome;
use csv::{ReaderBuilder, StringRecord};
use raftglass_input as typed;
use raftglass_practice::Series;
use raftglass_run::student_result::{is_code, is_continuation};
use raftglass_text::cli as text;
use std::collections::{BTreeMap, BTreeSet};
use std::iter;

/// A CSV file. It is written with its original separator and encoding, so that the same spreadsheet program
/// can open it.
pub(super) struct Table {
    rows: Vec<Vec<String>>,
    separator: u8,
    encoding: Encoding,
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
pub(super) struct Tally {
    pub(super) students: usize,
    /// Number of students whose code could be verified.
    pub(super) graded: usize,
    pub(super) worst: Outcome,
}

/// Maximum number of cells, after all rows are padded to the length of the longest.
pub(super) const MAX_CELLS: usize = 5_000_000;
/// Maximum number of cells that are joined into one code: more than its questions and check digits.
const MAX_JOINED_CELLS: usize = 2 * Series::MAX_QUESTIONS;
/// Candidate CSV separators, in order of preference.
const SEPARATORS: [u8; 3] = *b"\t;,";
/// Parts of the usual column headings, in lowercase.
const HEADING_WORDS: [&str; 10] =
    ["name", "code", "mail", "student", "answer", "response", "姓名", "学号", "邮箱", "码"];
/// Characters that start a formula in a spreadsheet, including their full-width forms.
const FORMULA_PREFIXES: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

impl Table {
    /// Parses a CSV file, and detects its encoding and separator. Returns `None` if it is not text.
    pub(super) fn read(bytes: &[u8]) -> Option<Table> {
        let encoding = match std::str::from_utf8(bytes) {
            _ if bytes.contains(&0) => Encoding::Utf16,
            Ok(_) => Encoding::Utf8,
            Err(_) => Encoding::Legacy,
        };
        let text = match encoding {
            Encoding::Legacy => bytes.iter().copied().map(char::from).collect(),
            _ => typed::decode(bytes).ok()?.into_owned(),
        };
        // Excel may name the separator in a first line such as `sep=;`.
        let hint = text.strip_prefix("sep=").and_then(|rest| rest.split_once('\n'));
        let (separator, text) = match hint {
            Some((hint, rest)) if hint.trim_end_matches('\r').len() == 1 => (hint.as_bytes()[0], rest),
            _ => (detect_separator(&text), text.as_str()),
        };
        let rows = records(text, separator).filter(|record| !is_code_fence(record));
        let rows = rows.map(cells).collect();
        Some(Table { rows, separator, encoding })
    }

    pub(super) fn is_legacy(&self) -> bool {
        self.encoding == Encoding::Legacy
    }

    pub(super) fn is_too_large(&self) -> bool {
        self.rows.len().saturating_mul(self.width()) > MAX_CELLS
    }

    fn width(&self) -> usize {
        self.rows.iter().map(Vec::len).max().unwrap_or_default()
    }

    /// Grades each student's result code, and appends three columns: points, total and remark.
    /// Returns `None` if the table contains no code.
    pub(super) fn add_grades(&mut self, assignment: &Assignment) -> Option<Tally> {
        let code_columns: BTreeSet<usize> =
            self.rows.iter().flat_map(|row| columns_where(row, is_code)).collect();
        let first = self.rows.iter().position(|row| row.iter().any(|cell| is_code(cell)))?;
        let header = find_header(&self.rows[..first], &code_columns);
        let width = self.width();
        let mut tally = Tally { students: 0, graded: 0, worst: Outcome::Passed };
        for (number, row) in self.rows.iter_mut().enumerate() {
            let added = match header {
                Some(header) if number < header => continue,
                Some(header) if number == header => grade_headers(),
                _ if row.iter().all(|cell| cell.trim().is_empty()) => continue,
                _ => {
                    let candidates = code_columns.iter().filter_map(|column| row.get(*column));
                    let (added, outcome) = grade_cells(assignment.best(candidates.map(String::as_str)));
                    tally.students += 1;
                    tally.graded += usize::from(!added[0].is_empty());
                    tally.worst = tally.worst.max(outcome);
                    added
                }
            };
            row.resize(width, String::new());
            row.extend(added);
        }
        if header.is_none() {
            self.rows.insert(0, vec![String::new(); width].into_iter().chain(grade_headers()).collect());
        }
        Some(tally)
    }

    /// Returns the table as CSV text.
    pub(super) fn text(&self) -> String {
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
    pub(super) fn bytes(&self) -> Vec<u8> {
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
fn grade_headers() -> [String; 3] {
    [text::POINTS, text::OF, text::REMARK].map(|name| name.to_string())
}

/// Returns the points, total and remark to add for a student's grade, and its outcome.
fn grade_cells(grade: Option<Result<Grade, String>>) -> ([String; 3], Outcome) {
    let remark = |remark| [String::new(), String::new(), remark];
    match grade {
        None => (remark(text::WITHOUT_CODE.to_string()), Outcome::Failed),
        Some(Err(error)) => (remark(error), Outcome::INVALID_INPUT),
        Some(Ok(grade)) => {
            let outcome = grade.outcome();
            let remark =
                if grade.lacks_lesson_name { text::LESSON_UNCHECKED.to_string() } else { grade.remark };
            ([grade.points.to_string(), grade.total.to_string(), remark], outcome)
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
