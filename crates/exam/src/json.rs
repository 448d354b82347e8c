//! Exports a question as a JSON object.

use super::points;
use raftglass_practice::{
    Answers, Committed, Elected, EvaluatedStatement, Prompt, Question, Refusals, ServerInScene,
};
use raftglass_raft::{Backtracking, Body, EntryId, Message, ServerId, Term};
use raftglass_text::learn::practice as words;
use raftglass_trace::quoted;

/// Serializes a question and its answers as a single-line JSON object, without a trailing newline.
#[must_use]
pub fn json(question: &Question) -> String {
    let name = question.name;
    let explanation = words::reason(question);
    let mut fields = vec![
        ("kind", quoted(name.kind.name())),
        ("seed", name.seed.number().to_string()),
        ("level", name.level.number().to_string()),
        ("points", points(question).to_string()),
        ("servers", list(question.scene.servers.iter().map(server))),
    ];
    if !question.story.is_empty() {
        fields.push(("story", list(words::story(question).iter().map(|event| quoted(event)))));
    }
    fields.extend(prompt_fields(&question.asked));
    fields.push(("assumptions", quoted(&words::assumed(question))));
    fields.push(("question", quoted(&words::asked(question))));
    match &question.answers {
        Answers::Number { right, .. } => fields.push(("answer", right.to_string())),
        Answers::One(options) | Answers::All(options) => {
            let option = options.iter().map(|option| {
                object(&[("text", quoted(&words::claim(&option.claim))), ("right", option.right.to_string())])
            });
            fields.push(("options", list(option)));
            fields.push(("several", matches!(question.answers, Answers::All(_)).to_string()));
        }
    }
    fields.extend([("reason", quoted(&explanation.sentence)), ("section", quoted(explanation.section))]);
    object(&fields)
}

/// Returns the names and JSON values of a question's parameters that otherwise appear only in its text, such
/// as the candidate or the message.
fn prompt_fields(prompt: &Prompt) -> Vec<(&'static str, String)> {
    let server = |server: &ServerId| quoted(&server.to_string());
    match prompt {
        Prompt::Elected(Elected { candidate: Some(candidate), .. }) => vec![("candidate", server(candidate))],
        Prompt::Committed(Committed { known: Some(known), .. }) => {
            vec![("asks", quoted("commitIndex")), ("commitIndexBefore", known.to_string())]
        }
        Prompt::Committed(_) => vec![("asks", quoted("lost"))],
        Prompt::Statements(statements) => {
            let known = statements.iter().find_map(EvaluatedStatement::commit_at_election);
            known.map(|(_, known)| ("commitIndexBefore", known.to_string())).into_iter().collect()
        }
        Prompt::Message(incoming) => vec![("message", message(&incoming.message))],
        Prompt::Refusals(Refusals { leader, follower, backtracking, .. }) => {
            let strategy = if *backtracking == Backtracking::ByTerm { "term" } else { "entry" };
            vec![
                ("leader", server(leader)),
                ("follower", server(follower)),
                ("backtracking", quoted(strategy)),
            ]
        }
        Prompt::Timing(timing) => {
            let timer = |(id, after): &(ServerId, u64)| format!("{}:{after}", server(id));
            let timers: Vec<String> = timing.timers.iter().map(timer).collect();
            let delay = |(one, other, delay): &(ServerId, ServerId, u64)| {
                format!("[{},{},{delay}]", server(one), server(other))
            };
            vec![
                ("crashed", server(&timing.crashed)),
                ("timers", format!("{{{}}}", timers.join(","))),
                ("delays", list(timing.delays.iter().map(delay))),
            ]
        }
        _ => Vec::new(),
    }
}

fn message(message: &Message) -> String {
    let entry = |entry: &EntryId| (entry.index.to_string(), entry.term.to_string());
    let mut fields = vec![
        ("from", quoted(&message.from.to_string())),
        ("to", quoted(&message.to.to_string())),
        ("term", message.term.to_string()),
    ];
    match &message.body {
        Body::RequestVote { last_log } => {
            let (index, term) = entry(last_log);
            fields.insert(0, ("type", quoted("RequestVote")));
            fields.extend([("lastLogIndex", index), ("lastLogTerm", term)]);
        }
        Body::AppendEntries { prev_log, entries, leader_commit } => {
            let (index, term) = entry(prev_log);
            let entries = list(entries.iter().map(|entry| entry.term.to_string()));
            fields.insert(0, ("type", quoted("AppendEntries")));
            fields.extend([("prevLogIndex", index), ("prevLogTerm", term), ("entries", entries)]);
            fields.push(("leaderCommit", leader_commit.to_string()));
        }
        // Questions are only about these two requests.
        _ => {}
    }
    object(&fields)
}

fn server(server: &ServerInScene) -> String {
    let mut fields = vec![
        ("id", quoted(&server.id.to_string())),
        ("up", server.up.to_string()),
        ("leader", server.leads.to_string()),
        ("term", server.term.to_string()),
        ("vote", server.vote.map_or_else(|| "null".to_owned(), |vote| quoted(&vote.to_string()))),
        ("log", list(server.log.iter().map(Term::to_string))),
    ];
    fields.extend(server.commit.map(|commit| ("commit", commit.to_string())));
    object(&fields)
}

fn object(fields: &[(&str, String)]) -> String {
    let fields: Vec<String> = fields.iter().map(|(name, value)| format!("\"{name}\":{value}")).collect();
    format!("{{{}}}", fields.join(","))
}

fn list(values: impl Iterator<Item = String>) -> String {
    format!("[{}]", values.collect::<Vec<_>>().join(","))
}
