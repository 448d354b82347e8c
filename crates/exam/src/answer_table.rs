//! Renders the table at the top of an answer key, which has only the points and the correct answers.

use super::{letter, points};
use raftglass_practice::{Answer, Question};
use raftglass_text::common::html_escaping::escaped;
use raftglass_text::learn::exams as labels;

/// Maximum number of questions in one table, so that it fits the width of a page.
const MAX_COLUMNS: usize = 10;

/// Renders the answers as HTML tables with a column for each question. `rows` has the heading and the questions
/// of each version. Questions at the same position must be worth the same points.
pub(super) fn answer_table(rows: &[(String, Vec<Question>)]) -> String {
    let Some((_, first)) = rows.first() else { return String::new() };
    let table = |start: usize| {
        let row = |heading: &str, questions: &[Question], cell: fn(usize, &Question) -> String| {
            let columns = (1..).zip(questions).skip(start).take(MAX_COLUMNS);
            let cells: String = columns.map(|(number, question)| cell(number, question)).collect();
            format!("<tr><th>{}</th>{cells}</tr>\n", escaped(heading))
        };
        let answers = rows.iter().map(|(heading, questions)| {
            row(heading, questions, |_, question| format!("<td><b>{}</b></td>", short_answer(question)))
        });
        format!(
            "<table class=\"answers\">\n{}{}{}</table>\n",
            row(&labels::QUESTION_ROW, first, |number, _| format!("<th>{number}</th>")),
            row(&labels::POINTS_ROW, first, |_, question| format!("<td>{}</td>", points(question))),
            answers.collect::<String>()
        )
    };
    (0..first.len()).step_by(MAX_COLUMNS).map(table).collect()
}

/// Returns the correct number, or the letters of the correct options.
fn short_answer(question: &Question) -> String {
    match question.right() {
        Answer::Number(number) => number.to_string(),
        Answer::Chosen(positions) => {
            positions.iter().map(|position| letter(*position).to_string()).collect::<Vec<_>>().join(" ")
        }
    }
}
