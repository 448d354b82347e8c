//! The point that a question tests, which is finer than its kind.

use super::election_timing::Timing;
use super::message_handling::IncomingMessage;
use super::misconception::Misconception;
use super::narrated_events::Forgotten;
use super::question::{Answer, Prompt, Question};
use super::question_name::Level;
use super::safety_violation::Change;
use super::story_outcome::AfterStory;
use raftglass_raft::{Body, Index};

/// The rule of Raft that decides the answer to a question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Topic {
    /// A server adopts a new term, and votes for the first candidate that asks.
    FirstVote,
    /// A server votes once per term.
    OneVote,
    /// A leader steps down when it sees a higher term.
    HigherTerm,
    /// An entry on a majority is committed, and then applied.
    Majority,
    /// A follower checks the previous entry, and gets what it lacks.
    CatchUp,
    /// A restarted server learns commitIndex again, and applies its log again.
    Restart,
    /// The entries of a later leader replace those that are not committed.
    Conflict,
    /// A server refuses a leader of an older term.
    OldLeader,
    /// Voters compare the last entries of the logs.
    UpToDate,
    /// Only some logs can exist together.
    PossibleLogs,
    /// An entry of an older term is not committed by counting replicas.
    OldEntry,
    /// An entry of the leader's term commits those before it.
    OwnEntry,
    /// A new leader may append a no-op.
    Noop,
    /// votedFor must survive a crash.
    SavedVote,
    /// The log must survive a crash.
    SavedLog,
    /// A command that a client sends again can be committed twice.
    Retry,
    /// A follower deletes only entries that conflict.
    LateMessage,
    /// A follower commits only what the message confirms.
    FollowerCommit,
}

impl Question {
    /// Returns the rule that decides the answer, or `None` for the quiz of the Raft user study.
    #[doc(hidden)]
    #[must_use]
    pub fn topic(&self) -> Option<Topic> {
        Some(match &self.asked {
            Prompt::Study => return None,
            Prompt::Timing(Timing { votes, .. }) if votes.iter().any(|(_, voters)| voters.is_empty()) => {
                Topic::FirstVote
            }
            Prompt::Timing(_) => Topic::OneVote,
            Prompt::Elected(_) => Topic::UpToDate,
            Prompt::Statements(_) if self.name.level == Level::Easy => Topic::UpToDate,
            Prompt::Statements(_) => Topic::OldEntry,
            Prompt::Committed(committed) => match (committed.known, self.right()) {
                (Some(_), _) if !committed.has_old_entry_to_commit() => Topic::Majority,
                (Some(known), Answer::Number(now)) if now > known.0 => Topic::OwnEntry,
                _ => Topic::OldEntry,
            },
            Prompt::Possible(_) => Topic::PossibleLogs,
            Prompt::Message(incoming) => self.message_topic(incoming)?,
            Prompt::Refusals(_) => Topic::CatchUp,
            Prompt::Story(AfterStory::Logs) => Topic::Conflict,
            Prompt::Story(AfterStory::NextLeader { .. }) => Topic::HigherTerm,
            Prompt::Changed(Change::VoteForAnyLog | Change::VoteForLongerLog, _) => Topic::UpToDate,
            Prompt::Changed(Change::TakeAnyEntries | Change::StepBackSlowly, _) => Topic::CatchUp,
            Prompt::Changed(Change::CountOldEntries, _) => Topic::OldEntry,
            Prompt::Changed(Change::StartWithNoop, _) => Topic::Noop,
            Prompt::Changed(Change::KeepVoteInMemory, _) | Prompt::Forgotten(Forgotten::Vote, _) => {
                Topic::SavedVote
            }
            Prompt::Forgotten(Forgotten::LastEntry, _) => Topic::SavedLog,
            Prompt::Forgotten(Forgotten::CommitIndex, _) => Topic::Restart,
            Prompt::Applied(_) if self.retry().is_some() => Topic::Retry,
            Prompt::Applied(applied) if applied.is_repeated() => Topic::Restart,
            Prompt::Applied(applied) if applied.by.is_empty() => Topic::Conflict,
            Prompt::Applied(_) => Topic::Majority,
        })
    }

    fn message_topic(&self, IncomingMessage { message, late }: &IncomingMessage) -> Option<Topic> {
        let receiver = self.scene.server(message.to)?;
        let has_voted = receiver.term == message.term && receiver.vote.is_some();
        let tests = |misconception| self.mistakes.iter().any(|(other, _)| *other == misconception);
        Some(match message.body {
            Body::RequestVote { .. } if has_voted || message.term < receiver.term => Topic::OneVote,
            Body::RequestVote { last_log } if last_log.max(receiver.last()).index == Index::ZERO => {
                Topic::FirstVote
            }
            Body::RequestVote { .. } => Topic::UpToDate,
            _ if message.term < receiver.term => Topic::OldLeader,
            _ if *late || tests(Misconception::AlwaysCuts) => Topic::LateMessage,
            _ if tests(Misconception::CommitsWithLeader) => Topic::FollowerCommit,
            _ if tests(Misconception::NeverDeletes) => Topic::Conflict,
            _ => Topic::CatchUp,
        })
    }
}
