//! Questions as Moodle XML: <https://docs.moodle.org/en/Moodle_XML_format>.

use super::table::state;
use super::{Exam, points};
use raftglass_practice::{Answer, Answers, Choice, Question};
use raftglass_text::markup::escaped;
use raftglass_text::{exams, practice as words};

/// All questions of all versions, each version in a category of its own.
#[must_use]
pub fn moodle(exam: &Exam) -> String {
    let versions = exam.letters().map(|(version, letter)| {
        let category = format!("$course$/{}/{letter}", exams::TITLE);
        let questions: String = exam.version(version).map(|question| self::question(&question)).collect();
        format!(
            "  <question type=\"category\"><category><text>{}</text></category></question>\n{questions}",
            escaped(&category)
        )
    });
    format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<quiz>\n{}</quiz>\n", versions.collect::<String>())
}

fn question(question: &Question) -> String {
    let (kind, answers) = match &question.answers {
        Answers::Number { right, .. } => ("numerical", number(*right)),
        Answers::One(options) => ("multichoice", choices(question, options, true)),
        Answers::All(options) => ("multichoice", choices(question, options, false)),
    };
    let told = words::reason(question);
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
        // In the question bank, those of a kind are told apart by it.
        name = escaped(&format!("{} ({})", words::kind(question.name.kind), question.name)),
        text = escaped(&html(question)),
        reason = escaped(&escaped(&format!("{} ({})", told.sentence, told.section))),
        points = points(question),
        id = question.name,
    )
}

/// The whole question as HTML.
pub(super) fn html(question: &Question) -> String {
    let [assumed, asked] = [words::assumed(question), words::asked(question)].map(|text| escaped(&text));
    // Moodle's own style has no lines in tables.
    let state = state(question).replace("<table>", "<table border=\"1\" cellpadding=\"6\">");
    format!("<p>{assumed}</p>{state}<p><b>{asked}</b></p>")
}

fn number(right: u64) -> String {
    format!("    <answer fraction=\"100\"><text>{right}</text></answer>\n")
}

fn choices(question: &Question, options: &[Choice], single: bool) -> String {
    let answers = options.iter().zip(feedback(question)).map(|(option, why)| {
        format!(
            "    <answer fraction=\"{}\" format=\"html\"><text>{}</text><feedback format=\"html\"><text>{}</text></feedback></answer>\n",
            fraction(options, option, single),
            escaped(&escaped(&words::claim(&option.claim))),
            escaped(&escaped(&why))
        )
    });
    format!(
        "    <single>{single}</single>\n    <shuffleanswers>0</shuffleanswers>\n    <answernumbering>ABCD</answernumbering>\n{}",
        answers.collect::<String>()
    )
}

/// What somebody reads who has chosen an option: what was overlooked, if that is known, and why the option is right or wrong.
pub(super) fn feedback(question: &Question) -> impl Iterator<Item = String> {
    let single = matches!(question.answers, Answers::One(_));
    let why = move |(place, reason): (usize, String)| {
        let mistaken = question.misconception(&Answer::Chosen(vec![place])).filter(|_| single);
        words::sentences(
            mistaken.map(|why| words::misconception(why).to_string()).into_iter().chain([reason]),
        )
    };
    words::reasons(question).into_iter().enumerate().map(why)
}

/// What an option is worth, in hundredths. Wrong ones cost as much as right ones bring together, so that who ticks all of
/// them gets nothing.
pub(super) fn fraction(options: &[Choice], option: &Choice, single: bool) -> String {
    /// 100 divided by their number: Moodle knows these and no others.
    const SHARES: [&str; 9] =
        ["100", "50", "33.33333", "25", "20", "16.66667", "14.28571", "12.5", "11.11111"];
    if single && !option.right {
        return "0".to_owned();
    }
    let alike = options.iter().filter(|other| other.right == option.right).count();
    let share = SHARES.get(alike.saturating_sub(1)).copied().unwrap_or("0");
    if option.right { share.to_owned() } else { format!("-{share}") }
}
