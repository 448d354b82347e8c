//! Timeouts, disk models and options of this project's servers in the lab.

use raftglass_raft as raft;
use raftglass_sim::{Micros, Span};
use std::env;

/// Range of the election timeout: long enough to tolerate several lost heartbeats, short enough to elect a
/// leader within the five seconds that the lab allows.
pub const ELECTION_TIMEOUT: Span = Span::millis(250, 500);
/// Heartbeat interval. The lab allows ten heartbeats per second.
pub const HEARTBEAT: Micros = Micros::from_millis(100);

#[derive(Clone, Copy)]
pub struct Options {
    /// Duration of a write.
    pub disk: Span,
    /// Raft options. The default appends no no-op, because the lab expects the first command at index 1.
    pub raft: raft::Options,
    /// Whether disks report writes as durable too early, to test that a scenario detects it.
    pub lying_disks: bool,
    /// Whether every decision is printed. Set by `RAFTGLASS_TRACE`.
    pub trace: bool,
}

impl Options {
    pub fn new(disk: Disk) -> Options {
        let trace = env::var_os("RAFTGLASS_TRACE").is_some();
        Options { disk: disk.write_duration(), raft: raft::Options::default(), lying_disks: false, trace }
    }
}

/// The two kinds of disk that each scenario runs on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Disk {
    /// A write takes no time, as in the lab.
    Instant,
    /// A write takes 0 to 10 ms.
    Slow,
}

impl Disk {
    pub const ALL: [Disk; 2] = [Disk::Instant, Disk::Slow];

    fn write_duration(self) -> Span {
        match self {
            Disk::Instant => Span::always(Micros::ZERO),
            Disk::Slow => Span::millis(0, 10),
        }
    }
}
