//! A file of names and codes, as a spreadsheet saves it, and the same with the marks.

use super::marked::Mark;
use crate::cli::outcome::Outcome;
use csv::{ReaderBuilder, StringRecord, WriterBuilder};
use raftglass_input as typed;
use raftglass_run::result_code::{Uncheckable, is_code, is_continuation};
use raftglass_text::{cli as words, result_error};
use std::collections::{BTreeMap, BTreeSet};

/// The marks go into the same form: what has written the file opens it.
pub(super) struct Table {
    rows: Vec<Vec<String>>,
    separator: u8,
    encoding: Encoding,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Encoding {
    Utf8,
    /// Excel's “Unicode text”.
    Utf16,
    /// One from before Unicode, which the file does not name: each byte is kept as a letter.
    Legacy,
}

/// What came of the codes of a table.
pub(super) struct Tally {
    pub(super) students: usize,
    /// Those whose codes could be checked.
    pub(super) marked: usize,
    pub(super) worst: Outcome,
}

/// What separates cells; where two fit equally well, the first.
const SEPARATORS: [u8; 3] = *b"\t;,";
/// What a spreadsheet takes for the beginning of a formula, also as wide letters.
const FORMULA: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

impl Table {
    /// `None` if it is no text.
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
        // Excel's own hint, a line such as `sep=;`.
        let hint = text.strip_prefix("sep=").and_then(|rest| rest.split_once('\n'));
        let (separator, text) = match hint {
            Some((hint, rest)) if hint.trim_end_matches('\r').len() == 1 => (hint.as_bytes()[0], rest),
            _ => (separator(&text), text.as_str()),
        };
        let rows = records(text, separator).map(|record| cells(&record)).collect();
        Some(Table { rows, separator, encoding })
    }

    pub(super) fn is_legacy(&self) -> bool {
        self.encoding == Encoding::Legacy
    }

    /// Adds three columns: the points, of how many, and a remark. `None` if there is no code.
    pub(super) fn mark(&mut self, check: impl Fn(&str) -> Result<Mark, Uncheckable>) -> Option<Tally> {
        let with_codes: BTreeSet<usize> = self.rows.iter().flat_map(|row| places(row, is_code)).collect();
        let first = self.rows.iter().position(|row| row.iter().any(|cell| is_code(cell)))?;
        // Above the first code there may be titles, the heading, and students without a code.
        let named = |cell: &str| !cell.trim().is_empty() && !cell.contains('=');
        let heading =
            self.rows[..first].iter().position(|row| !with_codes.is_disjoint(&places(row, named).collect()));
        let width = self.rows.iter().map(Vec::len).max().unwrap_or_default();
        let mut tally = Tally { students: 0, marked: 0, worst: Outcome::Passed };
        for (number, row) in self.rows.iter_mut().enumerate() {
            let added = match heading {
                Some(heading) if number < heading => continue,
                Some(heading) if number == heading => names(),
                _ if row.iter().all(|cell| cell.trim().is_empty()) => continue,
                _ => {
                    let tried = with_codes.iter().filter_map(|place| row.get(*place));
                    let (added, outcome) =
                        marks(tried.map(|cell| cell.trim()).filter(|cell| !cell.is_empty()).map(&check));
                    tally.students += 1;
                    tally.marked += usize::from(!added[0].is_empty());
                    tally.worst = tally.worst.max(outcome);
                    added
                }
            };
            row.resize(width, String::new());
            row.extend(added);
        }
        if heading.is_none() {
            self.rows.insert(0, vec![String::new(); width].into_iter().chain(names()).collect());
        }
        Some(tally)
    }

    /// As it is printed.
    pub(super) fn text(&self) -> String {
        let mut writer =
            WriterBuilder::new().delimiter(self.separator).flexible(true).from_writer(Vec::new());
        for row in &self.rows {
            // Nothing keeps a row from being written into memory.
            writer.write_record(row.iter().map(|cell| as_text(cell))).unwrap_or_default();
        }
        let text = String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default();
        // Without the mark, Excel takes it for the older encoding.
        if self.is_legacy() || text.is_ascii() { text } else { format!("\u{feff}{text}") }
    }

    /// As it is in a file.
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

/// What separates the cells: most rows have the same number of them then.
fn separator(text: &str) -> u8 {
    let even = |separator: &u8| {
        let mut rows = BTreeMap::new();
        for record in records(text, *separator).filter(|record| record.len() > 1) {
            *rows.entry(record.len()).or_insert(0) += 1;
        }
        rows.into_values().max().unwrap_or(0)
    };
    // Of several, `max_by_key` takes the last.
    SEPARATORS.into_iter().rev().filter(|separator| even(separator) > 0).max_by_key(even).unwrap_or(b',')
}

fn records(text: &str, separator: u8) -> impl Iterator<Item = StringRecord> {
    let mut form = ReaderBuilder::new();
    form.has_headers(false).flexible(true).delimiter(separator);
    // Rows of any length and any text are records.
    form.from_reader(text.as_bytes()).into_records().flatten()
}

/// The cells of a row. Exam questions have commas between them, which not everybody puts into quotes.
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

/// Where the cells are of which something is true.
fn places(row: &[String], is: impl Fn(&str) -> bool) -> impl Iterator<Item = usize> {
    row.iter().enumerate().filter(move |(_, cell)| is(cell)).map(|(place, _)| place)
}

/// What the new columns are called.
fn names() -> [String; 3] {
    [words::POINTS, words::OF, words::REMARK].map(|name| name.to_string())
}

/// The best of what a student has handed in.
fn marks(checked: impl Iterator<Item = Result<Mark, Uncheckable>>) -> ([String; 3], Outcome) {
    let best = checked.reduce(|best, next| match (&best, &next) {
        (Ok(one), Ok(other)) if other.points > one.points => next,
        (Err(_), Ok(_)) => next,
        _ => best,
    });
    let remark = |remark| [String::new(), String::new(), remark];
    match best {
        None => (remark(words::WITHOUT_CODE.to_string()), Outcome::Failed),
        Some(Err(why)) => (remark(result_error(&why)), Outcome::Mistaken),
        Some(Ok(mark)) => {
            let outcome = mark.outcome();
            ([mark.points.to_string(), mark.of.to_string(), mark.remark], outcome)
        }
    }
}

/// A cell that no spreadsheet takes for a formula, and no terminal for a command.
fn as_text(cell: &str) -> String {
    let is_formula = cell.starts_with(['\t', '\r', '\n']) || cell.trim_start().starts_with(FORMULA);
    let letters = cell.chars().filter(|letter| !letter.is_ascii_control() || matches!(letter, '\t' | '\n'));
    is_formula.then_some('\'').into_iter().chain(letters).collect()
}
