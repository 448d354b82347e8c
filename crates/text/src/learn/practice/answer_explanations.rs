//! Explains the correct answer to an exam question, with the deciding values and the section of the paper.

use super::claim;
use super::formatting::{cluster_size, join_list, sentences};
use super::log_comparisons::{explain_append, explain_flaw, explain_follower_commit, explain_vote};
use crate::Sentence;
use crate::common::servers::server_list;
use crate::common::votes::{refusal, vote};
use raftglass_practice::{
    AfterStory, Applied, Change, Choice, Committed, Elected, EvaluatedStatement, Evidence, Flaw, Forgotten,
    IncomingMessage, Possible, Prompt, Question, Refusals, Scene, ServerInScene, Statement, StoryEvent,
    Timing,
};
use raftglass_raft::{Backtracking, Body, EntryId, Index, Message, ServerId, ServerSet, Term, VoteRefusal};
use raftglass_sim::{Invariant, Violation};

/// Explains the correct answer to an exam question.
pub fn reason(question: &Question) -> Sentence {
    if let (Prompt::Study, Some(number)) = (&question.asked, question.name.study()) {
        return super::user_study_quiz::reason(number);
    }
    if let (Prompt::Applied(applied), Some(_)) = (&question.asked, question.retry()) {
        return explain_retry(applied);
    }
    let mut explanation = why(&question.asked, &question.scene, question.options());
    if let Prompt::Applied(applied) = &question.asked {
        explanation.sentence =
            sentences([explanation.sentence].into_iter().chain(explain_not_applied(applied, question)));
    }
    explanation
}

/// Explains the correct answer to an exam question from its prompt, the state of its servers (`scene`) and
/// its options.
pub fn why(prompt: &Prompt, scene: &Scene, options: &[Choice]) -> Sentence {
    match prompt {
        Prompt::Study => Sentence::new("", String::new()),
        Prompt::Elected(elected) => explain_election(elected, scene),
        Prompt::Committed(committed) => explain_commit(committed, scene),
        Prompt::Possible(possible) => explain_logs(possible),
        Prompt::Message(arrives) => explain_reply(arrives, scene),
        Prompt::Statements(all) => explain_statements(all, scene),
        Prompt::Timing(timing) => explain_timing(timing),
        Prompt::Refusals(refusals) => explain_backtracking(refusals),
        Prompt::Story(AfterStory::Logs) => {
            let lost = options.iter().filter(|option| !option.right);
            let lost = join_list(lost.map(|option| claim(&option.claim)));
            let lost = t!(
                "Lost: {commands}. A later leader did not have these entries. Followers delete what conflicts with their leader's log, and only committed entries are safe.",
                commands = lost
            );
            Sentence::new("§5.3", lost)
        }
        Prompt::Story(AfterStory::NextLeader { leader, back, term }) if can_win(scene, *back) => {
            let wins = t!(
                "All servers adopt term {term}, and {leader} steps down. Only a minority has a more up-to-date log than {back}, so {back} wins this term.",
                term,
                leader,
                back
            );
            Sentence::new("§5.1, §5.4.1", wins)
        }
        Prompt::Story(AfterStory::NextLeader { leader, back: rejoining, term }) => {
            let stepped_down = t!(
                "All servers adopt term {term}, and {leader} steps down. Most of them refuse {back} their votes, because it lacks entries that they have. So the next leader needs a higher term.",
                term,
                leader,
                back = rejoining
            );
            Sentence::new("§5.1, §5.4.1", stepped_down)
        }
        Prompt::Changed(change, None) if !change.is_harmless() => {
            explain_no_violation(change_section(*change))
        }
        Prompt::Changed(change, broken) => explain_violation(broken.as_ref(), change_section(*change), false),
        Prompt::Forgotten(Forgotten::Vote | Forgotten::LastEntry, None) => {
            explain_no_violation(t!("Figure 2"))
        }
        Prompt::Forgotten(_, broken) => explain_violation(broken.as_ref(), t!("Figure 2"), true),
        Prompt::Applied(applied) => explain_apply_count(applied),
    }
}

/// Returns whether the logs let `server` get the votes of a majority.
pub(super) fn can_win(scene: &Scene, server: ServerId) -> bool {
    scene.votes().iter().any(|(candidate, votes)| *candidate == server && votes.len() >= scene.majority())
}

fn explain_election(Elected { candidate, votes }: &Elected, scene: &Scene) -> Sentence {
    let voters = votes.first().map_or(ServerSet::EMPTY, |(_, voters)| *voters);
    if let Some(candidate) = candidate.and_then(|candidate| scene.server(candidate)) {
        let refusing = scene.running().filter(|server| !voters.contains(server.id));
        return Sentence::new("§5.4.1", sentences(refusing.map(|voter| explain_vote(voter, candidate))));
    }
    let votes: Vec<String> =
        votes.iter().map(|(server, voters)| format!("{server}: {}", voters.len())).collect();
    let sentence = t!(
        "The votes that each can get are {votes}. To win, a server needs {majority} of {all}. Servers vote only for a candidate whose log is at least as up-to-date as their own.",
        votes = votes.join(crate::common::servers::LIST_SEPARATOR.as_str()),
        majority = scene.majority(),
        all = scene.servers.len()
    );
    Sentence::new("§5.2, §5.4.1", sentence)
}

fn explain_commit(committed: &Committed, scene: &Scene) -> Sentence {
    let Committed { leader, term, known, entries } = committed;
    let all = scene.servers.len();
    let Some(known) = known else { return explain_entry_loss(committed) };
    let on_majority = entries.iter().rfind(|copies| copies.on.len() >= scene.majority());
    let Some(last) = on_majority else { return Sentence::new("§5.3", String::new()) };
    let (index, servers) = (last.entry.index, server_list(last.on));
    if last.entry.term != *term {
        let sentence = t!(
            "{servers} have entry {index}, a majority, but it is from term {old}. {leader} commits by counting replicas only in its own term, {term}. So its commitIndex is still {known}.",
            servers,
            index,
            old = last.entry.term,
            leader,
            term,
            known
        );
        return Sentence::new("§5.4.2", sentence);
    }
    let committed = t!(
        "{servers} have entry {index}, which is {count} of {all}, and it is from {leader}'s own term. This commits it and all entries before it.",
        servers,
        index,
        count = last.on.len(),
        all,
        leader
    );
    let next = entries.iter().find(|copies| copies.entry.index == index.next());
    let next = next.map(|next| {
        t!("Entry {index} is on only {count} of {all}.", index = next.entry.index, count = next.on.len(), all)
    });
    Sentence::new("§5.3, §5.4.2", sentences([committed].into_iter().chain(next)))
}

/// Explains from which index on a leader's entries can still be lost, and which server could replace them.
fn explain_entry_loss(committed: &Committed) -> Sentence {
    let lost = committed.entries.iter().find_map(|copies| Some((copies, copies.lost_to?)));
    let Some((copies, winner)) = lost else { return Sentence::new("§5.4.1", String::new()) };
    let index = copies.entry.index;
    let replaced = t!(
        "{winner} does not have entry {index} and can still win an election. Its own entries would then replace entry {index} and all after it.",
        winner,
        index
    );
    let safe = (index > Index(1))
        .then(|| t!("The entries before it are committed, and no server without them can win.").to_owned());
    Sentence::new("§5.4", sentences([replaced].into_iter().chain(safe)))
}

fn explain_logs(possible: &Possible) -> Sentence {
    let is = |is: fn(&Flaw) -> bool| possible.flaws.iter().any(|(_, flaw)| is(flaw));
    let rule = is(|flaw| matches!(flaw, Flaw::Falls(_))).then(|| {
        t!("Terms never decrease along a log, but one can be missing: nobody was elected in it, or its leader appended nothing.")
            .to_owned()
    });
    let shared = is(|flaw| matches!(flaw, Flaw::Differs { .. }))
        .then(|| crate::panels::safety::promise(Invariant::LogMatching).0.to_owned());
    let section = if is(|flaw| matches!(flaw, Flaw::Uncommitted { .. })) { "§5.3, §5.4" } else { "§5.3" };
    let flaws = possible.flaws.iter().map(|(log, found)| explain_flaw(log, found));
    Sentence::new(section, sentences(rule.into_iter().chain(shared).chain(flaws)))
}

/// Explains why each statement of a true-or-false question holds or not, omitting duplicate explanations.
fn explain_statements(all: &[EvaluatedStatement], scene: &Scene) -> Sentence {
    let mut reasons: Vec<String> = Vec::new();
    for stated in all {
        let why = explain_statement(stated, scene);
        if !reasons.contains(&why) {
            reasons.push(why);
        }
    }
    Sentence::new("§5.3, §5.4", sentences(reasons))
}

pub(crate) fn entry_in_sentence(entry: EntryId) -> String {
    t!("entry {index} of term {term}", index = entry.index, term = entry.term)
}

pub(crate) fn explain_statement(
    EvaluatedStatement { statement, because, .. }: &EvaluatedStatement,
    scene: &Scene,
) -> String {
    match (statement, because) {
        (Statement::Votes { voter, candidate }, Evidence::Votes(_)) => {
            let both = scene.server(*voter).zip(scene.server(*candidate));
            both.map_or_else(String::new, |(voter, candidate)| explain_vote(voter, candidate))
        }
        (Statement::Wins { server, without: Some(crashed) }, Evidence::Votes(votes)) => t!(
            "Without {crashed}, {server} can get {count} of {all} votes, and needs {majority}.",
            crashed,
            server,
            count = votes.len(),
            all = scene.servers.len(),
            majority = scene.majority()
        ),
        (Statement::Wins { server, .. }, Evidence::Votes(votes)) => t!(
            "{server} can get {count} of {all} votes, and needs {majority}.",
            server,
            count = votes.len(),
            all = scene.servers.len(),
            majority = scene.majority()
        ),
        (_, Evidence::CommitIndex(leader, index)) => t!("{leader}'s commitIndex is {index}.", leader, index),
        (Statement::Committed(entry), Evidence::CommitSinceElection { leader, known, .. })
            if entry.index <= *known =>
        {
            t!(
                "{leader}'s commitIndex was already {known} when it was elected, so entry {index} is committed.",
                leader,
                known,
                index = entry.index
            )
        }
        (_, Evidence::CommitSinceElection { leader, known, commit }) if known == commit => {
            t!(
                "{leader}'s commitIndex is still {known}: no entry from its own term is on a majority.",
                leader,
                known
            )
        }
        (_, Evidence::CommitSinceElection { leader, commit, .. }) => {
            t!(
                "{leader}'s commitIndex is {commit}: this is the last entry from its own term that is on a majority.",
                leader,
                commit
            )
        }
        (Statement::Committed(entry) | Statement::Lost(entry), Evidence::CanWinWithout(winner)) => {
            t!(
                "{winner} does not have {entry} and can still win an election.",
                winner,
                entry = entry_in_sentence(*entry)
            )
        }
        (Statement::Committed(entry) | Statement::Lost(entry), Evidence::CanWinWith(winner)) => t!(
            "{winner} has {entry} and can win an election. Its next entry commits both.",
            winner,
            entry = entry_in_sentence(*entry)
        ),
        (Statement::Committed(entry) | Statement::Lost(entry), Evidence::NobodyWinsWith) => {
            t!("No server with {entry} can win an election.", entry = entry_in_sentence(*entry))
        }
        (Statement::Committed(entry) | Statement::Lost(entry), _) => {
            t!("No server without {entry} can win an election.", entry = entry_in_sentence(*entry))
        }
        _ => String::new(),
    }
}

/// Explains the result of an election-timing question: which timers are reset, and how the election ends.
fn explain_timing(timing: &Timing) -> Sentence {
    let resets = timing.timers.iter().filter_map(|(server, _)| explain_timer_reset(timing, *server));
    Sentence::new("§5.2", sentences(resets.chain([explain_election_result(timing)])))
}

/// Explains why the election timer of `server` never runs out. Returns `None` unless it votes for another
/// server.
pub(crate) fn explain_timer_reset(timing: &Timing, server: ServerId) -> Option<String> {
    let (candidate, _) =
        timing.votes.iter().find(|(other, voters)| *other != server && voters.contains(server))?;
    let (_, starts) = timing.timers.iter().find(|(other, _)| other == candidate)?;
    let after = starts + timing.between(*candidate, server)?;
    Some(t!(
        "{candidate}'s request reaches {server} after {after} ms. {server} votes and resets its timer, so it never starts an election.",
        candidate,
        server,
        after
    ))
}

/// States the votes of each candidate, and when one reaches a majority.
pub(crate) fn explain_election_result(timing: &Timing) -> String {
    let candidates: Vec<_> = timing.votes.iter().filter(|(_, voters)| !voters.is_empty()).collect();
    let votes = match candidates[..] {
        [(candidate, _)] => t!("{candidate} is the only candidate.", candidate),
        _ => t!(
            "Candidates vote for themselves, the others for the candidate whose request arrives first. The votes are {votes}.",
            votes =
                join_list(candidates.iter().map(|(server, voters)| format!("{server}: {}", voters.len())))
        ),
    };
    let members = timing.members();
    let (majority, all) = (members.majority(), members.len());
    let end = match timing.won {
        Some((winner, after)) => {
            let starts = timing.timers.iter().find(|(server, _)| *server == winner).map_or(0, |(_, at)| *at);
            t!(
                "{winner} asks for votes after {starts} ms. The reply that completes its {majority} of {all} votes arrives {later} ms later, after {after} ms.",
                winner,
                starts,
                majority,
                all,
                later = after.saturating_sub(starts),
                after
            )
        }
        None => t!("Nobody gets {majority} of {all} votes.", majority, all),
    };
    sentences([votes, end])
}

/// Explains a server's reply by the first check of Figure 2 that decides it.
fn explain_reply(IncomingMessage { message, .. }: &IncomingMessage, scene: &Scene) -> Sentence {
    let Message { from, to, term, body } = message;
    let Some(server) = scene.server(*to) else { return Sentence::new(t!("Figure 2"), String::new()) };
    if *term < server.term {
        let stale = t!(
            "The message is from term {term}, and {to} is already in term {newer}. A server refuses requests from older terms.",
            term,
            to,
            newer = server.term
        );
        return Sentence::new("§5.1", stale);
    }
    match body {
        Body::RequestVote { last_log } => explain_vote_reply(server, *from, *term, *last_log),
        Body::AppendEntries { prev_log, entries, leader_commit } => {
            let previous = server.log.get(prev_log.index.previous().0 as usize);
            if prev_log.index > Index::ZERO && previous != Some(&prev_log.term) {
                let refused = t!(
                    "{to} has no entry with index {index} and term {term}, so it refuses and keeps its log as it is.",
                    to,
                    index = prev_log.index,
                    term = prev_log.term
                );
                return Sentence::new("§5.3", refused);
            }
            let log = explain_append(server, *prev_log, entries);
            let commit = explain_follower_commit(*leader_commit, prev_log.index.plus(entries.len()));
            Sentence::new(t!("Figure 2"), sentences([log, commit]))
        }
        _ => Sentence::new(t!("Figure 2"), String::new()),
    }
}

fn explain_vote_reply(
    server: &ServerInScene,
    candidate: ServerId,
    term: Term,
    last_log: EntryId,
) -> Sentence {
    let (to, mine) = (server.id, server.last());
    let term_first = (term > server.term)
        .then(|| t!("{to} first moves to term {term}, in which it has not voted yet.", to, term));
    let other = server.vote.filter(|voted_for| *voted_for != candidate && term == server.term);
    let (section, vote) = match other {
        Some(voted_for) => ("§5.2", refusal(to, candidate, VoteRefusal::AlreadyVoted { voted_for, term })),
        None if mine.index == Index::ZERO && last_log == mine => (
            "§5.2",
            t!("{to} votes for {candidate}: it is the first to ask in term {term}.", to, candidate, term),
        ),
        None => ("§5.4.1", vote((to, mine), (candidate, last_log))),
    };
    Sentence::new(section, sentences(term_first.into_iter().chain([vote])))
}

fn explain_backtracking(refusals: &Refusals) -> Sentence {
    let Refusals { leader, follower, agrees, next_index, backtracking } = refusals;
    let agree = t!(
        "The logs of {leader} and {follower} agree up to index {agrees}, so the first AppendEntries that {follower} accepts has a prevLogIndex of {agrees} at most.",
        leader,
        follower,
        agrees
    );
    let backtracks = match backtracking {
        Backtracking::OneByOne => {
            t!(
                "The first prevLogIndex is {first}, and each refusal lowers it by one.",
                first = next_index.previous()
            )
        }
        Backtracking::ByTerm => t!(
            "The first prevLogIndex is {first}, and each refusal skips all entries of the conflicting term, or the part that {follower} does not have.",
            first = next_index.previous(),
            follower
        ),
    };
    Sentence::new("§5.3", sentences([agree, backtracks]))
}

fn change_section(change: Change) -> &'static str {
    match change {
        Change::VoteForAnyLog | Change::VoteForLongerLog => "§5.4.1",
        Change::TakeAnyEntries | Change::StepBackSlowly => "§5.3",
        Change::CountOldEntries => "§5.4.2",
        Change::KeepVoteInMemory => "§5.2",
        Change::StartWithNoop => "§8",
    }
}

/// Describes the safety violation `broken` or, if it is `None`, explains why a changed rule is harmless.
/// `forgets` means that a crash loses state instead.
fn explain_violation(broken: Option<&Violation>, section: &'static str, forgets: bool) -> Sentence {
    if let Some(violation) = broken {
        let (promise, _) = crate::panels::safety::promise(violation.invariant);
        let found = crate::violation(violation).sentence;
        return Sentence::new(section, sentences([found, promise.to_owned()]));
    }
    let harmless = if forgets {
        t!("commitIndex does not have to be saved: a server can learn it again from a leader.")
    } else {
        t!(
            "This only changes how long things take. The rules that protect elections and logs are all in force."
        )
    };
    Sentence::new(section, harmless.to_owned())
}

/// Explains that a changed rule is unsafe, but violates no safety property in the events that the question
/// narrates.
fn explain_no_violation(section: &'static str) -> Sentence {
    let sentence = t!(
        "This could violate a property, but in this story it does not: no term has two leaders, each new leader has all committed entries, and the logs match."
    );
    Sentence::new(section, sentence.to_owned())
}

fn apply_counts(Applied { by, .. }: &Applied) -> String {
    t!(
        "How often each server applies it: {counts}.",
        counts = join_list(by.iter().map(|(server, count)| format!("{server}: {count}")))
    )
}

/// Explains how often a command is applied that a client has sent twice.
fn explain_retry(applied: &Applied) -> Sentence {
    let command = &applied.command;
    let entries = if applied.is_repeated() {
        t!(
            "The new leader already has command {command}, and both entries are committed. Without serial numbers, a server cannot tell a retry from a new command.",
            command
        )
    } else {
        t!(
            "The new leader lacks the first entry with command {command}, so only the second is committed.",
            command
        )
    };
    Sentence::new("§8", sentences([entries, apply_counts(applied)]))
}

fn explain_apply_count(applied @ Applied { command, by, .. }: &Applied) -> Sentence {
    if by.is_empty() {
        let never = t!("Command {command} is never committed, so no server applies it.", command);
        return Sentence::new("§5.3", never);
    }
    let again = applied.is_repeated().then(|| {
        t!("lastApplied is lost in a crash: a server that restarts applies the committed entries again.")
            .to_owned()
    });
    Sentence::new(t!("Figure 2"), sentences([apply_counts(applied)].into_iter().chain(again)))
}

/// Explains why some servers do not apply a committed command. Returns `None` if all or none of them apply
/// it.
fn explain_not_applied(Applied { by, lacking, .. }: &Applied, question: &Question) -> Option<String> {
    let all = ServerSet::up_to(cluster_size(question)?);
    let without: ServerSet =
        all.iter().filter(|server| by.iter().all(|(other, _)| other != server)).collect();
    if by.is_empty() || without.is_empty() {
        return None;
    }
    let split = question.story.iter().rev().find_map(|event| match event {
        StoryEvent::Splits { one, other } => Some([*one, *other]),
        StoryEvent::Heals => Some([all, ServerSet::EMPTY]),
        _ => None,
    });
    // Whether no server on this side of the partition has applied the command.
    let is_cut_off = |side: &ServerSet| by.iter().all(|(server, _)| !side.contains(*server));
    let alone =
        split.into_iter().flatten().find(|side| !side.is_empty() && is_cut_off(side)).unwrap_or_default();
    if without.iter().all(|server| alone.contains(server)) {
        let servers = server_list(without);
        return Some(t!("Not applied by {servers}: cut off from the leader that committed it.", servers));
    }
    let unaware: ServerSet = without.iter().filter(|server| !lacking.contains(*server)).collect();
    let mut reasons = Vec::new();
    if !lacking.is_empty() {
        reasons.push(t!(
            "Not applied by {servers}: the entry is missing there.",
            servers = server_list(*lacking)
        ));
    }
    if !unaware.is_empty() {
        let servers = server_list(unaware);
        reasons.push(t!("Not applied by {servers}: no message says yet that it is committed.", servers));
    }
    Some(sentences(reasons))
}
