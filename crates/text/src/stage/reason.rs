//! The reason for a decision: the labels of its drawing, and the sentences that tell several events as one.

use crate::common::decisions::entry_range;
use crate::common::servers::entry_id;
use crate::{Label, Sentence};
use raftglass_raft::{EntryId, Index, ServerId, Term};

/// Returns the words that precede a log index in a sentence, and those between the ends of a range, with their spaces.
pub fn index_words() -> ([String; 3], String) {
    let (one, two) = (Index(1), Index(2));
    let piece = |words: String, number| words.split(['1', '2']).nth(number).unwrap_or_default().to_owned();
    let examples =
        [entry_range(one, one), entry_range(one, two), entry_id(EntryId { index: one, term: Term(2) })];
    (examples.map(|example| piece(example, 0)), piece(entry_range(one, two), 1))
}

pub const SKIPPED: Label = label!("but this rule is off");
pub const REQUIRED: Label = label!("Figure 2 requires:");

// A vote
pub const CANDIDATE: Label = label!("candidate");
pub const VOTER: Label = label!("voter");
pub const EMPTY: Label = label!("empty");
pub const LAST_ENTRIES: Label = label!("last entries");
pub const SAME_TERM: Label = label!("last entries: same term");
pub const BOTH_EMPTY: Label = label!("both logs are empty");
pub const OLDER_TERM: Label = label!("older: no vote");
pub const NEWER_TERM: Label = label!("newer: vote");
pub const SHORTER: Label = label!("shorter log: no vote");
pub const LONGER: Label = label!("longer log: vote");
pub const SAME_LOG: Label = label!("same log: vote");
pub const NO_SECOND_VOTE: Label = label!("no second vote");

pub fn term(term: Term) -> String {
    t!("term {term}", term)
}

/// Compares the lengths of two logs that end in the same term.
pub fn lengths(one: Index, sign: &str, other: Index) -> String {
    t!("length {one} {sign} {other}", one, sign, other)
}

pub fn vote_given(voted_for: ServerId, term: Term) -> String {
    t!("voted for {voted_for} in term {term}", voted_for, term)
}

// The consistency check
pub const STEP_BACK: Label = label!("reject, try earlier");
pub const COPY_REST: Label = label!("copy the rest");
pub const COPY_ALL: Label = label!("copy all entries");
pub const AT_START: Label = label!("back at the start");
pub const DELETE_CONFLICTS: Label = label!("delete what conflicts");
pub const ACCEPT: Label = label!("accept");
pub const KEEP: Label = label!("no conflict: keep");
pub const NOT_COMPARED: Label = label!("not compared with the leader's");

pub fn no_entry(index: Index) -> String {
    t!("no entry {index}", index)
}

pub fn agree_up_to(index: Index) -> String {
    t!("logs agree up to {index}", index)
}

// A commit, a read, and other counts
pub const ITSELF: Label = label!("itself");
pub const REPLIED: Label = label!("replied");
pub const SAVING: Label = label!("saving");
pub const REPLY_IN_FLIGHT: Label = label!("reply on its way");
pub const COMMITTED: Label = label!("committed");
pub const NOT_COMMITTED: Label = label!("not committed");
pub const NEVER_HAD_IT: Label = label!("counted without the entry");
pub const STILL_LEADER: Label = label!("read: still the leader?");
pub const ANSWER: Label = label!("answer");
pub const AWAITS_OWN_COMMIT: Label = label!("needs a commit in its term");
pub const HEARD_FROM: Label = label!("servers that replied");
pub const VOTES: Label = label!("votes");
pub const NOT_ELECTED: Label = label!("not elected");

pub fn count(count: usize, all: usize) -> String {
    t!("{servers} of {all}", servers = count, all)
}

pub fn needs(count: usize, majority: usize) -> String {
    t!("{count} counted, needs {majority}", count, majority)
}

pub fn majority_but(count: &str) -> String {
    t!("{count}, but", count)
}

pub fn needs_own_term(current: Term) -> String {
    t!("needs an entry of term {current}", current)
}

pub fn not_own_term(term: Term, current: Term) -> String {
    t!("term {term} ≠ leader's term {current}", term, current)
}

// Terms
pub const STEPS_DOWN: Label = label!("leader steps down");
pub const ADOPTS: Label = label!("adopt the higher term");
pub const REJECTS: Label = label!("reject the older term");

pub fn terms(own: Term, sign: &str, sender: ServerId, theirs: Term) -> String {
    t!("term {own} {sign} {sender}'s term {theirs}", own, sign, sender, theirs)
}

// The disk
pub const NOT_SAVED: Label = label!("not saved");
pub const VOTE_NOT_SAVED: Label = label!("vote not saved");
pub const TERM_NOT_SAVED: Label = label!("term not saved");
pub const WAITS_FOR_DISK: Label = label!("wait for the disk");
pub const SAVE_FIRST: Label = label!("save it first");
pub const FROM_DISK: Label = label!("back from disk");
pub const FROM_NOTHING: Label = label!("starts from nothing");
pub const VOLATILE: Label = label!("commitIndex, values");

/// Lists the persistent state. `last` is the log's last index.
pub fn persistent(term: Term, vote: Option<ServerId>, last: Index) -> String {
    let log = if last == Index::ZERO { t!("empty log").to_owned() } else { t!("log up to {last}", last) };
    match vote {
        Some(vote) => t!("term {term}, vote {vote}, {log}", term, vote, log),
        None => t!("term {term}, no vote, {log}", term, log),
    }
}

/// Tells a vote that is refused because the candidate's last entry, `theirs`, is behind the voter's.
pub fn refuses_vote(voter: ServerId, candidate: ServerId, theirs: EntryId, term_decides: bool) -> Sentence {
    let sentence = if theirs.index == Index::ZERO {
        t!("{voter} does not vote for {candidate}, whose log is empty.", voter, candidate)
    } else if term_decides {
        t!("{voter} does not vote for {candidate}, whose log ends in an older term.", voter, candidate)
    } else {
        t!(
            "{voter} does not vote for {candidate}, whose log ends in the same term but is shorter.",
            voter,
            candidate
        )
    };
    Sentence::new("§5.4.1", sentence)
}

/// Tells the commit of the entries `from` to `to`. The tally shows which servers have them.
pub fn commits(leader: ServerId, from: Index, to: Index) -> Sentence {
    let sentence = if from == to {
        t!("{leader} commits entry {to}: a majority has it.", leader, to)
    } else {
        t!("{leader} commits entries {from} to {to}: a majority has them.", leader, from, to)
    };
    Sentence::new("§5.3", sentence)
}

/// Tells the beginning of a repair. `has_entry` is whether the follower has another entry at `index`.
pub fn steps_back(leader: ServerId, follower: ServerId, index: Index, has_entry: bool) -> Sentence {
    let sentence = if has_entry {
        t!(
            "{follower}'s entry {index} is from another term, so {leader} steps back until their logs agree.",
            follower,
            index,
            leader
        )
    } else {
        t!(
            "{follower} has no entry {index}, so {leader} steps back until their logs agree.",
            follower,
            index,
            leader
        )
    };
    Sentence::new("§5.3", sentence)
}

/// Tells the end of a repair, in which the entries `from` to `to` are appended.
pub fn repaired(
    (leader, follower): (ServerId, ServerId),
    agreed: Index,
    deletes: bool,
    (from, to): (Index, Index),
) -> Sentence {
    let check = if agreed == Index::ZERO {
        t!("{leader} sends its log from the start.", leader)
    } else {
        t!("{leader} and {follower} agree up to entry {agreed}.", leader, follower, agreed)
    };
    let entries = entry_range(from, to);
    let sentence = match deletes {
        false => t!("{check} {follower} appends {entries}.", check, follower, entries),
        true => {
            t!("{check} {follower} deletes what conflicts, and appends {entries}.", check, follower, entries)
        }
    };
    Sentence::new("§5.3", sentence)
}

pub fn steps_down(server: ServerId, own: Term, sender: ServerId, theirs: Term) -> Sentence {
    let sentence = t!(
        "{server} steps down: it led term {own}, and {sender}'s message shows that term {theirs} has begun.",
        server,
        own,
        sender,
        theirs
    );
    Sentence::new("§5.1", sentence)
}

pub fn read_waits(leader: ServerId) -> Sentence {
    let sentence = t!("{leader} answers a read only once a majority confirms that it still leads.", leader);
    Sentence::new(t!("thesis §6.4"), sentence)
}

/// Tells that a reply depends on a write: of the entries `from` to `to`, or else of a vote. `waits` is `false` if
/// the rule is off.
pub fn unsaved(server: ServerId, entries: Option<(Index, Index)>, waits: bool) -> Sentence {
    let state = entries.map_or_else(|| t!("its vote").to_owned(), |(from, to)| entry_range(from, to));
    let sentence = if waits {
        t!("{server} has not saved {state} yet, so its reply waits for the disk.", server, state)
    } else {
        t!("{server} replies before it has saved {state}, because that rule is off.", server, state)
    };
    Sentence::new(t!("Figure 2"), sentence)
}

pub fn skips_consistency_check(leader: ServerId, follower: ServerId, prev_log: EntryId) -> Sentence {
    let sentence = t!(
        "{follower} goes on with {leader}'s AppendEntries although their logs differ at index {index}, because that \
         rule is off.",
        follower,
        leader,
        index = prev_log.index
    );
    Sentence::new("§5.3", sentence)
}

pub fn deletes_without_conflict(server: ServerId, from: Index, to: Index) -> Sentence {
    let entries = entry_range(from, to);
    let sentence =
        t!("{server} deletes {entries} without a conflict, because that rule is off.", server, entries);
    Sentence::new("§5.3", sentence)
}

pub fn commits_unmatched(server: ServerId, from: Index, to: Index) -> Sentence {
    let entries = entry_range(from, to);
    let sentence = t!(
        "{server} commits {entries} without knowing that the leader's log is the same, because that rule is off.",
        server,
        entries
    );
    Sentence::new("§5.3", sentence)
}

pub fn ignores_term(server: ServerId, own: Term, sender: ServerId, theirs: Term) -> Sentence {
    let sentence = t!(
        "{server} is in term {own} and ignores that {sender}'s message is from term {theirs}, because that rule is off.",
        server,
        own,
        sender,
        theirs
    );
    Sentence::new("§5.1", sentence)
}
