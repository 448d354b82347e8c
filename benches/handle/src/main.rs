//! Benchmark of three servers in one process: Raftglass's handle beside openraft, and on files.
//!
//! Run it with `./dev bench handle`. The output is Markdown.

#![expect(clippy::disallowed_methods, reason = "a benchmark measures real time")]

mod clients;
mod counters;
mod report;
mod with_openraft;
mod with_raftglass;

use clients::{ROUND_TIME, Round};
use cpu_time::ProcessTime;
use raftglass::handle::{FileDisk, MemoryDisk};
use std::env;
use std::error::Error;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::Path;
use std::time::Instant;
use tokio::runtime::{Builder, Runtime};

const ROUNDS: usize = 15;
const CLIENTS: [usize; 3] = [1, 64, 4096];

#[derive(Clone, Copy)]
enum Subject {
    Handle,
    Openraft { threads: usize },
    HandleOnFiles,
    HandleOnTcp,
    AppendAndFlush,
}

impl Subject {
    fn round(self, clients: usize) -> io::Result<Round> {
        let client_runtime = runtime(1)?;
        // Unlike the temporary directory, the build directory is on a real disk.
        let folder = env::current_exe()?.with_file_name("handle-disks");
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir(&folder)?;
        let round = match self {
            Subject::Handle => with_raftglass::round(&client_runtime, clients, |_| MemoryDisk::new()),
            Subject::Openraft { threads } => {
                with_openraft::round(&runtime(threads)?, &client_runtime, clients)
            }
            Subject::HandleOnFiles => with_raftglass::round(&client_runtime, clients, |id| {
                FileDisk::create(folder.join(id.to_string()))
            }),
            Subject::HandleOnTcp => with_raftglass::tcp_round(&client_runtime, clients, &folder),
            Subject::AppendAndFlush => append_and_flush(&folder.join("baseline"))?,
        };
        fs::remove_dir_all(&folder)?;
        Ok(round)
    }
}

fn runtime(threads: usize) -> io::Result<Runtime> {
    Builder::new_multi_thread().worker_threads(threads).enable_time().build()
}

/// Appends and flushes as many bytes as a `FileDisk` writes for one command, again and again.
fn append_and_flush(path: &Path) -> io::Result<Round> {
    let mut file = File::create(path)?;
    let mut latencies = Vec::new();
    let start = Instant::now();
    let cpu_start = ProcessTime::now();
    while start.elapsed() < ROUND_TIME {
        let began = Instant::now();
        file.write_all(&[b'x'; 128])?;
        file.sync_data()?;
        latencies.push(began.elapsed());
    }
    Ok(Round::new(latencies.len() as u64, start.elapsed(), cpu_start.elapsed(), latencies))
}

/// Returns the rounds of each subject. The order rotates, so that none always runs first.
fn alternate<const N: usize>(
    subjects: [Subject; N],
    clients: usize,
    rounds: usize,
) -> io::Result<[Vec<Round>; N]> {
    let mut results = [const { Vec::new() }; N];
    for round in 0..rounds {
        for turn in 0..N {
            let position = (round + turn) % N;
            results[position].push(subjects[position].round(clients)?);
        }
    }
    Ok(results)
}

fn compare_in_memory(rounds: usize) -> io::Result<()> {
    report::print_header("library", "handle ÷ openraft");
    for clients in CLIENTS {
        let subjects = [Subject::Handle, Subject::Openraft { threads: 1 }, Subject::Openraft { threads: 2 }];
        let [handle, one_thread, two_threads] = alternate(subjects, clients, rounds)?;
        report::print_row(clients, "handle", &handle, None);
        for (name, openraft) in [("openraft, 1 thread", one_thread), ("openraft, 2 threads", two_threads)] {
            report::print_row(clients, name, &openraft, Some(report::ratio(&handle, &openraft)));
        }
    }
    Ok(())
}

fn compare_on_files(rounds: usize) -> io::Result<()> {
    println!(
        "\nOn files, all three servers share one disk. The baseline appends 128 bytes and calls `fdatasync` in a loop.\n\
         A real service runs the rows with TCP peers, here on the loopback interface."
    );
    report::print_header("writer", "× baseline");
    for clients in CLIENTS {
        let [handle, tcp, baseline] = alternate(
            [Subject::HandleOnFiles, Subject::HandleOnTcp, Subject::AppendAndFlush],
            clients,
            rounds,
        )?;
        if clients == 1 {
            report::print_row(clients, "baseline", &baseline, None);
        }
        report::print_row(clients, "handle", &handle, Some(report::ratio(&handle, &baseline)));
        report::print_row(clients, "handle, TCP peers", &tcp, Some(report::ratio(&tcp, &baseline)));
    }
    Ok(())
}

/// Runs one subject alone, for a profiler.
fn profile(name: &str, clients: usize, rounds: usize) -> Result<(), Box<dyn Error>> {
    let subject = match name {
        "handle" => Subject::Handle,
        "files" => Subject::HandleOnFiles,
        "tcp" => Subject::HandleOnTcp,
        "openraft" => Subject::Openraft { threads: 1 },
        _ => return Err(format!("expected `handle`, `files`, `tcp` or `openraft`, not `{name}`").into()),
    };
    let [results] = alternate([subject], clients, rounds)?;
    report::print_row(clients, name, &results, None);
    Ok(())
}

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let rounds = match arguments.first() {
        Some(rounds) => rounds.parse().map_err(|_| format!("expected a number of rounds, not `{rounds}`"))?,
        None => ROUNDS,
    };
    let rounds = rounds.max(1);
    match &arguments[..] {
        [] | [_] => {
            report::print_method(rounds);
            compare_in_memory(rounds)?;
            Ok(compare_on_files(rounds)?)
        }
        [_, name, clients] => profile(name, clients.parse::<usize>()?.max(1), rounds),
        _ => Err("usage: handle [ROUNDS [SUBJECT CLIENTS]]".into()),
    }
}
