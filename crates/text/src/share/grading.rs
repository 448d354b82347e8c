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
pub const STUDENTS_COLUMN: Label = label!("Students' column");
pub const AUTOMATIC_COLUMN: Label = label!("Automatic");
pub const CONFIRM_COLUMN: Label =
    label!("The points depend on the column. Confirm which one the students wrote.");
pub const SHOW_GRADES: Label = label!("Show grades");
pub const NAME_THE_COLUMN: Label = label!(
    "To choose the students' column, pass its heading or number to --column. The default, Automatic, suits lists in which \
     students answered in different columns."
);
pub const CHOOSE_THE_COLUMN: Label = label!(
    "If all students answered in one column, choose it above. Automatic suits lists in which students answered in \
     different columns."
);
pub const NOTHING_TO_GRADE: Label = label!("the student's cell has nothing to grade");
pub const UNCLEAR_COLUMN: Label = label!("it is unclear which column the student wrote");
pub const SAME_CODE: Label = label!("All rows have the same code. Check that it is not a model answer.");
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
    t!("the code names the lesson {name}. Check that it is this one", name)
}

/// Names a column by its number, from 1, and the start of its heading.
pub fn column(number: usize, heading: &str) -> String {
    if heading.is_empty() { number.to_string() } else { format!("{number} “{}”", truncated(heading, 40)) }
}

pub fn graded_columns(columns: &str) -> String {
    t!("Graded columns: {columns}.", columns)
}

pub fn ignored_columns(columns: &str) -> String {
    t!("Ignored as a question or model answer, because it repeats one code: {columns}.", columns)
}

pub fn from_column(columns: &str) -> String {
    t!("from column {columns}", columns)
}

pub fn would_score(column: &str, points: usize) -> String {
    t!("column {column} would score {points}", column, points)
}

pub fn better_column(columns: &str) -> String {
    t!("column {columns} was taken for a model answer, and would count otherwise", columns)
}

pub fn doubtful_column(columns: &str) -> String {
    t!("the points are from column {columns}, which may be a model answer", columns)
}

pub fn unknown_column(name: &str, columns: &str) -> String {
    t!("“{name}” does not name exactly one column. Give one of these numbers: {columns}", name, columns)
}
