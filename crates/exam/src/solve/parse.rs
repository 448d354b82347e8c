//! Parses a JSON file of questions (one object, an array, or one object per line) into each question's
//! servers, text and options.

use super::fields::{DESCRIPTIVE, source};
use super::text_parser::{self, ServerNames};
use raftglass_input as typed;
use raftglass_practice::{Scene, ServerInScene};
use raftglass_raft::{Index, ServerId, Term};
use raftglass_text::learn::exam_solver as messages;
use raftglass_trace::{Field, Json};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Maximum number of servers in a question.
pub(super) const MAX_SERVERS: usize = 15;
/// Maximum number of entries in a log.
const MAX_LOG_LEN: usize = 50;
/// Maximum size of a question's fields in bytes, not counting its servers and its descriptive fields.
const MAX_QUESTION_BYTES: usize = 64 << 10;
/// The synonymous names of the field with a question's servers.
const SERVER_FIELDS: [&str; 3] = ["servers", "nodes", "logs"];

/// A question as it is written in a file.
pub(super) struct WrittenQuestion<'a> {
    value: Json<'a>,
    /// The fields next to the list `questions`, if the question is in one. They apply to each question in it.
    shared: Option<Rc<[Field<'a>]>>,
}

impl<'a> WrittenQuestion<'a> {
    /// Returns the question with its own and its shared fields.
    pub(super) fn into_object(self) -> Json<'a> {
        let Some(shared) = self.shared else { return self.value };
        Json::Object(self.value.fields().iter().chain(&*shared).cloned().collect())
    }
}

/// A question parsed from a JSON object.
#[derive(Clone, Debug)]
pub(super) struct ParsedQuestion<'a> {
    pub(super) object: &'a Json<'a>,
    pub(super) names: ServerNames,
    pub(super) scene: Scene,
    pub(super) question: String,
    pub(super) options: Vec<AnswerOption>,
}

/// An answer option, and whether the file marks it as correct.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct AnswerOption {
    pub(super) text: String,
    pub(super) right: Option<bool>,
}

impl AnswerOption {
    /// Returns the meaning of an option that is only “yes” or “no”.
    pub(super) fn truth(&self) -> Option<bool> {
        text_parser::yes_or_no(&self.text).filter(|_| text_parser::is_one_word(&self.text))
    }

    pub(super) fn is_yes_or_no(&self) -> bool {
        self.truth().is_some()
    }
}

/// Decodes a file to text and, if that is not valid JSON, repairs Markdown fences, comments, trailing commas
/// and typographic quotes. Fails if the file is not text.
pub(super) fn decode(bytes: &[u8]) -> Result<String, String> {
    let text = typed::decode(bytes).map_err(|error| raftglass_text::share_error(&error.into()))?;
    Ok(if parse_objects(&text).is_ok() { text.into_owned() } else { strict_json(&text) })
}

/// Removes Markdown fences, `//` comments and trailing commas, and normalizes quotes and spaces. Line numbers are preserved.
fn strict_json(text: &str) -> String {
    let mut repaired = String::new();
    let mut chars = text.chars().peekable();
    let mut in_string = false;
    while let Some(c) = chars.next() {
        match c {
            '“' | '”' | '„' | '"' => {
                in_string = !in_string;
                repaired.push('"');
            }
            '\\' if in_string => repaired.extend([c].into_iter().chain(chars.next())),
            '/' if !in_string && chars.peek() == Some(&'/') => {
                while chars.next_if(|c| *c != '\n').is_some() {}
            }
            '`' | '~' if !in_string && chars.clone().take(2).eq([c, c]) => {
                while chars.next_if(|c| matches!(c, '`' | '~') || c.is_ascii_alphanumeric()).is_some() {}
            }
            ']' | '}' if !in_string => {
                let before = repaired.trim_end();
                if before.ends_with(',') {
                    let comma = before.len() - 1;
                    repaired.replace_range(comma..=comma, " ");
                }
                repaired.push(c);
            }
            _ if !in_string && (typed::is_space(c) || typed::is_invisible(c)) => repaired.push(' '),
            _ => repaired.push(c),
        }
    }
    repaired
}

/// Parses all question objects in `text`. The error is the one-based number of the first invalid line.
pub(super) fn parse_objects(text: &str) -> Result<Vec<WrittenQuestion<'_>>, usize> {
    let alone = |value| WrittenQuestion { value, shared: None };
    let mut found = Vec::new();
    let mut at = 0;
    loop {
        let rest = text.get(at..).unwrap_or_default();
        let gap = rest.len() - rest.trim_start_matches(|c: char| c.is_whitespace() || c == ',').len();
        at += gap;
        let rest = text.get(at..).unwrap_or_default();
        let line = |at: usize| text.bytes().take(at).filter(|byte| *byte == b'\n').count() + 1;
        if rest.is_empty() {
            return Ok(found);
        }
        let (value, length) = Json::read(rest).ok_or_else(|| line(at + Json::error_offset(rest)))?;
        match value {
            Json::List(items) => found.extend(items.into_iter().map(alone)),
            Json::Object(_) => match value.get("questions") {
                Some(Json::List(items)) => {
                    let is_shared = |field: &&Field<'_>| {
                        field.name != "questions" && !DESCRIPTIVE.contains(&&*field.name)
                    };
                    let shared: Rc<[_]> = value.fields().iter().filter(is_shared).cloned().collect();
                    let question = |value| WrittenQuestion { value, shared: Some(Rc::clone(&shared)) };
                    found.extend(items.iter().cloned().map(question));
                }
                _ => found.push(alone(value)),
            },
            _ => return Err(line(at)),
        }
        at += length;
    }
}

/// Returns the first of the named fields that `object` has, unless its value is `null`.
pub(super) fn field<'a>(object: &'a Json<'a>, names: &[&str]) -> Option<&'a Json<'a>> {
    names.iter().find_map(|name| object.get(name).filter(|value| **value != Json::Null))
}

/// Converts a JSON string or number to a string.
pub(super) fn as_text(value: &Json<'_>) -> Option<String> {
    value.as_str().map(str::to_owned).or_else(|| value.as_u64().map(|number| number.to_string()))
}

impl ParsedQuestion<'_> {
    pub(super) fn parse<'a>(object: &'a Json<'a>) -> Result<ParsedQuestion<'a>, String> {
        let counted = object
            .fields()
            .iter()
            .filter(|field| !SERVER_FIELDS.contains(&&*field.name) && !DESCRIPTIVE.contains(&&*field.name));
        if counted.map(|field| field.name.len() + field.raw.len()).sum::<usize>() > MAX_QUESTION_BYTES {
            return Err(messages::long_question(MAX_QUESTION_BYTES));
        }
        let question =
            field(object, &["question", "text", "prompt"]).and_then(Json::as_str).unwrap_or_default();
        let mut parsed = ParsedQuestion {
            object,
            names: ServerNames::default(),
            scene: Scene { servers: Vec::new() },
            question: question.to_owned(),
            options: parse_options(object)?,
        };
        let servers: Vec<(Option<String>, &Json<'_>)> = match field(object, &SERVER_FIELDS) {
            Some(Json::Object(fields)) => {
                fields.iter().map(|field| (Some(field.name.to_string()), &field.value)).collect()
            }
            Some(list) => list
                .items()
                .iter()
                .map(|server| (field(server, &["id", "name", "server"]).and_then(as_text), server))
                .collect(),
            None => Vec::new(),
        };
        if servers.len() > MAX_SERVERS {
            return Err(messages::too_many_servers(MAX_SERVERS));
        }
        for (position, (name, _)) in servers.iter().enumerate() {
            let name = name.clone().unwrap_or_else(|| format!("S{}", position + 1));
            if !parsed.names.add(&name) {
                return Err(messages::same_name(&name));
            }
        }
        let message = object.get("message");
        let message_texts = ["from", "to", "candidateId", "leaderId"]
            .iter()
            .filter_map(|name| message?.get(name)?.as_str())
            .chain(message.and_then(Json::as_str));
        // In a timing question, servers have timers but no logs.
        let timers = field(object, &["timers"]).map(Json::fields).unwrap_or_default();
        let crashed = field(object, &["crashed"]).and_then(Json::as_str);
        let timed = crashed
            .into_iter()
            .chain(timers.iter().map(|field| &*field.name))
            .chain(servers_in_delays(object));
        let votes = servers.iter().filter_map(|(_, server)| field(server, &["vote", "votedFor"])?.as_str());
        timed.for_each(|name| parsed.names.add_if_unknown(name));
        message_texts.chain(votes).chain([question]).for_each(|text| parsed.names.add_mentioned(text));
        let sender =
            message.and_then(|message| field(message, &["from", "candidateId", "leaderId"])?.as_u64());
        if let Some(number) = sender {
            parsed.names.add_mentioned(&format!("S{number}"));
        }
        for ((_, server), number) in servers.iter().zip(1..) {
            let id = ServerId::new(number).ok_or_else(|| messages::too_many_servers(MAX_SERVERS))?;
            let state = parsed.parse_server(id, server)?;
            parsed.scene.servers.push(state);
        }
        Ok(parsed)
    }

    fn parse_server(&self, id: ServerId, value: &Json<'_>) -> Result<ServerInScene, String> {
        let name = self.names.name_of(id);
        // The value is either a log or an object that contains one.
        let log =
            if value.fields().is_empty() { Some(value) } else { field(value, &["log", "entries", "terms"]) };
        let log = log.ok_or_else(|| messages::no_log(name))?;
        let starts_at_one =
            log.items().first().and_then(|entry| entry.get("index")?.as_u64()).is_none_or(|index| index == 1);
        let log = parse_log(log).filter(|_| starts_at_one).ok_or_else(|| messages::unread_log(name))?;
        if log.len() > MAX_LOG_LEN {
            return Err(messages::long_log(name, MAX_LOG_LEN));
        }
        let length = log.len() as u64;
        let yes = |names: &[&str]| field(value, names).and_then(Json::as_bool);
        let count = |names: &[&str]| field(value, names).and_then(Json::as_u64);
        let commit = count(&["commit", "commitIndex"]);
        if let Some(commit) = commit.filter(|commit| *commit > length) {
            return Err(messages::commit_without_entry(name, commit, length));
        }
        let vote = field(value, &["vote", "votedFor"])
            .and_then(as_text)
            .filter(|vote| !["", "-1"].contains(&vote.trim()));
        let unknown_vote = || {
            let field = value.field("vote").or_else(|| value.field("votedFor"));
            messages::unknown_field(&field.map(source).unwrap_or_default())
        };
        let vote = vote
            .map(|vote| self.names.parse_set(&vote).filter(|vote| vote.len() <= 1).ok_or_else(unknown_vote));
        Ok(ServerInScene {
            id,
            up: yes(&["up", "running", "alive"])
                .unwrap_or_else(|| yes(&["down", "crashed", "stopped"]) != Some(true)),
            leads: yes(&["leader", "leads"]) == Some(true),
            term: count(&["term", "currentTerm"])
                .map_or_else(|| log.iter().copied().max().unwrap_or_default(), Term),
            vote: vote.transpose()?.and_then(|vote| vote.iter().next()),
            log,
            commit: commit.map(Index),
        })
    }

    /// Returns the answer stated in the file, if it is yes or no.
    pub(super) fn stated_truth(&self) -> Option<bool> {
        match field(self.object, &["answer", "right", "correct"])? {
            Json::Bool(yes) => Some(*yes),
            Json::Text(text) => text_parser::yes_or_no(text),
            _ => None,
        }
    }
}

/// Returns the server names in the `delays` field.
fn servers_in_delays<'a>(object: &'a Json<'a>) -> impl Iterator<Item = &'a str> {
    let delays = field(object, &["delays"]).map(Json::items).unwrap_or_default();
    delays.iter().flat_map(Json::items).filter_map(Json::as_str)
}

/// Parses a log given as a list of terms, as text, or as a list of objects with a `term`. A missing entry
/// becomes term 0. Returns `None` for any other value.
pub(super) fn parse_log(value: &Json<'_>) -> Option<Vec<Term>> {
    if let Json::Text(text) = value {
        return if text.trim().is_empty() { Some(Vec::new()) } else { text_parser::parse_log_text(text) };
    }
    let Json::List(entries) = value else { return None };
    let term = |entry: &Json<'_>| match entry {
        Json::Null => Some(Term(0)),
        Json::Object(_) => entry.get("term").and_then(Json::as_u64).map(Term),
        _ => entry.as_u64().map(Term),
    };
    let indexes: Vec<u64> = entries.iter().filter_map(|entry| entry.get("index")?.as_u64()).collect();
    let is_consecutive = indexes.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1]));
    entries.iter().map(term).collect::<Option<_>>().filter(|_| is_consecutive)
}

/// Parses the options and their marks. Fails if the stated answer is not among them.
fn parse_options(object: &Json<'_>) -> Result<Vec<AnswerOption>, String> {
    let Some(options) = field(object, &["options", "choices", "answers"]) else { return Ok(Vec::new()) };
    let parse_option = |option: &Json<'_>| match option {
        Json::Object(_) => AnswerOption {
            text: field(option, &["text", "option", "answer"]).and_then(as_text).unwrap_or_default(),
            right: field(option, &["right", "correct"]).and_then(Json::as_bool),
        },
        Json::List(_) => {
            let log = parse_log(option).unwrap_or_default();
            AnswerOption { text: log.iter().map(Term::to_string).collect::<Vec<_>>().join(" "), right: None }
        }
        _ => AnswerOption { text: as_text(option).unwrap_or_default(), right: None },
    };
    let mut options: Vec<AnswerOption> = match options {
        Json::Object(fields) => fields.iter().map(|field| parse_option(&field.value)).collect(),
        list => list.items().iter().map(parse_option).collect(),
    };
    // A separate field may list the correct options by text or by letter.
    let Some(answer) = field(object, &["answer", "right", "correct"]).filter(|_| !options.is_empty()) else {
        return Ok(options);
    };
    let [no, yes] =
        [false, true].map(|truth| options.iter().position(|option| option.truth() == Some(truth)));
    // The texts of the options take precedence over their letters.
    let texts = options.iter().map(|option| option.text.clone()).zip(0..);
    let letters = (0..options.len()).map(|position| (crate::letter(position).to_string(), position));
    let key = |text: &str| text.trim().to_ascii_lowercase();
    let mut positions = BTreeMap::new();
    for (name, position) in texts.chain(letters) {
        positions.entry(key(&name)).or_insert(position);
    }
    let find = |answer: &str| {
        positions
            .get(&key(answer))
            .copied()
            .or_else(|| if text_parser::yes_or_no(answer)? { yes } else { no })
    };
    let mut marked = Vec::new();
    let answers = if let Json::List(all) = answer { all } else { std::slice::from_ref(answer) };
    for text in answers.iter().map(super::stated_text).filter(|text| !text.trim().is_empty()) {
        let parts = || text.replace(" and ", ",").split([',', ';']).map(find).collect::<Option<Vec<usize>>>();
        let none = || text_parser::has_only(&text, &["none", "nobody", "无"]).then(Vec::new);
        let found = find(&text)
            .map(|position| vec![position])
            .or_else(parts)
            .or_else(|| none().filter(|_| text_parser::is_one_word(&text)));
        marked.push(found.ok_or_else(|| messages::answer_not_an_option(&text))?);
    }
    if !marked.is_empty() {
        options.iter_mut().for_each(|option| option.right = Some(false));
        for position in marked.into_iter().flatten() {
            options.get_mut(position).into_iter().for_each(|option| option.right = Some(true));
        }
    }
    Ok(options)
}
