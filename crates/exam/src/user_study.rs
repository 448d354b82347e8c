//! Renders the quiz of the Raft user study for written answers, as in the study, and its answer key with the
//! authors' grading rules.

use super::print::{answer_html, numbered, page};
use super::table::state;
use super::{letter, points};
use raftglass_practice::{Choice, Prompt, Question, Study};
use raftglass_text::common::html_escaping::escaped;
use raftglass_text::learn::practice::user_study_quiz;
use raftglass_text::learn::{exams as labels, practice as text};

/// Renders the question sheet of the Raft user study's quiz as an HTML document.
#[must_use]
pub fn study_sheet() -> String {
    let questions: Vec<Question> = Study::questions().collect();
    let body = format!(
        "<h1>{}</h1>\n<p class=\"name\"><span>{}</span><span>{}</span></p>\n<p>{} {} {}</p>\n{}",
        escaped(&user_study_quiz::TITLE),
        escaped(&labels::NAME),
        escaped(&labels::points_of(questions.iter().map(points).sum())),
        escaped(&labels::RULES),
        escaped(&user_study_quiz::EXPLAIN),
        escaped(&user_study_quiz::CONDITIONS),
        numbered(None, questions.iter().map(question_html)),
    );
    page(
        &user_study_quiz::TITLE,
        &format!("{body}\n<p><small>{}</small></p>", escaped(&user_study_quiz::PRINTED_CREDIT)),
    )
}

/// Renders the answer key of the Raft user study's quiz as an HTML document, with grading rules and the
/// participants' results.
#[must_use]
pub fn study_key() -> String {
    let answer_item = |(question, stats): (Question, &Study)| {
        let number = question.name.study().unwrap_or_default();
        let [marking, results] =
            [user_study_quiz::marking(number), &user_study_quiz::results(stats)].map(escaped);
        format!(
            "{}<p>{marking}</p><p><small>{results}</small></p>",
            answer_html(&question, "", lists_options(&question))
        )
    };
    let answers = numbered(None, Study::questions().zip(&Study::ALL).map(answer_item));
    let body = format!(
        "<h1>{}</h1>\n<p>{} {}</p>\n{answers}",
        escaped(&labels::KEY),
        escaped(&user_study_quiz::study_results()),
        escaped(&user_study_quiz::CONDITIONS)
    );
    page(
        &labels::KEY,
        &format!("{body}\n<p><small>{}</small></p>", escaped(&user_study_quiz::PRINTED_CREDIT)),
    )
}

/// Returns whether the sheet lists a question's options. Only the logs of a question about possible logs are
/// part of the original quiz.
fn lists_options(question: &Question) -> bool {
    matches!(question.asked, Prompt::Possible(_))
}

/// Renders a question as HTML with space for a written answer.
fn question_html(question: &Question) -> String {
    let task = question.name.study().and_then(user_study_quiz::written_task);
    let option = |(position, option): (usize, &Choice)| {
        format!("<li>{}. {}</li>", letter(position), escaped(&text::claim(&option.claim)))
    };
    let answer_space = if lists_options(question) {
        let options: String = question.options().iter().enumerate().map(option).collect();
        format!("<ul class=\"written\">{options}</ul>")
    } else {
        "<div class=\"room\"></div>".to_owned()
    };
    format!(
        "<span class=\"points\">{}</span><p><b>{}</b> {}</p>{}{answer_space}",
        escaped(&labels::points(points(question))),
        escaped(&text::prompt(question)),
        escaped(task.unwrap_or_default()),
        state(question)
    )
}
