//! Reads a CSV file of names and result codes, and writes it back with grades added.

use super::codes::resembles_code;
use super::columns::{Ambiguity, CodeColumns};
use super::layout::{cell, filled_width, find_header, first_code_row, has_code, has_whole_code};
use super::records::{cells, detect_separator, is_code_fence, records};
use super::{Assignment, Grade, GradeError};
use raftglass_input as typed;
use raftglass_practice::student_result::{CHECK_DIGITS, may_be_check_digits};
use raftglass_text::cli as text;
use raftglass_text::share::grading as remarks;
use std::collections::BTreeSet;

/// A CSV file. It is written with its original separator and encoding, so that the same spreadsheet program
/// can open it.
pub struct Table {
    rows: Vec<Vec<String>>,
    separator: u8,
    encoding: Encoding,
    /// Whether a first line such as `sep=;` names the separator.
    has_separator_line: bool,
    code_columns: CodeColumns,
    /// The students' columns. Nobody is graded while there are none.
    graded_columns: BTreeSet<usize>,
    /// For each row, whether it has an unclosed quote.
    has_open_quote: Vec<bool>,
    /// The index of the header row.
    header: usize,
    /// Whether the header is the list's own, and was not added.
    has_header: bool,
    /// The index of the first row with a student's code.
    first_code: usize,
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
    /// Number of those whose code was created with another key.
    pub other_key: usize,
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
    fn count(&mut self, grade: Option<&Result<Grade, GradeError>>) {
        self.students += 1;
        self.graded += usize::from(matches!(grade, Some(Ok(_))));
        self.perfect += usize::from(matches!(grade, Some(Ok(grade)) if grade.is_full()));
        self.invalid += usize::from(matches!(grade, Some(Err(_))));
        self.other_key += usize::from(matches!(grade, Some(Err(GradeError::OtherKey))));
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
        let hint = hint.filter(|(separator, _)| separator.trim_end_matches('\r').len() == 1);
        let (separator, text) = match hint {
            Some((separator, rest)) => (separator.as_bytes()[0], rest),
            None => (detect_separator(&text), text.as_str()),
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
        let mut first_code = first_code_row(&rows).unwrap_or_default();
        let own_header = find_header(&rows[..first_code], &rows[first_code..]);
        let header = own_header.unwrap_or_else(|| {
            rows.insert(0, Vec::new());
            has_open_quote.insert(0, false);
            first_code += 1;
            0
        });
        rows[header].resize(width, String::new());
        rows[header].extend(encoding.translate(grade_headers));
        Ok(Table {
            rows,
            separator,
            encoding,
            has_separator_line: hint.is_some(),
            code_columns: CodeColumns::default(),
            graded_columns: BTreeSet::new(),
            has_open_quote,
            header,
            has_header: own_header.is_some(),
            first_code,
            next: header + 1,
            tally: Tally::default(),
        })
    }

    /// Returns whether the encoding is unknown. Each character of the file's cells then stands for one byte.
    pub fn is_legacy(&self) -> bool {
        self.encoding == Encoding::Legacy
    }

    /// Returns the index of the column with this heading in the header, or else with this number, from 1, or else
    /// with this heading in another row above the first code.
    ///
    /// # Errors
    /// Returns a message that lists the columns, if there is no such column or there are several.
    pub fn find_column(&self, name: &str) -> Result<usize, String> {
        let all = 0..self.input_width();
        let wanted = name.trim().to_lowercase();
        let headed = |rows: &[Vec<String>]| {
            let has_heading =
                |column: &usize| rows.iter().any(|row| cell(row, *column).to_lowercase() == wanted);
            let columns: Vec<usize> = all.clone().filter(has_heading).collect();
            (columns.len() == 1).then(|| columns[0])
        };
        let numbered = wanted.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        headed(&self.rows[self.header..=self.header])
            .or(numbered.filter(|column| all.contains(column)))
            .or_else(|| headed(&self.rows[..self.first_code]))
            .ok_or_else(|| remarks::unknown_column(name, &self.names(&all.clone().collect())))
    }

    /// Finds the columns with codes, and chooses them unless there is a [question](Table::question) about them.
    pub fn find_code_columns(&mut self, assignment: &Assignment) {
        // A row above the first code may be a header that resembles a student, such as one with the heading `1.0`.
        let is_full = |row: &usize| filled_width(&self.rows[*row]) == self.input_width();
        let header = if self.has_header { Some(self.header) } else { (1..self.first_code).find(is_full) };
        let students = &self.rows[header.unwrap_or(self.header) + 1..];
        self.code_columns = CodeColumns::find(header.map(|_| self.headings()), students, assignment);
        if self.code_columns.ambiguity.is_none() {
            self.choose_columns(self.code_columns.all.clone());
        }
    }

    /// Returns the reason why the teacher has to choose among the [columns with codes](Table::code_columns), if any.
    pub fn question(&self) -> Option<String> {
        let columns = self.names(&self.code_columns.all);
        Some(match self.code_columns.ambiguity? {
            Ambiguity::SeveralColumns => remarks::several_columns(&columns),
            Ambiguity::SameCode => remarks::same_code(&columns),
        })
    }

    pub fn code_columns(&self) -> &BTreeSet<usize> {
        &self.code_columns.all
    }

    pub fn graded_columns(&self) -> &BTreeSet<usize> {
        &self.graded_columns
    }

    /// Discards the grades, so that the best code in `columns` is graded.
    pub fn choose_columns(&mut self, columns: BTreeSet<usize>) {
        self.graded_columns = columns;
        self.discard_grades();
    }

    pub fn discard_grades(&mut self) {
        let width = self.input_width();
        self.next = self.header + 1;
        self.tally = Tally::default();
        self.rows[self.next..].iter_mut().for_each(|row| row.truncate(width));
    }

    /// Grades the next row. Returns `false` if none is left, or no column is chosen.
    pub fn grade_next(&mut self, assignment: &Assignment) -> bool {
        if self.graded_columns.is_empty() || self.next == self.rows.len() {
            return false;
        }
        if filled_width(&self.rows[self.next]) > 0 {
            let (encoding, width) = (self.encoding, self.input_width());
            let added = encoding.translate(|| {
                let grade = self.grade(&self.rows[self.next], assignment);
                self.tally.count(grade.as_ref());
                grade_cells(grade, self.has_open_quote[self.next])
            });
            self.rows[self.next].resize(width, String::new());
            self.rows[self.next].extend(added);
        }
        self.next += 1;
        true
    }

    /// Returns the best grade in the students' columns of `row`, or `None` if they have no code.
    fn grade(&self, row: &[String], assignment: &Assignment) -> Option<Result<Grade, GradeError>> {
        let columns = || self.graded_columns.range(..row.len()).copied();
        let cells = || columns().map(|column| row[column].as_str());
        if columns().any(|column| self.has_wrong_check_digits(row, column)) {
            return Some(Err(GradeError::Damaged));
        }
        // A spreadsheet writes “?” for a character that its encoding lacks.
        let is_garbled = |cell: &str| self.is_legacy() && !cell.is_ascii() || cell.contains("??");
        match assignment.best(cells())? {
            Err(_) if !cells().any(resembles_code) => None,
            Err(GradeError::Damaged) if cells().any(is_garbled) => Some(Err(GradeError::Garbled)),
            grade => Some(grade),
        }
    }

    /// Returns whether a practice code is followed by digits that may be its own. It may then have a typo, although it
    /// looks like a code of the first releases, which had no check digits.
    fn has_wrong_check_digits(&self, row: &[String], column: usize) -> bool {
        let next = cell(row, column + 1);
        let has_extra_cells = filled_width(row) > filled_width(self.headings());
        may_be_check_digits(cell(row, column), next) && (next.len() == CHECK_DIGITS || has_extra_cells)
    }

    fn headings(&self) -> &[String] {
        &self.rows[self.header][..self.input_width()]
    }

    /// Returns a column's heading, or nothing if its encoding is unknown.
    fn readable_heading(&self, column: usize) -> &str {
        let heading = &self.rows[self.header][column];
        if !self.is_legacy() || heading.is_ascii() { heading } else { "" }
    }

    /// Returns a column's number and heading.
    pub fn column_name(&self, column: usize) -> String {
        remarks::column(column + 1, self.readable_heading(column))
    }

    fn names(&self, columns: &BTreeSet<usize>) -> String {
        columns.iter().map(|column| self.column_name(*column)).collect::<Vec<_>>().join(", ")
    }

    /// Returns sentences that quote the header and name the graded columns.
    pub fn summary(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        if self.has_header {
            let headings = (0..self.input_width()).map(|column| self.readable_heading(column).trim());
            sentences.push(remarks::header(&headings.filter(|text| !text.is_empty()).collect::<Vec<_>>()));
        }
        sentences.push(remarks::graded_columns(&self.names(&self.graded_columns)));
        if self.rows[..=self.header].iter().any(|row| has_code(row)) {
            sentences.push(remarks::CODE_IN_HEADING.to_string());
        }
        sentences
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

    /// Returns the header and the graded rows.
    pub fn graded_rows(&self) -> impl Iterator<Item = &[String]> {
        self.rows[self.header..].iter().map(Vec::as_slice).filter(|row| row.len() > self.input_width())
    }

    /// Returns the table as CSV text.
    pub fn text(&self) -> String {
        let separator = char::from(self.separator);
        let mut text = if self.has_separator_line { format!("sep={separator}\n") } else { String::new() };
        for row in &self.rows {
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
fn grade_cells(grade: Option<Result<Grade, GradeError>>, has_open_quote: bool) -> [String; ADDED_COLUMNS] {
    let (points, total, mut notes) = match grade {
        None => (String::new(), String::new(), vec![text::WITHOUT_CODE.to_string()]),
        Some(Err(error)) => (String::new(), String::new(), vec![error.to_string()]),
        Some(Ok(grade)) => {
            (grade.points.to_string(), grade.total.to_string(), [vec![grade.remark], grade.warnings].concat())
        }
    };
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
