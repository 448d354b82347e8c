//! The quiz of the Raft user study, to be answered in writing as it was then, and its key with the authors' marking rules.

use super::print::{answer, numbered, page};
use super::table::state;
use super::{letter, points};
use raftglass_practice::{Choice, Prompt, Question, Study};
use raftglass_text::markup::escaped;
use raftglass_text::{exams as labels, practice as words, study};

/// The sheet.
#[must_use]
pub fn study_sheet() -> String {
    let questions: Vec<Question> = Study::questions().collect();
    let body = format!(
        "<h1>{}</h1>\n<p class=\"name\"><span>{}</span><span>{}</span></p>\n<p>{} {}</p>\n{}",
        escaped(&study::TITLE),
        escaped(&labels::NAME),
        escaped(&labels::points_of(questions.iter().map(points).sum())),
        escaped(&labels::RULES),
        escaped(&study::EXPLAIN),
        numbered(None, questions.iter().map(asked)),
    );
    page(&study::TITLE, &format!("{body}\n<p><small>{}</small></p>", escaped(&study::PRINTED_CREDIT)))
}

/// The answers, how to mark them, and how the students of the study did.
#[must_use]
pub fn study_key() -> String {
    let one = |(question, of): (Question, &Study)| {
        let number = question.name.study().unwrap_or_default();
        let [marking, results] = [study::marking(number), &study::results(of)].map(escaped);
        format!("{}<p>{marking}</p><p><small>{results}</small></p>", answer(&question, ""))
    };
    let answers = numbered(None, Study::questions().zip(&Study::ALL).map(one));
    let body =
        format!("<h1>{}</h1>\n<p>{}</p>\n{answers}", escaped(&labels::KEY), escaped(&study::study_results()));
    page(&labels::KEY, &format!("{body}\n<p><small>{}</small></p>", escaped(&study::PRINTED_CREDIT)))
}

/// A question with room to write. Only logs are given to choose from.
fn asked(question: &Question) -> String {
    let logs = matches!(question.asked, Prompt::Possible(_));
    let option = |(place, option): (usize, &Choice)| {
        format!("<li>{}. {}</li>", letter(place), escaped(&words::claim(&option.claim)))
    };
    let room = if logs {
        let options: String = question.options().iter().enumerate().map(option).collect();
        format!("<ul class=\"written\">{options}</ul>")
    } else {
        "<div class=\"room\"></div>".to_owned()
    };
    format!(
        "<span class=\"points\">{}</span><p><b>{}</b></p>{}{room}",
        escaped(&labels::points(points(question))),
        escaped(&words::asked(question)),
        state(question)
    )
}
