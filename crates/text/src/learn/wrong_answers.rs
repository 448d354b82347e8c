//! Explains why an answer in a lesson is wrong: by the decision that refuted it, or by what the run shows
//! instead.
//!
//! The matches on conditions and decisions are exhaustive, so a new one does not compile without a sentence.

use crate::Numbering;
use crate::common::entry_commands::NOOP;
use crate::common::servers::server_list;
use crate::common::units::milliseconds;
use crate::common::violations::invariant_name;
use crate::common::votes::{log_comparison, refusal};
use crate::stage::service;
use raftglass_raft::{Decision, Kind, ServerId, ServerSet};
use raftglass_script::script::HistoryStatus;
use raftglass_script::script::{
    ClientOutcome, Condition, Fact, JudgedAnswer, LogEntry, Number, Obstacle, Pattern, PeerNumber,
    ServerSelector, ServerStatus,
};
use raftglass_sim::NotificationKind;

/// Explains why an answer in a lesson is wrong.
pub fn why_wrong(answer: &JudgedAnswer) -> String {
    answer.refuted_by().and_then(reason).unwrap_or_else(|| match answer.observed.first() {
        Some(first) => observation(first, answer),
        None => t!("No client has sent such a request.").to_owned(),
    })
}

/// Explains the server's decision that refuted a wrong answer, or returns `None` if the resulting state
/// explains more.
fn reason(event: &NotificationKind) -> Option<String> {
    let (server, decision) = match event {
        NotificationKind::Decided { server, decision } => (*server, decision),
        NotificationKind::VoteRefused { candidate, votes, majority, .. } => {
            return Some(t!(
                "{candidate} needs {majority} votes and has only {votes}.",
                candidate,
                majority,
                votes = votes.len()
            ));
        }
        _ => return None,
    };
    match *decision {
        Decision::RefuseVote { candidate, because } => Some(refusal(server, candidate, because)),
        Decision::GrantVote { candidate, term, mine, theirs, .. } if theirs >= mine => Some(t!(
            "{server} has no reason to refuse: it has not voted for another server in term {term}, and {logs}.",
            server,
            term,
            logs = log_comparison(Numbering::PAPER, candidate, theirs, server, mine)
        )),
        Decision::WaitForOwnTerm { index, term, current, .. } => Some(t!(
            "Entry {index} is from term {term}. A leader counts replicas only for entries from its own term, {current}.",
            index,
            term,
            current
        )),
        Decision::Commit { from, to, stored_on, .. } => {
            let (index, servers) = (to, server_list(stored_on));
            Some(if from.next() == to {
                t!(
                    "{servers} have entry {index} on disk. That is a majority, so the leader commits it.",
                    servers,
                    index
                )
            } else {
                t!(
                    "{servers} have entry {index} on disk. That is a majority, so the leader commits it, and all entries before it.",
                    servers,
                    index
                )
            })
        }
        Decision::Truncate { from, mine, theirs, .. } => Some(t!(
            "{server}'s entry {index} was from term {mine}, the leader's is from term {theirs}. They conflict, so {server} deleted its own.",
            server,
            index = from,
            mine,
            theirs
        )),
        Decision::GrantVote { .. }
        | Decision::BecomeLeader { .. }
        | Decision::AdoptTerm { .. }
        | Decision::AcceptLeader { .. }
        | Decision::RefuseStaleTerm { .. }
        | Decision::RefuseEntries { .. }
        | Decision::BackUp { .. }
        | Decision::FollowCommit { .. }
        | Decision::LoseQuorum { .. }
        | Decision::HandOver { .. }
        | Decision::KeepLeadership { .. }
        | Decision::ServeRead { .. } => Some(crate::decision(server, decision).sentence),
        Decision::Campaign { .. }
        | Decision::AskBeforeCampaign { .. }
        | Decision::GrantPreVote { .. }
        | Decision::CountVote { .. }
        | Decision::AcceptEntries { .. }
        | Decision::Ignore { .. } => None,
    }
}

/// Describes the state of the run that contradicts a learner's wrong answer. Servers with the same state are
/// listed together.
fn observation(condition: &Condition, answer: &JudgedAnswer) -> String {
    if let Some(Obstacle::TooFewCopies { index, stored_on, majority }) = answer.obstacle {
        return t!(
            "Entry {index} is saved on {servers}. The leader commits it only when {majority} servers have it.",
            index,
            servers = server_list(stored_on),
            majority
        );
    }
    match condition {
        Condition::Servers(_, fact) => {
            let matching = answer.observed.iter().filter_map(|found| match found {
                Condition::Servers(ServerSelector::One(server), other) if other == fact => Some(*server),
                _ => None,
            });
            server_fact(matching.collect(), fact, answer)
        }
        Condition::Leader(true) => t!("A server leads the latest term.").to_owned(),
        Condition::Leader(false) => t!("No server leads the latest term.").to_owned(),
        Condition::Messages(pattern, count) => describe_message_count(pattern, count.number),
        Condition::Asked(_, fate) => client_outcome(fate),
        Condition::History(HistoryStatus::Linearizable) => service::LINEARIZABLE.to_string(),
        Condition::History(HistoryStatus::NotLinearizable) => {
            t!("A client got an answer that is not linearizable.").to_owned()
        }
        Condition::History(HistoryStatus::NotChecked) => {
            t!("The answers to clients were not checked.").to_owned()
        }
        Condition::InvariantsHold => t!("No safety property is violated.").to_owned(),
        Condition::Violated(invariant, _) => {
            t!("This safety property is violated: {name}.", name = invariant_name(*invariant))
        }
        Condition::Stopped(count) => t!("The number of stopped servers is {count}.", count = count.number),
        Condition::Leaders(count) => t!("The number of leaders is {count}.", count = count.number),
        Condition::SplitVote(_) | Condition::Write(..) => t!("The run shows: {condition}.", condition),
        Condition::And(all) | Condition::Then(all) => {
            all.first().map_or_else(String::new, |first| observation(first, answer))
        }
    }
}

fn server_fact(set: ServerSet, fact: &Fact, answer: &JudgedAnswer) -> String {
    let servers = server_list(set);
    match fact {
        Fact::Is(state) => describe_role(set, *state, answer.obstacle),
        Fact::Number(number, found) => describe_number(&servers, *number, found.number),
        Fact::Vote(None) => t!("{servers} did not vote in the current term.", servers),
        Fact::Vote(Some(candidate)) if set.len() == 1 && set.contains(*candidate) => {
            t!("{server} voted for itself.", server = candidate)
        }
        Fact::Vote(Some(candidate)) => t!("{servers} voted for {candidate}.", servers, candidate),
        Fact::Follows(None) => t!("No leader of the current term is known to {servers}.", servers),
        Fact::Follows(Some(leader)) => t!("{servers} heard from the leader {leader}.", servers, leader),
        Fact::Log(found) => match &answer.unmet {
            Some(Condition::Servers(_, Fact::Log(wanted))) => {
                describe_log_difference(&servers, wanted, found)
            }
            Some(Condition::Servers(selector, Fact::Has(wanted))) => {
                describe_presence(&servers, wanted, *selector == ServerSelector::None)
            }
            _ => describe_number(&servers, Number::Last, found.len() as u64),
        },
        Fact::Has(entry) => describe_presence(&servers, entry, true),
        Fact::Key { key, value: None } => t!(
            "{key} has no value on {servers}. A server executes a command only after it has learned that it is committed.",
            key,
            servers
        ),
        Fact::Key { key, value: Some(value) } => t!("{key} is {value} on {servers}.", key, value, servers),
        Fact::Peer(PeerNumber::Match, peer, found) => t!(
            "{servers} knows that {peer}'s log matches up to index {index} (matchIndex).",
            servers,
            peer,
            index = found.number
        ),
        Fact::Peer(PeerNumber::Next, peer, found) => t!(
            "The next entry that {servers} sends to {peer} is entry {index} (nextIndex).",
            servers,
            peer,
            index = found.number
        ),
    }
}

fn describe_role(set: ServerSet, state: ServerStatus, obstacle: Option<Obstacle>) -> String {
    let servers = server_list(set);
    let left = match obstacle {
        Some(Obstacle::TimerLeft(left)) => Some(milliseconds(left.0)),
        Some(Obstacle::TooFewCopies { .. }) | None => None,
    };
    match (state, left, set.len()) {
        (ServerStatus::Follower, Some(left), 1) => {
            t!("{servers} is a follower: its election timer still has {left} left.", servers, left)
        }
        (ServerStatus::Follower, Some(left), _) => {
            t!(
                "{servers} are followers: the next of their election timers runs out in {left}.",
                servers,
                left
            )
        }
        (ServerStatus::Follower, None, 1) => t!("{servers} is a follower.", servers),
        (ServerStatus::Follower, None, _) => t!("{servers} are followers.", servers),
        (ServerStatus::Candidate, _, 1) => {
            t!("{servers} is a candidate: it has no majority of the votes.", servers)
        }
        (ServerStatus::Candidate, _, _) => {
            t!("{servers} are candidates: none of them has a majority of the votes.", servers)
        }
        (ServerStatus::Leader, _, 1) => t!("{servers} is a leader.", servers),
        (ServerStatus::Leader, _, _) => t!("{servers} are leaders.", servers),
        (ServerStatus::Running, _, 1) => t!("{servers} is running.", servers),
        (ServerStatus::Running, _, _) => t!("{servers} are running.", servers),
        (ServerStatus::Stopped, _, 1) => t!("{servers} is not running.", servers),
        (ServerStatus::Stopped, _, _) => t!("{servers} are not running.", servers),
    }
}

fn describe_number(servers: &str, number: Number, found: u64) -> String {
    match (number, found) {
        (Number::Term, _) => t!("The current term of {servers} is {found}.", servers, found),
        (Number::Commit, 0) => {
            t!("commitIndex is 0 on {servers}: no entry is known to be committed.", servers)
        }
        (Number::Commit, _) => t!(
            "commitIndex is {found} on {servers}: entry {found} is the last one known to be committed.",
            found,
            servers
        ),
        (Number::Applied, _) => t!("lastApplied is {found} on {servers}.", found, servers),
        (Number::Last, 0) => t!("The log of {servers} is empty.", servers),
        (Number::Last, _) => t!("The log of {servers} ends at index {found}.", servers, found),
        (Number::Durable, 0) => t!("No entry is on the disk of {servers}.", servers),
        (Number::Durable, _) => t!("The log on the disk of {servers} ends at index {found}.", servers, found),
    }
}

fn entry(entry: &LogEntry) -> String {
    if entry.is_bare {
        return t!("one from term {term}", term = entry.term);
    }
    let command = entry.command.as_deref().unwrap_or(NOOP.as_str());
    t!("{command} from term {term}", command, term = entry.term)
}

/// Describes the first difference between the actual log, `found`, and the one in a learner's answer,
/// `wanted`.
fn describe_log_difference(servers: &str, wanted: &[LogEntry], found: &[LogEntry]) -> String {
    let same = wanted.iter().zip(found).take_while(|(wanted, found)| wanted.accepts(found)).count();
    let index = same + 1;
    match (wanted.get(same), found.get(same)) {
        (Some(wanted), Some(found)) => t!(
            "In the log of {servers}, entry {index} is {found}, not {wanted}.",
            servers,
            index,
            found = entry(found),
            wanted = entry(wanted)
        ),
        (None, Some(found)) if same == 0 => {
            t!(
                "The log of {servers} is not empty: its first entry is {found}.",
                servers,
                found = entry(found)
            )
        }
        (None, Some(found)) => {
            t!("The log of {servers} also has entry {index}: {found}.", servers, index, found = entry(found))
        }
        (Some(_), None) | (None, None) => describe_number(servers, Number::Last, same as u64),
    }
}

fn describe_presence(servers: &str, wanted: &LogEntry, is_present: bool) -> String {
    let entry = entry(wanted);
    if is_present {
        t!("The log of {servers} has the entry {entry}.", servers, entry)
    } else {
        t!("The log of {servers} does not have the entry {entry}.", servers, entry)
    }
}

fn describe_message_count(pattern: &Pattern, count: u64) -> String {
    let server = |server: Option<ServerId>| {
        server.map_or_else(|| t!("any server").to_owned(), |server| server.to_string())
    };
    let (from, to) = (server(pattern.from), server(pattern.to) + &pattern.fields());
    match pattern.kind.map(Kind::name) {
        Some(kind) => t!("Number of {kind} messages from {from} to {to}: {count}.", kind, from, to, count),
        None => t!("Number of messages from {from} to {to}: {count}.", from, to, count),
    }
}

/// Describes the outcome of the last request from its client's point of view.
fn client_outcome(fate: &ClientOutcome) -> String {
    match fate {
        ClientOutcome::Waits => t!("The client has no reply yet.").to_owned(),
        ClientOutcome::Answered(reply) => t!("The client got this reply: {reply}.", reply),
        ClientOutcome::AnyAnswer => t!("The client already has its reply.").to_owned(),
        ClientOutcome::Lost => t!("The request was lost, and the client gets no reply.").to_owned(),
        ClientOutcome::Unknown => {
            t!("The client got no reply, and cannot know whether its command was executed.").to_owned()
        }
    }
}
