//! Describes a server's decision in a sentence, with the section of the paper that it follows.

use super::servers::server_list;
use super::votes::{log_comparison, refusal, refusal_reason};
use crate::Numbering;
use raftglass_raft::{Decision, EntryId, Ignored, Index, ServerId, Term, VoteRefusal};

/// An explanatory sentence with the section of the paper that it is based on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sentence {
    pub sentence: String,
    /// The section or rule, such as `§5.4.1`; empty if the paper does not cover the case.
    pub section: &'static str,
}

impl Sentence {
    pub fn new(section: &'static str, sentence: String) -> Sentence {
        Sentence { sentence, section }
    }
}

/// Describes a decision of `server`, including the values that it is based on.
pub fn decision(server: ServerId, decision: &Decision) -> Sentence {
    match *decision {
        Decision::Campaign { term, majority, told_by: Some(leader) } => Sentence::new(
            t!("thesis §3.10"),
            t!(
                "{leader} tells {server} to take over. {server} starts an election in term {term} at once and needs \
                 {majority} to win.",
                leader,
                server,
                term,
                majority = vote_count(majority)
            ),
        ),
        Decision::Campaign { term, majority, told_by: None } => Sentence::new(
            "§5.2",
            t!(
                "{server}'s election timeout elapsed. It becomes a candidate in term {term}, votes for itself and needs {majority} to win.",
                server,
                term,
                majority = vote_count(majority)
            ),
        ),
        Decision::GrantVote { candidate, term, mine, theirs, .. } => Sentence::new(
            "§5.4.1",
            t!(
                "{server} votes for {candidate} in term {term}: {logs}.",
                server,
                candidate,
                term,
                logs = log_comparison(Numbering::PAPER, candidate, theirs, server, mine)
            ),
        ),
        Decision::RefuseVote { candidate, because } => Sentence::new(
            match because {
                VoteRefusal::AlreadyVoted { .. } => "§5.2",
                VoteRefusal::NewerLog { .. } => "§5.4.1",
            },
            refusal(server, candidate, because),
        ),
        Decision::CountVote { voter, votes: received, majority } => Sentence::new(
            "§5.2",
            if voter == server {
                t!(
                    "{server} has saved its vote for itself: {received} of the {majority} votes it needs.",
                    server,
                    received = received.len(),
                    majority
                )
            } else {
                t!(
                    "{server} gets {voter}'s vote: {received} of the {majority} votes it needs.",
                    server,
                    voter,
                    received = received.len(),
                    majority
                )
            },
        ),
        Decision::BecomeLeader { term, votes } => Sentence::new(
            "§5.2",
            t!(
                "{server} is leader of term {term}: a majority voted for it ({votes}).",
                server,
                term,
                votes = server_list(votes)
            ),
        ),
        Decision::AdoptTerm { from, to, shown_by } => Sentence::new(
            "§5.1",
            t!(
                "{server} moves from term {from} to term {to}, as a follower: {shown_by}'s message has a higher term.",
                server,
                from,
                to,
                shown_by
            ),
        ),
        Decision::AcceptLeader { leader, term } => Sentence::new(
            "§5.2",
            t!("{server} now follows {leader}, the leader of term {term}.", server, leader, term),
        ),
        Decision::RefuseStaleTerm { from, theirs, mine } => Sentence::new(
            "§5.1",
            t!(
                "{server} rejects {from}'s message: it is from term {theirs}, and {server} is already in term {mine}.",
                server,
                from,
                theirs,
                mine
            ),
        ),
        Decision::AcceptEntries { leader, new_entries: 0, .. } => Sentence::new(
            "§5.2",
            t!("{server} hears from its leader {leader} and resets its election timer.", server, leader),
        ),
        Decision::AcceptEntries { leader, matched, new_entries, .. } => Sentence::new(
            "§5.3",
            t!(
                "{server} appends {entries} from {leader}. Their logs now match up to index {matched}.",
                server,
                entries = entry_range(Index(matched.0.saturating_sub(new_entries as u64)).next(), matched),
                leader,
                matched
            ),
        ),
        Decision::Truncate { from, to, mine, theirs } => Sentence::new(
            "§5.3",
            t!(
                "{server} deletes {entries}: its entry {from} is from term {mine}, the leader's is from term \
                 {theirs}.",
                server,
                entries = entry_range(from, to),
                from,
                mine,
                theirs
            ),
        ),
        Decision::RefuseEntries { leader, prev_log, mine, last } => Sentence::new(
            "§5.3",
            t!(
                "{server} rejects {leader}'s AppendEntries: {reason}.",
                server,
                leader,
                reason = mismatch_reason(Numbering::PAPER, prev_log, mine, last)
            ),
        ),
        Decision::BackUp { follower, from, to, .. } => Sentence::new(
            "§5.3",
            t!(
                "{server} lowers nextIndex for {follower} from {from} to {to}, to find where their logs match.",
                server,
                follower,
                from,
                to
            ),
        ),
        Decision::Commit { from, to, stored_on, .. } => {
            let (from, stored) = (from.next(), server_list(stored_on));
            let sentence = if from == to {
                t!(
                    "{server} commits entry {to}: it is replicated on a majority ({stored}).",
                    server,
                    to,
                    stored
                )
            } else {
                t!(
                    "{server} commits entries {from} to {to}: they are replicated on a majority ({stored}).",
                    server,
                    from,
                    to,
                    stored
                )
            };
            Sentence::new("§5.3", sentence)
        }
        Decision::WaitForOwnTerm { index, term, current, .. } => {
            waits_for_own_term(Numbering::PAPER, server, EntryId { index, term }, current)
        }
        Decision::FollowCommit { to, leader_commit, .. } if to == leader_commit => Sentence::new(
            "§5.3",
            t!("{server} learns from its leader that entry {to} is committed.", server, to),
        ),
        Decision::FollowCommit { to, leader_commit, .. } => Sentence::new(
            "§5.3",
            t!(
                "{server} sets commitIndex to {to}, not to the leader's {leader_commit}: their logs are known to \
                 match only up to index {to}.",
                server,
                to,
                leader_commit
            ),
        ),
        // The following decisions occur only with optional features of the algorithm.
        Decision::AskBeforeCampaign { term, majority } => Sentence::new(
            t!("thesis §9.6"),
            t!(
                "{server}'s election timeout elapsed. It stays in term {term} and asks who would vote for it (pre-vote). With {majority} it will start an election.",
                server,
                term,
                majority = vote_count(majority)
            ),
        ),
        Decision::GrantPreVote { candidate, mine, theirs } => Sentence::new(
            t!("thesis §9.6"),
            t!(
                "{server} would vote for {candidate}: {logs}.",
                server,
                candidate,
                logs = log_comparison(Numbering::PAPER, candidate, theirs, server, mine)
            ),
        ),
        Decision::LoseQuorum { heard, majority } => Sentence::new(
            t!("thesis §6.2"),
            t!(
                "{server} steps down: within an election timeout it reached only {heard} of the {majority} servers it \
                 needs, itself included.",
                server,
                heard = heard.len(),
                majority
            ),
        ),
        Decision::HandOver { to } => Sentence::new(
            t!("thesis §3.10"),
            t!("{server} starts to transfer its leadership to {to}.", server, to),
        ),
        Decision::KeepLeadership { to } => Sentence::new(
            t!("thesis §3.10"),
            t!("{server} stays the leader: {to} did not take over within an election timeout.", server, to),
        ),
        Decision::ServeRead { index, confirmed_by } => Sentence::new(
            t!("thesis §6.4"),
            t!(
                "{server} answers a read from its state at index {index}: {confirmed_by} confirmed that it is still \
                 the leader.",
                server,
                index,
                confirmed_by = server_list(confirmed_by)
            ),
        ),
        Decision::Ignore { from, because } => Sentence::new("", ignored_sentence(server, from, because)),
    }
}

/// Explains why the leader of term `current` cannot commit `entry`, although a majority has it.
pub(crate) fn waits_for_own_term(
    numbering: Numbering,
    server: ServerId,
    entry: EntryId,
    current: Term,
) -> Sentence {
    Sentence::new(
        "§5.4.2",
        t!(
            "{server} cannot commit entry {index} yet: a majority has it, but it is from term {term}. A leader only counts replicas of entries from its own term, {current}.",
            server,
            index = numbering.index(entry.index),
            term = entry.term,
            current
        ),
    )
}

/// Explains why a follower rejects AppendEntries. `mine` is its term at the index of `prev_log`, or `None` if
/// its log ends earlier, at `last`.
fn mismatch_reason(numbering: Numbering, prev_log: EntryId, mine: Option<Term>, last: EntryId) -> String {
    let index = numbering.index(prev_log.index);
    match mine {
        Some(mine) => t!(
            "its entry {index} is from term {mine}, the leader's is from term {theirs}",
            index,
            mine,
            theirs = prev_log.term
        ),
        None => t!(
            "it does not have entry {index} yet, its log {ends}",
            index,
            ends = log_end(numbering, last.index)
        ),
    }
}

fn ignored_sentence(server: ServerId, from: ServerId, because: Ignored) -> String {
    match because {
        Ignored::NotForMe => {
            t!("{server} ignores {from}'s message: it is not meant for {server}.", server, from)
        }
        Ignored::NotMyRole => {
            t!(
                "{server} ignores {from}'s reply: {server}'s role has changed since the request.",
                server,
                from
            )
        }
        Ignored::SecondLeader => {
            t!("{server} ignores {from}'s AppendEntries: {server} is the leader of this term.", server, from)
        }
        Ignored::Impossible => {
            t!("{server} ignores {from}'s message: it breaks the rules of Raft.", server, from)
        }
        Ignored::HasLeader => {
            t!(
                "{server} ignores {from}'s request for votes: it still has a leader, as far as it knows.",
                server,
                from
            )
        }
        Ignored::NothingNew => t!("{server} learns nothing new from {from}'s reply.", server, from),
        Ignored::TimerNotRunning => {
            t!("{server} ignores a timer that belongs to another role.", server)
        }
    }
}

/// Returns the reason for granting or refusing a vote or for rejecting entries, as a clause. Returns `None`
/// for any other decision.
pub fn reason(numbering: Numbering, server: ServerId, decision: &Decision) -> Option<String> {
    Some(match *decision {
        Decision::GrantVote { candidate, mine, theirs, .. } => {
            log_comparison(numbering, candidate, theirs, server, mine)
        }
        Decision::RefuseVote { candidate, because } => refusal_reason(numbering, server, candidate, because),
        Decision::RefuseEntries { prev_log, mine, last, .. } => {
            mismatch_reason(numbering, prev_log, mine, last)
        }
        _ => return None,
    })
}

fn vote_count(number: usize) -> String {
    if number == 1 { t!("1 vote").to_string() } else { t!("{number} votes", number) }
}

pub(crate) fn entry_range(from: Index, to: Index) -> String {
    if from == to { t!("entry {to}", to) } else { t!("entries {from} to {to}", from, to) }
}

fn log_end(numbering: Numbering, last: Index) -> String {
    if last == Index::ZERO {
        t!("is empty").to_owned()
    } else {
        t!("ends at index {last}", last = numbering.index(last))
    }
}
