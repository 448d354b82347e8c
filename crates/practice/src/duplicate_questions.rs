//! Compares questions, so that a sheet does not ask the same question twice.

use super::election_timing::Timing;
use super::election_winners::Elected;
use super::message_handling::{IncomingMessage, Outcome};
use super::question::{Answers, Claim, Prompt, Question};
use super::scene::ServerInScene;
use raftglass_raft::{Body, Term};
use std::cmp::Ordering;
use std::mem;

impl Question {
    /// Returns whether both questions ask the same about the same logs or story. The names of the servers,
    /// the values of their current terms and the order of the options are ignored.
    #[must_use]
    pub fn is_like(&self, other: &Question) -> bool {
        self.asks_like(other) && self.sorted_servers() == other.sorted_servers() && self.has_story_of(other)
    }

    fn asks_like(&self, other: &Question) -> bool {
        match (&self.asked, &other.asked) {
            (Prompt::Elected(one), Prompt::Elected(two)) => {
                self.candidate_log(one) == other.candidate_log(two)
            }
            (Prompt::Committed(one), Prompt::Committed(two)) => one.known.is_some() == two.known.is_some(),
            (Prompt::Possible(_), Prompt::Possible(_)) | (Prompt::Study, Prompt::Study) => {
                let is_offered = |claim: &Claim| other.options().iter().any(|option| option.claim == *claim);
                self.options().iter().all(|option| is_offered(&option.claim))
            }
            (Prompt::Message(one), Prompt::Message(two)) => {
                has_same_arguments(one, two)
                    && self.receiver_state(one) == other.receiver_state(two)
                    && self.agrees() == other.agrees()
            }
            (Prompt::Refusals(one), Prompt::Refusals(two)) => one.backtracking == two.backtracking,
            (Prompt::Changed(..) | Prompt::Forgotten(..), _) => self.name.has_cause_of(other.name),
            (Prompt::Applied(one), Prompt::Applied(two)) => one.command == two.command,
            (Prompt::Timing(one), Prompt::Timing(two)) => {
                one.asks_when == two.asks_when && sorted_times(one) == sorted_times(two)
            }
            (Prompt::Story(_), Prompt::Story(_)) | (Prompt::Statements(_), Prompt::Statements(_)) => true,
            _ => false,
        }
    }

    fn candidate_log(&self, elected: &Elected) -> Option<Vec<Term>> {
        Some(self.relevant_log(self.scene.server(elected.candidate?)?))
    }

    /// Returns a server's log. Unless the question depends on counting entries, an index is left out if it has
    /// the same terms as the previous one on all servers.
    fn relevant_log(&self, server: &ServerInScene) -> Vec<Term> {
        let merges = matches!(self.asked, Prompt::Elected(_) | Prompt::Committed(_) | Prompt::Message(_));
        let repeats = |position: usize| {
            let mut logs = self.scene.servers.iter().map(|server| &server.log);
            position > 0 && logs.all(|log| log.get(position) == log.get(position - 1))
        };
        let entries = server.log.iter().enumerate();
        entries.filter(|(position, _)| !(merges && repeats(*position))).map(|(_, term)| *term).collect()
    }

    /// Returns how the receiver's term compares with the request's, and whether a RequestVote finds a vote cast.
    fn receiver_state(&self, IncomingMessage { message, .. }: &IncomingMessage) -> Option<(Ordering, bool)> {
        let receiver = self.scene.server(message.to)?;
        let has_voted = matches!(message.body, Body::RequestVote { .. }) && receiver.vote.is_some();
        Some((receiver.term.cmp(&message.term), has_voted))
    }

    /// Returns whether the correct option grants a vote or accepts entries.
    fn agrees(&self) -> bool {
        self.right_claims().any(|claim| {
            matches!(
                claim,
                Claim::Outcome(Outcome::Votes { grants: true, .. } | Outcome::Appends { accepts: true, .. })
            )
        })
    }

    /// Returns each server's log, and whether it is running and a leader, in an order that does not depend on
    /// the servers' names.
    fn sorted_servers(&self) -> Vec<(Vec<Term>, bool, bool)> {
        sorted(self.scene.servers.iter().map(|server| (self.relevant_log(server), server.up, server.leads)))
    }

    /// Returns whether neither question has a story, or both stories have the same types of events and lead to
    /// the same answer.
    fn has_story_of(&self, other: &Question) -> bool {
        let has_same_answer = match (&self.answers, &other.answers) {
            (Answers::Number { right: one, .. }, Answers::Number { right: two, .. }) => one == two,
            _ => self.right_claims().eq(other.right_claims()),
        };
        self.story.iter().map(mem::discriminant).eq(other.story.iter().map(mem::discriminant))
            && (self.story.is_empty() || has_same_answer)
    }
}

/// Returns whether two requests are equal apart from their servers, terms and commands.
fn has_same_arguments(one: &IncomingMessage, other: &IncomingMessage) -> bool {
    match (&one.message.body, &other.message.body) {
        (
            Body::AppendEntries { prev_log, entries, leader_commit },
            Body::AppendEntries { prev_log: other_prev, entries: other_entries, leader_commit: other_commit },
        ) => {
            (prev_log, leader_commit) == (other_prev, other_commit)
                && entries.iter().map(|entry| entry.term).eq(other_entries.iter().map(|entry| entry.term))
        }
        (one, other) => one == other,
    }
}

/// Returns the timers and the message delays of an election, in milliseconds and in ascending order.
fn sorted_times(timing: &Timing) -> [Vec<u64>; 2] {
    [
        sorted(timing.timers.iter().map(|(_, at)| *at)),
        sorted(timing.delays.iter().map(|(_, _, delay)| *delay)),
    ]
}

fn sorted<T: Ord>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut items: Vec<T> = items.collect();
    items.sort_unstable();
    items
}
