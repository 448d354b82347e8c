//! Sorts an exam's questions into the categories of a question bank.

use super::Exam;
use raftglass_practice::Question;
use raftglass_text::learn::{exams, practice as text};

/// All versions of one question of an exam. They have the same kind and points, so a quiz can draw any of them.
pub(super) struct Category {
    /// The category's path in Moodle, such as `$course$/Raft exam/03 Who can be elected?`.
    pub(super) path: String,
    pub(super) questions: Vec<Question>,
}

/// Returns one category for each question number.
pub(super) fn categories(exam: &Exam) -> Vec<Category> {
    // Moodle sorts names as text.
    let digits = exam.questions.to_string().len();
    let mut categories: Vec<Category> = Vec::new();
    for (version, _) in exam.letters() {
        for (index, question) in exam.version(version).enumerate() {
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
