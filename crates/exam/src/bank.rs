//! Sorts an exam's questions into the categories of a question bank.

use super::Selection;
use raftglass_practice::Question;
use raftglass_text::learn::{exams, practice as text};

/// All versions of one question of an exam. They have the same kind and points, so a quiz can draw any of them.
pub(super) struct Category<'a> {
    /// The category's path in Moodle, such as `$course$/Raft exam/03 Who can be elected?`.
    pub(super) path: String,
    pub(super) questions: Vec<&'a Question>,
}

/// Returns one category for each question number.
pub(super) fn categories(exam: &Selection) -> Vec<Category<'_>> {
    // Moodle sorts names as text.
    let digits = exam.versions.first().map_or(0, Vec::len).to_string().len();
    let mut categories: Vec<Category> = Vec::new();
    for questions in &exam.versions {
        for (index, question) in questions.iter().enumerate() {
            if let Some(category) = categories.get_mut(index) {
                category.questions.push(question);
                continue;
            }
            let (number, kind) = (index + 1, text::kind(question.name.kind));
            let path = format!("$course$/{}/{number:0digits$} {kind}", exams::TITLE);
            categories.push(Category { path, questions: vec![question] });
        }
    }
    categories
}
