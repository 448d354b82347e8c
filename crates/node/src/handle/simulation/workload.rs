//! Runs a load against a bottleneck, and measures what the callers get.

use super::cluster::Cluster;
use super::{MILLISECOND, SECOND};
use raftglass_test_support::history::{Operation, Outcome};
use std::time::Duration;

/// The time for which a steady load runs before it is measured: two of the usual deadlines.
pub(super) const WARM_UP: Duration = Duration::from_secs(4);

/// The time for which a steady load is measured.
pub(super) const MEASURED: Duration = Duration::from_secs(6);

/// The resource that limits a cluster's throughput.
#[derive(Clone, Copy, Debug)]
pub(super) enum Bottleneck {
    /// Commands are small and cheap.
    None,
    /// A command runs for 10 ms.
    Machine,
    /// All disks write 10 MB/s, and a command has 20 kB.
    DiskBytes,
    /// All disks need 4 ms for each entry.
    DiskEntries,
    /// The links carry 100 Mbit/s, and a command has 20 kB.
    Network,
}

impl Bottleneck {
    pub(super) const ALL: [Bottleneck; 4] =
        [Bottleneck::Machine, Bottleneck::DiskBytes, Bottleneck::DiskEntries, Bottleneck::Network];

    /// Returns the commands per second that the resource could handle if it never waited.
    pub(super) fn capacity(self) -> usize {
        match self {
            Bottleneck::None => 100_000,
            Bottleneck::Machine => 100,
            Bottleneck::DiskBytes => 500,
            Bottleneck::DiskEntries => 250,
            Bottleneck::Network => 625,
        }
    }

    fn apply_to(self, cluster: &mut Cluster) {
        match self {
            Bottleneck::None => cluster.command_bytes = 16,
            Bottleneck::Machine => cluster.run_time = 10 * MILLISECOND,
            Bottleneck::DiskBytes => {
                cluster.command_bytes = 20_000;
                cluster.flush_time_per_byte = Duration::from_nanos(100);
            }
            Bottleneck::DiskEntries => cluster.flush_time_per_entry = 4 * MILLISECOND,
            Bottleneck::Network => cluster.command_bytes = 20_000,
        }
    }
}

/// A cluster of three servers, and the deadline of its callers.
#[derive(Clone, Copy, Debug)]
pub(super) struct Setup {
    pub(super) bottleneck: Bottleneck,
    pub(super) round_trip: Duration,
    pub(super) deadline: Duration,
    /// Whether the queue has the limits that the guide recommends for the deadline.
    pub(super) has_limits: bool,
}

impl Setup {
    /// Returns the guide's configuration for a deadline of two seconds.
    pub(super) fn guide(bottleneck: Bottleneck, round_trip_ms: u32) -> Setup {
        Setup { bottleneck, round_trip: round_trip_ms * MILLISECOND, deadline: 2 * SECOND, has_limits: true }
    }

    pub(super) fn without_limits(bottleneck: Bottleneck, round_trip_ms: u32) -> Setup {
        Setup { has_limits: false, ..Setup::guide(bottleneck, round_trip_ms) }
    }

    /// Returns an idle cluster that has answered one command, and its leader.
    pub(super) fn start(self) -> (Cluster, usize) {
        let mut cluster = Cluster::new(1, 3);
        self.bottleneck.apply_to(&mut cluster);
        cluster.links.latency = self.round_trip / 2;
        if self.has_limits {
            limit_queue(&mut cluster, self.deadline);
        }
        let leader = warm_up(&mut cluster);
        (cluster, leader)
    }
}

/// Sets the limits that the guide recommends for callers with this deadline.
pub(super) fn limit_queue(cluster: &mut Cluster, deadline: Duration) {
    cluster.config.max_queue_time = Some(deadline / 2);
    cluster.config.max_queued_bytes = Some(16 << 20);
}

/// Starts the servers, and lets them answer one command and become idle. Returns the leader.
pub(super) fn warm_up(cluster: &mut Cluster) -> usize {
    let leader = cluster.start_all();
    cluster.propose_cheap(leader, 1);
    cluster.settle();
    cluster.run(2 * SECOND);
    leader
}

/// Proposes `rate` commands per second, evenly, for `time`.
pub(super) fn offer_steadily(cluster: &mut Cluster, leader: usize, rate: usize, time: Duration) {
    let mut proposed = 0;
    for elapsed_ms in (5..=time.as_millis() as usize).step_by(5) {
        let due = elapsed_ms * rate / 1000;
        cluster.propose(leader, due - proposed);
        proposed = due;
        cluster.run(5 * MILLISECOND);
    }
}

/// Callers that each wait for the result of one command before they propose the next.
pub(super) struct Callers {
    /// The position of each caller's latest command in the history.
    latest: Vec<Option<usize>>,
}

impl Callers {
    pub(super) fn new(count: usize) -> Callers {
        Callers { latest: vec![None; count] }
    }

    /// Proposes a command of `run_time` for each caller that is not waiting.
    pub(super) fn propose(&mut self, cluster: &mut Cluster, leader: usize, run_time: Duration) {
        for latest in &mut self.latest {
            if latest.is_none_or(|position| has_result(&cluster.history[position])) {
                *latest = Some(cluster.history.len());
                cluster.propose_timed(leader, 1, run_time);
            }
        }
    }
}

pub(super) fn has_result(operation: &Operation) -> bool {
    operation.returned != u64::MAX
}

/// The results that callers got during some time.
#[derive(Default, Debug)]
pub(super) struct Results {
    pub(super) in_time: usize,
    pub(super) late: usize,
    pub(super) refused: usize,
    pub(super) unknown: usize,
    /// The latency of each answer, in ascending order.
    pub(super) latencies: Vec<Duration>,
}

impl Results {
    /// Counts the results from `start` until now.
    pub(super) fn since(start: Duration, cluster: &Cluster, deadline: Duration) -> Results {
        let period = start.as_micros() as u64..=cluster.now.as_micros() as u64;
        Results::of(cluster.history.iter().filter(|operation| period.contains(&operation.returned)), deadline)
    }

    pub(super) fn of<'a>(operations: impl IntoIterator<Item = &'a Operation>, deadline: Duration) -> Results {
        let mut results = Results::default();
        for operation in operations {
            match operation.outcome {
                Outcome::Answered(_) => results.latencies.push(latency(operation)),
                Outcome::Refused => results.refused += 1,
                Outcome::Unknown => results.unknown += 1,
            }
        }
        results.latencies.sort();
        results.in_time = results.latencies.partition_point(|latency| *latency <= deadline);
        results.late = results.latencies.len() - results.in_time;
        results
    }
}

pub(super) fn latency(operation: &Operation) -> Duration {
    Duration::from_micros(operation.returned - operation.invoked)
}

/// The result of a graceful stop of the leader.
#[derive(Debug)]
pub(super) struct Stop {
    /// The results of the commands that were open.
    pub(super) results: Results,
    pub(super) time: Duration,
    pub(super) has_handed_over: bool,
}

impl Stop {
    pub(super) fn run(cluster: &mut Cluster, leader: usize) -> Stop {
        let start = cluster.now.as_micros() as u64;
        drop(cluster.handle(leader).stop());
        let time = cluster.run_until(|cluster| !cluster.is_running(leader));
        // Without a handover, the followers wait for most of an election timeout.
        let time_without_leader = cluster.run_until(|cluster| cluster.leader().is_some());
        let has_handed_over = time_without_leader < *cluster.config.election_timeout.start() / 2;
        cluster.settle();
        let open = cluster.history.iter().filter(|operation| operation.returned > start);
        Stop { results: Results::of(open, Duration::MAX), time, has_handed_over }
    }
}
