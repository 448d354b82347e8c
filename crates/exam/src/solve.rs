//! Solves questions written by others, given as JSON in the format of [`json`](super::json), by running Raft
//! servers from the state in the question. A question is answered only if all its words and fields are understood.

mod answer;
mod conditions;
mod fields;
mod form;
mod grammar;
mod parse;
mod pattern;
mod query;
mod situation;
mod text_parser;

use super::{json, letter};
use answer::{Answer, RightAnswer};
use parse::{ParsedQuestion, field};
use query::Query;
use raftglass_practice::{
    self as practice, Existence, Level, Name, Possible, Prompt, QuestionKind, Scene, Seed,
};
use raftglass_raft::EntryId;
use raftglass_text::learn::{exam_solver as messages, practice as practice_text};
use raftglass_text::{Label, Sentence};
use raftglass_trace::{Field, Json, quoted};

/// A question with its computed answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Solved {
    /// Text of the question.
    pub question: String,
    /// Correct answer as text: the correct options with their letters, or a free-form answer if there are no
    /// options.
    pub answer: String,
    /// Explanation of the answer, with the section of the paper.
    pub reason: Sentence,
    /// Answer stated in the file, if it differs from the computed one.
    pub wrong: Option<String>,
    /// The question's JSON object, updated with the computed answer and explanation.
    pub json: String,
}

/// Solves all questions in a JSON file that contains one object, an array of objects, or one object per line.
/// Returns for each question its solution or a message that explains why it cannot be solved. A question
/// with a word, a condition or a field that the solver does not account for is not solved.
///
/// ```
/// # mod raftglass { pub use raftglass_exam as exam; }
/// let question = r#"{"kind": "elected",
///     "servers": {"S1": [1, 1], "S2": [1, 2], "S3": [1]}, "options": ["S1", "S2", "S3"]}"#;
/// let solved = raftglass::exam::solve(question.as_bytes())?.remove(0)?;
/// assert_eq!(solved.answer, "A. S1; B. S2");
/// # Ok::<(), String>(())
/// ```
///
/// # Errors
/// Returns a message if the file is not text, is not JSON, or contains no questions or more than 1,000.
pub fn solve(bytes: &[u8]) -> Result<Vec<Result<Solved, String>>, String> {
    /// Maximum number of questions in a file.
    const MAX_QUESTIONS: usize = 1_000;
    let text = parse::decode(bytes)?;
    let objects = parse::parse_objects(&text).map_err(messages::not_json)?;
    match objects.len() {
        0 => Err(messages::NO_QUESTION.to_string()),
        1..=MAX_QUESTIONS => {
            Ok(objects.into_iter().map(|question| solve_question(&question.into_object())).collect())
        }
        _ => Err(messages::too_many_questions(MAX_QUESTIONS)),
    }
}

/// Solves one question, and compares the result with the answer stated in the file. The error is a message
/// that explains why it cannot be solved.
fn solve_question(object: &Json<'_>) -> Result<Solved, String> {
    let mut parsed = ParsedQuestion::parse(object)?;
    let answer = match solve_by_regenerating(object) {
        Some(answer) => answer,
        None => {
            let kind = query::stated_kind(object)?;
            let query = understand(&mut parsed, kind)
                .map_err(|reason| practice_text::sentences([reason, form::suggestion(&parsed, kind)]))?;
            // Report an impossible state to the author, regardless of the answer.
            let state = contradiction(&parsed.scene, &query);
            let mut answer = answer::answer(&parsed, query)?;
            if let Some(state) = state {
                answer.explanation.sentence = practice_text::sentences([state, answer.explanation.sentence]);
            }
            answer
        }
    };
    let explanation =
        Sentence { sentence: parsed.names.substitute(&answer.explanation.sentence), ..answer.explanation };
    let marks = answer::mark_options(&parsed, &answer.right)?;
    let right = if marks.is_empty() {
        format_answer(&parsed, &answer.right)
    } else {
        format_options(&parsed, |position| marks.get(position) == Some(&true))
    };
    // A file may mark only the correct options, or none at all.
    let is_marked = parsed.options.iter().any(|option| option.right.is_some());
    let differs = |position: usize| {
        parsed.options.get(position).is_some_and(|option| option.right == Some(true))
            != (marks.get(position) == Some(&true))
    };
    let wrong = if parsed.options.is_empty() {
        let stated = field(object, &["answer", "right", "correct"]);
        let truth = parsed.stated_truth();
        // If the stated answer has a different type than the computed one, the question was misinterpreted.
        let is_other_type = match answer.right {
            // “No” can mean “no server”.
            RightAnswer::Servers(_) => truth == Some(true),
            RightAnswer::Entries(_) => truth.is_some() || stated.and_then(Json::as_u64).is_some(),
            RightAnswer::Number(_) => truth.is_some(),
            _ => false,
        };
        if is_other_type {
            return Err(messages::other_answer(
                &right,
                &stated.map(|stated| one_line(stated_text(stated).as_str())).unwrap_or_default(),
            ));
        }
        match stated.map(|stated| differing_answer(&parsed, &answer.right, stated)) {
            None | Some(Ok(None)) => None,
            Some(Ok(Some(other))) => Some(other),
            // The two answers cannot be compared.
            Some(Err(stated)) => return Err(messages::other_answer(&right, &stated)),
        }
    } else {
        let stated = || {
            format_options(&parsed, |position| {
                parsed.options.get(position).is_some_and(|option| option.right == Some(true))
            })
        };
        (is_marked && (0..marks.len()).any(differs)).then(stated)
    };
    let json = as_json(object, &parsed, &marks, &right, &explanation);
    Ok(Solved { question: parsed.question, answer: right, reason: explanation, wrong, json })
}

/// Determines the query of a question, and applies its conditions to its servers. Fails unless every word,
/// condition and field is accounted for.
fn understand(parsed: &mut ParsedQuestion<'_>, kind: Option<QuestionKind>) -> Result<Query, String> {
    fields::check(parsed.object)?;
    let (ask, conditions) = situation::read(parsed).map_err(|unknown| {
        practice_text::sentences(hint(parsed).map(|hint| hint.to_string()).into_iter().chain([unknown]))
    })?;
    let ask = query::resolve_ask(parsed.object, kind, ask, &conditions)?;
    situation::apply(parsed, &conditions);
    let query = query::parse_query(parsed, kind, ask, &conditions)?;
    conditions.all_used()?;
    Ok(query)
}

/// Returns advice for a question that was not understood, if it is of a common unsupported type.
fn hint(parsed: &ParsedQuestion<'_>) -> Option<Label> {
    let text = &parsed.question;
    let has_state = !parsed.scene.servers.is_empty()
        || !parsed.options.is_empty()
        || field(parsed.object, &["log", "message", "timers"]).is_some();
    if text_parser::contains_any(text, &["why", "explain", "describe", "为什么", "解释"]) {
        Some(messages::EXPLANATION)
    } else if !has_state {
        Some(messages::NO_STATE)
    } else {
        text_parser::asks_for_possible_commit(text).then_some(messages::POSSIBLE_COMMIT)
    }
}

/// Returns an explanation if the servers' state cannot occur in Raft. Returns `None` for `Query::Possible`,
/// where that is the question itself.
fn contradiction(scene: &Scene, query: &Query) -> Option<String> {
    if matches!(query, Query::Possible { .. }) {
        return None;
    }
    if let Some(log) = scene.contradiction() {
        let state = messages::impossible_state(&practice_text::terms(log)) + ".";
        let others = scene.servers.iter().filter(|server| server.log != log).cloned().collect();
        let Existence::Impossible(flaw) = Scene { servers: others }.allows(log) else { return Some(state) };
        let prompt = Prompt::Possible(Possible { leader: None, flaws: vec![(log.to_vec(), flaw)] });
        return Some(practice_text::sentences([state, practice_text::why(&prompt, scene, &[]).sentence]));
    }
    // Questions about a message or two logs do not show all servers.
    let shows_all = !matches!(query, Query::Message(_) | Query::Refusals { .. } | Query::Timing(_));
    let (server, commit) = scene.uncommitted().filter(|_| shows_all)?;
    Some(messages::uncommitted(server, commit))
}

/// Formats the options selected by `is_selected`, with their letters.
fn format_options(parsed: &ParsedQuestion<'_>, is_selected: impl Fn(usize) -> bool) -> String {
    let positions = (0..parsed.options.len()).filter(|position| is_selected(*position));
    let option = |position: usize| {
        parsed.options.get(position).map(|option| format!("{}. {}", letter(position), option.text))
    };
    let all: Vec<String> = positions.filter_map(option).collect();
    if all.is_empty() { messages::NONE.to_string() } else { all.join("; ") }
}

/// Formats the answer to a question without options.
fn format_answer(parsed: &ParsedQuestion<'_>, right: &RightAnswer) -> String {
    let listed = |all: Vec<String>| if all.is_empty() { messages::NONE.to_string() } else { all.join("; ") };
    match right {
        RightAnswer::Servers(servers) => {
            listed(servers.iter().map(|server| parsed.names.name_of(server).to_owned()).collect())
        }
        RightAnswer::Entries(entries) => {
            listed(entries.iter().map(|entry| practice_text::entry(*entry)).collect())
        }
        RightAnswer::Number(number) => number.to_string(),
        RightAnswer::Outcome(outcome) => parsed.names.substitute(&practice_text::outcome(outcome)),
        RightAnswer::Truth(true) => messages::YES.to_string(),
        RightAnswer::Truth(false) => messages::NO.to_string(),
        RightAnswer::Each(_) => String::new(),
    }
}

fn stated_text(stated: &Json<'_>) -> String {
    let yes = |yes: &bool| if *yes { "yes" } else { "no" }.to_owned();
    match stated {
        Json::Bool(truth) => yes(truth),
        _ => stated
            .as_str()
            .map_or_else(|| stated.as_u64().map(|number| number.to_string()), |text| Some(text.to_owned()))
            .unwrap_or_default(),
    }
}

/// Compares the answer `stated` in the file with the computed one. Returns `None` if they agree or none is
/// stated, and otherwise the stated answer as text: as `Some` if it differs, or as an error if the two cannot
/// be compared.
fn differing_answer(
    parsed: &ParsedQuestion<'_>,
    right: &RightAnswer,
    stated: &Json<'_>,
) -> Result<Option<String>, String> {
    let texts: Vec<String> = match stated {
        Json::List(items) => items.iter().map(stated_text).collect(),
        _ => vec![stated_text(stated)],
    };
    let text = texts.join(", ");
    if text.trim().is_empty() {
        return Ok(None);
    }
    // An explanation may follow the answer.
    let reason_start =
        ["because", "since", "因为"].iter().filter_map(|word| text.to_lowercase().find(word)).min();
    let short = reason_start.and_then(|at| text.get(..at)).unwrap_or(&text);
    let agrees = match right {
        RightAnswer::Servers(servers) => parsed.names.parse_set(short).map(|stated| stated == *servers),
        RightAnswer::Number(number) => grammar::read_number(short).map(|stated| stated == *number),
        RightAnswer::Truth(truth) => text_parser::yes_or_no(&text).map(|stated| stated == *truth),
        RightAnswer::Outcome(outcome) => answer::matches_outcome(short, outcome, parsed),
        RightAnswer::Entries(entries) => entries_agree(short, entries),
        RightAnswer::Each(_) => None,
    };
    match agrees {
        Some(agrees) => Ok((!agrees).then_some(text)),
        None => Err(text),
    }
}

/// Returns whether `text` lists exactly `entries`, as indexes, as a range, or as pairs of index and term.
/// Returns `None` if it cannot be interpreted.
fn entries_agree(text: &str, entries: &[EntryId]) -> Option<bool> {
    const WORDS: [&str; 18] = [
        "entry", "entries", "index", "indexes", "indices", "term", "from", "and", "only", "the", "to",
        "through", "up", "first", "条目", "到", "至", "前",
    ];
    let stated = text_parser::all_numbers(text);
    if stated.is_empty() {
        return text_parser::has_only(text, &["no", "none", "of", "them", "entry", "entries", "无", "没有"])
            .then_some(entries.is_empty());
    }
    if !text_parser::has_only(text, &[&WORDS[..], &["来自任期", "任期", "和"]].concat()) {
        return None;
    }
    let is_range = |first: u64, last: u64| entries.iter().map(|entry| entry.index.0).eq(first..=last);
    let has_range =
        text_parser::contains_any(text, &["to", "through", "-", "–", "..", "…", "到", "至", "first", "前"]);
    match stated[..] {
        // “1 to 7”, “1-7”, “up to 7”.
        [first, last] if has_range => return Some(is_range(first, last)),
        [last] if has_range => return Some(is_range(1, last)),
        _ if has_range => return None,
        _ => {}
    }
    let matches_as =
        |numbers: &dyn Fn(&EntryId) -> Vec<u64>| entries.iter().flat_map(numbers).eq(stated.iter().copied());
    let (index, term) = (|entry: &EntryId| entry.index.0, |entry: &EntryId| entry.term.0);
    Some(
        matches_as(&|entry| vec![index(entry)])
            || matches_as(&|entry| vec![index(entry), term(entry)])
            || matches_as(&|entry| vec![term(entry), index(entry)]),
    )
}

/// Solves an exported question about a sequence of events by regenerating it from its kind, level and seed.
/// Returns `None` for other kinds, or if it was edited.
fn solve_by_regenerating(object: &Json<'_>) -> Option<Answer> {
    let text = |name: &str| object.get(name).and_then(Json::as_str);
    let kind = QuestionKind::named(text("kind")?)?;
    if !matches!(kind, QuestionKind::Story | QuestionKind::Rule | QuestionKind::Lost | QuestionKind::Applied)
    {
        return None;
    }
    let level = Level::numbered(u8::try_from(object.get("level")?.as_u64()?).ok()?)?;
    let question = Name { kind, level, seed: Seed::new(object.get("seed")?.as_u64()?)? }.question();
    let exported = json(&question);
    let (regenerated, _) = Json::read(&exported)?;
    let story = |question: &Json<'_>| -> Vec<String> {
        let all = question.get("story").map(Json::items).unwrap_or_default();
        all.iter().filter_map(|event| event.as_str().map(str::to_owned)).collect()
    };
    let options = |question: &Json<'_>| -> Vec<String> {
        let all = question.get("options").map(Json::items).unwrap_or_default();
        all.iter().filter_map(|option| option.get("text")?.as_str().map(str::to_owned)).collect()
    };
    // Any other field that is added or changed could be a condition.
    let is_unchanged = |field: &Field<'_>| {
        fields::DESCRIPTIVE.contains(&&*field.name)
            || ["options", "answer"].contains(&&*field.name)
            || regenerated.get(&field.name).is_some_and(|value| fields::is_same(value, &field.value))
    };
    let is_same = regenerated.get("question") == object.get("question")
        && object.fields().iter().all(is_unchanged)
        && story(&regenerated) == story(object)
        && options(&regenerated) == options(object);
    let right = match question.right() {
        practice::Answer::Number(number) => RightAnswer::Number(number),
        practice::Answer::Chosen(_) => {
            RightAnswer::Each(question.options().iter().map(|option| option.right).collect())
        }
    };
    is_same.then(|| Answer { right, explanation: practice_text::reason(&question) })
}

/// Serializes `object` with its answer and explanation replaced by the computed ones. `marks` gives whether
/// each option is correct; without options, `right` is the answer.
fn as_json(
    object: &Json<'_>,
    parsed: &ParsedQuestion<'_>,
    marks: &[bool],
    right: &str,
    explanation: &Sentence,
) -> String {
    const REPLACED: [&str; 8] =
        ["options", "choices", "answers", "answer", "reason", "section", "right", "correct"];
    let kept = object.fields().iter().filter(|field| !REPLACED.contains(&&*field.name));
    let mut fields: Vec<String> =
        kept.map(|field| format!("{}:{}", quoted(&field.name), one_line(field.raw))).collect();
    if marks.is_empty() {
        let number = right.parse::<u64>().map_or_else(|_| quoted(right), |number| number.to_string());
        fields.push(format!("\"answer\":{number}"));
    } else {
        let option = |(option, right): (&parse::AnswerOption, &bool)| {
            format!("{{\"text\":{},\"right\":{right}}}", quoted(&option.text))
        };
        let options: Vec<String> = parsed.options.iter().zip(marks).map(option).collect();
        fields.push(format!("\"options\":[{}]", options.join(",")));
    }
    fields.push(format!("\"reason\":{}", quoted(&explanation.sentence)));
    fields.push(format!("\"section\":{}", quoted(explanation.section)));
    format!("{{{}}}", fields.join(","))
}

/// Joins raw JSON into one line. This is safe because JSON allows line breaks only between tokens.
fn one_line(raw: &str) -> String {
    raw.split(['\n', '\r']).map(str::trim).collect::<Vec<_>>().join(" ")
}
