//! Parses a JSON file of questions (one object, an array, or one object per line) into each question's
//! servers, text and options.

use super::text_parser::{self, ServerNames};
use raftglass_input as typed;
use raftglass_practice::{Scene, ServerInScene};
use raftglass_raft::{Index, ServerId, ServerSet, Term};
use raftglass_text::exam_solver as messages;
use raftglass_trace::Json;

/// Maximum number of servers in a question.
const MAX_SERVERS: usize = 15;
/// Maximum number of entries in a log.
const MAX_LOG_LEN: usize = 50;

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

/// Decodes a file to text and, if that is not valid JSON, repairs comments, trailing commas and typographic
/// quotes. Fails if the file is not text.
pub(super) fn decode(bytes: &[u8]) -> Result<String, String> {
    let text = typed::decode(bytes).map_err(|_| messages::NOT_TEXT.to_string())?;
    Ok(if parse_objects(&text).is_ok() { text.into_owned() } else { strict_json(&text) })
}

/// Removes `//` comments and trailing commas, and normalizes quotes and spaces. Line numbers are preserved.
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
pub(super) fn parse_objects(text: &str) -> Result<Vec<Json<'_>>, usize> {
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
            Json::List(items) => found.extend(items),
            Json::Object(_) => match value.get("questions") {
                Some(Json::List(items)) => found.extend(items.iter().cloned()),
                _ => found.push(value),
            },
            _ => return Err(line(at)),
        }
        at += length;
    }
}

/// Returns the first of the named fields that `object` has, unless its value is `null`.
pub(super) fn field<'a>(object: &'a Json<'a>, names: &[&str]) -> Option<&'a Json<'a>> {
    names.iter().find_map(|name| object.get(name)).filter(|value| **value != Json::Null)
}

/// Converts a JSON string or number to a string.
fn as_text(value: &Json<'_>) -> Option<String> {
    value.as_str().map(str::to_owned).or_else(|| value.as_u64().map(|number| number.to_string()))
}

impl ParsedQuestion<'_> {
    pub(super) fn parse<'a>(object: &'a Json<'a>) -> Result<ParsedQuestion<'a>, String> {
        let question =
            field(object, &["question", "text", "prompt"]).and_then(Json::as_str).unwrap_or_default();
        let mut parsed = ParsedQuestion {
            object,
            names: ServerNames::default(),
            scene: Scene { servers: Vec::new() },
            question: question.to_owned(),
            options: parse_options(object),
        };
        let servers: Vec<(Option<String>, &Json<'_>)> = match field(object, &["servers", "nodes", "logs"]) {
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
        let message_texts = ["from", "to"]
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
        for ((_, server), number) in servers.iter().zip(1..) {
            let id = ServerId::new(number).ok_or_else(|| messages::too_many_servers(MAX_SERVERS))?;
            let state = parsed.parse_server(id, server)?;
            parsed.scene.servers.push(state);
        }
        parsed.mark_crashed();
        parsed.mark_leader();
        Ok(parsed)
    }

    fn parse_server(&self, id: ServerId, value: &Json<'_>) -> Result<ServerInScene, String> {
        let name = self.names.name_of(id);
        // The value is either a log or an object that contains one.
        let log =
            if value.fields().is_empty() { Some(value) } else { field(value, &["log", "entries", "terms"]) };
        let log = log.ok_or_else(|| messages::no_log(name))?;
        let log = parse_log(log).ok_or_else(|| messages::unread_log(name))?;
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
        let vote = field(value, &["vote", "votedFor"]).and_then(as_text);
        Ok(ServerInScene {
            id,
            up: yes(&["up", "running", "alive"])
                .unwrap_or_else(|| yes(&["down", "crashed", "stopped"]) != Some(true)),
            leads: yes(&["leader", "leads"]) == Some(true),
            term: count(&["term", "currentTerm"])
                .map_or_else(|| log.iter().copied().max().unwrap_or_default(), Term),
            vote: vote.and_then(|vote| self.names.parse_set(&vote)).and_then(|vote| vote.iter().next()),
            log,
            commit: commit.map(Index),
        })
    }

    /// Flags a server as the leader if the `leader` field or the question's text names it, as in “S2 leads
    /// term 4”.
    fn mark_leader(&mut self) {
        let named = field(self.object, &["leader"]).and_then(as_text);
        let mut named = named.map(|name| self.names.find(&name)).unwrap_or_default();
        // A server may be named “leader”, as in Figure 7.
        let is_named_leader = |server: &&ServerInScene| {
            server.up && self.names.name_of(server.id).eq_ignore_ascii_case("leader")
        };
        named.extend(self.scene.servers.iter().find(is_named_leader).map(|server| server.id));
        let mentions_leader = text_parser::contains_any(
            &self.question,
            &["leads term", "is the leader", "is leader", "的领导者"],
        );
        let named_in_text = if mentions_leader { self.names.find(&self.question) } else { Vec::new() };
        let has_no_leader = self.scene.servers.iter().all(|server| !server.leads);
        if let Some(leader) = named.iter().chain(&named_in_text).next().filter(|_| has_no_leader) {
            self.scene
                .servers
                .iter_mut()
                .filter(|server| server.id == *leader)
                .for_each(|server| server.leads = true);
        }
        let mentions_term = text_parser::contains_any(
            &self.question,
            &["leads term", "leader of term", "leader for term", "elected for term", "的领导者"],
        );
        let term =
            text_parser::number_after(&self.question, &["term", "任期"]).filter(|_| mentions_term).map(Term);
        for server in self.scene.servers.iter_mut().filter(|server| server.leads) {
            server.term = server.term.max(term.unwrap_or_default());
        }
    }

    /// Flags the servers that the question's text describes as down, as in “S1 has crashed”.
    fn mark_crashed(&mut self) {
        const DOWN: [&str; 12] = [
            "crash",
            "is down",
            "are down",
            "both down",
            "all down",
            "fail",
            "stop",
            "dies",
            "unavailable",
            "unreachable",
            "崩溃",
            "停止",
        ];
        const UP: [&str; 4] = ["restart", "recover", "重启", "恢复"];
        let clauses = self
            .question
            .split(['.', ',', '。', '，'])
            .filter(|text| text_parser::contains_any(text, &DOWN) && !text_parser::contains_any(text, &UP));
        let down: Vec<ServerId> = clauses.flat_map(|text| self.names.find(text)).collect();
        // In “Who leads if S1 and S2 crash”, only the servers between “if” and “crash” are down.
        let lower = self.question.to_lowercase();
        let after_if = lower.find("if ").and_then(|at| lower.get(at..));
        let before = |text: &&str| DOWN.iter().filter_map(|word| text.find(word)).min();
        let down = match after_if.and_then(|text| text.get(..before(&text)?)) {
            Some(text) => self.names.find(text),
            None => down,
        };
        self.scene
            .servers
            .iter_mut()
            .filter(|server| down.contains(&server.id))
            .for_each(|server| server.up = false);
    }

    /// Returns the first server named in `text` that is not `other`.
    pub(super) fn other_server_in(&self, text: &str, other: ServerId) -> Option<ServerId> {
        self.names.find(text).into_iter().find(|server| *server != other)
    }

    /// Returns the answer stated in the file, if it is yes or no.
    pub(super) fn stated_truth(&self) -> Option<bool> {
        match field(self.object, &["answer"])? {
            Json::Bool(yes) => Some(*yes),
            Json::Text(text) => text_parser::yes_or_no(text),
            _ => None,
        }
    }

    /// Returns the running servers that the question is restricted to, as in “Which of S1, S2 and S3 …”, or
    /// an empty set if it is about all servers. Crashed servers are excluded, because the text names them for
    /// their crash.
    pub(super) fn restricted_to(&self) -> ServerSet {
        let asked = text_parser::question_sentence(&self.question).to_lowercase();
        let of = asked.find("which of").or_else(|| asked.find("which one of")).and_then(|at| asked.get(at..));
        let named = self.names.find(of.unwrap_or_default());
        let runs = |id: &ServerId| self.scene.server(*id).is_some_and(|server| server.up);
        let named: ServerSet = named.into_iter().filter(runs).collect();
        // A range such as “(a) to (f)” includes the servers in between.
        let is_range = of.is_some_and(|of| text_parser::contains_any(of, &[" to ", " through ", "–"]));
        if named.len() > 1 && !is_range { named } else { ServerSet::EMPTY }
    }

    /// Returns the server named by the first of the JSON fields `names` that the question has, or `None` if
    /// there is no such field or server.
    pub(super) fn server_field(&self, names: &[&str]) -> Option<ServerId> {
        let name = as_text(field(self.object, names)?)?;
        self.names.parse_set(&name)?.iter().next()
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
    entries.iter().map(term).collect()
}

fn parse_options(object: &Json<'_>) -> Vec<AnswerOption> {
    let Some(options) = field(object, &["options", "choices", "answers"]) else { return Vec::new() };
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
    if let Some(answer) = field(object, &["answer", "right", "correct"]) {
        let alone = std::slice::from_ref(answer);
        let answers = if answer.items().is_empty() { alone } else { answer.items() };
        let answers: Vec<String> = answers.iter().filter_map(as_text).collect();
        let letter = |position: usize| crate::letter(position).to_string();
        let is_listed =
            |text: &str| answers.iter().any(|answer| answer.trim().eq_ignore_ascii_case(text.trim()));
        let marked: Vec<bool> = options
            .iter()
            .enumerate()
            .map(|(position, option)| is_listed(&option.text) || is_listed(&letter(position)))
            .collect();
        if marked.contains(&true) {
            options.iter_mut().zip(marked).for_each(|(option, marked)| option.right = Some(marked));
        }
    }
    options
}
