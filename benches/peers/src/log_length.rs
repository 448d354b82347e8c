//! Measures how the cost of a commit in Raftglass depends on the length of the log.

use crate::cluster::Cluster;
use crate::member::raftglass::Raftglass;
use crate::table::{Spread, print_header, print_row};
use cpu_time::ThreadTime;

const LENGTHS: [u64; 4] = [1_000, 10_000, 100_000, 1_000_000];
const FILL_BATCH: usize = 1000;
const SERVERS: usize = 3;
const COMMAND_BYTES: usize = 16;

/// Number of commands committed, one at a time, in each measurement.
const COMMITS: u64 = 4096;
/// Number of measurements per round for each log length.
const REPEATS: usize = 5;

pub fn print(rounds: usize) {
    eprintln!("logs of 1,000 to 1,000,000 entries …");
    println!(
        "\nRaftglass with logs of different lengths: {SERVERS} servers, one command of {COMMAND_BYTES} bytes at \
         a time.\nEach sample is {COMMITS} commits in a copy of a warm cluster, so only the ratios are comparable.\n"
    );
    let clusters = LENGTHS.map(cluster_with_log);
    let mut nanos: [Vec<f64>; 4] = Default::default();
    for _ in 0..rounds * REPEATS {
        for (cluster, nanos) in clusters.iter().zip(&mut nanos) {
            nanos.push(nanos_per_commit(cluster.fork()));
        }
    }
    print_header(&["entries", "time per commit, relative to the first row (interquartile range)"]);
    let unit = Spread::quartiles(nanos[0].clone()).median;
    for (length, nanos) in LENGTHS.iter().zip(nanos) {
        let Spread { low, median, high } =
            Spread::quartiles(nanos.iter().map(|nanos| nanos / unit).collect());
        print_row(&[length.to_string(), format!("{median:.2} ({low:.2}–{high:.2})")]);
    }
}

fn cluster_with_log(length: u64) -> Cluster<Raftglass> {
    let mut cluster = Cluster::new(SERVERS, COMMAND_BYTES);
    cluster.commit(length / FILL_BATCH as u64, FILL_BATCH);
    cluster.heartbeat();
    cluster.check_all_applied(length);
    cluster
}

fn nanos_per_commit(mut cluster: Cluster<Raftglass>) -> f64 {
    // Warm up, so that un-sharing the cloned log from the original is not measured.
    cluster.commit(64, 1);
    let start = ThreadTime::now();
    cluster.commit(COMMITS, 1);
    start.elapsed().as_nanos() as f64 / COMMITS as f64
}
