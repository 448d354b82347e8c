//! Exports questions as Moodle XML: <https://docs.moodle.org/en/Moodle_XML_format>.

use super::bank::categories;
use super::table::state;
use super::{Selection, points};
use raftglass_practice::{Answer, Answers, Choice, Question};
use raftglass_text::common::html_escaping::escaped;
use raftglass_text::learn::practice as text;

/// Exports all questions as Moodle XML, with one category for each question number.
#[must_use]
pub fn moodle(exam: &Selection) -> String {
    let categories = categories(exam).into_iter().map(|category| {
        let questions: String = category.questions.into_iter().map(format_question).collect();
        format!(
            "  <question type=\"category\"><category><text>{}</text></category></question>\n{questions}",
            escaped(&category.path)
        )
    });
    format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<quiz>\n{}</quiz>\n", categories.collect::<String>())
}

fn format_question(question: &Question) -> String {
    let (kind, answers) = match &question.answers {
        Answers::Number { right, .. } => ("numerical", numeric_answer(*right)),
        Answers::One(options) => ("multichoice", choices(question, options, true)),
        Answers::All(options) => ("multichoice", choices(question, options, false)),
    };
    let explanation = text::reason(question);
    format!(
        "  <question type=\"{kind}\">
    <name><text>{name}</text></name>
    <questiontext format=\"html\"><text>{text}</text></questiontext>
    <generalfeedback format=\"html\"><text>{reason}</text></generalfeedback>
    <defaultgrade>{points}</defaultgrade>
    <penalty>0</penalty>
    <hidden>0</hidden>
    <idnumber>{id}</idnumber>
{answers}  </question>
",
        // The question's name distinguishes questions of the same kind in the question bank.
        name = escaped(&format!("{} ({})", text::kind(question.name.kind), question.name)),
        text = escaped(&html(question)),
        reason = escaped(&escaped(&format!("{} ({})", explanation.sentence, explanation.section))),
        points = points(question),
        id = question.name,
    )
}

/// Renders a question's assumptions, state and prompt as HTML.
pub(super) fn html(question: &Question) -> String {
    let [assumed, asked] = [text::assumed(question), text::prompt(question)].map(|text| escaped(&text));
    // Moodle's default style has no table borders.
    let state = state(question).replace("<table>", "<table border=\"1\" cellpadding=\"6\">");
    format!("<p>{assumed}</p>{state}<p><b>{asked}</b></p>")
}

fn numeric_answer(right: u64) -> String {
    format!("    <answer fraction=\"100\"><text>{right}</text></answer>\n")
}

fn choices(question: &Question, options: &[Choice], single: bool) -> String {
    let answers = options.iter().zip(feedback(question)).map(|(option, option_feedback)| {
        format!(
            "    <answer fraction=\"{}\" format=\"html\"><text>{}</text><feedback format=\"html\"><text>{}</text></feedback></answer>\n",
            fraction(options, option, single),
            escaped(&escaped(&text::claim(&option.claim))),
            escaped(&escaped(&option_feedback))
        )
    });
    format!(
        "    <single>{single}</single>\n    <shuffleanswers>0</shuffleanswers>\n    <answernumbering>ABCD</answernumbering>\n{}",
        answers.collect::<String>()
    )
}

/// Returns the feedback for each option: the misconception behind it, if known, and why it is correct or
/// wrong.
pub(super) fn feedback(question: &Question) -> impl Iterator<Item = String> {
    let single = matches!(question.answers, Answers::One(_));
    let feedback_for = move |(position, reason): (usize, String)| {
        let misconception = question.misconception(&Answer::Chosen(vec![position])).filter(|_| single);
        text::sentences(
            misconception
                .map(|misconception| text::misconception(misconception).to_string())
                .into_iter()
                .chain([reason]),
        )
    };
    text::reasons(question).into_iter().enumerate().map(feedback_for)
}

/// Returns an option's share of the grade, in percent. `single` marks a single-choice question, whose wrong
/// options score 0. Otherwise the wrong options together cancel out the correct ones, so selecting all
/// options scores zero.
pub(super) fn fraction(options: &[Choice], option: &Choice, single: bool) -> String {
    /// 100 divided by 1 to 9, written exactly as Moodle accepts them.
    const SHARES: [&str; 9] =
        ["100", "50", "33.33333", "25", "20", "16.66667", "14.28571", "12.5", "11.11111"];
    if single && !option.right {
        return "0".to_owned();
    }
    let alike = options.iter().filter(|other| other.right == option.right).count();
    let share = SHARES.get(alike.saturating_sub(1)).copied().unwrap_or("0");
    if option.right { share.to_owned() } else { format!("-{share}") }
}
