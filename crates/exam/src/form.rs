//! The form of a question: which variant of its kind it is, so that versions of an exam can match.

use raftglass_practice::{AfterStory, Prompt, Question};
use raftglass_raft::{Backtracking, Kind};
use raftglass_text::practice::cluster_size;

/// Two questions of the same kind, level and form are equally hard.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Form {
    /// What happens when a message comes, which may be late.
    Arrives(Kind, bool),
    /// How often a follower refuses.
    Refuses(Backtracking),
    /// Whether a property is violated. With the same rule in all versions, neighbours would have the same answer.
    Breaks(bool),
    /// Whether a command is applied, and whether a server applies it again, among so many servers.
    Applies { ever: bool, again: bool, servers: u8 },
    /// The first or the second of two ways, with so many servers.
    Either(bool, u8),
}

impl Form {
    pub(super) fn of(question: &Question) -> Form {
        let servers = cluster_size(question).unwrap_or_default();
        let either = |second| Form::Either(second, servers);
        match &question.asked {
            Prompt::Elected(elected) => either(elected.candidate.is_some()),
            Prompt::Committed(committed) => either(committed.known.is_some()),
            // The cluster is of any size.
            Prompt::Possible(possible) => Form::Either(possible.leader.is_some(), 0),
            Prompt::Message(arrives) => Form::Arrives(arrives.message.kind(), arrives.late),
            Prompt::Refusals(refusals) => Form::Refuses(refusals.backtracking),
            Prompt::Story(after) => either(matches!(after, AfterStory::NextLeader { .. })),
            Prompt::Timing(timing) => either(timing.asks_when),
            Prompt::Changed(_, broken) | Prompt::Forgotten(_, broken) => Form::Breaks(broken.is_some()),
            Prompt::Applied(applied) => Form::Applies {
                ever: !applied.by.is_empty(),
                again: applied.by.iter().any(|(_, count)| *count > 1),
                servers,
            },
            Prompt::Statements(_) | Prompt::Study => either(false),
        }
    }
}
