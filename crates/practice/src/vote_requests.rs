//! Generates questions about how a server handles a RequestVote (§5.2, §5.4.1).

use super::instant_delivery_cluster::HandledMessage;
use super::message_handling::{Outcome, build_question, outcome, random_pair, vote_outcome, wait_for_sent};
use super::misconception::Misconception;
use super::question::{Prompt, Question};
use super::question_name::Name;
use super::scenario::{Scenario, act, random_server};
use raftglass_raft::{Body, Kind};
use raftglass_sim::{Action, Generator};

impl Question {
    /// Returns whether the question is about a RequestVote in a cluster whose logs are all empty.
    #[must_use]
    pub fn is_vote_without_logs(&self) -> bool {
        let servers = &self.scene.servers;
        matches!(self.asked, Prompt::Message(_))
            && servers.len() > 1
            && servers.iter().all(|server| server.log.is_empty())
    }
}

/// Makes one attempt to generate a question about a RequestVote. Returns `None` if the random state is
/// unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
    let has_logs = name.seed.variant("logs", 2) != Some(0);
    let mut scenario = Scenario::new(5);
    if has_logs {
        scenario.run_elections(3 + rng.below(4), rng);
    } else {
        for _ in 0..2 + rng.below(4) {
            let candidate = random_server(scenario.cluster.members(), rng)?;
            scenario.partition_randomly(candidate, 400_000, rng);
            scenario.time_out(candidate);
        }
    }
    let (candidate, voter) = random_pair(&scenario, rng)?;
    let mut scene = scenario.scene();
    let suits = if has_logs { scene.is_varied() } else { scene.servers.iter().all(|server| !server.leads) };
    if !suits || scenario.cluster.is_leader(candidate) {
        return None;
    }
    scenario.connect(scenario.cluster.members());
    let mut snapshot = scenario.clone();
    scenario.cluster.record_inbox(voter);
    scenario.cluster.time_out(candidate);
    let handled = scenario.cluster.inbox().first()?;
    let mut wrong_answers = mistaken_vote_outcomes(handled)?;
    if name.seed.version() >= 3 {
        wrong_answers.extend(mistaken_decisions(name, handled, has_logs)?);
    }
    snapshot.lines.extend([
        act(Action::Timeout { server: candidate }),
        wait_for_sent(Kind::RequestVote, candidate, voter),
    ]);
    let question = build_question(name, &snapshot, handled, false, wrong_answers, rng)?;
    if has_logs {
        return Some(question);
    }
    // Without logs, there is room for the whole cluster.
    for server in &mut scene.servers {
        server.commit = None;
        if server.id == candidate {
            (server.term, server.vote) = (handled.message.term, Some(candidate));
        }
    }
    Some(Question { scene, ..question })
}

/// Returns the mistakes about a granted vote or a second request in one term. Returns `None` unless the seed
/// allows the reply, and the logs decide it or, if there are none, an earlier vote does.
fn mistaken_decisions(
    name: Name,
    handled: &HandledMessage,
    has_logs: bool,
) -> Option<Vec<(Misconception, Outcome)>> {
    let Body::RequestVote { last_log } = handled.message.body else { return None };
    let (before, term, candidate) = (&handled.before, handled.message.term, handled.message.from);
    let grants = matches!(outcome(handled)?, Outcome::Votes { grants: true, .. });
    let own_last = before.log().last();
    let suits = if has_logs { term > before.term() && last_log != own_last } else { term >= before.term() };
    let refused = vote_outcome(false, term, None);
    let mut mistakes = Vec::new();
    if grants {
        mistakes.extend((last_log.index < own_last.index).then_some((Misconception::LongerLog, refused)));
        let unchanged = vote_outcome(false, before.term(), before.voted_for());
        mistakes.extend((term > before.term()).then_some((Misconception::RefusalKeepsTerm, unchanged)));
    } else if !has_logs {
        mistakes.push((Misconception::VotesTwice, vote_outcome(true, term, Some(candidate))));
        mistakes.push((Misconception::RefusalClearsVote, refused));
    }
    (suits && name.seed.allows(grants)).then_some(mistakes)
}

/// Returns the outcome of a RequestVote under each relevant misconception about Figure 2, or `None` if
/// `handled` is not an answered RequestVote.
pub(super) fn mistaken_vote_outcomes(handled: &HandledMessage) -> Option<Vec<(Misconception, Outcome)>> {
    let Body::RequestVote { last_log } = handled.message.body else { return None };
    let right = outcome(handled)?;
    let (before, term, candidate) = (&handled.before, handled.message.term, handled.message.from);
    let grants =
        |grants: bool| if grants { vote_outcome(true, term, Some(candidate)) } else { right.clone() };
    let own_last = before.log().last();
    let is_free = term > before.term() || before.voted_for().is_none_or(|voted_for| voted_for == candidate);
    let refuses = matches!(right, Outcome::Votes { grants: false, .. });
    let refused = |term, vote| if refuses { vote_outcome(false, term, vote) } else { right.clone() };
    let voted_before = before.voted_for().filter(|voted_for| *voted_for != candidate && term > before.term());
    Some(vec![
        (Misconception::HighestTerm, grants(term > before.term())),
        (
            Misconception::LongerLog,
            grants(is_free && term >= before.term() && last_log.index >= own_last.index),
        ),
        (Misconception::RefusalKeepsTerm, refused(before.term(), before.voted_for())),
        (
            Misconception::VoteIsForGood,
            voted_before
                .map_or_else(|| right.clone(), |voted_for| vote_outcome(false, term, Some(voted_for))),
        ),
    ])
}
