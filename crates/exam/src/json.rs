//! Exports a question as a JSON object.

use super::{JsonObject, points};
use raftglass_practice::{
    Answers, Committed, Elected, EvaluatedStatement, Prompt, Question, Refusals, ServerInScene,
};
use raftglass_raft::{Backtracking, Body, Message};
use raftglass_text::learn::practice as text;

/// Serializes a question and its answers as a single-line JSON object, without a trailing newline.
#[must_use]
pub fn json(question: &Question) -> String {
    let object = JsonObject::default()
        .with("kind", question.name.kind.name())
        .with("seed", question.name.seed.number())
        .with("level", question.name.level.number())
        .with("points", points(question))
        .with_list("servers", question.scene.servers.iter().map(server))
        .with_some("story", (!question.story.is_empty()).then(|| text::story(question)));
    let object = with_prompt(object, &question.asked)
        .with("assumptions", text::assumed(question))
        .with("question", text::prompt(question));
    let object = match &question.answers {
        Answers::Number { right, .. } => object.with("answer", right),
        Answers::One(options) | Answers::All(options) => {
            let options = options.iter().map(|option| {
                JsonObject::default().with("text", text::claim(&option.claim)).with("right", option.right)
            });
            object.with_list("options", options).with("several", matches!(question.answers, Answers::All(_)))
        }
    };
    let explanation = text::reason(question);
    object.with("reason", explanation.sentence).with("section", explanation.section).to_string()
}

/// Adds the parameters that otherwise appear only in a question's text, such as the candidate or the message.
fn with_prompt(object: JsonObject, prompt: &Prompt) -> JsonObject {
    match prompt {
        Prompt::Elected(Elected { candidate: Some(id), .. }) => object.with("candidate", id.to_string()),
        Prompt::Committed(Committed { known: Some(known), .. }) => {
            object.with("asks", "commitIndex").with("commitIndexBefore", known.0)
        }
        Prompt::Committed(_) => object.with("asks", "lost"),
        Prompt::Statements(statements) => {
            let known = statements.iter().find_map(EvaluatedStatement::commit_at_election);
            object.with_some("commitIndexBefore", known.map(|(_, known)| known.0))
        }
        Prompt::Message(incoming) => object.with("message", message(&incoming.message)),
        Prompt::Refusals(Refusals { leader, follower, backtracking, .. }) => object
            .with("leader", leader.to_string())
            .with("follower", follower.to_string())
            .with("backtracking", if *backtracking == Backtracking::ByTerm { "term" } else { "entry" }),
        Prompt::Timing(timing) => {
            let (timers, delays) = (timing.timers.iter(), timing.delays.iter());
            let timers = timers.fold(JsonObject::default(), |all, (id, ms)| all.with(&id.to_string(), ms));
            let delays = delays.map(|(one, other, ms)| (one.to_string(), other.to_string(), ms));
            object
                .with("crashed", timing.crashed.to_string())
                .with("timers", timers)
                .with_list("delays", delays)
        }
        _ => object,
    }
}

fn message(message: &Message) -> JsonObject {
    let header = |rpc: Option<&str>| {
        JsonObject::default()
            .with_some("type", rpc)
            .with("from", message.from.to_string())
            .with("to", message.to.to_string())
            .with("term", message.term.0)
    };
    match &message.body {
        Body::RequestVote { last_log } => header(Some("RequestVote"))
            .with("lastLogIndex", last_log.index.0)
            .with("lastLogTerm", last_log.term.0),
        Body::AppendEntries { prev_log, entries, leader_commit } => header(Some("AppendEntries"))
            .with("prevLogIndex", prev_log.index.0)
            .with("prevLogTerm", prev_log.term.0)
            .with_list("entries", entries.iter().map(|entry| entry.term.0))
            .with("leaderCommit", leader_commit.0),
        // Questions are only about these two requests.
        _ => header(None),
    }
}

fn server(server: &ServerInScene) -> JsonObject {
    JsonObject::default()
        .with("id", server.id.to_string())
        .with("up", server.up)
        .with("leader", server.leads)
        .with("term", server.term.0)
        .with("vote", server.vote.map(|vote| vote.to_string()))
        .with_list("log", server.log.iter().map(|term| term.0))
        .with_some("commit", server.commit.map(|commit| commit.0))
}
