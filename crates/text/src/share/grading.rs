//! The texts of the table of grades.

use crate::Label;
use crate::common::units::truncated;

pub const GRADES: Label = label!("Grades");
pub const GRADE_CODES: Label = label!("Grade result codes");
pub const DOWNLOAD: Label = label!("Download as CSV");
pub const NO_TASK: Label = label!(
    "This is a list of result codes. To grade it, open the page that you handed out, and drop the list there."
);
pub const SEVERAL_CODES: Label = label!("the best of several different codes counts");
pub const OPEN_QUOTE: Label = label!("this row has an unclosed quotation mark");
pub const HEADER: Label = label!("Header");
pub const HEADER_NOT_CHOSEN: Label = label!("Not chosen");
pub const WITHOUT_HEADER: Label = label!("None: every row is a student");
pub const NO_HEADER: Label = label!("No header: every row counts as a student.");
pub const CHOOSE_HEADER: Label = label!("Choose the header. Every row below it counts as a student.");
pub const NO_CODES_BELOW_HEADER: Label = label!("No row below the header has a result code.");
pub const STUDENTS_COLUMNS: Label = label!("Students' columns");
pub const CHOOSE_COLUMNS: Label = label!("Choose the columns that the students wrote.");
pub const NAME_THE_COLUMNS: Label =
    label!("Pass the heading or number of each column that the students wrote to --column.");
pub const OTHER_KEY: Label = label!("this code comes from a version of the lesson with another answer key");
pub const REGRADED: Label =
    label!("graded with the current key, which differs from the one that the student saw");
pub const KEY_UNCHECKED: Label =
    label!("the code has no fingerprint of the answer key. Check that you have moved no answer");
pub const USE_CURRENT_KEY: Label =
    label!("Grade with the current key: I have corrected it, and moved no answer");
pub const PASS_CURRENT_KEY: Label = label!(
    "Grade with the version that you handed out. If you have corrected the key and moved no answer, pass --current-key."
);
pub const CODE_IN_HEADING: Label = label!("A code in the headings was not graded.");
pub const GARBLED_CODE: Label =
    label!("the list's encoding may have changed this code. Save the list as CSV UTF-8");
pub const ZIPPED: Label = label!("This is a ZIP file. Unzip it, and open the file inside.");

pub fn graded(graded: usize, students: usize) -> String {
    t!("Graded: {graded} of {students}.", graded, students)
}

pub fn first_rows(count: usize) -> String {
    t!("The first {count} rows are shown. The download has all.", count)
}

pub fn named_lesson(name: &str) -> String {
    t!("this code belongs to the lesson {name}. If that is this script, name its file {name}.raft", name)
}

/// Names a column by its number, from 1, and the start of its heading.
pub fn column(number: usize, heading: &str) -> String {
    if heading.is_empty() { number.to_string() } else { format!("{number} “{}”", truncated(heading, 40)) }
}

pub fn graded_columns(columns: &str) -> String {
    t!("Graded columns: {columns}.", columns)
}

pub fn header(headings: &[&str]) -> String {
    t!("Header: “{headings}”.", headings = truncated(&headings.join(", "), 80))
}

/// Names a header of which no heading can be quoted.
pub fn unquoted_header(number: usize) -> String {
    t!("Header: row {number}.", number)
}

/// Names a row that can be chosen as the header.
pub fn row(number: usize, cells: &str) -> String {
    t!("Row {number}: {cells}", number, cells = truncated(cells, 80))
}

pub fn unclear_row(number: usize) -> String {
    t!("The code in row {number} may be a student's, or a sample in a heading.", number)
}

/// Advises on an [unclear row](unclear_row). `header` is the number of the header above it, or 0.
pub fn name_the_header(unclear: usize, header: usize) -> String {
    t!(
        "Pass --header {header} if the row is a student's, or --header {unclear} if it is a heading.",
        header,
        unclear
    )
}

pub fn blank_header(number: usize) -> String {
    t!("Row {number} is empty, so it cannot be the header. Rows count from 1, as in a spreadsheet.", number)
}

pub fn several_columns(columns: &str) -> String {
    t!("Several columns have result codes: {columns}.", columns)
}

pub fn same_code(column: &str) -> String {
    t!("Column {column} repeats one code, so it may be a model answer.", column)
}

pub fn single_code(column: &str) -> String {
    t!("Column {column} has only one intact code, so it may be feedback or a model answer.", column)
}

pub fn undecoded_headings(columns: &str) -> String {
    t!(
        "The list's encoding is not UTF-8, but an older one such as GBK or Windows-1252, so these columns are named by number: {columns}.",
        columns = truncated(columns, 80)
    )
}

pub fn undecoded_column(name: &str, columns: &str) -> String {
    t!(
        "“{name}” does not name exactly one column. Save the list as CSV UTF-8, or give the number of a column with codes: {columns}",
        name,
        columns
    )
}

pub fn unknown_column(name: &str, columns: &str) -> String {
    t!("“{name}” does not name exactly one column. Give one of these numbers: {columns}", name, columns)
}
