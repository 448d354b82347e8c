//! The texts of the web app's table of grades.

use crate::Label;

pub const GRADES: Label = label!("Grades");
pub const GRADE_CODES: Label = label!("Grade result codes");
pub const DOWNLOAD: Label = label!("Download as CSV");
pub const NO_TASK: Label = label!(
    "This is a list of result codes. To grade it, open the page that you handed out, and drop the list there."
);

pub fn graded(graded: usize, students: usize) -> String {
    t!("Graded: {graded} of {students}.", graded, students)
}

pub fn first_rows(count: usize) -> String {
    t!("The first {count} rows are shown. The download has all.", count)
}
