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
use std::thread;
use std::time::{Duration, Instant};
use tokio::runtime::{Builder, Runtime};

const ROUNDS: usize = 15;
const CLIENTS: [usize; 3] = [1, 64, 4096];

#[derive(Clone, Copy)]
enum Subject {
    Handle,
    Openraft { threads: usize },
    OpenraftWithRuntimePerServer,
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
                with_openraft::round([&runtime(threads)?; 3], &client_runtime, clients)
            }
            Subject::OpenraftWithRuntimePerServer => {
                with_openraft::round([&runtime(1)?, &runtime(1)?, &runtime(1)?], &client_runtime, clients)
            }
            Subject::HandleOnFiles => with_raftglass::round(&client_runtime, clients, |id| {
                FileDisk::create(folder.join(id.to_string()))
            }),
            Subject::HandleOnTcp => with_raftglass::tcp_round(&client_runtime, clients, &folder),
            Subject::AppendAndFlush => flush_three_files(&folder)?,
        };
        fs::remove_dir_all(&folder)?;
        Ok(round)
    }
}

fn runtime(threads: usize) -> io::Result<Runtime> {
    Builder::new_multi_thread().worker_threads(threads).enable_time().build()
}

/// Runs a flush loop for each of a cluster's three logs. Three flushes count as one command.
fn flush_three_files(folder: &Path) -> io::Result<Round> {
    let start = Instant::now();
    let cpu_start = ProcessTime::now();
    let loops = thread::scope(|scope| {
        let threads = ["1", "2", "3"]
            .map(|name| scope.spawn(move || append_and_flush(&folder.join(name), start + ROUND_TIME)));
        threads.map(|thread| thread.join().expect("a loop does not panic"))
    });
    let mut latencies = Vec::new();
    for flushes in loops {
        latencies.extend(flushes?);
    }
    Ok(Round::new(latencies.len() as u64 / 3, start.elapsed(), cpu_start.elapsed(), latencies))
}

/// Appends and flushes as many bytes as a `FileDisk` writes for one command, until `end`. Returns each flush's time.
fn append_and_flush(path: &Path, end: Instant) -> io::Result<Vec<Duration>> {
    let mut file = File::create(path)?;
    let mut latencies = Vec::new();
    while Instant::now() < end {
        let began = Instant::now();
        file.write_all(&[b'x'; 128])?;
        file.sync_data()?;
        latencies.push(began.elapsed());
    }
    Ok(latencies)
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
        let subjects = [
            Subject::Handle,
            Subject::Openraft { threads: 1 },
            Subject::Openraft { threads: 2 },
            Subject::OpenraftWithRuntimePerServer,
        ];
        let [handle, one_thread, two_threads, per_server] = alternate(subjects, clients, rounds)?;
        report::print_row(clients, "handle", &handle, None);
        for (name, openraft) in [
            ("openraft, 1 thread", one_thread),
            ("openraft, 2 threads", two_threads),
            ("openraft, a runtime per server", per_server),
        ] {
            report::print_row(clients, name, &openraft, Some(report::ratio(&handle, &openraft)));
        }
    }
    Ok(())
}

fn compare_on_files(rounds: usize) -> io::Result<()> {
    println!(
        "\nNext, the logs are files on one shared disk. The baseline is one loop for each server's log, which appends 128 bytes and\n\
         calls `fdatasync`. Its three loops run at once, and three flushes count as one command.\n\
         The rows with TCP peers are closest to a real service, although they use the loopback interface."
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
