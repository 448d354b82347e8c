//! Evaluation of quiz answers that depend on the run, such as `answer "It votes for S3" when S2 vote S3`.

use crate::script::execution::condition_eval::RunStats;
use crate::script::execution::failure::WhyFailed;
use crate::script::syntax::condition::{Condition, Fact, Number, ServerSelector, ServerStatus};
use raftglass_raft::{Decision, Index, Raft, Role, ServerSet};
use raftglass_sim::{Micros, NotificationKind, Server, World};

/// The result of evaluating an `answer … when …` line against the run.
#[derive(Clone, Debug)]
pub struct JudgedAnswer {
    /// Zero-based index of the answer's line.
    pub line: usize,
    /// Whether the answer is correct.
    pub right: bool,
    /// The condition under which the answer is correct.
    pub when: Condition,
    /// For a wrong answer, the first part of its condition that is false.
    pub unmet: Option<Condition>,
    /// For a wrong answer, the actual state as conditions: one for each server that contradicts the answer.
    pub observed: Vec<Condition>,
    /// For a wrong answer, the obstacle that kept its condition from holding, if one was identified.
    pub obstacle: Option<Obstacle>,
    /// The most recent server decision since the question, such as granting a vote, that is relevant to the
    /// answer's condition, if any.
    pub settled_by: Option<NotificationKind>,
}

/// The reason why a server has not reached the state that a quiz answer predicts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Obstacle {
    /// No selected follower is a candidate yet. Holds the virtual time until the first of their election
    /// timers fires.
    TimerLeft(Micros),
    /// The leader cannot commit the entry, because fewer than a majority of the servers have stored it.
    TooFewCopies {
        /// The entry's index.
        index: Index,
        /// The servers that have the entry on disk.
        stored_on: ServerSet,
        /// Number of servers that form a majority.
        majority: usize,
    },
}

impl JudgedAnswer {
    /// Returns the server decision that made the answer wrong, or `None` if the last relevant decision does
    /// not concern a server that contradicts the answer.
    #[must_use]
    pub fn refuted_by(&self) -> Option<&NotificationKind> {
        let decided = self.settled_by.as_ref()?;
        let (NotificationKind::Decided { server, .. }
        | NotificationKind::VoteRefused { candidate: server, .. }) = decided
        else {
            return None;
        };
        let contradicts = |found: &Condition| match found {
            // A decision does not explain why a key has a different value.
            Condition::Servers(_, Fact::Key { value: Some(_), .. }) => false,
            Condition::Servers(selector, _) => selector.includes(*server),
            Condition::Leader(has_leader) => *has_leader && is_election_win(decided),
            _ => false,
        };
        self.observed.iter().any(contradicts).then_some(decided)
    }
}

/// Tracks the quiz answers that await evaluation, and the results for the most recently evaluated question.
#[derive(Clone, Debug, Default)]
pub(crate) struct AnswerTracker {
    pending: Vec<JudgedAnswer>,
    pub(crate) judged: Vec<JudgedAnswer>,
}

impl AnswerTracker {
    pub(crate) fn add(&mut self, line: usize, when: &Condition) {
        self.pending.push(JudgedAnswer {
            line,
            right: false,
            when: when.clone(),
            unmet: None,
            observed: Vec::new(),
            obstacle: None,
            settled_by: None,
        });
    }

    /// Records `event` for each pending answer to whose condition it is relevant.
    pub(crate) fn observe(&mut self, event: &NotificationKind) {
        for answer in &mut self.pending {
            let before = answer.settled_by.as_ref();
            if answer.when.is_settled_by(event)
                && !before.is_some_and(|before| is_more_informative(before, event))
            {
                answer.settled_by = Some(event.clone());
            }
        }
    }

    /// Evaluates all pending answers.
    ///
    /// # Errors
    /// Returns the first answer's line index and unmet condition if no answer is correct.
    pub(crate) fn judge(&mut self, world: &World, stats: &RunStats) -> Result<(), (usize, WhyFailed)> {
        let Some(first) = self.pending.first() else { return Ok(()) };
        let (line, condition) = (first.line, first.when.clone());
        self.judged = std::mem::take(&mut self.pending);
        for answer in &mut self.judged {
            answer.right = answer.when.holds(world, stats);
            if !answer.right {
                let unmet = answer.when.unmet(world, stats);
                answer.observed = unmet.counterexamples(world, stats);
                answer.obstacle = unmet.obstacle(world, &answer.observed);
                answer.unmet = Some(unmet.clone());
            }
        }
        if self.judged.iter().any(|answer| answer.right) {
            return Ok(());
        }
        let observed = condition.observed(world, stats);
        Err((line, WhyFailed::Unmet { condition, observed }))
    }
}

fn is_leader(raft: &Raft) -> bool {
    matches!(raft.role(), Role::Leader(_))
}

fn is_election_win(event: &NotificationKind) -> bool {
    matches!(event, NotificationKind::Decided { decision: Decision::BecomeLeader { .. }, .. })
}

/// Returns whether `earlier` explains the outcome better than `later`, which is only its consequence.
fn is_more_informative(earlier: &NotificationKind, later: &NotificationKind) -> bool {
    match (earlier, later) {
        (
            NotificationKind::Decided { server, decision: Decision::Truncate { .. } },
            NotificationKind::Decided { server: same, decision: Decision::AcceptEntries { .. } },
        ) => server == same,
        (
            earlier,
            NotificationKind::Decided {
                decision: Decision::AcceptLeader { .. } | Decision::AdoptTerm { .. },
                ..
            },
        ) => is_election_win(earlier),
        _ => false,
    }
}

impl Condition {
    /// Returns the obstacle that keeps the `observed` servers from satisfying this condition, if one can be
    /// identified.
    fn obstacle(&self, world: &World, observed: &[Condition]) -> Option<Obstacle> {
        let Condition::Servers(_, wanted) = self else { return None };
        let subjects = observed.iter().filter_map(|found| match found {
            Condition::Servers(ServerSelector::One(server), found) => Some((world.server(*server)?, found)),
            _ => None,
        });
        match wanted {
            Fact::Is(ServerStatus::Candidate) => {
                let followers = subjects.filter(|(_, found)| **found == Fact::Is(ServerStatus::Follower));
                let timers = followers.filter(|(server, _)| server.frozen().is_none());
                let left =
                    timers.filter_map(|(server, _)| Some(server.election_timer()?.fires.since(world.now())));
                left.min().map(Obstacle::TimerLeft)
            }
            Fact::Number(Number::Commit, wanted) => {
                let mut leaders =
                    subjects.filter_map(|(server, _)| server.raft()).filter(|raft| is_leader(raft));
                let (leader, index) = (leaders.next()?, Index(wanted.number));
                let term = leader.log().term_at(index).filter(|_| index > leader.commit_index())?;
                let holds = |server: &&Server| server.disk().durable().log().term_at(index) == Some(term);
                let stored_on: ServerSet = world.servers().filter(holds).map(Server::id).collect();
                let majority = world.members().majority();
                (stored_on.len() < majority).then_some(Obstacle::TooFewCopies { index, stored_on, majority })
            }
            _ => None,
        }
    }

    /// Returns whether `event` is a decision that affects the state that this condition tests.
    fn is_settled_by(&self, event: &NotificationKind) -> bool {
        match (self, event) {
            (Condition::Servers(selector, fact), NotificationKind::Decided { server, decision }) => {
                selector.includes(*server) && fact.is_settled_by(decision)
                    || fact.is_about_commitment() && is_leader_commit_decision(decision)
            }
            (Condition::Servers(selector, Fact::Is(_)), NotificationKind::VoteRefused { candidate, .. }) => {
                selector.includes(*candidate)
            }
            (Condition::Leader(_), NotificationKind::VoteRefused { .. }) => true,
            (Condition::Leader(_), NotificationKind::Decided { decision, .. }) => {
                Fact::Is(ServerStatus::Leader).is_settled_by(decision)
            }
            (Condition::And(all), event) => all.iter().any(|condition| condition.is_settled_by(event)),
            (Condition::Asked(..), NotificationKind::Decided { decision, .. }) => {
                is_leader_commit_decision(decision)
            }
            _ => false,
        }
    }
}

impl Fact {
    fn is_settled_by(&self, decision: &Decision) -> bool {
        match self {
            Fact::Is(_) | Fact::Follows(_) | Fact::Number(Number::Term, _) => matches!(
                decision,
                Decision::BecomeLeader { .. } | Decision::AdoptTerm { .. } | Decision::AcceptLeader { .. }
            ),
            Fact::Vote(_) => matches!(decision, Decision::GrantVote { .. } | Decision::RefuseVote { .. }),
            _ if self.is_about_commitment() => {
                is_leader_commit_decision(decision) || matches!(decision, Decision::FollowCommit { .. })
            }
            Fact::Peer(..) => matches!(decision, Decision::BackUp { .. }),
            _ => match decision {
                Decision::AcceptEntries { new_entries, .. } => *new_entries > 0,
                decision => matches!(decision, Decision::Truncate { .. } | Decision::RefuseEntries { .. }),
            },
        }
    }

    fn is_about_commitment(&self) -> bool {
        matches!(self, Fact::Number(Number::Commit | Number::Applied, _) | Fact::Key { .. })
    }
}

/// Returns whether `decision` is a leader's decision to commit an entry or to defer committing it.
fn is_leader_commit_decision(decision: &Decision) -> bool {
    matches!(decision, Decision::Commit { .. } | Decision::WaitForOwnTerm { .. })
}
