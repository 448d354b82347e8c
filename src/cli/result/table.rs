//! Reads a CSV file of names and result codes, and writes it back with grades added.

use super::grading::Grade;
use crate::cli::outcome::Outcome;
use csv::{ReaderBuilder, StringRecord, WriterBuilder};
use raftglass_input as typed;
use raftglass_run::student_result::{Uncheckable, is_code, is_continuation};
use raftglass_text::{cli as words, result_error};
use std::collections::{BTreeMap, BTreeSet};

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

/// Candidate CSV separators, in order of preference.
const SEPARATORS: [u8; 3] = *b"\t;,";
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
        let rows = records(text, separator).map(|record| cells(&record)).collect();
        Some(Table { rows, separator, encoding })
    }

    pub(super) fn is_legacy(&self) -> bool {
        self.encoding == Encoding::Legacy
    }

    /// Grades each student's result code with `check`, and appends three columns: points, total and remark.
    /// Returns `None` if the table contains no code.
    pub(super) fn add_grades(&mut self, check: impl Fn(&str) -> Result<Grade, Uncheckable>) -> Option<Tally> {
        let code_columns: BTreeSet<usize> =
            self.rows.iter().flat_map(|row| columns_where(row, is_code)).collect();
        let first = self.rows.iter().position(|row| row.iter().any(|cell| is_code(cell)))?;
        // The rows above the first code may be titles, the header, or students without a code.
        let is_label = |cell: &str| !cell.trim().is_empty() && !cell.contains('=');
        let header = self.rows[..first]
            .iter()
            .position(|row| !code_columns.is_disjoint(&columns_where(row, is_label).collect()));
        let width = self.rows.iter().map(Vec::len).max().unwrap_or_default();
        let mut tally = Tally { students: 0, graded: 0, worst: Outcome::Passed };
        for (number, row) in self.rows.iter_mut().enumerate() {
            let added = match header {
                Some(header) if number < header => continue,
                Some(header) if number == header => grade_headers(),
                _ if row.iter().all(|cell| cell.trim().is_empty()) => continue,
                _ => {
                    let candidates = code_columns.iter().filter_map(|column| row.get(*column));
                    let (added, outcome) = best_grade(
                        candidates.map(|cell| cell.trim()).filter(|cell| !cell.is_empty()).map(&check),
                    );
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
        let mut writer =
            WriterBuilder::new().delimiter(self.separator).flexible(true).from_writer(Vec::new());
        for row in &self.rows {
            // Writing to memory cannot fail.
            writer.write_record(row.iter().map(|cell| escape_cell(cell))).unwrap_or_default();
        }
        let text = String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default();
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

fn records(text: &str, separator: u8) -> impl Iterator<Item = StringRecord> {
    let mut builder = ReaderBuilder::new();
    builder.has_headers(false).flexible(true).delimiter(separator);
    // Parsing cannot fail: rows may have any length, and the input is valid UTF-8.
    builder.from_reader(text.as_bytes()).into_records().flatten()
}

/// Returns the cells of a row. Rejoins codes for practice questions, which contain commas and are not always
/// quoted.
fn cells(record: &StringRecord) -> Vec<String> {
    let mut cells: Vec<String> = Vec::new();
    for cell in record {
        match cells.last_mut() {
            Some(code) if is_continuation(code, cell) => *code = format!("{code},{cell}"),
            _ => cells.push(cell.to_owned()),
        }
    }
    cells
}

/// Returns the indices of the cells that satisfy `predicate`.
fn columns_where(row: &[String], predicate: impl Fn(&str) -> bool) -> impl Iterator<Item = usize> {
    row.iter().enumerate().filter(move |(_, cell)| predicate(cell)).map(|(column, _)| column)
}

/// Returns the headers of the added columns.
fn grade_headers() -> [String; 3] {
    [words::POINTS, words::OF, words::REMARK].map(|name| name.to_string())
}

/// Returns the points, total and remark to add for the best of a student's result codes, and its outcome.
fn best_grade(checked: impl Iterator<Item = Result<Grade, Uncheckable>>) -> ([String; 3], Outcome) {
    let best = checked.reduce(|best, next| match (&best, &next) {
        (Ok(one), Ok(other)) if other.points > one.points => next,
        (Err(_), Ok(_)) => next,
        _ => best,
    });
    let remark = |remark| [String::new(), String::new(), remark];
    match best {
        None => (remark(words::WITHOUT_CODE.to_string()), Outcome::Failed),
        Some(Err(error)) => (remark(result_error(&error)), Outcome::Mistaken),
        Some(Ok(grade)) => {
            let outcome = grade.outcome();
            ([grade.points.to_string(), grade.total.to_string(), grade.remark], outcome)
        }
    }
}

/// Escapes a cell, so that spreadsheets do not evaluate it as a formula and terminals receive no control
/// sequences.
fn escape_cell(cell: &str) -> String {
    let is_formula = cell.starts_with(['\t', '\r', '\n']) || cell.trim_start().starts_with(FORMULA_PREFIXES);
    let letters = cell.chars().filter(|letter| !letter.is_ascii_control() || matches!(letter, '\t' | '\n'));
    is_formula.then_some('\'').into_iter().chain(letters).collect()
}
