//! What does this message do (Figure 2)? A real one, at the moment at which it arrives.

use super::cluster::{Cluster, HandledMessage};
use super::misconception::Misconception;
use super::name::{Level, Name};
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::scenario::{Scenario, act, expect, one, step};
use super::scene::Scene;
use super::shuffle::shuffle;
use raftglass_raft::{
    AppendReply, Backtracking, Body, Index, Kind, Message, Options, Raft, Role, ServerId, Term,
};
use raftglass_script::script::{
    Comparison, Condition, DEFAULT_WAIT_TIMEOUT, Event, Fact, Line, LogEntry, MessageName, MessageVerb,
    Number, Pattern, PeerNumber, ServerSelector, Step, Wait,
};
use raftglass_sim::{Action, Generator};

/// A message that arrives.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Arrives {
    /// The message.
    pub message: Message,
    /// Whether it is a copy that was on its way for so long that others have overtaken it.
    pub late: bool,
}

/// A leader that looks for the place where a follower's log agrees with its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Refusals {
    /// The leader.
    pub leader: ServerId,
    /// The follower.
    pub follower: ServerId,
    /// How it goes back.
    pub backtracking: Backtracking,
    /// The last entry that both have.
    pub agrees: Index,
    /// nextIndex at the beginning.
    pub next_index: Index,
}

/// What a server answers and is afterwards.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// To a RequestVote.
    Votes {
        /// voteGranted.
        grants: bool,
        /// currentTerm.
        term: Term,
        /// votedFor.
        vote: Option<ServerId>,
    },
    /// To an AppendEntries.
    Appends {
        /// success.
        accepts: bool,
        /// The terms of its log.
        log: Vec<Term>,
        /// commitIndex.
        commit: Index,
    },
}

pub(super) fn draw(name: Name, rng: &mut Generator) -> Option<Question> {
    match name.level {
        Level::Easy => vote(name, rng),
        Level::Medium if rng.below(2) == 0 => late_entries(name, rng),
        Level::Medium => entries(name, rng),
        Level::Hard => refusals(name, rng),
    }
}

/// A server is asked for its vote.
fn vote(name: Name, rng: &mut Generator) -> Option<Question> {
    let mut scenario = Scenario::new(5);
    scenario.run_elections(3 + rng.below(4), rng);
    let (candidate, voter) = two(&scenario, rng)?;
    if scenario.cluster.leads(candidate) {
        return None;
    }
    scenario.connect(scenario.cluster.members());
    let before = scenario.clone();
    scenario.cluster.record_inbox(voter);
    scenario.cluster.time_out(candidate);
    let handled = scenario.cluster.inbox().first()?;
    let beliefs = answers_vote(handled)?;
    let mut moment = before;
    moment
        .lines
        .extend([act(Action::Timeout { server: candidate }), sent(Kind::RequestVote, candidate, voter)]);
    question(name, &moment, handled, false, beliefs, rng)
}

/// What a server answers to a RequestVote in the eyes of those who mistake Figure 2.
fn answers_vote(handled: &HandledMessage) -> Option<Vec<(Misconception, Outcome)>> {
    let Body::RequestVote { last_log } = handled.message.body else { return None };
    let right = outcome(handled)?;
    let (was, term, candidate) = (&handled.before, handled.message.term, handled.message.from);
    let grants = |grants: bool| if grants { votes(true, term, Some(candidate)) } else { right.clone() };
    let mine = was.log().last();
    let is_free = term > was.term() || was.voted_for().is_none_or(|voted_for| voted_for == candidate);
    let refuses = matches!(right, Outcome::Votes { grants: false, .. });
    let refused = |term, vote| if refuses { votes(false, term, vote) } else { right.clone() };
    let voted_before = was.voted_for().filter(|voted_for| *voted_for != candidate && term > was.term());
    Some(vec![
        (Misconception::HighestTerm, grants(term > was.term())),
        (Misconception::LongerLog, grants(is_free && term >= was.term() && last_log.index >= mine.index)),
        (Misconception::RefusalKeepsTerm, refused(was.term(), was.voted_for())),
        (
            Misconception::VoteIsForGood,
            voted_before.map_or_else(|| right.clone(), |voted_for| votes(false, term, Some(voted_for))),
        ),
    ])
}

/// A follower that was cut off hears from its leader again.
fn entries(name: Name, rng: &mut Generator) -> Option<Question> {
    let mut scenario = Scenario::new(5);
    scenario.run_elections(3 + rng.below(4), rng);
    let (leader, follower) = two(&scenario, rng)?;
    if !scenario.cluster.leads(leader) {
        return None;
    }
    scenario.connect(scenario.cluster.members());
    let mut moment = scenario.clone();
    scenario.cluster.record_inbox(follower);
    scenario.cluster.time_out(leader);
    let number = rng.below(scenario.cluster.inbox().len() as u64) as usize;
    let handled = scenario.cluster.inbox().get(number)?;
    moment.lines.push(act(Action::Timeout { server: leader }));
    for _ in 0..number {
        let arrived = Event::Delivered(pattern(Kind::AppendEntries, leader, follower));
        moment.lines.extend([until(arrived), sent(Kind::AppendEntries, leader, follower)]);
    }
    let beliefs = appends(handled)?;
    question(name, &moment, handled, false, beliefs, rng)
}

/// A copy of an AppendEntries comes when the follower has got newer ones.
fn late_entries(name: Name, rng: &mut Generator) -> Option<Question> {
    let mut scenario = Scenario::new(5);
    scenario.run_elections(2 + rng.below(3), rng);
    let (leader, follower) = two(&scenario, rng)?;
    scenario.connect(scenario.cluster.members());
    if !scenario.campaign(leader).won {
        return None;
    }
    scenario.propose(leader);
    scenario.cluster.record_inbox(follower);
    scenario.propose(leader);
    let copied = scenario.cluster.inbox().first()?.message.clone();
    let name_of = |nth| MessageName {
        pattern: pattern(Kind::AppendEntries, leader, follower),
        term: None,
        prev: None,
        nth,
    };
    // Right after the command, before its messages arrive.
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
        let next = one(scenario.cluster.members(), rng).filter(|next| *next != leader)?;
        scenario.campaign(next);
        scenario.propose(next);
    }
    let moment = scenario.clone();
    scenario.cluster.record_inbox(follower);
    scenario.cluster.hand_over(copied);
    let handled = scenario.cluster.inbox().first()?;
    let beliefs = appends(handled)?;
    question(name, &moment, handled, true, beliefs, rng)
}

/// What a follower does to its log in the eyes of those who mistake Figure 2.
fn appends(handled: &HandledMessage) -> Option<Vec<(Misconception, Outcome)>> {
    let Body::AppendEntries { prev_log, entries, leader_commit } = &handled.message.body else { return None };
    let right = outcome(handled)?;
    let Outcome::Appends { accepts, log: after, commit } = right.clone() else { return None };
    let (log, was) = (terms(&handled.before), handled.before.commit_index());
    let new: Vec<Term> = entries.iter().map(|entry| entry.term).collect();
    let (previous, last_new) = (prev_log.index.0 as usize, prev_log.index.plus(new.len()));
    let cut = || log.iter().take(previous).chain(&new).copied().collect::<Vec<Term>>();
    // As the paper does it, though it must not be done.
    let taken = || {
        let conflicts = log.iter().skip(previous).zip(&new).any(|(mine, theirs)| mine != theirs);
        let log = if conflicts || last_new.0 as usize > log.len() { cut() } else { log.clone() };
        Outcome::Appends { accepts: true, log, commit: was.max((*leader_commit).min(last_new)) }
    };
    let is_stale = handled.message.term < handled.before.term();
    let reaches = previous <= log.len();
    let accepted = |log: Vec<Term>, commit| {
        if accepts { Outcome::Appends { accepts: true, log, commit } } else { right.clone() }
    };
    // Who obeys an old leader may cut for it, too: that the message is old comes first.
    let (why_cut, always_cut) = if is_stale && reaches {
        (Misconception::OldLeaderIsObeyed, Outcome::Appends { accepts: true, log: cut(), commit: was })
    } else {
        (Misconception::AlwaysCuts, accepted(cut(), commit))
    };
    let kept: Vec<Term> =
        log.iter().copied().chain(new.iter().copied().skip(log.len().saturating_sub(previous))).collect();
    let refused = |is: bool, outcome: Outcome| if !accepts && is { outcome } else { right.clone() };
    let shorter = log.iter().take(previous.saturating_sub(1)).copied().collect();
    Some(vec![
        (Misconception::NeverDeletes, accepted(kept, commit)),
        (Misconception::CommitsWithLeader, accepted(after, *leader_commit)),
        (Misconception::OldLeaderIsObeyed, refused(is_stale && reaches, taken())),
        (why_cut, always_cut),
        (Misconception::IndexIsEnough, refused(!is_stale && reaches, taken())),
        (
            Misconception::RefusalDeletes,
            refused(!is_stale && reaches, Outcome::Appends { accepts: false, log: shorter, commit: was }),
        ),
    ])
}

fn question(
    name: Name,
    moment: &Scenario,
    handled: &HandledMessage,
    late: bool,
    beliefs: Vec<(Misconception, Outcome)>,
    rng: &mut Generator,
) -> Option<Question> {
    let scene = moment.scene();
    if !scene.is_varied() {
        return None;
    }
    let Message { from, to, ref body, .. } = handled.message;
    let kind = body.kind();
    let mut lines = Vec::new();
    if late {
        let name = MessageName { pattern: pattern(kind, from, to), term: None, prev: None, nth: 1 };
        lines.push(step(Step::OnMessage(MessageVerb::Release, name)));
    }
    lines.push(until(Event::Delivered(pattern(kind, from, to))));
    match &outcome(handled)? {
        Outcome::Votes { vote, .. } => lines.push(expect(to, Fact::Vote(*vote))),
        Outcome::Appends { commit, .. } => {
            let entries = handled.after.log().iter_from(Index(1)).map(|(_, entry)| LogEntry::of(entry));
            lines.push(expect(to, Fact::Log(entries.collect())));
            lines.push(expect(to, Fact::Number(Number::Commit, Comparison::exactly(commit.0))));
        }
    }
    asked(name, (scene, moment.lines.clone()), handled, (late, lines), beliefs, rng)?.accepted()
}

/// What does a server do with a message that comes from a trace? No run shows it: the sender was another Raft.
pub(super) fn observed(name: Name, scene: Scene, message: &Message, rng: &mut Generator) -> Option<Question> {
    let handled = scene.server(message.to)?.hears(message)?;
    let beliefs = match message.body {
        Body::RequestVote { .. } => answers_vote(&handled)?,
        _ => appends(&handled)?,
    };
    let before = scene.lines();
    Some(asked(name, (scene, before), &handled, (false, Vec::new()), beliefs, rng)?.deduplicated())
}

/// What the server could have done instead: most messages of a real run are taken as everybody expects.
fn otherwise(handled: &HandledMessage, right: &Outcome) -> Vec<Outcome> {
    let (was, message) = (&handled.before, &handled.message);
    match right {
        Outcome::Votes { grants, .. } => {
            let term = was.term().max(message.term);
            let vote = was.voted_for().filter(|_| term == was.term());
            let given = votes(true, term, Some(message.from));
            let refused = [votes(false, term, vote), votes(false, was.term(), was.voted_for())];
            (!grants).then_some(given).into_iter().chain(refused).collect()
        }
        Outcome::Appends { commit, .. } => {
            let log = terms(was);
            let refuses = Outcome::Appends { accepts: false, log: log.clone(), commit: was.commit_index() };
            vec![refuses, Outcome::Appends { accepts: true, log, commit: *commit }]
        }
    }
}

/// The question, with the lines that lead to its moment, and those that show what happens.
fn asked(
    name: Name,
    (mut scene, before): (Scene, Vec<Line>),
    handled: &HandledMessage,
    (late, lines): (bool, Vec<Line>),
    beliefs: Vec<(Misconception, Outcome)>,
    rng: &mut Generator,
) -> Option<Question> {
    let (to, right) = (handled.message.to, outcome(handled)?);
    let mut outcomes = vec![right.clone()];
    let others = if lines.is_empty() { otherwise(handled, &right) } else { Vec::new() };
    for outcome in beliefs.iter().map(|(_, outcome)| outcome).chain(&others) {
        if !outcomes.contains(outcome) {
            outcomes.push(outcome.clone());
        }
    }
    outcomes.truncate(4);
    shuffle(&mut outcomes, rng);
    let place = |outcome: &Outcome| outcomes.iter().position(|other| other == outcome);
    let mistakes = beliefs
        .iter()
        .filter_map(|(why, outcome)| Some((*why, Answer::Chosen(vec![place(outcome)?]))))
        .collect();
    let option = |outcome: &Outcome| Choice {
        claim: Claim::Outcome(outcome.clone()),
        right: *outcome == right,
        shows: lines.clone(),
    };
    let answers = Answers::One(outcomes.iter().map(option).collect());
    scene.servers.retain(|server| server.id == to);
    // Other messages may have come since.
    let now = &handled.before;
    for server in &mut scene.servers {
        (server.term, server.vote, server.log) = (now.term(), now.voted_for(), terms(now));
        (server.commit, server.leads) = (Some(now.commit_index()), matches!(now.role(), Role::Leader(_)));
    }
    let asked = Prompt::Message(Arrives { message: handled.message.clone(), late });
    Some(Question { name, scene, story: Vec::new(), asked, answers, mistakes, before })
}

/// How often does a follower refuse before its new leader has found where their logs agree?
fn refusals(name: Name, rng: &mut Generator) -> Option<Question> {
    let ways = [Backtracking::OneByOne, Backtracking::ByTerm];
    let [backtracking, other] = if rng.below(2) == 0 { ways } else { [ways[1], ways[0]] };
    let mut scenario = Scenario::with(5, Options { backtracking, ..Options::default() });
    scenario.run_elections(3 + rng.below(4), rng);
    let (leader, follower) = two(&scenario, rng)?;
    if scenario.cluster.leads(leader) {
        return None;
    }
    scenario.connect(scenario.cluster.members().iter().filter(|server| *server != follower).collect());
    if !scenario.campaign(leader).won {
        return None;
    }
    scenario.connect(scenario.cluster.members());
    let mut scene = scenario.scene();
    let right = refused(&scenario.cluster, leader, follower)?;
    if !scene.is_varied() || right < if backtracking == Backtracking::OneByOne { 2 } else { 1 } {
        return None;
    }
    let other = refused(&elected_with(&scenario.cluster, other, leader, follower), leader, follower)?;
    let (mine, theirs) = (scene.server(leader)?, scene.server(follower)?);
    let (agrees, last) = (mine.agrees_with(theirs), mine.last().index);
    let back_from_end = last.min(theirs.last().index).0 - agrees.0;
    let other_way = match backtracking {
        Backtracking::ByTerm => Misconception::OneEntryAtATime,
        Backtracking::OneByOne => Misconception::WholeTermAtOnce,
    };
    let beliefs = [
        (other_way, other),
        (Misconception::SuccessCounts, right + 1),
        (Misconception::StartsAtFollowersEnd, back_from_end),
    ];
    let mistakes = beliefs.map(|(why, number)| (why, Answer::Number(number))).to_vec();
    let requests = pattern(Kind::AppendEntries, leader, follower);
    let found = Fact::Peer(PeerNumber::Match, follower, Comparison::exactly(last.0));
    let condition = Condition::Servers(ServerSelector::One(leader), found);
    let shows = vec![
        // Messages are counted from here on.
        step(Step::Mark("nextIndex".to_owned())),
        act(Action::Timeout { server: leader }),
        step(Step::Wait(Wait::Until { condition, within: DEFAULT_WAIT_TIMEOUT })),
        step(Step::Expect(Condition::Messages(requests, Comparison::exactly(right + 1)))),
    ];
    scene.servers.retain(|server| server.id == leader || server.id == follower);
    scene.servers.iter_mut().for_each(|server| server.commit = None);
    let asked =
        Prompt::Refusals(Refusals { leader, follower, backtracking, agrees, next_index: last.next() });
    let answers = Answers::Number { right, shows };
    Question { name, scene, story: Vec::new(), asked, answers, mistakes, before: scenario.lines }.accepted()
}

/// How often a follower refuses a leader that sends it a heartbeat; `None` if that ends the leadership.
fn refused(cluster: &Cluster, leader: ServerId, follower: ServerId) -> Option<u64> {
    let mut cluster = cluster.clone();
    cluster.record_inbox(follower);
    cluster.time_out(leader);
    let refuses = |handled: &&HandledMessage| {
        matches!(handled.reply, Some(Body::AppendEntriesReply(AppendReply::Mismatch { .. })))
    };
    cluster.leads(leader).then(|| cluster.inbox().iter().filter(refuses).count() as u64)
}

/// The same leader, elected by the same servers, which go back in another way.
fn elected_with(cluster: &Cluster, way: Backtracking, leader: ServerId, follower: ServerId) -> Cluster {
    let mut cluster = cluster.restarted(Options { backtracking: way, ..Options::default() });
    cluster.partition([follower].into_iter().collect());
    cluster.campaign(leader);
    cluster.partition(cluster.members());
    cluster
}

fn two(scenario: &Scenario, rng: &mut Generator) -> Option<(ServerId, ServerId)> {
    let (one, other) = (one(scenario.cluster.members(), rng)?, one(scenario.cluster.members(), rng)?);
    (one != other).then_some((one, other))
}

fn terms(raft: &Raft) -> Vec<Term> {
    raft.log().iter_from(Index(1)).map(|(_, entry)| entry.term).collect()
}

fn votes(grants: bool, term: Term, vote: Option<ServerId>) -> Outcome {
    Outcome::Votes { grants, term, vote }
}

/// What the server has really done.
pub(super) fn outcome(handled: &HandledMessage) -> Option<Outcome> {
    let after = &handled.after;
    match handled.reply.as_ref()? {
        Body::RequestVoteReply { vote_granted } => {
            Some(votes(*vote_granted, after.term(), after.voted_for()))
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
    Pattern { kind: Some(kind), from: Some(from), to: Some(to) }
}

fn until(event: Event) -> Line {
    step(Step::Wait(Wait::For { event, within: DEFAULT_WAIT_TIMEOUT }))
}

fn sent(kind: Kind, from: ServerId, to: ServerId) -> Line {
    until(Event::Sent(pattern(kind, from, to)))
}
