//! Exports questions in GIFT, a plain-text format that Moodle and other platforms import:
//! <https://docs.moodle.org/en/GIFT_format>.

use super::Selection;
use super::bank::categories;
use super::moodle::{feedback, fraction, html};
use raftglass_practice::{Answers, Question};
use raftglass_text::learn::practice as text;

/// Exports all questions in Moodle's GIFT format, with one category for each question number. An empty line
/// follows each category's name and each question.
#[must_use]
pub fn gift(exam: &Selection) -> String {
    let mut text = String::new();
    for category in categories(exam) {
        text.extend(["$CATEGORY: ", &category.path, "\n\n"]);
        text.extend(category.questions.into_iter().map(format_question));
    }
    text
}

fn format_question(question: &Question) -> String {
    let explanation = text::reason(question);
    let answers: String = match &question.answers {
        // The `=` is required: Moodle treats a 0 directly after `#` as a missing answer and then imports
        // nothing.
        Answers::Number { right, .. } => format!("#={right}"),
        Answers::One(options) | Answers::All(options) => {
            let single = matches!(question.answers, Answers::One(_));
            let option = options.iter().zip(feedback(question)).map(|(option, option_feedback)| {
                let prefix = match option.right {
                    _ if !single => format!("~%{}%", fraction(options, option, false)),
                    true => "=".to_owned(),
                    false => "~".to_owned(),
                };
                format!("\n{prefix}{} #{}", escape(&text::claim(&option.claim)), escape(&option_feedback))
            });
            option.collect()
        }
    };
    let reason = escape(&format!("{} ({})", explanation.sentence, explanation.section));
    format!("::{}::[html]{}{{{answers}\n####{reason}\n}}\n\n", question.name, escape(&html(question)))
}

/// Escapes the characters that are special in GIFT.
fn escape(text: &str) -> String {
    text.chars().flat_map(|c| "\\~=#{}:".contains(c).then_some('\\').into_iter().chain([c])).collect()
}
