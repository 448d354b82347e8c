//! Prints the method and the results as Markdown.

use crate::clients::{ROUND_TIME, Round};

pub fn print_method(rounds: usize) {
    let millis = ROUND_TIME.as_millis();
    println!(
        "\
Three servers run in one process. Each client is a tokio task that sends one command of 16 bytes at a time to the leader.

* Both libraries get the same clients, on one thread, and the same state machine. They keep their whole log in memory, and
  pass messages without serialization. They are built with `opt-level = 3`, fat LTO and one codegen unit.
* The handle has its default configuration, and one thread for each server. Its `MemoryDisk` needs no thread. Every other
  disk needs one, so this advantage applies only to clusters in memory.
* openraft 0.10.2 runs all servers on one tokio runtime with one or two threads, or, like the handle, each on a runtime with
  one thread. Its store needs no thread. It pipelines up to 1,024 entries per message, takes no snapshots, and has its logging
  compiled out.
* Each client checks every answer. Each server checks the order of its commands, and must apply all of them.
* The libraries alternate for {rounds} rounds of {millis} ms, each on a new cluster. Cells show the median round, and the slowest
  to the fastest. A ratio is the median of the rounds' ratios. CPU time covers all threads, including the clients'."
    );
}

pub fn print_header(subject: &str, ratio: &str) {
    println!(
        "\n| clients | {subject} | commands per second | CPU µs each | median µs | 99th percentile µs | {ratio} |"
    );
    println!("|---:|---|---:|---:|---:|---:|---:|");
}

pub fn print_row(clients: usize, name: &str, rounds: &[Round], ratio: Option<f64>) {
    let column = |value: fn(&Round) -> f64| sorted(rounds.iter().map(value));
    let rates = column(|round| round.per_second);
    println!(
        "| {clients} | {name} | {:.0} ({:.0}–{:.0}) | {:.1} | {:.0} | {:.0} | {} |",
        median(&rates),
        rates[0],
        rates[rates.len() - 1],
        median(&column(|round| round.cpu_micros)),
        median(&column(|round| round.median_micros)),
        median(&column(|round| round.p99_micros)),
        ratio.map(|ratio| format!("{ratio:.2}")).unwrap_or_default(),
    );
}

/// Returns the median of the ratios between the rates of paired rounds.
pub fn ratio(dividend: &[Round], divisor: &[Round]) -> f64 {
    median(&sorted(dividend.iter().zip(divisor).map(|(one, other)| one.per_second / other.per_second)))
}

fn sorted(values: impl Iterator<Item = f64>) -> Vec<f64> {
    let mut values: Vec<f64> = values.collect();
    values.sort_by(f64::total_cmp);
    values
}

fn median(sorted: &[f64]) -> f64 {
    sorted[sorted.len() / 2]
}
