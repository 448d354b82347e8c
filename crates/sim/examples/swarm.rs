//! Runs the swarm test for a range of seeds. Prints one line of JSON to standard output, and the shrunk
//! record of each failing run to standard error. `tests/swarm.rs` describes the runs.
//!
//! ```sh
//! cargo run --release --example swarm -- 0..100000
//! cargo run --release --example swarm -- 0..100000 lying
//! ```

#![allow(dead_code, reason = "the swarm's own tests use the rest")]

#[cfg(not(target_arch = "wasm32"))]
#[path = "../../lab/tests/linearizability/history.rs"]
mod history;
#[cfg(not(target_arch = "wasm32"))]
#[path = "../tests/swarm/observer.rs"]
mod observer;
#[cfg(not(target_arch = "wasm32"))]
#[path = "../tests/swarm/plan.rs"]
mod plan;
#[cfg(not(target_arch = "wasm32"))]
#[path = "../tests/swarm/recovery.rs"]
mod recovery;
#[cfg(not(target_arch = "wasm32"))]
#[path = "../tests/swarm/report.rs"]
mod report;
#[cfg(not(target_arch = "wasm32"))]
#[path = "../tests/swarm/run.rs"]
mod run;
#[cfg(not(target_arch = "wasm32"))]
#[path = "../tests/swarm/seeds.rs"]
mod seeds;
#[cfg(not(target_arch = "wasm32"))]
#[path = "../tests/swarm/shrink.rs"]
mod shrink;

#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    use plan::{FaultModel, Plan};
    use std::process::ExitCode;

    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let (range, kind) = match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        [range] | [range, "promised"] => (range, FaultModel::Tolerated),
        [range, "lying"] => (range, FaultModel::Lying),
        _ => ("", FaultModel::Tolerated),
    };
    let Some(seeds) = seeds::parse(range) else {
        eprintln!("swarm START..END [promised|lying]");
        return ExitCode::from(2);
    };
    let report = report::run_seeds(kind, seeds);
    println!("{}", report.json());
    for (seed, failure) in &report.failures {
        eprintln!("{}\n", report::explain(&Plan::of(kind, *seed), failure));
    }
    if report.failures.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
