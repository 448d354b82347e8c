//! The messages of `raftglass exam --solve`, which answers questions from a file.

use super::Label;
use raftglass_practice::Kind;
use raftglass_raft::{Index, ServerId};

pub const NOT_TEXT: Label = label!("This is not a text file.");
pub const NO_QUESTION: Label = label!("This file contains no questions.");
/// No option is right.
pub const NONE: Label = label!("none");
pub const YES: Label = label!("Yes");
pub const NO: Label = label!("No");
pub const IMPOSSIBLE_MESSAGE: Label =
    label!("No server can send this message: it contradicts what is committed.");
pub const EXPLANATION: Label =
    label!("Explanations cannot be checked. Ask for servers, entries, a number, or for yes or no.");
pub const NO_STATE: Label = label!(
    "This question has no cluster state to evaluate. Add “servers” with their logs, as in “servers”: {“S1”: [1, 1, 2], “S2”: [1, 1]}. General questions about Raft are not supported."
);
pub const POSSIBLE_COMMIT: Label = label!(
    "“Can be committed” is ambiguous. Write “is committed” for what is committed now, or “can still be committed” for what may be \
     committed later."
);
/// Stands for a sender that the question does not name.
pub const SENDER: Label = label!("the sender");
pub const NO_FILE: Label =
    label!("No question file given. Usage: raftglass exam --solve FILE.json, or - for standard input.");

pub fn not_json(line: usize) -> String {
    t!("Line {line} is not valid JSON.", line)
}

pub fn too_many_questions(most: usize) -> String {
    t!("This file has more than {most} questions.", most)
}

pub fn too_many_servers(most: usize) -> String {
    t!("A question can have up to {most} servers.", most)
}

pub fn same_name(name: &str) -> String {
    t!("Two servers have the name {name}.", name)
}

pub fn no_log(name: &str) -> String {
    t!("“log” is missing for {name}: the terms of its entries, such as [1, 1, 2].", name)
}

pub fn unread_log(name: &str) -> String {
    t!("The log of {name} must be a list of terms, such as [1, 1, 2].", name)
}

pub fn long_log(name: &str, most: usize) -> String {
    t!("The log of {name} has more than {most} entries.", name, most)
}

/// Shows by an example how the missing field is written.
pub fn no_field(name: &str) -> String {
    let example = match name {
        "servers" => r#""servers": {"S1": [1, 1, 2], "S2": [1, 1]}"#,
        "log" => r#""log": [1, 1, 2]"#,
        "options" => r#""options": ["S1 can win", "S2 can win"]"#,
        "timers" => r#""timers": {"S2": 150, "S3": 165}"#,
        "delays" => r#""delay": 10"#,
        "term" => r#""S1": {"leader": true, "term": 3, "log": [1, 1, 2]}"#,
        _ => {
            return t!(
                "“{name}” is missing. Write it as {example}.",
                name,
                example = format!("\"{name}\": \"S1\"")
            );
        }
    };
    t!("“{name}” is missing. Write it as {example}.", name, example)
}

/// The file answers with yes or no, but the question was understood as one of another kind.
pub fn other_answer(found: &str, stated: &str) -> String {
    t!(
        "The question is ambiguous: the computed answer is “{found}”, but the file has “{stated}”. Add “kind”, or “options” to choose from.",
        found,
        stated
    )
}

pub fn no_argument(name: &str) -> String {
    t!("The message has no “{name}”.", name)
}

pub fn no_kind_told<'a>(kinds: impl Iterator<Item = &'a str>) -> String {
    t!(
        "Cannot determine the kind of question. Add “kind”, one of {kinds}.",
        kinds = kinds.collect::<Vec<_>>().join(", ")
    )
}

pub fn unanswered(kind: Kind) -> String {
    t!(
        "Questions of the kind “{kind}” are supported only in the format of raftglass exam --json.",
        kind = kind.name()
    )
}

pub fn unread_question(text: &str) -> String {
    t!("Cannot interpret this true-or-false question: “{text}”", text)
}

pub fn unread_option(letter: char, text: &str) -> String {
    t!("Option {letter} cannot be judged: “{text}”", letter, text)
}

pub fn impossible_state(log: &str) -> String {
    t!("The logs shown cannot exist together: {log}", log)
}

pub fn commit_without_entry(name: &str, commit: u64, length: u64) -> String {
    t!("The commitIndex of {name} is {commit}, but its log ends at index {length}.", name, commit, length)
}

pub fn uncommitted(server: ServerId, commit: Index) -> String {
    t!(
        "The logs shown contradict {server}'s commitIndex, {commit}: a majority and all later leaders must have every committed entry.",
        server,
        commit
    )
}

pub fn assumed_commit(leader: ServerId, commit: Index) -> String {
    t!(
        "The question does not say what {leader}'s commitIndex was when it was elected. {commit} is assumed, because no server without \
         entry {commit} can win an election.",
        leader,
        commit
    )
}

pub fn unknown_log(log: &str) -> String {
    t!("No run was found that leads to the log {log}, and no rule that forbids it.", log)
}

pub fn reached(servers: u8) -> String {
    t!("A run of {servers} servers leads to the possible logs.", servers)
}

pub fn unreachable(servers: u8) -> String {
    t!("No run of {servers} servers leads to these logs, whoever is elected in each term.", servers)
}

pub fn majority(majority: usize, all: usize) -> String {
    t!("A majority of {all} servers is {majority}.", all, majority)
}

pub fn question(number: usize, text: &str) -> String {
    if text.is_empty() {
        t!("Question {number}", number)
    } else {
        t!("Question {number}: {text}", number, text)
    }
}

pub fn answer(answer: &str) -> String {
    t!("Answer: {answer}", answer)
}

pub fn wrong(stated: &str) -> String {
    t!("The file has a different answer: {stated}", stated)
}

/// With its section.
pub fn reason(reason: &super::Sentence) -> String {
    super::phrases::sentences([reason.sentence.clone(), format!("({})", reason.section)])
}
