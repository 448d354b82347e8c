//! Benchmark that compares the cost of a commit in Raftglass and in other Raft libraries.
//!
//! Run it with `./dev bench core`. The output is Markdown.

mod allocations;
mod checking_state_machine;
mod cluster;
mod in_memory_disk;
mod log_length;
mod measure;
mod member;
mod methodology;
mod table;

use measure::{Case, Library};
use std::env;
use std::error::Error;

#[global_allocator]
static ALLOCATOR: allocations::CountingAllocator = allocations::CountingAllocator;

const ROUNDS: usize = 9;
/// Number of commands committed per round. Must be a multiple of every batch size.
const COMMITS: u64 = 1 << 16;
const BATCHES: [usize; 3] = [1, 64, 1024];
const SERVERS: [usize; 2] = [3, 5];
const COMMAND_BYTES: [usize; 2] = [16, 256];

fn main() -> Result<(), Box<dyn Error>> {
    let rounds = match env::args().nth(1) {
        Some(rounds) => rounds.parse::<usize>()?.max(1),
        None => ROUNDS,
    };
    if let Some(library_name) = env::args().nth(2) {
        return profile(rounds as u64, &library_name);
    }
    methodology::print(rounds);
    let cases = cases();
    let measured: Vec<_> = cases.map(|case| measure::measure(case, rounds)).collect();
    table::print_speed(&measured);
    table::print_shortfalls(&measured);
    table::print_costs(&measured);
    log_length::print(rounds);
    Ok(())
}

fn cases() -> impl Iterator<Item = Case> {
    let combinations = SERVERS.into_iter().flat_map(|servers| COMMAND_BYTES.map(|bytes| (servers, bytes)));
    combinations
        .flat_map(|(servers, command_bytes)| BATCHES.map(|batch| Case { servers, batch, command_bytes }))
}

/// Runs `peers COMMITS LIBRARY [SERVERS BYTES]`: commits commands one at a time with a single library, for
/// profiling.
fn profile(commits: u64, library_name: &str) -> Result<(), Box<dyn Error>> {
    let number = |position: usize, default: usize| {
        env::args().nth(position).map_or(Ok(default), |argument| argument.parse())
    };
    let case = Case { servers: number(3, 3)?, batch: 1, command_bytes: number(4, 16)? };
    let library = Library::ALL.into_iter().find(|library| library.name() == library_name);
    let nanos = library.ok_or_else(|| format!("unknown library {library_name}"))?.time(case, commits);
    println!("{library_name}: {nanos:.0} ns per commit");
    Ok(())
}
