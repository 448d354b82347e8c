//! Reads a CSV file of names and result codes, and writes it back with grades added.

use super::columns::{CodeColumns, Doubt};
use super::layout::{find_header, has_code, has_whole_code};
use super::records::{cells, detect_separator, is_code_fence, records};
use super::{Assignment, Grade};
use raftglass_input as typed;
use raftglass_text::cli as text;
use raftglass_text::share::grading as remarks;
use std::collections::BTreeSet;

/// A CSV file. It is written with its original separator and encoding, so that the same spreadsheet program
/// can open it.
pub struct Table {
    rows: Vec<Vec<String>>,
    separator: u8,
    encoding: Encoding,
    /// Set before the first row is graded.
    columns: CodeColumns,
    /// The column that the teacher has named as the students'.
    chosen: Option<usize>,
    /// For each row, whether it has an unclosed quote.
    has_open_quote: Vec<bool>,
    /// The index of the header row.
    header: usize,
    /// The index of the row to grade next.
    next: usize,
    tally: Tally,
    depends_on_guess: bool,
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
        let rows =
            records(&format!("{text}\n"), separator).into_iter().filter(|(row, _)| !is_code_fence(row));
        let (mut rows, mut has_open_quote): (Vec<_>, Vec<_>) =
            rows.map(|(row, is_open)| (cells(row), is_open)).unzip();
        let width = rows.iter().map(Vec::len).max().unwrap_or_default();
        if rows.len().saturating_mul(width) > MAX_CELLS {
            return Err(text::too_many_cells(MAX_CELLS));
        }
        if !rows.iter().any(|row| has_whole_code(row)) {
            return Err(text::NO_CODES.to_string());
        }
        let header = find_header(&rows).unwrap_or_else(|| {
            rows.insert(0, Vec::new());
            has_open_quote.insert(0, false);
            0
        });
        rows[header].resize(width, String::new());
        rows[header].extend(encoding.translate(grade_headers));
        Ok(Table {
            rows,
            separator,
            encoding,
            columns: CodeColumns::default(),
            chosen: None,
            has_open_quote,
            header,
            next: header + 1,
            tally: Tally::default(),
            depends_on_guess: false,
        })
    }

    /// Returns whether the encoding is unknown. Each character of the file's cells then stands for one byte.
    pub fn is_legacy(&self) -> bool {
        self.encoding == Encoding::Legacy
    }

    /// Returns the index of the column with this heading, or else with this number, from 1.
    ///
    /// # Errors
    /// Returns a message that lists the columns, if there is no such column or there are several.
    pub fn find_column(&self, name: &str) -> Result<usize, String> {
        let all = 0..self.input_width();
        let wanted = name.trim().to_lowercase();
        let has_heading = |column: &usize| self.rows[self.header][*column].trim().to_lowercase() == wanted;
        let headed: Vec<usize> = all.clone().filter(has_heading).collect();
        let numbered = wanted.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        match (&headed[..], numbered) {
            ([column], _) => Ok(*column),
            (_, Some(column)) if all.contains(&column) => Ok(column),
            _ => Err(remarks::unknown_column(name, &self.names(&all.collect()))),
        }
    }

    /// Discards the grades, so that only `column` is graded. With `None`, the columns are guessed.
    pub fn choose_column(&mut self, column: Option<usize>) {
        let width = self.input_width();
        self.chosen = column.filter(|column| *column < width);
        self.next = self.header + 1;
        self.tally = Tally::default();
        self.depends_on_guess = false;
        self.rows[self.next..].iter_mut().for_each(|row| row.truncate(width));
    }

    pub fn chosen_column(&self) -> Option<usize> {
        self.chosen
    }

    /// Returns whether choosing a column would change the points of a row that has been graded.
    pub fn depends_on_guess(&self) -> bool {
        self.depends_on_guess
    }

    fn find_columns(&self, assignment: &Assignment) -> CodeColumns {
        if let Some(column) = self.chosen {
            return CodeColumns::chosen(column);
        }
        let header = &self.rows[self.header][..self.input_width()];
        let mut columns = CodeColumns::guess(header, &self.rows[self.header + 1..], assignment);
        // A platform's export has a header, and a student's name beside the question or model answer.
        columns.are_uniform &= header.len() > 2 && header.iter().any(|heading| !heading.is_empty());
        columns
    }

    /// Grades the next row. Returns `false` if none is left.
    pub fn grade_next(&mut self, assignment: &Assignment) -> bool {
        let width = self.input_width();
        if self.next == self.header + 1 {
            self.columns = self.find_columns(assignment);
        }
        let Some(row) = self.rows.get(self.next) else { return false };
        if row.iter().any(|cell| !cell.trim().is_empty()) {
            let grade = self.encoding.translate(|| self.grade(row, assignment));
            self.tally.count(grade.as_ref());
            let points = grade.as_ref().and_then(|grade| Some(grade.as_ref().ok()?.points));
            let doubt = self.columns.doubt(row, points, assignment);
            self.depends_on_guess |= doubt.is_some();
            let added = self.encoding.translate(|| {
                let remark = match &doubt {
                    Some(doubt) => Some(self.describe(doubt)),
                    None if grade.is_some() => None,
                    None if has_whole_code(row) => Some(remarks::NOTHING_TO_GRADE.to_string()),
                    None => Some(text::WITHOUT_CODE.to_string()),
                };
                grade_cells(grade, remark, self.has_open_quote[self.next])
            });
            self.rows[self.next].resize(width, String::new());
            self.rows[self.next].extend(added);
        }
        self.next += 1;
        true
    }

    fn grade(&self, row: &[String], assignment: &Assignment) -> Option<Result<Grade, String>> {
        let cells = || self.columns.graded.iter().filter_map(|column| Some(row.get(*column)?.as_str()));
        if self.columns.is_undecidable(row, assignment) {
            return Some(Err(remarks::UNCLEAR_COLUMN.to_string()));
        }
        // A spreadsheet writes “?” for a character that its encoding lacks.
        let is_garbled = |cell: &str| self.is_legacy() && !cell.is_ascii() || cell.contains("??");
        match assignment.best(cells())? {
            Err(error) if error == text::DAMAGED_CODE.as_str() && cells().any(is_garbled) => {
                Some(Err(remarks::GARBLED_CODE.to_string()))
            }
            grade => Some(grade),
        }
    }

    /// Describes the doubt about one row. Facts about the whole list belong in [`Table::notes`].
    fn describe(&self, doubt: &Doubt) -> String {
        match doubt {
            Doubt::Disagreement { counted, better } => {
                let mut facts = Vec::new();
                if !counted.is_empty() {
                    facts.push(remarks::from_column(&self.plain_names(counted)));
                }
                for (column, points) in better {
                    facts.push(remarks::would_score(&self.plain_names(&BTreeSet::from([*column])), *points));
                }
                facts.join("; ")
            }
            Doubt::Ignored => remarks::better_column(&self.plain_names(&self.columns.valid)),
            Doubt::Repeated => remarks::doubtful_column(&self.plain_names(&self.columns.valid)),
        }
    }

    /// Returns a column's number and heading.
    pub fn column_name(&self, column: usize) -> String {
        let heading = &self.rows[self.header][column];
        let is_readable = !self.is_legacy() || heading.is_ascii();
        remarks::column(column + 1, if is_readable { heading } else { "" })
    }

    /// Names columns with ASCII punctuation, so that a remark does not change the file's encoding.
    fn plain_names(&self, columns: &BTreeSet<usize>) -> String {
        self.names(columns).replace('“', "(").replace('”', ")").replace('…', "...")
    }

    fn names(&self, columns: &BTreeSet<usize>) -> String {
        columns.iter().map(|column| self.column_name(*column)).collect::<Vec<_>>().join(", ")
    }

    /// Returns sentences that name the graded and the ignored columns, unless there was nothing to choose.
    pub fn notes(&self) -> Vec<String> {
        let mut notes = Vec::new();
        let mut rows_with_codes = self.rows[self.header + 1..].iter().filter(|row| has_code(row));
        if self.columns.are_uniform && rows_with_codes.nth(1).is_some() {
            notes.push(remarks::SAME_CODE.to_string());
        } else if !self.columns.ignored.is_empty() {
            notes.push(remarks::ignored_columns(&self.names(&self.columns.ignored)));
        }
        if self.rows[..=self.header].iter().any(|row| has_code(row)) {
            notes.push(remarks::CODE_IN_HEADING.to_string());
        }
        if !notes.is_empty() || self.columns.are_uniform || self.columns.graded.len() > 1 {
            notes.insert(0, remarks::graded_columns(&self.names(&self.columns.graded)));
        }
        notes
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
        self.columns.graded.contains(&column) || self.columns.ignored.contains(&column)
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

/// Returns the headers of the added columns.
fn grade_headers() -> [String; ADDED_COLUMNS] {
    [text::POINTS, text::OF, text::REMARK].map(|name| name.to_string())
}

/// Returns the points, total and remark to add for a student's grade.
fn grade_cells(
    grade: Option<Result<Grade, String>>,
    remark: Option<String>,
    has_open_quote: bool,
) -> [String; ADDED_COLUMNS] {
    let (points, total, mut notes) = match grade {
        None => (String::new(), String::new(), Vec::new()),
        Some(Err(error)) => (String::new(), String::new(), vec![error]),
        Some(Ok(grade)) => {
            (grade.points.to_string(), grade.total.to_string(), [vec![grade.remark], grade.warnings].concat())
        }
    };
    notes.extend(remark);
    if has_open_quote {
        notes.push(remarks::OPEN_QUOTE.to_string());
    }
    notes.retain(|note| !note.is_empty());
    [points, total, notes.join("; ")]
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
