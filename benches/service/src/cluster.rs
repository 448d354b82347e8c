//! The processes and the folder of a cluster.

use anyhow::{Context as _, Result, bail};
use std::fmt::Write as _;
use std::fs::{self, File};
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use tempfile::TempDir;
use tokio::time::{sleep, timeout};

pub const SERVERS: usize = 3;

/// Maximum time for a cluster to start and elect a leader.
const LEADER_TIMEOUT: Duration = Duration::from_secs(20);
/// Maximum time to wait for one server before asking the next.
const PROBE_TIMEOUT: Duration = Duration::from_secs(2);
const PROBE_INTERVAL: Duration = Duration::from_millis(20);
/// Number of lines of each server's output in a failure report.
const REPORTED_LINES: usize = 3;

/// A running cluster. Dropping it kills its servers and removes their data.
pub struct Cluster {
    name: String,
    /// Each server's address for clients.
    addresses: Vec<SocketAddr>,
    servers: Vec<Child>,
    folder: TempDir,
}

impl Cluster {
    /// Creates a new folder in `parent`, for servers that will listen on `addresses`.
    pub fn new(name: String, parent: &Path, addresses: &[SocketAddr]) -> Result<Cluster> {
        let folder = TempDir::with_prefix_in("cluster-", parent)?;
        Ok(Cluster { name, addresses: addresses.to_vec(), servers: Vec::new(), folder })
    }

    pub fn data_folder(&self, server: usize) -> PathBuf {
        self.folder.path().join(format!("S{}", server + 1))
    }

    fn output_file(&self, server: usize) -> PathBuf {
        self.data_folder(server).with_extension("txt")
    }

    /// Starts the next server.
    pub fn spawn(&mut self, command: &mut Command) -> Result<()> {
        let output = File::create(self.output_file(self.servers.len()))?;
        let server = command.stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output).spawn();
        self.servers.push(server.with_context(|| format!("cannot run {}", self.name))?);
        Ok(())
    }

    /// Waits until `probe` succeeds for a server, and returns its address.
    pub async fn leader(&self, probe: impl AsyncFn(SocketAddr) -> Result<()>) -> Result<SocketAddr> {
        let deadline = Instant::now() + LEADER_TIMEOUT;
        while Instant::now() < deadline {
            for &address in &self.addresses {
                if let Ok(Ok(())) = timeout(PROBE_TIMEOUT, probe(address)).await {
                    return Ok(address);
                }
            }
            sleep(PROBE_INTERVAL).await;
        }
        bail!("no leader was elected within {LEADER_TIMEOUT:?}")
    }

    /// Fails if a server has exited. The other two would still commit, at a different rate.
    pub fn check_running(&mut self) -> Result<()> {
        for server in &mut self.servers {
            if let Some(status) = server.try_wait()? {
                bail!("{}\nA server has stopped ({status}).", self.failure_report());
            }
        }
        Ok(())
    }

    /// Returns the cluster's name and the end of its servers' output.
    pub fn failure_report(&self) -> String {
        let mut report = format!("{} failed. Its servers' last output:", self.name);
        for server in 0..self.servers.len() {
            let output = fs::read_to_string(self.output_file(server)).unwrap_or_default();
            for line in output.lines().skip(output.lines().count().saturating_sub(REPORTED_LINES)) {
                let _ = write!(report, "\n  {}: {line}", server + 1);
            }
        }
        report
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for server in &mut self.servers {
            let _ = server.kill();
            let _ = server.wait();
        }
    }
}

/// Returns distinct addresses on the loopback interface that are not in use.
pub fn free_addresses(count: usize) -> Result<Vec<SocketAddr>> {
    let listeners = (0..count).map(|_| TcpListener::bind((Ipv4Addr::LOCALHOST, 0)));
    let listeners = listeners.collect::<Result<Vec<_>, _>>()?;
    listeners.iter().map(|listener| Ok(listener.local_addr()?)).collect()
}
