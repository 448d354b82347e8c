//! The messages of `raftglass exam --solve`, which answers questions from a file.

use crate::Label;
use raftglass_practice::QuestionKind;
use raftglass_raft::{Index, ServerId};

pub const NO_QUESTION: Label = label!("This file contains no questions.");
/// The answer that `raftglass exam --solve` prints if no option of a question is correct.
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
/// Stands in for the sender of a message, if an exam question does not name it.
pub const SENDER: Label = label!("the sender");
pub const NO_FILE: Label =
    label!("No question file given. Usage: raftglass exam --solve FILE.json, or - for standard input.");

pub const UNEQUAL_SERVERS: Label =
    label!("In a timing question, exactly one server is down, and the others have the same log and term.");

/// The questions that the structured forms ask, for [`structured_form`].
pub mod form {
    use super::Label;

    pub const WINNERS: Label = label!("which servers can become the next leader");
    pub const VOTERS: Label = label!("which servers vote for the candidate");
    pub const COMMIT_INDEX: Label = label!("what the leader's commitIndex is");
    pub const COMMITTED: Label = label!("which entries are committed");
    pub const COMMITTABLE: Label = label!("which entries can still be committed");
    pub const LOST: Label = label!("which entries can still be lost");
    pub const POSSIBLE: Label = label!("which of the logs in “options” can exist");
    pub const REPLY: Label = label!("what the receiver of the message does");
    pub const REFUSALS: Label = label!("how many AppendEntries the follower refuses");
    pub const NEXT_INDEX: Label = label!("what nextIndex is when the follower accepts");
    pub const TIMING: Label = label!("which server wins the election");
    pub const TIME: Label = label!("after how many milliseconds there is a leader");
    pub const STATEMENTS: Label = label!("which of the statements in “options” are true");
}

/// Suggests `json`, the structured form of a question, which asks `question`.
pub fn structured_form(question: Label, json: &str) -> String {
    t!("This structured form asks {question}: {json}", question, json)
}

/// Returns the error for the `parts` of an exam question that the solver does not understand.
pub fn unknown_words(parts: &[String]) -> String {
    t!("These words were not understood: “{words}”.", words = parts.join(" … "))
}

/// Returns the error for a JSON field, given with its value, that the exam solver cannot read.
pub fn unknown_field(field: &str) -> String {
    t!("This field is unknown, repeated or has an unsupported value: {field}.", field)
}

/// Returns the error for a condition that the exam solver can read, but cannot take into account.
pub fn unused_condition(text: &str) -> String {
    t!("“{text}” cannot be taken into account in this question, or contradicts the rest of it.", text)
}

pub fn answer_not_an_option(answer: &str) -> String {
    t!(
        "The answer “{answer}” is not one of the options. Give the text or the letter of each right option.",
        answer
    )
}

/// Returns the error for a question about a cluster of `size` servers that was solved only for another size.
pub fn other_size(size: u64, checked: u8) -> String {
    t!(
        "The question is about {size} servers, but these logs could be checked only for {checked}.",
        size,
        checked
    )
}

pub fn not_json(line: usize) -> String {
    t!("Line {line} is not valid JSON.", line)
}

pub fn too_many_questions(max: usize) -> String {
    t!("This file has more than {most} questions.", most = max)
}

pub fn too_many_servers(max: usize) -> String {
    t!("A question can have up to {most} servers.", most = max)
}

pub fn long_question(max_bytes: usize) -> String {
    t!(
        "A question can have up to {kilobytes} KiB of text and options. Shorten it.",
        kilobytes = max_bytes >> 10
    )
}

pub fn same_name(name: &str) -> String {
    t!("Two servers have the name {name}.", name)
}

pub fn no_log(name: &str) -> String {
    t!("“log” is missing for {name}: the terms of its entries, such as [1, 1, 2].", name)
}

/// Returns the error for an exam question in which the log of server `name` is not a list of terms.
pub fn unread_log(name: &str) -> String {
    t!("The log of {name} must be a list of terms, such as [1, 1, 2].", name)
}

pub fn long_log(name: &str, max: usize) -> String {
    t!("The log of {name} has more than {most} entries.", name, most = max)
}

/// Returns the error for an exam question that lacks the JSON field `name`, with an example of it.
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

/// Returns the error for an exam question whose computed answer, `found`, is of a different type than the one
/// `stated` in its file.
pub fn other_answer(found: &str, stated: &str) -> String {
    t!(
        "The question is ambiguous: the computed answer is “{found}”, but the file has “{stated}”. Add “kind”, or “options” to choose from.",
        found,
        stated
    )
}

/// Returns the error for an exam question whose Raft message lacks the field `name`.
pub fn no_argument(name: &str) -> String {
    t!("The message has no “{name}”.", name)
}

/// Returns the error for an exam question whose kind cannot be inferred, and lists the valid `kinds`.
pub fn no_kind_told<'a>(kinds: impl Iterator<Item = &'a str>) -> String {
    t!(
        "Cannot determine the kind of question. Add “kind”, one of {kinds}.",
        kinds = kinds.collect::<Vec<_>>().join(", ")
    )
}

/// Returns the error for a kind of exam question that can be solved only in the format of
/// `raftglass exam --json`.
pub fn unanswered(kind: QuestionKind) -> String {
    t!(
        "Questions of the kind “{kind}” are supported only in the format of raftglass exam --json.",
        kind = kind.name()
    )
}

/// Returns the error for a true-or-false exam question whose `text` the solver cannot interpret.
pub fn unread_question(text: &str) -> String {
    t!("Cannot interpret this true-or-false question: “{text}”", text)
}

/// Returns the error for an answer option of an exam question whose `text` the solver cannot interpret.
pub fn unread_option(letter: char, text: &str) -> String {
    t!("Option {letter} cannot be judged: “{text}”", letter, text)
}

pub fn impossible_state(log: &str) -> String {
    t!("The logs shown cannot exist together: {log}", log)
}

pub fn commit_without_entry(name: &str, commit: u64, length: u64) -> String {
    t!("The commitIndex of {name} is {commit}, but its log ends at index {length}.", name, commit, length)
}

/// Returns the error for an exam question in which a server's commitIndex contradicts the logs.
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

/// Returns the note for a log that the exam solver could prove neither possible nor impossible.
pub fn unknown_log(log: &str) -> String {
    t!("No run was found that leads to the log {log}, and no rule that forbids it.", log)
}

/// Error for a question that the exam solver cannot decide within its limits on time and memory.
pub const GAVE_UP: Label = label!(
    "The solver gave up: this question exceeds its work limit. Use fewer servers, terms, entries or options."
);

/// Returns the exam solver's note that a run with `servers` servers produces the logs that it found possible.
pub fn reached(servers: u8) -> String {
    t!("A run of {servers} servers leads to the possible logs.", servers)
}

/// Returns the exam solver's note that no run with `servers` servers produces a question's logs.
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

/// Returns the note that the file of exam questions states an answer that differs from the computed one.
pub fn wrong(stated: &str) -> String {
    t!("The file has a different answer: {stated}", stated)
}

/// Formats an explanation followed by its section of the paper.
pub fn reason(reason: &crate::Sentence) -> String {
    super::practice::formatting::sentences([reason.sentence.clone(), format!("({})", reason.section)])
}
