//! Formatting of logs, lists and sentences, shared by the texts of exam questions.

use super::log_markup::marked;
use raftglass_practice::Question;
use raftglass_raft::Term;
use raftglass_script::script::Line;

/// Returns the number of servers in an exam question's cluster, or `None` if its script does not specify it.
pub fn cluster_size(question: &Question) -> Option<u8> {
    question.before.iter().find_map(|line| match line {
        Line::Setup(header) => Some(header.setup.servers),
        _ => None,
    })
}

/// Joins sentences: with a space in English, without one in Chinese.
pub fn sentences(sentences: impl IntoIterator<Item = String>) -> String {
    let space = if crate::language() == crate::Language::English { " " } else { "" };
    sentences.into_iter().collect::<Vec<_>>().join(space)
}

/// Formats a log as the terms of its entries: `1 1 2`.
pub fn terms(log: &[Term]) -> String {
    marked(log.iter().map(Term::to_string).collect::<Vec<_>>().join(" "))
}

pub(crate) fn join_list<T: ToString>(all: impl Iterator<Item = T>) -> String {
    all.map(|one| one.to_string()).collect::<Vec<_>>().join(crate::common::servers::LIST_SEPARATOR.as_str())
}
