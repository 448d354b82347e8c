//! The filter of the event list.

use super::kinds::{Kinds, about};
use super::line::{EventLine, Occurrence};
use raftglass_raft::ServerId;
use raftglass_sim::NotificationKind;
use raftglass_text::{self as text, Sentence};

/// The criteria that select the lines of the event list.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Filter {
    pub kinds: Kinds,
    /// If set, only events that involve this server are listed.
    pub server: Option<ServerId>,
    /// The search text. A line must contain all of its words, ignoring case.
    pub words: String,
    /// Whether only the decisions of servers, such as granting a vote, are listed.
    pub decisions: bool,
}

impl Default for Filter {
    fn default() -> Filter {
        Filter { kinds: Kinds::USUAL, server: None, words: String::new(), decisions: false }
    }
}

impl Filter {
    /// Returns a filter for the Raft decisions (votes, commits …) of `server`, or of all servers for `None`.
    /// Heartbeats are excluded.
    #[must_use]
    pub fn decisions_of(server: Option<ServerId>) -> Filter {
        Filter { server, decisions: true, ..Filter::default() }
    }

    /// Returns whether the line passes the filter.
    #[must_use]
    pub fn admits(&self, line: &EventLine) -> bool {
        self.kinds.has(line.kind)
            && (!self.decisions || self.is_decision(line))
            && self.server.is_none_or(|server| involves(line, server))
            && (self.words.is_empty() || self.matches_search(line))
    }

    fn is_decision(&self, line: &EventLine) -> bool {
        let Occurrence::Happened(
            NotificationKind::Decided { server, .. }
            | NotificationKind::VoteRefused { candidate: server, .. },
        ) = &line.occurrence
        else {
            return false;
        };
        self.server.is_none_or(|wanted| wanted == *server)
    }

    fn matches_search(&self, line: &EventLine) -> bool {
        let Sentence { sentence, section, .. } = line.sentence();
        let searchable =
            format!("{sentence} {section} {}", text::panels::events::kind(line.kind)).to_lowercase();
        self.words.to_lowercase().split_whitespace().all(|word| {
            // The logs abbreviate `set x 7` as `x=7`.
            let write = word.split_once('=').map(|(key, value)| format!("set {key} {value}"));
            searchable.contains(word) || write.is_some_and(|write| searchable.contains(&write))
        })
    }
}

fn involves(line: &EventLine, server: ServerId) -> bool {
    match &line.occurrence {
        Occurrence::Happened(kind @ (NotificationKind::Done(_) | NotificationKind::Client { .. })) => {
            // These notifications have no server field, so search their sentence for the server's name.
            let (sentence, name) = (text::notification(kind).sentence, server.to_string());
            sentence.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == name)
        }
        Occurrence::Happened(NotificationKind::Reloaded) => true,
        Occurrence::Happened(kind) => {
            let (actor, others) = about(kind);
            actor == Some(server) || others.contains(server)
        }
        Occurrence::Broken(violation) => violation.server == server || violation.others.contains(server),
    }
}
