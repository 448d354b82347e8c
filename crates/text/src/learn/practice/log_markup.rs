//! Marks the logs inside the sentences of exam questions, so that the page can draw them as entries.

use super::formatting::join_list;
use raftglass_raft::Term;
use std::cell::Cell;

/// Private-use character that precedes and follows a marked log.
const MARK: char = '\u{e000}';

thread_local! {
    static IS_MARKING: Cell<bool> = const { Cell::new(false) };
}

/// A part of a sentence.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Segment<'a> {
    Text(&'a str),
    /// The terms of a log's entries. Term 0 stands for a missing entry.
    Log(Vec<Term>),
}

/// Calls `format` and marks the logs in all sentences that it creates. Pass these to [`segments`].
pub fn with_marked_logs<T>(format: impl FnOnce() -> T) -> T {
    let before = IS_MARKING.replace(true);
    let result = format();
    IS_MARKING.set(before);
    result
}

/// Marks a formatted log if called within [`with_marked_logs`], and otherwise returns it unchanged.
pub(crate) fn marked(log: String) -> String {
    if IS_MARKING.get() { format!("{MARK}{log}{MARK}") } else { log }
}

/// Splits a sentence into its text and its marked logs.
pub fn segments(sentence: &str) -> impl Iterator<Item = Segment<'_>> {
    sentence.split(MARK).enumerate().map(|(position, part)| match position % 2 {
        0 => Segment::Text(part),
        _ => Segment::Log(part.split_whitespace().map(|term| Term(term.parse().unwrap_or(0))).collect()),
    })
}

/// Describes a drawn log for screen readers.
pub fn spoken(log: &[Term]) -> String {
    let term = |term: &Term| if *term == Term::ZERO { t!("no entry").to_owned() } else { term.to_string() };
    t!("entries with terms {terms}", terms = join_list(log.iter().map(term)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::practice::{claim, reasons};
    use raftglass_practice::{Claim, Outcome, Study};
    use raftglass_raft::Index;

    fn logs(sentence: &str) -> Vec<Vec<u64>> {
        let terms = |segment| match segment {
            Segment::Log(log) => Some(log.iter().map(|term| term.0).collect()),
            Segment::Text(_) => None,
        };
        segments(sentence).filter_map(terms).collect()
    }

    #[test]
    fn only_logs_are_marked_and_only_on_request() {
        let log = vec![Term(1), Term(12)];
        let option = Claim::Outcome(Outcome::Appends { accepts: true, log, commit: Index(2) });
        assert_eq!(logs(&with_marked_logs(|| claim(&option))), [[1, 12]]);
        assert_eq!(claim(&option), "It accepts. Log: 1 12, commitIndex: 2");
    }

    #[test]
    fn logs_in_reasons_keep_their_gaps() {
        let question = Study::questions().next().expect("a question");
        let marked = with_marked_logs(|| reasons(&question)).concat();
        assert_eq!(logs(&marked), [vec![1, 1, 3, 2, 2], vec![1, 1, 0, 2, 2, 2, 2]]);
        assert_eq!(spoken(&[Term(1), Term::ZERO]), "entries with terms 1, no entry");
    }
}
