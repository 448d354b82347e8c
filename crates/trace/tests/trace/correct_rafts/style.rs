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
    /// Whether a crashed server still handles the requests that were on their way, and saves to a discarded disk.
    pub handles_after_crash: bool,
    /// The entry that marks a heartbeat, as JSON.
    pub placeholder: Option<&'static str>,
    pub self_calls: SelfCalls,
    /// Whether a server saves a trimmed log first, and its snapshot right after that.
    pub saves_snapshot_second: bool,
    /// Whether a restarted server applies the snapshot from its disk.
    pub applies_own_snapshot: bool,
    pub encoding: Encoding,
    /// A planted fault, which no random style has: a leader applies each entry as soon as it appends it.
    pub applies_alone: bool,
}

/// The requests that a server sends to itself.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum SelfCalls {
    None,
    /// A RequestVote without arguments, at each election timeout.
    Ping,
    /// Its own RequestVotes and heartbeats.
    Broadcasts,
}

/// Entries that followers recognize and never append.
const PLACEHOLDERS: [&str; 3] = [
    r#"{"Term":-1,"Index":-1,"Command":-1}"#,
    r#"{"Term":-1,"Command":null}"#,
    r#"{"Term":0,"Command":"beat"}"#,
];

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
            handles_after_crash: random.percent(50),
            placeholder: {
                let placeholder = random.pick(&PLACEHOLDERS);
                random.percent(20).then_some(placeholder)
            },
            self_calls: random.pick(&[
                SelfCalls::None,
                SelfCalls::None,
                SelfCalls::None,
                SelfCalls::Ping,
                SelfCalls::Broadcasts,
            ]),
            saves_snapshot_second: random.percent(30),
            applies_own_snapshot: random.percent(30),
            encoding: Encoding::random(random),
            applies_alone: false,
        }
    }
}
