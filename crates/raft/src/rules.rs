//! Switches that turn off individual rules of the paper, and the gates that hold messages back until state is
//! durable, which enforce the two persistence rules.

mod durability_gate;

pub use durability_gate::{Gate, Gated, Passage};

/// The rules of the paper that a server follows. By default all are on. A cluster with any rule off is not
/// Raft, and is labelled as modified wherever it is shown.
///
/// Turning a rule off demonstrates why it is needed. Each field describes the resulting failure.
///
/// ```
/// # mod raftglass { pub use raftglass_raft as raft; }
/// use raftglass::raft::{CheckPrevLog, Rules};
///
/// let rules = Rules { check_prev_log: CheckPrevLog::ExceptHeartbeats, ..Rules::default() };
/// assert!(rules.modified(), "this is not Raft");
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Rules {
    /// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower"
    /// (Figure 2, All Servers; §5.1). If off, servers stay in their term, and no candidate is ever elected.
    pub adopt_higher_term: bool,
    /// Replies from an older term are dropped (§5.1). If off, a vote from an earlier election counts in the
    /// current one, which allows two leaders in one term, and an old acknowledgement commits entries that are
    /// not stored.
    pub ignore_old_replies: bool,
    /// The term and vote are durable before any message reveals them (Figure 2: "Updated on stable storage
    /// before responding to RPCs"). If off, a server that restarts may vote twice in a term.
    pub persist_vote_before_answer: bool,
    /// Entries are durable before they are acknowledged. If off, a restart can lose a committed entry.
    pub persist_entries_before_ack: bool,
    /// The comparison of a candidate's log with the voter's (§5.4.1).
    pub up_to_date: UpToDate,
    /// The election timer is reset in only three cases: a message from the current leader, a granted vote,
    /// and the start of an election (Figure 2, Followers and Candidates). If off, every message resets it, so
    /// a candidate that cannot win may keep other servers from ever starting an election.
    pub rearm_only_as_stated: bool,
    /// "Raft uses randomized election timeouts to ensure that split votes are rare" (§5.2). If off, all
    /// servers use the minimum timeout, and split votes repeat. The core has no clock, so the host reads this
    /// field when it draws a timeout.
    pub randomize_election_timeout: bool,
    /// The AppendEntries requests that undergo the consistency check (Figure 2, AppendEntries RPC, step 2).
    pub check_prev_log: CheckPrevLog,
    /// "Reply false" (Figure 2, AppendEntries RPC, step 2) also ends the processing of the request. If off,
    /// the remaining steps still run, and a follower can commit entries that its leader does not have.
    pub reply_false_at_once: bool,
    /// Entries are deleted only if they conflict (Figure 2, AppendEntries RPC, step 3). If off, the request's
    /// entries replace everything after prevLogIndex, so a delayed request deletes entries that have since
    /// been acknowledged and committed.
    pub truncate_only_on_conflict: bool,
    /// "Set commitIndex = min(leaderCommit, index of last new entry)" (Figure 2, AppendEntries RPC, step 5).
    /// If off, the end of the log is used instead of the last new entry, and a follower can commit stale
    /// entries that its leader does not have.
    pub commit_to_last_new_entry: bool,
    /// matchIndex is computed from the acknowledged request (§5.3). If off, it is nextIndex − 1, which can be
    /// ahead of the follower, so the leader commits entries that no other server has stored.
    pub match_index_from_what_was_sent: bool,
    /// "Only log entries from the leader's current term are committed by counting replicas" (§5.4.2). If off,
    /// a committed entry can be overwritten, as in Figure 8.
    pub commit_only_current_term: bool,
}

/// The method by which a voter decides whether a candidate's log is at least as up-to-date as its own
/// (§5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum UpToDate {
    /// The paper's rule: "If the logs have last entries with different terms, then the log with the later
    /// term is more up-to-date. If the logs end with the same term, then whichever log is longer".
    LastTermThenLength,
    /// Compares only the lengths. Unsafe: a long uncommitted log from an old term wins over committed
    /// entries.
    LengthOnly,
    /// Skips the comparison. Unsafe: a leader may lack committed entries.
    Unchecked,
}

/// Selects the AppendEntries requests to which a follower applies the consistency check: "reply false if log
/// doesn't contain an entry at prevLogIndex whose term matches prevLogTerm".
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum CheckPrevLog {
    /// Checks all requests, as in the paper.
    Always,
    /// Skips the check for heartbeats. Unsafe: the leader counts followers for entries that they do not have.
    ExceptHeartbeats,
    /// Never checks. Unsafe: entries are appended at wrong indexes.
    Never,
}

impl Default for Rules {
    fn default() -> Rules {
        Rules {
            adopt_higher_term: true,
            ignore_old_replies: true,
            persist_vote_before_answer: true,
            persist_entries_before_ack: true,
            up_to_date: UpToDate::LastTermThenLength,
            rearm_only_as_stated: true,
            randomize_election_timeout: true,
            check_prev_log: CheckPrevLog::Always,
            reply_false_at_once: true,
            truncate_only_on_conflict: true,
            commit_to_last_new_entry: true,
            match_index_from_what_was_sent: true,
            commit_only_current_term: true,
        }
    }
}

impl Rules {
    /// Returns whether any rule is off, in which case the algorithm is no longer Raft.
    #[must_use]
    pub fn modified(&self) -> bool {
        *self != Rules::default()
    }
}
