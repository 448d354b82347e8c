//! The view model of the *Why?* card: the values that a server compared for a decision, and which comparison
//! was decisive.

use crate::common::sorting::sort_by_numbers;
use raftglass_raft::{Decision, EntryId, Index, Matched, ServerId, ServerSet, Term, VoteRefusal};
use raftglass_sim::NotificationKind;
use raftglass_text::{self as text, Label, Numbering, Rule, why_name as name};
use std::fmt::Display;

/// A row of the *Why?* card: a comparison that a server made, or a single value.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Compared {
    /// Name of the compared variable, as in the paper.
    pub name: String,
    /// The single value, or the first of the two compared ones; see [`text::why_sides`] for their headings.
    pub one: String,
    /// The operator between the two values, such as `<`; empty if there is only one value.
    pub sign: &'static str,
    pub other: String,
    /// Whether this comparison determined the outcome.
    pub decides: bool,
}

/// The *Why?* card, which explains a server's decision by the rule and the compared values.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Card {
    pub server: ServerId,
    pub rule: Rule,
    /// The headings of the comparisons' two columns.
    pub sides: (String, String),
    pub compared: Vec<Compared>,
    /// The result, as a sentence.
    pub outcome: String,
}

impl Card {
    /// Returns the card that explains a server's decision or a refused vote, or `None` for other kinds of
    /// events.
    #[must_use]
    pub fn of(kind: &NotificationKind) -> Option<Card> {
        match kind {
            NotificationKind::Decided { server, decision } => Some(Card::new(*server, decision)),
            NotificationKind::VoteRefused { candidate, votes, majority, .. } => Some(Card {
                server: *candidate,
                rule: text::why_no_vote(),
                sides: text::why_sides_of_a_count(),
                compared: majority_rows(name::VOTES, *votes, *majority),
                outcome: text::notification(kind).sentence,
            }),
            _ => None,
        }
    }

    /// Returns the card of an outdated leader, whose `reached` servers, including itself, are no majority.
    pub(crate) fn of_cut_off_leader(server: ServerId, reached: usize, majority: usize) -> Card {
        let rule = text::why_no_commit();
        Card {
            server,
            rule,
            sides: text::why_sides_of_a_count(),
            compared: vec![comparison_row(name::REACHED, reached, majority).decisive()],
            outcome: rule.name.to_owned(),
        }
    }

    #[must_use]
    pub fn new(server: ServerId, decision: &Decision) -> Card {
        Card {
            server,
            rule: text::why_rule(decision),
            sides: text::why_sides(decision),
            compared: decision_rows(Numbering::PAPER, decision),
            outcome: text::decision(server, decision).sentence,
        }
    }
}

fn row(name: impl ToString, one: impl ToString, sign: &'static str, other: impl ToString) -> Compared {
    Compared { name: name.to_string(), one: one.to_string(), sign, other: other.to_string(), decides: false }
}

fn value_row(name: impl ToString, one: impl ToString) -> Compared {
    row(name, one, "", "")
}

fn change_row<T: Display>(name: &str, from: T, to: T) -> Compared {
    value_row(name, format!("{from} → {to}"))
}

impl Compared {
    /// Returns whether the row compares two values. Only then do the column headings apply to it.
    #[must_use]
    pub fn is_comparison(&self) -> bool {
        !self.sign.is_empty()
    }

    fn decisive(self) -> Compared {
        self.decisive_if(true)
    }

    fn decisive_if(self, decides: bool) -> Compared {
        Compared { decides, ..self }
    }
}

pub(crate) fn comparison_sign<T: Ord>(one: T, other: T) -> &'static str {
    match one.cmp(&other) {
        std::cmp::Ordering::Less => "<",
        std::cmp::Ordering::Equal => "=",
        std::cmp::Ordering::Greater => ">",
    }
}

fn comparison_row<T: Ord + Copy + ToString>(name: impl ToString, one: T, other: T) -> Compared {
    row(name, one, comparison_sign(one, other), other)
}

/// Returns table rows that compare the number of `servers` with the majority, and list those servers.
fn majority_rows(name: Label, servers: ServerSet, majority: usize) -> Vec<Compared> {
    let sign = if servers.len() >= majority { "≥" } else { "<" };
    vec![
        row(name, servers.len(), sign, majority).decisive(),
        value_row(name::VOTERS, text::why_servers(servers)),
    ]
}

/// Returns the values that a decision compares. `numbering` applies to the decisions that explain a fault in a
/// trace: on a vote, on an AppendEntries, and to wait for an entry of the leader's own term.
pub(crate) fn decision_rows(numbering: Numbering, decision: &Decision) -> Vec<Compared> {
    match *decision {
        Decision::Campaign { term, majority, .. } => vec![
            change_row("currentTerm", Term(term.0.saturating_sub(1)), term).decisive(),
            value_row(name::VOTES, format!("0 / {majority}")),
        ],
        Decision::AskBeforeCampaign { term, majority } => {
            vec![value_row("currentTerm", term), value_row(name::VOTES, format!("0 / {majority}"))]
        }
        Decision::GrantVote { candidate, mine, theirs, voted_for, .. } => {
            let vote = match voted_for {
                Some(voted_for) => row("votedFor", candidate, "=", voted_for),
                None => value_row("votedFor", text::why_vote(None)),
            };
            [vec![vote], up_to_date_rows(numbering, theirs, mine)].concat()
        }
        Decision::GrantPreVote { mine, theirs, .. } => up_to_date_rows(numbering, theirs, mine),
        Decision::RefuseVote { because: VoteRefusal::NewerLog { mine, theirs }, .. } => {
            up_to_date_rows(numbering, theirs, mine)
        }
        Decision::RefuseVote { candidate, because: VoteRefusal::AlreadyVoted { voted_for, term } } => {
            vec![row("term", term, "=", term), row("votedFor", candidate, "≠", voted_for).decisive()]
        }
        Decision::CountVote { votes, majority, .. } => majority_rows(name::VOTES, votes, majority),
        // The election is won by the vote that completes the majority.
        Decision::BecomeLeader { votes, .. } => majority_rows(name::VOTES, votes, votes.len()),
        Decision::AdoptTerm { from, to, .. } => vec![comparison_row("term", to, from).decisive()],
        Decision::AcceptLeader { term, .. } => vec![row("term", term, "=", term).decisive()],
        Decision::RefuseStaleTerm { theirs, mine, .. } => {
            vec![comparison_row("term", theirs, mine).decisive()]
        }
        Decision::LoseQuorum { heard, majority } => majority_rows(name::HEARD, heard, majority),
        Decision::ServeRead { index, confirmed_by } => {
            vec![
                value_row("readIndex", index),
                value_row(name::VOTERS, text::why_servers(confirmed_by)).decisive(),
            ]
        }
        Decision::HandOver { .. } | Decision::KeepLeadership { .. } | Decision::Ignore { .. } => Vec::new(),
        Decision::AcceptEntries { prev_log, matched, new_entries, .. } => vec![
            row("prevLogIndex", numbering.index(prev_log.index), "=", numbering.index(prev_log.index)),
            row("prevLogTerm", prev_log.term, "=", prev_log.term).decisive(),
            value_row(name::NEW_ENTRIES, new_entries),
            value_row("matchIndex", numbering.index(matched)),
        ],
        Decision::Truncate { from, to, mine, theirs } => vec![
            row(text::why_term_at(from), theirs, "≠", mine).decisive(),
            value_row(name::DELETED, text::why_indexes(from, to)),
        ],
        Decision::RefuseEntries { prev_log, mine, last, .. } => {
            let actual = mine.map_or_else(|| text::why_ends_in(numbering, last), |term| term.to_string());
            vec![
                comparison_row("prevLogIndex", numbering.index(prev_log.index), numbering.index(last.index))
                    .decisive_if(mine.is_none()),
                row("prevLogTerm", prev_log.term, "≠", actual).decisive_if(mine.is_some()),
            ]
        }
        Decision::BackUp { from, to, prev_log_index, conflict_term, .. } => vec![
            value_row("prevLogIndex", prev_log_index),
            value_row(name::CONFLICT_TERM, text::why_term(conflict_term)),
            change_row("nextIndex", from, to).decisive(),
        ],
        Decision::Commit { from, to, term, current, matched, .. } => {
            commit_rows(matched, from, to, term, current)
        }
        Decision::WaitForOwnTerm { index, term, current, stored_on } => vec![
            value_row("N", numbering.index(index)),
            value_row(name::STORED_ON, text::why_servers(stored_on)),
            row(name::ENTRY_TERM, term, "≠", current).decisive(),
        ],
        Decision::FollowCommit { from, to, leader_commit, matched } => vec![
            comparison_row("leaderCommit", leader_commit, from).decisive_if(leader_commit <= matched),
            value_row(name::LAST_NEW, matched).decisive_if(leader_commit > matched),
            change_row("commitIndex", from, to),
        ],
    }
}

/// Returns rows that compare which log is more up-to-date: the one with the later last term or, if the terms
/// are equal, the longer one (§5.4.1).
fn up_to_date_rows(numbering: Numbering, theirs: EntryId, mine: EntryId) -> Vec<Compared> {
    let by_term = term_decides(theirs, mine);
    vec![
        comparison_row("lastLogTerm", theirs.term, mine.term).decisive_if(by_term),
        comparison_row("lastLogIndex", numbering.index(theirs.index), numbering.index(mine.index))
            .decisive_if(!by_term),
    ]
}

/// Returns whether the terms of two last entries decide which log is more up-to-date, rather than their indexes.
pub(crate) fn term_decides(theirs: EntryId, mine: EntryId) -> bool {
    theirs.term != mine.term
}

/// Returns the rows for a commit. The result comes first, and all servers share a row, so that a small card shows
/// the decision in a cluster of any size.
fn commit_rows(matched: Matched, from: Index, to: Index, term: Term, current: Term) -> Vec<Compared> {
    let mut servers: Vec<(ServerId, Index)> = matched.iter().collect();
    sort_by_numbers(&mut servers, |(server, index)| (u64::MAX - index.0, server.number().into()));
    let indexes: Vec<String> =
        servers.iter().map(|(server, index)| format!("{server}:\u{a0}{index}")).collect();
    let majority = matched.majority();
    let on_majority = servers.get(majority - 1).map_or(Index::ZERO, |(_, index)| *index);
    vec![
        change_row("commitIndex", from, to),
        value_row(text::why_majority(majority, servers.len()), format!("matchIndex ≥ {on_majority}"))
            .decisive(),
        value_row("matchIndex", indexes.join(", ")),
        row(name::ENTRY_TERM, term, comparison_sign(term, current), current),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::test_fixture::id;

    fn entry(index: u64, term: u64) -> EntryId {
        EntryId { index: Index(index), term: Term(term) }
    }

    fn deciding(card: &Card) -> Vec<(&str, &str, &str, &str)> {
        let lines = card.compared.iter().filter(|line| line.decides);
        lines.map(|line| (line.name.as_str(), line.one.as_str(), line.sign, line.other.as_str())).collect()
    }

    #[test]
    fn last_term_decides_before_log_length() {
        let grant = |theirs, mine| {
            let (candidate, term) = (id(2), Term(5));
            Card::new(id(1), &Decision::GrantVote { candidate, term, mine, theirs, voted_for: None })
        };
        let shorter_but_later = grant(entry(3, 4), entry(9, 2));
        assert_eq!(deciding(&shorter_but_later), [("lastLogTerm", "4", ">", "2")]);
        let equal_terms = grant(entry(7, 2), entry(7, 2));
        assert_eq!(deciding(&equal_terms), [("lastLogIndex", "7", "=", "7")]);
        let because = VoteRefusal::NewerLog { mine: entry(9, 2), theirs: entry(8, 2) };
        let refused = Card::new(id(1), &Decision::RefuseVote { candidate: id(3), because });
        assert_eq!(deciding(&refused), [("lastLogIndex", "8", "<", "9")]);
    }

    #[test]
    fn match_index_at_majority_position_decides_commit() {
        let holds = [7, 3, 6, 6, 2];
        let matched = Matched::new(ServerSet::up_to(5), |server| Index(holds[server.position()]));
        let (from, to) = (Index(4), Index(6));
        let stored_on = [1, 3, 4].into_iter().map(id).collect();
        let (term, current) = (Term(2), Term(2));
        let card = Card::new(id(1), &Decision::Commit { from, to, stored_on, term, current, matched });
        assert_eq!(card.compared[0], value_row("commitIndex", "4 → 6"));
        assert_eq!(card.compared[2].one.replace('\u{a0}', " "), "S1: 7, S3: 6, S4: 6, S2: 3, S5: 2");
        assert_eq!(deciding(&card), [("majority: 3 of 5", "matchIndex ≥ 6", "", "")]);
    }

    #[test]
    fn follower_commits_minimum_of_leader_commit_and_last_new_entry() {
        let follow = |leader_commit: u64, matched: u64| {
            let to = Index(leader_commit.min(matched));
            let (leader_commit, matched) = (Index(leader_commit), Index(matched));
            Card::new(id(2), &Decision::FollowCommit { from: Index(1), to, leader_commit, matched })
        };
        assert_eq!(deciding(&follow(5, 9))[0].0, "leaderCommit");
        assert_eq!(deciding(&follow(9, 5))[0].0, "last new entry");
    }

    #[test]
    fn own_vote_is_compared_only_if_there_is_one() {
        let vote = |voted_for| {
            let (candidate, term, last) = (id(2), Term(5), entry(1, 1));
            let decision = Decision::GrantVote { candidate, term, mine: last, theirs: last, voted_for };
            Card::new(id(1), &decision).compared.remove(0)
        };
        assert_eq!(vote(None), value_row("votedFor", "none"));
        assert_eq!(vote(Some(id(2))), row("votedFor", "S2", "=", "S2"));
    }

    #[test]
    fn entries_are_refused_for_their_term_or_because_the_log_ends() {
        let refuse = |mine: Option<u64>| {
            let (prev_log, last) = (entry(5, 3), entry(mine.map_or(4, |_| 6), 2));
            Card::new(id(2), &Decision::RefuseEntries { leader: id(1), prev_log, mine: mine.map(Term), last })
        };
        assert_eq!(deciding(&refuse(Some(2))), [("prevLogTerm", "3", "≠", "2")]);
        assert_eq!(deciding(&refuse(None)), [("prevLogIndex", "5", ">", "4")]);
    }
}
