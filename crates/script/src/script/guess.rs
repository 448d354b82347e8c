//! Answers that the run judges: `answer "It votes for S3" when S2 vote S3`.

use super::condition::{Being, Condition, Fact, Number, ServerSelector};
use super::failure::WhyFailed;
use super::judge::Tally;
use raftglass_raft::{Decision, Index, Raft, Role, ServerSet};
use raftglass_sim::{HappeningKind, Micros, Server, World};

/// What the run has said of an answer.
#[derive(Clone, Debug)]
pub struct JudgedAnswer {
    /// Its line, from 0 on.
    pub line: usize,
    /// Whether it is right.
    pub right: bool,
    /// What would have to be true for it.
    pub when: Condition,
    /// Of a wrong answer the first part of that which is not true.
    pub unmet: Option<Condition>,
    /// What is true instead, in the same words: one statement for each server that speaks against it.
    pub observed: Vec<Condition>,
    /// What stands in the way of it.
    pub obstacle: Option<Obstacle>,
    /// The decision that settled it, if there was one.
    pub settled_by: Option<HappeningKind>,
}

/// What keeps a server from what an answer says of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Obstacle {
    /// It asks for votes only when its election timer runs out: the first of those that are meant, after so long.
    TimerLeft(Micros),
    /// It leads, but too few disks hold the entry that it would have to commit.
    TooFewCopies {
        /// The entry's index.
        index: Index,
        /// Whose disks hold it.
        stored_on: ServerSet,
        /// How many have to.
        majority: usize,
    },
}

impl JudgedAnswer {
    /// The decision that made the answer wrong: one of a server that speaks against it.
    #[must_use]
    pub fn refuted_by(&self) -> Option<&HappeningKind> {
        let decided = self.settled_by.as_ref()?;
        let (HappeningKind::Decided { server, .. } | HappeningKind::VoteRefused { candidate: server, .. }) =
            decided
        else {
            return None;
        };
        let speaks_against = |found: &Condition| match found {
            // A decision does not say why a key has another value.
            Condition::Servers(_, Fact::Key { value: Some(_), .. }) => false,
            Condition::Servers(who, _) => who.may_be(*server),
            Condition::Leader(there_is_one) => *there_is_one && wins(decided),
            _ => false,
        };
        self.observed.iter().any(speaks_against).then_some(decided)
    }
}

/// The answers to a question that the run has not judged yet, and those that it has judged last.
#[derive(Clone, Debug, Default)]
pub(super) struct Guesses {
    open: Vec<JudgedAnswer>,
    pub(super) judged: Vec<JudgedAnswer>,
}

impl Guesses {
    pub(super) fn add(&mut self, line: usize, when: &Condition) {
        self.open.push(JudgedAnswer {
            line,
            right: false,
            when: when.clone(),
            unmet: None,
            observed: Vec::new(),
            obstacle: None,
            settled_by: None,
        });
    }

    /// Something has happened since the question.
    pub(super) fn see(&mut self, what: &HappeningKind) {
        for guess in &mut self.open {
            let before = guess.settled_by.as_ref();
            if guess.when.is_settled_by(what) && !before.is_some_and(|before| says_more(before, what)) {
                guess.settled_by = Some(what.clone());
            }
        }
    }

    /// Says of each answer whether it is right. One has to be: else its line, and why it is not.
    pub(super) fn judge(&mut self, world: &World, tally: &Tally) -> Result<(), (usize, WhyFailed)> {
        let Some(first) = self.open.first() else { return Ok(()) };
        let (line, condition) = (first.line, first.when.clone());
        self.judged = std::mem::take(&mut self.open);
        for guess in &mut self.judged {
            guess.right = guess.when.holds(world, tally);
            if !guess.right {
                let unmet = guess.when.unmet(world, tally);
                guess.observed = unmet.contradicted(world, tally);
                guess.obstacle = unmet.obstacle(world, &guess.observed);
                guess.unmet = Some(unmet.clone());
            }
        }
        if self.judged.iter().any(|guess| guess.right) {
            return Ok(());
        }
        let observed = condition.observed(world, tally);
        Err((line, WhyFailed::Unmet { condition, observed }))
    }
}

fn leads(raft: &Raft) -> bool {
    matches!(raft.role(), Role::Leader(_))
}

fn wins(what: &HappeningKind) -> bool {
    matches!(what, HappeningKind::Decided { decision: Decision::BecomeLeader { .. }, .. })
}

/// Whether an earlier decision says more about a question than a later one that follows from it.
fn says_more(earlier: &HappeningKind, later: &HappeningKind) -> bool {
    match (earlier, later) {
        (
            HappeningKind::Decided { server, decision: Decision::Truncate { .. } },
            HappeningKind::Decided { server: same, decision: Decision::AcceptEntries { .. } },
        ) => server == same,
        (
            earlier,
            HappeningKind::Decided {
                decision: Decision::AcceptLeader { .. } | Decision::AdoptTerm { .. },
                ..
            },
        ) => wins(earlier),
        _ => false,
    }
}

impl Condition {
    /// What keeps the servers that were observed from this.
    fn obstacle(&self, world: &World, observed: &[Condition]) -> Option<Obstacle> {
        let Condition::Servers(_, wanted) = self else { return None };
        let about = observed.iter().filter_map(|found| match found {
            Condition::Servers(ServerSelector::One(server), found) => Some((world.server(*server)?, found)),
            _ => None,
        });
        match wanted {
            Fact::Is(Being::Candidate) => {
                let followers = about.filter(|(_, found)| **found == Fact::Is(Being::Follower));
                let timers = followers.filter(|(server, _)| server.frozen().is_none());
                let left =
                    timers.filter_map(|(server, _)| Some(server.election_timer()?.fires.since(world.now())));
                left.min().map(Obstacle::TimerLeft)
            }
            Fact::Number(Number::Commit, wanted) => {
                let mut leaders = about.filter_map(|(server, _)| server.raft()).filter(|raft| leads(raft));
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

    /// Whether something that happened is a decision about what this condition speaks of.
    fn is_settled_by(&self, what: &HappeningKind) -> bool {
        match (self, what) {
            (Condition::Servers(who, fact), HappeningKind::Decided { server, decision }) => {
                who.may_be(*server) && fact.is_settled_by(decision)
                    || fact.is_about_commitment() && is_of_leader(decision)
            }
            (Condition::Servers(who, Fact::Is(_)), HappeningKind::VoteRefused { candidate, .. }) => {
                who.may_be(*candidate)
            }
            (Condition::Leader(_), HappeningKind::VoteRefused { .. }) => true,
            (Condition::Leader(_), HappeningKind::Decided { decision, .. }) => {
                Fact::Is(Being::Leader).is_settled_by(decision)
            }
            (Condition::And(all), what) => all.iter().any(|condition| condition.is_settled_by(what)),
            (Condition::Asked(..), HappeningKind::Decided { decision, .. }) => is_of_leader(decision),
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
                is_of_leader(decision) || matches!(decision, Decision::FollowCommit { .. })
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

/// Whether a leader has committed something, or has not yet.
fn is_of_leader(decision: &Decision) -> bool {
    matches!(decision, Decision::Commit { .. } | Decision::WaitForOwnTerm { .. })
}
