//! Reads a CSV file of names and result codes, and writes it back with grades added.

mod messages;

use super::cells::{cell, filled_width, has_code, is_blank};
use super::codes::resembles_code;
use super::columns::CodeColumns;
use super::file_format::FileFormat;
use super::layout::Layout;
use super::records::{cells, is_code_fence, records};
use super::{Assignment, Grade, GradeError};
use raftglass_practice::student_result::{CHECK_DIGITS, may_be_check_digits};
use raftglass_text::cli as text;
use raftglass_text::share::grading as remarks;
use std::collections::BTreeSet;

/// A list of result codes, and the grades so far. Rows are numbered from 1, as in a spreadsheet.
pub struct Table {
    /// The input. An empty line or a Markdown code fence is a row without cells.
    rows: Vec<Vec<String>>,
    /// For each row, whether it has an unclosed quote.
    has_open_quote: Vec<bool>,
    /// The number of cells in the longest row.
    width: usize,
    format: FileFormat,
    layout: Layout,
    code_columns: CodeColumns,
    /// The students' columns. Nobody is graded while there are none.
    graded_columns: BTreeSet<usize>,
    added_headings: AddedCells,
    /// The cells to add to each row below the header, as far as they are graded. A blank row gets none.
    grades: Vec<Option<AddedCells>>,
    tally: Tally,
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
type AddedCells = [String; 3];

/// Maximum number of cells, after all rows are padded to the length of the longest.
const MAX_CELLS: usize = 5_000_000;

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
    /// Parses a CSV file, and detects its encoding, separator and header.
    ///
    /// # Errors
    /// Returns a message for the user if the file is not text, is too large, or has no code.
    pub fn read(bytes: &[u8]) -> Result<Table, String> {
        let (format, text) = FileFormat::decode(bytes)?;
        let (rows, has_open_quote): (Vec<_>, Vec<_>) = records(&text, format.separator)
            .into_iter()
            .map(|(row, is_open)| (if is_code_fence(&row) { Vec::new() } else { cells(row) }, is_open))
            .unzip();
        let width = rows.iter().map(Vec::len).max().unwrap_or_default();
        if rows.iter().filter(|row| !row.is_empty()).count().saturating_mul(width) > MAX_CELLS {
            return Err(text::too_many_cells(MAX_CELLS));
        }
        Ok(Table {
            layout: Layout::detect(&rows).ok_or_else(|| text::NO_CODES.to_string())?,
            rows,
            has_open_quote,
            width,
            format,
            code_columns: CodeColumns::default(),
            graded_columns: BTreeSet::new(),
            added_headings: format.translate(grade_headers),
            grades: Vec::new(),
            tally: Tally::default(),
        })
    }

    /// Returns whether the encoding is unknown. Each character of the file's cells then stands for one byte.
    pub fn is_legacy(&self) -> bool {
        self.format.is_legacy()
    }

    /// Returns the number of the header's row, or 0 if the list has none.
    pub fn header_row(&self) -> usize {
        self.layout.first_student()
    }

    /// Returns the number of a row that may be a heading with a sample code, or a student's. While there is one, nobody is
    /// graded.
    pub fn unclear_row(&self) -> Option<usize> {
        self.layout.unclear.map(|row| row + 1)
    }

    /// Returns the numbers and cells of the rows that could be the header: those up to the first student's code, and any
    /// without a code that follow it.
    pub fn possible_headers(&self) -> impl Iterator<Item = (usize, &[String])> {
        let is_possible =
            |(number, row): &(usize, &[String])| *number <= self.layout.first_code + 1 || !has_code(row);
        (1..)
            .zip(self.rows.iter().map(Vec::as_slice))
            .take_while(is_possible)
            .filter(|(_, row)| !is_blank(row))
    }

    /// Makes the row with this number the header, or none for 0, and discards the grades. Call
    /// [`find_code_columns`](Table::find_code_columns) afterwards.
    ///
    /// # Errors
    /// Returns a message for the user if the row is blank or missing.
    pub fn choose_header(&mut self, number: usize) -> Result<(), String> {
        let header = number.checked_sub(1);
        if header.is_some_and(|header| self.rows.get(header).is_none_or(|row| is_blank(row))) {
            return Err(remarks::blank_header(number));
        }
        self.layout = Layout { header, unclear: None, ..self.layout };
        self.discard_grades();
        Ok(())
    }

    /// Returns the index of the column with this heading in the header, or else with this number, from 1, or else
    /// with this heading in another row above the first code.
    ///
    /// # Errors
    /// Returns a message that lists the columns, if there is no such column or there are several.
    pub fn find_column(&self, name: &str) -> Result<usize, String> {
        let wanted = name.trim().to_lowercase();
        let headed = |rows: &[&[String]]| {
            let has_heading =
                |column: &usize| rows.iter().any(|row| cell(row, *column).to_lowercase() == wanted);
            let columns: Vec<usize> = (0..self.width).filter(has_heading).collect();
            (columns.len() == 1).then(|| columns[0])
        };
        let numbered = wanted.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        let above_codes = self.rows[..self.layout.first_code].iter().filter(|row| !row.is_empty());
        headed(&[self.headings()])
            .or(numbered.filter(|column| *column < self.width))
            .or_else(|| headed(&above_codes.map(Vec::as_slice).collect::<Vec<_>>()))
            .ok_or_else(|| self.unknown_column(name))
    }

    /// Finds the columns with codes, and chooses them unless there is a [question](Table::column_question) about them.
    /// An earlier choice among the same columns stays.
    pub fn find_code_columns(&mut self, assignment: &Assignment) {
        let found = CodeColumns::find(self.students(), self.width, assignment);
        if found != self.code_columns {
            self.choose_columns(if found.ambiguity.is_none() { found.all.clone() } else { BTreeSet::new() });
            self.code_columns = found;
        }
    }

    /// Returns the columns with codes. It is empty if the chosen header is below all codes.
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
        self.grades.clear();
        self.tally = Tally::default();
    }

    /// Grades the next row. Returns `false` if none is left, or the header or the columns have yet to be chosen.
    pub fn grade_next(&mut self, assignment: &Assignment) -> bool {
        let (next, end) = self.progress();
        if self.layout.unclear.is_some() || self.graded_columns.is_empty() || next == end {
            return false;
        }
        let mut added = None;
        if !is_blank(&self.rows[next]) {
            let grade = self.format.translate(|| self.grade(&self.rows[next], assignment));
            self.tally.count(grade.as_ref());
            added = Some(self.format.translate(|| grade_cells(grade, self.has_open_quote[next])));
        }
        self.grades.push(added);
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
        self.layout.header.map_or(&[], |header| &self.rows[header])
    }

    fn students(&self) -> &[Vec<String>] {
        &self.rows[self.layout.first_student()..]
    }

    /// Returns the number of rows that are done, and that of all rows.
    pub fn progress(&self) -> (usize, usize) {
        (self.layout.first_student() + self.grades.len(), self.rows.len())
    }

    pub fn tally(&self) -> Tally {
        self.tally
    }

    /// Returns the number of columns before the added ones.
    pub fn input_width(&self) -> usize {
        self.width
    }

    /// Returns the header and the graded rows. Each has its own cells, which may be fewer than the columns, and the points,
    /// total and remark.
    pub fn graded_rows(&self) -> impl Iterator<Item = (&[String], &AddedCells)> {
        let students = self.students().iter().zip(&self.grades);
        let graded = students.filter_map(|(row, added)| Some((row.as_slice(), added.as_ref()?)));
        [(self.headings(), &self.added_headings)].into_iter().chain(graded)
    }

    /// Returns the table as CSV text. A list without a header gets one for the added columns.
    pub fn text(&self) -> String {
        // Empty lines below a title stay, so that the header is found again.
        let titles = self.rows[..self.layout.header.unwrap_or(0)].iter().skip_while(|row| row.is_empty());
        let header = self.extended(self.headings(), &self.added_headings);
        let students = self.students().iter().zip(&self.grades).filter(|(row, _)| !row.is_empty());
        let students = students.map(|(row, added)| match added {
            Some(added) => self.extended(row, added),
            None => row.clone(),
        });
        self.format.text(titles.cloned().chain([header]).chain(students))
    }

    /// Returns the table as CSV in its original encoding.
    pub fn bytes(&self) -> Vec<u8> {
        self.format.encode(self.text())
    }

    fn extended(&self, row: &[String], added: &AddedCells) -> Vec<String> {
        let mut cells = row.to_vec();
        cells.resize(self.width, String::new());
        cells.extend_from_slice(added);
        cells
    }
}

/// Returns the headers of the added columns.
fn grade_headers() -> AddedCells {
    [text::POINTS, text::OF, text::REMARK].map(|name| name.to_string())
}

/// Returns the points, total and remark to add for a student's grade.
fn grade_cells(grade: Option<Result<Grade, GradeError>>, has_open_quote: bool) -> AddedCells {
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
