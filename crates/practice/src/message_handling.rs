//! Generates questions about how a server handles a message (Figure 2), and about log backtracking. The
//! messages are captured from a running cluster.

use super::instant_delivery_cluster::{Cluster, HandledMessage};
use super::misconception::Misconception;
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::question_name::{Level, Name};
use super::scenario::{Scenario, act, expect, random_server, step};
use super::scene::Scene;
use super::vote_requests::{self, mistaken_vote_outcomes};
use raftglass_raft::{
    AppendReply, Backtracking, Body, Index, Kind, Message, Options, Raft, Role, ServerId, Term,
};
use raftglass_script::script::{
    Comparison, Condition, DEFAULT_WAIT_TIMEOUT, Event, Fact, Line, LogEntry, MessageName, MessageVerb,
    Number, Pattern, PeerNumber, ServerSelector, Step, Wait,
};
use raftglass_sim::{Action, Generator};

/// Data of a question about how a server handles a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct IncomingMessage {
    /// Message that the server receives.
    pub message: Message,
    /// Whether the message is a delayed duplicate that newer messages have overtaken.
    pub late: bool,
}

/// Data of a question about how many AppendEntries a follower rejects before a new leader finds where their
/// logs match.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Refusals {
    /// Newly elected leader.
    pub leader: ServerId,
    /// Follower that rejects the requests.
    pub follower: ServerId,
    /// Strategy by which the leader decreases nextIndex.
    pub backtracking: Backtracking,
    /// Last index up to which both logs match.
    pub agrees: Index,
    /// The leader's initial nextIndex for the follower.
    pub next_index: Index,
}

/// A server's reply to a request, and its state afterwards.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// Outcome of a RequestVote.
    Votes {
        /// voteGranted in the reply.
        grants: bool,
        /// The server's currentTerm afterwards.
        term: Term,
        /// The server's votedFor afterwards.
        vote: Option<ServerId>,
    },
    /// Outcome of an AppendEntries.
    Appends {
        /// Whether the server accepts the request (success in the reply).
        accepts: bool,
        /// Terms of the server's log entries afterwards.
        log: Vec<Term>,
        /// The server's commitIndex afterwards.
        commit: Index,
    },
}

/// Makes one attempt to generate a question about message handling or log backtracking. Returns `None` if the
/// random state is unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
    let mut is_late = || name.seed.variant("late", 3).unwrap_or_else(|| rng.below(2)) == 0;
    match name.level {
        Level::Easy => vote_requests::generate(name, rng),
        Level::Medium if is_late() => late_append_question(name, rng),
        Level::Medium => append_entries_question(name, rng),
        Level::Hard => refusals_question(name, rng),
    }
}

/// Generates a question about an AppendEntries that a follower receives after a partition heals.
fn append_entries_question(name: Name, rng: &mut Generator) -> Option<Question> {
    let mut scenario = Scenario::new(5);
    scenario.run_elections(3 + rng.below(4), rng);
    let (leader, follower) = random_pair(&scenario, rng)?;
    if !scenario.cluster.is_leader(leader) || !scenario.scene().is_varied() {
        return None;
    }
    scenario.connect(scenario.cluster.members());
    let mut snapshot = scenario.clone();
    scenario.cluster.record_inbox(follower);
    scenario.cluster.time_out(leader);
    let number = rng.below(scenario.cluster.inbox().len() as u64) as usize;
    let handled = scenario.cluster.inbox().get(number)?;
    snapshot.lines.push(act(Action::Timeout { server: leader }));
    for _ in 0..number {
        let arrived = Event::Delivered(pattern(Kind::AppendEntries, leader, follower));
        snapshot.lines.extend([wait_for(arrived), wait_for_sent(Kind::AppendEntries, leader, follower)]);
    }
    let mut wrong_answers = mistaken_append_outcomes(handled)?;
    let accepts = is_accepted(handled);
    // Most refusals would be due to an old term, which the question about a delayed copy covers.
    let is_stale = name.seed.version() >= 3 && handled.message.term < handled.before.term();
    if is_stale || !name.seed.allows(accepts) {
        return None;
    }
    if accepts && name.seed.version() >= 3 {
        let (log, commit) = (terms(&handled.before), handled.before.commit_index());
        (!terms(&handled.after).starts_with(&log)).then_some(())?;
        wrong_answers
            .push((Misconception::ConflictIsRefused, Outcome::Appends { accepts: false, log, commit }));
    }
    build_question(name, &snapshot, handled, false, wrong_answers, rng)
}

/// Generates a question about a duplicate AppendEntries that arrives after newer ones.
fn late_append_question(name: Name, rng: &mut Generator) -> Option<Question> {
    let mut scenario = Scenario::new(5);
    scenario.run_elections(2 + rng.below(3), rng);
    let (leader, follower) = random_pair(&scenario, rng)?;
    scenario.connect(scenario.cluster.members());
    if !scenario.campaign(leader).won {
        return None;
    }
    scenario.propose(leader);
    scenario.cluster.record_inbox(follower);
    scenario.propose(leader);
    let copied = scenario.cluster.inbox().first()?.message.clone();
    let name_of = |nth| MessageName { pattern: pattern(Kind::AppendEntries, leader, follower), nth };
    // Duplicate the message right after the proposal, while it is still in flight.
    let waits = scenario.lines.pop()?;
    scenario.lines.extend([
        step(Step::OnMessage(MessageVerb::Duplicate, name_of(1))),
        step(Step::OnMessage(MessageVerb::Hold, name_of(2))),
        waits,
    ]);
    for _ in 0..=rng.below(2) {
        scenario.propose(leader);
    }
    if rng.below(3) == 0 {
        let next = random_server(scenario.cluster.members(), rng).filter(|next| *next != leader)?;
        scenario.campaign(next);
        scenario.propose(next);
    }
    let snapshot = scenario.clone();
    scenario.cluster.record_inbox(follower);
    scenario.cluster.deliver(copied);
    let handled = scenario.cluster.inbox().first()?;
    // The leader has replicated its log by now, so the logs are rarely varied.
    let suits = if name.seed.version() >= 3 { snapshot.scene().fits() } else { snapshot.scene().is_varied() };
    if !suits || !name.seed.allows(is_accepted(handled)) {
        return None;
    }
    let wrong_answers = mistaken_append_outcomes(handled)?;
    build_question(name, &snapshot, handled, true, wrong_answers, rng)
}

fn is_accepted(handled: &HandledMessage) -> bool {
    matches!(outcome(handled), Some(Outcome::Appends { accepts: true, .. }))
}

/// Returns the outcome of an AppendEntries under each relevant misconception about Figure 2, or `None` if
/// `handled` is not an answered AppendEntries.
fn mistaken_append_outcomes(handled: &HandledMessage) -> Option<Vec<(Misconception, Outcome)>> {
    let Body::AppendEntries { prev_log, entries, leader_commit } = &handled.message.body else { return None };
    let right = outcome(handled)?;
    let Outcome::Appends { accepts, log: after, commit } = right.clone() else { return None };
    let (log, old_commit) = (terms(&handled.before), handled.before.commit_index());
    let new: Vec<Term> = entries.iter().map(|entry| entry.term).collect();
    let (previous, last_new) = (prev_log.index.0 as usize, prev_log.index.plus(new.len()));
    let truncated_log = || log.iter().take(previous).chain(&new).copied().collect::<Vec<Term>>();
    // The outcome if the follower wrongly accepted the request and then followed Figure 2.
    let wrongly_accepted = || {
        let conflicts = log.iter().skip(previous).zip(&new).any(|(mine, theirs)| mine != theirs);
        let log = if conflicts || last_new.0 as usize > log.len() { truncated_log() } else { log.clone() };
        Outcome::Appends { accepts: true, log, commit: old_commit.max((*leader_commit).min(last_new)) }
    };
    let is_stale = handled.message.term < handled.before.term();
    let has_prev_index = previous <= log.len();
    let accepted = |log: Vec<Term>, commit| {
        if accepts { Outcome::Appends { accepts: true, log, commit } } else { right.clone() }
    };
    // A learner who accepts a stale leader's request may also truncate. The stale term is the primary
    // mistake.
    let (truncation_mistake, truncated_outcome) = if is_stale && has_prev_index {
        (
            Misconception::OldLeaderIsObeyed,
            Outcome::Appends { accepts: true, log: truncated_log(), commit: old_commit },
        )
    } else {
        (Misconception::AlwaysCuts, accepted(truncated_log(), commit))
    };
    let kept: Vec<Term> =
        log.iter().copied().chain(new.iter().copied().skip(log.len().saturating_sub(previous))).collect();
    let refused = |applies: bool, outcome: Outcome| if !accepts && applies { outcome } else { right.clone() };
    let shorter = log.iter().take(previous.saturating_sub(1)).copied().collect();
    Some(vec![
        (Misconception::NeverDeletes, accepted(kept, commit)),
        (Misconception::CommitsWithLeader, accepted(after, *leader_commit)),
        (Misconception::OldLeaderIsObeyed, refused(is_stale && has_prev_index, wrongly_accepted())),
        (truncation_mistake, truncated_outcome),
        (Misconception::IndexIsEnough, refused(!is_stale && has_prev_index, wrongly_accepted())),
        (
            Misconception::RefusalDeletes,
            refused(
                !is_stale && has_prev_index,
                Outcome::Appends { accepts: false, log: shorter, commit: old_commit },
            ),
        ),
    ])
}

/// Builds the question about how a server handles a message, with script lines that deliver it and check the
/// outcome. `snapshot` is the cluster before the delivery, and `late` marks a delayed duplicate. Returns
/// `None` if the state is unsuitable.
pub(super) fn build_question(
    name: Name,
    snapshot: &Scenario,
    handled: &HandledMessage,
    late: bool,
    wrong_answers: Vec<(Misconception, Outcome)>,
    rng: &mut Generator,
) -> Option<Question> {
    let scene = snapshot.scene();
    let Message { from, to, ref body, .. } = handled.message;
    let kind = body.kind();
    let mut lines = Vec::new();
    if late {
        let name = MessageName { pattern: pattern(kind, from, to), nth: 1 };
        lines.push(step(Step::OnMessage(MessageVerb::Release, name)));
    }
    lines.push(wait_for(Event::Delivered(pattern(kind, from, to))));
    match &outcome(handled)? {
        Outcome::Votes { vote, .. } => lines.push(expect(to, Fact::Vote(*vote))),
        Outcome::Appends { commit, .. } => {
            let entries = handled.after.log().iter_from(Index(1)).map(|(_, entry)| LogEntry::of(entry));
            lines.push(expect(to, Fact::Log(entries.collect())));
            lines.push(expect(to, Fact::Number(Number::Commit, Comparison::exactly(commit.0))));
        }
    }
    assemble_question(name, (scene, snapshot.lines.clone()), handled, (late, lines), wrong_answers, rng)?
        .validated()
}

/// Builds a question about how a server handles a message from a trace, or returns `None` if the receiver is
/// unknown or does not reply. It has no demonstration run, because the sender was another Raft
/// implementation.
pub(super) fn from_trace(
    name: Name,
    scene: Scene,
    message: &Message,
    rng: &mut Generator,
) -> Option<Question> {
    let handled = scene.server(message.to)?.handle(message)?;
    let wrong_answers = match message.body {
        Body::RequestVote { .. } => mistaken_vote_outcomes(&handled)?,
        _ => mistaken_append_outcomes(&handled)?,
    };
    let before = scene.lines();
    Some(
        assemble_question(name, (scene, before), &handled, (false, Vec::new()), wrong_answers, rng)?
            .deduplicated(),
    )
}

/// Returns additional outcomes to offer as wrong options. The misconceptions alone often yield too few, or
/// only options with the right reply.
fn extra_wrong_outcomes(handled: &HandledMessage, right: &Outcome) -> Vec<Outcome> {
    let (before, message) = (&handled.before, &handled.message);
    match right {
        Outcome::Votes { grants, .. } => {
            let term = before.term().max(message.term);
            let vote = before.voted_for().filter(|_| term == before.term());
            let given = vote_outcome(true, term, Some(message.from));
            let refused =
                [vote_outcome(false, term, vote), vote_outcome(false, before.term(), before.voted_for())];
            (!grants).then_some(given).into_iter().chain(refused).collect()
        }
        Outcome::Appends { commit, .. } => {
            let log = terms(before);
            let refuses =
                Outcome::Appends { accepts: false, log: log.clone(), commit: before.commit_index() };
            vec![refuses, Outcome::Appends { accepts: true, log, commit: *commit }]
        }
    }
}

/// Assembles a single-choice question about how a server handles a message. `before` are the script lines
/// that lead to its state, `lines` demonstrate the outcome, and `late` marks a delayed duplicate. Returns
/// `None` if the server did not reply.
fn assemble_question(
    name: Name,
    (mut scene, before): (Scene, Vec<Line>),
    handled: &HandledMessage,
    (late, lines): (bool, Vec<Line>),
    wrong_answers: Vec<(Misconception, Outcome)>,
    rng: &mut Generator,
) -> Option<Question> {
    let (to, right) = (handled.message.to, outcome(handled)?);
    let mut outcomes = vec![right.clone()];
    let has_log = handled.before.log().last_index() > Index::ZERO;
    let needs_more = lines.is_empty() || name.seed.version() >= 3 && has_log;
    let others = if needs_more { extra_wrong_outcomes(handled, &right) } else { Vec::new() };
    for outcome in wrong_answers.iter().map(|(_, outcome)| outcome).chain(&others) {
        if !outcomes.contains(outcome) {
            outcomes.push(outcome.clone());
        }
    }
    outcomes.truncate(4);
    rng.shuffle(&mut outcomes);
    let position_of = |outcome: &Outcome| outcomes.iter().position(|other| other == outcome);
    let mistakes = wrong_answers
        .iter()
        .filter_map(|(misconception, outcome)| {
            Some((*misconception, Answer::Chosen(vec![position_of(outcome)?])))
        })
        .collect();
    let option = |outcome: &Outcome| Choice {
        claim: Claim::Outcome(outcome.clone()),
        right: *outcome == right,
        shows: lines.clone(),
    };
    let answers = Answers::One(outcomes.iter().map(option).collect());
    scene.servers.retain(|server| server.id == to);
    // The server may have received other messages since the scene was captured.
    let now = &handled.before;
    for server in &mut scene.servers {
        (server.term, server.vote, server.log) = (now.term(), now.voted_for(), terms(now));
        (server.commit, server.leads) = (Some(now.commit_index()), matches!(now.role(), Role::Leader(_)));
    }
    let prompt = Prompt::Message(IncomingMessage { message: handled.message.clone(), late });
    Some(Question { name, scene, story: Vec::new(), asked: prompt, answers, mistakes, before })
}

/// Generates a question about how many AppendEntries a follower rejects before a new leader finds where their
/// logs match.
fn refusals_question(name: Name, rng: &mut Generator) -> Option<Question> {
    let strategies = [Backtracking::OneByOne, Backtracking::ByTerm];
    let [backtracking, other] = if rng.below(2) == 0 { strategies } else { [strategies[1], strategies[0]] };
    let mut scenario = Scenario::with_options(5, Options { backtracking, ..Options::default() });
    scenario.run_elections(3 + rng.below(4), rng);
    let (leader, follower) = random_pair(&scenario, rng)?;
    if scenario.cluster.is_leader(leader) {
        return None;
    }
    scenario.connect(scenario.cluster.members().iter().filter(|server| *server != follower).collect());
    if !scenario.campaign(leader).won {
        return None;
    }
    scenario.connect(scenario.cluster.members());
    let mut scene = scenario.scene();
    let right = count_rejections(&scenario.cluster, leader, follower)?;
    if !scene.is_varied() || right < if backtracking == Backtracking::OneByOne { 2 } else { 1 } {
        return None;
    }
    if !name.seed.allows(right == 1) {
        return None;
    }
    let other =
        count_rejections(&reelect_with(&scenario.cluster, other, leader, follower), leader, follower)?;
    let (leader_state, follower_state) = (scene.server(leader)?, scene.server(follower)?);
    let (agrees, last) = (leader_state.agrees_with(follower_state), leader_state.last().index);
    let back_from_end = last.min(follower_state.last().index).0 - agrees.0;
    let other_strategy = match backtracking {
        Backtracking::ByTerm => Misconception::OneEntryAtATime,
        Backtracking::OneByOne => Misconception::WholeTermAtOnce,
    };
    let wrong_answers = [
        (other_strategy, other),
        (Misconception::SuccessCounts, right + 1),
        (Misconception::StartsAtFollowersEnd, back_from_end),
    ];
    let mistakes =
        wrong_answers.map(|(misconception, number)| (misconception, Answer::Number(number))).to_vec();
    let requests = pattern(Kind::AppendEntries, leader, follower);
    let found = Fact::Peer(PeerNumber::Match, follower, Comparison::exactly(last.0));
    let condition = Condition::Servers(ServerSelector::One(leader), found);
    let shows = vec![
        // Messages are counted from this script line on.
        step(Step::Mark("nextIndex".to_owned())),
        act(Action::Timeout { server: leader }),
        step(Step::Wait(Wait::Until { condition, within: DEFAULT_WAIT_TIMEOUT })),
        step(Step::Expect(Condition::Messages(Box::new(requests), Comparison::exactly(right + 1)))),
    ];
    scene.servers.retain(|server| server.id == leader || server.id == follower);
    scene.servers.iter_mut().for_each(|server| server.commit = None);
    let prompt =
        Prompt::Refusals(Refusals { leader, follower, backtracking, agrees, next_index: last.next() });
    let answers = Answers::Number { right, shows };
    Question { name, scene, story: Vec::new(), asked: prompt, answers, mistakes, before: scenario.lines }
        .validated()
}

/// Returns the number of AppendEntries that `follower` rejects after a heartbeat from `leader`, or `None` if
/// the leader steps down.
fn count_rejections(cluster: &Cluster, leader: ServerId, follower: ServerId) -> Option<u64> {
    let mut cluster = cluster.clone();
    cluster.record_inbox(follower);
    cluster.time_out(leader);
    let refuses = |handled: &&HandledMessage| {
        matches!(handled.reply, Some(Body::AppendEntriesReply(AppendReply::Mismatch { .. })))
    };
    cluster.is_leader(leader).then(|| cluster.inbox().iter().filter(refuses).count() as u64)
}

/// Returns a copy of the cluster that is restarted with another backtracking strategy, with `leader` elected
/// again while `follower` is isolated.
fn reelect_with(cluster: &Cluster, strategy: Backtracking, leader: ServerId, follower: ServerId) -> Cluster {
    let mut cluster = cluster.restarted(Options { backtracking: strategy, ..Options::default() });
    cluster.partition([follower].into_iter().collect());
    cluster.campaign(leader);
    cluster.partition(cluster.members());
    cluster
}

/// Picks two random servers. Returns `None` if they are the same.
pub(super) fn random_pair(scenario: &Scenario, rng: &mut Generator) -> Option<(ServerId, ServerId)> {
    let (one, other) =
        (random_server(scenario.cluster.members(), rng)?, random_server(scenario.cluster.members(), rng)?);
    (one != other).then_some((one, other))
}

fn terms(raft: &Raft) -> Vec<Term> {
    raft.log().iter_from(Index(1)).map(|(_, entry)| entry.term).collect()
}

pub(super) fn vote_outcome(grants: bool, term: Term, vote: Option<ServerId>) -> Outcome {
    Outcome::Votes { grants, term, vote }
}

/// Returns a server's reply to a RequestVote or AppendEntries and its state afterwards, or `None` if it sent
/// no such reply.
pub(super) fn outcome(handled: &HandledMessage) -> Option<Outcome> {
    let after = &handled.after;
    match handled.reply.as_ref()? {
        Body::RequestVoteReply { vote_granted } => {
            Some(vote_outcome(*vote_granted, after.term(), after.voted_for()))
        }
        Body::AppendEntriesReply(reply) => Some(Outcome::Appends {
            accepts: matches!(reply, AppendReply::Matched { .. }),
            log: terms(after),
            commit: after.commit_index(),
        }),
        _ => None,
    }
}

fn pattern(kind: Kind, from: ServerId, to: ServerId) -> Pattern {
    Pattern { kind: Some(kind), from: Some(from), to: Some(to), term: None, prev: None }
}

fn wait_for(event: Event) -> Line {
    step(Step::Wait(Wait::For { event, within: DEFAULT_WAIT_TIMEOUT }))
}

pub(super) fn wait_for_sent(kind: Kind, from: ServerId, to: ServerId) -> Line {
    wait_for(Event::Sent(pattern(kind, from, to)))
}
