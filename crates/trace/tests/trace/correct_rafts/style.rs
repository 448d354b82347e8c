//! The choices in which correct implementations of Raft differ.

use super::encoding::Encoding;
use super::random::Random;

#[derive(Clone, Copy, Debug)]
pub struct Style {
    /// Number of applied entries after which a server takes a snapshot (§7); `None` if it takes none.
    pub snapshot_every: Option<usize>,
    /// Whether a follower refuses an AppendEntries from before its snapshot, instead of skipping the entries
    /// that the snapshot covers.
    pub refuses_before_snapshot: bool,
    pub pre_vote: PreVote,
    /// Maximum number of entries in an AppendEntries.
    pub max_batch: usize,
    /// Whether a leader sends new entries and commit indexes at once, instead of with the next heartbeat.
    pub sends_at_once: bool,
    /// Whether a refusal lets the leader skip a whole term, instead of one entry (§5.3).
    pub fast_backtracking: bool,
    /// Whether a new leader appends a no-op (§8).
    pub no_op: bool,
    /// Whether the first entry has index 0 in messages, and an empty log ends at -1.
    pub from_zero: bool,
    /// Whether a request from the start of the log begins with the dummy entry at index 0.
    pub sends_dummy: bool,
    /// Whether a crashed server still repeats its last requests, as in a tester that cannot stop it.
    pub sends_after_crash: bool,
    /// Whether servers save their state. If they do not, as in the first parts of a lab, none crashes.
    pub persists: bool,
    /// Whether a leader saves its new entries only when it commits.
    pub leader_saves_late: bool,
    /// Whether commands are applied after a delay, which may last beyond a crash and a restart.
    pub applies_late: bool,
    pub encoding: Encoding,
}

/// The form of a pre-vote request.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum PreVote {
    Off,
    /// An RPC named `PreVote`.
    OwnRpc,
    /// A RequestVote with the field `PreVote` set.
    Flag,
}

impl Style {
    pub fn random(random: &mut Random) -> Style {
        let snapshot_every = random.pick(&[None, None, Some(1), Some(5)]);
        let from_zero = random.percent(30);
        Style {
            snapshot_every,
            refuses_before_snapshot: random.percent(60),
            pre_vote: random.pick(&[PreVote::Off, PreVote::Off, PreVote::OwnRpc, PreVote::Flag]),
            max_batch: random.pick(&[1, 3, usize::MAX]),
            sends_at_once: random.percent(50),
            fast_backtracking: random.percent(50),
            no_op: random.percent(30),
            from_zero,
            sends_dummy: !from_zero && random.percent(25),
            sends_after_crash: random.percent(30),
            persists: snapshot_every.is_some() || random.percent(60),
            leader_saves_late: random.percent(30),
            applies_late: snapshot_every.is_none() && random.percent(40),
            encoding: Encoding::random(random),
        }
    }
}
