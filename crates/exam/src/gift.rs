//! Questions as GIFT, the plain text that Moodle and others read: <https://docs.moodle.org/en/GIFT_format>.

use super::Exam;
use super::moodle::{feedback, fraction, html};
use raftglass_practice::{Answers, Question};
use raftglass_text::practice as words;

/// All questions of all versions, with an empty line after each.
#[must_use]
pub fn gift(exam: &Exam) -> String {
    let questions = exam.letters().flat_map(|(version, _)| exam.version(version));
    questions.map(|question| self::question(&question)).collect()
}

fn question(question: &Question) -> String {
    let told = words::reason(question);
    let answers: String = match &question.answers {
        // Moodle takes a 0 right after the # for no answer, and then imports nothing.
        Answers::Number { right, .. } => format!("#={right}"),
        Answers::One(options) | Answers::All(options) => {
            let one = matches!(question.answers, Answers::One(_));
            let option = options.iter().zip(feedback(question)).map(|(option, why)| {
                let sign = match option.right {
                    _ if !one => format!("~%{}%", fraction(options, option, false)),
                    true => "=".to_owned(),
                    false => "~".to_owned(),
                };
                format!("\n{sign}{} #{}", plain(&words::claim(&option.claim)), plain(&why))
            });
            option.collect()
        }
    };
    let reason = plain(&format!("{} ({})", told.sentence, told.section));
    format!("::{}::[html]{}{{{answers}\n####{reason}\n}}\n\n", question.name, plain(&html(question)))
}

/// A text without signs that mean something in GIFT.
fn plain(text: &str) -> String {
    text.chars()
        .flat_map(|sign| "\\~=#{}:".contains(sign).then_some('\\').into_iter().chain([sign]))
        .collect()
}
