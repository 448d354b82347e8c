//! Exports questions in GIFT, a plain-text format that Moodle and other platforms import:
//! <https://docs.moodle.org/en/GIFT_format>.

use super::Exam;
use super::moodle::{feedback, fraction, html};
use raftglass_practice::{Answers, Question};
use raftglass_text::practice as words;

/// Exports all questions of all versions in Moodle's GIFT format, each followed by an empty line.
#[must_use]
pub fn gift(exam: &Exam) -> String {
    let questions = exam.letters().flat_map(|(version, _)| exam.version(version));
    questions.map(|question| self::format_question(&question)).collect()
}

fn format_question(question: &Question) -> String {
    let explanation = words::reason(question);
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
                format!("\n{prefix}{} #{}", escape(&words::claim(&option.claim)), escape(&option_feedback))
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
