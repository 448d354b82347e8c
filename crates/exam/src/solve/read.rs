//! Parses a JSON file of questions: one object, an array of them, or one a line; and each object a cluster, a text and its options.

use super::words::{self, Names};
use raftglass_input as typed;
use raftglass_practice::{Scene, ServerInScene};
use raftglass_raft::{Index, ServerId, ServerSet, Term};
use raftglass_text::solving as messages;
use raftglass_trace::Json;

/// No cluster of a question is larger.
const MOST_SERVERS: usize = 15;
/// No log is longer.
const LONGEST_LOG: usize = 50;

/// A question as somebody has written it down.
#[derive(Clone, Debug)]
pub(super) struct Task<'a> {
    pub(super) object: &'a Json<'a>,
    pub(super) names: Names,
    pub(super) scene: Scene,
    pub(super) question: String,
    pub(super) options: Vec<AnswerOption>,
}

/// An option with what the file says of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct AnswerOption {
    pub(super) text: String,
    pub(super) right: Option<bool>,
}

/// The text of a file as JSON has it, whatever editors and people have made of it.
pub(super) fn text(bytes: &[u8]) -> Result<String, String> {
    let text = typed::decode(bytes).map_err(|_| messages::NOT_TEXT.to_string())?;
    Ok(if objects(&text).is_ok() { text.into_owned() } else { strict_json(&text) })
}

/// The text without comments and without commas before a closing bracket, and with plain quotes. All lines stay.
fn strict_json(text: &str) -> String {
    let mut tidy = String::new();
    let mut letters = text.chars().peekable();
    let mut quoted = false;
    while let Some(letter) = letters.next() {
        match letter {
            '“' | '”' | '„' | '"' => {
                quoted = !quoted;
                tidy.push('"');
            }
            '\\' if quoted => tidy.extend([letter].into_iter().chain(letters.next())),
            '/' if !quoted && letters.peek() == Some(&'/') => {
                while letters.next_if(|letter| *letter != '\n').is_some() {}
            }
            ']' | '}' if !quoted => {
                let before = tidy.trim_end();
                if before.ends_with(',') {
                    let comma = before.len() - 1;
                    tidy.replace_range(comma..=comma, " ");
                }
                tidy.push(letter);
            }
            _ if !quoted && (typed::is_space(letter) || typed::is_invisible(letter)) => tidy.push(' '),
            _ => tidy.push(letter),
        }
    }
    tidy
}

/// The objects in a text, or the line in which it is no JSON.
pub(super) fn objects(text: &str) -> Result<Vec<Json<'_>>, usize> {
    let mut found = Vec::new();
    let mut at = 0;
    loop {
        let rest = text.get(at..).unwrap_or_default();
        let gap = rest.len()
            - rest.trim_start_matches(|letter: char| letter.is_whitespace() || letter == ',').len();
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

/// The first of these fields that an object has.
pub(super) fn field<'a>(object: &'a Json<'a>, names: &[&str]) -> Option<&'a Json<'a>> {
    names.iter().find_map(|name| object.get(name)).filter(|value| **value != Json::Null)
}

/// A text, or a number as text.
fn as_text(value: &Json<'_>) -> Option<String> {
    value.as_str().map(str::to_owned).or_else(|| value.as_u64().map(|number| number.to_string()))
}

impl Task<'_> {
    pub(super) fn read<'a>(object: &'a Json<'a>) -> Result<Task<'a>, String> {
        let question =
            field(object, &["question", "text", "prompt"]).and_then(Json::as_str).unwrap_or_default();
        let mut task = Task {
            object,
            names: Names::default(),
            scene: Scene { servers: Vec::new() },
            question: question.to_owned(),
            options: options(object),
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
        if servers.len() > MOST_SERVERS {
            return Err(messages::too_many_servers(MOST_SERVERS));
        }
        for (place, (name, _)) in servers.iter().enumerate() {
            let name = name.clone().unwrap_or_else(|| format!("S{}", place + 1));
            if !task.names.add(&name) {
                return Err(messages::same_name(&name));
            }
        }
        let message = object.get("message");
        let spoken = ["from", "to"]
            .iter()
            .filter_map(|name| message?.get(name)?.as_str())
            .chain(message.and_then(Json::as_str));
        // In a question about time, servers have timers and no logs.
        let timers = field(object, &["timers"]).map(Json::fields).unwrap_or_default();
        let crashed = field(object, &["crashed"]).and_then(Json::as_str);
        let timed = crashed.into_iter().chain(timers.iter().map(|field| &*field.name)).chain(delayed(object));
        let votes = servers.iter().filter_map(|(_, server)| field(server, &["vote", "votedFor"])?.as_str());
        timed.for_each(|name| task.names.know(name));
        spoken.chain(votes).chain([question]).for_each(|text| task.names.meet(text));
        for ((_, server), number) in servers.iter().zip(1..) {
            let id = ServerId::new(number).ok_or_else(|| messages::too_many_servers(MOST_SERVERS))?;
            let seen = task.server(id, server)?;
            task.scene.servers.push(seen);
        }
        task.name_crashed();
        task.name_leader();
        Ok(task)
    }

    fn server(&self, id: ServerId, value: &Json<'_>) -> Result<ServerInScene, String> {
        let name = self.names.of(id);
        // A log alone, or an object with one.
        let log =
            if value.fields().is_empty() { Some(value) } else { field(value, &["log", "entries", "terms"]) };
        let log = log.ok_or_else(|| messages::no_log(name))?;
        let log = read_log(log).ok_or_else(|| messages::unread_log(name))?;
        if log.len() > LONGEST_LOG {
            return Err(messages::long_log(name, LONGEST_LOG));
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
            vote: vote.and_then(|vote| self.names.only(&vote)).and_then(|vote| vote.iter().next()),
            log,
            commit: commit.map(Index),
        })
    }

    /// The leader may be named beside the servers, or in the text: “S2 leads term 4”.
    fn name_leader(&mut self) {
        let named = field(self.object, &["leader"]).and_then(as_text);
        let mut named = named.map(|name| self.names.find(&name)).unwrap_or_default();
        // A server that is called “leader”, as in Figure 7.
        let is_called_so =
            |server: &&ServerInScene| server.up && self.names.of(server.id).eq_ignore_ascii_case("leader");
        named.extend(self.scene.servers.iter().find(is_called_so).map(|server| server.id));
        let told = words::says(&self.question, &["leads term", "is the leader", "is leader", "的领导者"]);
        let told = if told { self.names.find(&self.question) } else { Vec::new() };
        let nobody = self.scene.servers.iter().all(|server| !server.leads);
        if let Some(leader) = named.iter().chain(&told).next().filter(|_| nobody) {
            self.scene
                .servers
                .iter_mut()
                .filter(|server| server.id == *leader)
                .for_each(|server| server.leads = true);
        }
        let told = words::says(
            &self.question,
            &["leads term", "leader of term", "leader for term", "elected for term", "的领导者"],
        );
        let term = words::after(&self.question, &["term", "任期"]).filter(|_| told).map(Term);
        for server in self.scene.servers.iter_mut().filter(|server| server.leads) {
            server.term = server.term.max(term.unwrap_or_default());
        }
    }

    /// Servers may be said to be down: “S1 has crashed”.
    fn name_crashed(&mut self) {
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
        let told = self
            .question
            .split(['.', ',', '。', '，'])
            .filter(|text| words::says(text, &DOWN) && !words::says(text, &UP));
        let down: Vec<ServerId> = told.flat_map(|text| self.names.find(text)).collect();
        // “Who leads if S1 and S2 crash”: those between the two words.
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

    /// The first other server that a text names.
    pub(super) fn named_in(&self, text: &str, other: ServerId) -> Option<ServerId> {
        self.names.find(text).into_iter().find(|server| *server != other)
    }

    /// What the file answers, if that is yes or no.
    pub(super) fn stated_truth(&self) -> Option<bool> {
        match field(self.object, &["answer"])? {
            Json::Bool(yes) => Some(*yes),
            Json::Text(text) => words::yes_or_no(text),
            _ => None,
        }
    }

    /// “Which of S1, S2 and S3 …”: these; none if it is asked about all servers. Those that are down are named for that.
    pub(super) fn among(&self) -> ServerSet {
        let asked = words::asked(&self.question).to_lowercase();
        let of = asked.find("which of").or_else(|| asked.find("which one of")).and_then(|at| asked.get(at..));
        let named = self.names.find(of.unwrap_or_default());
        let runs = |id: &ServerId| self.scene.server(*id).is_some_and(|server| server.up);
        let named: ServerSet = named.into_iter().filter(runs).collect();
        // “(a) to (f)” are all between them, too.
        let is_range = of.is_some_and(|of| words::says(of, &[" to ", " through ", "–"]));
        if named.len() > 1 && !is_range { named } else { ServerSet::EMPTY }
    }

    /// A field of the question that names a server.
    pub(super) fn named(&self, names: &[&str]) -> Option<ServerId> {
        let name = as_text(field(self.object, names)?)?;
        self.names.only(&name)?.iter().next()
    }
}

/// The servers between which messages take their time.
fn delayed<'a>(object: &'a Json<'a>) -> impl Iterator<Item = &'a str> {
    let delays = field(object, &["delays"]).map(Json::items).unwrap_or_default();
    delays.iter().flat_map(Json::items).filter_map(Json::as_str)
}

/// Terms as numbers, as a text, or as entries that have one each. A gap is term 0.
pub(super) fn read_log(value: &Json<'_>) -> Option<Vec<Term>> {
    if let Json::Text(text) = value {
        return if text.trim().is_empty() { Some(Vec::new()) } else { words::log(text) };
    }
    let Json::List(entries) = value else { return None };
    let term = |entry: &Json<'_>| match entry {
        Json::Null => Some(Term(0)),
        Json::Object(_) => entry.get("term").and_then(Json::as_u64).map(Term),
        _ => entry.as_u64().map(Term),
    };
    entries.iter().map(term).collect()
}

fn options(object: &Json<'_>) -> Vec<AnswerOption> {
    let Some(options) = field(object, &["options", "choices", "answers"]) else { return Vec::new() };
    let offered = |option: &Json<'_>| match option {
        Json::Object(_) => AnswerOption {
            text: field(option, &["text", "option", "answer"]).and_then(as_text).unwrap_or_default(),
            right: field(option, &["right", "correct"]).and_then(Json::as_bool),
        },
        Json::List(_) => {
            let log = read_log(option).unwrap_or_default();
            AnswerOption { text: log.iter().map(Term::to_string).collect::<Vec<_>>().join(" "), right: None }
        }
        _ => AnswerOption { text: as_text(option).unwrap_or_default(), right: None },
    };
    let mut options: Vec<AnswerOption> = match options {
        Json::Object(fields) => fields.iter().map(|field| offered(&field.value)).collect(),
        list => list.items().iter().map(offered).collect(),
    };
    // Which ones are right may stand beside them: by their texts or letters.
    if let Some(answer) = field(object, &["answer", "right", "correct"]) {
        let alone = std::slice::from_ref(answer);
        let answers = if answer.items().is_empty() { alone } else { answer.items() };
        let answers: Vec<String> = answers.iter().filter_map(as_text).collect();
        let letter = |place: usize| crate::letter(place).to_string();
        let is = |text: &str| answers.iter().any(|answer| answer.trim().eq_ignore_ascii_case(text.trim()));
        let marked: Vec<bool> = options
            .iter()
            .enumerate()
            .map(|(place, option)| is(&option.text) || is(&letter(place)))
            .collect();
        if marked.contains(&true) {
            options.iter_mut().zip(marked).for_each(|(option, marked)| option.right = Some(marked));
        }
    }
    options
}
