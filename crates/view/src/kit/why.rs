//! The view model of the *Why?* card: the values that a server compared for a decision, and which of them settled it.

use raftglass_raft::{Decision, EntryId, Index, Matched, ServerId, ServerSet, Term, VoteRefusal};
use raftglass_sim::HappeningKind;
use raftglass_text::{self as text, Label, Rule, why_name as name};

/// A row of the card's table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Compared {
    /// What is compared, by the paper's name.
    pub name: String,
    /// The left column; see [`text::why_sides`].
    pub one: String,
    /// The operator between the columns; empty if there is only one value.
    pub sign: &'static str,
    pub other: String,
    /// Whether this line settled it.
    pub decides: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Card {
    pub server: ServerId,
    pub rule: Rule,
    /// The headings of the two columns.
    pub sides: (String, String),
    pub compared: Vec<Compared>,
    /// The result, as a sentence.
    pub outcome: String,
}

impl Card {
    /// The card for a decision or a refused vote; `None` for other happenings.
    #[must_use]
    pub fn of(what: &HappeningKind) -> Option<Card> {
        match what {
            HappeningKind::Decided { server, decision } => Some(Card::new(*server, decision)),
            HappeningKind::VoteRefused { candidate, votes, majority, .. } => Some(Card {
                server: *candidate,
                rule: text::why_no_vote(),
                sides: text::why_sides_of_a_count(),
                compared: count(name::VOTES, *votes, *majority),
                outcome: text::happening(what).sentence,
            }),
            _ => None,
        }
    }

    #[must_use]
    pub fn new(server: ServerId, decision: &Decision) -> Card {
        Card {
            server,
            rule: text::why_rule(decision),
            sides: text::why_sides(decision),
            compared: compared(decision),
            outcome: text::decision(server, decision).sentence,
        }
    }
}

fn line(name: impl ToString, one: impl ToString, sign: &'static str, other: impl ToString) -> Compared {
    Compared { name: name.to_string(), one: one.to_string(), sign, other: other.to_string(), decides: false }
}

fn alone(name: impl ToString, one: impl ToString) -> Compared {
    line(name, one, "", "")
}

impl Compared {
    fn decides(self) -> Compared {
        self.decides_if(true)
    }

    fn decides_if(self, decides: bool) -> Compared {
        Compared { decides, ..self }
    }
}

fn sign<T: Ord>(one: T, other: T) -> &'static str {
    match one.cmp(&other) {
        std::cmp::Ordering::Less => "<",
        std::cmp::Ordering::Equal => "=",
        std::cmp::Ordering::Greater => ">",
    }
}

fn numbers<T: Ord + Copy + ToString>(name: impl ToString, one: T, other: T) -> Compared {
    line(name, one, sign(one, other), other)
}

/// The number of servers against the majority, and who they are.
fn count(name: Label, servers: ServerSet, majority: usize) -> Vec<Compared> {
    let sign = if servers.len() >= majority { "≥" } else { "<" };
    vec![line(name, servers.len(), sign, majority).decides(), alone(name::VOTERS, text::why_servers(servers))]
}

fn compared(decision: &Decision) -> Vec<Compared> {
    match *decision {
        Decision::Campaign { term, majority, .. } => vec![
            line("currentTerm", Term(term.0.saturating_sub(1)), "→", term).decides(),
            alone(name::VOTES, format!("0 / {majority}")),
        ],
        Decision::AskBeforeCampaign { term, majority } => {
            vec![line("currentTerm", term, "=", term), alone(name::VOTES, format!("0 / {majority}"))]
        }
        Decision::GrantVote { candidate, mine, theirs, voted_for, .. } => {
            let sign = if voted_for.is_none() { "" } else { "=" };
            let vote = line("votedFor", candidate, sign, text::why_vote(voted_for));
            [vec![vote], last_entries(theirs, mine)].concat()
        }
        Decision::GrantPreVote { mine, theirs, .. } => last_entries(theirs, mine),
        Decision::RefuseVote { because: VoteRefusal::NewerLog { mine, theirs }, .. } => {
            last_entries(theirs, mine)
        }
        Decision::RefuseVote { candidate, because: VoteRefusal::AlreadyVoted { voted_for, term } } => {
            vec![line("term", term, "=", term), line("votedFor", candidate, "≠", voted_for).decides()]
        }
        Decision::CountVote { votes, majority, .. } => count(name::VOTES, votes, majority),
        // The election is won with the vote that makes the majority.
        Decision::BecomeLeader { votes, .. } => count(name::VOTES, votes, votes.len()),
        Decision::AdoptTerm { from, to, .. } => vec![numbers("term", to, from).decides()],
        Decision::AcceptLeader { term, .. } => vec![line("term", term, "=", term).decides()],
        Decision::RefuseStaleTerm { theirs, mine, .. } => vec![numbers("term", theirs, mine).decides()],
        Decision::LoseQuorum { heard, majority } => count(name::HEARD, heard, majority),
        Decision::ServeRead { index, confirmed_by } => {
            vec![alone("readIndex", index), alone(name::VOTERS, text::why_servers(confirmed_by)).decides()]
        }
        Decision::HandOver { .. } | Decision::KeepLeadership { .. } | Decision::Ignore { .. } => Vec::new(),
        Decision::AcceptEntries { prev_log, matched, new_entries, .. } => vec![
            line("prevLogIndex", prev_log.index, "=", prev_log.index),
            line("prevLogTerm", prev_log.term, "=", prev_log.term).decides(),
            alone(name::NEW_ENTRIES, new_entries),
            alone("matchIndex", matched),
        ],
        Decision::Truncate { from, to, mine, theirs } => vec![
            line(text::why_term_at(from), theirs, "≠", mine).decides(),
            line(name::DELETED, "", "", text::why_indexes(from, to)),
        ],
        Decision::RefuseEntries { prev_log, mine, last, .. } => {
            let there = mine.map_or_else(|| text::why_ends(last), |term| term.to_string());
            vec![
                line("prevLogIndex", prev_log.index, sign(prev_log.index, last.index), last.index)
                    .decides_if(mine.is_none()),
                line("prevLogTerm", prev_log.term, "≠", there).decides_if(mine.is_some()),
            ]
        }
        Decision::BackUp { from, to, prev_log_index, conflict_term, .. } => vec![
            alone("prevLogIndex", prev_log_index),
            alone(name::CONFLICT_TERM, text::why_term(conflict_term)),
            line("nextIndex", from, "→", to).decides(),
        ],
        Decision::Commit { from, to, term, current, matched, .. } => {
            committed(matched, from, to, term, current)
        }
        Decision::WaitForOwnTerm { index, term, current, stored_on } => vec![
            alone("N", index),
            alone(name::STORED_ON, text::why_servers(stored_on)),
            line(name::ENTRY_TERM, term, "≠", current).decides(),
        ],
        Decision::FollowCommit { from, to, leader_commit, matched } => vec![
            numbers("leaderCommit", leader_commit, from).decides_if(leader_commit <= matched),
            line(name::LAST_NEW, "", "", matched).decides_if(leader_commit > matched),
            line("commitIndex", from, "→", to),
        ],
    }
}

/// The later last term is more up-to-date; if both are of the same, the longer log (§5.4.1).
fn last_entries(theirs: EntryId, mine: EntryId) -> Vec<Compared> {
    let by_term = theirs.term != mine.term;
    vec![
        numbers("lastLogTerm", theirs.term, mine.term).decides_if(by_term),
        numbers("lastLogIndex", theirs.index, mine.index).decides_if(!by_term),
    ]
}

/// The servers' matchIndex, highest first: the value at the majority's position is stored on a majority.
fn committed(matched: Matched, from: Index, to: Index, term: Term, current: Term) -> Vec<Compared> {
    let mut servers: Vec<(ServerId, Index)> = matched.iter().collect();
    servers.sort_by_key(|(server, index)| (std::cmp::Reverse(*index), *server));
    let majority = matched.majority();
    let places = servers.iter().enumerate().map(|(place, (server, index))| {
        let at_majority = place + 1 == majority;
        let other = if at_majority { text::why_majority(majority, servers.len()) } else { String::new() };
        line(format!("matchIndex {server}"), index, "", other).decides_if(at_majority)
    });
    let rest =
        [line(name::ENTRY_TERM, term, sign(term, current), current), line("commitIndex", from, "→", to)];
    places.chain(rest).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(number: u8) -> ServerId {
        ServerId::new(number).expect("a server")
    }

    fn entry(index: u64, term: u64) -> EntryId {
        EntryId { index: Index(index), term: Term(term) }
    }

    fn deciding(card: &Card) -> Vec<(&str, &str, &str, &str)> {
        let lines = card.compared.iter().filter(|line| line.decides);
        lines.map(|line| (line.name.as_str(), line.one.as_str(), line.sign, line.other.as_str())).collect()
    }

    #[test]
    fn of_two_logs_the_later_last_term_decides_and_else_the_length() {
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
    fn what_a_majority_holds_stands_at_the_majoritys_place() {
        let holds = [7, 3, 6, 6, 2];
        let matched = Matched::new(ServerSet::up_to(5), |server| Index(holds[server.position()]));
        let (from, to) = (Index(4), Index(6));
        let stored_on = [1, 3, 4].into_iter().map(id).collect();
        let (term, current) = (Term(2), Term(2));
        let card = Card::new(id(1), &Decision::Commit { from, to, stored_on, term, current, matched });
        let order: Vec<_> =
            card.compared.iter().map(|line| (line.name.as_str(), line.one.as_str())).collect();
        let names = ["S1", "S3", "S4", "S2", "S5"].map(|server| format!("matchIndex {server}"));
        for (place, (name, index)) in names.iter().zip(["7", "6", "6", "3", "2"]).enumerate() {
            assert_eq!(order[place], (name.as_str(), index));
        }
        assert_eq!(deciding(&card), [("matchIndex S4", "6", "", "majority: 3 of 5")]);
    }

    #[test]
    fn a_follower_commits_the_smaller_of_two() {
        let follow = |leader_commit: u64, matched: u64| {
            let to = Index(leader_commit.min(matched));
            let (leader_commit, matched) = (Index(leader_commit), Index(matched));
            Card::new(id(2), &Decision::FollowCommit { from: Index(1), to, leader_commit, matched })
        };
        assert_eq!(deciding(&follow(5, 9))[0].0, "leaderCommit");
        assert_eq!(deciding(&follow(9, 5))[0].0, "last new entry");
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
