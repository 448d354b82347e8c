//! The async clients, which are the same for both libraries.

use crate::counters::{Command, Progress};
use cpu_time::ProcessTime;
use std::time::{Duration, Instant};

/// The time for which the clients send commands in one round.
pub const ROUND_TIME: Duration = Duration::from_millis(500);

/// A client times one in this many commands, so that reading the clock costs little.
const SAMPLE_INTERVAL: u64 = 8;

/// The leader of a running cluster.
pub trait Leader: Clone + Send + Sync + 'static {
    fn execute(&self, command: Command) -> impl Future<Output = u64> + Send;
}

/// The result of one round.
#[derive(Clone, Copy)]
pub struct Round {
    pub per_second: f64,
    pub cpu_micros: f64,
    pub median_micros: f64,
    pub p99_micros: f64,
}

impl Round {
    /// Summarizes `count` operations, some of which took `latencies`.
    pub fn new(count: u64, time: Duration, cpu_time: Duration, mut latencies: Vec<Duration>) -> Round {
        latencies.sort_unstable();
        let percentile = |percent: usize| latencies[latencies.len() * percent / 100].as_secs_f64() * 1e6;
        Round {
            per_second: count as f64 / time.as_secs_f64(),
            cpu_micros: cpu_time.as_secs_f64() * 1e6 / count as f64,
            median_micros: percentile(50),
            p99_micros: percentile(99),
        }
    }
}

/// Runs one round on a new cluster, whose servers report to `servers`.
pub async fn run(leader: impl Leader, clients: usize, servers: &[Progress]) -> Round {
    // The first command of each client warms the cluster up.
    let warm_up: Vec<_> =
        (0..clients).map(|client| tokio::spawn(execute(leader.clone(), client, 1))).collect();
    for task in warm_up {
        task.await.expect("the answer is right");
    }

    let start = Instant::now();
    let cpu_start = ProcessTime::now();
    let tasks: Vec<_> = (0..clients)
        .map(|client| tokio::spawn(run_client(leader.clone(), client, start + ROUND_TIME)))
        .collect();
    let mut count = 0;
    let mut latencies = Vec::new();
    for task in tasks {
        let (commands, samples) = task.await.expect("every answer is right");
        count += commands;
        latencies.extend(samples);
    }
    let time = start.elapsed();

    // A follower may lag, and its work counts too.
    while servers.iter().any(|server| server.get() != count + clients as u64) {
        assert!(start.elapsed() < time + Duration::from_secs(30), "all servers apply all commands");
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    Round::new(count, time, cpu_start.elapsed(), latencies)
}

async fn execute(leader: impl Leader, client: usize, serial: u64) {
    assert_eq!(leader.execute(Command::new(client, serial)).await, serial);
}

/// Sends one command after another until `end`. Returns their number, and the latencies of some.
async fn run_client(leader: impl Leader, client: usize, end: Instant) -> (u64, Vec<Duration>) {
    let mut latencies = Vec::new();
    let mut serial = 1;
    loop {
        serial += 1;
        let is_sampled = (serial + client as u64).is_multiple_of(SAMPLE_INTERVAL);
        let sent = is_sampled.then(Instant::now);
        assert_eq!(leader.execute(Command::new(client, serial)).await, serial);
        if let Some(sent) = sent {
            latencies.push(sent.elapsed());
            if sent >= end {
                return (serial - 1, latencies);
            }
        }
    }
}
