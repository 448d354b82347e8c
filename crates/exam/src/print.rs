//! Renders question sheets and answer keys as HTML pages for black-and-white printing on A4 or Letter.

use super::answer_table::answer_table;
use super::table::state;
use super::{Selection, letter, points};
use raftglass_practice::{Answer, Answers, Choice, Question};
use raftglass_text as text;
use raftglass_text::common::html_escaping::escaped;
use raftglass_text::learn::{exams as labels, practice};

/// Style sheet for printed pages. It sets no paper size, so the printer's default applies.
const STYLE: &str = "
@page { margin: 15mm 16mm }
body { font: 11pt/1.4 Georgia, 'Noto Serif CJK SC', serif; color: #000; max-width: 178mm; margin: 0 auto }
@media screen { body { padding: 4mm } }
section + section { break-before: page }
h1 { font-size: 16pt; margin: 0 0 4mm }
.name { border-bottom: .3mm solid #000; padding-bottom: 8mm; display: flex; justify-content: space-between }
.questions { list-style: none; padding: 0 0 0 14mm }
.questions > li { margin: 5mm 0; break-inside: avoid }
.number { float: left; margin-left: -14mm; font-weight: bold }
.points { float: right; margin-left: 4mm }
table { border-collapse: collapse; margin: 3mm 0; font: 10pt/1.2 'DejaVu Sans Mono', monospace }
th, td { border: .2mm solid #000; padding: 1mm 2mm; text-align: center; min-width: 5mm }
th { font-weight: normal }
tr:first-child th { border-top: 0; font-size: 8pt }
td:empty:first-child { border: 0 }
.answers { break-inside: avoid }
.answers tr:first-child th { border-top: .2mm solid #000; font-size: inherit }
.answers th { white-space: nowrap }
.options { list-style: none; padding: 0; margin: 2mm 0 }
.short { display: flex; flex-wrap: wrap; gap: 1mm 9mm }
.options li::before { content: '\\2610\\a0' }
.field { display: inline-block; width: 20mm; border-bottom: .3mm solid #000 }
.assumed { margin: 0 }
.written { list-style: none; padding: 0 }
.written li { height: 14mm }
.room { height: 40mm }
";

/// Renders the question sheets of all versions of an exam as one HTML document, each starting on a new page.
/// The seed is omitted, because it reveals the answers.
#[must_use]
pub fn sheet(exam: &Selection) -> String {
    let versions = exam.lettered().map(|(letter, questions)| version_section(letter, questions));
    page(&labels::TITLE, &versions.collect::<String>())
}

/// Returns each version's letter and its question sheet as a separate HTML document. Use this for
/// double-sided printing, because browsers do not insert blank pages between versions.
pub fn sheets(exam: &Selection) -> impl Iterator<Item = (char, String)> {
    exam.lettered().map(|(letter, questions)| {
        (letter, page(&labels::version(letter), &version_section(letter, questions)))
    })
}

fn version_section(letter: char, questions: &[Question]) -> String {
    let total_points: u32 = questions.iter().map(points).sum();
    sheet_section(
        &labels::version(letter),
        total_points,
        &numbered(Some(letter), questions.iter().map(question_html)),
    )
}

/// Renders a question sheet as an HTML section: title, field for the student's name, total points and
/// instructions, followed by the HTML in `questions`.
pub(super) fn sheet_section(title: &str, points: u32, questions: &str) -> String {
    format!(
        "<section><h1>{title}</h1>\n<p class=\"name\"><span>{name}</span><span>{points}</span></p>\n<p>{rules} {marking}</p>\n{questions}</section>\n",
        title = escaped(title),
        name = escaped(&labels::NAME),
        points = escaped(&labels::points_of(points)),
        rules = escaped(&labels::RULES),
        marking = escaped(&labels::MARKING),
    )
}

/// Renders questions or answers as a numbered HTML list. Each number is prefixed with `letter`, the exam
/// version's letter, because few browsers can print it in the page margins.
pub(super) fn numbered(letter: Option<char>, questions: impl Iterator<Item = String>) -> String {
    let item = |(question, number): (String, usize)| {
        let number = letter.map_or_else(|| number.to_string(), |letter| labels::number(letter, number));
        format!("<li><span class=\"number\">{number}</span>{question}</li>\n")
    };
    format!("<ol class=\"questions\">\n{}</ol>", questions.zip(1..).map(item).collect::<String>())
}

/// Renders a question as HTML, with its options or its answer field.
pub(super) fn question_html(question: &Question) -> String {
    let [assumed, asked] =
        [practice::assumed(question), practice::prompt(question)].map(|text| escaped(&text));
    let (hint, answers) = match &question.answers {
        Answers::Number { .. } => {
            (format!("{} <span class=\"field\"></span>", escaped(&labels::NUMBER)), String::new())
        }
        Answers::One(options) | Answers::All(options) => {
            let single = matches!(question.answers, Answers::One(_));
            let hint = escaped(if single { labels::ONE.as_str() } else { labels::ALL.as_str() });
            let option = options.iter().enumerate().map(|(position, option)| {
                format!("<li>{}. {}</li>", letter(position), escaped(&practice::claim(&option.claim)))
            });
            // Short options are laid out side by side.
            let is_short = |option: &Choice| practice::claim(&option.claim).chars().count() <= 22;
            let class = if options.iter().all(is_short) { "options short" } else { "options" };
            (hint, format!("<ul class=\"{class}\">{}</ul>", option.collect::<String>()))
        }
    };
    format!(
        "<span class=\"points\">{}</span><p class=\"assumed\">{assumed}</p>{}<p><b>{asked}</b> {}</p>{answers}",
        escaped(&labels::points(points(question))),
        state(question),
        hint
    )
}

/// Renders the answer key of all versions as an HTML document, with the exam's seed, a table of the answers,
/// explanations and question names.
#[must_use]
pub fn key(exam: &Selection) -> String {
    let (mut rows, mut sections) = (Vec::new(), String::new());
    for (letter, questions) in exam.lettered() {
        let answers =
            questions.iter().map(|question| answer_html(question, &question.name.to_string(), true));
        let answers = numbered(Some(letter), answers);
        sections += &format!("<section><h1>{}</h1>\n{answers}</section>\n", escaped(&labels::key_of(letter)));
        rows.push((labels::version_row(letter), questions.to_vec()));
    }
    let seed = escaped(&labels::seed(exam.seed.number()));
    let marking = escaped(&labels::MARKING);
    page(&labels::KEY, &format!("<p>{seed}</p>\n<p>{marking}</p>\n{}{sections}", answer_table(&rows)))
}

/// Returns the seed that an answer key states, in any language and from any release. Returns `None` for other
/// documents, including the key to the quiz of the Raft user study.
#[must_use]
pub fn seed_of_key(html: &str) -> Option<u64> {
    let (_, rest) = html.split_once(" --seed ")?;
    rest.split(|character: char| !character.is_ascii_digit()).next()?.parse().ok()
}

/// Renders a question's correct answer and explanation as HTML, with `source` as a footnote. `lettered` is
/// whether the sheet lists the options with their letters.
pub(super) fn answer_html(question: &Question, source: &str, lettered: bool) -> String {
    let right = match question.right() {
        Answer::Number(number) => number.to_string(),
        Answer::Chosen(positions) => {
            let option = |position: &usize| {
                let claim = question.options().get(*position).map(|option| practice::claim(&option.claim));
                let claim = claim.unwrap_or_default();
                if lettered { format!("{}. {claim}", letter(*position)) } else { claim }
            };
            positions.iter().map(option).collect::<Vec<_>>().join("; ").replace(".;", ".")
        }
    };
    let explanation = practice::reason(question);
    format!(
        "<span class=\"points\">{}</span><b>{}</b><br>{} ({})<br><small>{}</small>",
        escaped(&labels::points(points(question))),
        escaped(&right),
        escaped(&explanation.sentence),
        escaped(explanation.section),
        escaped(source)
    )
}

/// Wraps `body` in a complete HTML document.
pub(super) fn page(title: &str, body: &str) -> String {
    format!(
        "<!doctype html>\n<html lang=\"{}\">\n<meta charset=\"utf-8\">\n<title>{}</title>\n<style>{STYLE}</style>\n{body}</html>\n",
        text::language().tag(),
        escaped(title)
    )
}
