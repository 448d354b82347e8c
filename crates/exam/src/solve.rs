//! Answers to questions that somebody else has written, as JSON in the form of [`json`](super::json): the servers are made from
//! what the question shows, and say it.

mod answer;
mod asks;
mod read;
mod words;

use super::{json, letter};
use answer::{Answer, RightAnswer};
use raftglass_practice::{self as practice, Existence, Kind, Level, Name, Possible, Prompt, Scene, Seed};
use raftglass_raft::EntryId;
use raftglass_text::practice as practice_text;
use raftglass_text::{Sentence, solving as messages};
use raftglass_trace::{Json, quoted};
use read::{Task, field};

/// A question with its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Solved {
    /// What is asked.
    pub question: String,
    /// The right answer: the texts of the right options, or what a student would write.
    pub answer: String,
    /// Why it is right.
    pub reason: Sentence,
    /// What the file calls right, where that is something else.
    pub wrong: Option<String>,
    /// The question as it was, with the right answer and its reason.
    pub json: String,
}

/// Answers all questions of a file: one object, an array of them, or one a line. For each that is not answered it is said what is
/// missing.
///
/// ```
/// # mod raftglass { pub use raftglass_exam as exam; }
/// let question = r#"{"question": "Who can become the next leader?",
///     "servers": {"S1": [1, 1], "S2": [1, 2], "S3": [1]}, "options": ["S1", "S2", "S3"]}"#;
/// let solved = raftglass::exam::solve(question.as_bytes())?.remove(0)?;
/// assert_eq!(solved.answer, "A. S1; B. S2");
/// # Ok::<(), String>(())
/// ```
///
/// # Errors
/// The file is no text, no JSON, or has no question.
pub fn solve(bytes: &[u8]) -> Result<Vec<Result<Solved, String>>, String> {
    /// A file with more is refused.
    const MOST: usize = 1_000;
    let text = read::text(bytes)?;
    let objects = read::objects(&text).map_err(messages::not_json)?;
    match objects.len() {
        0 => Err(messages::NO_QUESTION.to_string()),
        1..=MOST => Ok(objects.iter().map(one).collect()),
        _ => Err(messages::too_many_questions(MOST)),
    }
}

fn one(object: &Json<'_>) -> Result<Solved, String> {
    let task = Task::read(object)?;
    let answer = match remade(object) {
        Some(answer) => answer,
        None => {
            let kind = asks::kind(&task)?;
            let mut answer = answer::answer(&task, asks::asks(&task, kind)?)?;
            // Its author should know, whatever follows from it.
            if let Some(state) = contradiction(&task.scene, kind) {
                answer.told.sentence = practice_text::sentences([state, answer.told.sentence]);
            }
            answer
        }
    };
    let told = Sentence { sentence: task.names.tell(&answer.told.sentence), ..answer.told };
    let marks = answer::marked(&task, &answer.right)?;
    let right = if marks.is_empty() {
        written(&task, &answer.right)
    } else {
        chosen(&task, |place| marks.get(place) == Some(&true))
    };
    // A file may mark the right options alone, or none at all.
    let is_marked = task.options.iter().any(|option| option.right.is_some());
    let differs = |place: usize| {
        task.options.get(place).is_some_and(|option| option.right == Some(true))
            != (marks.get(place) == Some(&true))
    };
    let wrong = if task.options.is_empty() {
        let stated = field(object, &["answer"]);
        let truth = task.stated_truth();
        // Where a list was found and the file has a yes or a number, it is another question that was answered.
        let is_other = match answer.right {
            // “No” is no server.
            RightAnswer::Servers(_) => truth == Some(true),
            RightAnswer::Entries(_) => truth.is_some() || stated.and_then(Json::as_u64).is_some(),
            RightAnswer::Number(_) => truth.is_some(),
            _ => false,
        };
        if is_other {
            return Err(messages::other_answer(
                &right,
                &stated.map(|stated| one_line(stated_text(stated).as_str())).unwrap_or_default(),
            ));
        }
        match stated.map(|stated| stated_otherwise(&task, &answer.right, stated)) {
            None | Some(Ok(None)) => None,
            Some(Ok(Some(other))) => Some(other),
            // Nobody can say whether it is the same.
            Some(Err(stated)) => return Err(messages::other_answer(&right, &stated)),
        }
    } else {
        let stated = || {
            chosen(&task, |place| task.options.get(place).is_some_and(|option| option.right == Some(true)))
        };
        (is_marked && (0..marks.len()).any(differs)).then(stated)
    };
    let json = as_json(object, &task, &marks, &right, &told);
    Ok(Solved { question: task.question, answer: right, reason: told, wrong, json })
}

/// What is impossible about a state, and why. Whether a log is possible is a question of its own.
fn contradiction(scene: &Scene, kind: Kind) -> Option<String> {
    if kind == Kind::Possible {
        return None;
    }
    if let Some(log) = scene.contradiction() {
        let state = messages::impossible_state(&practice_text::terms(log)) + ".";
        let others = scene.servers.iter().filter(|server| server.log != log).cloned().collect();
        let Existence::Impossible(flaw) = Scene { servers: others }.allows(log) else { return Some(state) };
        let asked = Prompt::Possible(Possible { leader: None, flaws: vec![(log.to_vec(), flaw)] });
        return Some(practice_text::sentences([state, practice_text::why(&asked, scene, &[]).sentence]));
    }
    // Questions about a message or two logs do not show all servers.
    let shows_all = matches!(kind, Kind::Elected | Kind::Committed | Kind::Statements);
    let (server, commit) = scene.uncommitted().filter(|_| shows_all)?;
    Some(messages::uncommitted(server, commit))
}

/// The options at these places, with their letters.
fn chosen(task: &Task<'_>, is: impl Fn(usize) -> bool) -> String {
    let places = (0..task.options.len()).filter(|place| is(*place));
    let option =
        |place: usize| task.options.get(place).map(|option| format!("{}. {}", letter(place), option.text));
    let all: Vec<String> = places.filter_map(option).collect();
    if all.is_empty() { messages::NONE.to_string() } else { all.join("; ") }
}

/// What a student would write.
fn written(task: &Task<'_>, right: &RightAnswer) -> String {
    let listed = |all: Vec<String>| if all.is_empty() { messages::NONE.to_string() } else { all.join("; ") };
    match right {
        RightAnswer::Servers(servers) => {
            listed(servers.iter().map(|server| task.names.of(server).to_owned()).collect())
        }
        RightAnswer::Entries(entries) => {
            listed(entries.iter().map(|entry| practice_text::entry(*entry)).collect())
        }
        RightAnswer::Number(number) => number.to_string(),
        RightAnswer::Outcome(outcome) => task.names.tell(&practice_text::outcome(outcome)),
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

/// What the file gives as the answer, if it is another one. The error is one that cannot be compared.
fn stated_otherwise(
    task: &Task<'_>,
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
    // The reason may stand behind it.
    let because = ["because", "since", "因为"].iter().filter_map(|word| text.to_lowercase().find(word)).min();
    let short = because.and_then(|at| text.get(..at)).unwrap_or(&text);
    let agrees = match right {
        RightAnswer::Servers(servers) => task.names.only(short).map(|stated| stated == *servers),
        RightAnswer::Number(number) => words::number(&text).map(|stated| stated == *number),
        RightAnswer::Truth(truth) => words::yes_or_no(&text).map(|stated| stated == *truth),
        RightAnswer::Outcome(outcome) => answer::agrees(&text, outcome, task),
        RightAnswer::Entries(entries) => entries_agree(short, entries),
        RightAnswer::Each(_) => None,
    };
    match agrees {
        Some(agrees) => Ok((!agrees).then_some(text)),
        None => Err(text),
    }
}

/// Whether a text names just these entries: by their indexes, or each with its term.
fn entries_agree(text: &str, entries: &[EntryId]) -> Option<bool> {
    let stated = words::all_numbers(text);
    if stated.is_empty() {
        return words::yes_or_no(text)
            .or(text.trim().eq_ignore_ascii_case("none").then_some(false))
            .map(|_| entries.is_empty());
    }
    let all = |last: u64| entries.iter().map(|entry| entry.index.0).eq(1..=last);
    match stated[..] {
        // “1 to 7”, “1-7”, “up to 7”.
        [1, last] if words::says(text, &["to", "through", "-", "–", "..", "…", "到", "至"]) => {
            return Some(all(last));
        }
        [last] if words::says(text, &["up to", "first", "前"]) => return Some(all(last)),
        _ => {}
    }
    let is =
        |numbers: &dyn Fn(&EntryId) -> Vec<u64>| entries.iter().flat_map(numbers).eq(stated.iter().copied());
    let (index, term) = (|entry: &EntryId| entry.index.0, |entry: &EntryId| entry.term.0);
    Some(
        is(&|entry| vec![index(entry)])
            || is(&|entry| vec![index(entry), term(entry)])
            || is(&|entry| vec![term(entry), index(entry)]),
    )
}

/// One of this program's own questions, whose story can be told again from its name. `None` if it was changed.
fn remade(object: &Json<'_>) -> Option<Answer> {
    let text = |name: &str| object.get(name).and_then(Json::as_str);
    let kind = Kind::named(text("kind")?)?;
    if !matches!(kind, Kind::Story | Kind::Rule | Kind::Lost | Kind::Applied) {
        return None;
    }
    let level = Level::numbered(u8::try_from(object.get("level")?.as_u64()?).ok()?)?;
    let question = Name { kind, level, seed: Seed::new(object.get("seed")?.as_u64()?)? }.question();
    let written = json(&question);
    let (made, _) = Json::read(&written)?;
    let story = |question: &Json<'_>| -> Vec<String> {
        let all = question.get("story").map(Json::items).unwrap_or_default();
        all.iter().filter_map(|event| event.as_str().map(str::to_owned)).collect()
    };
    let options = |question: &Json<'_>| -> Vec<String> {
        let all = question.get("options").map(Json::items).unwrap_or_default();
        all.iter().filter_map(|option| option.get("text")?.as_str().map(str::to_owned)).collect()
    };
    let is_same = made.get("question") == object.get("question")
        && story(&made) == story(object)
        && options(&made) == options(object);
    let right = match question.right() {
        practice::Answer::Number(number) => RightAnswer::Number(number),
        practice::Answer::Chosen(_) => {
            RightAnswer::Each(question.options().iter().map(|option| option.right).collect())
        }
    };
    is_same.then(|| Answer { right, told: practice_text::reason(&question) })
}

/// The object with the right answer and its reason in place of those that it had.
fn as_json(object: &Json<'_>, task: &Task<'_>, marks: &[bool], right: &str, told: &Sentence) -> String {
    const REPLACED: [&str; 7] = ["options", "choices", "answers", "answer", "reason", "section", "right"];
    let kept = object.fields().iter().filter(|field| !REPLACED.contains(&&*field.name));
    let mut fields: Vec<String> =
        kept.map(|field| format!("{}:{}", quoted(&field.name), one_line(field.raw))).collect();
    if marks.is_empty() {
        let number = right.parse::<u64>().map_or_else(|_| quoted(right), |number| number.to_string());
        fields.push(format!("\"answer\":{number}"));
    } else {
        let option = |(option, right): (&read::AnswerOption, &bool)| {
            format!("{{\"text\":{},\"right\":{right}}}", quoted(&option.text))
        };
        let options: Vec<String> = task.options.iter().zip(marks).map(option).collect();
        fields.push(format!("\"options\":[{}]", options.join(",")));
    }
    fields.push(format!("\"reason\":{}", quoted(&told.sentence)));
    fields.push(format!("\"section\":{}", quoted(told.section)));
    format!("{{{}}}", fields.join(","))
}

/// A value without line ends, which JSON has only between its parts.
fn one_line(raw: &str) -> String {
    raw.split(['\n', '\r']).map(str::trim).collect::<Vec<_>>().join(" ")
}
