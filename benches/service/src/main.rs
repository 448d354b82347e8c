//! Benchmark of three processes on one disk: `kv_server` beside etcd.
//!
//! Run it with `./dev bench service`. The output is Markdown.

#![expect(clippy::disallowed_methods, reason = "a benchmark measures real time")]

mod clients;
mod cluster;
mod etcd;
mod file_system;
mod kv_server;
mod options;
mod report;

use anyhow::{Context as _, Result};
use cluster::Cluster;
use options::Options;
use std::process::ExitCode;
use std::time::Duration;
use std::{env, fs};
use tokio::signal::unix::{SignalKind, signal};
use tokio::time::{sleep, timeout};

/// Pause before each round, in which the previous cluster finishes its work. etcd commits its database within 100 ms.
const PAUSE: Duration = Duration::from_millis(200);
/// Time by which a round may exceed its length before the cluster counts as stuck.
const MAX_DELAY: Duration = Duration::from_secs(30);

/// A column of the table.
#[derive(Clone, Copy)]
enum Subject<'a> {
    KvServer(&'a Cluster),
    Etcd { cluster: &'a Cluster, connections: usize },
}

impl Subject<'_> {
    /// Returns the writes per second of one round.
    async fn round(self, clients: usize, length: Duration) -> Result<f64> {
        let round = async {
            match self {
                Subject::KvServer(cluster) => {
                    clients::measure(kv_server::connect(cluster, clients).await?, length).await
                }
                Subject::Etcd { cluster, connections } => {
                    clients::measure(etcd::connect(cluster, clients, connections).await?, length).await
                }
            }
        };
        let (Subject::KvServer(cluster) | Subject::Etcd { cluster, .. }) = self;
        let rate = timeout(length + MAX_DELAY, round).await.context("the cluster does not reply").flatten();
        rate.with_context(|| cluster.failure_report())
    }
}

/// Measures new clusters, and returns the rates of each subject: first the `kv_server` programs, then etcd's settings.
async fn measure_row(options: &Options, clients: usize) -> Result<Vec<Vec<f64>>> {
    let mut kv_clusters = Vec::new();
    for program in &options.programs {
        kv_clusters.push(kv_server::start(program, &options.folder).await?);
    }
    let mut etcd = etcd::start(&options.folder).await?;
    let mut subjects: Vec<Subject> = kv_clusters.iter().map(Subject::KvServer).collect();
    for &connections in &options.etcd_connections {
        subjects.push(Subject::Etcd { cluster: &etcd, connections });
    }

    let mut rates = vec![Vec::new(); subjects.len()];
    for round in 0..options.rounds {
        for turn in 0..subjects.len() {
            // The order rotates, so that no subject always runs first.
            let position = (round + turn) % subjects.len();
            sleep(PAUSE).await;
            rates[position].push(subjects[position].round(clients, options.round_length).await?);
        }
    }
    kv_clusters.iter_mut().try_for_each(Cluster::check_running)?;
    etcd.check_running()?;
    Ok(rates)
}

async fn compare() -> Result<()> {
    let options = Options::parse(env::args().skip(1))?;
    let etcd_version = etcd::version()?;
    fs::create_dir_all(&options.folder)
        .with_context(|| format!("cannot create {}", options.folder.display()))?;
    report::print_method(&options, &etcd_version, &file_system::describe(&options.folder));
    report::print_header(&options);
    for &clients in &options.clients {
        let rates = measure_row(&options, clients).await?;
        let (kv_servers, etcd) = rates.split_at(options.programs.len());
        report::print_row(clients, kv_servers, etcd);
    }
    Ok(())
}

async fn compare_until_signal() -> Result<ExitCode> {
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut terminate = signal(SignalKind::terminate())?;
    let mut hangup = signal(SignalKind::hangup())?;
    // A signal drops the comparison, which stops its servers and removes their folders.
    tokio::select! {
        biased;
        _ = interrupt.recv() => Ok(ExitCode::from(130)),
        _ = terminate.recv() => Ok(ExitCode::from(143)),
        _ = hangup.recv() => Ok(ExitCode::from(129)),
        result = compare() => result.map(|()| ExitCode::SUCCESS),
    }
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    compare_until_signal().await.unwrap_or_else(|error| {
        for cause in error.chain() {
            eprintln!("{cause}");
        }
        ExitCode::FAILURE
    })
}
