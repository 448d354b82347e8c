//! Classifies questions by form (the variant within their kind), so that all versions of an exam are equally
//! hard.

use raftglass_practice::{AfterStory, Prompt, Question};
use raftglass_raft::{Backtracking, Kind};
use raftglass_text::learn::practice::cluster_size;

/// Subtype of a question within its kind. Questions of the same kind, level and form are equally hard.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Form {
    /// A question about handling a message of this kind. The flag is set if the message is a delayed
    /// duplicate.
    Message(Kind, bool),
    /// A question about how many AppendEntries a follower rejects under this backtracking strategy.
    Refusals(Backtracking),
    /// A question about a changed rule or lost state. The flag is set if a safety property is violated. The
    /// rule is not part of the form: with the same rule in all exam versions, neighbors would have the same
    /// answer.
    Violation(bool),
    /// A question about how often a command is applied. In its scenario, `ever` is set if any server applies
    /// the command, `again` if a server applies it more than once, and `servers` is the cluster size.
    ApplyCount { ever: bool, again: bool, servers: u8 },
    /// A question of any other kind. The flag distinguishes that kind's two subtypes, such as asking for an
    /// election's winner or for its time. The number is the cluster size, or 0 if any size is allowed.
    Variant(bool, u8),
}

impl Form {
    pub(super) fn of(question: &Question) -> Form {
        let servers = cluster_size(question).unwrap_or_default();
        let variant = |second| Form::Variant(second, servers);
        match &question.asked {
            Prompt::Elected(elected) => variant(elected.candidate.is_some()),
            Prompt::Committed(committed) => variant(committed.known.is_some()),
            // The cluster is of any size.
            Prompt::Possible(possible) => Form::Variant(possible.leader.is_some(), 0),
            Prompt::Message(incoming) => Form::Message(incoming.message.kind(), incoming.late),
            Prompt::Refusals(refusals) => Form::Refusals(refusals.backtracking),
            Prompt::Story(after) => variant(matches!(after, AfterStory::NextLeader { .. })),
            Prompt::Timing(timing) => variant(timing.asks_when),
            Prompt::Changed(_, violation) | Prompt::Forgotten(_, violation) => {
                Form::Violation(violation.is_some())
            }
            Prompt::Applied(applied) => {
                Form::ApplyCount { ever: !applied.by.is_empty(), again: applied.is_repeated(), servers }
            }
            Prompt::Statements(_) | Prompt::Study => variant(false),
        }
    }
}
