//! Measures one benchmark case by running the libraries in turn for several rounds.

use crate::COMMITS;
use crate::allocations;
use crate::cluster::Cluster;
use crate::member::{Member, raft_io::RaftIo, raft_rs::RaftRs, raftglass::Raftglass};
use cpu_time::ThreadTime;

/// Parameters of one benchmark case.
#[derive(Clone, Copy)]
pub struct Case {
    pub servers: usize,
    pub batch: usize,
    pub command_bytes: usize,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Library {
    Raftglass,
    RaftRs,
    RaftIo,
}

/// Average messages, syncs, allocations and allocated bytes per commit.
#[derive(Clone, Copy)]
pub struct Counts {
    pub messages: f64,
    pub syncs: f64,
    pub allocations: f64,
    pub bytes: f64,
}

pub struct Measurement {
    pub case: Case,
    /// Counts for each library, in the order of [`Library::ALL`].
    pub counts: [Counts; 3],
    /// Nanoseconds per commit, for each round and library.
    pub rounds: Vec<[f64; 3]>,
}

impl Library {
    pub const ALL: [Library; 3] = [Library::Raftglass, Library::RaftRs, Library::RaftIo];

    pub fn name(self) -> &'static str {
        match self {
            Library::Raftglass => "raftglass",
            Library::RaftRs => "raft 0.7",
            Library::RaftIo => "raft-io 1.0",
        }
    }

    /// Returns the CPU time per commit in nanoseconds, measured in a new cluster.
    pub fn time(self, case: Case, commits: u64) -> f64 {
        match self {
            Library::Raftglass => time::<Raftglass>(case, commits),
            Library::RaftRs => time::<RaftRs>(case, commits),
            Library::RaftIo => time::<RaftIo>(case, commits),
        }
    }

    fn count(self, case: Case, commits: u64) -> Counts {
        match self {
            Library::Raftglass => count::<Raftglass>(case, commits),
            Library::RaftRs => count::<RaftRs>(case, commits),
            Library::RaftIo => count::<RaftIo>(case, commits),
        }
    }
}

pub fn measure(case: Case, rounds: usize) -> Measurement {
    eprintln!("{} servers, batches of {}, {} bytes …", case.servers, case.batch, case.command_bytes);
    let counts = Library::ALL.map(|library| library.count(case, COMMITS));
    let rounds = (0..rounds).map(|round| {
        let mut nanos = [0.0; 3];
        // Rotate the order, so that each library runs first, second and last equally often.
        for turn in 0..Library::ALL.len() {
            let index = (round + turn) % Library::ALL.len();
            nanos[index] = Library::ALL[index].time(case, COMMITS);
        }
        nanos
    });
    Measurement { case, counts, rounds: rounds.collect() }
}

/// Returns the CPU time per commit in nanoseconds, measured in a new cluster.
pub fn time<M: Member>(case: Case, commits: u64) -> f64 {
    let mut cluster: Cluster<M> = Cluster::new(case.servers, case.command_bytes);
    let start = ThreadTime::now();
    cluster.commit(commits / case.batch as u64, case.batch);
    cluster.heartbeat();
    let nanos = start.elapsed().as_nanos() as f64;
    cluster.check_all_applied(commits);
    nanos / commits as f64
}

fn count<M: Member>(case: Case, commits: u64) -> Counts {
    let mut cluster: Cluster<M> = Cluster::new(case.servers, case.command_bytes);
    let syncs = cluster.syncs();
    let (allocations, bytes) = allocations::measure(|| {
        cluster.commit(commits / case.batch as u64, case.batch);
        cluster.heartbeat();
    });
    cluster.check_all_applied(commits);
    let per_commit = |total: u64| total as f64 / commits as f64;
    Counts {
        messages: per_commit(cluster.messages()),
        syncs: per_commit(cluster.syncs() - syncs),
        allocations: per_commit(allocations),
        bytes: per_commit(bytes),
    }
}
