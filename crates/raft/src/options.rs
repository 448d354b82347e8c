//! The configuration of a server.

/// A server's options. The default is the paper's basic algorithm without extensions, as the MIT 6.5840 lab
/// expects it.
///
/// ```
/// # mod raftglass { pub use raftglass_raft as raft; }
/// use raftglass::raft::Options;
///
/// // For a service: commit entries of earlier terms without waiting for a client, and keep a server
/// // that rejoins after a partition from deposing a working leader.
/// let options = Options { noop_on_election: true, pre_vote: true, check_quorum: true, ..Options::default() };
/// # assert_ne!(options, Options::default());
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Options {
    /// Whether a new leader immediately appends a no-op (§8), which commits the entries of earlier terms
    /// without waiting for a client (§5.4.2). Default: `false`.
    pub noop_on_election: bool,
    /// The strategy for finding the last entry at which a follower's log matches the leader's. Default: by
    /// term.
    pub backtracking: Backtracking,
    /// Maximum number of entries in one AppendEntries; 0 is treated as 1. Default: 64.
    pub max_entries_per_message: u16,
    /// Maximum total size in bytes of the commands in one AppendEntries. A single larger entry is sent alone.
    /// Default: 64 KiB.
    pub max_bytes_per_message: u32,
    /// Maximum number of unacknowledged entries per follower; 0 is treated as 1. Their total size is limited
    /// to this number times 64 KiB, or times [`max_bytes_per_message`](Options::max_bytes_per_message) if
    /// that is larger. Default: 256.
    ///
    /// A follower receives at most this many entries per round trip. For a distant follower, use
    /// [`WINDOW_BY_BYTES`](Options::WINDOW_BY_BYTES).
    pub max_entries_in_flight: u16,
    /// Maximum number of uncommitted entries of the leader's own term, or 0 for no limit. The limit keeps the
    /// log from growing without bound while there is no majority. A batch of more commands than this is always
    /// refused, so split it. Default: 0.
    pub max_uncommitted_entries: u32,
    /// Whether a server runs a pre-vote round before it starts an election (Ongaro's thesis, §9.6). Servers
    /// that have a current leader or a newer log do not grant the pre-vote, so a server that rejoins after a
    /// partition does not disrupt the cluster. Enable [`check_quorum`](Options::check_quorum) too: otherwise
    /// a leader that can send but not receive blocks all elections. Default: `false`.
    pub pre_vote: bool,
    /// Whether a leader steps down if no majority replies within an election timeout (Ongaro's thesis, §6.2).
    /// Set it on all members: it also makes a follower with a slow disk reply to heartbeats before its writes
    /// finish. Default: `false`.
    pub check_quorum: bool,
}

/// The strategy by which a leader lowers nextIndex after a follower refuses an AppendEntries.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Backtracking {
    /// Skips a whole term per refusal (§5.3, the optimization in its last paragraphs).
    ByTerm,
    /// Decrements nextIndex by one per refusal, as in Figure 2. Meant for teaching.
    OneByOne,
}

impl Options {
    /// The largest value of [`max_entries_in_flight`](Options::max_entries_in_flight). With it, a follower's
    /// unacknowledged commands keep the size limit of the default window, which is 16 MiB unless
    /// [`max_bytes_per_message`](Options::max_bytes_per_message) is raised. On a network that loses or reorders
    /// messages, use it with [`Raft::enable_slow_start`](crate::Raft::enable_slow_start).
    pub const WINDOW_BY_BYTES: u16 = u16::MAX;

    /// Returns the options recommended for a service: a no-op on election (§8), pre-vote, check quorum, a
    /// [window bounded by bytes](Options::WINDOW_BY_BYTES), and at most 1,024 uncommitted entries, so that
    /// clients are refused early when nothing can be committed.
    #[must_use]
    pub fn for_service() -> Options {
        Options {
            noop_on_election: true,
            pre_vote: true,
            check_quorum: true,
            max_entries_in_flight: Options::WINDOW_BY_BYTES,
            max_uncommitted_entries: 1024,
            ..Options::default()
        }
    }
}

impl Default for Options {
    fn default() -> Options {
        Options {
            noop_on_election: false,
            backtracking: Backtracking::ByTerm,
            max_entries_per_message: 64,
            max_bytes_per_message: 64 * 1024,
            max_entries_in_flight: 256,
            max_uncommitted_entries: 0,
            pre_vote: false,
            check_quorum: false,
        }
    }
}
